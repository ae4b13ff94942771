/* --headroom: how many more VMs of one size fit while the cluster survives its losses. */
#include "model/state/node_set.h"
#include "sim/whatif/questions/capacity.h"
#include "sim/whatif/questions/changes.h"
#include "sim/whatif/questions/loss_charts.h"
#include "sim/whatif/questions/planning.h"
#include <inttypes.h>

struct headroom {
  struct inquiry *inquiry;
  const struct world *start; /* to which the VMs are added */
  uint64_t memory;
  uint32_t tolerate;
};

struct attempt {
  struct world *ready; /* NULL if the VMs do not fit even with all hosts up */
  struct loss_survey survey;
  struct text commands;
};

static bool try_count(const struct headroom *headroom, uint32_t count, struct attempt *attempt) {
  struct sandbox *sandbox = &headroom->inquiry->sandbox;
  struct new_vms vms;
  struct text all = {0};
  bool fits = true;
  *attempt = (struct attempt){0};
  changes_begin_vms(&vms, world_cluster(headroom->start));
  for (uint32_t i = 0; fits && i < count; i++)
    fits = changes_write_vm(&vms, headroom->memory, 1, &attempt->commands);
  text_format(&all, "%s%s", text_get(&attempt->commands),
              text_get(&headroom->inquiry->preparation));
  if (all.failed || attempt->commands.failed)
    (void)sandbox_fail(sandbox, "out of memory");
  attempt->ready = fits ? sandbox_derive(sandbox, headroom->start, text_get(&all)) : NULL;
  text_free(&all);
  if (attempt->ready != NULL)
    attempt->survey = loss_survey_any(sandbox, attempt->ready, headroom->tolerate);
  return attempt->ready != NULL && attempt->survey.failures == 0;
}

static void free_attempt(struct attempt *attempt) {
  world_destroy(attempt->ready);
  text_free(&attempt->commands);
}

/* Bisects, so that the result is survived and one VM more is not. */
static uint32_t find_count(const struct headroom *headroom) {
  const struct cluster *cluster = world_cluster(headroom->start);
  struct capacity capacity = capacity_of(cluster, capacity_nodes(cluster));
  uint64_t free = capacity.memory > capacity.used ? capacity.memory - capacity.used : 0;
  uint64_t most = free / headroom->memory < VMS_MAX ? free / headroom->memory : VMS_MAX;
  uint32_t fits = 0, too_many = (uint32_t)most + 1;
  while (fits + 1 < too_many && !headroom->inquiry->sandbox.failed) {
    struct attempt attempt;
    uint32_t middle = (fits + too_many) / 2;
    *(try_count(headroom, middle, &attempt) ? &fits : &too_many) = middle;
    free_attempt(&attempt);
  }
  return fits;
}

static void fill_row(const struct headroom *headroom, uint32_t count,
                     const struct attempt *attempt) {
  struct verdict *verdict = headroom->inquiry->verdict;
  const struct cluster *start = world_cluster(headroom->start);
  struct capacity capacity = capacity_of(start, capacity_nodes(start));
  struct text result = {0};
  capacity.used += count * headroom->memory;
  verdict_columns(verdict, "hosts|more VMs|memory in use|result");
  verdict_add(&verdict->cells, "%" PRIu32, capacity.hosts);
  verdict_add(&verdict->cells, "%" PRIu32, count);
  string_list_add(&verdict->cells, capacity_load(capacity).text);
  if (attempt->ready == NULL)
    text_add(&result, start->count[OBJECT_VM] + count > VMS_MAX ? "more VMs than a cluster can have"
                                                                : "no host can take the last one");
  else if (attempt->survey.failures > 0)
    loss_describe(world_cluster(attempt->ready), &attempt->survey.first, &result);
  else
    text_format(&result, "N+%" PRIu32, headroom->tolerate);
  verdict_take(&verdict->cells, &result);
}

static void say_count(const struct headroom *headroom, bool survives, uint32_t count,
                      const struct attempt *last) {
  struct verdict *verdict = headroom->inquiry->verdict;
  const struct cluster *cluster = world_cluster(last->ready);
  struct text *text = verdict_sentence(verdict);
  uint64_t nodes = capacity_nodes(cluster);
  if (verdict->values.used > 0 || nodes != capacity_nodes(world_cluster(headroom->inquiry->base)))
    text_format(text, "With %s: ", wording_count(node_set_count(nodes), "host").text);
  if (survives) {
    text_format(text, "%s of %s %s while the cluster stays N+%" PRIu32 ".",
                count == 0 ? "No more VM" : wording_count(count, "more VM").text,
                wording_size(headroom->memory).text, count <= 1 ? "fits" : "fit",
                headroom->tolerate);
  } else {
    text_format(text,
                "No headroom, because the cluster is not N+%" PRIu32 " now: ", headroom->tolerate);
    loss_describe(cluster, &last->survey.first, text);
    text_add(text, ".");
    wording_add_once(&verdict->advice, headroom->tolerate == 1
                                           ? "--lose each searches for a remedy."
                                           : "--lose any:N searches for a remedy.");
  }
  verdict->negative = verdict->negative || count == 0;
  if (verdict->values.used == 0)
    verdict_value(verdict, "more_vms", count);
  loss_chart_memory(&headroom->inquiry->sandbox, last->ready,
                    survives ? loss_chart_fullest(cluster, headroom->tolerate)
                             : last->survey.first.hosts,
                    NULL, &verdict->charts);
}

static void answer(const struct headroom *headroom, struct planned_cluster *planned) {
  struct attempt last, next;
  bool survives = try_count(headroom, 0, &last);
  uint32_t count = survives ? find_count(headroom) : 0;
  fill_row(headroom, 0, &last);
  if (count > 0) {
    free_attempt(&last);
    (void)try_count(headroom, count, &last);
    fill_row(headroom, count, &last);
  }
  if (survives) {
    (void)try_count(headroom, count + 1, &next);
    fill_row(headroom, count + 1, &next);
    free_attempt(&next);
  }
  if (last.ready != NULL)
    say_count(headroom, survives, count, &last);
  else
    (void)sandbox_fail(&headroom->inquiry->sandbox, headroom->inquiry->sandbox.error);
  planned->exists = survives;
  text_add(&planned->commands, text_get(&last.commands));
  free_attempt(&last);
}

bool planning_headroom(struct inquiry *inquiry, const char *hosts, uint64_t memory,
                       uint32_t tolerate, struct planned_cluster *planned) {
  struct verdict *verdict = inquiry->verdict;
  struct world *changed = hosts[0] != '\0' ? inquiry_prepare(inquiry, hosts) : NULL;
  struct headroom headroom = {inquiry, changed != NULL ? changed : inquiry->base, memory, tolerate};
  if (node_set_count(capacity_nodes(world_cluster(headroom.start))) < tolerate)
    (void)sandbox_fail(&inquiry->sandbox, "--tolerate: the cluster has fewer hosts than that");
  if (changed != NULL)
    text_format(&planned->commands, "%s%s", text_get(&inquiry->preparation), hosts);
  if (!inquiry->sandbox.failed) {
    loss_warn_of_sample(world_cluster(headroom.start), tolerate, verdict);
    answer(&headroom, planned);
  }
  if (verdict->question.used == 0) {
    text_format(&verdict->question, "How many more VMs of %s fit?", wording_size(memory).text);
    verdict_add(&verdict->notes,
                "Each new VM has static memory and starts on the host with the most free memory. "
                "--study prints the cluster with them, for --lose to confirm.");
  }
  world_destroy(changed);
  return !inquiry->sandbox.failed;
}
