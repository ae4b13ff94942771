#ifndef TOOLS_COMMAND_REHEARSE_REHEARSAL_REAL_TIME_H
#define TOOLS_COMMAND_REHEARSE_REHEARSAL_REAL_TIME_H
/* The clock for a program that migrates VMs, and may sleep or count its time-outs in real time.
 * The cluster must neither stand still while such a program sleeps, nor run hours ahead of it.
 * PowerShell needs none of this, because its sleeps are simulated.  Times are microseconds. */
#include "sim/testing/rehearsal/rehearsal_judge.h"
#include "sim/testing/server/server.h"

enum { FAST_CLOCK_SPEED = 100 }; /* of a command with libfaketime, and of its cluster */

struct real_time {
  bool is_off; /* set by the owner, if the whole command is a PowerShell script */
  const struct real_time *healthy; /* set by the owner, if the command has libfaketime */
  /* Zero at first */
  uint64_t script_client; /* the last PowerShell that has introduced itself */
  bool has_heard_lines;   /* the command is more than a ClusAPI program, as Ansible is */
  bool follows;           /* the cluster's clock follows the wall clock */
  bool is_only_clock;     /* and nothing else may push it on */
  uint64_t last_change;   /* the judge's, when it was last looked at */
  /* Real times, or 0 */
  uint64_t idle_since;    /* no migration has been under way since */
  uint64_t stalled_since; /* the command has only tried again since */
  uint64_t last_call, last_inspection;
  uint64_t asked_at; /* of the first request for a migration; until then, of the last call */
  /* About the calls after that request */
  uint64_t calls;
  uint64_t asked_clock, mean_pause; /* simulated times */
  bool has_seen_fault;              /* one came, or still waited, after the run's fault */
  bool is_spoiled;                  /* libfaketime does not work with the command */
  bool lacks_library;               /* libfaketime was wanted, but is missing */
};

/* Takes the line of any request, which is "" for a call. */
void real_time_hear(struct real_time *time, uint64_t client, const char *line);

/* Counts any request, before it runs. */
void real_time_count_call(struct real_time *time, const struct rehearsal_judge *judge,
                          uint64_t now);

/* Sets the server's clock for what the command has done so far. */
void real_time_update(struct real_time *time, struct server *server,
                      const struct rehearsal_judge *judge, uint64_t now);

/* Whether the command still polls or waits a real minute after its migrations have ended, or
 * its fast clock is spoiled. `session` is that of its processes. `silence` is the time since its
 * last call, on the stopwatch of the run. */
bool real_time_is_up(struct real_time *time, const struct server *server, int session, uint64_t now,
                     uint64_t silence);

/* Whether the command has polled with a fast clock for about so many of its own hours. */
bool real_time_has_polled_for(const struct real_time *time, unsigned hours);

/* Whether a PowerShell is connected, whose sleeps are simulated. */
bool real_time_has_script(const struct real_time *time, const struct server *server);

#endif
