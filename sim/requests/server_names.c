#include "sim/requests/server_names.h"
#include "model/hardware/network_address.h"
#include "model/resources/ip_address.h"
#include <stdio.h>
#include <string.h>

/* `suffix` begins with a dot. One that has only digits and dots belongs to an IPv4 address. */
static bool is_dns_suffix(const char *suffix) {
  return strstr(suffix, "..") == NULL && strpbrk(suffix, " \t\\/:*?\"<>|,@") == NULL &&
         suffix[strspn(suffix, ".0123456789")] != '\0';
}

uint32_t server_names_find(const struct cluster *cluster, enum object_kind kind, const char *name) {
  uint32_t index = cluster_find(cluster, kind, name);
  uint32_t address = 0;
  if (index == CLUSTER_NONE && kind == OBJECT_NODE && ipv4_parse(name, &address))
    return host_with_address(cluster, address);
  const char *suffix = strchr(name, '.');
  if (index != CLUSTER_NONE || suffix == NULL || !is_dns_suffix(suffix))
    return index;
  char label[NAME_BYTES_MAX];
  snprintf(label, sizeof label, "%.*s", (int)(suffix - name), name);
  return cluster_find(cluster, kind, label);
}

bool server_names_is_cluster_address(const struct cluster *cluster, const char *address) {
  for (uint32_t i = 0; i < cluster_core_count(cluster, OBJECT_GROUP); i++) {
    const struct group *group = cluster_group(cluster, i);
    for (uint32_t k = 0; group->type == GROUP_TYPE_CORE_CLUSTER && k < group->resource_count; k++) {
      const struct resource *resource = cluster_resource(cluster, group->resources[k]);
      if (resource->state == RESOURCE_ONLINE &&
          ip_address_is(cluster, group->resources[k], address))
        return true;
    }
  }
  return false;
}

static bool has_name(const struct cluster *cluster, uint32_t index, const char *name) {
  const struct resource *resource = cluster_resource(cluster, index);
  return ip_address_is(cluster, index, name) ||
         (resource->type == TYPE_NETWORK_NAME && !resource->deleted &&
          cluster_group(cluster, resource->group)->type == GROUP_TYPE_CORE_CLUSTER &&
          server_names_find(cluster, OBJECT_CLUSTER, name) != CLUSTER_NONE);
}

struct named_host server_names_find_host(const struct cluster *cluster, const char *name) {
  struct named_host host = {.node = server_names_find(cluster, OBJECT_NODE, name),
                            .network = CLUSTER_NONE};
  uint32_t address = 0;
  if (ipv4_parse(name, &address))
    host.network = network_with_address(cluster, address);
  /* Of several resources with one address, the one that is online answers. */
  for (uint32_t i = 0;
       (host.node == CLUSTER_NONE || host.offline) && i < cluster->count[OBJECT_RESOURCE]; i++)
    if (has_name(cluster, i, name)) {
      const struct resource *resource = cluster_resource(cluster, i);
      host.node = cluster_group(cluster, resource->group)->owner;
      host.offline = resource->state != RESOURCE_ONLINE;
      host.resource = i;
    }
  return host;
}
