#ifndef SIM_SCENARIO_REAL_CLUSTER_CHANGE_JOURNAL_H
#define SIM_SCENARIO_REAL_CLUSTER_CHANGE_JOURNAL_H
/* The objects that a run has sent changes to. Other people may work on the cluster at the same
 * time; the journal tells the run's changes from theirs. */
#include "model/state/cluster.h"
#include "model/state/object_name.h"
#include "sim/text/string_list.h"

struct journal_entry {
  enum control_object kind;
  char name[NAME_BYTES_MAX];     /* now; "" for the cluster */
  char original[NAME_BYTES_MAX]; /* before the run */
  bool created, deleted;
  bool has_next_offline_action; /* a VM; the cluster does not report it */
};

struct change_journal {
  struct journal_entry *entries;
  size_t count, room;
  bool accepted;              /* the cluster has accepted a change, even if a later one undid it */
  bool moves_others;          /* a change such as a drain may have moved or stopped any role */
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

void journal_free(struct change_journal *journal);

#endif
