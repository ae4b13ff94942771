#include "sim/testing/library/hosts_clock.h"
#include "sim/testing/library/library_cluster.h"
#include "sim/testing/library/library_server.h"
#include "sim/testing/library/wsfcsim.h"
#include <stdatomic.h>
#include <uv.h>

static struct {
  uint64_t wall, simulated; /* at the last note */
  _Atomic uint64_t lead;    /* read without the lock, so that a long call delays no other thread */
  atomic_bool is_fast;
} hosts_clock;

void hosts_clock_begin(uint64_t wall, uint64_t simulated, bool is_fast) {
  hosts_clock.wall = wall;
  hosts_clock.simulated = simulated;
  hosts_clock.is_fast = is_fast;
}

void hosts_clock_note(uint64_t wall, uint64_t simulated) {
  uint64_t at_wall_speed = hosts_clock.simulated + (wall - hosts_clock.wall);
  if (simulated > at_wall_speed)
    hosts_clock.lead += simulated - at_wall_speed;
  hosts_clock.wall = wall;
  hosts_clock.simulated = simulated;
}

/* Only for sim/testing/windows_shim and the PowerShell modules: the lead in microseconds. */
ULONGLONG WINAPI WsfcsimClockLead(void);
ULONGLONG WINAPI WsfcsimClockLead(void) {
  if (hosts_clock.is_fast)
    library_note_fast_clock();
  return hosts_clock.lead + library_server_lead();
}

ULONGLONG WINAPI WsfcsimTickCount(void) {
  uint64_t lead = WsfcsimClockLead();
  return (uv_hrtime() / 1000 + lead) / 1000;
}
