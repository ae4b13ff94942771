#ifndef TESTS_GUARANTEES_DRILL_H
#define TESTS_GUARANTEES_DRILL_H
/* A drill is an ordinary procedure or a single failure.  It runs on the healthy cluster that a
 * random session leaves, so that whatever the history has hidden in the state comes to light. */
#include "tests/simulation/run.h"

struct drill {
  struct run *run;
  const struct world *world;
  const struct cluster *cluster;
  uint64_t log_begin;   /* the number of its first entry in the event log */
  uint32_t vm;          /* a random clustered VM that runs, and that nothing restricts */
  uint32_t node, other; /* its host, and another random node */
  const char *vm_name, *role_name, *node_name, *other_name;
  /* As the drill found them: */
  bool ran[SESSION_VMS_MAX];
  bool migrates_live[SESSION_VMS_MAX]; /* it can, and that is its move type */
  uint32_t hosts[SESSION_VMS_MAX];
};

/* Runs a few drills whose conditions the cluster meets. */
void drills_run(struct run *run);

/* Each returns false, without having done anything, if its conditions are not met. */
#define DRILL(function) bool function(struct drill *drill);
#include "tests/guarantees/drills.def"
#undef DRILL

/* Every clustered VM that ran, and that no policy restricts, runs. */
void drill_expect_running(struct drill *drill, enum guarantee guarantee, const char *problem);

/* None of these VMs was down for longer than `limit` microseconds at a time. */
void drill_expect_outages_within(struct drill *drill, enum guarantee guarantee, uint64_t limit);

/* None of them was Failed. */
void drill_expect_no_failed_vm(struct drill *drill, enum guarantee guarantee);

/* The event log has no failed drain or resource.  With `no_error`, it has no error at all. */
void drill_expect_clean_log(struct drill *drill, bool no_error);

void drill_advance(struct drill *drill, uint64_t microseconds);

/* Makes the checks above ignore what the drill has done so far. */
void drill_forget_incidents(struct drill *drill);

/* The VM has been Running all the time. */
void drill_expect_uninterrupted(struct drill *drill, enum guarantee guarantee, uint32_t vm);

/* The VMs of this host that are not clustered, and that start with it, run again. */
void drill_expect_local_vms(struct drill *drill, uint32_t host);

/* The VM is on this node, unless load balancing or a preferred owner may have moved it. */
void drill_expect_host(struct drill *drill, enum guarantee guarantee, uint32_t vm, uint32_t node);

/* Moves the drill's VM to the other node in one of the ways that an administrator has, if that node
 * has room.  Returns whether it is there afterwards. */
bool drill_move_role(struct drill *drill);

#endif
