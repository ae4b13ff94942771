/* The states that a story tells: of the quorum, the nodes, the pool, and VMs and roles. */
#include "model/reports/describe.h"
#include "model/storage/pool.h"
#include "sim/testing/story/story.h"
#include "sim/testing/story/story_terms.h"
#include "sim/text/amount_text.h"
#include "sim/training/dashboard/pool_summary.h"
#include "sim/training/dashboard/quorum_summary.h"
#include <stdio.h>
#include <string.h>

enum { NAMES_IN_A_LINE = 5 };

/* --- the cluster and its nodes --- */

static void look_at_quorum(struct story_status *status, const struct cluster *cluster) {
  text_clear(&status->now);
  if (!cluster->created)
    return;
  struct quorum_summary summary = quorum_summary_of(cluster);
  struct status state = quorum_summary_status(cluster);
  text_format(&status->now, "Cluster %s: %s.", cluster_name(cluster, OBJECT_CLUSTER, 0),
              state.text);
  if (summary.nodes != 0)
    text_format(&status->now, " Votes: %u of %u present, %u needed.", (unsigned)summary.present,
                (unsigned)summary.total, (unsigned)votes_needed(&summary.votes));
  status->is_bad = state.tone != TONE_GOOD;
  status->term = story_term_of_quorum(cluster);
}

static void look_at_node(struct story *story, uint32_t node) {
  const struct cluster *cluster = world_view(story->world, 0);
  struct story_status *status = &story->nodes[node];
  struct status state = status_of_node(cluster, node);
  struct status_note note = status_note_of_node(story->world, node);
  const char *name = cluster_name(cluster, OBJECT_NODE, node);
  bool is_listed = state.tone == TONE_GOOD && !cluster->quorum_lost;
  (void)snprintf(story->node_names[node], NAME_BYTES_MAX, "%s", name);
  text_clear(&status->now);
  if (note.text[0] == '\0')
    text_format(&status->now, "Node %s: %s.", name, state.text);
  else if (is_listed && !cluster_host(cluster, node)->powered)
    text_format(&status->now, "Node %s: %s. The cluster still lists it as %s.", name, note.text,
                state.text);
  else if (is_listed || cluster->quorum_lost || state.tone == TONE_OFF)
    text_format(&status->now, "Node %s: %s.", name, note.text);
  else
    text_format(&status->now, "Node %s: %s (%s).", name, state.text, note.text);
  status->term = story_term_of_node(cluster, node);
  status->is_bad = state.tone > TONE_OFF || note.tone > TONE_OFF;
  /* The command or the event that adds a host or a node says enough. */
  bool is_new = status->told.used == 0 || !cluster->created;
  if (is_new && !status->is_bad && cluster_node(cluster, node)->state == NODE_NONE)
    text_clear(&status->now);
}

void story_look_at_cluster(struct story *story) {
  const struct cluster *cluster = world_view(story->world, 0);
  look_at_quorum(&story->quorum, cluster);
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
    look_at_node(story, node);
  text_clear(&story->pool.now);
  if (pool_exists(cluster)) {
    struct status health = pool_summary_status(cluster);
    text_format(&story->pool.now, "Storage pool: %s.", health.text);
    story->pool.is_bad = health.tone != TONE_GOOD;
  }
}

static void tell_status(struct story *story, struct story_status *status, bool tells_first) {
  if (strcmp(text_get(&status->now), text_get(&status->told)) == 0)
    return;
  bool is_news = status->now.used > 0 && (tells_first || status->told.used > 0 || status->is_bad);
  text_clear(&status->told);
  text_add(&status->told, text_get(&status->now));
  story->lines.failed |= status->now.failed || status->told.failed;
  if (is_news && !story->is_cut_short) {
    struct text text = {0};
    text_add(&text, text_get(&status->now));
    story_tell(story, STORY_PLAIN, &text);
    story_explain_once(story, status->term);
  }
}

static void add_problem(struct text *text, const struct story_status *status) {
  if (status->is_bad && status->now.used > 0)
    text_format(text, "\n%s", text_get(&status->now));
}

void story_print_problems(struct story *story, const char *heading) {
  struct text text = {0};
  text_add(&text, heading);
  add_problem(&text, &story->quorum);
  for (size_t node = 0; node < NODES_MAX; node++)
    add_problem(&text, &story->nodes[node]);
  add_problem(&text, &story->pool);
  if (text.used > strlen(heading))
    story_paragraph(&story->lines, &text);
  text_free(&text);
}

/* --- VMs and roles --- */

static bool track_has_news(const struct vm_track *track) {
  const struct track_state *now = &track->now, *told = &track->told;
  return told->text != NULL && now->state != MARK_REMOVED &&
         (strcmp(now->text, told->text) != 0 || now->node != told->node ||
          now->meaning != told->meaning);
}

static bool have_same_state(const struct vm_track *a, const struct vm_track *b) {
  return strcmp(a->now.text, b->now.text) == 0 && a->now.meaning == b->now.meaning &&
         (a->vm == CLUSTER_NONE) == (b->vm == CLUSTER_NONE) && a->now.vm_state == b->now.vm_state &&
         a->now.migration_state == b->now.migration_state;
}

static bool have_same_nodes(const struct vm_track *a, const struct vm_track *b) {
  return a->now.node == b->now.node && a->now.destination == b->now.destination;
}

static void add_track_state(struct text *text, const struct story *story,
                            const struct vm_track *track, uint64_t outage) {
  const struct track_state *now = &track->now;
  if (now->destination != CLUSTER_NONE)
    text_format(text, " from %s to %s", story->node_names[now->node],
                story->node_names[now->destination]);
  else if (now->node != CLUSTER_NONE)
    text_format(text, " on %s", story->node_names[now->node]);
  text_format(text, ": %s", now->text);
  if (outage > 0 && now->state != MARK_PAUSED)
    text_format(text, ", after %s of downtime", amount_of_time(outage).text);
  text_add(text, ".");
  bool migration = now->migration_state != track->told.migration_state;
  if (track->vm == CLUSTER_NONE || (!migration && now->vm_state == track->told.vm_state))
    return;
  text_format(text, " [VmState %u %s", (unsigned)now->vm_state, describe_vm_state(now->vm_state));
  if (migration)
    text_format(text, ", MigrationState %u %s", (unsigned)now->migration_state,
                describe_migration_state(now->migration_state));
  text_add(text, "]");
}

/* Tells the changed track at `first` in one line with all later ones to which the same happened.
 * In a crowd, that includes those on other nodes or with another downtime. */
static void tell_tracks_from(struct story *story, size_t first, bool is_crowd) {
  struct vm_track leader = *story->tracks.changed[first];
  uint64_t outage = vm_track_outage_before(&leader, story->time);
  struct text text = {0};
  size_t count = 0;
  bool is_followed = false, nodes_differ = false, outages_differ = false;
  for (size_t i = first; i < story->tracks.changed_count; i++) {
    struct vm_track *track = story->tracks.changed[i];
    if (!track_has_news(track) || !have_same_state(&leader, track))
      continue;
    bool other_nodes = !have_same_nodes(&leader, track);
    bool other_outage = vm_track_outage_before(track, story->time) != outage;
    if (!is_crowd && (other_nodes || other_outage))
      continue;
    nodes_differ |= other_nodes;
    outages_differ |= other_outage;
    if (count++ < NAMES_IN_A_LINE)
      text_format(&text, "%s%s", count > 1 ? ", " : "", track->name);
    track->told = track->now;
    is_followed = is_followed || story_follows(story, track->name);
  }
  if (count > NAMES_IN_A_LINE)
    text_format(&text, " and %zu more", count - NAMES_IN_A_LINE);
  if (nodes_differ)
    leader.now.node = leader.now.destination = CLUSTER_NONE;
  add_track_state(&text, story, &leader, outages_differ ? 0 : outage);
  if (is_followed || count > NAMES_IN_A_LINE) {
    story_tell(story, STORY_PLAIN, &text);
    story_explain_once(story, leader.now.meaning);
  }
  text_free(&text);
}

void story_tell_states(struct story *story) {
  struct vm_tracks *tracks = &story->tracks;
  for (size_t node = 0; node < NODES_MAX; node++)
    tell_status(story, &story->nodes[node], false);
  tell_status(story, &story->quorum, true);
  tell_status(story, &story->pool, true);
  for (size_t i = 0; i < tracks->changed_count && !tracks->failed; i++) {
    if (track_has_news(tracks->changed[i]) && !story->is_cut_short)
      tell_tracks_from(story, i, tracks->changed_count > STORY_ROLES_FOLLOWED);
    tracks->changed[i]->told = tracks->changed[i]->now;
  }
  vm_tracks_end_moment(tracks, story->lines.is_live);
}
