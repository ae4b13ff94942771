/* A new cluster: its nodes, its core groups, and its name and addresses on the network. */
#include "model/hardware/network_address.h"
#include "model/hardware/vm_version.h"
#include "model/nodes/eviction.h"
#include "model/nodes/link.h"
#include "model/nodes/node_release.h"
#include "model/properties/property_list.h"
#include "sim/requests/request_events.h"
#include "sim/requests/requests.h"
#include "sim/requests/world_differences.h"
#include <stdio.h>
#include <string.h>

/* --- addresses --- */

enum { ADDRESS_BITS = 32, LIST_ROOM = 2048 };
enum {
  EXPRESSION_ROOM = RESOURCES_PER_GROUP_MAX * sizeof " or [Cluster IP Address 255.255.255.255]"
};

bool request_reads_address(const char *text, uint32_t *address) {
  return text != NULL && ipv4_parse(text, address);
}

static uint32_t check_addresses(const struct cluster *cluster,
                                const struct request_cluster *request) {
  uint32_t address = 0;
  uint32_t others = cluster->level >= LEVEL_WS2016 ? 3 : 2; /* places in the core group */
  if (request->address_count > RESOURCES_PER_GROUP_MAX - others)
    return WIN32_INVALID_PARAMETER;
  for (uint32_t i = 0; i < request->address_count; i++) {
    const struct request_address *asked = &request->addresses[i];
    if (!request_reads_address(asked->text, &address) || asked->prefix_length > ADDRESS_BITS)
      return WIN32_INVALID_PARAMETER;
    for (uint32_t k = 0; k < i; k++)
      if (strcmp(asked->text, request->addresses[k].text) == 0)
        return WIN32_INVALID_PARAMETER;
  }
  return WIN32_SUCCESS;
}

/* --- core groups --- */

static uint32_t create(const struct session *session, const struct event *event, uint32_t *index) {
  struct effects effects;
  uint32_t status = request_apply(session, event, &effects);
  *index = effects.created;
  return status;
}

static uint32_t set_private(const struct session *session, uint32_t resource, const uint8_t *list,
                            struct property_writer *writer) {
  bool fits = property_writer_end(writer);
  assert(fits);
  (void)fits;
  return request_set_properties(session,
                                (struct property_holder){CONTROL_OBJECT_RESOURCE, resource}, true,
                                list, writer->needed);
}

/* Networks have no subnets here: the first address is one of the first network, and so on.  One
 * from DHCP names none: the roles of networks are set after the cluster is made, and a network that
 * an address names has to stay open to clients (mscs/networks-role). */
static uint32_t create_address(const struct session *session, uint32_t group, uint32_t place,
                               const struct request_address *asked, char name[NAME_BYTES_MAX]) {
  const struct cluster *cluster = world_cluster(session->world);
  uint8_t list[LIST_ROOM];
  char mask[IPV4_TEXT_SIZE];
  uint32_t address = 0, resource = 0, bits = ipv4_mask(asked->prefix_length);
  bool readable = request_reads_address(asked->text, &address);
  assert(readable);
  (void)readable;
  (void)snprintf(name, NAME_BYTES_MAX, place == 0 ? "Cluster IP Address" : "Cluster IP Address %s",
                 asked->text);
  uint32_t status = create(session,
                           &(struct event){.kind = EVENT_CREATE_CORE_RESOURCE,
                                           .subject = group,
                                           .argument = TYPE_IP_ADDRESS,
                                           .name = name},
                           &resource);
  struct property_writer writer = property_writer_begin(list, sizeof list);
  if ((address & ~bits) == 0) {
    property_writer_dword(&writer, "EnableDhcp", 1);
  } else {
    property_writer_string(&writer, "Address", asked->text);
    (void)ipv4_format(bits, mask);
    if (bits != 0)
      property_writer_string(&writer, "SubnetMask", mask);
    uint32_t declared = network_declared_for(cluster, asked->text);
    uint32_t network = declared != CLUSTER_NONE ? declared : place;
    if (network < cluster->count[OBJECT_NETWORK])
      property_writer_string(&writer, "Network", cluster_name(cluster, OBJECT_NETWORK, network));
  }
  return status == WIN32_SUCCESS ? set_private(session, resource, list, &writer) : status;
}

/* Creates Cluster Name, which depends on any one of the addresses (sdk-api
 * create_cluster_config). */
static uint32_t create_name(const struct session *session, uint32_t group, const char *name,
                            const char *addresses) {
  uint8_t list[LIST_ROOM];
  uint32_t resource = 0;
  struct event event = {.kind = EVENT_CREATE_CORE_RESOURCE,
                        .subject = group,
                        .argument = TYPE_NETWORK_NAME,
                        .name = "Cluster Name"};
  uint32_t status = create(session, &event, &resource);
  if (status == WIN32_SUCCESS)
    status = request_set_dependency(session, resource, addresses);
  struct property_writer writer = property_writer_begin(list, sizeof list);
  property_writer_string(&writer, "Name", name);
  property_writer_string(&writer, "DnsName", name);
  return status == WIN32_SUCCESS ? set_private(session, resource, list, &writer) : status;
}

static uint32_t create_access_point(const struct session *session, uint32_t group,
                                    const struct request_cluster *request) {
  char expression[EXPRESSION_ROOM] = "";
  uint32_t status = WIN32_SUCCESS;
  size_t length = 0;
  for (uint32_t i = 0; i < request->address_count && status == WIN32_SUCCESS; i++) {
    char name[NAME_BYTES_MAX];
    status = create_address(session, group, i, &request->addresses[i], name);
    length += (size_t)snprintf(expression + length, sizeof expression - length, "%s[%s]",
                               i == 0 ? "" : " or ", name);
    assert(length < sizeof expression);
  }
  return status == WIN32_SUCCESS ? create_name(session, group, request->name, expression) : status;
}

static uint32_t create_default_resources(const struct session *session, uint32_t group) {
  static const struct {
    const char *name;
    enum resource_type type;
  } rows[] = {{"Storage Qos Resource", TYPE_STORAGE_QOS},
              {"Virtual Machine Cluster WMI", TYPE_VM_CLUSTER_WMI}};
  const struct cluster *cluster = world_cluster(session->world);
  uint32_t resource = 0, status = WIN32_SUCCESS;
  for (size_t i = 0; i < sizeof rows / sizeof rows[0] && status == WIN32_SUCCESS; i++)
    if (cluster->level >= LEVEL_WS2016)
      status = create(session,
                      &(struct event){.kind = EVENT_CREATE_CORE_RESOURCE,
                                      .subject = group,
                                      .argument = rows[i].type,
                                      .name = rows[i].name},
                      &resource);
  return status;
}

static uint32_t create_core_groups(const struct session *session, uint32_t node,
                                   const struct request_cluster *request) {
  static const struct {
    const char *name;
    enum group_type type;
  } groups[] = {{"Available Storage", GROUP_TYPE_AVAILABLE_STORAGE},
                {"Cluster Group", GROUP_TYPE_CORE_CLUSTER}};
  uint32_t group = 0, status = WIN32_SUCCESS;
  for (size_t i = 0; i < sizeof groups / sizeof groups[0] && status == WIN32_SUCCESS; i++)
    status = create(session,
                    &(struct event){.kind = EVENT_CREATE_CORE_GROUP,
                                    .subject = node,
                                    .argument = groups[i].type,
                                    .name = groups[i].name},
                    &group);
  if (status == WIN32_SUCCESS && request->address_count > 0)
    status = create_access_point(session, group, request);
  if (status == WIN32_SUCCESS)
    status = create_default_resources(session, group);
  return status == WIN32_SUCCESS ? request_change(session, EVENT_START_CORE_GROUP, group) : status;
}

/* --- the cluster --- */

static uint32_t find_nodes(const struct cluster *cluster, const struct request_cluster *request,
                           uint32_t nodes[NODES_MAX]) {
  for (uint32_t i = 0; i < request->node_count; i++) {
    nodes[i] = cluster_find(cluster, OBJECT_NODE, request->nodes[i]);
    if (nodes[i] == CLUSTER_NONE)
      return WIN32_CLUSTER_NODE_NOT_FOUND;
    if (!cluster_host(cluster, nodes[i])->powered)
      return WIN32_NODE_NOT_AVAILABLE;
    if (eviction_left_configuration(cluster, nodes[i]))
      return WIN32_CLUSTER_NODE_ALREADY_MEMBER;
    if (!node_release_may_join(cluster, nodes[i]))
      return WIN32_CLUSTER_INCOMPATIBLE_VERSIONS;
    for (uint32_t k = 0; k < i; k++) {
      if (nodes[k] == nodes[i])
        return WIN32_INVALID_PARAMETER;
      if (!link_hears(cluster, nodes[i], nodes[k]))
        return WIN32_NODE_NOT_AVAILABLE;
    }
  }
  return WIN32_SUCCESS;
}

/* Windows would create it, if it had a name and hosts of its own. */
static uint32_t refuse_another(const struct session *session,
                               const struct request_cluster *request) {
  const struct cluster *cluster = world_cluster(session->world);
  for (uint32_t i = 0; i < request->node_count; i++) {
    uint32_t node = cluster_find(cluster, OBJECT_NODE, request->nodes[i]);
    if (node == CLUSTER_NONE || cluster_node(cluster, node)->state != NODE_NONE)
      return WIN32_OBJECT_ALREADY_EXISTS;
  }
  if (object_name_is(request->name, cluster_name(cluster, OBJECT_CLUSTER, 0)))
    return WIN32_OBJECT_ALREADY_EXISTS;
  world_meet_difference(session->world, DIFFERENCE_SECOND_CLUSTER);
  return WIN32_NOT_SUPPORTED;
}

/* Whether the oldest of the hosts has another release than the level. */
static bool has_other_release(const struct cluster *cluster,
                              const struct request_cluster *request) {
  enum functional_level oldest = LEVEL_COUNT;
  for (uint32_t i = 0; i < request->node_count; i++) {
    uint32_t node = cluster_find(cluster, OBJECT_NODE, request->nodes[i]);
    if (node != CLUSTER_NONE && host_os(cluster, node) < oldest)
      oldest = host_os(cluster, node);
  }
  return oldest != LEVEL_COUNT && oldest != cluster->level;
}

uint32_t request_create_cluster(const struct session *session,
                                const struct request_cluster *request) {
  const struct cluster *cluster = world_cluster(session->world);
  struct effects effects;
  uint32_t nodes[NODES_MAX];
  if (!session->all_access)
    return WIN32_ACCESS_DENIED;
  if (request->node_count == 0 || request->node_count > NODES_MAX)
    return WIN32_INVALID_PARAMETER;
  if (cluster->created)
    return refuse_another(session, request);
  if (has_other_release(cluster, request))
    world_meet_difference(session->world, DIFFERENCE_LEVEL_OF_NEW_CLUSTER);
  uint32_t status = find_nodes(cluster, request, nodes);
  if (status == WIN32_SUCCESS)
    status = check_addresses(cluster, request);
  if (status == WIN32_SUCCESS)
    status = request_apply(session,
                           &(struct event){.kind = EVENT_CREATE_CLUSTER,
                                           .subject = nodes[0],
                                           .argument = request->access_point,
                                           .name = request->name},
                           &effects);
  for (uint32_t i = 1; i < request->node_count && status == WIN32_SUCCESS; i++)
    status = request_apply(session, &(struct event){.kind = EVENT_ADD_NODE, .subject = nodes[i]},
                           &effects);
  return status == WIN32_SUCCESS ? create_core_groups(session, nodes[0], request) : status;
}
