/* Copies the roles of an inventory, with their resources, owners and states. */
#include "model/groups/group.h"
#include "model/resources/resource.h"
#include "model/storage/pool.h"
#include "sim/planning/import/inventory/inventory_copy.h"
#include "sim/scenario/reading/cluster_reader.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The twin has created these roles with its volumes and its pool. */
static bool is_of_storage(const struct inventory_copy *copy, const struct inventory *role) {
  return copy_is(role, "type", "ClusterSharedVolume") ||
         (copy_is(role, "type", "ClusterStoragePool") &&
          pool_exists(world_cluster(copy->twin->world)));
}

/* The role of a resource, or NULL if it is one of the cluster's own, which the twin has already. */
static const struct inventory *role_of(const struct inventory_copy *copy,
                                       const struct inventory *resource) {
  const struct inventory *role = inventory_item(
      copy->file, "roles", name_index_find(&copy->roles, inventory_text(resource, "role")));
  return inventory_flag(role, "core") || is_of_storage(copy, role) ? NULL : role;
}

/* --- roles of VMs --- */

static void rename_object(struct inventory_copy *copy, const char *cmdlet, const char *prefix,
                          const char *vm, const struct inventory *item) {
  char given[2 * NAME_BYTES_MAX];
  (void)snprintf(given, sizeof given, "%s%s", prefix, vm);
  if (item != NULL && strcmp(given, inventory_text(item, "name")) != 0)
    (void)copy_line(copy, "(%s %s).Name = %s", cmdlet, AS_PATTERN(given),
                    AS_STRING(inventory_text(item, "name")));
}

/* A new role gets the name of its VM.  If another role has that name, the VM takes a different one
 * for the moment.  `name` receives the name that the role was created with. */
static bool add_vm_role(struct inventory_copy *copy, const char *vm, char name[NAME_BYTES_MAX]) {
  (void)snprintf(name, NAME_BYTES_MAX, "%s", vm);
  for (size_t n = 1; copy_twin_has(copy, CONTROL_OBJECT_GROUP, name); n++)
    (void)snprintf(name, NAME_BYTES_MAX, "New role %zu", n);
  bool renamed = strcmp(name, vm) != 0;
  if (renamed && !copy_line(copy, "Set-VM -Name %s -NewVMName %s", AS_PATTERN(vm), AS_NAME(name)))
    return false;
  bool added = copy_line(copy, "Add-ClusterVirtualMachineRole -VMName %s", AS_NAME(name));
  if (renamed)
    (void)copy_line(copy, "Set-VM -Name %s -NewVMName %s", AS_PATTERN(name), AS_NAME(vm));
  return added;
}

/* Virtual Machine Manager and administrators give roles and resources other names than the VM's. */
static void copy_vm_role(struct inventory_copy *copy, const struct copied_vm *vm,
                         const struct name_index *configurations) {
  const char *role = inventory_text(vm->role, "name");
  bool shared = copy_twin_has(copy, CONTROL_OBJECT_GROUP, role);
  char given[NAME_BYTES_MAX];
  if (!add_vm_role(copy, vm->name, given))
    return;
  rename_object(copy, "Get-ClusterResource", "Virtual Machine ", given, vm->resource);
  if (shared) {
    copy_note(copy, "the role %s has several VMs; %s gets a role of its own", role, vm->name);
    return;
  }
  rename_object(copy, "Get-ClusterResource", "Virtual Machine Configuration ", given,
                inventory_item(copy->file, "resources", name_index_find(configurations, role)));
  rename_object(copy, "Get-ClusterGroup", "", given, vm->role);
}

static void copy_vm_roles(struct inventory_copy *copy) {
  struct name_index configurations = {0}; /* by the name of the role */
  FOR_EACH (resource, copy, "resources") {
    const char *role = inventory_text(resource, "role");
    if (copy_is(resource, "type", "Virtual Machine Configuration") &&
        name_index_find(&configurations, role) == NAME_INDEX_NONE &&
        !name_index_add(&configurations, role, resource_index))
      copy_fail(copy, "out of memory");
  }
  for (size_t i = 0; i < copy->vm_count; i++)
    if (copy->vms[i].resource != NULL)
      copy_vm_role(copy, &copy->vms[i], &configurations);
  name_index_free(&configurations);
}

/* --- other roles, and what all roles have --- */

static bool is_of_vm(const struct inventory *resource) {
  return copy_is(resource, "type", "Virtual Machine") ||
         copy_is(resource, "type", "Virtual Machine Configuration");
}

static void add_resource(struct inventory_copy *copy, const struct inventory *resource) {
  const char *type = inventory_text(resource, "type");
  if (!copy_twin_has(copy, CONTROL_OBJECT_RESOURCE_TYPE, type))
    (void)copy_line(copy, "Add-ClusterResourceType -Name %s -Dll unknown.dll", AS_NAME(type));
  (void)copy_line(copy, "Add-ClusterResource -Name %s -Group %s -ResourceType %s",
                  NAME_OF(resource), AS_NAME(inventory_text(resource, "role")), AS_NAME(type));
}

static void copy_dependency(struct inventory_copy *copy, const struct inventory *resource) {
  static char present[DEPENDENCY_TEXT_MAX];
  const char *wanted = inventory_text(resource, "dependency");
  struct text expression = {0};
  if (wanted[0] == '\0' ||
      reader_dependency(copy->twin, copy->twin_cluster, inventory_text(resource, "name"),
                        present) != WIN32_SUCCESS)
    return;
  /* Windows puts even a single provider in parentheses. */
  size_t length = strlen(present);
  if (strcmp(wanted, present) == 0 ||
      (wanted[0] == '(' && strncmp(wanted + 1, present, length) == 0 &&
       strcmp(wanted + 1 + length, ")") == 0))
    return;
  quoting_add(&expression, wanted, QUOTE_STRING);
  (void)copy_line(copy, "Set-ClusterResourceDependency -Resource %s -Dependency %s",
                  NAME_OF(resource), text_get(&expression));
  text_free(&expression);
}

static void copy_owners(struct inventory_copy *copy, const struct inventory *item,
                        const char *parameter, const char *list) {
  struct text owners = {0};
  copy_names(item, list, &owners);
  if (owners.used > 0)
    (void)copy_line(copy, "Set-ClusterOwnerNode -%s %s -Owners %s", parameter, NAME_OF(item),
                    text_get(&owners));
  text_free(&owners);
}

static void copy_role_state(struct inventory_copy *copy, const struct inventory *role,
                            const char *name) {
  const char *owner = inventory_text(role, "owner");
  struct role twin;
  if (reader_group(copy->twin, copy->twin_cluster, name, &twin) != WIN32_SUCCESS ||
      copy_is(role, "type", "VirtualMachine")) /* its VM decides */
    return;
  if (owner[0] != '\0' && !object_name_equal(owner, twin.owner))
    (void)copy_line(copy, "Move-ClusterGroup -Name %s -Node %s", AS_NAME(name), AS_NAME(owner));
  if (twin.state == GROUP_OFFLINE &&
      (copy_is(role, "state", "Online") || copy_is(role, "state", "PartialOnline")))
    (void)copy_line(copy, "Start-ClusterGroup -Name %s", AS_NAME(name));
}

static void copy_resource_settings(struct inventory_copy *copy, const struct inventory *resource) {
  const char *name = inventory_text(resource, "name");
  struct resource_reading twin;
  if (reader_resource(copy->twin, copy->twin_cluster, name, &twin) != WIN32_SUCCESS)
    return;
  if (twin.state == RESOURCE_ONLINE && copy_is(resource, "state", "Offline") && !is_of_vm(resource))
    (void)copy_line(copy, "Stop-ClusterResource -Name %s", AS_NAME(name));
  if (inventory_count(resource, "possibleOwners") < inventory_count(copy->file, "nodes"))
    copy_owners(copy, resource, "Resource", "possibleOwners");
  copy_properties(copy, resource, CONTROL_OBJECT_RESOURCE, name);
}

void copy_roles(struct inventory_copy *copy) {
  copy_vm_roles(copy);
  FOR_EACH (role, copy, "roles")
    if (!inventory_flag(role, "core") && !is_of_storage(copy, role) &&
        !copy_twin_has(copy, CONTROL_OBJECT_GROUP, inventory_text(role, "name")))
      (void)copy_line(copy, "Add-ClusterGroup -Name %s", NAME_OF(role));
  FOR_EACH (resource, copy, "resources")
    if (role_of(copy, resource) != NULL && !is_of_vm(resource))
      add_resource(copy, resource);
  FOR_EACH (resource, copy, "resources")
    if (role_of(copy, resource) != NULL)
      copy_dependency(copy, resource);
  FOR_EACH (role, copy, "roles") {
    const char *name = inventory_text(role, "name");
    if (copy_is(role, "type", "Cluster")) /* its name is translated */
      copy_role_state(copy, role, "Cluster Group");
    if (inventory_flag(role, "core") ||
        (is_of_storage(copy, role) && !copy_twin_has(copy, CONTROL_OBJECT_GROUP, name)))
      continue;
    copy_role_state(copy, role, name);
    copy_owners(copy, role, "Group", "preferredOwners");
    copy_properties(copy, role, CONTROL_OBJECT_GROUP, name);
  }
  FOR_EACH (resource, copy, "resources")
    if (role_of(copy, resource) != NULL)
      copy_resource_settings(copy, resource);
  stated_properties_write(&copy->stated);
  for (size_t i = 0; i < copy->vm_count; i++)
    if (strncmp(inventory_text(copy->vms[i].vm, "state"), "Paused", strlen("Paused")) == 0)
      (void)copy_line(copy, "Suspend-VM -Name %s", AS_PATTERN(copy->vms[i].name));
}
