#ifndef MODEL_PROPERTIES_PROPERTY_NUMBER_H
#define MODEL_PROPERTIES_PROPERTY_NUMBER_H
/* Reads numeric properties for the model's rules: from the property's field, its stored value or
 * its default. For computed properties such as VmState, use model/control/object_property.h. */
#include "model/properties/property_schema.h"
#include "model/properties/stored_property.h"

/* HangRecoveryAction */
enum hang_recovery_action {
  HANG_RECOVERY_NONE = 0,
  HANG_RECOVERY_LOG = 1,
  HANG_RECOVERY_TERMINATE = 2,
  HANG_RECOVERY_BUGCHECK_FROM_DRIVER = 3,
  HANG_RECOVERY_BUGCHECK = 4,
  HANG_RECOVERY_DEBUG_BREAK = 5,
  HANG_RECOVERY_DUMP_AND_TERMINATE = 6
};

/* The default at the cluster's functional level. */
enum hang_recovery_action service_hang_default_action(const struct cluster *cluster);

/* ResiliencyLevel (RSL-003). At level 1 a node is isolated only if it reports a problem itself,
 * which simulated nodes never do. */
enum { RESILIENCY_ALWAYS_ISOLATE = 2 };

/* A property's default, which may depend on the functional level. */
uint64_t property_default_number(const struct cluster *cluster, const struct property_schema *row);
const char *property_default_text(const struct cluster *cluster, const struct property_schema *row);

uint64_t property_configured(const struct cluster *cluster, struct property_holder holder,
                             enum property_row row);

/* property_configured() for a property of the cluster. */
uint64_t property_configured_of_cluster(const struct cluster *cluster, enum property_row row);

/* The same, but returns 0 (disabled) if the functional level lacks the property. */
uint64_t property_in_force(const struct cluster *cluster, enum property_row row);

#endif
