#include "sim/testing/rehearsal/rehearsal_restarts.h"
#include "model/hardware/hardware.h"
#include "model/nodes/host_shutdown.h"
#include "model/state/node_set.h"
#include "sim/testing/rehearsal/rehearsal_finding.h"
#include <string.h>

bool rehearsal_restarts_is_pending(const struct rehearsal_judge *judge, uint32_t node) {
  const struct cluster *cluster = world_view_of_host(judge->world, node);
  return node_set_has(judge->restarted, node) && node != judge->script.node &&
         host_shutdown_phase(cluster, node) != HOST_SHUTDOWN_NONE &&
         hardware_is_set(cluster, hardware_of_host(node), HW_HOST_RESTARTS);
}

/* A scheduled task may run on the node, like a script that restarts its own. */
void rehearsal_restarts_hear_resume(struct rehearsal_judge *judge, uint32_t node) {
  if (judge->hears_task || !rehearsal_restarts_is_pending(judge, node))
    return;
  judge->resumed_early |= node_set_of(node);
  memcpy(judge->nodes[node].resume_place, judge->place, sizeof judge->place);
}

void rehearsal_restarts_hear_return(struct rehearsal_judge *judge, uint32_t node) {
  if (judge->has_ended)
    return;
  judge->returned |= node_set_of(node);
  if (node_set_has(judge->restarted, node) && node != judge->first_restarted &&
      node != judge->script.node)
    judge->last_returned = node;
}

static void report_early_success(struct rehearsal_judge *judge, uint32_t node,
                                 const char *predicate, const char *place) {
  struct text *finding = finding_begin(judge, node, judge->ended);
  if (finding == NULL)
    return;
  text_format(finding, "The command reported success (exit code 0), but %s %s",
              cluster_name(world_view(judge->world, 0), OBJECT_NODE, node), predicate);
  finding_end_sentence(finding, place);
  text_add(finding, "A node is still Up or Paused just after the request. A careful script uses "
                    "Restart-Computer -Wait, or waits until the node has been Down and is back.\n");
}

void rehearsal_restarts_judge_resume(struct rehearsal_judge *judge, uint32_t node) {
  if (node_set_has(judge->resumed_early & ~judge->up_at_end, node))
    report_early_success(judge, node, "was resumed before its restart",
                         judge->nodes[node].resume_place);
}

void rehearsal_restarts_judge_missing(struct rehearsal_judge *judge, uint32_t node) {
  rehearsal_restarts_judge_resume(judge, node);
  if (rehearsal_restarts_is_pending(judge, node))
    report_early_success(judge, node, "has not restarted yet", judge->nodes[node].shutdown.place);
}
