#ifndef SIM_TESTING_LIBRARY_HOSTS_CLOCK_H
#define SIM_TESTING_LIBRARY_HOSTS_CLOCK_H
/* The hosts' clock is the wall clock plus a lead, which grows whenever simulated time runs faster.
 * Hold the library's lock for these functions.  Both times are in microseconds. */
#include <stdbool.h>
#include <stdint.h>

/* A new cluster keeps the lead of the previous one.  `is_fast`: it has a clock such as 20x. */
void hosts_clock_begin(uint64_t wall, uint64_t simulated, bool is_fast);

/* Since the last note, the hosts' clock has advanced by the longer of the two times. */
void hosts_clock_note(uint64_t wall, uint64_t simulated);

#endif
