/* Copies what had failed in the inventory.  What is healthy only in the copy gets a caution. */
#include "model/quorum/quorum.h"
#include "sim/planning/import/failed_role.h"
#include "sim/planning/import/inventory/inventory_copy.h"
#include "sim/planning/import/inventory/inventory_stranded.h"
#include "sim/planning/tables/header.h"

/* `values` is as for header_contains(). */
static const struct unhealthy_state {
  const char *list, *noun, *member, *values;
} unhealthy_states[] = {
    {"volumes", "volume", "state", "offline failed"},
    {"pools", "pool", "health", "warning unhealthy"},
    {"vms", "VM", "state", "runningcritical pausedcritical"},
};

static bool is_witness_resource(const struct inventory_copy *copy,
                                const struct inventory *resource) {
  size_t role = name_index_find(&copy->roles, inventory_text(resource, "role"));
  return copy_is(resource, "type", inventory_text(copy->cluster, "witnessType")) &&
         role != NAME_INDEX_NONE &&
         copy_is(inventory_item(copy->file, "roles", role), "type", "Cluster");
}

/* No fault of the model takes only the disk of a witness away, so a share stands for it.  The
 * collector has read a cluster that had quorum, so the copy must keep it. */
static void copy_failed_witness(struct inventory_copy *copy, const struct inventory *witness) {
  if (quorum_outlives(world_cluster(copy->twin->world), QUORUM_WITNESS)) {
    if (!copy_is(witness, "type", "File Share Witness") &&
        !copy_is(witness, "type", "Cloud Witness")) {
      copy_note(copy, "a file share stands for the disk witness, which had failed");
      (void)copy_line(copy, "Set-ClusterQuorum -FileShareWitness \\\\witness\\quorum");
    }
    copy_note(copy, "the witness had failed, so no node reaches it in the scenario");
    (void)copy_line(copy, "fault witness * lost");
    (void)copy_line(copy, ESTATE_SETTLE);
  } else {
    estate_guess_about(copy->estate, GUESSED_UNHEALTHY, "the witness '%s' had the state Failed",
                       inventory_text(witness, "name"));
  }
}

void copy_witness_state(struct inventory_copy *copy) {
  const struct cluster *twin = world_cluster(copy->twin->world);
  const struct inventory *failed = NULL;
  size_t count = 0, offline = 0; /* the core group can have further disks */
  FOR_EACH (resource, copy, "resources")
    if (is_witness_resource(copy, resource)) {
      count++;
      offline += copy_is(resource, "state", "Offline");
      failed = copy_is(resource, "state", "Failed") ? resource : failed;
    }
  if (failed != NULL)
    copy_failed_witness(copy, failed);
  else if (count > 0 && offline == count && twin->witness != CLUSTER_NONE)
    (void)copy_line(copy, "Stop-ClusterResource -Name %s",
                    AS_NAME(cluster_name(twin, OBJECT_RESOURCE, twin->witness)));
}

static void copy_failed_role(struct inventory_copy *copy, const struct copied_vm *vm) {
  const struct inventory *properties = inventory_object(vm->resource, "properties");
  struct string_list lines = {0};
  failed_role_write(inventory_text(vm->role, "name"), inventory_text(vm->resource, "name"),
                    inventory_has(properties, "RestartAction")
                        ? inventory_number(properties, "RestartAction")
                        : RESTART_ACTION_RESTART_NOTIFY,
                    &lines);
  for (const char *line = NULL; (line = string_list_next(&lines, line)) != NULL;)
    (void)copy_line(copy, "%s", line);
  copy->text->failed = copy->text->failed || lines.items.failed;
  string_list_free(&lines);
}

/* A role that no node may take cannot even be started.  It stays Offline, but is meant to run. */
void copy_stranded_roles(struct inventory_copy *copy) {
  for (const struct copied_vm *vm = copy->vms; vm < copy->vms + copy->vm_count; vm++) {
    if (inventory_number(vm->vm, "memoryAssigned") > 0 ||
        !inventory_is_stranded(copy->file, vm->role, vm->resource))
      continue;
    copy_failed_role(copy, vm);
  }
}

void copy_doubt_health(struct inventory_copy *copy) {
  for (size_t i = 0; i < sizeof unhealthy_states / sizeof unhealthy_states[0]; i++) {
    const struct unhealthy_state *rule = &unhealthy_states[i];
    size_t count = 0; /* the first stands for all, to keep the verdict short */
    FOR_EACH (item, copy, rule->list)
      if (header_contains(inventory_text(item, rule->member), rule->values) && count++ == 0)
        estate_guess_about(copy->estate, GUESSED_UNHEALTHY, "the %s '%s' had the state %s",
                           rule->noun, inventory_text(item, "name"),
                           inventory_text(item, rule->member));
  }
  FOR_EACH (volume, copy, "volumes")
    if (inventory_has(volume, "free") &&
        inventory_number(volume, "free") < inventory_number(volume, "size") / 100)
      estate_guess_about(copy->estate, GUESSED_UNHEALTHY, "the volume '%s' was over 99 %% full",
                         inventory_text(volume, "name"));
}
