/* The fields of forms, and the values that the user has given them. */
#include "model/state/node_set.h"
#include "sim/scenario/cmdlets/setting_value.h"
#include "sim/text/growing_array.h"
#include "sim/text/json_writer.h"
#include "sim/training/dashboard/form_draft.h"
#include <stdio.h>
#include <string.h>

enum { MEBIBYTE = 1 << 20 };

/* Returns the next value of a key, or NULL.  `entry` begins as NULL. */
static const char *next_given(const struct form *form, const char *key, const char **entry) {
  size_t length = strlen(key);
  while ((*entry = string_list_next(&form->draft->given, *entry)) != NULL)
    if (strncmp(*entry, key, length) == 0 && (*entry)[length] == '=')
      return *entry + length + 1 + strspn(*entry + length + 1, " ");
  return NULL;
}

static const char *given(const struct form *form, const char *key) {
  const char *entry = NULL;
  return next_given(form, key, &entry);
}

static bool parse_number(const char *text, uint32_t *number) {
  size_t digits = strspn(text, "0123456789");
  if (digits == 0 || digits > 10 || text[digits] != '\0')
    return false;
  unsigned long long value = strtoull(text, NULL, 10);
  *number = (uint32_t)value;
  return value <= UINT32_MAX;
}

/* --- JSON --- */

void form_draft_end_field(struct form_draft *draft) {
  if (draft->fields.used == 0) {
    text_add(&draft->intro, text_get(&draft->help));
    text_add(&draft->obstacle, text_get(&draft->problem));
  } else {
    json_end_array(&draft->fields);
    if (draft->help.used > 0)
      json_put_string(&draft->fields, "help", text_get(&draft->help));
    if (draft->problem.used > 0)
      json_put_string(&draft->fields, "problem", text_get(&draft->problem));
    json_end_object(&draft->fields);
  }
  draft->failed |= draft->help.failed || draft->problem.failed;
  text_clear(&draft->help);
  text_clear(&draft->problem);
}

/* Leaves the array of its values open. */
static void begin_field(struct form *form, const char *kind, const char *key, const char *label) {
  struct form_draft *draft = form->draft;
  form_draft_end_field(draft);
  json_begin_object(&draft->fields, NULL);
  json_put_string(&draft->fields, "kind", kind);
  json_put_string(&draft->fields, "key", key);
  json_put_string(&draft->fields, "label", label);
  json_put_sequence(&draft->fields, "options", &draft->option_labels);
  text_clear(&draft->option_labels);
  json_begin_array(&draft->fields, "values");
}

/* The page keeps every value as a string. */
static void put_number(struct text *json, const char *key, uint32_t number) {
  char text[16];
  (void)snprintf(text, sizeof text, "%u", (unsigned)number);
  json_put_string(json, key, text);
}

/* --- texts and numbers --- */

/* Returns the text, or "" if it could not stand in one line. */
static const char *put_text(struct form *form, const char *text) {
  json_put_string(&form->draft->fields, NULL, text);
  for (const char *p = text; *p != '\0'; p++)
    if ((unsigned char)*p < ' ' || *p == '\x7F') {
      form_problem(form, "Remove the tab or control character.");
      return "";
    }
  return text;
}

const char *form_text(struct form *form, const char *key, const char *label, const char *present) {
  const char *text = given(form, key);
  begin_field(form, "text", key, label);
  return put_text(form, text != NULL ? text : present);
}

const char *form_required_text(struct form *form, const char *key, const char *label,
                               const char *present) {
  const char *text = form_text(form, key, label, present);
  if (text[0] == '\0')
    form_problem(form, "Enter a value.");
  return text;
}

uint32_t form_number(struct form *form, const char *key, const char *label, uint32_t present) {
  const char *text = given(form, key);
  uint32_t number = present;
  begin_field(form, "number", key, label);
  if (text == NULL) {
    put_number(&form->draft->fields, NULL, present);
  } else if (!parse_number(put_text(form, text), &number)) {
    form_problem(form, "Enter a whole number, using only digits, up to 4294967295.");
    return present;
  }
  return number;
}

bool form_flag(struct form *form, const char *key, const char *label, bool present) {
  const char *text = given(form, key);
  bool on = text != NULL ? strcmp(text, "1") == 0 : present;
  begin_field(form, "flag", key, label);
  put_number(&form->draft->fields, NULL, on);
  return on;
}

void form_texts(struct form *form, const char *key, const char *label, struct string_list *texts) {
  const char *entry = NULL, *text = NULL;
  if (given(form, key) != NULL)
    string_list_free(texts);
  while ((text = next_given(form, key, &entry)) != NULL)
    if (text[0] != '\0')
      string_list_add(texts, text);
  begin_field(form, "texts", key, label);
  bool plain = true;
  while ((text = string_list_next(texts, text)) != NULL)
    plain &= put_text(form, text) == text;
  form->draft->failed |= texts->items.failed;
  if (!plain)
    string_list_free(texts);
}

/* --- options --- */

void form_option(struct form *form, uint32_t value, bool chosen, const char *format, ...) {
  struct form_draft *draft = form->draft;
  struct form_option *options =
      array_with_one_more(draft->options, draft->option_count, sizeof *options);
  struct text label = {0};
  if (options == NULL) {
    draft->failed = true;
    return;
  }
  draft->options = options;
  options[draft->option_count++] = (struct form_option){value, chosen};
  va_list arguments;
  va_start(arguments, format);
  form_draft_format(&label, format, arguments);
  va_end(arguments);
  json_begin_object(&draft->option_labels, NULL);
  put_number(&draft->option_labels, "value", value);
  json_put_string(&draft->option_labels, "label", text_get(&label));
  json_end_object(&draft->option_labels);
  draft->failed |= label.failed;
  text_free(&label);
}

void form_node_options(struct form *form, uint64_t nodes, uint64_t chosen) {
  for (; nodes != 0; nodes &= nodes - 1) {
    uint32_t node = node_set_first(nodes);
    form_option(form, node, node_set_has(chosen, node), "%s",
                cluster_name(form->cluster, OBJECT_NODE, node));
  }
}

size_t form_option_count(const struct form *form) {
  return form->draft->option_count;
}

/* Returns NULL if there is no such option, for example because another client has removed it. */
static const struct form_option *find_option(const struct form_draft *draft, const char *text) {
  uint32_t value = 0;
  if (text == NULL || !parse_number(text, &value))
    return NULL;
  for (size_t i = 0; i < draft->option_count; i++)
    if (draft->options[i].value == value)
      return &draft->options[i];
  return NULL;
}

uint32_t form_choice(struct form *form, const char *key, const char *label) {
  struct form_draft *draft = form->draft;
  const struct form_option *option = find_option(draft, given(form, key));
  size_t count = draft->option_count;
  draft->option_count = 0;
  begin_field(form, "choice", key, label);
  if (count == 0) {
    form_problem(form, "There is nothing to choose from.");
    return CLUSTER_NONE;
  }
  for (size_t i = 0; option == NULL && i < count; i++)
    option = draft->options[i].chosen ? &draft->options[i] : NULL;
  uint32_t value = option != NULL ? option->value : draft->options[0].value;
  put_number(&draft->fields, NULL, value);
  return value;
}

bool form_selection_has(struct form_selection selection, uint32_t value) {
  for (size_t i = 0; i < selection.count; i++)
    if (selection.values[i] == value)
      return true;
  return false;
}

static bool differs_from_first(const struct form_draft *draft, struct form_selection selection,
                               bool ordered) {
  size_t count = 0;
  for (size_t i = 0; i < draft->option_count; i++) {
    uint32_t value = draft->options[i].value;
    if (!draft->options[i].chosen)
      continue;
    if (count == selection.count ||
        !(ordered ? selection.values[count] == value : form_selection_has(selection, value)))
      return true;
    count++;
  }
  return count != selection.count;
}

static struct form_selection list(struct form *form, const char *key, const char *label,
                                  bool ordered) {
  struct form_draft *draft = form->draft;
  const char *entry = NULL, *text = NULL;
  bool is_given = given(form, key) != NULL;
  free(draft->selected);
  draft->selected = calloc(draft->option_count + 1, sizeof *draft->selected);
  if (draft->selected == NULL) {
    draft->failed = true;
    return (struct form_selection){0};
  }
  struct form_selection selection = {.values = draft->selected};
  for (size_t i = 0; !is_given && i < draft->option_count; i++)
    if (draft->options[i].chosen)
      draft->selected[selection.count++] = draft->options[i].value;
  while ((text = next_given(form, key, &entry)) != NULL) {
    const struct form_option *option = find_option(draft, text);
    if (option != NULL && !form_selection_has(selection, option->value))
      draft->selected[selection.count++] = option->value;
  }
  selection.changed = is_given && differs_from_first(draft, selection, ordered);
  draft->option_count = 0;
  begin_field(form, ordered ? "order" : "list", key, label);
  for (size_t i = 0; i < selection.count; i++)
    put_number(&draft->fields, NULL, draft->selected[i]);
  return selection;
}

struct form_selection form_list(struct form *form, const char *key, const char *label) {
  return list(form, key, label, false);
}

struct form_selection form_ordered_list(struct form *form, const char *key, const char *label) {
  return list(form, key, label, true);
}

/* --- hardware settings --- */

/* A size is entered in MB, as in Hyper-V Manager. */
static uint64_t amount_setting(struct form *form, enum hardware_item item, const char *key,
                               const char *label, uint64_t present) {
  char expected[SETTING_EXPECTED_SIZE];
  uint64_t unit = item_definition(item)->type == ITEM_BYTES ? MEBIBYTE : 1;
  uint32_t number = form_number(form, key, label, (uint32_t)(present / unit));
  if (number == present / unit)
    return present;
  if (!item_accepts(item, number * unit))
    form_problem(form, "Expected %s.", setting_expected(item, expected));
  form_add(form, " -%s %u%s", key, (unsigned)number, unit == 1 ? "" : "MB");
  return number * unit;
}

uint64_t form_setting(struct form *form, enum hardware_item item, const char *label,
                      uint64_t present) {
  char cmdlet[64], word[ITEM_CHOICE_SIZE];
  const char *line = text_get(&form->draft->line);
  (void)snprintf(cmdlet, sizeof cmdlet, "%.*s", (int)strcspn(line, " "), line);
  const char *parameter = item_name_in(item, cmdlet);
  enum item_type type = item_definition(item)->type;
  if (parameter == NULL) {
    assert(form->draft->line.failed);
    return present;
  }
  if (type == ITEM_BOOL) {
    bool on = form_flag(form, parameter, label, present != 0);
    if (on != (present != 0))
      form_add(form, " -%s $%s", parameter, on ? "true" : "false");
    return on;
  }
  if (type != ITEM_CHOICE)
    return amount_setting(form, item, parameter, label, present);
  for (uint32_t value = 0; item_choice(item, value, word) != NULL; value++)
    form_option(form, value, value == present, "%s", word);
  uint32_t chosen = form_choice(form, parameter, label);
  if (chosen != present && item_choice(item, chosen, word) != NULL)
    form_add(form, " -%s %s", parameter, word);
  return chosen;
}
