#ifndef SIM_PLANNING_IMPORT_ESTATE_OPTION_H
#define SIM_PLANNING_IMPORT_ESTATE_OPTION_H
/* The options for inventory files, which `import` and `whatif` share. */
#include "sim/planning/import/estate.h"
#include "sim/scenario/language/option_table.h"

#define ESTATE_OPTIONS_USUAL                                                                       \
  { .bandwidth = "10Gbit" }

/* They fill a struct estate_options. */
extern const struct command_option estate_option_table[];

#endif
