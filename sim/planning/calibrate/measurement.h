#ifndef SIM_PLANNING_CALIBRATE_MEASUREMENT_H
#define SIM_PLANNING_CALIBRATE_MEASUREMENT_H
/* Measured live migrations, independent of the file format.  Units are seconds and bytes. */
#include "sim/text/text.h"

/* In all files together.  Each takes more than 1 KB, and is simulated once. */
enum { MEASUREMENTS_MAX = 100000 };

enum { MEASURED_NAME_ROOM = 256, MEASURED_WINDOWS_MAX = 32 };

/* A duration, size or rate that was not measured. */
#define UNKNOWN (-1.0)

struct measurement {
  char machine[MEASURED_NAME_ROOM];
  char host[MEASURED_NAME_ROOM]; /* the source host; "" if unknown */
  const char *file;
  size_t line; /* the first line about this migration */
  double memory;
  double ended_at; /* since 1970, by the clock of its file */
  double total;    /* from the request to the end */
  double copy;     /* the brownout: while the guest ran */
  double blackout;
  double rest;     /* bytes that were sent in the blackout */
  unsigned passes; /* over the memory while the guest ran; 0: unknown */
  /* From performance counters: bytes sent per second, used memory, and (in `windows`) the memory
   * dirtied per interval. */
  double rate, used;
  bool compressed; /* most of its memory went through the compressor */
  unsigned window_count;
  struct dirty_window {
    double seconds, bytes;
  } windows[MEASURED_WINDOWS_MAX];
  double share;      /* of the host's bandwidth: 0.5 if one other migration ran throughout */
  double rest_share; /* the same in its blackout */
};

struct measurements {
  struct measurement *items;
  size_t count;
  struct text notes;     /* skipped rows and assumptions, one per line */
  const char *zone_file; /* the first file that names its time zone, or NULL */
  long zone;             /* that file's offset to UTC, in minutes */
};

/* Adds a measurement whose values are UNKNOWN.  Returns NULL at the limit, or if memory runs out.
 */
struct measurement *measurements_add(struct measurements *measurements, const char *file,
                                     size_t line, const char *machine);

/* The error message after measurements_add() or an allocation has failed. */
const char *measurements_problem(const struct measurements *measurements);

/* Whether the migration's duration is known, and not only its blackout. */
bool measurement_is_timed(const struct measurement *one);

/* Removes inconsistent or incomplete measurements with a note, and computes the bandwidth
 * shares.  Call it after each file, because times are comparable only within a file.  Returns false
 * if memory runs out. */
bool measurements_check(struct measurements *measurements, size_t from);

/* Orders two measurements by VM and values, for qsort(). */
int measurement_compare(const void *left, const void *right);

/* Sorts them by VM and values, so that no result depends on the order of rows and files. */
void measurements_sort(struct measurements *measurements);

void measurements_free(struct measurements *measurements);

#endif
