#include "model/control/expanded_text.h"

/* What every installation of Windows Server on C: has. */
static const struct {
  const char *name, *value;
} variables[] = {
    {"SystemRoot", "C:\\Windows"},
    {"windir", "C:\\Windows"},
    {"SystemDrive", "C:"},
    {"ProgramFiles", "C:\\Program Files"},
    {"ProgramFiles(x86)", "C:\\Program Files (x86)"},
    {"CommonProgramFiles", "C:\\Program Files\\Common Files"},
    {"ProgramData", "C:\\ProgramData"},
    {"ALLUSERSPROFILE", "C:\\ProgramData"},
    {"PUBLIC", "C:\\Users\\Public"},
    {"ComSpec", "C:\\Windows\\system32\\cmd.exe"},
};

static uint32_t unit_at(const uint8_t *text, uint32_t at) {
  return text[at] | (uint32_t)text[at + 1] << 8;
}

static uint32_t lower(uint32_t unit) {
  return unit >= 'A' && unit <= 'Z' ? unit - 'A' + 'a' : unit;
}

/* The size in bytes of "%name%" if it is at offset `at`, or 0. */
static uint32_t names(const uint8_t *text, uint32_t size, uint32_t at, const char *name) {
  uint32_t end = at + 2;
  for (; *name != '\0'; name++, end += 2)
    if (end + 2 > size || lower(unit_at(text, end)) != lower((uint8_t)*name))
      return 0;
  return end + 2 <= size && unit_at(text, end) == '%' ? end + 2 - at : 0;
}

uint32_t expanded_text(const uint8_t *text, uint32_t size, uint8_t out[EXPANDED_TEXT_MAX]) {
  uint32_t used = 0;
  assert(size <= PROPERTY_VALUE_MAX);
  for (uint32_t at = 0; at + 2 <= size;) {
    uint32_t taken = 0;
    size_t count = unit_at(text, at) == '%' ? sizeof variables / sizeof variables[0] : 0;
    for (size_t i = 0; taken == 0 && i < count; i++) {
      taken = names(text, size, at, variables[i].name);
      for (const char *from = variables[i].value; taken > 0 && *from != '\0'; from++) {
        out[used++] = (uint8_t)*from;
        out[used++] = 0;
      }
    }
    if (taken == 0) {
      out[used++] = text[at];
      out[used++] = text[at + 1];
      taken = 2;
    }
    at += taken;
  }
  assert(used <= EXPANDED_TEXT_MAX);
  return used;
}
