#include "tools/command/code_search.h"
#include "model/state/status.h"
#include "sim/text/characters.h"
#include <stdio.h>

#define HRESULT_OF_WIN32 UINT32_C(0x80070000)

static const uint32_t statuses[] = {
#define STATUS(name, number, sentence) number,
#include "model/state/status.def"
#undef STATUS
};

bool code_name_contains(const struct control_code *code, const char *text) {
  for (const char *rest = code->name; *rest != '\0'; rest++)
    if (utf8_after_prefix(rest, text, false) != NULL)
      return true;
  return false;
}

size_t code_print_matches(const char *text) {
  size_t matches = 0;
  for (size_t i = 0; i < control_code_count() + control_code_numberless_count(); i++) {
    const struct control_code *code = control_code_at(i);
    if (!code_name_contains(code, text))
      continue;
    matches++;
    if (i < control_code_count())
      printf("0x%08X  %s\n", code->value, code->name);
    else
      printf("no number   %s\n", code->name);
  }
  return matches;
}

static void print_status(const char *start, uint32_t status) {
  printf("%s status %s (%u): %s.\n", start, win32_status_name(status), status,
         win32_status_sentence(status));
}

bool code_print_status_named(const char *text) {
  for (size_t i = 0; i < sizeof statuses / sizeof statuses[0]; i++)
    if (utf8_same_name(win32_status_name(statuses[i]), text)) {
      print_status("This is not a control code, but the", statuses[i]);
      return true;
    }
  return false;
}

void code_print_status(uint32_t number) {
  for (size_t i = 0; i < sizeof statuses / sizeof statuses[0]; i++)
    if (number == statuses[i])
      print_status("This number is also the", statuses[i]);
    else if (number == (HRESULT_OF_WIN32 | statuses[i]))
      print_status("This number is also the HRESULT of the", statuses[i]);
}
