#ifndef SIM_TRAINING_CONSOLE_LANGUAGE_PS_SCANNER_H
#define SIM_TRAINING_CONSOLE_LANGUAGE_PS_SCANNER_H
/* What the files of the parser share.  PowerShell splits words differently in expressions and in
 * the arguments of a command, so the parser reads characters and has no tokens.
 *
 * After an error the scanner sees only the end of the text, so every loop ends.  Nodes may then be
 * NULL, which every function accepts. */
#include "sim/training/console/language/ps_syntax.h"

enum { SCAN_WORD_SIZE = 128 };

struct scanned_character {
  uint32_t c, line, column;
};

struct ps_scanner {
  struct ps_heap *heap;
  struct scanned_character *text; /* ends with a NUL */
  size_t at, length;
  int depth;
  struct ps_parse result;
};

/* Returns false after a fault.  The caller frees `text`. */
bool scan_begin(struct ps_scanner *s, const char *text);

/* A character ahead.  Typographic quotes, dashes and blanks count as plain ones. */
uint32_t scan_peek(const struct ps_scanner *s, size_t ahead);
bool scan_is_one_of(const struct ps_scanner *s, size_t ahead, const char *characters);
bool scan_sees(const struct ps_scanner *s, const char *characters);
bool scan_accept(struct ps_scanner *s, const char *characters);

/* Steps over a character, and appends it as it was typed. */
void scan_take(struct ps_scanner *s, struct text *out);

/* Copies the letters, digits and _ that are `ahead`, and returns their number. */
size_t scan_peek_word(const struct ps_scanner *s, size_t ahead, char word[SCAN_WORD_SIZE]);

/* The first skips blanks, comments and continuations; the second also line ends. */
void scan_blanks(struct ps_scanner *s);
void scan_lines(struct ps_scanner *s);

/* These record an error at a position, and return NULL. */
struct ps_node *scan_fail(struct ps_scanner *s, size_t at, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
struct ps_node *scan_expected(struct ps_scanner *s, const char *what);
struct ps_node *scan_unclosed(struct ps_scanner *s, size_t at, const char *what);

/* Skips line ends and the closing bracket of the one at `opening`. */
void scan_close(struct ps_scanner *s, size_t opening, const char *bracket);

/* Counts a level of recursion.  The caller decrements `depth` afterwards. */
void scan_descend(struct ps_scanner *s);

struct ps_node *scan_node(struct ps_scanner *s, enum ps_node_kind kind, size_t at, int detail,
                          struct ps_value value);

/* Adds a child, and returns `parent`. */
struct ps_node *scan_add(struct ps_scanner *s, struct ps_node *parent, struct ps_node *child);

/* A node without a value, and its first child. */
struct ps_node *scan_wrap(struct ps_scanner *s, enum ps_node_kind kind, size_t at, int detail,
                          struct ps_node *child);

/* --- ps_parse_strings.c --- */

bool parse_sees_variable(const struct ps_scanner *s);

/* Reads $name, or @name. */
struct ps_node *parse_variable(struct ps_scanner *s);
struct ps_node *parse_string(struct ps_scanner *s);
bool parse_word_ends(const struct ps_scanner *s, size_t ahead);

/* Reads an argument without quotes around it. */
struct ps_node *parse_bare_word(struct ps_scanner *s);

/* --- ps_parse_expressions.c --- */

bool parse_sees_expression(const struct ps_scanner *s);
struct ps_node *parse_expression(struct ps_scanner *s);

/* Reads a variable, a literal or something in brackets, without or with its members and indexes. */
struct ps_node *parse_primary(struct ps_scanner *s);
struct ps_node *parse_members(struct ps_scanner *s, struct ps_node *object);

/* Makes a NODE_ASSIGN, or fails if nothing can be assigned to the target. */
struct ps_node *parse_assignment_to(struct ps_scanner *s, size_t at, struct ps_node *target,
                                    int detail, struct ps_node *value);

/* --- ps_parse_statements.c --- */

/* Reads up to a closing bracket or the end. */
struct ps_node *parse_statements(struct ps_scanner *s);

/* Reads a statement as an expression. */
struct ps_node *parse_value(struct ps_scanner *s);
struct ps_node *parse_script_block(struct ps_scanner *s);

#endif
