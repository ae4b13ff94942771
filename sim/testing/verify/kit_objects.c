#include "model/reports/describe.h"
#include "sim/backends/interruption.h"
#include "sim/scenario/reading/missing_function.h"
#include "sim/scenario/reading/read_only_codes.h"
#include "sim/scenario/reading/scenario_wait.h"
#include "sim/testing/verify/kit.h"
#include <stdio.h>
#include <string.h>

/* Often enough to see most values of MigrationState, which change without a notification. */
enum { LOOK_MS = 50 };

/* --- handles --- */

#define OPEN(function)                                                                             \
  do {                                                                                             \
    object->handle = api->function##Ex(kit->cluster, wide, access, &granted);                      \
    object->lacks_ex = object->handle == NULL && is_missing_function(api->GetLastError());         \
    if (object->lacks_ex)                                                                          \
      object->handle = api->function(kit->cluster, wide);                                          \
  } while (0)

uint32_t kit_open(struct kit *kit, enum control_object kind, const char *name, DWORD access,
                  struct kit_object *object) {
  const struct clusapi_table *api = kit->api;
  WCHAR wide[SCENARIO_NAME_UNITS];
  DWORD granted = 0;
  *object = (struct kit_object){.kind = kind};
  snprintf(object->name, sizeof object->name, "%s", name);
  if (!scenario_wide(name, wide))
    return WIN32_INVALID_NAME;
  if (kind == CONTROL_OBJECT_NODE)
    OPEN(OpenClusterNode);
  else if (kind == CONTROL_OBJECT_GROUP)
    OPEN(OpenClusterGroup);
  else if (kind == CONTROL_OBJECT_RESOURCE)
    OPEN(OpenClusterResource);
  else if (kind == CONTROL_OBJECT_NETWORK)
    OPEN(OpenClusterNetwork);
  else
    OPEN(OpenClusterNetInterface);
  if (object->handle != NULL)
    return WIN32_SUCCESS;
  uint32_t status = api->GetLastError();
  return status != WIN32_SUCCESS ? status : (uint32_t)WIN32_INVALID_HANDLE;
}

void kit_close(struct kit *kit, struct kit_object *object) {
  const struct clusapi_table *api = kit->api;
  void *handle = object->handle;
  object->handle = NULL;
  if (handle == NULL)
    return;
  if (object->kind == CONTROL_OBJECT_NODE)
    (void)api->CloseClusterNode(handle);
  else if (object->kind == CONTROL_OBJECT_GROUP)
    (void)api->CloseClusterGroup(handle);
  else if (object->kind == CONTROL_OBJECT_RESOURCE)
    (void)api->CloseClusterResource(handle);
  else if (object->kind == CONTROL_OBJECT_NETWORK)
    (void)api->CloseClusterNetwork(handle);
  else if (object->kind == CONTROL_OBJECT_NETINTERFACE)
    (void)api->CloseClusterNetInterface(handle);
}

const struct kit_object *kit_sample(struct kit *kit, enum control_object kind) {
  if (kit->samples[kind].handle != NULL)
    return &kit->samples[kind];
  (void)kit_skip(kit, "the cluster has no %s that can be opened", object_kind_word(kind));
  return NULL;
}

/* --- control codes and properties --- */

static bool is_the_kits_own(const struct kit *kit, const struct kit_object *object) {
  bool own = object == &kit->role || object == &kit->vm;
  for (size_t i = 0; i < KIT_RESOURCES; i++)
    own = own || object == &kit->resources[i];
  return own;
}

#define SEND(function)                                                                             \
  kit->api->function(object->handle, host, code, (LPVOID)(uintptr_t)buffers->in,                   \
                     (DWORD)buffers->in_size, buffers->out, (DWORD)buffers->out_room,              \
                     &kit->answer_size)

uint32_t kit_control(struct kit *kit, const struct kit_object *object, HNODE host, uint32_t code,
                     const struct object_buffers *buffers) {
  assert(control_code_is_read_only(code) || is_the_kits_own(kit, object));
  kit->answer_size = 0;
  switch (object->kind) {
  case CONTROL_OBJECT_NODE:
    return SEND(ClusterNodeControl);
  case CONTROL_OBJECT_GROUP:
    return SEND(ClusterGroupControl);
  case CONTROL_OBJECT_RESOURCE:
    return SEND(ClusterResourceControl);
  case CONTROL_OBJECT_NETWORK:
    return SEND(ClusterNetworkControl);
  case CONTROL_OBJECT_NETINTERFACE:
    return SEND(ClusterNetInterfaceControl);
  default:
    return SEND(ClusterControl);
  }
}

uint32_t kit_read(struct kit *kit, const struct kit_object *object, uint32_t code) {
  uint32_t status =
      kit_control(kit, object, NULL, code,
                  &(struct object_buffers){.out = kit->answer, .out_room = sizeof kit->answer});
  if (status != WIN32_SUCCESS || kit->answer_size > sizeof kit->answer)
    kit->answer_size = 0;
  return status;
}

bool kit_read_text(struct kit *kit, const struct kit_object *object, uint32_t code,
                   char text[NAME_BYTES_MAX]) {
  size_t count = 0;
  const char *call = control_code_find(code, &count)->name;
  memset(kit->answer, 0xFF, 2 * (size_t)NAME_BYTES_MAX);
  return kit_expect_status(kit, call, kit_read(kit, object, code), WIN32_SUCCESS) &&
         kit_expect(kit,
                    object_name_from_utf16le(kit->answer, 2 * (size_t)NAME_BYTES_MAX, text,
                                             NAME_BYTES_MAX),
                    "%s did not return a string that ends with a NUL", call);
}

bool kit_find_property(const struct kit *kit, const char *name, struct property_item *item) {
  struct property_cursor cursor;
  if (property_cursor_begin(kit->answer, kit->answer_size, &cursor) != WIN32_SUCCESS)
    return false;
  while (cursor.left > 0 && property_cursor_next(&cursor, item) == WIN32_SUCCESS)
    if (object_name_equal(item->name, name))
      return true;
  return false;
}

uint64_t kit_number(struct kit *kit, const struct kit_object *object, bool is_private,
                    const char *name) {
  static const enum common_control lists[2][2] = {
      {CONTROL_GET_COMMON_PROPERTIES, CONTROL_GET_RO_COMMON_PROPERTIES},
      {CONTROL_GET_PRIVATE_PROPERTIES, CONTROL_GET_RO_PRIVATE_PROPERTIES}};
  struct property_item item;
  uint32_t number = 0;
  for (size_t i = 0; i < 2; i++)
    if (kit_read(kit, object, control_code_of(object->kind, lists[is_private][i])) ==
            WIN32_SUCCESS &&
        kit_find_property(kit, name, &item) && property_item_dword(&item, &number))
      return number;
  return UINT64_MAX;
}

uint32_t kit_set_number(struct kit *kit, const struct kit_object *object, bool is_private,
                        const char *name, uint32_t value) {
  uint8_t list[256];
  struct property_writer writer = property_writer_begin(list, sizeof list);
  property_writer_dword(&writer, name, value);
  if (!property_writer_end(&writer))
    return WIN32_INSUFFICIENT_BUFFER;
  return kit_control(kit, object, NULL,
                     control_code_of(object->kind, is_private ? CONTROL_SET_PRIVATE_PROPERTIES
                                                              : CONTROL_SET_COMMON_PROPERTIES),
                     &(struct object_buffers){.in = list, .in_size = writer.needed});
}

/* --- lists --- */

bool kit_add_name(struct scenario *scenario, HCLUSTER cluster, const char *name, void *context) {
  (void)scenario;
  (void)cluster;
  string_list_add(context, name);
  return true;
}

struct string_list kit_list(struct kit *kit, DWORD type) {
  struct string_list names = {0};
  reader_each(kit->scenario, kit->cluster, type, kit_add_name, &names);
  return names;
}

bool kit_list_has(const struct string_list *list, const char *name) {
  for (const char *item = NULL; (item = string_list_next(list, item)) != NULL;)
    if (object_name_is(name, item))
      return true;
  return false;
}

size_t kit_list_count(const struct string_list *list) {
  size_t count = 0;
  for (const char *item = NULL; (item = string_list_next(list, item)) != NULL;)
    count++;
  return count;
}

/* --- states and owners --- */

int64_t kit_state(struct kit *kit, const struct kit_object *object, char owner[NAME_BYTES_MAX]) {
  WCHAR node[SCENARIO_NAME_UNITS] = {0}, group[SCENARIO_NAME_UNITS];
  DWORD units = SCENARIO_NAME_UNITS, group_units = SCENARIO_NAME_UNITS;
  int64_t state = object->kind == CONTROL_OBJECT_GROUP
                      ? (int64_t)kit->api->GetClusterGroupState(object->handle, node, &units)
                      : (int64_t)kit->api->GetClusterResourceState(object->handle, node, &units,
                                                                   group, &group_units);
  if (owner != NULL)
    scenario_narrow(node, owner);
  return state;
}

bool kit_expect_state(struct kit *kit, const struct kit_object *object, int64_t wanted) {
  const char *(*describe)(int64_t) =
      object->kind == CONTROL_OBJECT_GROUP ? describe_group_state : describe_resource_state;
  int64_t state = kit_state(kit, object, NULL);
  return kit_expect(kit, state == wanted, "the %s '%s' is %s; expected %s",
                    object_kind_word(object->kind), object->name, describe(state),
                    describe(wanted));
}

bool kit_expect_owner(struct kit *kit, const struct kit_object *group, const char *wanted) {
  char owner[NAME_BYTES_MAX];
  (void)kit_state(kit, group, owner);
  return kit_expect_name(kit, "the owner", owner, wanted);
}

void kit_choose_nodes(struct kit *kit, const struct kit_object *group,
                      const struct string_list *allowed) {
  char owner[NAME_BYTES_MAX];
  (void)kit_state(kit, group, owner);
  kit->source = kit->destination = NULL;
  for (size_t i = 0; i < kit->node_count; i++) {
    const struct kit_object *node = &kit->nodes[i];
    if (object_name_is(owner, node->name))
      kit->source = node;
    else if (kit->destination == NULL && (allowed == NULL || kit_list_has(allowed, node->name)))
      kit->destination = node;
  }
}

bool kit_has_destination(struct kit *kit) {
  return kit->destination != NULL ||
         kit_skip(kit, "it needs a second node that is up and can own the role");
}

/* --- waiting --- */

struct kit_waiting {
  struct kit *kit;
  kit_condition *condition;
  void *context;
  bool met;
};

static bool wait_is_over(const struct world *world, void *context) {
  struct kit_waiting *waiting = context;
  (void)world;
  waiting->met = waiting->condition(waiting->kit, waiting->context);
  return waiting->met || waiting->kit->lost != 0 || interruption_seen();
}

bool kit_wait(struct kit *kit, uint64_t microseconds, kit_condition *condition, void *context) {
  struct kit_waiting waiting = {kit, condition, context, false};
  if (!wait_is_over(NULL, &waiting))
    (void)scenario_wait_elsewhere(kit->scenario, microseconds, LOOK_MS, wait_is_over, &waiting);
  return waiting.met;
}

struct awaited_state {
  const struct kit_object *object;
  int64_t state;
  const char *not_on; /* a node, or NULL */
};

static bool has_state(struct kit *kit, void *context) {
  const struct awaited_state *awaited = context;
  char owner[NAME_BYTES_MAX];
  return kit_state(kit, awaited->object, owner) == awaited->state &&
         (awaited->not_on == NULL || !object_name_is(owner, awaited->not_on));
}

bool kit_await_state(struct kit *kit, const struct kit_object *object, int64_t state,
                     uint64_t microseconds) {
  return kit_wait(kit, microseconds, has_state, &(struct awaited_state){object, state, NULL});
}

bool kit_await_arrival(struct kit *kit, const struct kit_object *group, int64_t state,
                       uint64_t microseconds) {
  return kit_wait(kit, microseconds, has_state,
                  &(struct awaited_state){group, state, kit->source->name});
}
