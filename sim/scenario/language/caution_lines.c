#include "sim/scenario/language/caution_lines.h"
#include "sim/scenario/language/quoting.h"

void caution_write_doubt(const char *clause, const char *kind, struct text *lines) {
  text_add(lines, "doubt ");
  quoting_add(lines, clause, QUOTE_STRING);
  text_format(lines, "%s%s\n", kind[0] != '\0' ? " " : "", kind);
}

void caution_write_omitted(const char *vm, const char *reason, bool off, struct text *lines) {
  text_add(lines, "omitted ");
  quoting_add(lines, vm, QUOTE_STRING);
  text_format(lines, " \"%s\"%s\n", reason, off ? " off" : "");
}
