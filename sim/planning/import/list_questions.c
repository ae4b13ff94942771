#include "sim/planning/import/list_questions.h"
#include "sim/scenario/language/quoting.h"
#include "sim/text/json_writer.h"
#include <string.h>

static const struct {
  const char *word, *label, *meaning;
} answers[] = {
#define ANSWER(id, word, label, meaning) {word, label, meaning},
#include "sim/planning/import/list_answers.def"
#undef ANSWER
};

/* What an answer is about. */
struct subject {
  const char *option;
  struct text name;  /* as the option writes it */
  const char *shown; /* on the button */
  const struct planner_file *table;
};

static const char *file_of(const struct planner_file *table) {
  return table->origin != NULL ? table->origin : table->path;
}

void list_advise(struct list_question *question, const char *words) {
  if (!question->estate->options->has_buttons)
    text_add(&question->text, words);
}

static void put_button(struct list_question *question, enum list_answer answer,
                       const struct subject *subject, const char *value) {
  struct text *json = &question->answers, words = {0};
  const char *label = answers[answer].label;
  size_t gap = strcspn(label, "%");
  text_add_n(&words, label, gap);
  if (label[gap] != '\0')
    text_format(&words, "%s%s", subject->shown, label + gap + strlen("%s"));
  json_begin_object(json, NULL);
  json_put_string(json, "label", text_get(&words));
  json_put_string(json, "option", subject->option);
  json_put_string(json, "value", value);
  text_clear(&words);
  text_format(&words, "%s: %s", subject->shown, answers[answer].meaning);
  json_put_string(json, "description", text_get(&words));
  json_put_string(json, "detail", question->detail != NULL ? question->detail : "");
  json_put_string(json, "file", file_of(subject->table));
  json_put_bool(json, "removesFile", answer == LIST_NO_FILE);
  json_end_object(json);
  json->failed = json->failed || words.failed;
  text_free(&words);
}

/* Frees the subject. */
static void offer(struct list_question *question, const char *before, enum list_answer answer,
                  struct subject *subject) {
  struct text value = {0};
  const char *name = text_get(&subject->name);
  text_format(&value, "%s=%s", name, answers[answer].word);
  if (question->estate->options->has_buttons) {
    put_button(question, answer, subject, text_get(&value));
  } else if (before != NULL) {
    text_format(&question->text, "%s%s ", before, subject->option);
    if (strcmp(AS_SHELL(name), name) == 0)
      text_add(&question->text, text_get(&value));
    else
      quoting_add(&question->text, text_get(&value), QUOTE_SHELL);
  }
  question->text.failed = question->text.failed || value.failed || subject->name.failed;
  question->detail = NULL;
  text_free(&value);
  text_free(&subject->name);
}

static void offer_name(struct list_question *question, const char *before, enum list_answer answer,
                       const struct planner_file *table, const char *name) {
  struct subject subject = {.option = "--table", .shown = name, .table = table};
  text_add(&subject.name, name);
  offer(question, before, answer, &subject);
}

void list_offer_table(struct list_question *question, const char *before, enum list_answer answer,
                      const struct planner_file *table) {
  bool is_sheet = answer == LIST_NO_FILE && table->origin != NULL;
  offer_name(question, before, is_sheet ? LIST_NO_SHEET : answer, table, table->path);
}

static bool stands_for_workbook(const struct planner_file *table,
                                const struct planner_file *other) {
  return table->origin != NULL && table->origin != other->origin;
}

void list_offer_either(struct list_question *question, const char *before,
                       const struct planner_file *const tables[2], const char *const details[2]) {
  for (size_t i = 0; i < 2; i++, before = " or ") {
    question->detail = details[i];
    if (question->topic == TOPIC_OVERLAP && stands_for_workbook(tables[i], tables[1 - i]))
      offer_name(question, before, LIST_NO_FILE, tables[i], tables[i]->origin);
    else
      list_offer_table(question, before, LIST_NO_FILE, tables[i]);
  }
}

void list_offer_both(struct list_question *question, const struct planner_file *table,
                     const struct planner_file *other) {
  offer_name(question, ", or count both with ", LIST_ADD, table,
             stands_for_workbook(table, other) ? table->origin : table->path);
}

/* A doubt becomes a line of a scenario, which should not depend on the names of files. */
void list_offer_column(struct list_question *question, const char *before, enum list_answer answer,
                       size_t column) {
  const struct estate *estate = question->estate;
  const struct planner_file *table = question->table;
  struct subject subject = {
      .option = "--column", .shown = table->format->column(table, column), .table = table};
  size_t in_all = 0;
  for (size_t i = 0; i < estate->file_count; i++)
    in_all += given_count_columns(&estate->files[i], subject.shown);
  if (in_all > 1 || question->topic == TOPIC_ERROR)
    text_format(&subject.name, "%s:", table->path);
  if (given_count_columns(table, subject.shown) > 1)
    text_format(&subject.name, "#%zu", column + 1);
  else
    text_add(&subject.name, subject.shown);
  offer(question, before, answer, &subject);
}

void list_offer_row(struct list_question *question, const char *before, enum list_answer answer,
                    size_t row, const char *name) {
  struct subject subject = {.option = "--row", .table = question->table};
  text_add(&subject.name, name);
  if (name[0] == '\0')
    planner_file_place(question->table, row, &subject.name);
  subject.shown = text_get(&subject.name);
  offer(question, before, answer, &subject);
}

void list_offer_host(struct list_question *question, const char *name) {
  for (enum list_answer answer = LIST_UP; answer <= LIST_NO_NODE; answer++)
    list_offer_row(question, NULL, answer, 0, name);
}

void list_show(struct list_question *question) {
  static const char *const topics[] = {"kind", "overlap", "total", "unit",
                                       "host", "figure",  "error", "remark"};
  struct text *json = &question->estate->questions;
  if (question->answers.used > 0) {
    json_begin_object(json, NULL);
    json_put_string(json, "topic", topics[question->topic]);
    json_put_string(json, "title", text_get(&question->title));
    json_put_string(json, "text", text_get(&question->text));
    json_put_string(json, "table", question->table->path);
    json_put_sequence(json, "answers", &question->answers);
    json_end_object(json);
  }
  json->failed = json->failed || question->title.failed || question->answers.failed;
  text_free(&question->title);
  text_free(&question->text);
  text_free(&question->answers);
}

void list_refuse(struct list_question *question) {
  struct estate *estate = question->estate;
  estate_blame(estate, question->table, text_get(&question->text));
  estate->has_question = estate->has_question || question->topic != TOPIC_ERROR;
  list_show(question);
}

void list_doubt(struct list_question *question) {
  struct estate *estate = question->estate;
  estate_guess_about(estate, GUESSED_OPEN, "%s", text_get(&question->text));
  estate->doubts.failed = estate->doubts.failed || question->text.failed;
  list_show(question);
}
