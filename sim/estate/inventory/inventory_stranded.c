#include "sim/estate/inventory/inventory_stranded.h"
#include "sim/estate/inventory/inventory_copy.h"

/* Returns the first item of a list whose member has this text, or NULL. */
static const struct inventory *find_item(const struct inventory *file, const char *list,
                                         const char *member, const char *text) {
  const struct inventory *item = NULL;
  for (size_t i = 0; (item = inventory_item(file, list, i)) != NULL; i++)
    if (copy_is(item, member, text))
      break;
  return item;
}

static bool lists_down_node(const struct inventory *file) {
  return find_item(file, "nodes", "state", "Down") != NULL;
}

/* A role also fails if another of its resources does, such as the VM's configuration. */
bool inventory_is_stranded(const struct inventory *file, const struct inventory *role,
                           const struct inventory *resource) {
  const struct inventory *properties = inventory_object(role, "properties");
  bool is_wanted =
      copy_is(resource, "state", "Failed") || copy_is(role, "state", "Failed") ||
      (copy_is(resource, "state", "Offline") && inventory_flag(resource, "persistent"));
  return is_wanted && !copy_is(resource, "state", "Online") &&
         (!inventory_has(properties, "Priority") ||
          inventory_number(properties, "Priority") != PRIORITY_NO_AUTO_START) &&
         lists_down_node(file);
}

bool inventory_vm_is_stranded(const struct inventory *file, const struct inventory *vm) {
  if (inventory_number(vm, "memoryAssigned") > 0 || !lists_down_node(file))
    return false;
  const struct inventory *resource = find_item(file, "resources", "vm", inventory_text(vm, "id"));
  return inventory_is_stranded(
      file, find_item(file, "roles", "name", inventory_text(resource, "role")), resource);
}
