/* How sizes and short buffers are reported. Names are used because they do not change meanwhile. */
#include "sim/testing/verify/kit.h"
#include <string.h>

static uint32_t read_name(struct kit *kit, const struct kit_object *object, size_t room) {
  return kit_control(
      kit, object, NULL, control_code_of(object->kind, CONTROL_GET_NAME),
      &(struct object_buffers){.out = room > 0 ? kit->answer : NULL, .out_room = room});
}

/* The size that a large buffer receives, or 0 after skipping the check. */
static DWORD size_of_name(struct kit *kit, const struct kit_object *object) {
  if (object == NULL || !kit_prepared(kit, "GET_NAME", read_name(kit, object, KIT_ANSWER_ROOM)))
    return 0;
  if (kit->answer_size < 2 || kit->answer_size > KIT_ANSWER_ROOM / 2)
    return kit_skip(kit, "GET_NAME returned %u bytes", (unsigned)kit->answer_size);
  return kit->answer_size;
}

static DWORD units_of(const char *name) {
  return (DWORD)(object_name_to_utf16le(name, NULL, 0) / 2 - 1);
}

void check_size_query(struct kit *kit, uint32_t unused) {
  (void)unused;
  DWORD size = size_of_name(kit, &kit->nodes[0]);
  uint32_t status = read_name(kit, &kit->nodes[0], 0);
  if (status == WIN32_MORE_DATA || kit_expect_status(kit, "GET_NAME", status, WIN32_SUCCESS))
    (void)kit_expect_number(kit, "the reported size", kit->answer_size, size);
}

void check_too_small(struct kit *kit, uint32_t kind) {
  const struct kit_object *object = kit_sample(kit, (enum control_object)kind);
  DWORD size = size_of_name(kit, object);
  if (size > 0 &&
      kit_expect_status(kit, "GET_NAME", read_name(kit, object, size - 1), WIN32_MORE_DATA))
    (void)kit_expect_number(kit, "the reported size", kit->answer_size, size);
}

void check_exact_size(struct kit *kit, uint32_t unused) {
  (void)unused;
  DWORD size = size_of_name(kit, &kit->nodes[0]);
  if (kit_expect_status(kit, "GET_NAME", read_name(kit, &kit->nodes[0], size), WIN32_SUCCESS))
    (void)kit_expect_number(kit, "the reported size", kit->answer_size, size);
}

void check_no_overrun(struct kit *kit, uint32_t unused) {
  enum { ROOM = 2, MARK = 0xA5, WATCHED = 64 };
  (void)unused;
  memset(kit->answer, MARK, WATCHED);
  (void)read_name(kit, &kit->nodes[0], ROOM);
  for (DWORD i = ROOM; i < WATCHED; i++)
    (void)kit_expect(kit, kit->answer[i] == MARK, "byte %u of a buffer of %d bytes was written",
                     (unsigned)i, ROOM);
}

void check_size_is_optional(struct kit *kit, uint32_t unused) {
  (void)unused;
  (void)kit_expect_status(kit, "GET_NAME",
                          kit->api->ClusterNodeControl(kit->nodes[0].handle, NULL,
                                                       CLUSCTL_NODE_GET_NAME, NULL, 0, kit->answer,
                                                       KIT_ANSWER_ROOM, NULL),
                          WIN32_SUCCESS);
}

void check_size_counts_bytes(struct kit *kit, uint32_t unused) {
  (void)unused;
  (void)kit_expect_number(kit, "the size of the node's name", size_of_name(kit, &kit->nodes[0]),
                          2 * ((uint64_t)units_of(kit->nodes[0].name) + 1));
}

/* Reads the first node's name into a buffer of *units characters. */
static uint32_t first_node(struct kit *kit, WCHAR *name, DWORD *units) {
  DWORD type = 0;
  HCLUSENUM nodes = kit->api->ClusterOpenEnum(kit->cluster, CLUSTER_ENUM_NODE);
  if (nodes == NULL)
    return kit->api->GetLastError();
  uint32_t status = kit->api->ClusterEnum(nodes, 0, &type, name, units);
  (void)kit->api->ClusterCloseEnum(nodes);
  return status;
}

void check_length_counts_characters(struct kit *kit, uint32_t unused) {
  WCHAR name[SCENARIO_NAME_UNITS];
  DWORD units = SCENARIO_NAME_UNITS;
  (void)unused;
  if (kit_expect_status(kit, "ClusterEnum", first_node(kit, name, &units), WIN32_SUCCESS))
    (void)kit_expect_number(kit, "the reported length", units,
                            units_of(string_list_next(&kit->result->nodes, NULL)));
}

void check_short_name(struct kit *kit, uint32_t unused) {
  WCHAR name[SCENARIO_NAME_UNITS];
  DWORD length = units_of(string_list_next(&kit->result->nodes, NULL)), units = length;
  (void)unused;
  if (kit_expect_status(kit, "ClusterEnum", first_node(kit, name, &units), WIN32_MORE_DATA))
    (void)kit_expect_number(kit, "the reported length", units, length);
}

void check_short_cluster_name(struct kit *kit, uint32_t unused) {
  WCHAR name[SCENARIO_NAME_UNITS];
  DWORD units = 1;
  (void)unused;
  if (kit_expect_status(kit, "GetClusterInformation",
                        kit->api->GetClusterInformation(kit->cluster, name, &units, NULL),
                        WIN32_MORE_DATA))
    (void)kit_expect_number(kit, "the reported length", units, units_of(kit->result->cluster));
}

void check_owner_is_optional(struct kit *kit, uint32_t unused) {
  const struct kit_object *group = kit_sample(kit, CONTROL_OBJECT_GROUP);
  (void)unused;
  if (group != NULL)
    (void)kit_expect_status(
        kit, "GetClusterGroupState",
        reader_state_status(kit->api, kit->api->GetClusterGroupState(group->handle, NULL, NULL)),
        WIN32_SUCCESS);
}
