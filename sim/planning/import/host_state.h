#ifndef SIM_PLANNING_IMPORT_HOST_STATE_H
#define SIM_PLANNING_IMPORT_HOST_STATE_H
/* Reads whether a host is up.  Internal to sim/planning/import. */
#include "sim/planning/import/estate_rows.h"

#define HOST_STATE_EXPECTED "a state such as Up, Down, Paused or Maintenance"

/* Returns false, and leaves `state` unchanged, if the word is not known. */
bool host_state_of_word(const char *word, enum estate_host_state *state);

struct host_condition {
  bool is_stated;
  enum estate_host_state state;
  struct estate_cell cell; /* which states it */
  bool is_watched;         /* some cell is about its state, if only "Maintenance: False" */
  bool has_alarm;
};

/* Reads all columns about the state of the row's host, and takes the worst: a host that is powered
 * on can be in maintenance.  A word that is not known is a fault. */
struct host_condition host_condition_read(const struct estate_row *row);

#endif
