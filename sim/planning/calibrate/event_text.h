#ifndef SIM_PLANNING_CALIBRATE_EVENT_TEXT_H
#define SIM_PLANNING_CALIBRATE_EVENT_TEXT_H
/* Reads the message of a live migration event.  Messages are translated, so only the quoted name
 * of the VM, the numbers and the words for seconds are used. */
#include "sim/planning/calibrate/measurement.h"

struct event_text {
  char machine[MEASURED_NAME_ROOM]; /* "" if nothing is quoted */
  double seconds;                   /* the first number with a unit of time, or UNKNOWN */
  double count;                     /* the first number without one, or UNKNOWN */
  double lone; /* the only number, read as a decimal; UNKNOWN if there are none or several */
};

struct event_text event_text_read(const char *message);

/* Reads an event's field such as "0.9" or "0,9".  Returns UNKNOWN if it is not a number. */
double event_text_decimal(const char *field);

#endif
