#ifndef SIM_SCENARIO_REAL_CLUSTER_CAPTURE_H
#define SIM_SCENARIO_REAL_CLUSTER_CAPTURE_H
/* A running cluster as a scenario that builds it.
 *
 * Every line is carried out on a simulated twin at once.  What the twin prints stands below it as
 * what is expected, and what it refuses becomes a comment.  A number that the simulation uses is
 * always written (stated_properties.h), and another property only if the twin has another value. */
#include "sim/backends/backend.h"
#include "sim/text/text.h"
#include <stdbool.h>

/* What ClusAPI does not tell, as the scenario language writes it ("1TiB", "10Gbit"), and what the
 * capture may tell. */
struct capture_assumptions {
  const char *host_memory, *machine_memory, *bandwidth;
  bool anonymize;    /* replaces names, and leaves out texts */
  bool with_secrets; /* keeps keys, command lines and descriptions, unless it anonymizes */
};

enum capture_outcome {
  CAPTURE_WHOLE,
  CAPTURE_PARTIAL, /* the text begins with what could not be read */
  CAPTURE_FAILED,
};

/* Adds the scenario to the text; fails with a sentence where the cluster cannot be opened, or an
 * assumption is none. */
enum capture_outcome capture_cluster(const struct backend *real,
                                     const struct capture_assumptions *assumed, struct text *text,
                                     char *error, size_t room);

#endif
