#ifndef SIM_PLANNING_WHATIF_QUESTIONS_INQUIRY_H
#define SIM_PLANNING_WHATIF_QUESTIONS_INQUIRY_H
/* What every question needs to reach its verdict: the user's cluster and a sandbox.  A verdict is
 * derived from the study alone, so it is the same for any number of jobs and shards. */
#include "sim/planning/whatif/findings.h"
#include "sim/planning/whatif/questions/sandbox.h"
#include "sim/planning/whatif/verdict.h"
#include "sim/requests/world_differences.h"

struct inquiry {
  const struct study *study;
  struct verdict *verdict;
  struct world *base;            /* the cluster as the user described it */
  struct text preparation;       /* commands between `base` and the arms */
  struct text repairs;           /* see trouble_list_repairs() */
  struct difference_set ignored; /* the settings that the verdict names as ignored */
  struct sandbox sandbox;        /* has the error */
};

/* Describes the cluster, and begins the headline with the VMs that were left out.  `preparation` is
 * for a study without a `question`.  Returns false on failure; close the inquiry in both cases. */
bool inquiry_open(struct inquiry *inquiry, const struct study *study, const char *preparation,
                  bool starts_off_vms, bool (*stop)(void *context), struct verdict *verdict);
void inquiry_close(struct inquiry *inquiry);

/* Call this last.  It makes the repairs an action, and begins the advice of a negative verdict with
 * them.
 */
void inquiry_advise_repairs(struct inquiry *inquiry);

/* Adds the study's doubts about live migration to the verdict. */
void inquiry_doubt_migration(struct inquiry *inquiry);

/* Adds a doubt if VMs with Dynamic Memory have less than they demand in the sandbox's last state,
 * or would after the loss of a host of `ready`.  Only the test of survival counts that as a
 * failure. */
void inquiry_doubt_demand(struct inquiry *inquiry, const struct world *ready);

/* Whether the input states the processors of the VMs and of the hosts. */
bool inquiry_knows_processors(const struct inquiry *inquiry);

/* Appends the commands of a part of the study. */
void inquiry_commands(const struct study *study, struct study_part part, struct text *text);

/* Returns the world after the preparation and `commands`.  On failure, returns NULL and fails the
 * sandbox.  VMs that are stranded, or that the commands have stopped, make the verdict negative,
 * and are named. */
struct world *inquiry_prepare(struct inquiry *inquiry, const char *commands);

/* The verdicts of the questions that a study can name.  They return false if the sandbox has
 * failed, or if the trials were edited so that they no longer ask that question. */
bool inquiry_losses(struct inquiry *inquiry);
bool inquiry_patching(struct inquiry *inquiry);
bool inquiry_year(struct inquiry *inquiry, const struct findings *findings);

/* Finds the verdict of a study with a `question`.  On failure, returns false and sets `error`. */
bool inquiry_judge(const struct findings *findings, bool (*stop)(void *context),
                   struct verdict *verdict, char error[SANDBOX_ERROR_SIZE]);

#endif
