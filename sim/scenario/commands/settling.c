#include "sim/scenario/commands/settling.h"
#include "model/updating/updating_run.h"
#include "sim/requests/pending_work.h"
#include "sim/requests/world_steps.h"
#include "sim/scenario/commands/course.h"
#include "sim/scenario/reading/property_reading.h"
#include "sim/text/characters.h"

enum { NAMED_MAX = 4 };

/* An updating run has no timer while it waits for a repair of the storage. */
static bool is_updating(const struct world *world) {
  return updating_run_active(world_cluster(world)) != CLUSTER_NONE;
}

bool settling_is_over(const struct world *world, void *context) {
  return !pending_work_next(world, PENDING_WORK, NULL) && !is_updating(world) &&
         world_is_quiet(world, context);
}

static void add_subject(const struct world *world, const struct pending_work *work,
                        struct text *text) {
  text_format(text, "%s '%s'",
              work->kind == OBJECT_GROUP_SET ? "group set" : property_reading_kind_word(work->kind),
              cluster_name(world_cluster(world), work->kind, work->index));
}

void settling_describe(const struct world *world, struct text *text) {
  const struct cluster *cluster = world_cluster(world);
  struct pending_work work = {.place = 0};
  uint32_t named = 0, busy = cluster->count[OBJECT_GROUP];
  for (; named < NAMED_MAX && pending_work_next(world, PENDING_WORK, &work); named++) {
    text_add(text, named > 0 ? "; " : "");
    add_subject(world, &work, text);
    text_format(text, " %s", work.predicate);
  }
  if (named > 0)
    text_add(text, pending_work_next(world, PENDING_WORK, &work) ? "; and more" : "");
  else if (world_is_quiet(world, &busy))
    text_add(text, "an updating run has not ended");
  else if (busy < cluster->count[OBJECT_GROUP])
    text_format(text, "group '%s' is on its way", cluster_name(cluster, OBJECT_GROUP, busy));
  else
    text_add(text, "a drain or a move of a VM has not ended");
  text_add(text, cluster->quorum_lost ? "; the cluster has no quorum" : "");
}

bool settling_describe_fault(const struct world *world, struct text *text) {
  struct pending_work work = {.place = 0};
  if (!pending_work_next(world, PENDING_DETECTION, &work))
    return false;
  add_subject(world, &work, text);
  text_format(text, " %s", work.predicate);
  return true;
}

/* An assertion that expects the harm of a fault, such as State Down, is not misled by it. */
static bool expects_no_harm(const struct words *assertion) {
  static const char words[] = "Online Up Running Enabled OK OwnerNode ComputerName not never "
                              "downtime quiet";
  for (size_t i = 1; i < assertion->count; i++)
    if (utf8_is_listed(assertion->word[i].text, words))
      return true;
  return false;
}

/* Returns a role that the assertion names, and whose host is the subject of `work`; or NULL. */
static const char *named_role(const struct cluster *cluster, const struct pending_work *work,
                              const struct words *assertion) {
  for (size_t i = 2; work->kind == OBJECT_NODE && i < assertion->count; i++) {
    uint32_t group = cluster_find(cluster, OBJECT_GROUP, assertion->word[i].text);
    if (group != CLUSTER_NONE && cluster_group(cluster, group)->owner == work->index)
      return assertion->word[i].text;
  }
  return NULL;
}

/* After a wait for the consequences, the limit of an `await` would no longer count from the fault.
 */
static void advise_settling(const struct words *assertion, struct text *note) {
  if (words_is(assertion, 0, "check"))
    text_add(note, "to see the consequences, put `await settled within 1h` before this line");
  else
    text_format(note,
                "to wait for the consequences, replace this line by `await settled within %s`%s",
                assertion->word[assertion->count - 1].text,
                words_is(assertion, 1, "quiet") ? "" : " and a `check` of the value");
}

/* An `await` that took time has seen something happen, and a lab may be about just that moment. */
void settling_note_early_pass(struct scenario *scenario, const struct words *assertion) {
  const struct world *world = scenario->world;
  struct text *note = &scenario->note;
  bool says_vm_is_down = note->used > 0 && words_is(assertion, 1, "downtime");
  if (world == NULL || scenario->failed || says_vm_is_down || scenario->has_looked_ahead ||
      world_now(world) != scenario->started_at)
    return;
  const struct cluster *cluster = world_cluster(world);
  struct pending_work work = {.place = 0};
  while (expects_no_harm(assertion) && pending_work_next(world, PENDING_DETECTION, &work)) {
    const char *role = named_role(cluster, &work, assertion);
    /* The cluster knows of an isolated node.  Only the fate of that node's roles is still open. */
    if (role == NULL && work.kind == OBJECT_NODE && cluster_node(cluster, work.index)->isolated)
      continue;
    if (course_is_of_lab(scenario))
      return;
    text_add(scenario_note(scenario), "this holds, but the cluster has yet to act on a fault: ");
    add_subject(world, &work, note);
    if (role != NULL)
      text_format(note, ", the host of %s,", role);
    text_format(note, " %s; ", work.predicate);
    advise_settling(assertion, note);
    return;
  }
}
