#ifndef SIM_TESTING_REHEARSAL_REHEARSAL_POLLING_H
#define SIM_TESTING_REHEARSAL_REHEARSAL_POLLING_H
/* Lets time pass for a command that polls without sleeping. A command that merely reads a lot must
 * get none, or a drain would finish that it forgot to await. */
#include <stdbool.h>
#include <stdint.h>

enum { POLLING_HASHES = 1 << 14 };

/* Zero at first, and again whenever the command sleeps or changes something. */
struct polling {
  uint64_t work, rounds, passed;
  bool reports; /* the calls are those of one cmdlet, such as ConvertTo-Json, and do not count */
  uint8_t seen[POLLING_HASHES / 8]; /* a bit for each line that it has sent */
};

/* Counts a request, whose line is empty if it is a call. `objects` is the size of the cluster.
 * Returns the microseconds that should pass now. */
uint64_t polling_hear(struct polling *polling, const char *line, uint32_t objects);

#endif
