/* Runs the function of a form, and collects its commands. */
#include "sim/scenario/language/words.h"
#include "sim/text/json_writer.h"
#include "sim/training/dashboard/form_draft.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum ending { CLOSES, REPORTS };

static const struct {
  const char *name;
  void (*write)(struct form *form);
  const char *label, *button;
  enum ending ending;
} forms[] = {
#define FORM(id, function, label, button, ending) {#id, function, label, button, ending},
#include "sim/training/dashboard/forms.def"
#undef FORM
};

struct form_name form_name_of(struct form_link link) {
  struct form_name name;
  if (link.index == CLUSTER_NONE && link.part == CLUSTER_NONE)
    (void)snprintf(name.text, sizeof name.text, "%s", forms[link.id].name);
  else
    (void)snprintf(name.text, sizeof name.text, "%s.%x.%x.%x", forms[link.id].name,
                   (unsigned)link.object, (unsigned)link.index, (unsigned)link.part);
  return name;
}

const char *form_label_of(enum form_id id) {
  return forms[id].label;
}

bool form_is_requested(const char *request, struct form_link link) {
  struct form_name name = form_name_of(link);
  size_t length = strcspn(request, "\n");
  return length == strlen(name.text) && memcmp(request, name.text, length) == 0;
}

/* --- texts --- */

/* What does not fit is cut off.  A command of that length is refused by put_lines(). */
void form_draft_format(struct text *text, const char *format, va_list arguments) {
  char piece[WORDS_TEXT_MAX + 1];
  (void)vsnprintf(piece, sizeof piece, format, arguments);
  text_add(text, piece);
}

#define APPEND_ARGUMENTS(text, format)                                                             \
  do {                                                                                             \
    va_list arguments;                                                                             \
    va_start(arguments, format);                                                                   \
    form_draft_format(text, format, arguments);                                                    \
    va_end(arguments);                                                                             \
  } while (0)

void form_title(struct form *form, const char *format, ...) {
  text_clear(&form->draft->title);
  APPEND_ARGUMENTS(&form->draft->title, format);
}

void form_help(struct form *form, const char *format, ...) {
  text_add(&form->draft->help, form->draft->help.used > 0 ? " " : "");
  APPEND_ARGUMENTS(&form->draft->help, format);
}

void form_problem(struct form *form, const char *format, ...) {
  form->draft->has_problem = true;
  if (form->draft->problem.used == 0)
    APPEND_ARGUMENTS(&form->draft->problem, format);
}

/* --- commands --- */

static void end_command(struct form_draft *draft) {
  if (draft->line.used > draft->dropped_size)
    string_list_add(&draft->lines, text_get(&draft->line));
  draft->failed |= draft->line.failed;
  draft->dropped_size = 0;
  text_clear(&draft->line);
}

void form_command(struct form *form, const char *format, ...) {
  end_command(form->draft);
  APPEND_ARGUMENTS(&form->draft->line, format);
}

void form_optional_command(struct form *form, const char *format, ...) {
  end_command(form->draft);
  APPEND_ARGUMENTS(&form->draft->line, format);
  form->draft->dropped_size = form->draft->line.used;
}

void form_add(struct form *form, const char *format, ...) {
  APPEND_ARGUMENTS(&form->draft->line, format);
}

void form_add_strings(struct form *form, const struct string_list *strings) {
  quoting_add_strings(&form->draft->line, strings);
}

/* Simple names get no quotes.  They then count as one word, so that 64 nodes fit into a line. */
void form_add_names(struct form *form, enum object_kind kind, struct form_selection selection) {
  struct string_list names = {0};
  bool simple = selection.count > 0;
  for (size_t i = 0; i < selection.count; i++) {
    const char *name = cluster_name(form->cluster, kind, selection.values[i]);
    simple = simple && strcmp(AS_NAME(name), name) == 0;
    string_list_add(&names, name);
  }
  for (size_t i = 0; simple && i < selection.count; i++)
    form_add(form, "%s%s", i > 0 ? "," : "",
             cluster_name(form->cluster, kind, selection.values[i]));
  if (!simple)
    form_add_strings(form, &names);
  string_list_free(&names);
}

/* --- the whole form --- */

static void read_request(const char *request, struct form_draft *draft) {
  struct text entry = {0};
  for (const char *at = strchr(request, '\n'); at != NULL; at = strchr(at + 1, '\n')) {
    size_t length = strcspn(at + 1, "\n");
    while (length > 0 && at[length] == ' ')
      length--;
    text_clear(&entry);
    text_add_n(&entry, at + 1, length);
    draft->failed |= entry.failed;
    string_list_add(&draft->given, text_get(&entry));
  }
  text_free(&entry);
}

/* Returns false if the language could not read one of them. */
static bool put_lines(const struct form_draft *draft, struct text *json) {
  bool readable = true;
  json_begin_array(json, "lines");
  for (const char *line = NULL; (line = string_list_next(&draft->lines, line)) != NULL;) {
    struct words words;
    size_t column = 0;
    readable = readable && words_split(line, &words, &column) == NULL;
    json_put_string(json, NULL, line);
  }
  json_end_array(json);
  return readable;
}

/* Returns false if memory has run out. */
static bool free_draft(struct form_draft *draft) {
  struct text *const texts[] = {&draft->given.items, &draft->title,       &draft->intro,
                                &draft->obstacle,    &draft->fields,      &draft->help,
                                &draft->problem,     &draft->lines.items, &draft->option_labels,
                                &draft->line};
  bool failed = draft->failed;
  for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
    failed |= texts[i]->failed;
    text_free(texts[i]);
  }
  free(draft->options);
  free(draft->selected);
  return !failed;
}

void form_put(const struct world *world, struct form_link link, const char *request,
              struct text *json) {
  struct form_draft draft = {0};
  struct form form = {world, world_view(world, 0), link, &draft};
  read_request(request, &draft);
  form_title(&form, "%s", forms[link.id].label);
  forms[link.id].write(&form);
  form_draft_end_field(&draft);
  end_command(&draft);

  json_begin_object(json, "form");
  json_put_string(json, "name", form_name_of(link).text);
  json_put_string(json, "request", request);
  json_put_string(json, "title", text_get(&draft.title));
  json_put_string(json, "button", forms[link.id].button);
  json_put_bool(json, "reports", forms[link.id].ending == REPORTS);
  json_put_sequence(json, "fields", &draft.fields);
  if (!put_lines(&draft, json) && draft.obstacle.used == 0)
    text_add(&draft.obstacle, "The command is too long. Enter shorter texts, or select less.");
  if (draft.intro.used > 0)
    json_put_string(json, "help", text_get(&draft.intro));
  if (draft.obstacle.used > 0)
    json_put_string(json, "problem", text_get(&draft.obstacle));
  json_put_bool(json, "ready", !draft.has_problem && draft.obstacle.used == 0);
  json_end_object(json);
  json->failed |= !free_draft(&draft);
}
