#ifndef SIM_WHATIF_OUTAGE_LIST_H
#define SIM_WHATIF_OUTAGE_LIST_H
/* Outages by name, as a person wants to read them: of trials that are worth a look, and of what is
 * lost with each host. */
#include "sim/text/text.h"
#include "sim/whatif/outage.h"
#include "sim/whatif/study.h"

struct listed_outage {
  size_t arm, trial;
  char *lost;           /* the host that was crashed to see this; NULL: it came in the trial */
  char *name;           /* of the machine or host that was down */
  struct outage outage; /* times are from the beginning of the trial */
};

struct outage_list {
  struct listed_outage *rows;
  size_t count, room;
  bool failed; /* memory was short */
};

/* Adds a copy. */
void outage_list_add(struct outage_list *list, const struct listed_outage *outage);

void outage_list_free(struct outage_list *list);

const char *outage_cause_word(enum outage_cause cause);

/* outages.csv: its first line, and those of a list. */
void outage_list_csv_header(struct text *text);
void outage_list_csv(const struct outage_list *list, const struct study *study, struct text *text);

/* A name as a field: in quotes, and quotes in it doubled. */
void outage_list_quote(struct text *text, const char *name);

#endif
