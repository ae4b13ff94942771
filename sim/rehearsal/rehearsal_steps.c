#include "sim/rehearsal/rehearsal_steps.h"
#include "model/state/node_set.h"
#include <stdio.h>
#include <string.h>

static void keep_first_step(const struct rehearsal_judge *judge, const char *name,
                            struct lost_step *step) {
  if (step->name[0] != '\0')
    return;
  (void)snprintf(step->name, sizeof step->name, "%s", name);
  memcpy(step->place, judge->place, sizeof judge->place);
}

void rehearsal_steps_hear_missing(struct rehearsal_judge *judge, const char *name) {
  for (uint64_t left = judge->paused; left != 0; left &= left - 1)
    keep_first_step(judge, name, &judge->nodes[node_set_first(left)].missing);
}

void rehearsal_steps_hear_job(struct rehearsal_judge *judge, const char *cmdlet) {
  if (cmdlet[0] == '\0')
    judge->open_job.name[0] = '\0';
  else
    keep_first_step(judge, cmdlet, &judge->open_job);
}

void rehearsal_steps_hear_resume(struct rehearsal_judge *judge, uint32_t node) {
  if (judge->nodes[node].missing.name[0] != '\0')
    judge->resumed_without_step |= node_set_of(node);
}

void rehearsal_steps_hear_shutdown(struct rehearsal_judge *judge) {
  judge->serviced |= node_set_of(judge->last_takedown.node);
  if (judge->open_job.name[0] == '\0' || judge->overtaken_job.name[0] != '\0')
    return;
  judge->overtaken_job = judge->open_job;
  judge->early_takedown = judge->last_takedown;
}

uint32_t rehearsal_steps_unserviced_host(const struct rehearsal_judge *judge) {
  uint64_t hosts = judge->resumed_without_step & ~judge->serviced;
  return hosts != 0 ? node_set_first(hosts) : CLUSTER_NONE;
}
