#include "sim/planning/whatif/questions/patch_night.h"
#include "model/groups/group.h"
#include "model/state/node_set.h"
#include "model/storage/pool_health.h"
#include "sim/planning/whatif/questions/capacity.h"
#include "sim/planning/whatif/questions/obstacle.h"
#include "sim/planning/whatif/questions/patch_updating.h"
#include "sim/planning/whatif/questions/spaces_direct.h"
#include "sim/planning/whatif/wording.h"
#include "sim/requests/world_differences.h"
#include "sim/scenario/commands/guest_load.h"
#include "sim/scenario/language/default_pool.h"
#include "sim/scenario/language/quoting.h"
#include "sim/scenario/language/words.h"
#include <stdio.h>
#include <string.h>

uint32_t patch_night_take_next(const struct cluster *cluster, uint64_t *nodes) {
  uint64_t open = *nodes & capacity_open_nodes(cluster);
  uint64_t candidates = open != 0 ? open : *nodes;
  uint32_t node = wording_take_first_host(cluster, &candidates);
  *nodes &= ~node_set_of(node);
  return node;
}

void patch_night_write(const struct cluster *cluster, uint64_t nodes, const char *install,
                       const char *reboot, const char *resync, struct text *commands) {
  bool has_pool = spaces_direct_is_used(cluster);
  bool by_hand = has_pool && cluster->level < LEVEL_WS2022; /* later, the drain does it */
  while (nodes != 0) {
    uint32_t index = patch_night_take_next(cluster, &nodes);
    const char *node = cluster_name(cluster, OBJECT_NODE, index);
    const char *name = AS_NAME(node);
    text_format(commands, "Suspend-ClusterNode -Name %s -Drain -Wait\n", name);
    if (install != NULL)
      text_format(commands, "advance %s\n", install);
    if (by_hand)
      text_format(commands, POOL_ENTER_MAINTENANCE "\n", AS_STRING(node));
    text_format(commands, "reboot %s for=%s\n", name, reboot);
    if (by_hand)
      text_format(commands, POOL_LEAVE_MAINTENANCE "\n", AS_STRING(node));
    if (!capacity_takes_vms(cluster, index)) { /* a pause survives the restart */
      text_add(commands, "await quiet within 12h\n");
      continue;
    }
    text_format(commands,
                "Resume-ClusterNode -Name %s -Failback Immediate\nawait quiet within 12h\n%s", name,
                has_pool ? SPACES_DIRECT_AWAIT_REPAIR : "");
    if (resync != NULL)
      text_format(commands, "advance %s\n", resync);
  }
}

/* A turn begins with its drain, which a user's own study may spell in another way. */
static bool begins_turn(const char *commands) {
  char line[WORDS_TEXT_MAX];
  struct words words;
  (void)snprintf(line, sizeof line, "%.*s", (int)strcspn(commands, "\n"), commands);
  return words_begin(line, "Suspend-ClusterNode", &words);
}

void patch_night_reorder(const struct patch_night *night, const char *commands,
                         const uint8_t turns[NODES_MAX], struct text *reordered) {
  const char *begins[NODES_MAX + 1] = {0};
  size_t count = 0;
  if (night->is_updating_run) {
    patch_updating_reorder(night, commands, turns, reordered);
    return;
  }
  while (*commands != '\0') {
    if (count < NODES_MAX && begins_turn(commands))
      begins[count++] = commands;
    commands += strcspn(commands, "\n");
    commands += *commands == '\n';
  }
  assert(count == night->node_count);
  begins[count] = commands;
  for (size_t i = 0; i < count; i++)
    text_add_n(reordered, begins[turns[i]], (size_t)(begins[turns[i] + 1] - begins[turns[i]]));
}

/* Returns true if every VM is where it was at the start. */
static bool look_at_placement(const struct cluster *cluster, struct patch_night *night) {
  const struct cluster *start = world_cluster(night->ready);
  bool is_same = true;
  for (uint32_t i = 0; is_same && i < start->count[OBJECT_VM]; i++)
    is_same = cluster_vm(cluster, i)->host == cluster_vm(start, i)->host;
  if (!is_same && night->failed_drains == 0)
    night->turns_are_independent = false;
  return is_same;
}

void patch_night_begin_turn(struct sandbox *sandbox, uint32_t node, struct patch_night *night) {
  const struct cluster *cluster = world_cluster(sandbox->world);
  assert(night->node_count < NODES_MAX);
  struct patched_node *patched = &night->nodes[night->node_count++];
  (void)snprintf(patched->name, sizeof patched->name, "%s",
                 cluster_name(cluster, OBJECT_NODE, node));
  patched->orders_at_start =
      drain_orders_judge(sandbox, world_cluster(night->ready), node, &night->failing_order);
  patched->orders = look_at_placement(cluster, night)
                        ? patched->orders_at_start
                        : drain_orders_judge(sandbox, cluster, node, &night->failing_order);
}

void patch_night_look_at_drain(const struct cluster *cluster, uint32_t node, bool degraded,
                               struct patch_night *night) {
  struct patched_node *patched = &night->nodes[night->node_count - 1];
  patched->drain_failed = degraded;
  if (degraded)
    string_list_add(&night->degraded, patched->name);
  for (uint32_t i = cluster->core_groups; !degraded && i < cluster->count[OBJECT_GROUP]; i++) {
    if (cluster_group(cluster, i)->deleted || cluster_group(cluster, i)->owner != node)
      continue;
    uint32_t vm = group_machine(cluster, i);
    unsigned obstacle =
        vm == CLUSTER_NONE ? OBSTACLE_POLICY : obstacle_everywhere(cluster, vm, MOVE_KIND_LIVE);
    bool is_over = obstacle == OBSTACLE_POLICY;
    if (is_over && vm != CLUSTER_NONE && cluster_vm(cluster, vm)->migration.cause != 0)
      obstacle = cluster_vm(cluster, vm)->migration.cause;
    if (night->obstacle == OBSTACLE_NONE || night->obstacle == OBSTACLE_POLICY ||
        (night->obstacle == OBSTACLE_MEMORY && obstacle != OBSTACLE_POLICY))
      night->obstacle = obstacle;
    wording_add_once(is_over ? &night->delayed : &night->stuck,
                     cluster_name(cluster, OBJECT_GROUP, i));
    patched->drain_failed = true;
  }
  if (patched->drain_failed) {
    night->failed_drains++;
    string_list_add(&night->undrained, patched->name);
  }
}

static enum patch_phase phase_of(const struct words *words) {
  if (words_is(words, 0, "await") && words_is(words, 1, "repaired"))
    return PATCH_RESYNC;
  if (words_is(words, 0, "Get-StorageFaultDomain"))
    return PATCH_RESTART;
  return words_is(words, 0, "Suspend-ClusterNode")                                 ? PATCH_DRAIN
         : words_is(words, 0, "reboot")                                            ? PATCH_RESTART
         : words_is(words, 0, "advance")                                           ? PATCH_RESYNC
         : words_is(words, 0, "Resume-ClusterNode") || words_is(words, 0, "await") ? PATCH_FAILBACK
                                                                                   : PATCH_PHASES;
}

static bool run_step(struct sandbox *sandbox, const char *line, struct patch_night *night) {
  struct words words;
  size_t column = 0;
  uint32_t node = CLUSTER_NONE;
  enum patch_phase phase =
      words_split(line, &words, &column) == NULL ? phase_of(&words) : PATCH_PHASES;
  if (phase == PATCH_RESYNC && night->phase == PATCH_DRAIN) /* both are a wait */
    phase = PATCH_INSTALL;
  night->phase = phase;
  if (phase == PATCH_DRAIN) {
    if (words_is(&words, 1, "-Name") && words.count > 2)
      node = cluster_find(world_cluster(sandbox->world), OBJECT_NODE, words.word[2].text);
    if (node == CLUSTER_NONE || night->node_count == NODES_MAX)
      return false;
    patch_night_begin_turn(sandbox, node, night);
  }
  if (phase == PATCH_PHASES || night->node_count == 0)
    return false;
  bool degraded = !pool_volumes_are_healthy(world_cluster(sandbox->world));
  uint64_t began = world_now(sandbox->world), drained = sandbox->watch.outcome.drained;
  bool refused = !sandbox_run(sandbox, line); /* as in a trial, the procedure continues */
  uint64_t *lasted = night->nodes[night->node_count - 1].lasted;
  uint64_t all = world_now(sandbox->world) - began;
  uint64_t forced = phase == PATCH_RESTART ? sandbox->watch.outcome.drained - drained : 0;
  forced = forced < all ? forced : all;
  lasted[PATCH_DRAIN] += forced;
  lasted[phase] += all - forced;
  if (phase == PATCH_DRAIN)
    patch_night_look_at_drain(world_cluster(sandbox->world), node, refused && degraded, night);
  if (refused && words_is(&words, 0, "reboot")) {
    string_list_add(&night->skipped, night->nodes[night->node_count - 1].name);
    night->skipped_because = "a fault prevents the restart";
  }
  return !sandbox->failed;
}

/* Returns the VM's longest blackout if that counts as downtime, and otherwise 0. */
static uint64_t look_at_blackouts(const struct sandbox *sandbox, uint32_t vm,
                                  struct patch_night *night) {
  uint64_t blackout = sandbox->watch.machines[vm].worst_blackout;
  if (blackout <= HARMLESS_BLACKOUT)
    return 0;
  bool is_assumed = guest_load_is_assumed(sandbox->scenario, vm);
  uint64_t *longest = is_assumed ? &night->assumed_blackout : &night->long_blackout;
  *longest = blackout > *longest ? blackout : *longest;
  return is_assumed ? 0 : blackout;
}

static void look_at_vms(const struct sandbox *sandbox, struct patch_night *night) {
  const struct cluster *cluster = world_cluster(sandbox->world);
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    const char *name = cluster_name(cluster, OBJECT_VM, i);
    bool left_down = sandbox->watch.machines[i].unplaced;
    uint64_t blackout = look_at_blackouts(sandbox, i, night);
    uint64_t longest = sandbox->downtime[i] > blackout ? sandbox->downtime[i] : blackout;
    if (!left_down && longest == 0)
      continue;
    night->only_blacked_out += !left_down && sandbox->downtime[i] == 0;
    string_list_add(&night->down, name);
    if (left_down)
      string_list_add(&night->left_down, name);
    if (cluster_vm(cluster, i)->group == CLUSTER_NONE)
      string_list_add(&night->unclustered, name);
    night->longest = longest > night->longest ? longest : night->longest;
  }
}

bool patch_night_run(struct sandbox *sandbox, const struct world *ready, const char *commands,
                     struct patch_night *night) {
  struct text line = {0};
  bool ok = sandbox_begin(sandbox, ready);
  uint32_t lacked_multichannel = world_lacked_multichannel(sandbox->world);
  memset(night, 0, sizeof *night);
  night->ready = ready;
  night->turns_are_independent =
      capacity_running_nodes(world_cluster(ready)) == capacity_open_nodes(world_cluster(ready));
  night->is_updating_run = patch_updating_is(commands);
  if (ok && night->is_updating_run)
    ok = patch_updating_run(sandbox, commands, night);
  while (ok && !night->is_updating_run && *commands != '\0') {
    size_t length = strcspn(commands, "\n");
    text_clear(&line);
    text_add_n(&line, commands, length);
    commands += length + (commands[length] == '\n');
    ok = run_step(sandbox, text_get(&line), night);
  }
  text_free(&line);
  if (!ok || night->node_count == 0)
    return false;
  outage_watch_end(&sandbox->watch);
  night->outcome = sandbox->watch.outcome;
  night->lost_quorum = sandbox->lost_quorum;
  night->lost_volumes = sandbox->watch.lost_volumes > 0;
  night->lacks_multichannel = world_lacked_multichannel(sandbox->world) != lacked_multichannel;
  look_at_vms(sandbox, night);
  (void)look_at_placement(world_cluster(sandbox->world), night);
  for (const char *name = NULL; (name = string_list_next(&night->delayed, name)) != NULL;)
    wording_add_once(&night->stuck, name); /* the real causes come first */
  return true;
}

void patch_night_free(struct patch_night *night) {
  string_list_free(&night->undrained);
  string_list_free(&night->degraded);
  string_list_free(&night->skipped);
  string_list_free(&night->stuck);
  string_list_free(&night->delayed);
  string_list_free(&night->down);
  string_list_free(&night->left_down);
  string_list_free(&night->unclustered);
  text_free(&night->failing_order);
}

bool patch_night_can_fail(const struct patch_night *night) {
  return night->failed_drains > 0 || night->failing_order.used > 0;
}

bool patch_night_is_harmful(const struct patch_night *night) {
  return night->failed_drains > 0 || night->lost_quorum || night->lost_volumes ||
         night->skipped.items.used > 0 || night->down.items.used > 0;
}

uint64_t patch_night_migrating(const struct patch_night *night) {
  uint64_t sum = 0;
  for (size_t i = 0; i < night->node_count; i++)
    sum += night->nodes[i].lasted[PATCH_DRAIN] + night->nodes[i].lasted[PATCH_FAILBACK];
  return sum;
}

uint64_t patch_night_mean_drain(const struct patch_night *night) {
  uint64_t sum = 0, count = 0;
  for (size_t i = 0; i < night->node_count; i++) {
    sum += night->nodes[i].lasted[PATCH_DRAIN];
    count += night->nodes[i].lasted[PATCH_DRAIN] > 0;
  }
  return count == 0 ? 0 : sum / count;
}
