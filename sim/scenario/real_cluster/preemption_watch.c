#include "sim/scenario/real_cluster/preemption_watch.h"
#include "model/placement/preemption.h"
#include "model/reports/describe.h"
#include "sim/scenario/reading/cluster_reader.h"

static struct preemption_watch *watching;

static bool is_running_vm(const struct snapshot_object *object) {
  return snapshot_fact_has(object, FACT_VM_STATE, describe_vm_state(VM_ENABLED));
}

/* Returns the group of a VM that ran before the run and has no entry in the journal, or NULL. */
static const struct snapshot_object *bystander(const struct restore_point *point, size_t index) {
  const struct snapshot_object *vm = &point->before->objects[index];
  const char *group = snapshot_fact(vm, FACT_GROUP);
  return is_running_vm(vm) &&
                 journal_find_original(point->journal, CONTROL_OBJECT_GROUP, group) == NULL
             ? snapshot_find(point->before, CONTROL_OBJECT_GROUP, group)
             : NULL;
}

static bool has_bystanders(const struct restore_point *point) {
  for (size_t i = 0; i < point->before->count; i++)
    if (bystander(point, i) != NULL)
      return true;
  return false;
}

static bool gives_way(const struct snapshot_object *group, const char *node, uint64_t priority) {
  struct property_item item;
  uint32_t own = 0;
  return snapshot_fact_has(group, FACT_OWNER, node) &&
         snapshot_property(group, false, "Priority", &item) && property_item_dword(&item, &own) &&
         own < priority;
}

static void look_beside(struct preemption_watch *watch, HCLUSTER cluster, const char *name) {
  struct restore_point *point = watch->point;
  char vm[NAME_BYTES_MAX];
  struct role preemptor, role;
  uint64_t priority = 0;
  if (!reader_vm_resource(watch->access, cluster, name, vm) ||
      reader_group(watch->access, cluster, name, &preemptor) != WIN32_SUCCESS ||
      object_number(watch->access, cluster, &(struct object_name){CONTROL_OBJECT_GROUP, name},
                    false, "Priority", &priority) != WIN32_SUCCESS)
    return;
  for (size_t i = 0; i < point->before->count; i++) {
    const struct snapshot_object *group = bystander(point, i);
    if (group == NULL || !gives_way(group, preemptor.owner, priority) ||
        reader_group(watch->access, cluster, group->name, &role) != WIN32_SUCCESS ||
        (role.status_information & GROUP_PREEMPTED) == 0)
      continue;
    struct journal_entry *entry = journal_touch(point->journal, group->kind, group->name);
    if (entry == NULL)
      continue;
    entry->only_preempted = entry->unseen = true;
    journal_raise_power(entry, POWER_MOVES);
    journal_add_settings(entry, 0);
    journal_intend(entry, INTENT_STATE, describe_resource_state(ClusterResourceOffline));
    (void)restore_point_save(point);
  }
}

/* Decides without a call, because it is asked several times a second during a wait. */
static bool may_preempt(const struct preemption_watch *watch, const struct journal_entry *entry) {
  const struct cluster_snapshot *before = watch->point->before;
  if (entry->kind != CONTROL_OBJECT_GROUP || entry->deleted || entry->only_preempted)
    return false;
  bool is_operated =
      journal_has_intent(entry, INTENT_STATE) || journal_has_intent(entry, INTENT_OWNER);
  for (size_t i = 0; is_operated && i < before->count; i++)
    if (before->objects[i].has_fact[FACT_VM_STATE] &&
        snapshot_fact_has(&before->objects[i], FACT_GROUP, entry->original))
      return true;
  return watch->has_new_vm;
}

void preemption_watch_look(struct preemption_watch *watch) {
  const struct change_journal *journal = watch->point->journal;
  HCLUSTER cluster = NULL;
  uint32_t status = WIN32_SUCCESS;
  for (size_t i = 0; i < journal->count; i++) {
    const struct journal_entry entry = journal->entries[i]; /* a copy: the journal may grow */
    if (!may_preempt(watch, &entry))
      continue;
    if (cluster == NULL &&
        (!has_bystanders(watch->point) || (cluster = reader_open(watch->access, &status)) == NULL))
      return;
    look_beside(watch, cluster, entry.name);
  }
  if (cluster != NULL)
    (void)watch->api->CloseCluster(cluster);
}

static DWORD WINAPI watched_GetClusterNotify(HCHANGE port, DWORD_PTR *key, LPDWORD filter,
                                             LPWSTR name, LPDWORD units, DWORD milliseconds) {
  watching->has_waited = true;
  preemption_watch_look(watching);
  return watching->api->GetClusterNotify(port, key, filter, name, units, milliseconds);
}

static HRESOURCE WINAPI watched_CreateClusterResource(HGROUP group, LPCWSTR name, LPCWSTR type,
                                                      DWORD flags) {
  char text[NAME_BYTES_MAX] = "";
  if (type != NULL)
    scenario_narrow(type, text);
  watching->has_new_vm = watching->has_new_vm || object_name_is(text, "Virtual Machine");
  return watching->api->CreateClusterResource(group, name, type, flags);
}

const struct clusapi_table *preemption_watch_table(struct preemption_watch *watch) {
  static struct clusapi_table table;
  watching = watch;
  table = *watch->api;
  table.GetClusterNotify = watched_GetClusterNotify;
  table.CreateClusterResource = watched_CreateClusterResource;
  return &table;
}
