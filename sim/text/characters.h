#ifndef SIM_TEXT_CHARACTERS_H
#define SIM_TEXT_CHARACTERS_H
/* The characters of UTF-8 text: case, order and positions.  Case is known for the same letters as
 * in the names of a cluster. */
#include "sim/text/text.h"
#include <stdint.h>

/* Returns the character at `*text` and steps over it.  It stays at the NUL, and takes a byte that
 * is no UTF-8 for a character of its own. */
uint32_t utf8_take(const char **text);
void utf8_add(struct text *out, uint32_t c);

uint32_t character_lower(uint32_t c);
uint32_t character_upper(uint32_t c);

/* One small letter for all forms of a letter, to compare without case. */
uint32_t character_fold(uint32_t c);

bool character_is_digit(uint32_t c);
bool character_is_blank(uint32_t c); /* also line ends */

/* A letter, a digit or _. */
bool character_is_word(uint32_t c);

size_t utf8_length(const char *text);

/* The text after `count` characters, or its end. */
const char *utf8_skip(const char *text, size_t count);

/* The offset at which the character that holds byte `at` begins; a text can be cut there. */
size_t utf8_character_start(const char *text, size_t at);

/* Equality without case. */
bool utf8_same_name(const char *a, const char *b);

/* Returns what follows `prefix` in `text`, or NULL if the text does not begin with it. */
const char *utf8_after_prefix(const char *text, const char *prefix, bool with_case);

/* Whether the name is one of the words of `list`, which blanks separate.  Ignores case. */
bool utf8_is_listed(const char *name, const char *list);

/* The order of a dictionary, as PowerShell sorts: punctuation, digits, then letters. */
int utf8_collate(const char *a, const char *b, bool with_case);

#endif
