#ifndef SIM_PLANNING_TABLES_HEADER_H
#define SIM_PLANNING_TABLES_HEADER_H
/* Matches the header of a column by its words.  Case, spaces, punctuation and the order of the
 * words do not matter, and a unit may stand anywhere: "AssignedRAM (in MB)" matches the pattern
 * "memory assigned".  header_words.def lists synonyms and units. */
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { HEADER_SIZE = 64, HEADER_SYNONYMS_MAX = 128 };

/* Which units a column can have. */
enum header_quantity { HEADER_NO_UNIT, HEADER_BYTES, HEADER_MICROSECONDS };

struct header {
  char letters[HEADER_SIZE];             /* in lower case, without spaces and punctuation */
  uint8_t synonyms[HEADER_SYNONYMS_MAX]; /* those that occur in the letters */
  size_t synonym_count;
};

struct header_match {
  enum { HEADER_DIFFERS, HEADER_SYNONYM, HEADER_SAME } quality;
  uint64_t unit; /* in bytes or microseconds; 0 if the header has none */
};

struct header header_parse(const char *text);

/* The same without synonyms, which is enough to compare `letters`. */
struct header header_letters(const char *text);

/* `pattern` is up to eight lower-case words, separated by spaces.  A word that ends in ? is
 * optional. */
struct header_match header_match(const struct header *header, const char *pattern,
                                 enum header_quantity quantity);

/* Whether the letters of `text` contain one of `parts`, which are separated by spaces.  In a part,
 * ^ and $ stand for the beginning and the end. */
bool header_contains(const char *text, const char *parts);

/* The size unit at the end of a header, in bytes; 0 if there is none. */
uint64_t header_last_unit(const struct header *header);

/* The value of a unit that follows a number, such as " GB" or "ms"; 0 if it is not a unit. */
uint64_t header_unit(const char *text, enum header_quantity quantity);

#endif
