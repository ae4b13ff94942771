#include "sim/planning/whatif/questions/drain_orders.h"
#include "sim/planning/whatif/questions/failover_orders.h"
#include "sim/planning/whatif/questions/survival_proof.h"

/* A VM that is on its way has memory on two hosts, so the drain would seem to have too little. */
static bool has_moving_vm(const struct cluster *cluster) {
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
    if (cluster_node(cluster, node)->arriving > 0)
      return true;
  return false;
}

/* The simulation finds the cause of that, which is not memory. */
static bool has_immovable_vm(const struct failover *drain) {
  for (size_t i = 0; i < drain->count; i++)
    if (drain->roles[i].must_run && drain->roles[i].allowed == 0)
      return true;
  return false;
}

static void write_failing_drain(const struct cluster *cluster, uint32_t node,
                                const struct failover_order *order, uint32_t stuck,
                                struct text *text) {
  struct string_list steps = {0};
  for (size_t i = 0; i < order->count; i++)
    verdict_add(&steps, "%s to %s", cluster_name(cluster, OBJECT_VM, order->steps[i].vm),
                cluster_name(cluster, OBJECT_NODE, order->steps[i].node));
  text_format(text, "%s: ", cluster_name(cluster, OBJECT_NODE, node));
  wording_names(text, &steps, SIZE_MAX);
  text_format(text, "%sno host has the memory for %s", order->count > 0 ? "; then " : "",
              cluster_name(cluster, OBJECT_VM, stuck));
  string_list_free(&steps);
}

/* Returns false if memory runs out. */
static bool search_drain(struct sandbox *sandbox, const struct failover *drain, uint32_t node,
                         struct drain_orders *result, struct text *failing) {
  struct failover_orders orders;
  struct loss loss = {.largest = CLUSTER_NONE};
  bool ok = failover_orders_open(&orders, drain);
  result->can_fail = ok && failover_orders_find(&orders, drain, false, sandbox, NULL, &loss);
  if (result->can_fail && failing->used == 0)
    write_failing_drain(drain->cluster, node, &orders.order, loss.largest, failing);
  result->can_succeed = ok && failover_orders_find(&orders, drain, true, sandbox, NULL, &loss);
  failover_orders_close(&orders);
  return ok && !failing->failed;
}

struct drain_orders drain_orders_judge(struct sandbox *sandbox, const struct cluster *cluster,
                                       uint32_t node, struct text *failing) {
  struct failover drain;
  bool ok = failover_open_drain(&drain, cluster, node);
  struct drain_orders result = {.is_proved = ok && survival_proof_holds(&drain)};
  if (ok && !result.is_proved && !has_moving_vm(cluster) && !has_immovable_vm(&drain))
    ok = search_drain(sandbox, &drain, node, &result, failing);
  failover_close(&drain);
  if (!ok)
    (void)sandbox_fail(sandbox, "out of memory");
  return result;
}
