#include "sim/testing/rehearsal/rehearsal_act_list.h"
#include "sim/testing/rehearsal/rehearsal_finding.h"
#include <stdio.h>

/* A loop can try an act without end. */
enum { LISTED_ACTS_MAX = 400, ACT_SIZE = 64 };

#define ACT_COLUMNS "  %-18s %-15s %-*s"

void rehearsal_act_list_add(struct rehearsal_judge *judge, uint32_t node, const char *act) {
  enum { ACT_WIDTH = 24 };
  const struct cluster *cluster = world_view(judge->world, 0);
  if (judge->act_count == 0)
    text_format(&judge->acts, ACT_COLUMNS " line\n", "time", "node", ACT_WIDTH, "act");
  if (++judge->act_count > LISTED_ACTS_MAX)
    return;
  bool has_place = judge->place[0] != '\0';
  text_format(&judge->acts, ACT_COLUMNS "%s%s\n", finding_time(judge, world_now(judge->world)).text,
              node < cluster->count[OBJECT_NODE] ? cluster_name(cluster, OBJECT_NODE, node) : "-",
              has_place ? ACT_WIDTH : 0, act, has_place ? " " : "", judge->place);
}

/* A shutdown stops its node's service too, which is no act of its own. */
static const char *act_of(const struct heard_step *step, bool is_refused) {
  switch (step->event->kind) {
  case EVENT_PAUSE_NODE:
    return "pause";
  case EVENT_DRAIN_NODE:
    return "drain";
  case EVENT_RESUME_NODE:
    return "resume";
  case EVENT_SHUT_DOWN_HOST:
    return step->event->argument != 0 ? "restart" : "shutdown";
  case EVENT_STOP_NODE:
    return step->is_request || is_refused ? "stop" : NULL;
  default:
    return NULL;
  }
}

void rehearsal_act_list_hear(struct rehearsal_judge *judge, const struct heard_step *step,
                             bool is_refused) {
  char words[ACT_SIZE];
  const char *act = step->is_follow_up ? NULL : act_of(step, is_refused);
  if (step->event->kind == EVENT_STOP_CLUSTER && !is_refused)
    rehearsal_act_list_add(judge, CLUSTER_NONE, "stop of the cluster");
  if (act == NULL)
    return;
  (void)snprintf(words, sizeof words, "%s%s", act, is_refused ? ", refused" : "");
  rehearsal_act_list_add(judge, step->event->subject, words);
}

void rehearsal_act_list_end(struct rehearsal_judge *judge) {
  if (judge->act_count > LISTED_ACTS_MAX)
    text_format(&judge->acts, "  and %zu more\n", judge->act_count - LISTED_ACTS_MAX);
}
