#ifndef SIM_SCENARIO_READING_LOGGED_FAILURE_H
#define SIM_SCENARIO_READING_LOGGED_FAILURE_H
/* Finds the event that says why a request failed, for the error of the cmdlet that waited.  ClusAPI
 * does not tell, so the simulation's event log is read.  Each function returns the text of the
 * event; it is empty if there is none, and on a real cluster.  Events before the time `since` do
 * not count. */
#include "sim/scenario/reading/migration_failure.h"

/* The latest failure of the role, its resources or its VM. */
const char *logged_failure_of_role(const struct scenario *scenario, const char *role,
                                   uint64_t since, char text[MIGRATION_FAILURE_SIZE]);

/* The same, but only if a resource that should be online is not, and nothing is pending. */
const char *logged_failure_to_start(const struct scenario *scenario, const char *role,
                                    uint64_t since, char text[MIGRATION_FAILURE_SIZE]);

/* The same, but only if the latest move of the role did not leave it on its destination. */
const char *logged_failure_to_arrive(const struct scenario *scenario, const char *role,
                                     uint64_t since, char text[MIGRATION_FAILURE_SIZE]);

/* Why the drain of a node failed, or ended without a result. */
const char *logged_failure_of_drain(const struct scenario *scenario, const char *node,
                                    uint64_t since, char text[MIGRATION_FAILURE_SIZE]);

/* Why the latest live migration of a role failed, in the move queue or later. */
const char *logged_failure_of_migration(const struct scenario *scenario, const char *role,
                                        uint64_t since, char text[MIGRATION_FAILURE_SIZE]);

/* A loss of quorum, or a node that gave way to a forced side.  It explains a request that has no
 * failure of its own: the side that took the request has ended, and another one answers now. */
const char *logged_end_of_side(const struct scenario *scenario, uint64_t since,
                               char text[MIGRATION_FAILURE_SIZE]);

/* Whether a live migration of the role has succeeded since that time. */
bool logged_migration_succeeded(const struct scenario *scenario, const char *role, uint64_t since);

/* The latest failure of a VM's start, or of its resource. */
const char *logged_failure_of_vm(const struct scenario *scenario, uint32_t vm,
                                 char text[MIGRATION_FAILURE_SIZE]);

#endif
