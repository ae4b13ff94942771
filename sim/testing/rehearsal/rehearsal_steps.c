#include "sim/testing/rehearsal/rehearsal_steps.h"
#include <stdio.h>
#include <string.h>

void rehearsal_steps_hear_job(struct rehearsal_judge *judge, const char *cmdlet) {
  struct lost_step *job = &judge->open_job;
  if (cmdlet[0] != '\0' && job->name[0] != '\0')
    return;
  (void)snprintf(job->name, sizeof job->name, "%s", cmdlet);
  memcpy(job->place, judge->place, sizeof judge->place);
}

void rehearsal_steps_hear_shutdown(struct rehearsal_judge *judge) {
  if (judge->open_job.name[0] == '\0' || judge->overtaken_job.name[0] != '\0')
    return;
  judge->overtaken_job = judge->open_job;
  judge->early_takedown = judge->last_takedown;
}
