#include "sim/planning/import/list_questions.h"
#include "sim/scenario/language/caution_lines.h"
#include "sim/scenario/language/quoting.h"
#include "sim/text/json_writer.h"
#include <string.h>

static const struct {
  const char *option, *word, *label, *meaning;
} answers[] = {
#define ANSWER(id, option, word, label, meaning) {option, word, label, meaning},
#include "sim/planning/import/list_answers.def"
#undef ANSWER
};

void list_advise(struct list_question *question, const char *words) {
  if (!question->estate->options->has_buttons)
    text_add(&question->text, words);
}

static void put_button(struct list_question *question, enum list_answer answer,
                       const struct planner_file *table, const char *value, const char *shown) {
  struct text *json = &question->answers, label = {0}, description = {0};
  const char *words = answers[answer].label, *gap = strstr(words, "%s");
  text_format(&label, "%.*s%s%s", (int)strcspn(words, "%"), words, gap != NULL ? shown : "",
              gap != NULL ? gap + strlen("%s") : "");
  text_format(&description, "%s: %s", shown, answers[answer].meaning);
  json_begin_object(json, NULL);
  json_put_string(json, "label", text_get(&label));
  json_put_string(json, "option", answers[answer].option);
  json_put_string(json, "value", value);
  json_put_string(json, "description", text_get(&description));
  json_put_string(json, "detail", text_get(&question->detail));
  json_put_string(json, "file", table->origin != NULL ? table->origin : table->path);
  json_put_bool(json, "removesFile", answer == LIST_NO_FILE);
  json_end_object(json);
  text_free(&label);
  text_free(&description);
}

/* `name` is what the option calls the subject, and `shown` what the button does. */
static void offer(struct list_question *question, const char *before, enum list_answer answer,
                  const struct planner_file *table, const char *name, const char *shown) {
  struct text value = {0};
  text_format(&value, "%s=%s", name, answers[answer].word);
  if (question->estate->options->has_buttons)
    put_button(question, answer, table, text_get(&value), shown);
  else if (before != NULL)
    text_format(&question->text, "%s%s %s", before, answers[answer].option,
                strcmp(AS_SHELL(name), name) == 0 ? text_get(&value) : AS_SHELL(text_get(&value)));
  text_free(&value);
  text_free(&question->detail);
}

void list_offer_table(struct list_question *question, const char *before, enum list_answer answer,
                      const struct planner_file *table, const struct planner_file *other) {
  bool is_sheet = table->origin != NULL && (other == NULL || other->origin == table->origin);
  const char *name = is_sheet || table->origin == NULL ? table->path : table->origin;
  offer(question, before, is_sheet && answer == LIST_NO_FILE ? LIST_NO_SHEET : answer, table, name,
        name);
}

/* A doubt becomes a line of a scenario, which should not depend on the names of files. */
void list_offer_column(struct list_question *question, const char *before, enum list_answer answer,
                       size_t column) {
  const struct planner_file *table = question->table;
  const char *header = planner_header(table, column);
  struct text name = {0};
  size_t in_all = 0;
  for (size_t i = 0; i < question->estate->file_count; i++)
    in_all += given_count_columns(&question->estate->files[i], header);
  if (in_all > 1 || question->topic == TOPIC_ERROR)
    text_format(&name, "%s:", table->path);
  if (given_count_columns(table, header) > 1)
    text_format(&name, "#%zu", column + 1);
  else
    text_add(&name, header);
  offer(question, before, answer, table, text_get(&name), header);
  text_free(&name);
}

void list_offer_row(struct list_question *question, const char *before, enum list_answer answer,
                    size_t row, const char *name) {
  struct text place = {0};
  planner_file_place(question->table, row, &place);
  name = name[0] != '\0' ? name : text_get(&place);
  offer(question, before, answer, question->table, name, name);
  text_free(&place);
}

static void show(struct list_question *question) {
  static const char *const topics[] = {"kind",  "overlap", "total",  "unit",
                                       "error", "host",    "figure", "remark"};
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
  text_free(&question->title);
  text_free(&question->text);
  text_free(&question->answers);
}

void list_show_host(struct list_question *question, const char *name) {
  text_format(&question->title, "Is %s a working node of the cluster?", name);
  for (enum list_answer answer = LIST_UP; answer <= LIST_NO_NODE; answer++)
    offer(question, NULL, answer, question->table, name, name);
  show(question);
}

void list_ask(struct list_question *question) {
  struct estate *estate = question->estate;
  if (question->topic <= TOPIC_ERROR)
    estate_blame(estate, question->table, text_get(&question->text));
  else
    caution_write_doubt(text_get(&question->text), question->topic == TOPIC_REMARK ? "" : "open",
                        &estate->doubts);
  estate->has_question = estate->has_question || question->topic < TOPIC_ERROR;
  estate->doubts.failed = estate->doubts.failed || question->text.failed;
  show(question);
}
