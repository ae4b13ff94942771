#ifndef SIM_TEXT_REGEX_DIALECT_H
#define SIM_TEXT_REGEX_DIALECT_H
/* The places where PCRE2 would read a pattern of .NET in another way.  Only regex.c uses it. */
#include "sim/text/text.h"

struct adapted_pattern {
  struct text text; /* as PCRE2 needs it */
  bool has_numbered_reference;
  size_t longest_repetition;
};

/* Returns NULL, or the first place that PCRE2 would misread.  The caller frees `out->text`. */
const char *regex_dialect_adapt(const char *pattern, bool with_case, struct adapted_pattern *out);

/* Whether .NET has no such escape, like the \C of C:\ClusterStorage. */
bool regex_dialect_lacks_escape(const char *at);

#endif
