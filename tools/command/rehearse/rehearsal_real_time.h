#ifndef TOOLS_COMMAND_REHEARSE_REHEARSAL_REAL_TIME_H
#define TOOLS_COMMAND_REHEARSE_REHEARSAL_REAL_TIME_H
/* The clock for a program that migrates VMs, and may sleep or count its time-outs in real time.
 * The cluster must neither stand still while such a program sleeps, nor run hours ahead of it.
 * PowerShell needs none of this, because its sleeps are simulated.  Times are microseconds. */
#include "sim/rehearsal/rehearsal_judge.h"
#include "sim/server/server.h"

struct real_time {
  bool is_off; /* set by the owner, if the whole command is a PowerShell script */
  /* Zero at first */
  uint64_t script_client; /* the last PowerShell that has introduced itself */
  bool has_heard_lines;   /* the command is more than a ClusAPI program, as Ansible is */
  bool follows;           /* the cluster's clock follows the wall clock */
  bool is_only_clock;     /* and nothing else may push it on */
  uint64_t last_change;   /* the judge's, when it was last looked at */
  /* Real times, or 0 */
  uint64_t idle_since;    /* no migration has been under way since */
  uint64_t stalled_since; /* the command has only tried again since */
};

/* Takes the line of any request, which is "" for a call. */
void real_time_hear(struct real_time *time, uint64_t client, const char *line);

/* Sets the server's clock for what the command has done so far. */
void real_time_update(struct real_time *time, struct server *server,
                      const struct rehearsal_judge *judge, uint64_t now);

/* Whether the command still polls or waits a real minute after its migrations have ended. */
bool real_time_is_up(struct real_time *time, const struct server *server, uint64_t last_call,
                     uint64_t now);

/* Whether a PowerShell is connected, whose sleeps are simulated. */
bool real_time_has_script(const struct real_time *time, const struct server *server);

#endif
