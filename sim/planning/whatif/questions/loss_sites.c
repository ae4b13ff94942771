/* Whether a cluster with several sites survives the loss of one. */
#include "model/properties/site.h"
#include "model/state/node_set.h"
#include "sim/planning/whatif/questions/capacity.h"
#include "sim/planning/whatif/questions/survival.h"

void survival_say_sites(struct survival_test *test, struct verdict *verdict) {
  const struct cluster *cluster = world_cluster(test->ready);
  uint64_t nodes = capacity_nodes(cluster), in_sites = 0;
  bool survived = true;
  for (uint32_t site = 0; site < cluster->count[OBJECT_FAULT_DOMAIN]; site++) {
    uint64_t hosts = 0;
    for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
      hosts |= fault_domain_site(cluster, i) == site ? nodes & node_set_of(i) : 0;
    if (hosts == 0 || hosts == nodes)
      continue;
    in_sites |= hosts;
    struct loss loss = survival_judge(test, hosts);
    struct text line = {0};
    loss_say_unproved(loss.survival == SURVIVAL_UNPROVED, verdict);
    if (loss.obstacle == OBSTACLE_NONE)
      continue;
    survived = false;
    text_format(&line, "The loss of site %s is not survived: ",
                cluster_name(cluster, OBJECT_FAULT_DOMAIN, site));
    loss_describe(cluster, &loss, &line);
    text_add(&line, ".");
    verdict_take(&verdict->warnings, &line);
  }
  if (in_sites == 0)
    return;
  text_add(
      verdict_sentence(verdict),
      survived
          ? "The loss of any one site is survived, if the witness and the storage stay available."
          : "The loss of a whole site is not survived.");
  if (in_sites != nodes)
    verdict_doubt(verdict, "the site of %s is not known",
                  wording_count(node_set_count(nodes & ~in_sites), "host").text);
}
