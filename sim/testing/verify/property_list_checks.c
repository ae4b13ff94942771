/* The format of property lists. The values are the owner's, and are not compared. */
#include "sim/testing/verify/kit.h"
#include <string.h>

/* Reads a list into the kit's answer and walks it to its end. */
static bool read_list(struct kit *kit, const struct kit_object *object, enum common_control control,
                      struct property_cursor *cursor) {
  struct property_item item;
  if (object == NULL ||
      !kit_expect_status(kit, "reading the properties",
                         kit_read(kit, object, control_code_of(object->kind, control)),
                         WIN32_SUCCESS))
    return false;
  uint32_t status = property_cursor_begin(kit->answer, kit->answer_size, cursor);
  while (status == WIN32_SUCCESS && cursor->left > 0)
    status = property_cursor_next(cursor, &item);
  return kit_expect(kit, status == WIN32_SUCCESS, "the list of %u bytes is malformed",
                    (unsigned)kit->answer_size);
}

void check_lists(struct kit *kit, uint32_t kind) {
  static const char *const documented[] = {[CONTROL_OBJECT_CLUSTER] = "QuorumArbitrationTimeMax",
                                           [CONTROL_OBJECT_NODE] = "NodeHighestVersion",
                                           [CONTROL_OBJECT_GROUP] = "FailoverThreshold",
                                           [CONTROL_OBJECT_RESOURCE] = "RestartAction",
                                           [CONTROL_OBJECT_NETWORK] = "Role"};
  const struct kit_object *object = kit_sample(kit, (enum control_object)kind);
  struct property_cursor cursor;
  if (read_list(kit, object, CONTROL_GET_COMMON_PROPERTIES, &cursor) &&
      read_list(kit, object, CONTROL_GET_RO_COMMON_PROPERTIES, &cursor))
    (void)kit_expect(kit, kit_number(kit, object, false, documented[kind]) != UINT64_MAX,
                     "there is no DWORD property %s", documented[kind]);
}

void check_end_mark(struct kit *kit, uint32_t unused) {
  static const uint8_t mark[4] = {0};
  struct property_cursor cursor;
  (void)unused;
  if (read_list(kit, kit_sample(kit, CONTROL_OBJECT_RESOURCE), CONTROL_GET_COMMON_PROPERTIES,
                &cursor) &&
      kit_expect_number(kit, "the number of bytes after the last property",
                        kit->answer_size - cursor.at, sizeof mark))
    (void)kit_expect(kit, memcmp(kit->answer + cursor.at, mark, sizeof mark) == 0,
                     "the last DWORD is not 0");
}

void check_property_names(struct kit *kit, uint32_t unused) {
  const struct kit_object *group = kit_sample(kit, CONTROL_OBJECT_GROUP);
  struct string_list names = {0};
  struct property_cursor cursor;
  struct property_item item;
  (void)unused;
  if (group == NULL ||
      !kit_expect_status(kit, "ENUM_COMMON_PROPERTIES",
                         kit_read(kit, group, CLUSCTL_GROUP_ENUM_COMMON_PROPERTIES), WIN32_SUCCESS))
    return;
  object_list_texts(&(struct property_item){.syntax = PROPERTY_SYNTAX_MULTI_SZ,
                                            .size = kit->answer_size,
                                            .data = kit->answer},
                    &names);
  if (read_list(kit, group, CONTROL_GET_COMMON_PROPERTIES, &cursor) &&
      property_cursor_begin(kit->answer, kit->answer_size, &cursor) == WIN32_SUCCESS)
    while (cursor.left > 0 && property_cursor_next(&cursor, &item) == WIN32_SUCCESS)
      (void)kit_expect(kit, kit_list_has(&names, item.name), "%s is not named", item.name);
  string_list_free(&names);
}

void check_name_is_read_only(struct kit *kit, uint32_t unused) {
  const struct kit_object *group = kit_sample(kit, CONTROL_OBJECT_GROUP);
  struct property_cursor cursor;
  struct property_item item;
  (void)unused;
  if (read_list(kit, group, CONTROL_GET_RO_COMMON_PROPERTIES, &cursor) &&
      kit_expect(kit, kit_find_property(kit, "Name", &item), "Name is not a read-only property") &&
      read_list(kit, group, CONTROL_GET_COMMON_PROPERTIES, &cursor))
    (void)kit_expect(kit, !kit_find_property(kit, "Name", &item), "Name is a writable property");
}

void check_status_information(struct kit *kit, uint32_t unused) {
  struct property_cursor cursor;
  struct property_item item;
  uint64_t status = 0;
  (void)unused;
  if (kit->scenario->level < LEVEL_WS2012)
    (void)kit_skip(kit, "it needs Windows Server 2012");
  else if (read_list(kit, kit_sample(kit, CONTROL_OBJECT_GROUP), CONTROL_GET_RO_COMMON_PROPERTIES,
                     &cursor))
    (void)kit_expect(kit,
                     kit_find_property(kit, "StatusInformation", &item) &&
                         property_item_ularge_integer(&item, &status),
                     "there is no ULARGE_INTEGER property StatusInformation");
}

/* Validating changes nothing. `cut` bytes are missing at the end of the list. */
static void expect_validation(struct kit *kit, uint32_t hours, size_t cut, uint32_t wanted) {
  const struct kit_object *group = kit_sample(kit, CONTROL_OBJECT_GROUP);
  uint8_t list[128];
  struct property_writer writer = property_writer_begin(list, sizeof list);
  property_writer_dword(&writer, "FailoverPeriod", hours);
  if (group == NULL || !property_writer_end(&writer))
    return;
  uint32_t status =
      kit_control(kit, group, NULL, CLUSCTL_GROUP_VALIDATE_COMMON_PROPERTIES,
                  &(struct object_buffers){.in = list, .in_size = writer.needed - cut});
  if (status == WIN32_ACCESS_DENIED)
    (void)kit_skip(kit, "this account may not validate properties");
  else if (wanted != WIN32_SUCCESS &&
           (status == WIN32_INVALID_DATA || status == WIN32_INVALID_PARAMETER))
    (void)kit_expect_invalid_input(kit, "VALIDATE_COMMON_PROPERTIES", status);
  else
    (void)kit_expect_status(kit, "VALIDATE_COMMON_PROPERTIES", status, wanted);
}

void check_validation(struct kit *kit, uint32_t hours) {
  expect_validation(kit, hours, 0, hours <= 1193 ? WIN32_SUCCESS : WIN32_INVALID_DATA);
}

void check_truncated_list(struct kit *kit, uint32_t unused) {
  (void)unused;
  expect_validation(kit, 6, 2 * sizeof(DWORD), WIN32_INSUFFICIENT_BUFFER);
}

void check_parallel_migrations(struct kit *kit, uint32_t unused) {
  struct property_cursor cursor;
  struct property_item item;
  (void)unused;
  if (strcmp(kit->result->level, functional_level(LEVEL_WS2022)->name) != 0)
    (void)kit_skip(kit, "it applies only to level 2022");
  else if (read_list(kit, &kit->samples[CONTROL_OBJECT_CLUSTER], CONTROL_GET_COMMON_PROPERTIES,
                     &cursor))
    (void)kit_observe(kit, SWITCH_PARALLEL_MIGRATIONS_2022, "the property's syntax",
                      kit_find_property(kit, "MaximumParallelMigrations", &item) ? item.syntax : 0,
                      0, PROPERTY_SYNTAX_DWORD);
}
