#ifndef SIM_PLANNING_WHATIF_OUTAGE_LIST_H
#define SIM_PLANNING_WHATIF_OUTAGE_LIST_H
/* Lists of outages with object names, for reports and outages.csv. */
#include "sim/planning/whatif/outage.h"
#include "sim/planning/whatif/study.h"
#include "sim/text/text.h"

struct listed_outage {
  size_t arm, trial;
  char *lost;           /* the host whose crash was simulated for the report; NULL in a trial */
  char *name;           /* of the VM or host that was down */
  struct outage outage; /* times are from the beginning of the trial */
};

struct outage_list {
  struct listed_outage *rows;
  size_t count;
  bool failed; /* memory ran out */
};

/* Adds a copy. */
void outage_list_add(struct outage_list *list, const struct listed_outage *outage);

/* The outages of VMs that count as downtime, so without short blackouts. */
struct counted_outages {
  uint64_t count, downtime, longest;
};
struct counted_outages outage_list_count(const struct outage_list *list, size_t arm);

void outage_list_free(struct outage_list *list);

const char *outage_cause_word(enum outage_cause cause);

/* Append the header and the rows of outages.csv. */
void outage_list_csv_header(struct text *text);
void outage_list_csv(const struct outage_list *list, const struct study *study, struct text *text);

#endif
