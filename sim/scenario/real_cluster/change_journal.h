#ifndef SIM_SCENARIO_REAL_CLUSTER_CHANGE_JOURNAL_H
#define SIM_SCENARIO_REAL_CLUSTER_CHANGE_JOURNAL_H
/* The objects that a run has sent changes to. Other people may work on the cluster at the same
 * time; the journal tells the run's changes from theirs. */
#include "model/properties/property_list.h"
#include "model/state/cluster.h"
#include "model/state/object_name.h"
#include "sim/scenario/real_cluster/cluster_snapshot.h"
#include "sim/text/string_list.h"

struct journal_entry {
  enum control_object kind;
  char name[NAME_BYTES_MAX];     /* now; "" for the cluster */
  char original[NAME_BYTES_MAX]; /* before the run */
  bool created, deleted;
  bool has_next_offline_action; /* a VM; the cluster does not report it */
  bool only_preempted;          /* a group that was sent nothing, but had to give up its memory */
  bool unseen;                  /* the run has not read the object since its latest change */
  struct string_list intents;   /* "ASPECT=VALUE": the latest request for each aspect */
};

/* The aspects of intents. A group has those for the owner and state of its resources. */
#define INTENT_EXISTS "exists" /* "yes" or "no" */
#define INTENT_NAME   "name"
#define INTENT_OWNER  "owner" /* "" if the cluster chooses the node */
#define INTENT_STATE  "state"
#define INTENT_AWAY   "away" /* a drain has found the role away from its earlier owner */

/* The most that the run's calls can have done to an object. Each includes those before it. */
enum journal_power {
  POWER_NONE,
  POWER_SETTINGS,
  POWER_MOVES,  /* a role can have moved or failed */
  POWER_STATES, /* it can have been asked to start or stop */
  POWER_DESTRUCTIVE
};

struct change_journal {
  struct journal_entry *entries;
  size_t count;
  bool accepted;              /* the cluster has accepted a change, even if a later one undid it */
  bool moves_others;          /* a change such as a drain may have moved or stopped other roles */
  bool moves_all;             /* the journal does not say which; from a file of up to 0.12.0 */
  struct string_list lasting; /* requests whose effect cannot be read or undone */
};

/* The entry of the object that has this name now, or NULL. */
struct journal_entry *journal_find(const struct change_journal *journal, enum control_object kind,
                                   const char *name);

/* The entry of the object that had this name before the run, or NULL. */
struct journal_entry *journal_find_original(const struct change_journal *journal,
                                            enum control_object kind, const char *name);

/* Finds or adds the entry. Returns NULL if memory is short. Earlier pointers become invalid. */
struct journal_entry *journal_touch(struct change_journal *journal, enum control_object kind,
                                    const char *name);

/* Adds an entry, also if there is one with this name. Otherwise as journal_touch(). */
struct journal_entry *journal_append(struct change_journal *journal, enum control_object kind,
                                     const char *name);

/* Records the value that the run is about to ask for. If it is cut off before it has seen the
 * result, this identifies the result as its own. */
void journal_intend(struct journal_entry *entry, const char *aspect, const char *value);
void journal_intend_property(struct journal_entry *entry, bool is_private,
                             const struct property_item *item);

/* These return false if `entry` is NULL. */
bool journal_has_intent(const struct journal_entry *entry, const char *aspect);
bool journal_intends(const struct journal_entry *entry, const char *aspect, const char *value);
bool journal_intends_property(const struct journal_entry *entry, bool is_private,
                              const struct property_item *item);

/* Whether the run has written this property, with whatever value. */
bool journal_names_property(const struct journal_entry *entry, bool is_private,
                            const char *property);

/* A set of an object's settings: its facts, and the properties that a call does not name. */
#define SETTING_FACT(fact)         (UINT32_C(1) << (fact))
#define SETTING_PRIVATE_PROPERTIES SETTING_FACT(FACT_COUNT)
#define SETTING_COMMON_PROPERTIES  SETTING_FACT(FACT_COUNT + 1)
#define SETTINGS_ALL               (SETTING_FACT(FACT_COUNT + 2) - 1)

void journal_add_settings(struct journal_entry *entry, uint32_t settings);

/* Whether the run's calls can have changed one of these settings. `entry` may be NULL. */
bool journal_may_set(const struct journal_entry *entry, uint32_t settings);

/* Raises the entry's power to at least `power`. */
void journal_raise_power(struct journal_entry *entry, enum journal_power power);

/* POWER_NONE if `entry` is NULL. The restore files before 0.10 lack it, and give the highest. */
enum journal_power journal_power(const struct journal_entry *entry);

void journal_free(struct change_journal *journal);

#endif
