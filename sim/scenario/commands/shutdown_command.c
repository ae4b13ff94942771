/* The command "shutdown": shuts a host down or restarts it, while the scenario goes on. */
#include "model/hardware/hardware.h"
#include "model/nodes/host_shutdown.h"
#include "sim/requests/world_hardware.h"
#include "sim/scenario/reading/scenario_wait.h"

#define SECOND UINT64_C(1000000)

struct shutdown {
  uint32_t node;
  bool restarts, waits;
  uint64_t delay, since;
};

/* A node that has no quorum stays in the state Joining, but its host is back. */
static bool is_over(const struct world *world, void *context) {
  const struct shutdown *shutdown = context;
  const struct cluster *cluster = world_view_of_host(world, shutdown->node);
  const struct node *node = cluster_node(cluster, shutdown->node);
  if (!cluster_host(cluster, shutdown->node)->powered)
    return !shutdown->restarts;
  return world_host_booted_at(world, shutdown->node) > shutdown->since &&
         (node->state != NODE_JOINING || node->awaits_quorum);
}

static bool read_options(struct scenario *scenario, const struct words *words,
                         struct shutdown *shutdown) {
  size_t at = 2;
  shutdown->restarts = words_is(words, at, "restart");
  at += shutdown->restarts;
  shutdown->waits = words_is(words, at, "wait");
  at += shutdown->waits;
  if (!shutdown->waits && words_is(words, at, "in")) {
    if (at + 1 == words->count ||
        !quantity_parse(words->word[at + 1].text, QUANTITY_DURATION, &shutdown->delay) ||
        shutdown->delay % SECOND != 0 ||
        !item_accepts(HW_HOST_SHUTDOWN_DELAY, shutdown->delay / SECOND))
      return scenario_expected(scenario, words, at + 1, "whole seconds, at most ten years");
    at += 2;
  }
  return at == words->count ||
         scenario_expected(scenario, words, at,
                           "shutdown HOST [restart] [in DURATION | wait], or shutdown HOST abort");
}

static bool schedule(struct scenario *scenario, const struct word *host,
                     const struct shutdown *shutdown) {
  const struct cluster *cluster = world_view_of_host(scenario->world, shutdown->node);
  if (!cluster_host(cluster, shutdown->node)->powered)
    return scenario_bad(scenario, host->column, "the host '%s' is off", host->text);
  if (host_shutdown_phase(cluster, shutdown->node) != HOST_SHUTDOWN_NONE)
    return scenario_bad(scenario, host->column, "a shutdown of '%s' is already scheduled",
                        host->text);
  if (world_room_for_faults(scenario->world) == 0)
    return scenario_bad(scenario, host->column, "no more faults or shutdowns can be queued");
  uint32_t status =
      world_happens(scenario->world, &(struct event){.kind = EVENT_SHUT_DOWN_HOST,
                                                     .subject = shutdown->node,
                                                     .argument = shutdown->restarts,
                                                     .value = shutdown->delay / SECOND});
  return status == WIN32_SUCCESS || scenario_refused(scenario, host, status);
}

static bool abort_shutdown(struct scenario *scenario, const struct word *host, uint32_t node) {
  struct event event = {.kind = EVENT_ABORT_HOST_SHUTDOWN, .subject = node};
  return world_happens(scenario->world, &event) == WIN32_SUCCESS ||
         scenario_bad(scenario, host->column, "no shutdown of '%s' is waiting for its time",
                      host->text);
}

bool command_shutdown(struct scenario *scenario, const struct words *words) {
  const struct word *host = &words->word[1];
  struct shutdown shutdown = {.since = scenario->started_at};
  bool met = false;
  if (words->count < 2)
    return scenario_expected(scenario, words, 1, "a host's name");
  if (!scenario_find(scenario, host, OBJECT_NODE, &shutdown.node))
    return false;
  if (words->count == 3 && words_is(words, 2, "abort"))
    return abort_shutdown(scenario, host, shutdown.node);
  if (!read_options(scenario, words, &shutdown) ||
      (!scenario->issued && !schedule(scenario, host, &shutdown)))
    return false;
  if (!shutdown.waits)
    return true;
  if (!scenario_wait(scenario, shutdown.since + SECOND * 3600 * SCENARIO_WAIT_MAX_HOURS, is_over,
                     &shutdown, &met))
    return false;
  if (!met)
    text_format(&scenario->output, "%s did not %s within %d h\n", host->text,
                shutdown.restarts ? "return" : "go off", SCENARIO_WAIT_MAX_HOURS);
  return true;
}
