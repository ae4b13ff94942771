#ifndef SIM_PLANNING_CALIBRATE_COPY_TIME_H
#define SIM_PLANNING_CALIBRATE_COPY_TIME_H
/* Inverts the pre-copy model: derives used memory and dirty rate from measured durations.
 * Amounts of memory are expressed in seconds of transfer time, so the bandwidth need not be
 * known. */

struct copied_memory {
  double used;     /* the first pass */
  double dirtying; /* dirty rate / bandwidth: the ratio of a pass to the previous one */
  unsigned passes;
};

/* `copy` is the duration of all passes while the guest ran, and `rest` the remainder sent in the
 * blackout.  If `passes` is 0, uses the fewest passes that fit a copy that ends once the
 * remainder is below `goal`, or after `most` passes. */
struct copied_memory copy_time_explain(double copy, double rest, unsigned passes, double goal,
                                       unsigned most);

#endif
