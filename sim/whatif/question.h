#ifndef SIM_WHATIF_QUESTION_H
#define SIM_WHATIF_QUESTION_H
/* Short questions: the study that each of them stands for. */
#include "sim/requests/world.h"
#include "sim/text/text.h"

struct question {
  const char *lose;    /* hosts, with commas between them, or "each"; NULL: another question */
  bool patch, year;    /* the others */
  const char *reboot;  /* how long a host is off while it is patched; NULL: nobody said */
  const char *network; /* speeds of the network, an arm each; NULL: as it is */
  const char
      *parallel;     /* live migrations of a host at the same time, an arm each; NULL: as it is */
  const char *hosts; /* how many more, an arm each: "+0,+1"; NULL: as it is */
};

/* Writes what stands behind the layout of `world`: arms and trials.  False with a sentence where
 * the question names what is not there. */
bool question_write(const struct question *question, const struct world *world, struct text *study,
                    char *error, size_t room);

#endif
