#include "sim/testing/windows_shim/wide_text.h"
#include <stdint.h>
#include <string.h>

enum { REPLACEMENT = 0xFFFD };

static size_t encode(uint32_t code, char bytes[4]) {
  static const uint32_t below[] = {0x80, 0x800, 0x10000, 0x110000};
  static const uint8_t first[] = {0, 0xC0, 0xE0, 0xF0};
  size_t length = 0;
  while (code >= below[length])
    length++;
  for (size_t i = length; i > 0; i--, code >>= 6)
    bytes[i] = (char)(0x80 | (code & 0x3F));
  bytes[0] = (char)(first[length] | code);
  return length + 1;
}

size_t wide_to_utf8(const wchar_t *wide, size_t count, char *text, size_t room) {
  size_t size = 0;
  for (size_t i = 0; i < count; i++) {
    uint32_t code = wide[i];
    if (code >= 0xD800 && code < 0xDC00 && i + 1 < count && (wide[i + 1] & 0xFC00) == 0xDC00)
      code = 0x10000 + ((code & 0x3FF) << 10) + (wide[++i] & 0x3FF);
    else if (code >= 0xD800 && code < 0xE000)
      code = REPLACEMENT;
    char bytes[4];
    size_t length = encode(code, bytes);
    if (size + length <= room)
      memcpy(text + size, bytes, length);
    else
      room = size;
    size += length;
  }
  return size;
}

/* The character at text[*at], which is passed; of a damaged one a single byte. */
static uint32_t decode(const char *text, size_t count, size_t *at) {
  static const uint32_t smallest[] = {0, 0x80, 0x800, 0x10000};
  uint8_t lead = (uint8_t)text[(*at)++];
  if (lead < 0x80)
    return lead;
  size_t more = lead >= 0xF0 ? 3 : lead >= 0xE0 ? 2 : 1;
  uint32_t code = lead & (0x3Fu >> more);
  if (lead < 0xC0 || lead > 0xF4 || *at + more > count)
    return REPLACEMENT;
  for (size_t i = 0; i < more; i++) {
    if ((text[*at + i] & 0xC0) != 0x80)
      return REPLACEMENT;
    code = code << 6 | ((uint8_t)text[*at + i] & 0x3Fu);
  }
  if (code < smallest[more] || code > 0x10FFFF || (code >= 0xD800 && code < 0xE000))
    return REPLACEMENT;
  *at += more;
  return code;
}

size_t wide_from_utf8(const char *text, size_t count, wchar_t *wide, size_t room) {
  size_t units = 0;
  for (size_t at = 0; at < count;) {
    uint32_t code = decode(text, count, &at);
    wchar_t pair[2] = {(wchar_t)code, 0};
    size_t length = 1;
    if (code >= 0x10000) {
      pair[0] = (wchar_t)(0xD800 + ((code - 0x10000) >> 10));
      pair[1] = (wchar_t)(0xDC00 + (code & 0x3FF));
      length = 2;
    }
    if (units + length <= room)
      memcpy(wide + units, pair, length * sizeof *pair);
    else
      room = units;
    units += length;
  }
  return units;
}
