#ifndef SIM_CALIBRATE_MEASUREMENT_H
#define SIM_CALIBRATE_MEASUREMENT_H
/* Live migrations as somebody measured them, from whatever file.  Seconds and bytes. */
#include "sim/text/text.h"

enum { MEASURED_NAME_ROOM = 256, MEASURED_WINDOWS_MAX = 32 };

/* Of a duration, a size or a rate. */
#define UNKNOWN (-1.0)

struct measurement {
  char machine[MEASURED_NAME_ROOM];
  char host[MEASURED_NAME_ROOM]; /* it left; "" where the file does not say */
  const char *file;
  size_t line; /* that tells of it first */
  double memory;
  double ended_at; /* since 1970, by the clock of its file */
  double total;    /* from the request to the end */
  double copy;     /* the brownout: while the guest ran */
  double blackout;
  double rest;     /* bytes that were sent in the blackout */
  unsigned passes; /* over the memory while the guest ran; 0: unknown */
  /* From performance counters: what was sent a second, the memory in use, and how much of it the
   * guest dirtied in how long. */
  double rate, used;
  bool compressed; /* most of its memory went through the compressor */
  unsigned window_count;
  struct dirty_window {
    double seconds, bytes;
  } windows[MEASURED_WINDOWS_MAX];
  double share;      /* of its host's network: 0.5 while another one was migrated all the time */
  double rest_share; /* the same in its blackout */
};

struct measurements {
  struct measurement *items;
  size_t count, room;
  struct text notes;     /* what was left out or assumed: a sentence a line */
  const char *zone_file; /* the first one that names its time zone; NULL: none */
  long zone;             /* minutes from its clock to UTC */
};

/* A new one of which nothing else is known; NULL when memory is short. */
struct measurement *measurements_add(struct measurements *measurements, const char *file,
                                     size_t line, const char *machine);

/* Takes out what contradicts itself or says too little, with a sentence, and finds out how the
 * network was shared.  Call it when a file has been read: only its times are comparable. */
void measurements_check(struct measurements *measurements, size_t from);

void measurements_free(struct measurements *measurements);

#endif
