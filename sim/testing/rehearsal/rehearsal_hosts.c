#include "sim/testing/rehearsal/rehearsal_hosts.h"
#include "model/hardware/hardware.h"
#include "model/state/node_set.h"
#include "sim/scenario/language/words.h"
#include "sim/testing/rehearsal/rehearsal_act_list.h"
#include "sim/testing/rehearsal/rehearsal_finding.h"
#include "sim/testing/rehearsal/script_facts.h"
#include <string.h>

/* The modules send every kind of installation as this line, which ends with the host. */
static void hear_installation(struct rehearsal_judge *judge, const char *line) {
  const struct cluster *cluster = world_view(judge->world, 0);
  struct words words;
  if (!words_begin(line, "Install-WindowsUpdate", &words))
    return;
  uint32_t node = cluster_find(cluster, OBJECT_NODE, words.word[words.count - 1].text);
  judge->has_done[ACT_INSTALL] = true;
  rehearsal_act_list_add(judge, node, "installation of updates");
  if (node == CLUSTER_NONE ||
      hardware_number(cluster, hardware_of_host(node), HW_HOST_UPDATES) == 0)
    return;
  judge->nodes[node].installs_until =
      world_now(judge->world) + world_timing(judge->world, "install");
  memcpy(judge->nodes[node].installation_place, judge->place, sizeof judge->place);
}

void rehearsal_hosts_hear_line(struct rehearsal_judge *judge, const char *line) {
  const struct cluster *cluster = world_view(judge->world, 0);
  const char *own = script_fact_text(line, "runs-on"), *visited = script_fact_text(line, "visits");
  if (own != NULL && judge->script.node == CLUSTER_NONE)
    judge->script.node = cluster_find(cluster, OBJECT_NODE, own);
  else if (visited != NULL && !judge->hears_task)
    judge->block = (struct script_host){.node = cluster_find(cluster, OBJECT_NODE, visited)};
  else if (line[0] != '#')
    hear_installation(judge, line);
}

static void watch_script_host(struct rehearsal_judge *judge, struct script_host *host,
                              bool is_act) {
  if (host->node == CLUSTER_NONE)
    return;
  if (is_act && host->went_off && judge->survival.node == CLUSTER_NONE) {
    judge->survival.node = host->node;
    judge->survival.is_of_block = host == &judge->block;
    memcpy(judge->survival.place, judge->place, sizeof judge->place);
  }
  /* The set-up of a run may have crashed the host, which is not the script's doing. */
  if (node_set_has(judge->touched, host->node) &&
      !cluster_host(world_view_of_host(judge->world, host->node), host->node)->powered)
    host->went_off = true;
}

void rehearsal_hosts_hear_step(struct rehearsal_judge *judge, bool is_act) {
  bool is_of_script = is_act && !judge->hears_task && !judge->has_ended;
  watch_script_host(judge, &judge->script, is_of_script);
  watch_script_host(judge, &judge->block, is_of_script);
}

bool rehearsal_hosts_is_installing(const struct rehearsal_judge *judge, uint32_t node) {
  return node < NODES_MAX && world_now(judge->world) < judge->nodes[node].installs_until;
}

void rehearsal_hosts_judge_shutdown(struct rehearsal_judge *judge, const struct takedown *request) {
  struct text *finding = rehearsal_hosts_is_installing(judge, request->node)
                             ? finding_begin(judge, CLUSTER_NONE, world_now(judge->world))
                             : NULL;
  judge->nodes[request->node].installs_until = 0;
  if (finding == NULL)
    return;
  text_format(finding, "%s was %s while it installed updates",
              cluster_name(world_view(judge->world, 0), OBJECT_NODE, request->node), request->verb);
  finding_end_sentence(finding, request->place);
  text_add(finding, "A careful script waits until the installation has ended, and checks its "
                    "result.\n");
}
