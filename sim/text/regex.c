/* A pattern becomes a program for a backtracking machine.  The machine remembers each branch that
 * it has tried at each position, and never tries it there again. */
#include "sim/text/regex.h"
#include "sim/text/characters.h"
#include "sim/text/growing_array.h"
#include <string.h>

enum { CODE_MAX = 4096, DEPTH_MAX = 32, NAME_SIZE = 32, WORK_MAX = 1 << 25, CHOICES_MAX = 1 << 21 };

enum opcode {
  OP_RANGE,   /* a character from x to y */
  OP_CLASS,   /* a character of the class x: d, w, s, D, W, S, or . for all but a line feed */
  OP_SET,     /* a character that one of the next x instructions takes; with y, that none takes */
  OP_ASSERT,  /* x is A, Z, z, b or B, as after a backslash */
  OP_BRANCH,  /* continues at +x, and if that fails at +y */
  OP_JUMP,    /* continues at +x */
  OP_CAPTURE, /* notes the position as the start (y is 0) or the end of group x */
  OP_MATCH
};

struct instruction {
  enum opcode opcode;
  int32_t x, y;
};

/* Where to continue after a failure; or, if `saved` is not NULL, a capture to take back. */
struct choice {
  size_t at;
  const char *position, **saved;
};

struct regex {
  struct instruction *code;
  size_t count, groups;
  char names[REGEX_GROUPS_MAX][NAME_SIZE];
  bool with_case;

  const char *pattern; /* while it is compiled */
  struct regex_problem problem;
  bool failed;

  const char *text; /* while it runs */
  unsigned char *tried;
  size_t stride, work; /* `tried` has `stride` bytes for each position */
  struct choice *choices;
  size_t choice_count, choices_used;
};

/* --- compiling --- */

static void fail(struct regex *regex, const char *clause) {
  if (!regex->failed)
    regex->problem.clause = clause;
  regex->failed = true;
  regex->pattern = "";
}

/* Fails for a pattern that .NET might accept. */
static void refuse(struct regex *regex, const char *clause) {
  if (!regex->failed)
    regex->problem.is_unsupported = true;
  fail(regex, clause);
}

static void insert(struct regex *regex, size_t at, struct instruction instruction) {
  if (regex->count == CODE_MAX)
    refuse(regex, "it is too long for the console");
  void *code =
      regex->failed ? NULL : array_with_one_more(regex->code, regex->count, sizeof instruction);
  if (code == NULL) {
    fail(regex, NULL);
    return;
  }
  regex->code = code;
  memmove(regex->code + at + 1, regex->code + at, (regex->count++ - at) * sizeof instruction);
  regex->code[at] = instruction;
}

static void emit(struct regex *regex, enum opcode opcode, int32_t x, int32_t y) {
  insert(regex, regex->count, (struct instruction){opcode, x, y});
}

static bool accept_text(struct regex *regex, const char *text) {
  bool found = strncmp(regex->pattern, text, strlen(text)) == 0;
  regex->pattern += found ? strlen(text) : 0;
  return found;
}

static int32_t since(const struct regex *regex, size_t start) {
  return (int32_t)(regex->count - start);
}

/* Reads a character, or a class such as \d.  `escape` is a backslash, a backtick or NUL. */
static struct instruction read_character(struct regex *regex, char escape) {
  static const char letters[] = "tnrfvae", controls[] = "\t\n\r\f\v\a\033";
  bool is_escaped = escape != '\0' && *regex->pattern == escape;
  regex->pattern += is_escaped;
  int32_t c = (int32_t)utf8_take(&regex->pattern);
  if (is_escaped) {
    if (c == 0)
      fail(regex, "it ends with a backslash; write \\\\ for one");
    else if (c < 0x80 && strchr("dwsDWS", c) != NULL)
      return (struct instruction){OP_CLASS, c, 0};
    else if (c < 0x80 && strchr(letters, c) != NULL)
      c = (unsigned char)controls[strchr(letters, c) - letters];
    else if (character_is_word((uint32_t)c))
      refuse(regex, "the console knows no such escape sequence; write \\\\ for a backslash");
  }
  return (struct instruction){OP_RANGE, c, c};
}

static void compile_set(struct regex *regex) {
  size_t start = regex->count;
  bool is_negated = accept_text(regex, "^");
  do {
    if (*regex->pattern == '\0')
      fail(regex, "a ] is missing");
    if (regex->count > start && accept_text(regex, "-["))
      refuse(regex, "the console cannot subtract a class from another");
    struct instruction item = read_character(regex, '\\');
    if (item.opcode == OP_RANGE && regex->pattern[0] == '-' &&
        strchr("[]", regex->pattern[1]) == NULL) {
      regex->pattern++;
      item.y = read_character(regex, '\\').y;
      if (item.y < item.x)
        fail(regex, "a range of characters ends before it begins");
    }
    insert(regex, regex->count, item);
  } while (!regex->failed && !accept_text(regex, "]"));
  insert(regex, start, (struct instruction){OP_SET, since(regex, start), is_negated});
}

static void compile_alternatives(struct regex *regex, int depth);

static void read_group_name(struct regex *regex, char *name) {
  size_t length = 0;
  while (character_is_word((unsigned char)regex->pattern[length]) && length < NAME_SIZE - 1)
    length++;
  memcpy(name, regex->pattern, length);
  regex->pattern += length;
  if (length == 0 || character_is_digit((unsigned char)*name) || !accept_text(regex, ">"))
    refuse(regex, "of the groups that begin with (?, the console knows only (?: and (?<name>");
  for (size_t group = 1; group < regex->groups; group++)
    if (strcmp(regex->names[group], name) == 0)
      refuse(regex, "the console needs a different name for each group");
}

static void compile_group(struct regex *regex, int depth) {
  size_t group = accept_text(regex, "?:") ? 0 : regex->groups;
  if (depth == DEPTH_MAX || group == REGEX_GROUPS_MAX) {
    refuse(regex, "it has too many groups for the console");
    return;
  }
  if (group > 0) {
    if (accept_text(regex, "?<") || *regex->pattern == '?')
      read_group_name(regex, regex->names[group]);
    regex->groups++;
    emit(regex, OP_CAPTURE, (int32_t)group, 0);
  }
  compile_alternatives(regex, depth + 1);
  if (!accept_text(regex, ")"))
    fail(regex, "a ) is missing");
  if (group > 0)
    emit(regex, OP_CAPTURE, (int32_t)group, 1);
}

/* Reads *, +, ?, {N}, {N,} or {N,M}.  `most` is -1 for no limit. */
static bool read_repetition(struct regex *regex, long *least, long *most) {
  char c = *regex->pattern, *end = NULL;
  *least = c == '+';
  *most = c == '?' ? 1 : -1;
  if (c != '{' || !character_is_digit((unsigned char)regex->pattern[1]))
    return accept_text(regex, "*") || accept_text(regex, "+") || accept_text(regex, "?");
  *least = *most = strtol(regex->pattern + 1, &end, 10);
  if (*end == ',')
    *most = character_is_digit((unsigned char)*++end) ? strtol(end, &end, 10) : -1;
  if (*end != '}')
    return false;
  regex->pattern = end + 1;
  if (*most >= 0 && *most < *least)
    fail(regex, "a repetition's least number is greater than its greatest");
  return true;
}

static struct instruction branch(int32_t again, int32_t onward, bool is_lazy) {
  return (struct instruction){OP_BRANCH, is_lazy ? onward : again, is_lazy ? again : onward};
}

/* Repeats the code from `start` on.  Jumps are relative, so it can be copied. */
static void repeat(struct regex *regex, size_t start, long least, long most, bool is_lazy) {
  int32_t size = since(regex, start);
  long copies = most >= 0 ? most : least > 0 ? least : 1;
  if (size == 0)
    return;
  if (copies == 0)
    insert(regex, start, (struct instruction){OP_JUMP, size + 1, 0});
  for (long copy = 1; copy < copies && !regex->failed; copy++)
    for (size_t i = 0; i < (size_t)size; i++)
      insert(regex, regex->count, regex->code[start + i]);
  if (most < 0)
    insert(regex, regex->count, branch(-size, 1, is_lazy));
  for (long copy = copies - 1; !regex->failed && copy >= least; copy--) {
    size_t at = start + (size_t)copy * (size_t)size;
    insert(regex, at, branch(1, since(regex, at) + 1, is_lazy));
  }
}

static void compile_piece(struct regex *regex, int depth) {
  size_t start = regex->count;
  long least = 0, most = 0;
  const char *p = regex->pattern;
  if (read_repetition(regex, &least, &most)) {
    fail(regex, "a *, + or ? has nothing to repeat; write .* for any characters");
  } else if (accept_text(regex, "(")) {
    compile_group(regex, depth);
  } else if (accept_text(regex, "[")) {
    compile_set(regex);
  } else if (accept_text(regex, ".")) {
    emit(regex, OP_CLASS, '.', 0);
  } else if (accept_text(regex, "^") || accept_text(regex, "$")) {
    emit(regex, OP_ASSERT, *p == '^' ? 'A' : 'Z', 0);
  } else if (p[0] == '\\' && p[1] != '\0' && strchr("AZzbB", p[1]) != NULL) {
    regex->pattern += 2;
    emit(regex, OP_ASSERT, p[1], 0);
  } else {
    insert(regex, regex->count, read_character(regex, '\\'));
  }
  if (read_repetition(regex, &least, &most))
    repeat(regex, start, least, most, accept_text(regex, "?"));
}

static void compile_alternatives(struct regex *regex, int depth) {
  size_t start = regex->count;
  for (size_t jump = 0;; jump = regex->count - 1) {
    while (strchr("|)", *regex->pattern) == NULL)
      compile_piece(regex, depth);
    if (jump > 0 && !regex->failed)
      regex->code[jump].x = since(regex, jump);
    if (!accept_text(regex, "|"))
      return;
    insert(regex, start, branch(1, since(regex, start) + 2, false));
    emit(regex, OP_JUMP, 0, 0);
  }
}

/* Gives the named groups the highest numbers. */
static void renumber_groups(struct regex *regex) {
  char names[REGEX_GROUPS_MAX][NAME_SIZE] = {""};
  int32_t numbers[REGEX_GROUPS_MAX] = {0}, next = 0;
  for (int named = 0; named < 2; named++)
    for (size_t group = 0; group < regex->groups; group++)
      if ((regex->names[group][0] != '\0') == named) {
        memcpy(names[next], regex->names[group], NAME_SIZE);
        numbers[group] = next++;
      }
  memcpy(regex->names, names, sizeof names);
  for (size_t i = 0; i < regex->count; i++)
    if (regex->code[i].opcode == OP_CAPTURE)
      regex->code[i].x = numbers[regex->code[i].x];
}

struct regex *regex_compile(const char *pattern, enum regex_syntax syntax, bool with_case,
                            struct regex_problem *problem) {
  struct regex *regex = malloc(sizeof *regex);
  *problem = (struct regex_problem){NULL, false};
  if (regex == NULL)
    return NULL;
  *regex = (struct regex){.pattern = pattern, .with_case = with_case, .groups = 1};
  if (syntax == REGEX_EXPRESSION && accept_text(regex, "(?i)"))
    regex->with_case = false;
  if (syntax == REGEX_EXPRESSION)
    compile_alternatives(regex, 0);
  while (syntax == REGEX_LITERAL && *regex->pattern != '\0')
    insert(regex, regex->count, read_character(regex, '\0'));
  if (*regex->pattern != '\0')
    fail(regex, "a ) has no (");
  emit(regex, OP_MATCH, 0, 0);
  if (regex->failed) {
    *problem = regex->problem;
    regex_free(regex);
    return NULL;
  }
  renumber_groups(regex);
  regex->stride = (regex->count + 7) / 8;
  return regex;
}

void regex_free(struct regex *regex) {
  if (regex == NULL)
    return;
  free(regex->code);
  free(regex->tried);
  free(regex->choices);
  free(regex);
}

size_t regex_group_count(const struct regex *regex) {
  return regex->groups;
}

const char *regex_group_name(const struct regex *regex, size_t group) {
  return regex->names[group];
}

size_t regex_work(const struct regex *regex) {
  return regex->work;
}

/* --- running --- */

static bool is_in_range(const struct instruction *range, uint32_t c) {
  return c >= (uint32_t)range->x && c <= (uint32_t)range->y;
}

static bool takes(struct regex *regex, const struct instruction *instruction, uint32_t c) {
  regex->work++;
  if (instruction->opcode == OP_RANGE)
    return is_in_range(instruction, c) ||
           (!regex->with_case && (is_in_range(instruction, character_lower(c)) ||
                                  is_in_range(instruction, character_upper(c))));
  if (instruction->opcode == OP_SET) {
    for (int32_t i = 1; i <= instruction->x; i++)
      if (takes(regex, instruction + i, c))
        return !instruction->y;
    return instruction->y;
  }
  char class = text_lower((char)instruction->x);
  bool is_member = class == 'd'   ? character_is_digit(c)
                   : class == 'w' ? character_is_word(c)
                   : class == 's' ? character_is_blank(c)
                                  : c != '\n';
  return is_member == (class == instruction->x);
}

static bool holds(const struct regex *regex, int32_t assertion, const char *position) {
  if (assertion == 'A')
    return position == regex->text;
  if (assertion == 'z' || assertion == 'Z')
    return *position == '\0' || (assertion == 'Z' && strcmp(position, "\n") == 0);
  const char *before = position;
  while (before > regex->text && ((unsigned char)*--before & 0xC0) == 0x80 && position - before < 4)
    continue;
  bool follows_word = before < position && character_is_word(utf8_take(&before));
  return (follows_word != character_is_word(utf8_take(&position))) == (assertion == 'b');
}

static void remember(struct regex *regex, struct choice choice) {
  if (regex->choice_count == regex->choices_used) {
    void *choices = regex->choices_used == CHOICES_MAX
                        ? NULL
                        : array_with_one_more(regex->choices, regex->choices_used, sizeof choice);
    if (choices == NULL) {
      regex->work = WORK_MAX;
      return;
    }
    regex->choices = choices;
    regex->choices_used++;
  }
  regex->choices[regex->choice_count++] = choice;
}

/* Executes one instruction.  Returns false if this path fails. */
static bool execute(struct regex *regex, struct choice *state, struct regex_match *match) {
  const struct instruction *instruction = &regex->code[state->at];
  size_t at = state->at++;
  switch (instruction->opcode) {
  case OP_ASSERT:
    return holds(regex, instruction->x, state->position);
  case OP_BRANCH: {
    unsigned char *tried =
        &regex->tried[(size_t)(state->position - regex->text) * regex->stride + at / 8];
    if ((*tried >> at % 8 & 1) != 0)
      return false;
    *tried = (unsigned char)(*tried | 1 << at % 8);
    remember(regex, (struct choice){at + (size_t)instruction->y, state->position, NULL});
    state->at = at + (size_t)instruction->x;
    return true;
  }
  case OP_JUMP:
    state->at = at + (size_t)instruction->x;
    return true;
  case OP_CAPTURE: {
    const char **saved = &(instruction->y == 0 ? match->start : match->end)[instruction->x];
    remember(regex, (struct choice){0, *saved, saved});
    *saved = state->position;
    return true;
  }
  default:
    state->at += instruction->opcode == OP_SET ? (size_t)instruction->x : 0;
    return *state->position != '\0' && takes(regex, instruction, utf8_take(&state->position));
  }
}

static bool backtrack(struct regex *regex, struct choice *state) {
  while (regex->choice_count > 0) {
    *state = regex->choices[--regex->choice_count];
    if (state->saved == NULL)
      return true;
    *state->saved = state->position;
  }
  return false;
}

static enum regex_result search(struct regex *regex, const char *start, struct regex_match *match) {
  *match = (struct regex_match){.start = {NULL}};
  regex->choice_count = 0;
  do {
    struct choice state = {.position = start};
    do {
      if (++regex->work >= WORK_MAX)
        return REGEX_TOO_LARGE;
      if (regex->code[state.at].opcode == OP_MATCH) {
        match->start[0] = start;
        match->end[0] = state.position;
        return REGEX_MATCH;
      }
    } while (execute(regex, &state, match) || backtrack(regex, &state));
  } while (utf8_take(&start) != 0);
  return REGEX_NO_MATCH;
}

enum regex_result regex_find(struct regex *regex, const char *text, struct regex_match *match) {
  size_t positions = strlen(text) + 1;
  free(regex->tried);
  regex->text = text;
  regex->tried = positions > WORK_MAX / regex->stride ? NULL : calloc(positions, regex->stride);
  regex->work = positions / 8 * regex->stride;
  return regex->tried == NULL ? REGEX_TOO_LARGE : search(regex, text, match);
}

enum regex_result regex_find_next(struct regex *regex, struct regex_match *match) {
  const char *start = match->end[0];
  if (match->start[0] == start && utf8_take(&start) == 0)
    return REGEX_NO_MATCH;
  /* Only the branches at this position can have been tried without failing. */
  memset(regex->tried + (size_t)(start - regex->text) * regex->stride, 0, regex->stride);
  return search(regex, start, match);
}
