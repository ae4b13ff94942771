#include "sim/scenario/cmdlets/name_pattern.h"
#include "model/state/object_name.h"
#include "sim/scenario/language/quoting.h"
#include "sim/text/wildcard.h"
#include <assert.h>
#include <string.h>

static bool is_escape(const char *p) {
  return p[0] == '`' && p[1] != '\0' && strchr(PATTERN_CHARACTERS, p[1]) != NULL;
}

bool name_pattern_is(const char *text) {
  for (; *text != '\0'; text += is_escape(text) ? 2 : 1)
    if (*text == '*' || *text == '?')
      return true;
  return false;
}

void name_pattern_unescape(char *pattern) {
  char *out = pattern;
  for (const char *p = pattern; *p != '\0'; p++) {
    p += is_escape(p);
    *out++ = *p;
  }
  *out = '\0';
}

bool name_pattern_matches(const char *pattern, const char *name) {
  struct wildcard wildcard = {
      .pattern = pattern, .is_same = object_name_is, .escapable = PATTERN_CHARACTERS};
  return strpbrk(pattern, "*?`") == NULL ? object_name_is(pattern, name)
                                         : wildcard_matches(&wildcard, name);
}

bool name_pattern_matches_any(const char *patterns, const char *name) {
  char pattern[64];
  for (size_t length = 0; (length = strcspn(patterns, " ")) > 0;
       patterns += strspn(patterns, " ")) {
    assert(length < sizeof pattern);
    memcpy(pattern, patterns, length);
    pattern[length] = '\0';
    if (name_pattern_matches(pattern, name))
      return true;
    patterns += length;
  }
  return false;
}
