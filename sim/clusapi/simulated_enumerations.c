/* Enumerations: what a cluster, a node, a group, a resource, a resource type or a network has.  One
 * handle may be for several kinds; they come in the order of their bits.  All of it is found when
 * the enumeration is opened. */
#include "model/control/object_property.h"
#include "model/placement/placement.h"
#include "model/properties/property_number.h"
#include "model/resources/dependency.h"
#include "model/resources/resource.h"
#include "model/resources/resource_types.h"
#include "model/resources/shared_volume.h"
#include "sim/clusapi/clusapi_session.h"
#include "sim/requests/windows_types.h"

/* The list that is made. */
struct finding {
  struct kept_members *members;
  DWORD type;
  bool items;      /* with everything that the items of the Ex enumerations show */
  bool incomplete; /* memory was short, or see `status` */
  uint32_t status; /* why an id could not be read, or 0 */
};

/* --- one member --- */

static void keep(struct finding *finding, enum kept_text kind, const char *text) {
  if (!finding->incomplete && !kept_members_add_text(finding->members, kind, text))
    finding->incomplete = true;
}

static void keep_name(struct finding *finding, enum kept_text kind, struct property_holder object) {
  char room[NAME_BYTES_MAX];
  keep(finding, kind, clusapi_name_of(object, room));
}

/* What GET_ID answers; a resource type has no id but its name. */
static void keep_id(struct finding *finding, enum kept_text kind, struct property_holder object) {
  uint8_t id[2 * NAME_BYTES_MAX];
  char text[NAME_BYTES_MAX];
  struct request_control request = {.object = object,
                                    .node = CLUSTER_NONE,
                                    .code = control_code_of(object.object, CONTROL_GET_ID),
                                    .out = id,
                                    .out_room = sizeof id};
  if (object.object == CONTROL_OBJECT_RESOURCE_TYPE) {
    keep_name(finding, kind, object);
    return;
  }
  uint32_t status = request_control(&clusapi_session, &request);
  if (status != WIN32_SUCCESS) { /* the handle's node was evicted, or the cluster destroyed */
    finding->status = status;
    finding->incomplete = true;
    return;
  }
  bool read = object_name_from_utf16le(id, request.returned, text, sizeof text);
  assert(read);
  (void)read;
  keep(finding, kind, text);
}

static void keep_owner(struct finding *finding, struct property_holder object) {
  const struct cluster *cluster = clusapi_cluster();
  if (object.object == CONTROL_OBJECT_GROUP) {
    uint32_t owner = cluster_group(cluster, object.index)->owner;
    keep_name(finding, KEPT_OWNER, (struct property_holder){CONTROL_OBJECT_NODE, owner});
  } else if (object.object == CONTROL_OBJECT_RESOURCE) {
    struct property_holder group = {CONTROL_OBJECT_GROUP,
                                    cluster_resource(cluster, object.index)->group};
    keep_name(finding, KEPT_OWNER, group);
    keep_id(finding, KEPT_OWNER_ID, group);
  }
}

static void add(struct finding *finding, enum control_object object, uint32_t index) {
  struct property_holder holder = {object, index};
  uint32_t state =
      object == CONTROL_OBJECT_GROUP ? (uint32_t)cluster_group(clusapi_cluster(), index)->state : 0;
  if (finding->incomplete || !kept_members_add(finding->members, finding->type, state)) {
    finding->incomplete = true;
    return;
  }
  keep_name(finding, KEPT_NAME, holder);
  if (!finding->items)
    return;
  keep_id(finding, KEPT_ID, holder);
  keep_owner(finding, holder);
}

/* --- of the cluster --- */

static bool is_member(enum object_kind kind, uint32_t index) {
  const struct cluster *cluster = clusapi_cluster();
  return kind == OBJECT_NODE ? cluster_node(cluster, index)->state != NODE_NONE
                             : !cluster_is_deleted(cluster, kind, index);
}

static void objects(struct finding *finding, enum control_object object, enum object_kind kind) {
  for (uint32_t i = 0; i < clusapi_cluster()->count[kind]; i++)
    if (is_member(kind, i))
      add(finding, object, i);
}

static void of_network(uint32_t network, DWORD type, struct finding *finding) {
  (void)type;
  for (uint32_t node = 0; node < clusapi_cluster()->count[OBJECT_NODE]; node++)
    if (is_member(OBJECT_NODE, node))
      add(finding, CONTROL_OBJECT_NETINTERFACE, node + network * NODES_MAX);
}

static void volumes(struct finding *finding) {
  const struct cluster *cluster = clusapi_cluster();
  for (uint32_t i = 0; i < cluster->count[OBJECT_RESOURCE]; i++)
    if (shared_volume_exists(cluster, i))
      add(finding, CONTROL_OBJECT_RESOURCE, i);
}

static void groups_of_volumes(struct finding *finding) {
  const struct cluster *cluster = clusapi_cluster();
  for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP]; i++)
    if (is_member(OBJECT_GROUP, i) && cluster_group(cluster, i)->type == GROUP_TYPE_SHARED_VOLUME)
      add(finding, CONTROL_OBJECT_GROUP, i);
}

/* Their order of priority is that of their making: SetClusterNetworkPriorityOrder is not modelled.
 */
static void internal_networks(struct finding *finding) {
  const struct cluster *cluster = clusapi_cluster();
  for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++) {
    struct property_holder network = {CONTROL_OBJECT_NETWORK, i};
    uint64_t role = property_configured(cluster, network, SCHEMA_NETWORK_ROLE);
    if (is_member(OBJECT_NETWORK, i) && (role & ClusterNetworkRoleInternalUse) != 0)
      add(finding, CONTROL_OBJECT_NETWORK, i);
  }
}

static void resource_types(struct finding *finding) {
  uint32_t type = 0;
  for (uint32_t i = 0; (type = cluster_type_at(clusapi_cluster(), i)) != CLUSTER_NONE; i++)
    add(finding, CONTROL_OBJECT_RESOURCE_TYPE, type);
}

static void of_cluster(uint32_t object, DWORD type, struct finding *finding) {
  (void)object;
  switch (type) {
  case CLUSTER_ENUM_NODE:
    objects(finding, CONTROL_OBJECT_NODE, OBJECT_NODE);
    break;
  case CLUSTER_ENUM_RESTYPE:
    resource_types(finding);
    break;
  case CLUSTER_ENUM_RESOURCE:
    objects(finding, CONTROL_OBJECT_RESOURCE, OBJECT_RESOURCE);
    break;
  case CLUSTER_ENUM_GROUP:
    objects(finding, CONTROL_OBJECT_GROUP, OBJECT_GROUP);
    break;
  case CLUSTER_ENUM_NETWORK:
    objects(finding, CONTROL_OBJECT_NETWORK, OBJECT_NETWORK);
    break;
  case CLUSTER_ENUM_SHARED_VOLUME_GROUP:
    groups_of_volumes(finding);
    break;
  case CLUSTER_ENUM_SHARED_VOLUME_RESOURCE:
    volumes(finding);
    break;
  case (DWORD)CLUSTER_ENUM_INTERNAL_NETWORK:
    internal_networks(finding);
    break;
  default: /* the interfaces of the first network, then those of the next one */
    for (uint32_t i = 0; i < clusapi_cluster()->count[OBJECT_NETWORK]; i++)
      if (is_member(OBJECT_NETWORK, i))
        of_network(i, type, finding);
  }
}

static void group_sets(uint32_t object, DWORD type, struct finding *finding) {
  (void)object;
  (void)type;
  objects(finding, CONTROL_OBJECT_GROUPSET, OBJECT_GROUP_SET);
}

/* --- of its objects --- */

static void of_node(uint32_t node, DWORD type, struct finding *finding) {
  const struct cluster *cluster = clusapi_cluster();
  if (type == CLUSTER_NODE_ENUM_NETINTERFACES) {
    for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++)
      add(finding, CONTROL_OBJECT_NETINTERFACE, node + i * NODES_MAX);
    return;
  }
  for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP]; i++) {
    const struct group *group = cluster_group(cluster, i);
    bool mine = type == CLUSTER_NODE_ENUM_GROUPS ? group->owner == node
                                                 : placement_rank(group, node) < NODES_MAX;
    if (!group->deleted && mine)
      add(finding, CONTROL_OBJECT_GROUP, i);
  }
}

static void of_group(uint32_t index, DWORD type, struct finding *finding) {
  const struct group *group = cluster_group(clusapi_cluster(), index);
  if (type == CLUSTER_GROUP_ENUM_NODES)
    for (uint32_t i = 0; placement_preferred(group, i) != CLUSTER_NONE; i++)
      add(finding, CONTROL_OBJECT_NODE, placement_preferred(group, i));
  else
    for (uint32_t i = 0; i < group->resource_count; i++)
      add(finding, CONTROL_OBJECT_RESOURCE, group->resources[i]);
}

static void nodes_among(struct finding *finding, uint64_t nodes) {
  for (uint32_t node = 0; node < clusapi_cluster()->count[OBJECT_NODE]; node++)
    if (((nodes >> node) & 1) != 0 && is_member(OBJECT_NODE, node))
      add(finding, CONTROL_OBJECT_NODE, node);
}

static void of_resource(uint32_t index, DWORD type, struct finding *finding) {
  const struct cluster *cluster = clusapi_cluster();
  const struct resource *resource = cluster_resource(cluster, index);
  const struct group *group = cluster_group(cluster, resource->group);
  if (type == CLUSTER_RESOURCE_ENUM_NODES) {
    nodes_among(finding, resource->possible_owners);
    return;
  }
  struct member_set members = type == CLUSTER_RESOURCE_ENUM_DEPENDS
                                  ? dependency_providers(cluster, index)
                                  : dependency_dependents(cluster, index);
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (member_set_has(members, i))
      add(finding, CONTROL_OBJECT_RESOURCE, group->resources[i]);
}

/* Every node has every type's DLL. */
static void of_type(uint32_t index, DWORD type, struct finding *finding) {
  const struct cluster *cluster = clusapi_cluster();
  if (type == CLUSTER_RESOURCE_TYPE_ENUM_NODES) {
    nodes_among(finding, UINT64_MAX);
    return;
  }
  for (uint32_t i = 0; i < cluster->count[OBJECT_RESOURCE]; i++) {
    const struct resource *resource = cluster_resource(cluster, i);
    if (!resource->deleted && (uint32_t)resource->type == index)
      add(finding, CONTROL_OBJECT_RESOURCE, i);
  }
}

/* --- handles --- */

typedef void finds(uint32_t object, DWORD type, struct finding *finding);

/* Whose members a handle is for. */
static finds *const members_of[] = {
    [HANDLE_ENUM] = of_cluster,           [HANDLE_ENUM_EX] = of_cluster,
    [HANDLE_GROUP_ENUM_EX] = of_cluster,  [HANDLE_RESOURCE_ENUM_EX] = of_cluster,
    [HANDLE_NODE_ENUM] = of_node,         [HANDLE_NODE_ENUM_EX] = of_node,
    [HANDLE_GROUP_ENUM] = of_group,       [HANDLE_RESOURCE_ENUM] = of_resource,
    [HANDLE_TYPE_ENUM] = of_type,         [HANDLE_NETWORK_ENUM] = of_network,
    [HANDLE_GROUP_SET_ENUM] = group_sets,
};

static void *open_members(uint32_t object, enum handle_kind kind, DWORD types) {
  struct finding finding = {.members = kept_members_create(),
                            .items = kind == HANDLE_ENUM_EX || kind == HANDLE_NODE_ENUM_EX ||
                                     kind == HANDLE_GROUP_ENUM_EX ||
                                     kind == HANDLE_RESOURCE_ENUM_EX};
  finding.incomplete = finding.members == NULL;
  for (DWORD bit = 1; bit != 0; bit <<= 1)
    if ((types & bit) != 0) {
      finding.type = bit;
      members_of[kind](object, bit, &finding);
    }
  void *handle = finding.incomplete ? NULL : clusapi_open_handle(kind, object);
  if (handle != NULL) {
    cluster_handle_keep(handle, kind, finding.members);
    return handle;
  }
  kept_members_free(finding.members);
  clusapi_fail(finding.status != WIN32_SUCCESS ? finding.status : (DWORD)WIN32_NOT_ENOUGH_MEMORY);
  return NULL;
}

void *clusapi_open_members(const void *handle, enum handle_kind kind, enum handle_kind enumeration,
                           DWORD types, DWORD known) {
  uint32_t object = 0;
  DWORD status = clusapi_resolve_existing(handle, kind, &object);
  if (status == WIN32_SUCCESS && (types == 0 || (types & ~known) != 0))
    status = WIN32_INVALID_PARAMETER;
  if (status == WIN32_SUCCESS)
    return open_members(object, enumeration, types);
  clusapi_fail(status);
  return NULL;
}

DWORD clusapi_member(const void *handle, enum handle_kind kind, DWORD index,
                     const struct kept_members **members) {
  uint32_t object = 0;
  if (!clusapi_resolve(handle, kind, &object))
    return clusapi_bad_handle();
  *members = cluster_handle_kept(handle, kind);
  return index < kept_members_count(*members) ? (DWORD)WIN32_SUCCESS : (DWORD)WIN32_NO_MORE_ITEMS;
}

DWORD clusapi_member_count(const void *handle, enum handle_kind kind) {
  const struct kept_members *members = NULL;
  (void)clusapi_member(handle, kind, 0, &members);
  return members == NULL ? 0 : kept_members_count(members);
}

DWORD clusapi_enumerate(const void *handle, enum handle_kind kind, DWORD index, LPDWORD type,
                        LPWSTR name, LPDWORD units) {
  const struct kept_members *members = NULL;
  if (type == NULL || units == NULL)
    return clusapi_fail(WIN32_INVALID_PARAMETER);
  DWORD status = clusapi_member(handle, kind, index, &members);
  if (status != WIN32_SUCCESS)
    return status;
  *type = kept_members_type(members, index);
  return clusapi_utf16(kept_members_text(members, index, KEPT_NAME), name, units);
}

DWORD clusapi_close_enum(const void *handle, enum handle_kind kind) {
  return clusapi_close_handle(handle, kind) ? (DWORD)WIN32_SUCCESS : (DWORD)WIN32_INVALID_HANDLE;
}

/* Enum, GetEnumCount and CloseEnum of one kind of handle. */
#define ENUMERATION(Name, HANDLE_TYPE, kind)                                                       \
  DWORD WINAPI simulated_##Name##Enum(HANDLE_TYPE handle, DWORD index, LPDWORD type, LPWSTR name,  \
                                      LPDWORD units) {                                             \
    return clusapi_enumerate(handle, kind, index, type, name, units);                              \
  }                                                                                                \
  DWORD WINAPI simulated_##Name##GetEnumCount(HANDLE_TYPE handle) {                                \
    return clusapi_member_count(handle, kind);                                                     \
  }                                                                                                \
  DWORD WINAPI simulated_##Name##CloseEnum(HANDLE_TYPE handle) {                                   \
    return clusapi_close_enum(handle, kind);                                                       \
  }
ENUMERATION(Cluster, HCLUSENUM, HANDLE_ENUM)
ENUMERATION(ClusterNode, HNODEENUM, HANDLE_NODE_ENUM)
ENUMERATION(ClusterGroup, HGROUPENUM, HANDLE_GROUP_ENUM)
ENUMERATION(ClusterResource, HRESENUM, HANDLE_RESOURCE_ENUM)
ENUMERATION(ClusterResourceType, HRESTYPEENUM, HANDLE_TYPE_ENUM)
ENUMERATION(ClusterNetwork, HNETWORKENUM, HANDLE_NETWORK_ENUM)
#undef ENUMERATION

void *clusapi_open_cluster_members(HCLUSTER cluster, enum handle_kind enumeration, DWORD types) {
  const DWORD combinable =
      CLUSTER_ENUM_ALL | CLUSTER_ENUM_SHARED_VOLUME_GROUP | CLUSTER_ENUM_SHARED_VOLUME_RESOURCE;
  bool internal = types == (DWORD)CLUSTER_ENUM_INTERNAL_NETWORK; /* it is used alone */
  return clusapi_open_members(cluster, HANDLE_CLUSTER, enumeration, types,
                              internal ? types : combinable);
}

/* Nodes, groups and networks ignore the kinds that they do not know (fidelity: enum-kinds). */
static void *open_known_members(const void *handle, enum handle_kind kind,
                                enum handle_kind enumeration, DWORD types, DWORD known) {
  uint32_t object = 0;
  DWORD status = clusapi_resolve_existing(handle, kind, &object);
  if (status == WIN32_SUCCESS)
    return open_members(object, enumeration, types & known);
  clusapi_fail(status);
  return NULL;
}

HCLUSENUM WINAPI simulated_ClusterOpenEnum(HCLUSTER cluster, DWORD types) {
  return clusapi_open_cluster_members(cluster, HANDLE_ENUM, types);
}

HNODEENUM WINAPI simulated_ClusterNodeOpenEnum(HNODE node, DWORD types) {
  return open_known_members(node, HANDLE_NODE, HANDLE_NODE_ENUM, types,
                            CLUSTER_NODE_ENUM_ALL | CLUSTER_NODE_ENUM_PREFERRED_GROUPS);
}

HGROUPENUM WINAPI simulated_ClusterGroupOpenEnum(HGROUP group, DWORD types) {
  return open_known_members(group, HANDLE_GROUP, HANDLE_GROUP_ENUM, types, CLUSTER_GROUP_ENUM_ALL);
}

HRESENUM WINAPI simulated_ClusterResourceOpenEnum(HRESOURCE resource, DWORD types) {
  return clusapi_open_members(resource, HANDLE_RESOURCE, HANDLE_RESOURCE_ENUM, types,
                              CLUSTER_RESOURCE_ENUM_ALL);
}

HNETWORKENUM WINAPI simulated_ClusterNetworkOpenEnum(HNETWORK network, DWORD types) {
  return open_known_members(network, HANDLE_NETWORK, HANDLE_NETWORK_ENUM, types,
                            CLUSTER_NETWORK_ENUM_ALL);
}

/* A type has no handle: it is known by its name. */
HRESTYPEENUM WINAPI simulated_ClusterResourceTypeOpenEnum(HCLUSTER cluster, LPCWSTR wide,
                                                          DWORD types) {
  char name[NAME_BYTES_MAX];
  uint32_t session = 0;
  DWORD status = clusapi_resolve(cluster, HANDLE_CLUSTER, &session) ? (DWORD)WIN32_SUCCESS
                                                                    : clusapi_bad_handle();
  uint32_t type =
      clusapi_utf8(wide, name) ? world_meet_type(clusapi_session.world, name) : CLUSTER_NONE;
  if (status == WIN32_SUCCESS && type == CLUSTER_NONE)
    status = WIN32_CLUSTER_RESOURCE_TYPE_NOT_FOUND;
  if (status == WIN32_SUCCESS) /* Windows ignores other bits (fidelity: enum-kinds) */
    return open_members(type, HANDLE_TYPE_ENUM, types & CLUSTER_RESOURCE_TYPE_ENUM_ALL);
  clusapi_fail(status);
  return NULL;
}
