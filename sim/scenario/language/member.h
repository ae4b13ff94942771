#ifndef SIM_SCENARIO_LANGUAGE_MEMBER_H
#define SIM_SCENARIO_LANGUAGE_MEMBER_H
/* The objects that commands return.  An object is an array of typed members; both the printed text
 * and the JSON for programs are made from it.  A member borrows its strings. */
#include "sim/text/string_list.h"
#include <stdint.h>

enum member_type { MEMBER_TEXT, MEMBER_NUMBER, MEMBER_BOOL, MEMBER_SECONDS, MEMBER_LIST };

struct member {
  const char *name; /* NULL ends the array */
  enum member_type type;
  const char *text;
  uint64_t number;
  const struct string_list *list;
  const char *label, *shown; /* see member_shown_as() */
};

#define MEMBERS(...) ((const struct member[]){__VA_ARGS__, {.name = NULL}})

/* A string, or the name of an enumeration value.  NULL is null in JSON and prints as nothing. */
struct member member_text(const char *name, const char *text);
struct member member_number(const char *name, uint64_t number);
struct member member_bool(const char *name, bool value);
struct member member_seconds(const char *name, uint64_t microseconds);
struct member member_list(const char *name, const struct string_list *list);

/* The same member, printed as `shown` under `label`: bytes as megabytes, for example. */
struct member member_shown_as(struct member member, const char *label, const char *shown);

/* "1.5 TB", as the module Storage prints sizes. */
enum { MEMBER_SIZE_TEXT = 40 };
const char *member_size_text(uint64_t bytes, char text[MEMBER_SIZE_TEXT]);

/* Appends the value as PowerShell prints it: 42, True, {A, B}. */
void member_print(const struct member *member, struct text *out);

/* Appends a line "Label : value" per member, like Format-List. */
void members_print(const struct member *members, struct text *out);

/* Appends the members as one JSON object. */
void members_to_json(const struct member *members, struct text *json);

#endif
