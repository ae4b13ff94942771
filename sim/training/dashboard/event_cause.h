#ifndef SIM_TRAINING_DASHBOARD_EVENT_CAUSE_H
#define SIM_TRAINING_DASHBOARD_EVENT_CAUSE_H
/* Why the cluster acted by itself.  These functions run in a watcher, right after the step that
 * made the decision, so they see the properties that the model saw.  If the step does not show a
 * cause, they leave the text empty. */
#include "sim/requests/world.h"

struct cause_step {
  const struct world *world;
  const struct cluster *cluster; /* the side that made the step */
  const struct event *event;
  const struct effects *effects;
  enum event_kind trigger; /* the event of which this step is a consequence */
};

struct cause {
  char text[2048];
  const char *rule; /* an id of docs/requirements/rules.csv, or NULL */
};

void cause_clear(struct cause *cause);

/* Appends a sentence.  The first rule that is given is kept. */
void cause_add(struct cause *cause, const char *rule, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Explains an entry of the event log. */
void cause_of_entry(const struct cause_step *step, const struct logged *entry, struct cause *cause);

/* An automatic action for which the model logs no event. */
struct unlogged_action {
  enum log_level level;
  uint32_t node;
  char text[2 * NAME_BYTES_MAX];
  struct cause cause;
};

/* Returns false unless the change is such an action. */
bool cause_of_unlogged_action(const struct cause_step *step, const struct change *change,
                              struct unlogged_action *action);

/* --- node_causes.c --- */

void cause_of_node_entry(const struct cause_step *step, const struct logged *entry,
                         struct cause *cause);

/* --- move_causes.c --- */

/* Why this step moves a group, or puts it into the move queue. */
void cause_of_move(const struct cause_step *step, uint32_t group, struct cause *cause);

/* Why a group cannot move to `node`.  CLUSTER_NONE stands for the best node. */
void cause_of_refused_move(const struct cause_step *step, uint32_t group, uint32_t node,
                           struct cause *cause);

/* Why a live migration has to wait, if a host has no free slot. */
void cause_of_missing_slot(const struct cluster *cluster, const struct logged *entry,
                           struct cause *cause);

/* The properties and rules that keep a group off a node. */
void cause_of_affinity(const struct cluster *cluster, uint32_t group, uint32_t node,
                       struct cause *cause);

#endif
