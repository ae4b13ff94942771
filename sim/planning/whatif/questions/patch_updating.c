#include "sim/planning/whatif/questions/patch_updating.h"
#include "model/state/node_set.h"
#include "model/updating/updating_run.h"
#include "sim/planning/whatif/questions/capacity.h"
#include "sim/scenario/language/quantity.h"
#include "sim/scenario/language/quoting.h"
#include <inttypes.h>
#include <string.h>

#define MINUTE UINT64_C(60000000)
#define INVOKE "Invoke-CauRun "
#define ORDER  "-NodeOrder "

void patch_updating_prepare(const char *install, const char *reboot, struct text *commands) {
  text_format(commands, "updates * 1\ntiming install=%s restart=%s\n",
              install != NULL ? install : "0s", reboot);
}

static uint64_t with_fewest_roles(const struct cluster *cluster, uint64_t nodes) {
  uint64_t fewest = 0;
  uint32_t least = UINT32_MAX;
  for (; nodes != 0; nodes &= nodes - 1) {
    uint32_t node = node_set_first(nodes), roles = cluster_node(cluster, node)->groups;
    if (roles <= least)
      fewest = (roles < least ? 0 : fewest) | node_set_of(node);
    least = roles < least ? roles : least;
  }
  return fewest;
}

/* Without -NodeOrder, the IDs of the nodes would decide among equals. */
static void begin_run(const struct cluster *cluster, struct text *commands) {
  uint64_t nodes = capacity_running_nodes(cluster);
  for (const char *before = INVOKE ORDER; nodes != 0; before = ",") {
    uint64_t fewest = with_fewest_roles(cluster, nodes);
    uint32_t node = patch_night_take_next(cluster, &fewest);
    nodes &= ~node_set_of(node);
    text_format(commands, "%s%s", before, AS_NAME(cluster_name(cluster, OBJECT_NODE, node)));
  }
}

/* Returns what follows the name of the cmdlet and the order that begin_run() has written. */
static const char *rest_of_run(const char *commands) {
  const char *rest = commands + strlen(INVOKE) - 1;
  const char *after_order = strstr(rest, " -MaxFailedNodes ");
  return strncmp(rest, " " ORDER, strlen(" " ORDER)) == 0 && after_order != NULL ? after_order
                                                                                 : rest;
}

void patch_updating_rewrite(const struct cluster *cluster, const char *commands,
                            struct text *rewritten) {
  begin_run(cluster, rewritten);
  text_add(rewritten, rest_of_run(commands));
}

void patch_updating_reorder(const struct patch_night *night, const char *commands,
                            const uint8_t turns[NODES_MAX], struct text *reordered) {
  for (size_t i = 0; i < night->node_count; i++)
    text_format(reordered, "%s%s", i == 0 ? INVOKE ORDER : ",",
                AS_NAME(night->nodes[turns[i]].name));
  text_add(reordered, rest_of_run(commands));
}

/* The timeout for a restart begins when the planned time is over. */
void patch_updating_write(const struct cluster *cluster, const char *reboot,
                          struct text *commands) {
  const struct item_definition *timeout = item_definition(HW_RUN_REBOOT_MINUTES);
  uint64_t off = 0;
  (void)quantity_parse(reboot, QUANTITY_DURATION, &off);
  uint64_t minutes = off / MINUTE + timeout->initial;
  begin_run(cluster, commands);
  text_format(commands, " -MaxFailedNodes %" PRIu32 " -RebootTimeoutMinutes %" PRIu64 " -Force\n",
              node_set_count(capacity_nodes(cluster)) - 1,
              minutes < timeout->maximum ? minutes : timeout->maximum);
}

bool patch_updating_is(const char *commands) {
  return strncmp(commands, INVOKE, strlen(INVOKE)) == 0;
}

/* --- following the run --- */

struct follower {
  struct sandbox *sandbox;
  struct patch_night *night;
  uint32_t run;     /* CLUSTER_NONE until it has started */
  uint32_t entry;   /* of the node whose turn it is, or CLUSTER_NONE */
  uint64_t running; /* nodes that were up at the start; the others are no part of the night */
  uint64_t since;   /* of night->phase */
};

static enum patch_phase updating_phase_of(enum updating_phase phase) {
  switch (phase) {
  case UPDATING_INSTALLING:
    return PATCH_INSTALL;
  case UPDATING_SHUTTING_DOWN:
  case UPDATING_BOOTING:
    return PATCH_RESTART;
  case UPDATING_FAILING_BACK:
    return PATCH_FAILBACK;
  case UPDATING_WAITING_FOR_STORAGE:
  case UPDATING_WAITING_FOR_REPAIR:
    return PATCH_RESYNC;
  default:
    return PATCH_DRAIN;
  }
}

static const char *reason_of(enum updating_failure failure) {
  switch (failure) {
  case UPDATE_FAILURE_NONE:
    return "the run does not end within seven days";
  case UPDATE_FAILURE_QUORUM:
    return "a restart would end quorum";
  case UPDATE_FAILURE_INSTALL:
    return "the installation fails";
  case UPDATE_FAILURE_MAINTENANCE:
    return "storage maintenance mode is refused";
  case UPDATE_FAILURE_DRAIN:
    return "the drain is refused";
  default:
    return "the node is down, or does not restart and resume";
  }
}

static void end_turn(struct follower *follower) {
  const struct cluster *cluster = world_cluster(follower->sandbox->world);
  struct patch_night *night = follower->night;
  uint32_t entry = follower->entry;
  follower->entry = CLUSTER_NONE;
  if (entry == CLUSTER_NONE || night->nodes[night->node_count - 1].drain_failed ||
      hardware_number(cluster, entry, HW_RUN_NODE_STATUS) == UPDATE_SUCCEEDED)
    return;
  enum updating_failure failure =
      (enum updating_failure)hardware_number(cluster, entry, HW_RUN_NODE_FAILURE);
  if (failure == UPDATE_FAILURE_STORAGE) {
    patch_night_look_at_drain(cluster, (uint32_t)hardware_number(cluster, entry, HW_RUN_NODE_HOST),
                              true, night);
    return;
  }
  string_list_add(&night->skipped, night->nodes[night->node_count - 1].name);
  if (night->skipped_because == NULL)
    night->skipped_because = reason_of(failure);
}

/* Makes `entry` the last node of the night, unless its host was down at the start. */
static void begin_turn(struct follower *follower, uint32_t entry) {
  const struct cluster *cluster = world_cluster(follower->sandbox->world);
  struct patch_night *night = follower->night;
  uint32_t node = (uint32_t)hardware_number(cluster, entry, HW_RUN_NODE_HOST);
  if (!node_set_has(follower->running, node))
    return;
  follower->running &= ~node_set_of(node);
  follower->entry = entry;
  patch_night_begin_turn(follower->sandbox, node, night);
}

/* Only the last attempt counts, because a drain can succeed when it is tried again. */
static void look_at_drain(const struct follower *follower) {
  const struct cluster *cluster = world_cluster(follower->sandbox->world);
  struct patch_night *night = follower->night;
  uint32_t node = (uint32_t)hardware_number(cluster, follower->entry, HW_RUN_NODE_HOST);
  if (!night->nodes[night->node_count - 1].drain_failed &&
      cluster_node(cluster, node)->drain == DRAIN_FAILED &&
      hardware_number(cluster, follower->run, HW_RUN_PHASE) == UPDATING_DRAINING &&
      hardware_number(cluster, follower->entry, HW_RUN_NODE_RETRIES) ==
          hardware_number(cluster, follower->run, HW_RUN_MAX_RETRIES))
    patch_night_look_at_drain(cluster, node, false, night);
}

static void follow(void *context) {
  struct follower *follower = context;
  const struct cluster *cluster = world_cluster(follower->sandbox->world);
  struct patch_night *night = follower->night;
  uint64_t now = world_now(follower->sandbox->world);
  if (follower->entry != CLUSTER_NONE)
    night->nodes[night->node_count - 1].lasted[night->phase] += now - follower->since;
  follower->since = now;
  if (updating_run_active(cluster) == CLUSTER_NONE)
    return;
  follower->run = updating_run_active(cluster);
  uint32_t entry = updating_run_node(
      cluster, follower->run, (uint32_t)hardware_number(cluster, follower->run, HW_RUN_TURN));
  if (entry != follower->entry) {
    end_turn(follower);
    if (entry != CLUSTER_NONE)
      begin_turn(follower, entry);
  }
  night->phase =
      updating_phase_of((enum updating_phase)hardware_number(cluster, follower->run, HW_RUN_PHASE));
  if (follower->entry != CLUSTER_NONE)
    look_at_drain(follower);
}

bool patch_updating_run(struct sandbox *sandbox, const char *commands, struct patch_night *night) {
  const struct cluster *cluster = world_cluster(sandbox->world);
  struct follower follower = {.sandbox = sandbox,
                              .night = night,
                              .run = CLUSTER_NONE,
                              .entry = CLUSTER_NONE,
                              .running = capacity_running_nodes(cluster)};
  uint32_t runs = updating_run_count(cluster);
  sandbox->on_step = follow;
  sandbox->step_context = &follower;
  (void)sandbox_run(sandbox, commands); /* a run with failed nodes ends with an error */
  sandbox->on_step = NULL;
  sandbox->step_context = NULL;
  cluster = world_cluster(sandbox->world);
  if (sandbox->failed || updating_run_count(cluster) != runs + 1)
    return sandbox_fail(sandbox, sandbox->error);
  end_turn(&follower);
  uint32_t run = updating_run_by_number(cluster, runs + 1), entry = CLUSTER_NONE;
  for (uint32_t place = 0; (entry = updating_run_node(cluster, run, place)) != CLUSTER_NONE;
       place++) {
    begin_turn(&follower, entry); /* the nodes whose turn took no time, or never came */
    end_turn(&follower);
  }
  return true;
}
