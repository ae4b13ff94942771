#ifndef SIM_SCENARIO_LANGUAGE_MEANT_TO_RUN_H
#define SIM_SCENARIO_LANGUAGE_MEANT_TO_RUN_H
/* Decides whether a cluster is meant to run a VM: for a list, the collector's file and a scenario
 * alike.  Such a VM that is off while a node is down makes every verdict negative. */
#include <stdbool.h>

/* The property PersistentState of the VM's resource.  A list does not have it. */
enum role_persistence { ROLE_PERSISTENCE_UNKNOWN, ROLE_KEPT_OFFLINE, ROLE_KEPT_ONLINE };

struct role_facts {
  bool is_clustered, has_no_auto_start, has_failed;
  enum role_persistence persistence;
};

static inline bool vm_is_meant_to_run(struct role_facts role) {
  bool is_wanted = role.persistence == ROLE_PERSISTENCE_UNKNOWN
                       ? role.has_failed
                       : role.persistence == ROLE_KEPT_ONLINE;
  return is_wanted && role.is_clustered && !role.has_no_auto_start;
}

#endif
