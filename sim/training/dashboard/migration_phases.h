#ifndef SIM_TRAINING_DASHBOARD_MIGRATION_PHASES_H
#define SIM_TRAINING_DASHBOARD_MIGRATION_PHASES_H
/* The names of the phases of live migrations and storage migrations, and what happens in them. */
#include "model/machines/vm_move.h"

struct phase_words {
  const char *name;    /* "Copying memory" */
  const char *meaning; /* a sentence for those who do not know the name, or NULL */
};

/* The migration or the move must be in progress. */
struct phase_words phase_of_live_migration(enum vm_migration_phase phase);
struct phase_words phase_of_storage_migration(enum vm_move_phase phase);

#endif
