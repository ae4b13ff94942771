#ifndef TESTS_GUARANTEES_HISTORY_H
#define TESTS_GUARANTEES_HISTORY_H
/* Follows a session as its administrator would: what was asked for, and what happened.  It checks
 * the guarantees that hold at every moment.  What a VM is meant to do is taken from the requests,
 * never from PersistentState, which is the thing under test. */
#include "model/state/cluster.h"

struct run;

enum { SESSION_GROUPS_MAX = 64, SESSION_VMS_MAX = 48 };

enum intent {
  INTENT_UNKNOWN,    /* it becomes INTENT_RUN when the VM is seen running in its role */
  INTENT_OVERRIDDEN, /* the administrator has written PersistentState */
  INTENT_RUN,
  INTENT_STAY_OFF,
};

/* What has happened since the present drill began. */
struct incidents {
  bool interrupted[SESSION_VMS_MAX]; /* the VM has left Running */
  bool failed[SESSION_VMS_MAX];      /* one of its two resources became Failed */
  uint64_t down_since[SESSION_VMS_MAX], longest_outage[SESSION_VMS_MAX]; /* in microseconds */
  uint64_t left; /* the nodes that went Down */
  bool quorum_was_lost;
};

struct history {
  enum intent intents[SESSION_VMS_MAX];
  uint64_t stuck_until[SESSION_VMS_MAX]; /* when PendingTimeout must end its hang; 0: it has none */
  bool held[SESSION_GROUPS_MAX]; /* since it was last Online, a policy may have kept it down */
  uint64_t drained[SESSION_GROUPS_MAX];    /* the nodes whose drains wait for it to come online */
  uint64_t stopped, crashed;               /* Cluster services: by a command, and by a fault */
  bool left_behind[SESSION_VMS_MAX];       /* in this line, its failover has ended without memory */
  bool sent_control_code[SESSION_VMS_MAX]; /* VM_START_MIGRATION began its last migration */
  /* Its possible owners were changed during the start or move that is under way. */
  bool owners_changed_late[SESSION_GROUPS_MAX];
  struct incidents incidents;
  uint32_t epoch;
  uint64_t digest; /* before a line that only reads */
};

void history_begin(struct run *run);
void history_before_line(struct run *run, const char *line);
void history_after_line(struct run *run, const char *line);

#endif
