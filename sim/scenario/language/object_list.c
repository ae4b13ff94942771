#include "sim/scenario/language/object_list.h"
#include "model/state/object_name.h"
#include "sim/text/growing_array.h"
#include "sim/text/text.h"
#include <stdlib.h>
#include <string.h>

const struct object_property *listed_object_find(const struct listed_object *object,
                                                 const char *name) {
  for (size_t i = 0; i < object->count; i++)
    if (object_name_is(name, object->properties[i].name))
      return &object->properties[i];
  return NULL;
}

static void add_property(struct object_list *list, struct listed_object *object, const char *name,
                         const struct member *member, bool is_column) {
  struct text text = {0};
  if (listed_object_find(object, name) != NULL)
    return;
  member_print(member, &text);
  struct object_property property = {.name = text_duplicate(name),
                                     .text = text.failed ? NULL : text_duplicate(text_get(&text)),
                                     .number = member->number,
                                     .is_number = member->type == MEMBER_NUMBER ||
                                                  member->type == MEMBER_SECONDS,
                                     .is_column = is_column};
  text_free(&text);
  struct object_property *grown =
      array_with_one_more(object->properties, object->count, sizeof *grown);
  if (grown != NULL)
    object->properties = grown;
  if (grown != NULL && property.name != NULL && property.text != NULL) {
    grown[object->count++] = property;
    return;
  }
  free(property.name);
  free(property.text);
  list->failed = true;
}

void object_list_extend(struct object_list *list, struct listed_object *object,
                        const struct member *member) {
  struct member plain = *member;
  if (strcmp(member->label, member->name) != 0) {
    add_property(list, object, member->label, member, true);
    plain.shown = NULL;
  }
  add_property(list, object, member->name, &plain, false);
}

void object_list_add(struct object_list *list, const struct table *table,
                     const struct member *members) {
  struct listed_object *grown = array_with_one_more(list->objects, list->count, sizeof *grown);
  if (grown == NULL) {
    list->failed = true;
    return;
  }
  list->objects = grown;
  struct listed_object *object = &grown[list->count++];
  *object = (struct listed_object){0};
  for (const struct member *member = members; member->name != NULL; member++) {
    object_list_extend(list, object, member);
    if (list->count == 1 && table == NULL)
      string_list_add(&list->shown, member->label);
  }
  list->as_list = table == NULL;
  if (list->count == 1 && table != NULL)
    for (size_t i = 0; i < table->column_count - table->unprinted; i++)
      string_list_add(&list->shown, table->columns[i].label);
}

void object_list_add_rows(struct object_list *list, const struct table *table) {
  list->failed = list->failed || table->failed;
  for (size_t row = 0; row < table->row_count && !list->failed; row++) {
    struct member members[TABLE_COLUMNS_MAX + 1];
    members[table->column_count] = (struct member){.name = NULL};
    for (size_t i = 0; i < table->column_count; i++)
      members[i] = member_text(table->columns[i].label, table->rows[row][i]);
    object_list_add(list, table, members);
  }
}

void listed_object_free(struct listed_object *object) {
  for (size_t i = 0; i < object->count; i++) {
    free(object->properties[i].name);
    free(object->properties[i].text);
  }
  free(object->properties);
}

void object_list_free(struct object_list *list) {
  for (size_t i = 0; i < list->count; i++)
    listed_object_free(&list->objects[i]);
  free(list->objects);
  string_list_free(&list->shown);
  *list = (struct object_list){0};
}
