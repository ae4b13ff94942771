#include "sim/planning/whatif/questions/patch_orders.h"
#include "sim/planning/whatif/questions/obstacle.h"
#include <stdlib.h>

enum {
  DRAINS_NAMED = 16,
  PERMUTED_HOSTS_MAX = 5, /* they have 120 orders */
  /* The bound is in steps of the simulation, so that the answer is the same on every computer. */
  HOST_ORDERS_WORK_MAX = 300000
};

/* --- the VMs of a drain --- */

bool patch_orders_lack_memory(const struct patch_night *night) {
  return night->failed_drains > 0 ? night->obstacle == OBSTACLE_MEMORY
                                  : patch_night_can_fail(night);
}

static bool has_only_stuck_vms_down(const struct patch_night *night) {
  for (const char *name = NULL; (name = string_list_next(&night->down, name)) != NULL;)
    if (!wording_list_has(&night->stuck, name))
      return false;
  return true;
}

bool patch_orders_of_vms_decide(const struct patch_night *night) {
  for (size_t i = 0; i < night->node_count; i++)
    if (night->nodes[i].drain_failed && !night->nodes[i].orders.can_succeed)
      return false;
  return patch_orders_lack_memory(night) && !night->lost_quorum && !night->lost_volumes &&
         night->skipped.items.used == 0 && night->degraded.items.used == 0 &&
         has_only_stuck_vms_down(night);
}

void patch_orders_say_drains(const struct patch_night *night, const struct verdict *verdict,
                             struct text *text) {
  struct string_list nodes = {0};
  bool by_order = false;
  for (const struct patched_node *node = night->nodes; node < night->nodes + night->node_count;
       node++) {
    if (node->drain_failed || node->orders.can_fail || node->orders_at_start.can_fail)
      string_list_add(&nodes, node->name);
    by_order = by_order || node->drain_failed || node->orders.can_fail ||
               (node->orders_at_start.can_fail && node->orders_at_start.can_succeed);
  }
  bool is_one = wording_list_length(&nodes) == 1;
  text_add(text, is_one ? "the drain of " : "the drains of ");
  wording_names(text, &nodes, verdict_names(verdict, DRAINS_NAMED));
  if (by_order)
    text_format(text, " can fail in some orders of %s VMs (%s). You cannot choose that order.",
                is_one ? "its" : "their", obstacle_text(OBSTACLE_MEMORY));
  else
    text_format(text, " can fail (%s), unless load balancing happens to make room before.",
                obstacle_text(OBSTACLE_MEMORY));
  string_list_free(&nodes);
}

void patch_orders_warn_of_drain(const struct patch_night *night, struct verdict *verdict) {
  if (night->failing_order.used == 0)
    return;
  verdict_add(verdict->of_all ? &verdict->notes : &verdict->warnings,
              "A failing order in the drain of %s.", text_get(&night->failing_order));
  if (night->failed_drains == 0)
    verdict_add(&verdict->notes, "The table shows a simulation in which no drain fails.");
}

void patch_orders_doubt_drains(const struct patch_night *night, struct verdict *verdict) {
  for (size_t i = 0; i < night->node_count; i++)
    if (!night->nodes[i].orders.is_proved || !night->nodes[i].orders_at_start.is_proved)
      verdict_doubt(verdict, "a drain may fail in some orders of its VMs: no order that was tried "
                             "fails, but the memory is not proved to be enough");
}

/* --- the search among the orders of the hosts --- */

/* The orders are numbered in the sequence of a dictionary, so 0 is the night's own. */
static void permute(size_t count, size_t number, size_t orders, uint8_t turns[NODES_MAX]) {
  for (size_t i = 0; i < count; i++)
    turns[i] = (uint8_t)i;
  for (size_t i = 0; i < count; i++) {
    orders /= count - i;
    size_t place = i + number / orders;
    uint8_t chosen = turns[place];
    for (; place > i; place--)
      turns[place] = turns[place - 1];
    turns[i] = chosen;
    number %= orders;
  }
}

/* Each host comes first once, with the others in the night's order and in reverse. */
static void rotate(size_t count, size_t number, uint8_t turns[NODES_MAX]) {
  for (size_t i = 0; i < count; i++) {
    size_t turn = (i + number / 2) % count;
    turns[i] = (uint8_t)(number % 2 == 0 ? turn : count - 1 - turn);
  }
}

static size_t count_orders(size_t hosts) {
  size_t orders = 1;
  if (hosts > PERMUTED_HOSTS_MAX)
    return 2 * hosts;
  for (; hosts > 1; hosts--)
    orders *= hosts;
  return orders;
}

/* The reverse order is tried first, because it begins with the paused hosts. */
static void choose_order(size_t hosts, size_t attempt, uint8_t turns[NODES_MAX]) {
  size_t orders = count_orders(hosts);
  if (hosts > PERMUTED_HOSTS_MAX)
    rotate(hosts, attempt, turns);
  else
    permute(hosts, orders - attempt, orders, turns);
}

/* An order that fails must have downtime or a failing drain.  One that works need not end downtime
 * that no drain causes. */
static bool has_other_result(struct sandbox *sandbox, const struct world *ready,
                             const char *commands, const struct patch_night *own,
                             bool *is_harmful) {
  struct patch_night *night = calloc(1, sizeof *night);
  if (night == NULL)
    return sandbox_fail(sandbox, "out of memory");
  bool differs = patch_night_run(sandbox, ready, commands, night);
  if (patch_night_can_fail(own))
    differs = differs && !patch_night_can_fail(night) && night->skipped.items.used == 0 &&
              night->lost_quorum <= own->lost_quorum && night->lost_volumes <= own->lost_volumes;
  else
    differs = differs && (patch_night_can_fail(night) || patch_night_is_harmful(night));
  *is_harmful = patch_night_is_harmful(night);
  patch_night_free(night);
  free(night);
  return differs;
}

static bool host_order_may_matter(const struct patch_night *night) {
  for (size_t i = 0; i < night->node_count; i++)
    if (night->nodes[i].orders_at_start.can_fail)
      return false;
  return !night->turns_are_independent &&
         (!patch_night_is_harmful(night) || patch_orders_lack_memory(night));
}

struct host_orders patch_orders_search(struct sandbox *sandbox, const struct world *ready,
                                       const char *commands, const struct patch_night *night) {
  struct host_orders orders = {.tried = 1};
  struct text reordered = {0};
  uint64_t limit = sandbox->work + HOST_ORDERS_WORK_MAX;
  size_t count = count_orders(night->node_count);
  if (!host_order_may_matter(night))
    return orders;
  for (; !orders.found && orders.tried < count && sandbox->work < limit && !sandbox->failed;
       orders.tried++) {
    choose_order(night->node_count, orders.tried, orders.turns);
    text_clear(&reordered);
    patch_night_reorder(night, commands, orders.turns, &reordered);
    orders.found = reordered.failed ? sandbox_fail(sandbox, "out of memory")
                                    : has_other_result(sandbox, ready, text_get(&reordered), night,
                                                       &orders.is_harmful);
  }
  orders.is_bounded =
      !orders.found && (orders.tried < count || night->node_count > PERMUTED_HOSTS_MAX);
  text_free(&reordered);
  return orders;
}

/* --- the orders of the hosts in the verdict --- */

/* `turns` is NULL for the night's own order. */
static void write_turns(const struct patch_night *night, const uint8_t *turns, struct text *text) {
  for (size_t i = 0; i < night->node_count; i++)
    text_format(text, "%s%s", i == 0 ? "" : ", ", night->nodes[turns == NULL ? i : turns[i]].name);
}

static void note_bound(const struct host_orders *orders, const char *result,
                       struct verdict *verdict) {
  struct text note = {0};
  if (!orders->is_bounded)
    return;
  text_format(&note,
              "Only %zu orders of the hosts were tried, because all of them would take too "
              "long. %s.",
              orders->tried, result);
  wording_add_once(&verdict->notes, text_get(&note));
  text_free(&note);
}

static const char *how_to_order(const struct patch_night *night) {
  return night->is_updating_run ? " (Invoke-CauRun -NodeOrder)" : "";
}

bool patch_orders_caution(const struct host_orders *orders, const struct patch_night *night,
                          const char *option, struct verdict *verdict) {
  struct text works = {0}, fails = {0}, with = {0};
  note_bound(orders, "None of them fails", verdict);
  if (!orders->found)
    return false;
  write_turns(night, NULL, &works);
  write_turns(night, orders->turns, &fails);
  if (option != NULL)
    text_format(&with, " with \"%s\"", option);
  verdict_doubt(verdict, "patching%s works only in some orders of the hosts", text_get(&with));
  verdict_add(&verdict->warnings, "An order of the hosts that works: %s%s. One that %s: %s.",
              text_get(&works), how_to_order(night), orders->is_harmful ? "fails" : "can fail",
              text_get(&fails));
  verdict_action(verdict, ACTION_FIRST, "patch the hosts in the order %s%s", text_get(&works),
                 how_to_order(night));
  text_free(&works);
  text_free(&fails);
  text_free(&with);
  return true;
}

bool patch_orders_advise(const struct host_orders *orders, const struct patch_night *night,
                         struct verdict *verdict) {
  struct text works = {0}, fails = {0};
  note_bound(orders, "None of them works", verdict);
  if (!orders->found)
    return false;
  write_turns(night, orders->turns, &works);
  write_turns(night, NULL, &fails);
  verdict_add(&verdict->warnings, "The hosts were patched in an order that %s: %s.",
              night->failed_drains > 0 ? "fails" : "can fail", text_get(&fails));
  verdict_add(&verdict->advice, "Remedy, %s: every drain succeeds in the order %s%s.",
              verdict_basis(verdict), text_get(&works), how_to_order(night));
  verdict_action(verdict, ACTION_COMMANDS, "patch the hosts in the order %s%s", text_get(&works),
                 how_to_order(night));
  text_free(&works);
  text_free(&fails);
  return true;
}
