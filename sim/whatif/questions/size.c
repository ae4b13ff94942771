/* --size: the fewest hosts that survive the losses.  The search starts at the count that the sum of
 * the memory suggests, and ends when one count is survived and the next smaller one is not. */
#include "model/quorum/quorum.h"
#include "model/state/node_set.h"
#include "sim/whatif/chart.h"
#include "sim/whatif/questions/capacity.h"
#include "sim/whatif/questions/changes.h"
#include "sim/whatif/questions/loss_charts.h"
#include "sim/whatif/questions/new_cluster.h"
#include "sim/whatif/questions/remedy.h"
#include <inttypes.h>

struct size_attempt {
  bool tried, survives;
  unsigned obstacle;         /* OBSTACLE_MEMORY also if the VMs do not fit with all hosts up */
  struct capacity all, left; /* `left`: without the largest hosts, as many as may fail */
  struct text result, commands;
};

struct sizing {
  struct inquiry *inquiry;
  const struct size_request *request;
  const struct cluster *cluster;
  struct capacity now;
  uint64_t growth, usable; /* bytes: of the added VMs; for VMs on each new host */
  struct size_attempt attempts[NODES_MAX + 2]; /* by number of hosts */
};

/* A cluster with a number of hosts.  New hosts need a sandbox with the limits of a new world. */
struct candidate {
  struct sandbox own, *sandbox;
  struct world *start, *ready;
  bool refused; /* the cluster cannot add or evict the nodes; the sandbox has the reason */
};

static bool is_new(const struct sizing *sizing) {
  return sizing->request->memory > 0;
}

static struct world *change_hosts(struct sizing *sizing, uint32_t hosts,
                                  struct candidate *candidate, struct text *commands) {
  struct inquiry *inquiry = sizing->inquiry;
  struct string_list stopped = {0};
  int change = (int)hosts - (int)node_set_count(capacity_nodes(sizing->cluster));
  if (change != 0) {
    text_add(commands, text_get(&inquiry->preparation));
    changes_write_hosts(sizing->cluster, change, commands);
    text_add(commands, CHANGES_SETTLE);
  }
  struct world *world = sandbox_derive(&inquiry->sandbox, inquiry->base, text_get(commands));
  candidate->refused = world == NULL;
  if (world != NULL)
    capacity_stopped_vms(sizing->cluster, world_cluster(world), &stopped);
  if (stopped.items.used > 0) {
    world_destroy(world);
    world = NULL;
  }
  string_list_free(&stopped);
  return world;
}

static struct world *build_new(struct sizing *sizing, uint32_t hosts, struct candidate *candidate,
                               struct text *commands) {
  char error[SANDBOX_ERROR_SIZE];
  if (!new_cluster_write(sizing->cluster, sizing->request, hosts, commands))
    return NULL;
  struct world *world = sandbox_build(text_get(commands), error);
  candidate->sandbox = &candidate->own;
  if (world == NULL)
    (void)sandbox_fail(&candidate->own, error);
  else
    (void)sandbox_open(&candidate->own, world, sizing->inquiry->sandbox.stop);
  return world;
}

/* Leaves `ready` NULL if the VMs do not fit. */
static void open_candidate(struct sizing *sizing, uint32_t hosts, struct candidate *candidate,
                           struct text *commands) {
  struct text growth = {0};
  *candidate = (struct candidate){.sandbox = &sizing->inquiry->sandbox};
  struct world *world = is_new(sizing) ? build_new(sizing, hosts, candidate, commands)
                                       : change_hosts(sizing, hosts, candidate, commands);
  if (world != NULL && changes_write_growth(world_cluster(world), sizing->growth, &growth))
    candidate->start = sandbox_derive(candidate->sandbox, world, text_get(&growth));
  if (candidate->start != NULL)
    candidate->ready = sandbox_derive(candidate->sandbox, candidate->start,
                                      text_get(&sizing->inquiry->preparation));
  text_add(commands, text_get(&growth));
  if (commands->failed || growth.failed)
    (void)sandbox_fail(candidate->sandbox, "out of memory");
  text_free(&growth);
  world_destroy(world);
}

static void close_candidate(struct sizing *sizing, struct candidate *candidate) {
  if (candidate->own.failed)
    (void)sandbox_fail(&sizing->inquiry->sandbox, candidate->own.error);
  sandbox_close(&candidate->own);
  world_destroy(candidate->start);
  world_destroy(candidate->ready);
}

static void judge(const struct sizing *sizing, const struct candidate *candidate,
                  struct size_attempt *attempt) {
  const struct cluster *cluster = world_cluster(candidate->ready);
  uint32_t tolerate = sizing->request->tolerate;
  uint64_t nodes = capacity_nodes(cluster);
  struct loss_survey survey = loss_survey_any(candidate->sandbox, candidate->ready, tolerate);
  attempt->all = capacity_of(cluster, nodes);
  for (uint32_t i = 0; i < tolerate && nodes != 0; i++)
    nodes &= ~node_set_of(capacity_largest_node(cluster, nodes));
  attempt->left = capacity_of(cluster, nodes);
  attempt->left.used = attempt->all.used;
  attempt->left.virtual_processors = attempt->all.virtual_processors;
  attempt->survives = survey.failures == 0;
  attempt->obstacle = survey.first.obstacle;
  if (attempt->survives)
    text_format(&attempt->result, "N+%" PRIu32, tolerate);
  else
    loss_describe(cluster, &survey.first, &attempt->result);
}

static bool survives(struct sizing *sizing, uint32_t hosts) {
  struct size_attempt *attempt = &sizing->attempts[hosts];
  struct candidate candidate;
  if (attempt->tried || sizing->inquiry->sandbox.failed)
    return attempt->survives;
  attempt->tried = true;
  attempt->obstacle = OBSTACLE_MEMORY;
  open_candidate(sizing, hosts, &candidate, &attempt->commands);
  if (candidate.ready != NULL)
    judge(sizing, &candidate, attempt);
  else
    text_add(&attempt->result, candidate.refused ? candidate.sandbox->error
                                                 : "the VMs do not fit, even with all hosts up");
  if (candidate.refused)
    attempt->obstacle = OBSTACLE_NO_NODE;
  close_candidate(sizing, &candidate);
  if (!attempt->survives) /* only the answer's commands are needed, and they can be long */
    text_free(&attempt->commands);
  return attempt->survives;
}

/* --- the search --- */

static uint64_t hosts_by_sum(const struct sizing *sizing) {
  uint64_t needed = sizing->now.used + sizing->growth;
  uint64_t hosts = (needed + sizing->usable - 1) / sizing->usable;
  return (hosts > 0 ? hosts : 1) + sizing->request->tolerate;
}

static bool more_hosts_can_help(unsigned obstacle) {
  return obstacle == OBSTACLE_MEMORY || obstacle == OBSTACLE_QUORUM ||
         obstacle == OBSTACLE_POLICY || obstacle == OBSTACLE_AFFINITY ||
         obstacle == OBSTACLE_NO_NODE || obstacle == LOG_ID_MIGRATION_PROCESSOR_COUNT;
}

/* Returns the last count that was tried, which is the answer if it survives. */
static uint32_t search(struct sizing *sizing) {
  uint64_t estimate = hosts_by_sum(sizing);
  uint32_t hosts = estimate < NODES_MAX ? (uint32_t)estimate : NODES_MAX;
  while (!survives(sizing, hosts) && hosts < NODES_MAX && !sizing->inquiry->sandbox.failed &&
         more_hosts_can_help(sizing->attempts[hosts].obstacle))
    hosts++;
  while (sizing->attempts[hosts].survives && hosts > sizing->request->tolerate &&
         survives(sizing, hosts - 1))
    hosts--;
  return hosts;
}

/* --- the answer --- */

static bool knows_processors(const struct sizing *sizing) {
  return is_new(sizing) ? sizing->request->processors > 0
                        : capacity_has_processors(sizing->cluster);
}

static void fill_table(const struct sizing *sizing, uint32_t hosts) {
  struct verdict *verdict = sizing->inquiry->verdict;
  bool ratio = knows_processors(sizing);
  verdict_columns(verdict, ratio ? "hosts|memory in use|after the loss|virtual:logical processors|"
                                   "after the loss|result"
                                 : "hosts|memory in use|after the loss|result");
  for (uint32_t count = 1; count <= hosts; count++) {
    const struct size_attempt *attempt = &sizing->attempts[count];
    if (!attempt->tried || count + 4 < hosts)
      continue;
    verdict_add(&verdict->cells, "%" PRIu32, count);
    string_list_add(&verdict->cells, capacity_load(attempt->all).text);
    string_list_add(&verdict->cells, capacity_load(attempt->left).text);
    if (ratio) {
      string_list_add(&verdict->cells, capacity_ratio(attempt->all).text);
      string_list_add(&verdict->cells, capacity_ratio(attempt->left).text);
    }
    string_list_add(&verdict->cells, text_get(&attempt->result));
  }
}

static void say_hosts(const struct sizing *sizing, struct text *text) {
  const struct size_request *request = sizing->request;
  if (!is_new(sizing))
    return;
  text_format(text, " with %s", wording_size(request->memory).text);
  if (request->processors > 0)
    text_format(text, " and %s", wording_count(request->processors, "logical processor").text);
}

/* A witness is cheaper than a host that only adds a vote. */
static void try_witness(struct sizing *sizing, uint32_t hosts) {
  struct verdict *verdict = sizing->inquiry->verdict;
  struct candidate candidate;
  struct text commands = {0};
  struct loss_sets sets;
  if (is_new(sizing) || quorum_has_witness(sizing->cluster) ||
      sizing->attempts[hosts - 1].obstacle != OBSTACLE_QUORUM ||
      hosts - 1 <= sizing->request->tolerate)
    return;
  open_candidate(sizing, hosts - 1, &candidate, &commands);
  if (candidate.ready != NULL) {
    loss_sets_any(&sets, world_cluster(candidate.ready), sizing->request->tolerate);
    verdict_add(&verdict->advice, "With %s, quorum is lost, and the cluster has no witness.",
                wording_count(hosts - 1, "host").text);
    remedy_advise(&(struct remedy_case){candidate.sandbox, candidate.start,
                                        text_get(&sizing->inquiry->preparation), &sets},
                  verdict);
  }
  close_candidate(sizing, &candidate);
  text_free(&commands);
}

/* The number of live migrations after which this many hosts are enough; 0 if none was found. */
static size_t count_migrations(struct sizing *sizing, uint32_t hosts) {
  struct candidate candidate;
  struct text commands = {0}, moves = {0};
  struct loss_sets sets;
  size_t count = 0;
  open_candidate(sizing, hosts, &candidate, &commands);
  if (candidate.ready != NULL) {
    loss_sets_any(&sets, world_cluster(candidate.ready), sizing->request->tolerate);
    count = remedy_find_migrations(&(struct remedy_case){candidate.sandbox, candidate.start,
                                                         text_get(&sizing->inquiry->preparation),
                                                         &sets},
                                   &moves);
  }
  close_candidate(sizing, &candidate);
  text_free(&commands);
  text_free(&moves);
  return count;
}

/* Evenly filled hosts leave no space for large VMs, so a smaller cluster may lack only a better
 * placement. */
static void try_fewer(struct sizing *sizing, uint32_t hosts) {
  size_t migrations = 0;
  while (hosts > hosts_by_sum(sizing) && sizing->attempts[hosts - 1].obstacle == OBSTACLE_MEMORY) {
    size_t count = count_migrations(sizing, hosts - 1);
    if (count == 0)
      break;
    migrations = count;
    hosts--;
  }
  if (migrations == 0)
    return;
  text_format(verdict_sentence(sizing->inquiry->verdict),
              "After %s to keep memory free for large VMs, %" PRIu32 " would be enough.",
              wording_count(migrations, "live migration").text, hosts);
  verdict_add(&sizing->inquiry->verdict->advice,
              "For the live migrations, ask --lose about the cluster with %s.",
              wording_count(hosts, "host").text);
  verdict_value(sizing->inquiry->verdict, "hosts_after_migrations", hosts);
}

static void say_answer(struct sizing *sizing, uint32_t hosts) {
  struct verdict *verdict = sizing->inquiry->verdict;
  const struct size_attempt *attempt = &sizing->attempts[hosts];
  uint32_t now = (uint32_t)((int)node_set_count(capacity_nodes(sizing->cluster)) -
                            sizing->request->hosts_changed);
  struct text *text = verdict_sentence(verdict), commands = {0};
  struct candidate candidate;
  text_format(text, "%" PRIu32 " hosts", hosts);
  say_hosts(sizing, text);
  text_format(text, " are needed for N+%" PRIu32, sizing->request->tolerate);
  if (!is_new(sizing) && hosts == now)
    text_add(text, ", as many as today");
  else if (!is_new(sizing))
    text_format(text, ", %" PRIu32 " %s than today (--hosts %+d)",
                hosts > now ? hosts - now : now - hosts, hosts > now ? "more" : "fewer",
                (int)hosts - (int)now);
  if (knows_processors(sizing))
    text_format(text, "; virtual to logical processors %s, and %s after the loss",
                capacity_ratio(attempt->all).text, capacity_ratio(attempt->left).text);
  text_add(text, ".");
  verdict->negative = verdict->negative ||
                      (!is_new(sizing) && (int)hosts > (int)now + sizing->request->hosts_changed);
  verdict_value(verdict, "hosts", hosts);
  open_candidate(sizing, hosts, &candidate, &commands);
  if (candidate.ready != NULL) {
    const struct cluster *cluster = world_cluster(candidate.ready);
    loss_warn_of_sample(cluster, sizing->request->tolerate, verdict);
    loss_chart_memory(candidate.sandbox, candidate.ready,
                      loss_chart_fullest(cluster, sizing->request->tolerate), NULL,
                      &verdict->charts);
  }
  close_candidate(sizing, &candidate);
  text_free(&commands);
  try_witness(sizing, hosts);
  try_fewer(sizing, hosts);
  verdict_add(&verdict->notes, "--study prints the resulting cluster, for --lose to confirm.");
}

static void say_no_answer(const struct sizing *sizing, uint32_t hosts) {
  struct verdict *verdict = sizing->inquiry->verdict;
  struct text *text = verdict_sentence(verdict);
  verdict->negative = true;
  if (sizing->attempts[hosts].obstacle != OBSTACLE_MEMORY) {
    text_format(text, "No number of hosts gives N+%" PRIu32 ": %s.", sizing->request->tolerate,
                text_get(&sizing->attempts[hosts].result));
    if (!more_hosts_can_help(sizing->attempts[hosts].obstacle))
      verdict_add(&verdict->advice, "--mobility lists the settings that tie VMs to their hosts.");
    return;
  }
  text_format(text, "More than %d hosts", NODES_MAX);
  say_hosts(sizing, text);
  text_format(text, " are needed for N+%" PRIu32 ", and a cluster has at most %d.",
              sizing->request->tolerate, NODES_MAX);
  if (hosts_by_sum(sizing) > NODES_MAX)
    text_format(text, " The sum of the memory alone takes %" PRIu64 ".", hosts_by_sum(sizing));
  verdict_add(&verdict->advice, "Choose larger hosts with --host-memory, or divide the VMs among "
                                "several clusters.");
}

static void draw_counts(const struct sizing *sizing, uint32_t hosts) {
  struct text *charts = &sizing->inquiry->verdict->charts;
  chart_begin(charts, "Memory that is left after the loss, by number of hosts",
              "The sum is not enough: each VM must also fit on one host.", "memory for VMs (GiB)");
  for (uint32_t count = hosts > 4 ? hosts - 4 : 1; count <= hosts; count++) {
    const struct size_attempt *attempt = &sizing->attempts[count];
    struct phrase row = wording_count(count, "host");
    double used = chart_gib(attempt->left.used), memory = chart_gib(attempt->left.memory);
    if (!attempt->tried)
      continue;
    chart_bar(charts, row.text, (struct chart_series){"used by VMs", CHART_BLUE}, 0,
              used < memory ? used : memory);
    if (used < memory)
      chart_bar(charts, row.text, (struct chart_series){"free", CHART_GREY}, used, memory);
    else if (used > memory)
      chart_bar(charts, row.text, (struct chart_series){"missing", CHART_RED}, memory, used);
    chart_label(charts, row.text, attempt->survives ? "survives" : "does not survive");
  }
  chart_end(charts);
}

/* Says so if one VM alone is too large for the new hosts. */
static bool has_oversized_vm(const struct sizing *sizing) {
  struct verdict *verdict = sizing->inquiry->verdict;
  uint32_t large = 0, wide = 0;
  uint64_t memory = new_cluster_largest_vm(sizing->cluster, &large);
  uint64_t processors = new_cluster_widest_vm(sizing->cluster, &wide);
  if (memory > sizing->usable)
    text_format(verdict_sentence(verdict),
                "No number of these hosts is enough: %s needs %s, and a host has %s for VMs.",
                cluster_name(sizing->cluster, OBJECT_VM, large), wording_size(memory).text,
                wording_size(sizing->usable).text);
  else if (sizing->request->processors > 0 && processors > sizing->request->processors)
    text_format(verdict_sentence(verdict),
                "No number of these hosts is enough: %s has %" PRIu64
                " virtual processors, and a host %" PRIu64 " logical ones.",
                cluster_name(sizing->cluster, OBJECT_VM, wide), processors,
                sizing->request->processors);
  else
    return false;
  verdict->negative = true;
  return true;
}

static void describe(const struct sizing *sizing) {
  struct verdict *verdict = sizing->inquiry->verdict;
  const struct size_request *request = sizing->request;
  text_format(&verdict->question, "How many hosts are needed to survive the loss of %s?",
              wording_count(request->tolerate, "host").text);
  if (request->placeholder_hosts) {
    text_clear(&verdict->cluster);
    text_format(&verdict->cluster, "Inventory: %s with %s and %s.",
                wording_count(sizing->now.vms, "running VM").text,
                wording_size(sizing->now.used).text,
                wording_count(sizing->now.virtual_processors, "virtual processor").text);
  }
  if (sizing->growth > 0)
    verdict_add(&verdict->notes, "Growth is included: %s in more VMs of the same sizes.",
                wording_size(sizing->growth).text);
  if (is_new(sizing))
    verdict_add(&verdict->notes,
                "The reserve of each host is %s. The VMs are placed as with --place; only their "
                "memory, processors and priority count.%s",
                wording_size(request->reserve).text,
                request->processors > 0 ? "" : " --host-processors adds the processor ratio.");
  else
    verdict_add(&verdict->notes, "The VMs start from today's placement. The largest hosts are "
                                 "removed first, and added hosts are like the largest one.");
}

bool planning_size(struct inquiry *inquiry, const struct size_request *request,
                   struct planned_cluster *planned) {
  const struct cluster *cluster = world_cluster(inquiry->base);
  uint64_t nodes = capacity_nodes(cluster);
  struct sizing sizing = {.inquiry = inquiry,
                          .request = request,
                          .cluster = cluster,
                          .now = capacity_of(cluster, nodes)};
  sizing.growth = fixed_point_multiply_divide(sizing.now.used, request->growth, UINT64_C(1) << 32);
  sizing.usable = is_new(&sizing)
                      ? request->memory - request->reserve
                      : cluster_host(cluster, capacity_largest_node(cluster, nodes))->memory;
  describe(&sizing);
  if (is_new(&sizing) && has_oversized_vm(&sizing))
    return true;
  uint32_t hosts = search(&sizing);
  planned->replaces = is_new(&sizing);
  planned->exists = sizing.attempts[hosts].survives;
  text_add(&planned->commands, text_get(&sizing.attempts[hosts].commands));
  fill_table(&sizing, hosts);
  if (planned->exists) {
    draw_counts(&sizing, hosts);
    say_answer(&sizing, hosts);
  } else {
    say_no_answer(&sizing, hosts);
  }
  for (uint32_t i = 0; i <= NODES_MAX; i++) {
    text_free(&sizing.attempts[i].result);
    text_free(&sizing.attempts[i].commands);
  }
  return !inquiry->sandbox.failed;
}
