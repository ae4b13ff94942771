/* The form that sets one property of the cluster or of one of its objects. */
#include "model/control/object_property.h"
#include "model/state/node_set.h"
#include "sim/requests/world_questions.h"
#include "sim/training/dashboard/form_draft.h"
#include "sim/training/dashboard/form_objects.h"
#include "sim/training/dashboard/property_text.h"

/* Adds an option for each value of a property that has a few named ones, and none otherwise. */
static void add_options(struct form *form, enum property_row row, uint32_t present) {
  const struct property_schema *schema = property_schema_at(row);
  const struct property_meaning *first = property_text_meaning(row, NULL);
  const struct property_meaning *second = first != NULL ? property_text_meaning(row, first) : NULL;
  bool offered = false;
  if (row == SCHEMA_CLUSTER_LOWER_QUORUM_PRIORITY_NODE_ID) {
    offered = present == 0;
    form_option(form, 0, offered, "0 (no node)");
    for (uint64_t nodes = form_members(form->cluster); nodes != 0; nodes &= nodes - 1) {
      uint32_t node = node_set_first(nodes), id = node + 1;
      form_option(form, id, id == present, "%u (%s)", (unsigned)id,
                  cluster_name(form->cluster, OBJECT_NODE, node));
      offered |= id == present;
    }
  } else if (second != NULL && !second->is_unit) {
    for (const struct property_meaning *one = first; one != NULL;
         one = property_text_meaning(row, one)) {
      form_option(form, one->number, one->number == present, "%u (%s)", (unsigned)one->number,
                  one->words);
      offered |= one->number == present;
    }
  } else if (schema->least == 0 && schema->most == 1) {
    form_option(form, 0, present == 0, "0 (off)");
    form_option(form, 1, present == 1, "1 (on)");
    offered = present <= 1;
  }
  if (form_option_count(form) > 0 && !offered)
    form_option(form, present, true, "%u", (unsigned)present);
}

static uint32_t read_number(struct form *form, enum property_row row, uint32_t present) {
  const char *name = property_schema_at(row)->name;
  add_options(form, row, present);
  if (form_option_count(form) > 0)
    return form_choice(form, "value", name);
  uint32_t number = form_number(form, "value", name, present);
  for (const struct property_meaning *one = NULL; (one = property_text_meaning(row, one)) != NULL;)
    if (one->is_unit)
      form_help(form, "The unit is %s.", one->words);
    else
      form_help(form, "%u means: %s.", (unsigned)one->number, one->words);
  return number;
}

void form_property(struct form *form) {
  struct property_holder holder = {form->link.object, form->link.index};
  enum property_row row = (enum property_row)form->link.part;
  const struct property_schema *schema = property_schema_at(row);
  struct property_value value;
  uint32_t number = 0;
  char text[NAME_BYTES_MAX];
  property_value_of_row(&(struct property_reader){.cluster = form->cluster,
                                                  .holder = holder,
                                                  .timed = world_timed_properties(form->world)},
                        schema, &value);
  struct property_item item = {.syntax = value.syntax, .size = value.size, .data = value.data};
  form_title(form, "Change a property of %s", property_text_holder(form->cluster, holder));
  property_text_setter(form->cluster, holder, schema, &form->draft->line);
  if (property_item_dword(&item, &number)) {
    form_add(form, "%u", (unsigned)read_number(form, row, number));
  } else if (schema->format == FORMAT_MULTI_SZ) {
    struct string_list strings = {0};
    (void)property_text_strings(&item, &strings); /* the inspector offers only what fits */
    form_texts(form, "value", schema->name, &strings);
    form_help(form, "Enter one value on each line.");
    form_add_strings(form, &strings);
    string_list_free(&strings);
  } else {
    property_text_read(form->cluster, holder, row, text);
    form_add(form, "%s", AS_STRING(form_text(form, "value", schema->name, text)));
  }
}
