#include "sim/training/console/cmdlet_results.h"
#include "model/state/status.h"
#include "sim/training/console/console_state.h"
#include "sim/training/console/typed_values.h"
#include <stdlib.h>
#include <string.h>

#define WARNING_PREFIX "WARNING: "

static void collect(struct console *console, struct ps_value variable, struct ps_value item) {
  const char *name = ps_chars(variable);
  if (name[0] != '\0')
    ps_append(console->heap, typed_value(ps_variables(console->language), name + (name[0] == '+')),
              item);
}

void cmdlet_results_output(struct console *console, struct ps_value object) {
  collect(console, console->call.binding.out_variable, object);
  ps_output(console->language, object);
}

void cmdlet_results_warn(struct console *console, const char *message) {
  struct text line = {0};
  text_format(&line, WARNING_PREFIX "%s\n", message);
  if (!console->call.binding.hides_warnings)
    ps_write(console->language, text_get(&line));
  text_free(&line);
}

static void pass_error(struct console *console, struct ps_value error) {
  struct text message = {0};
  uint32_t status = (uint32_t)typed_value(error, "status").integer;
  text_add(&message, typed_text(error, "message"));
  if (typed_value(error, "reason").type != PS_NULL)
    text_format(&message, "\n    %s (%s, %u)", typed_text(error, "reason"),
                win32_status_name(status), status);
  if (console->call.binding.error_variable.type != PS_NULL)
    collect(console, console->call.binding.error_variable,
            ps_error_record(console->heap, text_get(&message)));
  cmdlet_call_refuse(
      console, console->call.request->kind == PS_SET_MEMBER ? PS_ENDS_STATEMENT : PS_ENDS_NOTHING,
      text_get(&message));
  text_free(&message);
}

void cmdlet_results_pass_errors(struct console *console, const struct world_line *answer) {
  struct ps_value errors = typed_values_read(console->heap, &answer->typed.errors);
  for (size_t i = 0; i < ps_count(errors); i++)
    pass_error(console, ps_item(errors, i));
}

/* The length of "CMDLET : message" and its reason, if they begin at `line`; otherwise 0. */
static size_t error_length(const char *line, struct ps_value error) {
  const char *message = typed_text(error, "message");
  const char *at = line + strcspn(line, " \n");
  if (error.type == PS_NULL || strncmp(at, " : ", 3) != 0 ||
      strncmp(at + 3, message, strcspn(message, "\n")) != 0)
    return 0;
  size_t lines = typed_value(error, "reason").type != PS_NULL ? 2 : 1;
  for (const char *end = message; (end = strchr(end, '\n')) != NULL; end++)
    lines++;
  for (; lines > 0 && *at != '\0'; lines--) {
    at += strcspn(at, "\n");
    at += *at == '\n';
  }
  return (size_t)(at - line);
}

/* Errors and warnings keep their places among the lines. */
static void pass_text(struct console *console, const struct world_line *answer, bool other_lines,
                      bool is_printed) {
  struct ps_value errors = typed_values_read(console->heap, &answer->typed.errors);
  struct text line = {0};
  size_t passed = 0;
  for (const char *at = text_get(&answer->output); *at != '\0';) {
    size_t length = error_length(at, ps_item(errors, passed));
    if (length > 0) {
      pass_error(console, ps_item(errors, passed++));
      at += length;
      continue;
    }
    length = strcspn(at, "\n");
    text_clear(&line);
    text_add_n(&line, at, length);
    if (strncmp(at, WARNING_PREFIX, strlen(WARNING_PREFIX)) == 0 &&
        (!is_printed || console->call.binding.hides_warnings))
      cmdlet_results_warn(console, text_get(&line) + strlen(WARNING_PREFIX));
    else if (other_lines)
      cmdlet_results_output(console, ps_string(console->heap, text_get(&line)));
    at += length + (at[length] == '\n');
  }
  while (passed < ps_count(errors))
    pass_error(console, ps_item(errors, passed++));
  text_free(&line);
}

static int upper_case(char letter) {
  return letter >= 'a' && letter <= 'z' ? letter - 'a' + 'A' : (unsigned char)letter;
}

static int by_object_name(const void *first, const void *second) {
  const char *a = typed_text(*(const struct ps_value *)first, "Name");
  const char *b = typed_text(*(const struct ps_value *)second, "Name");
  while (*a != '\0' && upper_case(*a) == upper_case(*b))
    a++, b++;
  return upper_case(*a) - upper_case(*b);
}

/* A scenario sorts the other cluster objects by name, but lists volumes as they were added. */
static void output_by_name(struct console *console, struct ps_value objects) {
  size_t count = ps_count(objects);
  struct ps_value *sorted = malloc(count * sizeof *sorted);
  if (sorted == NULL) {
    (void)ps_raise(console->heap, PS_ENDS_TEXT, "out of memory");
    return;
  }
  for (size_t i = 0; i < count; i++)
    sorted[i] = ps_item(objects, i);
  qsort(sorted, count, sizeof *sorted, by_object_name);
  for (size_t i = 0; i < count; i++)
    cmdlet_results_output(console, sorted[i]);
  free(sorted);
}

void cmdlet_results_pass(struct console *console, const struct object_source *source,
                         const struct world_line *answer, bool as_text) {
  bool is_printed = as_text && console->call.request->is_printed;
  as_text = as_text || answer->typed.values.used == 0;
  pass_text(console, answer, as_text, is_printed);
  struct ps_value objects = as_text ? ps_null() : result_objects_make(console, source, answer);
  if (object_is(ps_item(objects, 0), "ClusterSharedVolume"))
    output_by_name(console, objects);
  else
    for (size_t i = 0; i < ps_count(objects); i++)
      cmdlet_results_output(console, ps_item(objects, i));
}
