#include "sim/scenario/language/words.h"
#include "model/state/object_name.h"
#include "sim/text/characters.h"
#include <assert.h>
#include <string.h>

/* --- characters, as PowerShell reads them: those of web pages and word processors too --- */

enum character { PLAIN, BLANK, DASH, SINGLE_QUOTE, DOUBLE_QUOTE };

static const struct {
  const char *bytes;
  enum character is;
} characters[] = {
    {" ", BLANK},
    {"\t", BLANK},
    {"\xC2\xA0", BLANK}, /* no-break space */
    {"-", DASH},
    {"\xE2\x80\x93", DASH}, /* en dash */
    {"\xE2\x80\x94", DASH}, /* em dash */
    {"\xE2\x80\x95", DASH}, /* horizontal bar */
    {"'", SINGLE_QUOTE},
    {"\xE2\x80\x98", SINGLE_QUOTE}, /* curly ones, from both sides and below */
    {"\xE2\x80\x99", SINGLE_QUOTE},
    {"\xE2\x80\x9A", SINGLE_QUOTE},
    {"\xE2\x80\x9B", SINGLE_QUOTE},
    {"\"", DOUBLE_QUOTE},
    {"\xE2\x80\x9C", DOUBLE_QUOTE},
    {"\xE2\x80\x9D", DOUBLE_QUOTE},
    {"\xE2\x80\x9E", DOUBLE_QUOTE},
};

/* What stands at `p`, and how many bytes it has. */
static enum character look(const char *p, size_t *size) {
  bool is_ordinary = *p >= '0' && *p <= 'z'; /* most are, and need no search */
  for (size_t i = 0; !is_ordinary && i < sizeof characters / sizeof characters[0]; i++) {
    if (*p != characters[i].bytes[0])
      continue;
    *size = strlen(characters[i].bytes);
    if (strncmp(p, characters[i].bytes, *size) == 0)
      return characters[i].is;
  }
  *size = 1;
  return PLAIN;
}

size_t words_quote_size(const char *p, char mark) {
  size_t size = 0;
  return look(p, &size) == (mark == '"' ? DOUBLE_QUOTE : SINGLE_QUOTE) ? size : 0;
}

/* --- words --- */

struct reading {
  const char *p; /* the next character */
  char *out;
  size_t room;         /* bytes left at `out` before the NUL; further ones are dropped */
  enum character open; /* the quote that is, else PLAIN */
  bool straight;       /* that quote: curly ones within it are text */
  bool closed;         /* the last character closed one */
};

static void open_quote(struct reading *reading, enum character is, size_t size) {
  reading->open = is;
  reading->straight = size == 1;
  reading->p += size;
}

static bool closes(const struct reading *reading, enum character is, size_t size) {
  return is == reading->open && (size == 1 || !reading->straight);
}

static void copy(struct reading *reading, size_t size) {
  size_t kept = size < reading->room ? size : reading->room;
  memcpy(reading->out, reading->p, kept);
  reading->out += kept;
  reading->room -= kept;
  reading->p += size;
}

/* A single quote within a word is an apostrophe, as in O'Brien: it opens behind = and , only. */
static bool opens(const struct reading *reading, enum character is, const char *start) {
  const char *p = reading->p;
  return is == DOUBLE_QUOTE ||
         (is == SINGLE_QUOTE && (p == start || reading->closed || strchr("=,(", p[-1]) != NULL));
}

/* One character between quotes; two quotes are one.  That includes the same curly quote twice
 * between straight ones, where a single curly quote is text. */
static void take_quoted(struct reading *reading) {
  size_t size = 0, next = 0;
  enum character is = look(reading->p, &size);
  bool quote = closes(reading, is, size);
  bool repeated = is == reading->open && strncmp(reading->p, reading->p + size, size) == 0;
  is = look(reading->p + size, &next);
  bool doubled = repeated || (quote && closes(reading, is, next));
  reading->closed = quote && !doubled;
  if (reading->closed) {
    reading->open = PLAIN;
    reading->p += size;
    return;
  }
  copy(reading, size);
  reading->p += doubled ? next : 0;
}

/* @('A', 'B') is the list 'A', 'B': passes over its beginning or its end, if that is next. */
static bool skip_bracket(struct reading *reading, const char *start, bool *in_list) {
  const char *p = reading->p;
  bool found = *in_list ? *p == ')' : p[0] == '@' && p[1] == '(' && (p == start || p[-1] == '=');
  if (found) {
    reading->p += *in_list ? 1 : 2;
    *in_list = !*in_list;
  }
  return found;
}

/* Letters and digits mean nothing special, and most of a line consists of them. */
static size_t count_alphanumeric(const char *p) {
  size_t count = 0;
  while (((p[count] | ' ') >= 'a' && (p[count] | ' ') <= 'z') ||
         (p[count] >= '0' && p[count] <= '9'))
    count++;
  return count;
}

/* Copies one word to `out`; returns where it ends, or NULL when a quote stays open.  Between "A"
 * and "B" of a list the comma is a word of its own, so that those in the quotes are not taken for
 * it. */
static const char *take_word(const char *start, char *out, size_t room, struct word *word,
                             bool *in_list) {
  struct reading reading = {.p = start, .out = out, .room = room, .open = PLAIN};
  size_t size = 0;
  out[0] = '\0';
  if (look(start, &size) == DASH && size > 1) { /* -Name, with a dash of a web page */
    *reading.out++ = '-';
    reading.room--;
    reading.p += size;
  }
  if (*start == '|') /* a word of its own, with blanks around it or not */
    copy(&reading, 1);
  while (*reading.p != '\0' && *start != '|') {
    if (reading.open != PLAIN) {
      take_quoted(&reading);
      continue;
    }
    if (skip_bracket(&reading, start, in_list))
      continue;
    size_t plain = count_alphanumeric(reading.p);
    enum character is = look(reading.p, &size);
    bool quote = opens(&reading, is, start);
    if (is == BLANK || *reading.p == ';' || *reading.p == '|' ||
        (*reading.p == ',' && reading.closed) ||
        (quote && reading.p > start && reading.p[-1] == ','))
      break;
    reading.closed = false;
    word->listed = *in_list;
    if (word->member == 0 && strncmp(reading.p, ").", 2) == 0)
      word->member = (size_t)(reading.out - out) + 2;
    bool ends = *reading.p == ':' && !word->quoted && out[0] == '-'; /* -Wait:30 are two words */
    if (quote)
      open_quote(&reading, is, size);
    else
      copy(&reading, plain > 0 ? plain : size);
    word->quoted = word->quoted || quote;
    if (ends)
      break;
  }
  *reading.out = '\0';
  return reading.open == PLAIN ? reading.p : NULL;
}

/* @{LogName='System'; Id=1069} is one word, without the blanks and quotes that it need not have.
 * NULL where it stays open. */
static const char *take_hash_table(const char *start, char *out, size_t room) {
  struct reading reading = {.p = start, .out = out, .room = room, .open = PLAIN};
  while (*reading.p != '\0') {
    size_t size = 0;
    enum character is = look(reading.p, &size);
    bool ends = *reading.p == '}';
    if (reading.open != PLAIN) {
      take_quoted(&reading);
      continue;
    }
    if (is == SINGLE_QUOTE || is == DOUBLE_QUOTE)
      open_quote(&reading, is, size);
    else if (is == BLANK)
      reading.p += size;
    else
      copy(&reading, size);
    if (ends) {
      *reading.out = '\0';
      return reading.p;
    }
  }
  return NULL;
}

/* --- lines --- */

enum { SHORT_LIST_BYTES = 32 };
static const char too_long[] = "a command line has at most 2048 characters",
                  too_many[] = "a command has at most 64 words";

bool words_is_limit(const char *problem) {
  return problem == too_long || problem == too_many;
}

static bool ends_list(const char *p) {
  size_t size = 0;
  return strchr(";|", *p) != NULL || look(p, &size) == BLANK;
}

const char *words_take_listed(const char *list, char *out, struct word *word) {
  bool in_list = false;
  *word = (struct word){.text = out};
  const char *end = take_word(list, out, SIZE_MAX, word, &in_list);
  assert(end != NULL); /* end_of_long_list() has read it */
  return ends_list(end) ? NULL : end;
}

/* Returns the end of the values that begin at `start`, or NULL if they are short or malformed. */
static const char *end_of_long_list(const char *start) {
  char head[2] = "";
  const char *p = start;
  bool in_list = false;
  while (p != NULL && !ends_list(p) && !in_list)
    p = take_word(p, head, 1, &(struct word){.text = head}, &in_list);
  return p != NULL && ends_list(p) && !in_list && p - start > SHORT_LIST_BYTES ? p : NULL;
}

/* Returns the command of "$null = COMMAND", or else the whole line. */
static const char *after_null_assignment(const char *line) {
  const char *p = line + strspn(line, " \t");
  p = *p == '$' ? utf8_after_prefix(p, "$null", false) : NULL;
  p = p != NULL ? p + strspn(p, " \t") : line;
  return p != line && *p == '=' ? p + 1 + strspn(p + 1, " \t") : line;
}

static void take_out_null(struct words *words) {
  size_t count = words->count;
  if (count < 3 || words->word[count - 2].text[0] != '|' || words->word[count - 2].quoted ||
      !object_name_is(words->word[count - 1].text, "Out-Null"))
    return;
  words->count -= 2;
  words->drops_result = true;
}

static void take_out_still(struct words *words) {
  words->says_still =
      words_is(words, 1, "still") && (words_is(words, 0, "check") || words_is(words, 0, "await"));
  if (words->says_still)
    memmove(&words->word[1], &words->word[2], (--words->count - 1) * sizeof words->word[0]);
}

/* With `leaves_lists`, long lists stay in the line and count as one word. */
static const char *split_line(const char *line, const char *command, struct words *words,
                              size_t *column, bool leaves_lists) {
  char *out = words->text;
  bool in_list = false;
  words->count = 0;
  for (const char *p = command;;) {
    size_t size = 0;
    bool ended = false; /* by a semicolon, which stands behind the last command of a line */
    while (look(p, &size) == BLANK || *p == ';') {
      ended = ended || *p == ';';
      p += size;
    }
    *column = (size_t)(p - line) + 1;
    if (*p == '\0' || *p == '#')
      return in_list ? "a ( is not closed" : NULL;
    if (p[0] == '`' && p[1] == '\0')
      return "expected the whole command on one line: a ` does not continue it";
    if (ended)
      return "expected one command on a line: write what follows the ; on a line of its own";
    if (words->count == WORDS_MAX)
      return too_many;
    struct word *word = &words->word[words->count++];
    *word = (struct word){.text = out, .column = *column};
    bool is_value = leaves_lists && !in_list && words->count > 1 && strchr("-@,", *p) == NULL &&
                    !words_is(words, words->count - 2, "|");
    const char *end = is_value ? end_of_long_list(p) : NULL;
    if (end != NULL) {
      *word = (struct word){.text = "...", .column = *column, .quoted = true, .long_list = p};
      p = end;
      continue;
    }
    bool table = strncmp(p, "@{", 2) == 0;
    size_t room = (size_t)(words->text + WORDS_TEXT_MAX - 1 - out);
    end = table ? take_hash_table(p, out, room) : take_word(p, out, room, word, &in_list);
    if (end == NULL)
      return table ? "a { is not closed" : "a quotation mark is not closed";
    words->count -= *out == '\0' && !word->quoted; /* a list's bracket between blanks */
    out += strlen(out) + 1;
    if (leaves_lists && out - words->text > WORDS_LINE_BYTES_MAX)
      return too_long;
    p = end;
  }
}

const char *words_split(const char *line, struct words *words, size_t *column) {
  assert(line != NULL && column != NULL);
  words->count = 0;
  *column = 1;
  const char *command = after_null_assignment(line);
  words->drops_result = command != line;
  /* Every word adds at most its NUL, so a line of this length fits. */
  const char *problem = strlen(line) > WORDS_LINE_BYTES_MAX
                            ? too_long
                            : split_line(line, command, words, column, false);
  /* Only cmdlets can read long lists. */
  if (words_is_limit(problem) && *command >= 'A' && *command <= 'Z' &&
      command[strcspn(command, " -")] == '-')
    problem = split_line(line, command, words, column, true);
  if (problem != NULL)
    return problem;
  take_out_null(words);
  take_out_still(words);
  return NULL;
}

bool words_is(const struct words *words, size_t at, const char *text) {
  return at < words->count && strcmp(words->word[at].text, text) == 0;
}

bool words_are_absent(const char *line) {
  char first = line[strspn(line, " \t\r\n")];
  return first == '\0' || first == '#';
}

bool words_begin(const char *line, const char *first, struct words *words) {
  size_t column = 0;
  const char *start = line + strspn(line, " \t");
  size_t same = 0;
  while (first[same] != '\0' && start[same] == first[same])
    same++;
  words->count = 0;
  /* Splitting costs much more than this test, and most lines begin with another word. */
  if (start[same] >= 'A' && start[same] <= 'z' && start[same] != '`')
    return false;
  return words_split(line, words, &column) == NULL && words->count > 0 &&
         strcmp(words->word[0].text, first) == 0;
}
