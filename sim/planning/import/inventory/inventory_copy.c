/* Writes the lines of an inventory's scenario. */
#include "sim/planning/import/inventory/inventory_copy.h"
#include "sim/scenario/real_cluster/twin_line.h"
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

enum { NOTED_LINES_MAX = 10 };

void copy_note(struct inventory_copy *copy, const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  text_format(&copy->estate->notes, "%s: ", copy->path);
  text_format_arguments(&copy->estate->notes, format, arguments);
  va_end(arguments);
  text_add(&copy->estate->notes, "\n");
}

void copy_assume(struct inventory_copy *copy, const char *what, const char *of, const char *value,
                 const char *source) {
  struct text subject = {0}, *out = &copy->estate->assumptions;
  text_format(&subject, "%s %s", what, of);
  copy_note(copy, "assumed as %s: %s (%s)", text_get(&subject), value, source);
  text_add(out, "assume ");
  quoting_add(out, text_get(&subject), QUOTE_STRING);
  text_add(out, " ");
  quoting_add(out, value, QUOTE_STRING);
  text_format(out, " %s\n", AS_STRING(source));
  text_free(&subject);
}

void copy_fail(struct inventory_copy *copy, const char *format, ...) {
  va_list arguments;
  if (copy->failed)
    return;
  va_start(arguments, format);
  text_format(&copy->estate->error, "%s: ", copy->path);
  text_format_arguments(&copy->estate->error, format, arguments);
  va_end(arguments);
  copy->failed = true;
}

static bool run_line(struct inventory_copy *copy, bool needed, const char *format,
                     va_list arguments) {
  char line[WORDS_TEXT_MAX];
  if (copy->failed)
    return false;
  (void)vsnprintf(line, sizeof line, format, arguments);
  enum twin_outcome outcome = twin_line(copy->twin, line, copy->text);
  if (outcome == TWIN_DONE)
    return true;
  const char *reason = outcome == TWIN_INVALID   ? copy->twin->error
                       : outcome == TWIN_REFUSED ? text_get(&copy->twin->output)
                                                 : "the line is too long";
  int length = (int)strcspn(reason, "\n");
  if (outcome == TWIN_INVALID)
    text_format(copy->text, "# refused: %s\n#   %.*s\n", line, length, reason);
  copy->estate->guesses[GUESSED_SETTINGS]++;
  if (needed)
    copy_fail(copy, "%s: %.*s", line, length, reason);
  else if (copy->left_out++ < NOTED_LINES_MAX)
    copy_note(copy, "left out: %s: %.*s", line, length, reason);
  else if (copy->left_out == NOTED_LINES_MAX + 1)
    copy_note(copy, "more is left out; see the scenario's comments that begin with \"refused\"");
  return false;
}

bool copy_line(struct inventory_copy *copy, const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  bool done = run_line(copy, false, format, arguments);
  va_end(arguments);
  return done;
}

void copy_needed_line(struct inventory_copy *copy, const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  (void)run_line(copy, true, format, arguments);
  va_end(arguments);
}

bool copy_is(const struct inventory *item, const char *member, const char *text) {
  return object_name_equal(inventory_text(item, member), text);
}

bool copy_twin_has(struct inventory_copy *copy, enum control_object kind, const char *name) {
  struct object_buffers buffers = {0}; /* asks only for the size */
  return object_control(copy->twin, copy->twin_cluster, &(struct object_name){kind, name}, NULL,
                        control_code_of(kind, CONTROL_GET_COMMON_PROPERTIES),
                        &buffers) == WIN32_SUCCESS;
}

void copy_names(const struct inventory *item, const char *list, struct text *out) {
  const char *name = NULL;
  for (size_t i = 0; (name = inventory_text_at(item, list, i)) != NULL; i++)
    text_format(out, "%s%s", i > 0 ? "," : "", AS_NAME(name));
}

static void copy_numbers(struct inventory_copy *copy, const struct inventory *numbers,
                         const struct object_name *object, bool is_private) {
  static const char *const cmdlets[] = {[CONTROL_OBJECT_CLUSTER] = "Get-Cluster",
                                        [CONTROL_OBJECT_GROUP] = "Get-ClusterGroup ",
                                        [CONTROL_OBJECT_RESOURCE] = "Get-ClusterResource ",
                                        [CONTROL_OBJECT_RESOURCE_TYPE] =
                                            "Get-ClusterResourceType "};
  const char *word = object->name == NULL ? "" : AS_PATTERN(object->name);
  for (const char *name = NULL; (name = inventory_next_member(numbers, name)) != NULL;) {
    uint32_t wanted = (uint32_t)inventory_number(numbers, name);
    uint64_t present = 0;
    /* A newer node also reports properties that the cluster's functional level does not have. */
    if (stated_properties_add(&copy->stated, object, is_private, name, wanted) ||
        object_number(copy->twin, copy->twin_cluster, object, is_private, name, &present) !=
            WIN32_SUCCESS ||
        present == wanted)
      continue;
    if (is_private)
      (void)copy_line(copy, "%s%s | Set-ClusterParameter -Name %s -Value %u",
                      cmdlets[object->object], word, AS_NAME(name), wanted);
    else
      (void)copy_line(copy, "(%s%s).%s = %u", cmdlets[object->object], word, name, wanted);
  }
}

void copy_properties(struct inventory_copy *copy, const struct inventory *item,
                     enum control_object kind, const char *name) {
  const struct object_name object = {kind, name};
  /* The cluster's parameters are those of its resource type for VMs. */
  const struct object_name type = {CONTROL_OBJECT_RESOURCE_TYPE, "Virtual Machine"};
  copy_numbers(copy, inventory_object(item, "properties"), &object, false);
  copy_numbers(copy, inventory_object(item, "parameters"),
               kind == CONTROL_OBJECT_CLUSTER ? &type : &object, true);
}

void copy_member(struct inventory_copy *copy, const struct inventory *item, const char *member,
                 enum control_object kind, const char *property) {
  const struct object_name object = {kind, inventory_text(item, "name")};
  if (inventory_has(item, member))
    (void)stated_properties_add(&copy->stated, &object, false, property,
                                (uint32_t)inventory_number(item, member));
}

enum functional_level copy_level(uint64_t number, bool is_build) {
  static const uint32_t numbers[LEVEL_COUNT][2] = {
#define WINDOWS_VERSION(id, version, upgrade, major, minor, build) [LEVEL_##id] = {version, build},
#include "model/properties/windows_version.def"
#undef WINDOWS_VERSION
  };
  enum functional_level level = LEVEL_WS2008R2;
  for (int i = LEVEL_WS2008R2; i < LEVEL_COUNT; i++)
    if (numbers[i][is_build] <= number)
      level = (enum functional_level)i;
  return level;
}
