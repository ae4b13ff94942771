#include "sim/scenario/help_topics.h"
#include "model/state/object_name.h"
#include "sim/text/help_text.h"
#include <stdio.h>
#include <string.h>

enum { REMARK_COLUMN = 45, MEANING_COLUMN = 24, TITLE_COLUMN = 24, TERM_SIZE = 64 };

/* One line for each kind, such as "  fault host NODE crash|return". */
static const char fault_forms[] = "The faults and their repairs:"
#define FAULT(kind, names, word, quantity, event, argument, repair)                                \
  "\n  fault " kind " " names " " word
#define OR(kind, word, quantity, event, argument, repair) "|" word
#include "model/state/fault.def"
#undef FAULT
#undef OR
    ;

static const struct help_row {
  enum { HELP_TOPIC, HELP_EXAMPLE, HELP_TERM, HELP_TEXT, HELP_LINES, HELP_END } kind;
  const char *command;      /* of a topic */
  const char *left, *right; /* of a topic: its name and title */
} help_rows[] = {
#define TOPIC(command, name, title) {HELP_TOPIC, command, name, title},
#define EXAMPLE(line, remark)       {HELP_EXAMPLE, NULL, line, remark},
#define TERM(term, meaning)         {HELP_TERM, NULL, term, meaning},
#define PARAGRAPH(paragraph)        {HELP_TEXT, NULL, paragraph, NULL},
#define LINES(text)                 {HELP_LINES, NULL, text, NULL},
#include "sim/scenario/help_topics.def"
#undef TOPIC
#undef EXAMPLE
#undef TERM
#undef PARAGRAPH
#undef LINES
    {HELP_END, NULL, NULL, NULL}};

static const struct help_row *topic_at(const char *command, size_t index) {
  for (const struct help_row *row = help_rows; row->kind != HELP_END; row++)
    if (row->kind == HELP_TOPIC && strcmp(row->command, command) == 0 && index-- == 0)
      return row;
  return NULL;
}

const char *help_topic_name(const char *command, size_t index) {
  const struct help_row *topic = topic_at(command, index);
  return topic != NULL ? topic->left : NULL;
}

static bool ends_topic(const struct help_row *row) {
  return row->kind == HELP_TOPIC || row->kind == HELP_END;
}

static void add_help_row(struct text *out, const struct help_row *row) {
  if (row->kind == HELP_TEXT)
    help_text_wrap(out, row->left, 0, 0);
  else if (row->kind == HELP_LINES)
    text_format(out, "%s\n", row->left);
  else
    help_text_pair(out, row->left, row->right,
                   row->kind == HELP_EXAMPLE ? REMARK_COLUMN : MEANING_COLUMN);
}

static void list_subtopics(struct text *out, const char *command) {
  const struct help_row *topic = NULL;
  for (size_t i = 1; (topic = topic_at(command, i)) != NULL; i++) {
    char line[TERM_SIZE];
    (void)snprintf(line, sizeof line, "help %s %s", command, topic->left);
    text_add(out, i == 1 ? "\n" : "");
    help_text_pair(out, line, topic->right, TITLE_COLUMN);
  }
}

static void add_topic(struct text *out, const struct scenario_word *command,
                      const struct help_row *topic) {
  bool is_first = topic->left[0] == '\0';
  if (is_first) {
    text_format(out, "%s: ", command->name);
    help_text_wrap(out, command->help, strlen(command->name) + 2, 0);
  } else {
    text_format(out, "%s %s: %s.\n", command->name, topic->left, topic->right);
  }
  for (const struct help_row *row = topic + 1; !ends_topic(row); row++) {
    if (row->kind != row[-1].kind || row->kind == HELP_TEXT)
      text_add(out, "\n");
    add_help_row(out, row);
  }
  if (is_first)
    list_subtopics(out, command->name);
}

static bool add_terms(struct text *out, const struct help_row *topic, const char *name) {
  bool found = false;
  for (const struct help_row *row = topic + 1; !ends_topic(row); row++) {
    char word[TERM_SIZE];
    (void)snprintf(word, sizeof word, "%.*s", (int)strcspn(row->left, " ="), row->left);
    if (row->kind == HELP_TERM && object_name_is(word, name)) {
      add_help_row(out, row);
      found = true;
    }
  }
  return found;
}

bool help_topic_add(struct text *out, const struct scenario_word *command, const char *name) {
  const struct help_row *topic = NULL;
  bool found = false;
  for (size_t i = 0; (topic = topic_at(command->name, i)) != NULL; i++)
    if (strcmp(topic->left, name) == 0) {
      add_topic(out, command, topic);
      return true;
    }
  for (size_t i = 0; (topic = topic_at(command->name, i)) != NULL; i++)
    found = add_terms(out, topic, name) || found;
  return found;
}
