/* The reports on 200 seeded clusters near their limit.  The sample is a twentieth of them. */
#include "model/placement/host_usage.h"
#include "sim/planning/planner/question_overview.h"
#include "tests/support/sample.h"
#include "tests/support/test.h"
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
  CLUSTERS = 200,
  PARTS = 20,
  GROWTH_STEPS = 5,
  HOST_GIB = 128,
  RESERVE = 4,
  HOST_PROCESSORS = 16,
  NEW_VM_GIB = 8
};

static const char *const paths[] = {WSFCSIM_WORK "/report-vms.csv",
                                    WSFCSIM_WORK "/report-hosts.csv"};

/* What the test knows about a cluster without asking the product.  Memory is in GiB. */
struct sums {
  uint64_t random;
  unsigned hosts, host_memory; /* for VMs */
  double demand, processors;   /* of the VMs that count; only the demand has the growth */
  double max_load, ratio;
  bool vmware; /* then hosts can be overcommitted, and there are an agent and a standalone VM */
  unsigned running, running_demand; /* today */
  unsigned most, largest;           /* the memory that all VMs, and one of them, can occupy */
};

static unsigned draw(struct sums *sums, unsigned below) {
  sums->random = sums->random * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
  return (unsigned)(sums->random >> 33) % below;
}

static void write_file(const char *path, struct text *text) {
  FILE *file = fopen(path, "wb");
  cr_assert(file != NULL && fputs(text_get(text), file) >= 0 && fclose(file) == 0, "%s", path);
  text_clear(text);
}

/* Half of the VMs have Dynamic Memory.  Their demand is unknown, or from half to 110 % of what is
 * assigned. */
static void write_lists(struct sums *sums, double wanted, bool include_off) {
  static const unsigned sizes[] = {8, 8, 12, 16, 16, 24, 32, 48};
  unsigned assigned[NODES_MAX] = {0};
  struct text text = {0};
  text_add(
      &text,
      "VM,Host,State,CPUs,Dynamic,MemoryStartupGB,MemoryAssignedGB,MemoryDemandGB,Hypervisor\n");
  if (sums->vmware)
    text_add(
        &text,
        "vCLS-1,H0,Running,1,False,0.125,0.125,0,VMware\nALONE,S,Running,1,False,20,20,0,VMware\n");
  for (unsigned vm = 0; vm < 40 && sums->demand < wanted; vm++) {
    unsigned host = draw(sums, sums->hosts), size = sizes[draw(sums, 8)],
             processors = 1U << draw(sums, 4);
    bool off = draw(sums, 8) == 0, dynamic = !off && draw(sums, 2) == 0 && !sums->vmware;
    unsigned demand = dynamic && draw(sums, 4) > 0 ? size * (50 + draw(sums, 61)) / 100 : 0;
    if (!off && !sums->vmware && assigned[host] + size > HOST_GIB - RESERVE)
      continue;
    assigned[host] += off ? 0 : size;
    sums->running += !off;
    sums->running_demand += off ? 0 : demand > 0 ? demand : size;
    unsigned most = off && !include_off ? 0 : dynamic ? size * 4 / 3 + 1 : size;
    sums->most += most;
    sums->largest = most > sums->largest ? most : sums->largest;
    sums->demand += off && !include_off ? 0 : demand > 0 ? demand : size;
    sums->processors += off && !include_off ? 0 : processors;
    text_format(&text, "V%u,H%u,%s,%u,%s,%u,%u,%u,\n", vm, host, off ? "Off" : "Running",
                processors, dynamic ? "True" : "False", dynamic ? 2 : size, off ? 0 : size, demand);
  }
  write_file(paths[0], &text);
  text_add(&text, "Host,MemoryGB,LogicalProcessors,Cluster\n");
  text_add(&text, sums->vmware ? "S,64,8,\n" : "");
  for (unsigned host = 0; host < sums->hosts; host++)
    text_format(&text, "H%u,%d,%d,C\n", host, HOST_GIB, HOST_PROCESSORS);
  write_file(paths[1], &text);
  text_free(&text);
}

static struct short_question make_question(struct sums *sums) {
  struct short_question asked = {.all = true,
                                 .headroom = (uint64_t)NEW_VM_GIB << 30,
                                 .estate = ESTATE_OPTIONS_USUAL,
                                 .files = paths,
                                 .file_count = 2};
  unsigned kind = draw(sums, 6);
  sums->hosts = 2 + draw(sums, 3);
  sums->host_memory = kind == 0 ? 96 - RESERVE : HOST_GIB - RESERVE;
  sums->max_load = draw(sums, 3) == 0 ? 0.75 : 1;
  sums->ratio = draw(sums, 3) == 0 ? 1.5 : 1000;
  asked.estate.host_memory = kind == 0 ? UINT64_C(96) << 30 : 0;
  asked.question.hosts = kind == 1 ? "+1" : NULL;
  asked.estate.clusters = (struct given_names){1, {"C"}};
  asked.max_load = sums->max_load < 1 ? UINT64_C(3) << 30 : 0;
  asked.processor_ratio = sums->ratio < 1000 ? UINT64_C(3) << 31 : 0;
  asked.growth = draw(sums, 3) == 0 ? "25%" : NULL;
  asked.include_off = draw(sums, 2) == 0;
  double growth = asked.growth != NULL ? 1.25 : 1;
  write_lists(sums,
              (sums->hosts - 1) * (HOST_GIB - RESERVE) * sums->max_load *
                  (60 + draw(sums, sums->vmware ? 120 : 50)) / 100 / growth,
              asked.include_off);
  sums->demand *= growth;
  sums->most = (unsigned)(sums->most * growth) + 1;
  return asked;
}

/* The growth is rounded down to 2 MiB. */
static bool can_survive(const struct sums *sums, uint64_t hosts, uint64_t more_vms) {
  double left = (double)(hosts - 1);
  return sums->demand + (double)(more_vms * NEW_VM_GIB) <=
             left * sums->host_memory * sums->max_load + 0.01 &&
         sums->processors + (double)more_vms <= left * HOST_PROCESSORS * sums->ratio;
}

static bool has_doubt(const struct verdict *verdict, const char *part) {
  for (const char *doubt = NULL; (doubt = string_list_next(&verdict->doubts, doubt)) != NULL;)
    if (strstr(doubt, part) != NULL)
      return true;
  return false;
}

static void check_totals(unsigned seed, const struct sums *sums,
                         const struct cluster_report *report) {
  const char *premises = text_get(&report->premises);
  char expected[64];
  (void)snprintf(expected, sizeof expected, "%u running %s %u GiB", sums->running,
                 sums->running == 1 ? "VM needs" : "VMs need", sums->running_demand);
  cr_expect(sums->running == 0 || strstr(premises, expected) == premises, "seed %u: %s: %s", seed,
            expected, premises);
  check_row(seed, fabs(report->load * report->hosts * sums->host_memory - sums->demand) < 0.1);
  check_row(seed, sums->vmware == (strstr(premises, "Left out: 1 agent VM") != NULL));
  check_row(seed, sums->vmware == (strstr(premises, "1 host and 1 VM with 20 GiB") != NULL));
}

static void open_report(struct overview *overview, const struct short_question *asked) {
  cr_assert(overview_open(
      overview,
      &(struct overview_request){.asked = asked, .version = "test", .seed = 1, .trials = 2}));
}

static void check_growth(unsigned seed, struct sums *sums, struct short_question asked) {
  uint64_t before = 0;
  for (unsigned step = 0, percent = draw(sums, 20); step < GROWTH_STEPS;
       step++, percent += 1 + draw(sums, 8)) {
    struct overview overview;
    char growth[16];
    (void)snprintf(growth, sizeof growth, "%u%%", percent);
    asked.growth = growth;
    open_report(&overview, &asked);
    while (overview.reports->answers[QUESTION_SIZE].state == ANSWER_PENDING)
      cr_assert(overview_answer_next(&overview));
    uint64_t hosts =
        verdict_find_value(&overview.reports->answers[QUESTION_SIZE].verdict, "hosts", 0);
    cr_expect(hosts > 0 && hosts >= before, "seed %u: %s need %d hosts, less growth %d", seed,
              growth, (int)hosts, (int)before);
    before = hosts;
    overview_free(&overview);
  }
}

/* Whether another node has the memory for a running VM that a drain has left on this one. */
static bool leaves_vm_that_fits(const struct cluster *cluster, uint32_t node) {
  for (uint32_t vm = 0; vm < cluster->count[OBJECT_VM]; vm++)
    for (uint32_t other = 0; other < cluster->count[OBJECT_NODE]; other++)
      if (capacity_vm_runs(cluster, vm) && cluster_vm(cluster, vm)->host == node && other != node &&
          cluster_vm(cluster, vm)->memory <= host_usage_free_memory(cluster, other))
        return true;
  return false;
}

/* Patches the report's cluster, and looks at the free memory after each drain. */
static void check_drains(unsigned seed, const struct world *world) {
  struct sandbox sandbox;
  cr_assert(sandbox_open(&sandbox, world, NULL) && sandbox_begin(&sandbox, world) &&
            sandbox_run(&sandbox, CHANGES_SETTLE));
  for (uint32_t node = 0; node < world_cluster(world)->count[OBJECT_NODE]; node++) {
    const char *name = cluster_name(world_cluster(world), OBJECT_NODE, node);
    struct text commands = {0};
    text_format(&commands, "Suspend-ClusterNode -Name %s -Drain -Wait\n", name);
    (void)sandbox_run(&sandbox, text_get(&commands));
    cr_expect(!leaves_vm_that_fits(world_cluster(sandbox.world), node), "seed %u: drain of %s",
              seed, name);
    text_clear(&commands);
    text_format(&commands, "Resume-ClusterNode -Name %s -Failback Immediate\n" CHANGES_SETTLE,
                name);
    cr_assert(sandbox_run(&sandbox, text_get(&commands)), "%s", sandbox.error);
    text_free(&commands);
  }
  sandbox_close(&sandbox);
}

/* Returns whether the cluster is N+1. */
static bool check_report(unsigned seed, const struct sums *sums,
                         const struct cluster_report *report) {
  const struct verdict *lose = &report->answers[QUESTION_LOSE].verdict,
                       *size = &report->answers[QUESTION_SIZE].verdict,
                       *patch = &report->answers[QUESTION_PATCH].verdict,
                       *headroom = &report->answers[QUESTION_HEADROOM].verdict;
  uint64_t needed = verdict_find_value(size, "hosts", 0),
           more = verdict_find_value(headroom, "more_vms", 0);
  bool has_actions = false;
  for (size_t i = 0; i < QUESTION_COUNT; i++) {
    const struct report_answer *answer = &report->answers[i];
    cr_expect_eq(answer->state, ANSWER_FOUND, "seed %u: %s", seed,
                 text_get(&answer->verdict.headline));
    check_row(seed, i == QUESTION_SIZE ||
                        strcmp(text_get(&answer->verdict.cluster), text_get(&lose->cluster)) == 0);
  }
  for (size_t kind = 0; kind < ACTION_KINDS; kind++)
    has_actions =
        has_actions || lose->actions[kind].items.used + size->actions[kind].items.used > 0;
  check_row(seed, needed > 1 && lose->negative == (needed > report->hosts) &&
                      lose->negative == size->negative);
  check_row(seed,
            lose->negative == (strstr(text_get(&headroom->headline), "No headroom") != NULL ||
                               strstr(text_get(&headroom->headline), "For the other VMs") != NULL));
  check_row(seed,
            !lose->negative || (headroom->negative && has_actions &&
                                verdict_mark(&report->answers[QUESTION_YEAR].verdict) != MARK_OK));
  check_row(seed, (verdict_find_value(lose, "remedy_migrations", 0) > 0) ==
                      (lose->negative && verdict_find_value(size, "hosts_after_migrations",
                                                            needed) <= report->hosts));
  check_row(seed,
            can_survive(sums, needed, 0) &&
                can_survive(sums, verdict_find_value(size, "hosts_after_migrations", needed), 0));
  check_row(seed, lose->negative || can_survive(sums, report->hosts, more));
  check_row(seed, patch->negative || has_doubt(patch, "Dynamic Memory") ||
                      sums->demand <= (report->hosts - 1) * sums->host_memory + 0.01);
  check_row(seed, verdict_mark(patch) != MARK_OK); /* live migration is not checked */
  /* A VM lacks memory only if each other host has less free than that VM needs. */
  check_row(seed, verdict_find_value(patch, "failed_drains", 0) == 0 ||
                      sums->most - sums->largest >
                          (report->hosts - 1) * (sums->host_memory - sums->largest));
  return !lose->negative;
}

Test(report, answers_agree_with_each_other_and_with_the_sum_of_the_demand) {
  uint64_t parts = one_in(PARTS);
  unsigned seen[2] = {0};
  for (unsigned seed = 1; seed <= CLUSTERS; seed++) {
    if (!is_sampled(seed, parts))
      continue;
    struct sums sums = {.random = seed * UINT64_C(0x9E3779B97F4A7C15), .vmware = seed % 3 == 0};
    const struct short_question asked = make_question(&sums);
    struct overview overview;
    open_report(&overview, &asked);
    cr_assert(overview_answer_next(&overview) && overview.subject.cluster != NULL, "seed %u", seed);
    check_drains(seed, overview.subject.cluster->world);
    while (!overview_is_finished(&overview))
      cr_assert(overview_answer_next(&overview));
    check_totals(seed, &sums, overview.reports);
    check_growth(seed, &sums, asked);
    seen[check_report(seed, &sums, overview.reports)]++;
    overview_free(&overview);
  }
  cr_expect(parts > 1 || (seen[0] >= 50 && seen[1] >= 50), "%u are N+1, and %u are not", seen[1],
            seen[0]);
}
