#include "sim/testing/rehearsal/rehearsal_others.h"
#include "model/nodes/host_shutdown.h"
#include "model/state/node_set.h"
#include "model/updating/updating_run.h"
#include "sim/testing/rehearsal/rehearsal_finding.h"

/* A node is still Up for some seconds after its restart was asked for. */
static bool is_going_down(const struct rehearsal_judge *judge, const struct cluster *cluster,
                          uint32_t node) {
  enum host_shutdown phase = host_shutdown_phase(cluster, node);
  return cluster_node(cluster, node)->stops || phase > HOST_SHUTDOWN_SCHEDULED ||
         (phase == HOST_SHUTDOWN_SCHEDULED && !node_set_has(judge->delayed, node));
}

/* Returns the node's state in words, or NULL if it counts as Up. A paused node still votes, and a
 * script may leave it so on purpose, but not if its resume was refused. */
static const char *absence_of(const struct rehearsal_judge *judge, const struct cluster *cluster,
                              uint32_t node) {
  enum node_state state = cluster_node(cluster, node)->state;
  if (state == NODE_DOWN || state == NODE_JOINING)
    return state == NODE_DOWN ? "down" : "still joining";
  if (state == NODE_NONE)
    return NULL;
  if (is_going_down(judge, cluster, node))
    return "going down";
  uint64_t paused = judge->paused | rehearsal_judge_healthy(judge)->paused_at_start;
  bool is_meant = node_set_has(paused, node) && !judge->nodes[node].resume.happened;
  return state == NODE_PAUSED && !is_meant ? "still paused" : NULL;
}

/* A node that was down in the user's own cluster is no news to the script. */
static uint64_t absent_others(const struct rehearsal_judge *judge, const struct cluster *cluster,
                              uint32_t node) {
  const struct rehearsal_judge *healthy = rehearsal_judge_healthy(judge);
  uint64_t members = healthy->up_at_start | healthy->paused_at_start, absent = 0;
  for (uint64_t left = members & ~node_set_of(node); left != 0; left &= left - 1)
    if (absence_of(judge, cluster, node_set_first(left)) != NULL)
      absent |= node_set_of(node_set_first(left));
  return absent;
}

/* The healthy run shows what the script means: it takes nodes down together if it does not even try
 * to resume one before it takes the next. */
static uint64_t absent_on_purpose(struct rehearsal_judge *judge, uint32_t node, uint64_t absent) {
  if (judge->healthy != NULL)
    return absent & judge->healthy->nodes[node].down_with;
  uint64_t meant = absent & judge->touched & ~judge->resume_tried;
  judge->nodes[node].down_with |= meant;
  return meant;
}

static void describe_overlap(const struct rehearsal_judge *judge, const struct cluster *cluster,
                             const struct takedown *request, uint32_t other, struct text *text) {
  text_format(text, "%s was %s while %s was %s", cluster_name(cluster, OBJECT_NODE, request->node),
              request->verb, cluster_name(cluster, OBJECT_NODE, other),
              absence_of(judge, cluster, other));
  finding_end_sentence(text, request->place);
}

static void note_overlap(struct rehearsal_judge *judge, const struct cluster *cluster,
                         const struct takedown *request, uint32_t other, const char *remark) {
  if (judge->has_noted_others)
    return;
  judge->has_noted_others = true;
  describe_overlap(judge, cluster, request, other, &judge->notes);
  text_add(&judge->notes, remark);
}

static void report_overlap(struct rehearsal_judge *judge, const struct cluster *cluster,
                           const struct takedown *request, uint32_t other) {
  struct text *finding = finding_begin(judge, other, world_now(judge->world));
  if (finding == NULL)
    return;
  judge->finds_missing_node = judge->may_find_loss = true;
  describe_overlap(judge, cluster, request, other, finding);
  bool is_leaving =
      cluster_node(cluster, other)->state != NODE_DOWN && is_going_down(judge, cluster, other);
  text_add(finding,
           is_leaving ? "A node is still Up just after the request. A careful script waits until "
                        "it has been down, and is Up again.\n"
                      : "A careful script checks before each node that all other nodes are Up, and "
                        "stops otherwise.\n");
}

void rehearsal_others_judge(struct rehearsal_judge *judge, const struct cluster *cluster,
                            const struct takedown *request) {
  if (judge->cluster_stopped || judge->is_emptied ||
      cluster_node(cluster, request->node)->state == NODE_DOWN)
    return;
  uint64_t absent = absent_others(judge, cluster, request->node);
  if (absent == 0)
    return;
  if (updating_run_active(cluster) != CLUSTER_NONE) {
    note_overlap(judge, cluster, request, node_set_first(absent),
                 node_set_has(judge->restarted, node_set_first(absent))
                     ? "An updating run does that, unless it has -MaxFailedNodes 0.\n"
                     : "An updating run does that, unless it has -RequireAllNodesOnline.\n");
    return;
  }
  uint64_t unmeant = absent & ~absent_on_purpose(judge, request->node, absent);
  if (unmeant != 0)
    report_overlap(judge, cluster, request, node_set_first(unmeant));
  else
    note_overlap(judge, cluster, request, node_set_first(absent),
                 "The command seems to take them down together on purpose.\n");
}
