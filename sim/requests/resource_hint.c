#include "sim/requests/resource_hint.h"
#include <stdio.h>
#include <string.h>

char resource_hint[], resource_hint_missing[];

const char *resource_hint_suggest(const char *resource) {
  (void)snprintf(resource_hint, sizeof resource_hint, "; did you mean '%s'?", resource);
  return resource_hint;
}

static uint32_t find_present(const struct cluster *cluster, enum object_kind kind,
                             const char *name) {
  uint32_t index = cluster_find(cluster, kind, name);
  return index == CLUSTER_NONE || cluster_is_deleted(cluster, kind, index) ? CLUSTER_NONE : index;
}

static uint32_t vm_meant_by(const struct cluster *cluster, const char *name) {
  uint32_t vm = find_present(cluster, OBJECT_VM, name);
  uint32_t group = find_present(cluster, OBJECT_GROUP, name);
  if (vm != CLUSTER_NONE || group == CLUSTER_NONE)
    return vm;
  for (vm = 0; vm < cluster->count[OBJECT_VM]; vm++)
    if (!cluster_is_deleted(cluster, OBJECT_VM, vm) && cluster_vm(cluster, vm)->group == group)
      return vm;
  return CLUSTER_NONE;
}

/* The resource can have been renamed, so its name is not made from the VM's. */
const char *resource_hint_note(const struct cluster *cluster, const char *name) {
  uint32_t vm = vm_meant_by(cluster, name);
  uint32_t resource = vm == CLUSTER_NONE ? CLUSTER_NONE : cluster_vm(cluster, vm)->resource;
  resource_hint[0] = '\0';
  if (resource != CLUSTER_NONE && !cluster_is_deleted(cluster, OBJECT_RESOURCE, resource))
    return resource_hint_suggest(cluster_name(cluster, OBJECT_RESOURCE, resource));
  return resource_hint;
}

void resource_hint_note_expression(const struct cluster *cluster, const char *expression) {
  char name[NAME_BYTES_MAX];
  for (const char *at = strchr(expression, '['); at != NULL; at = strchr(at + 1, '[')) {
    (void)snprintf(name, sizeof name, "%.*s", (int)strcspn(at + 1, "]"), at + 1);
    if (find_present(cluster, OBJECT_RESOURCE, name) == CLUSTER_NONE) {
      (void)resource_hint_note(cluster, name);
      return;
    }
  }
}
