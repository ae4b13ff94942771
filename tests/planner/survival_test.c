/* 200 seeded clusters near their limit.  The sample is a twentieth of them. */
#include "sim/planning/planner/planning_question.h"
#include "tests/support/sample.h"
#include "tests/support/test.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { CLUSTERS = 200, PARTS = 20, HOSTS = 5, PER_HOST = 7, RESERVE = 4, PATH_SIZE = 1024 };

struct lab {
  unsigned hosts, memory[HOSTS], count[HOSTS], size[HOSTS][PER_HOST]; /* GiB, without the reserve */
  uint64_t random;
  char vms_path[PATH_SIZE], hosts_path[PATH_SIZE], scenario_path[PATH_SIZE];
};

static unsigned draw(struct lab *lab, unsigned below) {
  lab->random = lab->random * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
  return (unsigned)(lab->random >> 33) % below;
}

static void shuffle(struct lab *lab, unsigned *items, unsigned count) {
  for (unsigned i = 0; i < count; i++) {
    unsigned other = draw(lab, i + 1);
    items[i] = items[other];
    items[other] = i;
  }
}

static unsigned free_on(const struct lab *lab, unsigned host) {
  unsigned free = lab->memory[host];
  for (unsigned i = 0; i < lab->count[host]; i++)
    free -= lab->size[host][i];
  return free;
}

/* The VMs need 78 to 100 % of what the loss of the largest host leaves. */
static struct lab make_lab(unsigned seed, const char *test) {
  static const unsigned sizes[] = {4, 8, 8, 12, 16, 16, 24, 32, 48};
  struct lab lab = {.random = seed * UINT64_C(0x9E3779B97F4A7C15)};
  unsigned total = 0, largest = 0;
  lab.hosts = 3 + draw(&lab, HOSTS - 2);
  for (unsigned i = 0; i < lab.hosts; i++) {
    total += lab.memory[i] = draw(&lab, 5) == 0 ? 160 : 128;
    largest = lab.memory[i] > largest ? lab.memory[i] : largest;
  }
  unsigned left = (total - largest) * (78 + draw(&lab, 23)) / 100;
  for (unsigned attempt = 0; attempt < 60; attempt++) {
    unsigned host = draw(&lab, lab.hosts), size = sizes[draw(&lab, sizeof sizes / sizeof *sizes)];
    if (size > left || size > free_on(&lab, host) || lab.count[host] == PER_HOST)
      continue;
    lab.size[host][lab.count[host]++] = size;
    left -= size;
  }
  snprintf(lab.vms_path, PATH_SIZE, WSFCSIM_WORK "/survival-%s-vms.csv", test);
  snprintf(lab.hosts_path, PATH_SIZE, WSFCSIM_WORK "/survival-%s-hosts.csv", test);
  snprintf(lab.scenario_path, PATH_SIZE, WSFCSIM_WORK "/survival-%s.scn", test);
  return lab;
}

static void write_file(const char *path, struct text *text) {
  FILE *file = fopen(path, "wb");
  cr_assert(file != NULL && fputs(text_get(text), file) >= 0 && fclose(file) == 0, "%s", path);
  text_clear(text);
}

/* Each call has other names, and another order of the rows. */
static void write_lists(struct lab *lab) {
  unsigned rows[HOSTS * PER_HOST] = {0}, names[HOSTS * PER_HOST] = {0}, host_names[HOSTS] = {0};
  struct text text = {0};
  shuffle(lab, host_names, lab->hosts);
  shuffle(lab, rows, lab->hosts);
  text_add(&text, "Host,MemoryGB\n");
  for (unsigned i = 0; i < lab->hosts; i++)
    text_format(&text, "H%u,%u\n", host_names[rows[i]], lab->memory[rows[i]] + RESERVE);
  write_file(lab->hosts_path, &text);
  shuffle(lab, rows, lab->hosts * PER_HOST);
  shuffle(lab, names, lab->hosts * PER_HOST);
  text_add(&text, "VM,Host,MemoryGB\n");
  for (unsigned i = 0; i < lab->hosts * PER_HOST; i++)
    if (rows[i] % PER_HOST < lab->count[rows[i] / PER_HOST])
      text_format(&text, "V%u,H%u,%u\n", names[i], host_names[rows[i] / PER_HOST],
                  lab->size[rows[i] / PER_HOST][rows[i] % PER_HOST]);
  write_file(lab->vms_path, &text);
  text_free(&text);
}

/* --- the questions, as the command line asks them --- */

static long value_of(const struct verdict *verdict, const char *key) {
  uint64_t value = verdict_find_value(verdict, key, UINT64_MAX);
  return value == UINT64_MAX ? -1 : (long)value;
}

static struct verdict judge(const struct short_question *asked) {
  char error[SANDBOX_ERROR_SIZE];
  struct question_cluster cluster;
  struct study study;
  struct verdict verdict = {0};
  cr_assert(question_cluster_read(&cluster, asked) && question_cluster_study(&cluster, &study),
            "%s", text_get(&cluster.error));
  cr_assert(inquiry_judge(&(struct findings){.study = &study, .seed = 1}, NULL, &verdict, error),
            "%s", error);
  study_free(&study);
  question_cluster_free(&cluster);
  return verdict;
}

/* Returns whether --check would pass. */
static bool passes_losses(const struct lab *lab, bool of_scenario, long more_hosts,
                          long *survival) {
  const char *lists[] = {lab->vms_path, lab->hosts_path}, *scenario[] = {lab->scenario_path};
  char hosts[32];
  snprintf(hosts, sizeof hosts, "%+ld", more_hosts);
  const struct short_question asked = {
      .question = {.lose = "each", .hosts = more_hosts != 0 ? hosts : NULL},
      .estate = ESTATE_OPTIONS_USUAL,
      .files = of_scenario ? scenario : lists,
      .file_count = of_scenario ? 1 : 2};
  struct verdict verdict = judge(&asked);
  bool passes = !verdict.negative;
  if (survival != NULL)
    *survival = value_of(&verdict, "survival");
  verdict_free(&verdict);
  return passes;
}

/* Returns a value of the answer, and writes what --study prints, if there is such a cluster. */
static long plan(const struct lab *lab, struct short_question asked, const char *key) {
  const char *lists[] = {lab->vms_path, lab->hosts_path};
  struct question_cluster cluster;
  struct planning planning = {.asked = &asked, .cluster = &cluster};
  struct text text = {0};
  asked.estate.bandwidth = "10Gbit";
  asked.files = lists;
  asked.file_count = 2;
  cr_assert(question_cluster_read(&cluster, &asked) && planning_question_answer(&planning, 1, NULL),
            "%s", text_get(&cluster.error));
  long value = planning.planned.exists ? value_of(&planning.verdict, key) : -1;
  text_format(&text, "%s%s", planning.planned.replaces ? "" : text_get(&cluster.commands),
              text_get(&planning.planned.commands));
  write_file(lab->scenario_path, &text);
  text_free(&text);
  planning_question_free(&planning);
  question_cluster_free(&cluster);
  return value;
}

struct answers {
  long survival, size, new_size, headroom;
};

static struct answers ask_all(struct lab *lab, unsigned seed, bool confirm) {
  struct answers answers;
  write_lists(lab);
  bool survives = passes_losses(lab, false, 0, &answers.survival);
  answers.size = plan(lab, (struct short_question){.size = true}, "hosts");
  long more = answers.size - (long)lab->hosts;
  check_row(seed, answers.size > 1 && (!survives || more <= 0));
  check_row(seed, !confirm ||
                      (passes_losses(lab, false, more, NULL) && passes_losses(lab, true, 0, NULL) &&
                       !passes_losses(lab, false, more - 1, NULL)));
  answers.new_size =
      plan(lab, (struct short_question){.size = true, .estate.host_memory = UINT64_C(100) << 30},
           "hosts");
  check_row(seed, !confirm || passes_losses(lab, true, 0, NULL));
  answers.headroom = plan(lab, (struct short_question){.headroom = UINT64_C(4) << 30}, "more_vms");
  check_row(seed, (answers.headroom >= 0) == survives);
  check_row(seed, !confirm || !survives || passes_losses(lab, true, 0, NULL));
  return answers;
}

Test(survival, rows_and_names_change_nothing_and_lose_confirms_the_plans) {
  for (unsigned seed = 1; seed <= CLUSTERS; seed++) {
    if (!is_sampled(seed, one_in(PARTS)))
      continue;
    struct lab lab = make_lab(seed, "plans");
    const struct answers first = ask_all(&lab, seed, true), second = ask_all(&lab, seed, false);
    check_row(seed, first.survival == second.survival && first.size == second.size &&
                        first.new_size == second.new_size && first.headroom == second.headroom);
  }
}

/* --- after an idle day --- */

struct reply {
  bool passes, cautions;
  long survival;
  char setting[64]; /* the command that the caution advises */
};

/* Asks about the cluster as it is after `setting` and `wait`. */
static struct reply ask_after(const struct lab *lab, struct question question, unsigned level,
                              const char *setting, const char *wait) {
  struct text text = {0};
  text_add(&text, "level 2022\nnetwork LM bandwidth=10Gbit\n");
  for (unsigned host = 0; host < lab->hosts; host++) {
    text_format(&text, "host H%u memory=%uGiB\n", host, lab->memory[host]);
    for (unsigned i = 0; i < lab->count[host]; i++)
      text_format(&text, "vm V%u%u on H%u memory=%uGiB\n", host, i, host, lab->size[host][i]);
  }
  for (unsigned host = 0; host < lab->hosts; host++)
    text_format(&text, "%sH%u", host == 0 ? "New-Cluster -Name LAB -Node " : ",", host);
  text_format(
      &text,
      "\nSet-ClusterQuorum -FileShareWitness \\\\witness\\quorum\n"
      "Get-VM | Add-ClusterVirtualMachineRole\n(Get-Cluster).AutoBalancerLevel = %u\n%s\n%s\n",
      level, setting, wait);
  write_file(lab->scenario_path, &text);
  const char *files[] = {lab->scenario_path};
  struct verdict verdict = judge(&(struct short_question){
      .question = question, .estate = ESTATE_OPTIONS_USUAL, .files = files, .file_count = 1});
  verdict_say_answer(&verdict, &text);
  verdict_say_cautions(&verdict, &text);
  struct reply reply = {.passes = !verdict.negative,
                        .cautions = verdict_mark(&verdict) == MARK_CAUTION &&
                                    strstr(text_get(&text), "load balancing") != NULL,
                        .survival = value_of(&verdict, "survival")};
  for (const char *line = NULL;
       (line = string_list_next(&verdict.actions[ACTION_FIRST], line)) != NULL;)
    if (line[0] == '\t')
      snprintf(reply.setting, sizeof reply.setting, "%s", line + 1);
  verdict_free(&verdict);
  text_free(&text);
  return reply;
}

Test(survival, a_verdict_has_a_caution_exactly_if_an_idle_day_undoes_it) {
  const struct question questions[] = {{.lose = "each"}, {.patch = true}};
  unsigned undone[2] = {0}, in_some_orders = 0;
  for (unsigned seed = 1; seed <= CLUSTERS; seed++) {
    const struct lab lab = make_lab(seed, "day");
    for (unsigned asked = 0; asked < 2 && is_sampled(seed, one_in(PARTS)); asked++) {
      unsigned level = 1 + seed % 3;
      const struct reply now = ask_after(&lab, questions[asked], level, "", "");
      if (!now.passes)
        continue;
      const struct reply later = ask_after(&lab, questions[asked], level, "", "advance 24h");
      check_row(seed, now.cautions == !later.passes && !later.cautions);
      check_row(seed,
                now.setting[0] == '\0' ||
                    ask_after(&lab, questions[asked], level, now.setting, "advance 24h").passes);
      undone[asked] += now.setting[0] != '\0';
      in_some_orders += later.survival == SURVIVAL_SOME_ORDERS;
    }
  }
  cr_expect(one_in(PARTS) > 1 || (undone[0] >= 5 && undone[1] >= 5 && in_some_orders >= 5));
}

/* --- the oracles --- */

enum { SUCCEEDS = 1, FAILS = 2, BOTH = 3 };

/* The next permutation in lexicographic order.  Equal items are not swapped. */
static bool permute(unsigned *items, unsigned count) {
  unsigned head = count > 0 ? count - 1 : 0;
  while (head > 0 && items[head - 1] >= items[head])
    head--;
  for (unsigned low = head, high = count; low + 1 < high; low++, high--) {
    unsigned item = items[low];
    items[low] = items[high - 1];
    items[high - 1] = item;
  }
  if (head == 0)
    return false;
  unsigned swap = head;
  while (items[swap] <= items[head - 1])
    swap++;
  unsigned item = items[swap];
  items[swap] = items[head - 1];
  items[head - 1] = item;
  return true;
}

struct placing {
  unsigned hosts, free[HOSTS], roles[HOSTS];
  unsigned queue[2 * PER_HOST], first_tries, count; /* sizes; second tries are appended */
  unsigned last_host, last_size;
};

/* Of the hosts with enough memory, the one with the fewest roles, and then the first. */
static unsigned choose_host(const struct placing *placing, unsigned size, unsigned unseen) {
  unsigned best = HOSTS;
  for (unsigned i = 0; i < placing->hosts; i++)
    if (placing->free[i] + (i == placing->last_host ? unseen : 0) >= size &&
        (best == HOSTS || placing->roles[i] < placing->roles[best]))
      best = i;
  return best;
}

/* The rule as docs/planning/what-if.md describes it, without the model. */
/* NOLINTNEXTLINE(misc-no-recursion) */
static unsigned place_by_rule(const struct placing *placing, unsigned vm) {
  if (vm == placing->count)
    return SUCCEEDS;
  unsigned size = placing->queue[vm], best = choose_host(placing, size, 0), results = 0;
  if (best == HOSTS)
    return FAILS;
  for (unsigned host = 0; host < placing->hosts; host++) {
    if (vm < placing->first_tries ? host != best : placing->free[host] < size)
      continue;
    struct placing next = *placing;
    next.free[host] -= size;
    next.roles[host]++;
    next.last_host = host;
    next.last_size = size;
    results |= place_by_rule(&next, vm + 1);
  }
  unsigned early = choose_host(placing, size, placing->last_size);
  if (vm < placing->first_tries && early != best) {
    struct placing next = *placing;
    next.roles[early]++;
    next.queue[next.count++] = size;
    next.last_size = 0;
    results |= place_by_rule(&next, vm + 1);
  }
  return results;
}

static int ascending(const void *a, const void *b) {
  return (int)*(const unsigned *)a - (int)*(const unsigned *)b;
}

static unsigned try_every_order(const struct lab *lab, unsigned lost) {
  struct placing placing = {
      .hosts = lab->hosts - 1, .first_tries = lab->count[lost], .count = lab->count[lost]};
  unsigned hosts[HOSTS] = {0}, results = 0;
  for (unsigned i = 0; i < placing.hosts; i++)
    hosts[i] = i < lost ? i : i + 1;
  memcpy(placing.queue, lab->size[lost], sizeof lab->size[lost]);
  qsort(placing.queue, placing.count, sizeof *placing.queue, ascending);
  do {
    for (unsigned i = 0; i < placing.hosts; i++) {
      placing.free[i] = free_on(lab, hosts[i]);
      placing.roles[i] = lab->count[hosts[i]];
    }
    do
      results |= place_by_rule(&placing, 0);
    while (permute(placing.queue, placing.count));
  } while (results != BOTH && permute(hosts, placing.hosts));
  return results;
}

/* Builds the cluster in a random order, which nothing sorts.  `nodes` gets the node of each host.
 */
static struct world *build_shuffled(struct lab *lab, struct sandbox *sandbox,
                                    const struct world *empty, unsigned nodes[HOSTS]) {
  unsigned rows[HOSTS * PER_HOST] = {0};
  struct text text = {0};
  shuffle(lab, rows, lab->hosts);
  for (unsigned i = 0; i < lab->hosts; i++) {
    nodes[rows[i]] = i;
    text_format(&text, "host H%u memory=%uGiB\n", rows[i], lab->memory[rows[i]]);
  }
  text_add(&text, "network LM bandwidth=10Gbit\nNew-Cluster -Name LAB -Node H0");
  for (unsigned i = 1; i < lab->hosts; i++)
    text_format(&text, ",H%u", i);
  text_add(&text, "\n");
  shuffle(lab, rows, lab->hosts * PER_HOST);
  for (unsigned i = 0; i < lab->hosts * PER_HOST; i++)
    if (rows[i] % PER_HOST < lab->count[rows[i] / PER_HOST])
      text_format(&text, "vm V%u on H%u memory=%uGiB\nAdd-ClusterVirtualMachineRole -VMName V%u\n",
                  i, rows[i] / PER_HOST, lab->size[rows[i] / PER_HOST][rows[i] % PER_HOST], i);
  text_add(&text, "Set-ClusterQuorum -FileShareWitness \\\\witness\\quorum\nadvance 10min\n");
  struct world *world = sandbox_derive(sandbox, empty, text_get(&text));
  cr_assert_not_null(world, "%s", sandbox->error);
  text_free(&text);
  return world;
}

static unsigned results_of(enum survival survival) {
  return survival == SURVIVAL_NEVER ? FAILS : survival == SURVIVAL_SOME_ORDERS ? BOTH : SUCCEEDS;
}

/* The first oracle tries every order with the documented rule.  The second one is the simulator on
 * shuffled clusters, which must give no result that the verdict excludes. */
static void compare_with_oracles(struct lab *lab, unsigned seed, struct sandbox *sandbox,
                                 const struct world *empty, unsigned *seen) {
  enum { SHUFFLES = 12, JUDGED = 2 };
  unsigned expected[HOSTS] = {0}, nodes[HOSTS] = {0};
  for (unsigned host = 0; host < lab->hosts; host++)
    expected[host] = try_every_order(lab, host);
  for (unsigned round = 0; round < SHUFFLES; round++) {
    struct world *ready = build_shuffled(lab, sandbox, empty, nodes);
    struct survival_test test;
    survival_open(&test, sandbox, ready);
    for (unsigned host = 0; host < lab->hosts; host++) {
      uint64_t lost = UINT64_C(1) << nodes[host];
      unsigned simulated = loss_simulate(sandbox, ready, lost).stranded > 0 ? FAILS : SUCCEEDS;
      cr_expect((simulated & expected[host]) != 0, "simulation: seed %u, H%u: %u, expected %u",
                seed, host, simulated, expected[host]);
      if (round >= JUDGED)
        continue;
      enum survival survival = survival_judge(&test, lost).survival;
      cr_expect_eq(results_of(survival), expected[host], "verdict: seed %u, H%u: %d, expected %u",
                   seed, host, survival, expected[host]);
      seen[survival]++;
    }
    survival_close(&test);
    world_destroy(ready);
  }
}

Test(survival, the_verdict_equals_that_of_trying_every_order) {
  const struct cluster_limits limits = {
      .nodes = HOSTS, .networks = 1, .groups = 40, .resources = 80, .vms = 40, .properties = 256};
  struct world *empty =
      world_create(&(struct world_settings){.level = LEVEL_WS2022, .limits = limits});
  struct sandbox sandbox;
  unsigned seen[SURVIVAL_NEVER + 1] = {0};
  cr_assert(empty != NULL && sandbox_open(&sandbox, empty, NULL));
  for (unsigned seed = 1; seed <= CLUSTERS; seed++) {
    struct lab lab = make_lab(seed, "orders");
    if (is_sampled(seed, one_in(PARTS)))
      compare_with_oracles(&lab, seed, &sandbox, empty, seen);
  }
  for (size_t i = 0; one_in(PARTS) == 1 && i <= SURVIVAL_NEVER; i++)
    check_row(i, seen[i] >= 20);
  sandbox_close(&sandbox);
  world_destroy(empty);
}
