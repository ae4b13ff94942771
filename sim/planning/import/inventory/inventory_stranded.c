#include "sim/planning/import/inventory/inventory_stranded.h"
#include "sim/planning/import/host_state.h"
#include "sim/planning/import/inventory/inventory_copy.h"
#include "sim/scenario/language/meant_to_run.h"

/* Returns the first item of a list whose member has this text, or NULL. */
static const struct inventory *find_item(const struct inventory *file, const char *list,
                                         const char *member, const char *text) {
  const struct inventory *item = NULL;
  for (size_t i = 0; (item = inventory_item(file, list, i)) != NULL; i++)
    if (copy_is(item, member, text))
      break;
  return item;
}

bool inventory_node_is_down(const struct inventory *node) {
  enum estate_host_state state = ESTATE_HOST_UP;
  return host_state_of_word(inventory_text(node, "state"), &state) &&
         state >= ESTATE_HOST_UNREACHABLE;
}

static bool lists_down_node(const struct inventory *file) {
  for (size_t i = 0; i < inventory_count(file, "nodes"); i++)
    if (inventory_node_is_down(inventory_item(file, "nodes", i)))
      return true;
  return false;
}

/* A role also fails if another of its resources does, such as the VM's configuration. */
bool inventory_is_stranded(const struct inventory *file, const struct inventory *role,
                           const struct inventory *resource) {
  const struct inventory *properties = inventory_object(role, "properties");
  struct role_facts facts = {
      .is_clustered = resource != NULL,
      .has_failed = copy_is(resource, "state", "Failed") || copy_is(role, "state", "Failed"),
      .has_no_auto_start = inventory_has(properties, "Priority") &&
                           inventory_number(properties, "Priority") == PRIORITY_NO_AUTO_START};
  if (inventory_has(resource, "persistent"))
    facts.persistence =
        inventory_flag(resource, "persistent") ? ROLE_KEPT_ONLINE : ROLE_KEPT_OFFLINE;
  return vm_is_meant_to_run(facts) && !copy_is(resource, "state", "Online") &&
         lists_down_node(file);
}

bool inventory_vm_is_stranded(const struct inventory *file, const struct inventory *vm) {
  if (inventory_number(vm, "memoryAssigned") > 0 || !lists_down_node(file))
    return false;
  const struct inventory *resource = find_item(file, "resources", "vm", inventory_text(vm, "id"));
  return inventory_is_stranded(
      file, find_item(file, "roles", "name", inventory_text(resource, "role")), resource);
}
