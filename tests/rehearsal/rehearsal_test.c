/* The set-up and the findings of a rehearsal. Scenario lines stand in for the user's command. */
#include "sim/clusapi/simulated_clusapi.h"
#include "sim/scenario/world_line.h"
#include "sim/testing/rehearsal/rehearsal_polling.h"
#include "sim/testing/rehearsal/rehearsal_setup.h"
#include "tests/support/small_limits.h"
#include "tests/support/test.h"
#include <stdio.h>
#include <string.h>

#define HOSTS                                                                                      \
  "host A memory=64GiB\nhost B memory=64GiB\nhost C memory=64GiB\nhost D memory=64GiB\n"           \
  "network LAN bandwidth=10Gbit\nvm SQL on A memory=16GiB\nvm WEB on A memory=2GiB\n"
#define ROLES       "Get-VM SQL,WEB | Add-ClusterVirtualMachineRole\n"
#define SHARE       "Set-ClusterQuorum -FileShareWitness \\\\fs\\w\n"
#define TWO         HOSTS "New-Cluster L -Node A,B\n" SHARE ROLES
#define THREE       HOSTS "New-Cluster L -Node A,B,C\n" SHARE ROLES
#define FOUR        HOSTS "New-Cluster L -Node A,B,C,D\n" SHARE ROLES
#define POOL        THREE "Enable-ClusterS2D\nNew-Volume -FriendlyName Data -Size 100GB\nadvance 5min\n"
#define DRAIN(node) "Suspend-ClusterNode " node " -Drain -Wait\n"
#define PATCH(node)                                                                                \
  DRAIN(node) "shutdown " node " restart\nadvance 10min\nResume-ClusterNode " node "\n"

#define NOTE "note: "

static void run_lines(struct world *world, const char *lines) {
  (void)simulated_clusapi_attach(world);
  for (const char *at = lines; *at != '\0'; at += strcspn(at, "\n") + 1) {
    char line[256];
    struct world_line answer;
    (void)snprintf(line, sizeof line, "%.*s", (int)strcspn(at, "\n"), at);
    world_line_run(world, line, &answer);
    cr_assert(answer.ok, "%s: %s", line, answer.error);
    world_line_free(&answer);
  }
  (void)simulated_clusapi_attach(NULL);
}

static struct world *build(const char *lines) {
  struct world *world = world_create(
      &(struct world_settings){.level = LEVEL_WS2022, .seed = 1, .limits = small_limits});
  cr_assert_not_null(world);
  run_lines(world, lines);
  return world;
}

struct trial {
  const char *cluster, *command;
  const char *expected; /* part of the finding, the reason to skip or a NOTE; "" if there is none */
  enum rehearsal_run run;
  bool fails; /* the command's exit code is not 0 */
};

static void play(const struct trial *trial, const struct world *base, enum rehearsal_run run,
                 const struct rehearsal_judge *healthy, struct rehearsal_judge *judge) {
  struct rehearsal_setup setup;
  cr_assert(rehearsal_set_up(&setup, run, base, healthy));
  if (setup.world != NULL) {
    cr_assert(rehearsal_judge_begin(judge, setup.world, healthy));
    run_lines(setup.world, trial->command);
    rehearsal_judge_end(judge, trial->fails ? COMMAND_FAILED : COMMAND_SUCCEEDED);
    run_lines(setup.world, "advance 20min\n");
    rehearsal_judge_conclude(judge);
  }
  const char *found = text_get(setup.world != NULL ? &judge->finding : &setup.sentence);
  const char *expected = trial->expected;
  if (found[0] == '\0' && (expected[0] == '\0' || strncmp(expected, NOTE, strlen(NOTE)) == 0)) {
    found = text_get(&judge->notes);
    expected += expected[0] != '\0' ? strlen(NOTE) : 0;
  }
  if (run == trial->run)
    cr_expect(expected[0] == '\0' ? found[0] == '\0' : strstr(found, expected) != NULL,
              "%s in the run %s: expected '%s', found '%s'", trial->command,
              rehearsal_run_name(run), trial->expected, found);
  rehearsal_setup_free(&setup);
}

static void try_all(const struct trial *trials, size_t count) {
  for (size_t i = 0; i < count; i++) {
    struct world *base = build(trials[i].cluster);
    struct rehearsal_judge healthy = {0}, judge = {0};
    play(&trials[i], base, REHEARSAL_HEALTHY, NULL, &healthy);
    if (trials[i].run != REHEARSAL_HEALTHY)
      play(&trials[i], base, trials[i].run, &healthy, &judge);
    rehearsal_judge_free(&judge);
    rehearsal_judge_free(&healthy);
    world_destroy(base);
  }
}

Test(rehearsal, finds_each_kind_of_mistake) {
  static const struct trial trials[] = {
      {THREE, "shutdown A restart wait\n", "+0 s  A was restarted while it ran SQL and WEB.",
       REHEARSAL_HEALTHY, false},
      {THREE, "Suspend-ClusterNode A -Drain\nshutdown A in 60s\n",
       "A was shut down while it ran SQL and WEB.", REHEARSAL_HEALTHY, false},
      {THREE, PATCH("A"), "A was restarted while it ran SQL.", REHEARSAL_FULL, false},
      {THREE, PATCH("A"), "The drain of A failed.", REHEARSAL_FULL, false},
      {THREE, PATCH("A"), "A was restarted, and the cluster lost quorum.", REHEARSAL_LAST_VOTE,
       false},
      {TWO, PATCH("A"), "is inferred", REHEARSAL_LAST_VOTE, false},
      {HOSTS "disk 1 size=1GiB\nNew-Cluster L -Node A,B -NoStorage\n"
             "Get-ClusterAvailableDisk | Add-ClusterDisk\nadvance 1min\n"
             "Set-ClusterQuorum -DiskWitness 'Cluster Disk 1'\n" ROLES,
       PATCH("A"), "lost quorum", REHEARSAL_LAST_VOTE, false},
      {TWO, DRAIN("A") "shutdown A restart in 60s\n", "lost quorum", REHEARSAL_LAST_VOTE, true},
      {POOL, "shutdown B restart wait\nshutdown C restart wait\n",
       "C was restarted, and the volume C:\\ClusterStorage\\Data went offline.",
       REHEARSAL_STAYS_OFF, false},
      {TWO, "Suspend-ClusterNode A -Drain -Wait -ForceDrain\n", "SQL was saved", REHEARSAL_FULL,
       false},
      {TWO, DRAIN("A"), "but A is paused and still runs SQL.", REHEARSAL_FULL, false},
      {FOUR, PATCH("B") PATCH("A"), "A was restarted while it ran SQL.", REHEARSAL_FULL, false},
      {TWO, "Stop-VM SQL,WEB -TurnOff\n", "SQL and WEB were turned off, and stay off",
       REHEARSAL_HEALTHY, true},
      {TWO, "Save-VM SQL\n" DRAIN("A") "Start-VM SQL\n", "SQL failed to start again",
       REHEARSAL_FULL, false},
      {TWO, "Stop-ClusterGroup SQL\n" DRAIN("A") "Start-ClusterGroup SQL\n",
       "SQL failed to start again", REHEARSAL_FULL, false},
      {TWO, DRAIN("A") "shutdown A restart\nadvance 30s\nResume-ClusterNode A\n",
       "The resume of A was refused: the node is down", REHEARSAL_HEALTHY, false},
      {POOL, DRAIN("B") "shutdown B\nadvance 5min\n" PATCH("A"),
       "The drain of A was refused: a clustered space", REHEARSAL_HEALTHY, false},
      {THREE, "Invoke-CauRun L -Force -MaxFailedNodes 0\n", "ignored its error",
       REHEARSAL_STAYS_OFF, false},
      {TWO, DRAIN("A") "shutdown A restart in 5min\nResume-ClusterNode A -Failback Immediate\n",
       "A was restarted while it ran SQL and WEB", REHEARSAL_HEALTHY, false},
      /* A delay of up to five minutes is judged at once, and a longer one when it ends. */
      {THREE, "shutdown A restart in 300s\n" DRAIN("A"), "A was restarted while it ran SQL and WEB",
       REHEARSAL_HEALTHY, false},
      {THREE, "shutdown A restart in 301s\n" DRAIN("A") "advance 20min\nResume-ClusterNode A\n", "",
       REHEARSAL_HEALTHY, false},
      {THREE, DRAIN("A") "shutdown A restart\nadvance 10min\n", "but A is Down.",
       REHEARSAL_STAYS_OFF, false},
      {THREE, PATCH("A"), "but A is Down.", REHEARSAL_STAYS_OFF, false},
      {THREE, "Invoke-CauRun L -Force\n", "-MaxFailedNodes 0", REHEARSAL_STAYS_OFF, false}};
  try_all(trials, sizeof trials / sizeof trials[0]);
}

Test(rehearsal, raises_no_false_alarm) {
  static const struct trial trials[] = {
      {THREE, PATCH("A") PATCH("B") PATCH("C"), "", REHEARSAL_HEALTHY, false},
      /* An updating run begins with the node that has the fewest roles. */
      {TWO "vm APP on B memory=16GiB\nAdd-ClusterVirtualMachineRole APP\n",
       "Invoke-CauRun L -Force\n", "", REHEARSAL_FULL, true},
      {THREE, "Invoke-CauRun L -Force\n", "", REHEARSAL_LAST_VOTE, true},
      /* It is meant to leave the node paused, or off. */
      {THREE, DRAIN("A"), "", REHEARSAL_LAST_VOTE, false},
      {THREE, DRAIN("A") "shutdown A\n", "", REHEARSAL_HEALTHY, false},
      {THREE, "shutdown A in 10min\n" DRAIN("A"), "", REHEARSAL_HEALTHY, false},
      /* The crash of C brings a VM to the node whose VMs are shut down. */
      {THREE "vm APP on C memory=1GiB\nAdd-ClusterVirtualMachineRole APP\nSet-ClusterOwnerNode "
             "-Group APP -Owners C,A\n",
       "Suspend-ClusterNode A\nGet-VM -ComputerName A | Stop-VM\nadvance 2min\n",
       NOTE "APP were shut down", REHEARSAL_LAST_VOTE, false},
      /* It tries the resume again. */
      {THREE,
       DRAIN("A") "shutdown A restart\nadvance 30s\nResume-ClusterNode A\nadvance "
                  "10min\nResume-ClusterNode A\n",
       "", REHEARSAL_HEALTHY, false},
      {TWO, "Stop-VM SQL -TurnOff\nStop-Cluster -Force\n", "", REHEARSAL_HEALTHY, false},
      /* It gives up. */
      {TWO, DRAIN("A"), "", REHEARSAL_FULL, true},
      {THREE, PATCH("A"), "", REHEARSAL_STAYS_OFF, true},
      {TWO, "Stop-Cluster -Force\nshutdown A\nshutdown B\n", "", REHEARSAL_HEALTHY, false},
      /* The cluster is still stopping when the drained host goes down. */
      {TWO, DRAIN("A") "Stop-Cluster -Force -Wait 0\nshutdown A\nadvance 10min\n", "",
       REHEARSAL_HEALTHY, false},
      {TWO, "Stop-VM SQL,WEB\nadvance 2min\nshutdown A restart\n",
       NOTE "SQL and WEB were shut down", REHEARSAL_FULL, false},
      {TWO "vm ALONE on A memory=1GiB\n", PATCH("A"), "", REHEARSAL_HEALTHY, false},
      /* The crash of C brings a VM that moves by saving to the node that is drained. */
      {THREE
       "vm LOW on C memory=1GiB\nAdd-ClusterVirtualMachineRole LOW\n"
       "(Get-ClusterGroup LOW).Priority = 1000\nSet-ClusterOwnerNode -Group LOW -Owners C,A\n",
       DRAIN("A"), "", REHEARSAL_LAST_VOTE, false}};
  try_all(trials, sizeof trials / sizeof trials[0]);
}

Test(rehearsal, judges_the_act_and_not_the_luck) {
#define BOTH(a, b)                                                                                 \
  DRAIN(a)                                                                                         \
  DRAIN(b)                                                                                         \
  "shutdown " a " restart\nshutdown " b " restart\nadvance 10min\nResume-ClusterNode " a           \
  "\nResume-ClusterNode " b "\n"
  static const struct trial trials[] = {
      /* Quorum and the volumes hold while a second node is away. */
      {FOUR, PATCH("A") PATCH("B"), "B was restarted while A was down.", REHEARSAL_STAYS_OFF, true},
      {FOUR, PATCH("A"), "A was restarted while D was down.", REHEARSAL_LAST_VOTE, false},
      {FOUR, DRAIN("A") "Stop-ClusterNode A\n", "A was stopped while D was down.",
       REHEARSAL_LAST_VOTE, false},
      {FOUR, DRAIN("A") "shutdown A restart in 20min\n", "while D was down.", REHEARSAL_LAST_VOTE,
       false},
      {THREE, PATCH("A"), "A was restarted while it ran SQL.", REHEARSAL_STUCK, false},
      /* It has tried to resume the first node, so it does not mean to have two away. */
      {FOUR, DRAIN("B") "shutdown B restart\nadvance 30s\nResume-ClusterNode B\n" PATCH("C"),
       "C was restarted while B was down.", REHEARSAL_HEALTHY, true},
      {FOUR,
       DRAIN("B") "shutdown B restart\nadvance 30s\nResume-ClusterNode B\nadvance 10min\n" PATCH(
           "C"),
       "C was restarted while B was still paused.", REHEARSAL_HEALTHY, true},
      {FOUR, DRAIN("B") "shutdown B restart\nResume-ClusterNode B\nshutdown C restart\n",
       "C was restarted while B was going down.\nA node is still Up", REHEARSAL_HEALTHY, true},
      /* Two at a time are meant, but not a third. */
      {FOUR, BOTH("B", "C"), NOTE "together on purpose", REHEARSAL_HEALTHY, false},
      {FOUR, BOTH("B", "C"), NOTE "together on purpose", REHEARSAL_STAYS_OFF, true},
      {FOUR, BOTH("B", "C") PATCH("D"), "D was restarted while B was down.", REHEARSAL_STAYS_OFF,
       true},
      /* These are no findings. */
      {FOUR, DRAIN("B") PATCH("C"), "", REHEARSAL_HEALTHY, false},
      {FOUR "Stop-ClusterNode D\n", PATCH("A"), "", REHEARSAL_HEALTHY, false},
      {FOUR, "Stop-VM SQL,WEB\nadvance 2min\n" PATCH("A"), NOTE "were shut down",
       REHEARSAL_LAST_VOTE, false},
      {FOUR,
       DRAIN("B") "Stop-ClusterNode B\nshutdown B restart\nadvance 10min\nResume-ClusterNode B\n",
       "", REHEARSAL_HEALTHY, false},
      {FOUR, "Invoke-CauRun L -Force\n", NOTE "unless it has -RequireAllNodesOnline",
       REHEARSAL_LAST_VOTE, true},
      {FOUR, "Invoke-CauRun L -Force\n", NOTE "unless it has -MaxFailedNodes 0",
       REHEARSAL_STAYS_OFF, true}};
  try_all(trials, sizeof trials / sizeof trials[0]);
}

Test(rehearsal, finds_a_resume_before_the_restart) {
#define EARLY(how) DRAIN("B") "shutdown B " how "\nResume-ClusterNode B\n"
  static const struct trial trials[] = {
      {THREE, EARLY("restart in 30s"), "B was resumed before its restart", REHEARSAL_HEALTHY,
       false},
      {THREE, EARLY("restart in 30s") "advance 1min\n", "B was resumed before its restart",
       REHEARSAL_HEALTHY, false},
      {THREE "timing host-shutdown=3s\n",
       DRAIN("B") "shutdown B restart\nadvance 2s\nResume-ClusterNode B\n",
       "B was resumed before its restart", REHEARSAL_HEALTHY, false},
      /* The exit code is true. */
      {THREE, EARLY("restart in 30s"), "", REHEARSAL_HEALTHY, true},
      {THREE, EARLY("restart in 30s") "advance 5min\n", "", REHEARSAL_HEALTHY, false},
      {THREE, EARLY("restart in 30s") "shutdown B abort\n", "", REHEARSAL_HEALTHY, false},
      {THREE, EARLY("in 30s"), "", REHEARSAL_HEALTHY, false}};
  try_all(trials, sizeof trials / sizeof trials[0]);
}

Test(rehearsal, judges_paused_nodes_and_the_moves_beside_a_pause) {
#define MOVES(node)                                                                                \
  "Suspend-ClusterNode " node                                                                      \
  "\nMove-ClusterVirtualMachineRole SQL -Node B\nResume-ClusterNode " node "\n"
  static const struct trial trials[] = {
      {FOUR "Suspend-ClusterNode D\n", PATCH("A"), "A was restarted while D was down.",
       REHEARSAL_LAST_VOTE, false},
      {FOUR "Suspend-ClusterNode D\n", PATCH("A"), "", REHEARSAL_HEALTHY, false},
      {THREE, MOVES("A"), "but SQL is on A, not on B.", REHEARSAL_STUCK, false},
      {THREE, MOVES("C"), "but SQL is on A, not on B.", REHEARSAL_STUCK, false},
      {THREE, MOVES("A"), "", REHEARSAL_STUCK, true},
      {THREE, MOVES("A") "Move-ClusterVirtualMachineRole SQL -Node A\n", "", REHEARSAL_HEALTHY,
       false}};
  try_all(trials, sizeof trials / sizeof trials[0]);
}

Test(rehearsal, skips_what_cannot_be_set_up) {
  static const struct trial trials[] = {
      {THREE, DRAIN("B"), "B runs no clustered VM.", REHEARSAL_FULL, false},
      {THREE, DRAIN("B"), "live-migrates no VM", REHEARSAL_STUCK, false},
      {HOSTS "New-Cluster L -Node A,B\n" ROLES, DRAIN("A"), "neither a witness nor a third node",
       REHEARSAL_LAST_VOTE, false},
      {THREE "vm HUGE on C memory=64GiB\nAdd-ClusterVirtualMachineRole HUGE\n"
             "fault memory B taken=1GiB\n",
       DRAIN("A"), "That alone leaves HUGE down.", REHEARSAL_LAST_VOTE, false},
      {THREE, DRAIN("A") "shutdown A restart\nadvance 30s\n", "ends before A is due back",
       REHEARSAL_STAYS_OFF, false},
      {THREE, "Stop-VM SQL -TurnOff\n", "restarts no node", REHEARSAL_LAST_VOTE, false},
      {THREE, DRAIN("A"), "restarts no host", REHEARSAL_STAYS_OFF, false}};
  try_all(trials, sizeof trials / sizeof trials[0]);
}

Test(rehearsal, notes_what_a_script_may_mean) {
  static const struct trial trials[] = {
      {TWO, "Save-VM SQL\n", NOTE "SQL was saved, and stays saved", REHEARSAL_HEALTHY, false},
      {TWO, "Suspend-VM SQL\n", NOTE "SQL was paused", REHEARSAL_HEALTHY, false},
      {TWO "Get-ClusterResource 'Virtual Machine SQL' | Set-ClusterParameter OfflineAction 0\n",
       "Stop-ClusterGroup SQL\n", NOTE "SQL was taken offline", REHEARSAL_HEALTHY, false},
      {TWO,
       "Stop-VM SQL -TurnOff\nRemove-ClusterGroup SQL -RemoveResources -Force\nRemove-VM SQL "
       "-Force\n",
       NOTE "SQL was removed", REHEARSAL_HEALTHY, false},
      {TWO, "Stop-VM SQL -TurnOff\nadvance 7min\nStart-VM SQL -AsJob\n",
       NOTE "SQL was off for 7 min", REHEARSAL_HEALTHY, false},
      {TWO, DRAIN("A") "shutdown A restart\n", NOTE "A was restarted and left paused",
       REHEARSAL_HEALTHY, false},
      {TWO, DRAIN("A") "Resume-ClusterNode A\n", NOTE "The drain of A failed", REHEARSAL_FULL,
       false},
      {POOL, DRAIN("A"), NOTE "The drain of A was refused", REHEARSAL_LAST_VOTE, false}};
  try_all(trials, sizeof trials / sizeof trials[0]);
}

Test(rehearsal, judges_a_takedown_by_what_it_leaves_stopped) {
#define ALL_OFF "advance 5min\nshutdown A\nshutdown B\nadvance 10min\n"
  static const struct trial trials[] = {
      {TWO, "Stop-VM SQL,WEB -Force\n" ALL_OFF, NOTE "lost quorum after its VMs and roles",
       REHEARSAL_HEALTHY, false},
      {TWO "Add-ClusterGenericServiceRole -ServiceName OrderService -Name ORDERS -StaticAddress "
           "10.0.0.60\n",
       "Stop-VM SQL,WEB -Force\n" ALL_OFF, "and the cluster lost quorum", REHEARSAL_HEALTHY, false},
      {THREE,
       "Suspend-ClusterNode A\nMove-ClusterVirtualMachineRole WEB -Node B -MigrationType Quick\n"
       "Move-ClusterVirtualMachineRole SQL -Node B -MigrationType Quick\nadvance 1min\nshutdown A "
       "restart wait\nResume-ClusterNode A\n",
       "SQL failed to start, and was off for ", REHEARSAL_FULL, false}};
  try_all(trials, sizeof trials / sizeof trials[0]);
}

Test(rehearsal, lets_time_pass_for_a_loop_but_not_for_an_inventory) {
  enum { OBJECTS = 20, REQUESTS = 3000 };
  struct polling loop = {0}, inventory = {0};
  uint64_t for_loop = 0, for_inventory = 0;
  for (int i = 0; i < REQUESTS; i++) {
    char line[32];
    (void)snprintf(line, sizeof line, "Get-VHD disk%d.vhdx", i);
    for_inventory += polling_hear(&inventory, line, OBJECTS);
    for_loop += polling_hear(&loop, "Get-ClusterNode", OBJECTS);
  }
  cr_expect_eq(for_inventory, 0);
  cr_expect_gt(for_loop, UINT64_C(3600) * 1000000);
}
