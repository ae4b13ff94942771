#ifndef SIM_ENGINE_WORLD_DATA_H
#define SIM_ENGINE_WORLD_DATA_H
/* Data types shared by the engine and the callers of sim/requests/world.h. Times are microseconds
 * of simulated time. */
#include "model/reports/event_log.h"
#include "model/reports/notification.h"
#include "sim/engine/random_stream.h"

/* How live migrations send memory (Set-VMHost -VirtualMachineMigrationPerformanceOption), of every
 * host. */
enum world_performance { WORLD_TCP, WORLD_COMPRESSION, WORLD_SMB };

/* The default and maximum number of host cores available for compression. */
enum { WORLD_IDLE_CORES = 16, WORLD_IDLE_CORES_MAX = 4096 };

/* The schedule of a fault that recurs or is repaired automatically. */
struct world_recurrence {
  uint64_t delay; /* until the first fault; 0: now, or at a random time if `mean` is set */
  uint64_t every; /* fixed interval from start to start */
  uint64_t mean;  /* or: mean random interval from one fault's end to the next */
  uint64_t lasts; /* time to repair, less than `every`; 0: no repair */
  int64_t shape;  /* with `mean`: Weibull shape, Q32.32; 0: exponential */
  int64_t spread; /* with `mean`: lognormal deviation around the median `lasts`, Q32.32; 0: none */
};

/* How the simulated resource DLL of one resource behaves. */
#define WORLD_NEVER (UINT64_C(1) << 60) /* it returns and never reports: PendingTimeout */
#define WORLD_HANGS (WORLD_NEVER + 1)   /* it does not return: DeadlockTimeout */
struct world_provider {
  uint64_t online, offline; /* durations; 0: use the global timings */
  uint32_t failures;        /* calls of Online that fail before one succeeds */
  bool event_handle;        /* the DLL signals failures, so LooksAlive is not polled (FOV-003) */
  uint64_t changed_at;      /* time of the last state change; 0: never */
};

/* One line of the event log, and one notification. */
struct world_log_line {
  uint64_t at, number; /* from 0 */
  struct logged logged;
  uint32_t view; /* the view's number when the line was logged */
};
struct world_notice {
  uint64_t at, number; /* from 0 */
  struct notification notification;
  uint32_t view;
  uint64_t elsewhere; /* hosts of the other views: their clients are not told */
};

#endif
