#include "sim/testing/rehearsal/rehearsal_roles.h"
#include "sim/planning/whatif/wording.h"
#include "sim/testing/rehearsal/rehearsal_finding.h"

/* The lower types are the groups that a cluster has for itself. */
static bool is_other_role(const struct group *group) {
  return !group->deleted && group->type > GROUP_TYPE_STORAGE_POOL &&
         group->type != GROUP_TYPE_VIRTUAL_MACHINE;
}

bool rehearsal_roles_are_in_use(const struct cluster *cluster) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++)
    if (cluster_vm(cluster, i)->group != CLUSTER_NONE && cluster_vm(cluster, i)->executing != 0)
      return true;
  for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP]; i++)
    if (is_other_role(cluster_group(cluster, i)) &&
        cluster_group(cluster, i)->state != GROUP_OFFLINE)
      return true;
  return false;
}

bool rehearsal_roles_begin(struct rehearsal_judge *judge) {
  const struct cluster *cluster = world_view(judge->world, 0);
  judge->was_in_use = rehearsal_roles_are_in_use(cluster);
  for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP]; i++)
    if (is_other_role(cluster_group(cluster, i)) &&
        cluster_group(cluster, i)->state == GROUP_ONLINE)
      string_list_add(&judge->online_roles, cluster_name(cluster, OBJECT_GROUP, i));
  return !judge->online_roles.items.failed;
}

void rehearsal_roles_conclude(struct rehearsal_judge *judge) {
  const struct cluster *cluster = world_view(judge->world, 0);
  struct string_list lost = {0};
  for (const char *name = NULL; (name = string_list_next(&judge->online_roles, name)) != NULL;) {
    uint32_t group = cluster_find(cluster, OBJECT_GROUP, name);
    if (group == CLUSTER_NONE || cluster_group(cluster, group)->state != GROUP_ONLINE)
      string_list_add(&lost, name);
  }
  if (lost.items.used > 0 && !judge->has_stopped_cluster) {
    bool are_several = wording_list_length(&lost) > 1;
    text_add(&judge->notes, are_several ? "The roles " : "The role ");
    wording_names(&judge->notes, &lost, FINDING_NAMES_MAX);
    text_format(&judge->notes, " %s offline.\n", are_several ? "stay" : "stays");
  }
  string_list_free(&lost);
}
