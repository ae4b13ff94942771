#ifndef SIM_PLANNING_WHATIF_MOVE_ACCOUNT_H
#define SIM_PLANNING_WHATIF_MOVE_ACCOUNT_H
/* Counts how the live migrations, drains and other moves of a trial ended, and puts that in words.
 */
#include "sim/planning/whatif/outcome.h"
#include "sim/requests/world.h"
#include "sim/text/string_list.h"

/* A line of a study asks for a move if one of its words matches. */
#define MOVE_WORDS "move Move-* -Drain* -ForceDrain -Failback Invoke-CauRun *START_MIGRATION"

/* These lines also cause moves, but their refusal is not that of a move. */
#define MOVING_WORDS MOVE_WORDS " Stop-ClusterNode Stop-Computer Restart-Computer"

/* The results of world_host_performance(), and their names. */
enum { OPTION_OF_TCP, OPTION_OF_COMPRESSION, OPTION_OF_SMB };
const char *move_option_name(uint64_t option);

/* The ways in which a move does not succeed. */
enum move_setback {
  SETBACK_FAILED_MIGRATION,
  SETBACK_FAILED_DRAIN,
  SETBACK_FAILED_MOVE, /* one that is not live, or a failback that did not begin */
  SETBACK_REFUSED_MOVE,
  SETBACK_UNFINISHED_MIGRATION,
  SETBACK_UNFINISHED_DRAIN,
  SETBACKS
};

/* The details of a trial that is run again.  Functions that fill an account accept NULL. */
struct move_account {
  struct string_list names[SETBACKS]; /* of the VMs, nodes or lines */
  struct text longest, blackout;      /* explain the longest migration, and the longest blackout */
  uint64_t longest_time, blackout_time;
};

void move_count_setback(struct outcome *outcome, struct move_account *account,
                        enum move_setback setback, const char *name);

/* Counts the VM's latest live migration.  Call this when it ends, or when the trial does first. */
void move_count_migration(struct outcome *outcome, struct move_account *account,
                          const struct world *world, uint32_t vm);

/* Whether `a` has more setbacks of some kind than `b`. */
bool move_has_more_setbacks(const struct outcome *a, const struct outcome *b);

/* Whether a VM, node or line has a setback in `a` that it does not have in `b`. */
bool move_has_other_setbacks(const struct move_account *a, const struct move_account *b);

/* If there are setbacks from `first` on, appends `before` and "1 failed drain (HV1) and 2 refused
 * moves", and returns true. */
bool move_say_setbacks(const struct outcome *outcome, const struct move_account *account,
                       enum move_setback first, const char *before, struct text *text);

/* Adds the explanations of the longest migration and the longest blackout to the list. */
void move_account_reasons(const struct move_account *account, struct string_list *reasons);
void move_account_free(struct move_account *account);

#endif
