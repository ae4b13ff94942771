#ifndef SIM_TESTING_LIBRARY_SLEPT_TIME_H
#define SIM_TESTING_LIBRARY_SLEPT_TIME_H
/* Measures how long the program slept between two calls: wall time in which it gave up the
 * processor voluntarily. A program that only computes has slept for 0, however busy the computer
 * is. */
#include <stdint.h>

/* Marks the end of a call. `now` is from uv_hrtime(). */
void slept_time_begin(uint64_t now);

/* Microseconds slept since that mark, rounded down to milliseconds; 0 if less than 10 ms. */
uint64_t slept_time(void);

#endif
