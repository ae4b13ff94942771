/* Chooses the events that a story tells, and counts the others. */
#include "model/groups/group.h"
#include "model/state/node_set.h"
#include "sim/testing/story/story.h"
#include "sim/testing/story/story_brief.h"
#include "sim/testing/story/story_terms.h"
#include "sim/text/growing_array.h"
#include "sim/training/dashboard/object_status.h"
#include <inttypes.h>
#include <string.h>

enum {
  TOLD_IN_A_MOMENT = 4,    /* events of one kind */
  TOLD_OF_OTHER_ROLES = 3, /* problems of one kind, of roles that the chapter does not follow */
};

/* Events of one kind differ only in names and numbers. */
struct story_event_kind {
  uint32_t id, cause; /* of the log entry */
  uint32_t told_in_moment, told_of_others;
  uint64_t left_out, left_out_of_moment;
  struct text example; /* the last one that was left out */
  bool is_problem;
};

void story_free_events(struct story *story) {
  for (size_t i = 0; i < story->kind_count; i++)
    text_free(&story->kinds[i].example);
  free(story->kinds);
  story->kinds = NULL;
  story->kind_count = 0;
  text_free(&story->last_event);
  text_free(&story->last_cause);
}

static struct story_event_kind *kind_of_event(struct story *story,
                                              const struct shown_event *event) {
  uint32_t id = event->entry != NULL ? event->entry->id : LOG_ID_COUNT;
  uint32_t cause = event->entry != NULL ? event->entry->cause : event->level;
  for (size_t i = 0; i < story->kind_count; i++)
    if (story->kinds[i].id == id && story->kinds[i].cause == cause)
      return &story->kinds[i];
  struct story_event_kind *grown =
      array_with_one_more(story->kinds, story->kind_count, sizeof *grown);
  if (grown == NULL)
    return NULL;
  story->kinds = grown;
  grown[story->kind_count] = (struct story_event_kind){
      .id = id, .cause = cause, .is_problem = event->level != LOG_INFORMATION};
  return &grown[story->kind_count++];
}

/* The core groups go offline for every move, and come online for every new resource. */
static bool is_routine_of_core_group(struct story *story, const struct logged *entry) {
  const struct group *group = cluster_group(world_cluster(story->world), entry->subject);
  bool was_down = story->core_is_down;
  if (group->resource_count == 0)
    return true;
  if (entry->id == LOG_ID_GROUP_IS_OFFLINE && group->moving_to != CLUSTER_NONE)
    return true;
  if (entry->id == LOG_ID_GROUP_IS_ONLINE) {
    story->core_is_down = false;
    return !was_down;
  }
  story->core_is_down |=
      entry->id == LOG_ID_GROUP_IS_OFFLINE || event_log_level(entry->id) != LOG_INFORMATION;
  return false;
}

/* A command, a state or another event says the same. */
static bool tells_nothing_new(struct story *story, const struct logged *entry) {
  const struct cluster *cluster = world_cluster(story->world);
  struct workload workload;
  if (event_log_subject(entry->id) == OBJECT_GROUP && entry->id != LOG_ID_GROUP_ADDED &&
      cluster_is_core(cluster, OBJECT_GROUP, entry->subject))
    return is_routine_of_core_group(story, entry);
  switch (entry->id) {
  case LOG_ID_GROUP_ADDED:
  case LOG_ID_GROUP_REMOVED:
  case LOG_ID_MIGRATION_TOOK:
  case LOG_ID_MIGRATION_FAILED_HERE:
  case LOG_ID_MONITORED_ELSEWHERE:
    return true;
  case LOG_ID_FORMED:
  case LOG_ID_JOINED: /* for the first time, by New-Cluster or Add-ClusterNode */
    return story->nodes[entry->subject].told.used == 0;
  case LOG_ID_START_FAILED:
    return cluster_vm(cluster, entry->subject)->group != CLUSTER_NONE;
  case LOG_ID_GROUP_IS_ONLINE:
  case LOG_ID_GROUP_IS_OFFLINE:
    return workload_of_group(cluster, entry->subject, &workload);
  default:
    return false;
  }
}

/* Only a node's own log tells which side of a partition an event is from. */
static void add_source_of_event(struct text *text, const struct cluster *cluster,
                                const struct shown_event *event) {
  uint64_t nodes = event->nodes & node_set_all(cluster);
  if (event->number == 0 || event->level == LOG_INFORMATION || nodes == 0)
    return;
  text_format(text, " [event %u on %s", (unsigned)event->number,
              cluster_name(cluster, OBJECT_NODE, node_set_first(nodes)));
  if (node_set_count(nodes) == 2)
    text_format(text, ", %s",
                cluster_name(cluster, OBJECT_NODE, node_set_first(nodes & (nodes - 1))));
  else if (node_set_count(nodes) > 2)
    text_format(text, " and %u more", (unsigned)node_set_count(nodes) - 1);
  text_add(text, "]");
}

/* Returns true if `last` held this text already. */
static bool repeats_last(struct story *story, struct text *last, const char *text) {
  if (strcmp(text_get(last), text) == 0)
    return true;
  text_clear(last);
  text_add(last, text);
  story->lines.failed |= last->failed;
  return false;
}

static void tell_event(struct story *story, const struct shown_event *event) {
  struct text text = {0};
  text_add(&text, event->text);
  add_source_of_event(&text, world_cluster(story->world), event);
  story_tell(story, event->level == LOG_INFORMATION ? STORY_PLAIN : STORY_PROBLEM, &text);
  /* An event that says "because" and the cause of a drain's failed move have the same words. */
  bool is_said = event->entry != NULL && event->entry->id == LOG_ID_DRAIN_MOVE_FAILED &&
                 strstr(event->cause, " because ") != NULL && event->entry->cause != 0;
  if (event->cause[0] != '\0' && !is_said) {
    text_format(&text, "Why: %s",
                repeats_last(story, &story->last_cause, event->cause) ? "As above." : event->cause);
    story_tell(story, STORY_DETAIL, &text);
  }
  if (event->entry != NULL)
    story_explain_once(story, story_term_of_event(world_cluster(story->world), event->entry));
}

static bool has_room_for(struct story *story, struct story_event_kind *kind,
                         const struct shown_event *event) {
  bool of_role = event->object_kind != NULL &&
                 (strcmp(event->object_kind, "role") == 0 || strcmp(event->object_kind, "vm") == 0);
  if (story->is_cut_short || kind->told_in_moment == TOLD_IN_A_MOMENT)
    return false;
  if (!of_role || story_follows(story, event->object_name))
    return true;
  return kind->is_problem && kind->told_of_others++ < TOLD_OF_OTHER_ROLES;
}

void story_take_event(struct story *story, const struct shown_event *event) {
  if ((event->entry != NULL && tells_nothing_new(story, event->entry)) ||
      repeats_last(story, &story->last_event, event->text))
    return;
  if (story->brief != NULL) {
    story_brief_add(story->brief, story->time, event);
    return;
  }
  struct story_event_kind *kind = kind_of_event(story, event);
  if (kind == NULL) {
    story->lines.failed = true;
  } else if (has_room_for(story, kind, event)) {
    kind->told_in_moment++;
    tell_event(story, event);
  } else {
    kind->left_out_of_moment++;
    (void)repeats_last(story, &kind->example, event->text);
  }
}

static void tell_count_of_kind(struct story *story, const struct story_event_kind *kind,
                               uint64_t count, const char *when) {
  struct text text = {0};
  if (count == 0)
    return;
  if (count == 1)
    text_format(&text, "... %s: %s", when, text_get(&kind->example));
  else
    text_format(&text, "... %s, %" PRIu64 " more like: %s", when, count, text_get(&kind->example));
  story_tell(story, kind->is_problem ? STORY_PROBLEM : STORY_PLAIN, &text);
}

void story_tell_left_out(struct story *story, bool of_chapter) {
  for (size_t i = 0; i < story->kind_count; i++) {
    struct story_event_kind *kind = &story->kinds[i];
    if (kind->told_in_moment > 0)
      tell_count_of_kind(story, kind, kind->left_out_of_moment, "Also");
    else
      kind->left_out += kind->left_out_of_moment;
    kind->told_in_moment = 0;
    kind->left_out_of_moment = 0;
    if (of_chapter)
      tell_count_of_kind(story, kind, kind->left_out, "Meanwhile");
  }
  text_clear(&story->last_event);
  text_clear(&story->last_cause);
  if (of_chapter)
    story_free_events(story);
}
