/* Causes of the events about membership and quorum. */
#include "model/control/object_property.h"
#include "model/nodes/link.h"
#include "model/nodes/node.h"
#include "model/nodes/partition.h"
#include "model/nodes/quorum_loss.h"
#include "model/properties/property_number.h"
#include "model/quorum/quorum.h"
#include "model/state/node_set.h"
#include "sim/requests/world_questions.h"
#include "sim/text/amount_text.h"
#include "sim/training/dashboard/event_cause.h"
#include <stdio.h>
#include <string.h>

/* A node that is refused while it joins is removed at once, without missed heartbeats. */
static bool was_joining(const struct effects *effects, uint32_t node) {
  for (uint32_t i = 0; i < effects->change_count; i++)
    if (effects->changes[i].property == PROPERTY_NODE_STATE && effects->changes[i].subject == node)
      return effects->changes[i].before == NODE_JOINING;
  return false;
}

static void explain_removal(const struct cause_step *step, const struct logged *entry,
                            struct cause *cause) {
  uint64_t others = entry->writers & ~node_set_of(entry->subject);
  uint64_t unheard = others & ~link_heard_by(step->cluster, entry->subject);
  if (others == 0 || was_joining(step->effects, entry->subject))
    return;
  others = unheard != 0 ? unheard : others;
  struct heartbeats first = world_heartbeats(step->world, entry->subject, node_set_first(others));
  for (; others != 0; others &= others - 1) {
    struct heartbeats beats = world_heartbeats(step->world, entry->subject, node_set_first(others));
    if (beats.interval * beats.threshold < first.interval * first.threshold)
      first = beats;
  }
  cause_add(cause, "QRM-002", "Its heartbeats were missed for %s: %s is %u, and %s is %llu ms.",
            amount_of_time(first.interval * first.threshold).text,
            property_schema_at(first.threshold_property)->name, (unsigned)first.threshold,
            property_schema_at(first.delay_property)->name,
            (unsigned long long)(first.interval / 1000));
}

static void explain_lost_quorum(const struct cause_step *step, uint32_t index,
                                struct cause *cause) {
  const struct cluster *cluster = step->cluster;
  const struct node *node = cluster_node(cluster, index);
  bool others_go_on = step->event->kind == EVENT_SIDE_LOST;
  struct votes votes = others_go_on ? (struct votes){node->known_voters, node->known_witness}
                                    : quorum_votes(cluster);
  uint64_t side = quorum_loss_present_with(cluster, index);
  if (others_go_on)
    side |= nodes_taking_part(cluster) & link_heard_by(cluster, index);
  if (votes_total(&votes) == 0 || cluster->forced)
    return;
  if (votes_are_majority(&votes, side, false)) {
    cause_add(cause, NULL, "It does not reach every node of the side that has quorum.");
    return;
  }
  cause_add(cause, "QRM-005",
            "This node and the nodes that it reaches have %u of %u votes. Quorum needs %u.",
            (unsigned)votes_held_by(&votes, side, false), (unsigned)votes_total(&votes),
            (unsigned)votes_needed(&votes));
  if (votes_are_majority(&votes, side, true))
    cause_add(cause, NULL, "They did not get the vote of the witness.");
  else if (cluster->witness == CLUSTER_NONE && !others_go_on)
    cause_add(cause, NULL, "The cluster has no witness.");
}

static void explain_quarantine(const struct cause_step *step, struct cause *cause) {
  uint64_t duration = world_quarantine_duration(step->world);
  cause_add(cause, "RSL-008", "QuarantineThreshold is %u, and it left that often within an hour.",
            (unsigned)step->cluster->quarantine_threshold);
  if (duration == UINT64_MAX)
    cause_add(cause, NULL, "With this QuarantineDuration, only an administrator can end it.");
  else
    cause_add(cause, NULL, "It may join again after QuarantineDuration, %llu s.",
              (unsigned long long)(duration / 1000000));
}

static void explain_failed_drain(const struct cluster *cluster, uint32_t node,
                                 struct cause *cause) {
  enum { ROLES_NAMED = 3 };
  char names[ROLES_NAMED * (NAME_BYTES_MAX + 2)] = "";
  unsigned count = 0;
  for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP]; i++) {
    if (cluster_group(cluster, i)->owner != node || cluster_is_deleted(cluster, OBJECT_GROUP, i) ||
        (cluster_is_core(cluster, OBJECT_GROUP, i) &&
         cluster_group(cluster, i)->resource_count == 0))
      continue;
    size_t used = strlen(names);
    if (count++ < ROLES_NAMED)
      (void)snprintf(names + used, sizeof names - used, "%s%s", used > 0 ? ", " : "",
                     cluster_name(cluster, OBJECT_GROUP, i));
  }
  if (count > ROLES_NAMED)
    cause_add(cause, "DRN-010", "Roles that are still on the node: %s and %u more.", names,
              count - ROLES_NAMED);
  else if (count > 0)
    cause_add(cause, "DRN-010", "Roles that are still on the node: %s.", names);
}

void cause_of_node_entry(const struct cause_step *step, const struct logged *entry,
                         struct cause *cause) {
  const struct cluster *cluster = step->cluster;
  switch (entry->id) {
  case LOG_ID_NODE_DOWN:
    explain_removal(step, entry, cause);
    return;
  case LOG_ID_QUORUM_LOST:
    explain_lost_quorum(step, entry->subject, cause);
    return;
  case LOG_ID_NODE_QUARANTINED:
    explain_quarantine(step, cause);
    return;
  case LOG_ID_NODE_ISOLATED:
    cause_add(cause, "RSL-001",
              "ResiliencyDefaultPeriod is %llu s. The cluster waits that long for the node before "
              "its VMs fail over.",
              (unsigned long long)(world_resiliency_period(step->world) / 1000000));
    return;
  case LOG_ID_SERVICE_HUNG:
    cause_add(cause, NULL,
              "ClusSvcHangTimeout, %llu s, has passed, and HangRecoveryAction is %llu.",
              (unsigned long long)property_number_of_cluster(cluster,
                                                             SCHEMA_CLUSTER_CLUS_SVC_HANG_TIMEOUT),
              (unsigned long long)property_number_of_cluster(cluster,
                                                             SCHEMA_CLUSTER_HANG_RECOVERY_ACTION));
    return;
  case LOG_ID_DRAIN_FAILED:
    explain_failed_drain(cluster, entry->subject, cause);
    return;
  case LOG_ID_JOINED:
    if (cluster->forced && nodes_taking_part(cluster) == node_set_of(entry->subject))
      cause_add(cause, "QRM-019", "It was started with -ForceQuorum, and runs without a majority.");
    return;
  default:
    return;
  }
}
