#ifndef SIM_WHATIF_QUESTION_H
#define SIM_WHATIF_QUESTION_H
/* Generates the study for --lose, --patch or --year.  Options that were not given are NULL. */
#include "sim/requests/world.h"
#include "sim/text/text.h"

struct question {
  const char *lose;     /* comma-separated host names, or "each" */
  bool patch, year;     /* --patch, --year */
  const char *reboot;   /* how long a host is off while it is patched */
  const char *network;  /* network speeds, one arm each */
  const char *parallel; /* numbers of simultaneous live migrations, one arm each */
  const char *hosts;    /* numbers of additional hosts, one arm each: "+0,+1" */
};

/* Appends the arms and trials for the cluster in `world`.  Returns false and sets `error` if an
 * option is invalid for that cluster. */
bool question_write(const struct question *question, const struct world *world, struct text *study,
                    char *error, size_t room);

#endif
