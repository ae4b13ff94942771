#ifndef SIM_ENGINE_WORLD_DATA_H
#define SIM_ENGINE_WORLD_DATA_H
/* Plain data that the engine keeps and the world's owner gives or reads (sim/requests/world.h).
 * Times are microseconds of virtual time. */
#include "model/reports/event_log.h"
#include "model/reports/notification.h"
#include "sim/engine/random_stream.h"

/* How live migrations send memory (Set-VMHost -VirtualMachineMigrationPerformanceOption), of every
 * host. */
enum world_performance { WORLD_TCP, WORLD_COMPRESSION, WORLD_SMB };

/* Processor cores of a host that have time to compress memory, where nobody says how many. */
enum { WORLD_IDLE_CORES = 16, WORLD_IDLE_CORES_MAX = 4096 };

/* A fault that comes again and again, or once and is repaired. */
struct world_recurrence {
  uint64_t delay; /* to the first; 0: it comes at once, with a mean after a random time */
  uint64_t every; /* from beginning to beginning, */
  uint64_t mean;  /* or random, as likely at any moment, from the end of one to the next */
  uint64_t lasts; /* then it is repaired; less than `every`.  0: it is not repaired */
  int64_t shape;  /* with `mean`: a Weibull distribution's, Q32.32; 0: as likely at any moment */
  int64_t spread; /* with `mean`: `lasts` is the median of a lognormal distribution with this
                   * deviation, Q32.32; 0: it always lasts as long */
};

/* How the simulated resource DLL of one resource behaves. */
#define WORLD_NEVER (UINT64_C(1) << 60) /* it returns and never reports: PendingTimeout */
#define WORLD_HANGS (WORLD_NEVER + 1)   /* it does not return: DeadlockTimeout */
struct world_provider {
  uint64_t online, offline; /* 0: what `timing` says */
  uint32_t failures;        /* calls of Online that fail before one succeeds */
  bool event_handle;        /* it says itself when its resource dies, and LooksAlive is not called:
                             * its Online gave one back (FOV-003) */
  uint64_t changed_at;      /* when the state of the resource was another one last; 0: never */
};

/* One line of the event log, and one notification. */
struct world_log_line {
  uint64_t at, number; /* from 0 */
  struct logged logged;
  uint32_t view; /* the number it had then */
};
struct world_notice {
  uint64_t at, number; /* from 0 */
  struct notification notification;
  uint32_t view;
  uint64_t elsewhere; /* hosts of the other views: their clients are not told */
};

#endif
