#ifndef SIM_PLANNING_WHATIF_OUTAGE_H
#define SIM_PLANNING_WHATIF_OUTAGE_H
/* An interval in which a VM was not running, or a host had no power. */
#include <stdbool.h>
#include <stdint.h>

enum outage_cause {
  OUTAGE_FAILOVER, /* its host, its guest or a resource of its group failed */
  OUTAGE_NO_ROOM,  /* a failover for which no host had enough free memory */
  OUTAGE_BLACKOUT,
  OUTAGE_PLANNED,
};
enum { OUTAGE_CAUSES = OUTAGE_PLANNED + 1 };

struct outage {
  bool of_host; /* else of a VM */
  uint32_t index;
  enum outage_cause cause;
  uint64_t since, until;
  bool lasting; /* still in progress when the trial ended */
};

/* A longer blackout, in microseconds, counts as downtime.  The limit is our choice. */
enum { HARMLESS_BLACKOUT = 2000000 };

static inline bool outage_is_downtime(const struct outage *outage) {
  return !outage->of_host &&
         (outage->cause != OUTAGE_BLACKOUT || outage->until - outage->since > HARMLESS_BLACKOUT);
}

#endif
