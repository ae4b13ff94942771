/* The command "reboot": shuts a host down cleanly and starts it again. */
#include "model/nodes/host_service.h"
#include "model/nodes/node_drain.h"
#include "model/step.h"
#include "sim/requests/world_hardware.h"
#include "sim/scenario/reading/scenario_wait.h"

#define STEP_MAX (SCENARIO_WAIT_MAX_HOURS * UINT64_C(3600000000))

struct host_wait {
  uint32_t node;
};

static bool has_stopped(const struct world *world, void *context) {
  const struct host_wait *wait = context;
  const struct cluster *cluster = world_view_of_host(world, wait->node);
  enum node_state state = cluster_node(cluster, wait->node)->state;
  return state == NODE_DOWN || state == NODE_NONE;
}

static bool vms_have_stopped(const struct world *world, void *context) {
  const struct host_wait *wait = context;
  return !world_stop_actions_run(world, wait->node);
}

static bool has_returned(const struct world *world, void *context) {
  const struct host_wait *wait = context;
  const struct cluster *cluster = world_view_of_host(world, wait->node);
  enum node_state state = cluster_node(cluster, wait->node)->state;
  bool joins = host_service_start_type(cluster, wait->node) == SERVICE_START_AUTOMATIC;
  return cluster_host(cluster, wait->node)->powered &&
         (!joins || (state != NODE_DOWN && state != NODE_JOINING));
}

/* The bookmark "reboot" has the stage, so that a run that was stopped continues in it.  The
 * databases of 0.3.0 have the first two numbers. */
enum stage { SERVICE_STOPS, HOST_RETURNS, VMS_STOP };

/* When the stage began.  `continues`: the run was stopped in it, and its deadline must not move.
 * The bookmark is that time plus 1; it is 0 in the databases of 0.3.0. */
static uint64_t begin_stage(struct world *world, enum stage stage, bool continues) {
  uint64_t now = world_now(world), kept = (uint64_t)world_bookmark(world, "reboot-began");
  if (continues && kept > 0 && kept - 1 <= now)
    return kept - 1;
  world_set_bookmark(world, "reboot", stage);
  world_set_bookmark(world, "reboot-began", (int64_t)now + 1);
  return now;
}

static bool wait_for(struct scenario *scenario, const struct word *host, struct host_wait *wait,
                     enum stage stage, bool continues, uint64_t longest) {
  static const struct {
    world_condition *condition;
    const char *failure;
  } stages[] = {[SERVICE_STOPS] = {has_stopped, "did not stop"},
                [VMS_STOP] = {vms_have_stopped, "did not stop its VMs"},
                [HOST_RETURNS] = {has_returned, "did not return"}};
  bool met = false;
  uint64_t deadline = begin_stage(scenario->world, stage, continues) + longest;
  if (!scenario_wait(scenario, deadline, stages[stage].condition, wait, &met))
    return false;
  if (!met)
    text_format(&scenario->output, "%s %s within %llu h\n", host->text, stages[stage].failure,
                (unsigned long long)(longest / UINT64_C(3600000000)));
  return true;
}

/* Runs the stages from `first` on. */
static bool restart(struct scenario *scenario, const struct word *host, struct host_wait *wait,
                    enum stage first, uint64_t lasts) {
  bool continues = scenario->issued;
  if (first == SERVICE_STOPS) {
    if (!wait_for(scenario, host, wait, SERVICE_STOPS, continues, STEP_MAX))
      return false;
    if (!has_stopped(scenario->world, wait))
      return true;
    world_begin_stop_actions(scenario->world, wait->node);
  }
  if (first != HOST_RETURNS) {
    if (!vms_have_stopped(scenario->world, wait) &&
        !wait_for(scenario, host, wait, VMS_STOP, first == VMS_STOP, STEP_MAX))
      return false;
    uint32_t status = world_happens_again(
        scenario->world, &(struct event){.kind = EVENT_HOST_CRASHED, .subject = wait->node},
        &(struct world_recurrence){.lasts = lasts});
    scenario->was_impossible = status != WIN32_SUCCESS;
    if (scenario->was_impossible)
      return scenario_refused(scenario, host, status);
    world_note_orderly_shutdown(scenario->world, wait->node);
  }
  return wait_for(scenario, host, wait, HOST_RETURNS, first == HOST_RETURNS, lasts + STEP_MAX);
}

bool command_reboot(struct scenario *scenario, const struct words *words) {
  struct host_wait wait = {0};
  uint64_t lasts = 0;
  bool taken = false;
  if (words->count != 3)
    return scenario_expected(scenario, words, words->count < 3 ? words->count : 3,
                             "reboot HOST for=DURATION");
  if (!scenario_find(scenario, &words->word[1], OBJECT_NODE, &wait.node) ||
      !scenario_quantity(scenario, &words->word[2], "for", QUANTITY_DURATION, &lasts, &taken))
    return false;
  if (!taken || lasts == 0)
    return scenario_expected(scenario, words, 2, "for=DURATION, above 0");
  const struct cluster *cluster = world_view_of_host(scenario->world, wait.node);
  const struct host *host = cluster_host(cluster, wait.node);
  scenario->was_impossible = !scenario->issued && !host->powered;
  if (scenario->was_impossible)
    return scenario_bad(scenario, words->word[1].column, "the host '%s' is off",
                        words->word[1].text);
  if (!scenario->issued && !has_stopped(scenario->world, &wait)) {
    uint32_t status = world_happens(
        scenario->world,
        &(struct event){.kind = EVENT_STOP_NODE, .subject = wait.node, .value = STOP_AT_ANY_COST});
    scenario->was_impossible = status != WIN32_SUCCESS && status != WIN32_IO_PENDING;
    if (scenario->was_impossible)
      return scenario_refused(scenario, &words->word[1], status);
  }
  int64_t stage = scenario->issued ? world_bookmark(scenario->world, "reboot") : SERVICE_STOPS;
  return restart(scenario, &words->word[1], &wait,
                 stage == HOST_RETURNS || stage == VMS_STOP ? (enum stage)stage : SERVICE_STOPS,
                 lasts);
}
