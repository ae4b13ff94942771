#include "sim/planning/whatif/questions/patch_remedy.h"
#include "model/state/node_set.h"
#include "sim/planning/whatif/questions/capacity.h"
#include "sim/planning/whatif/questions/changes.h"
#include "sim/planning/whatif/questions/patch_night.h"
#include "sim/planning/whatif/questions/patch_updating.h"
#include "sim/planning/whatif/questions/remedy.h"
#include "sim/planning/whatif/questions/trouble.h"
#include <stdio.h>
#include <stdlib.h>

enum { HOSTS_TRIED = 4 };

struct patch_case {
  struct inquiry *inquiry;
  struct text layout; /* from the user's cluster to the arm's */
  struct text trial;
  struct world *ready;
  struct text moves; /* that make the cluster N+1 */
  size_t move_count;
};

static bool drains_succeed(struct sandbox *sandbox, const struct world *ready, const char *trial) {
  struct patch_night *night = calloc(1, sizeof *night);
  if (night == NULL)
    return sandbox_fail(sandbox, "out of memory");
  bool succeed = patch_night_run(sandbox, ready, trial, night) && !patch_night_can_fail(night);
  patch_night_free(night);
  free(night);
  return succeed;
}

static bool drains_later(const struct idle_day *day, const struct world *world, struct text *harm) {
  (void)harm; /* only a caution prints it */
  return drains_succeed(day->sandbox, world, day->question);
}

/* Added hosts take their turns before those that are paused. */
static void write_night(const struct patch_case *problem, const struct cluster *cluster,
                        struct text *commands) {
  const struct cluster *before = world_cluster(problem->ready);
  const char *trial = text_get(&problem->trial);
  if (patch_updating_is(trial)) {
    patch_updating_rewrite(cluster, trial, commands);
    return;
  }
  bool ends_with_trial = capacity_running_nodes(before) != capacity_open_nodes(before);
  text_add(commands, ends_with_trial ? "" : trial);
  patch_night_write(cluster, capacity_nodes(cluster) & ~capacity_nodes(before), NULL,
                    PATCH_DEFAULT_REBOOT, NULL, commands);
  text_add(commands, ends_with_trial ? trial : "");
}

/* Tries so many more hosts, or for 0 the moves. */
static bool helps(const struct patch_case *problem, int hosts) {
  struct sandbox *sandbox = &problem->inquiry->sandbox;
  const struct cluster *before = world_cluster(problem->ready);
  struct text commands = {0};
  text_format(&commands, "%s%s", hosts == 0 ? text_get(&problem->moves) : "",
              text_get(&problem->layout));
  changes_write_hosts(before, hosts, &commands);
  text_add(&commands, hosts > 0 ? CHANGES_SETTLE : "");
  struct world *ready = sandbox_derive(sandbox, problem->inquiry->base, text_get(&commands));
  text_clear(&commands);
  if (ready != NULL) /* the advice to start these VMs comes first */
    trouble_write_starts(world_cluster(ready), &commands);
  if (commands.used > 0) {
    struct world *started = sandbox_derive(sandbox, ready, text_get(&commands));
    world_destroy(ready);
    ready = started;
    text_clear(&commands);
  }
  if (ready != NULL)
    write_night(problem, world_cluster(ready), &commands);
  bool result = ready != NULL && capacity_of_stranded_vms(world_cluster(ready)).vms == 0 &&
                drains_succeed(sandbox, ready, text_get(&commands));
  world_destroy(ready);
  text_free(&commands);
  return result;
}

static void find_moves(struct patch_case *problem) {
  struct loss_sets sets;
  loss_sets_any(&sets, world_cluster(problem->ready), 1);
  problem->move_count = remedy_find_migrations(
      &(struct remedy_case){&problem->inquiry->sandbox, problem->inquiry->base,
                            text_get(&problem->layout), &sets, NULL},
      false, &problem->moves);
}

static bool find_change(struct patch_case *problem, int *hosts) {
  if (!problem->inquiry->verdict->placement_made_up)
    find_moves(problem);
  for (*hosts = problem->move_count > 0 ? 0 : 1; *hosts <= HOSTS_TRIED; ++*hosts)
    if (helps(problem, *hosts))
      return true;
  return false;
}

static void note_size(const struct cluster *cluster, struct verdict *verdict) {
  uint32_t like = capacity_largest_node(cluster, capacity_nodes(cluster));
  bool differ = false;
  for (uint64_t rest = capacity_nodes(cluster); rest != 0; rest &= rest - 1)
    differ = differ || cluster_host(cluster, node_set_first(rest))->memory !=
                           cluster_host(cluster, like)->memory;
  if (differ)
    verdict_add(&verdict->hints,
                "Added hosts are like %s; --hosts with --host-memory tries another size.",
                cluster_name(cluster, OBJECT_NODE, like));
}

static void say_change(const struct patch_case *problem, int hosts) {
  struct inquiry *inquiry = problem->inquiry;
  struct verdict *verdict = inquiry->verdict;
  struct phrase change = hosts > 0 ? wording_count((uint64_t)hosts, "more host")
                                   : wording_count(problem->move_count, "live migration");
  uint32_t asked = node_set_count(capacity_nodes(world_cluster(problem->ready)));
  char in_all[32] = ""; /* "more" counts from the hosts of --hosts, which a reader may not expect */
  if (asked != node_set_count(capacity_nodes(world_cluster(inquiry->base))))
    (void)snprintf(in_all, sizeof in_all, ", %d in all", (int)asked + hosts);
  verdict_add(&verdict->advice, "Remedy, %s: every drain succeeds with %s%s.",
              verdict_basis(verdict), change.text, hosts > 0 ? in_all : " beforehand");
  if (hosts > 0) {
    note_size(world_cluster(problem->ready), verdict);
    verdict_action(verdict, ACTION_HOSTS, "plan for %s", change.text);
    return;
  }
  verdict_action(verdict, ACTION_COMMANDS, "make %s beforehand", change.text);
  remedy_say_migrations(&inquiry->sandbox, inquiry->base, text_get(&problem->moves), verdict);
  idle_day_advise(&(struct idle_day){&inquiry->sandbox, inquiry->base, text_get(&problem->moves),
                                     text_get(&problem->layout), drains_later,
                                     text_get(&problem->trial)},
                  verdict);
}

void patch_remedy_advise(struct inquiry *inquiry, size_t arm) {
  const struct study *study = inquiry->study;
  struct patch_case problem = {.inquiry = inquiry};
  int hosts = 0;
  text_add(&problem.layout, text_get(&inquiry->preparation));
  inquiry_commands(study, study->arms[arm].layout, &problem.layout);
  inquiry_commands(study, study->arms[arm].trial, &problem.trial);
  problem.ready = sandbox_derive(&inquiry->sandbox, inquiry->base, text_get(&problem.layout));
  if (problem.ready != NULL && find_change(&problem, &hosts)) {
    say_change(&problem, hosts);
  } else {
    verdict_add(
        &inquiry->verdict->advice, "No remedy was found, even with %d more hosts.%s", HOSTS_TRIED,
        study_has_doubt(study, DOUBT_MIGRATION) ? " First make sure that every VM can live-migrate."
                                                : "");
    verdict_add(&inquiry->verdict->hints, "--size finds the number of hosts that are needed.");
  }
  world_destroy(problem.ready);
  text_free(&problem.layout);
  text_free(&problem.trial);
  text_free(&problem.moves);
}
