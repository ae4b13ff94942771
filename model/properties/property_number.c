#include "model/properties/property_number.h"
#include "model/properties/property_field.h"

enum hang_recovery_action service_hang_default_action(const struct cluster *cluster) {
  return cluster->level < LEVEL_WS2019 ? HANG_RECOVERY_BUGCHECK_FROM_DRIVER
                                       : HANG_RECOVERY_DUMP_AND_TERMINATE;
}

static inline uint64_t documented_default(const struct cluster *cluster, enum property_row which,
                                          const struct property_schema *row) {
  switch ((int)which) {
  case SCHEMA_CLUSTER_SAME_SUBNET_THRESHOLD:
    return functional_level(cluster->level)->heartbeats_missed;
  case SCHEMA_CLUSTER_CROSS_SUBNET_THRESHOLD: /* QRM-001 */
    return cluster->level < LEVEL_WS2012R2 ? row->initial : 20;
  case SCHEMA_CLUSTER_CROSS_SITE_THRESHOLD: /* docs/fidelity.md "heartbeat-routes" */
    return 20;
  case SCHEMA_CLUSTER_CROSS_SITE_DELAY:
    return 1000;
  case SCHEMA_CLUSTER_QUARANTINE_DURATION: /* as on Get-Cluster's page; the property's page says 0
                                            */
    return 7200;
  case SCHEMA_GROUP_RESILIENCY_PERIOD: /* that of the cluster; its page says 0 */
    return UINT32_MAX;
  case SCHEMA_CLUSTER_HANG_RECOVERY_ACTION:
    return service_hang_default_action(cluster);
  case SCHEMA_NODE_NODE_WEIGHT:
    return 1; /* docs/fidelity.md "node-weight" */
  case SCHEMA_CLUSTER_RESILIENCY_LEVEL:
    return RESILIENCY_ALWAYS_ISOLATE; /* docs/fidelity.md "resiliency-level" */
  case SCHEMA_VIRTUAL_MACHINE_TYPE_MOVE_TYPE_THRESHOLD:
    return functional_level(cluster->level)->move_type_threshold;
  default:
    return row->initial;
  }
}

/* DRN-016: with Hyper-V 100 minutes for 64 GiB of memory, and 20 at the least (mscs/clusters-
 * shutdowntimeoutinminutes). */
/* How long the node may take to stop while nobody has set ShutdownTimeoutInMinutes. */
static uint64_t node_default_shutdown_minutes(const struct cluster *cluster, uint32_t node) {
  const uint64_t least = 20, minutes = 100 * (cluster_host(cluster, node)->memory >> 30) / 64;
  return minutes < least ? least : minutes;
}

static uint64_t longest_shutdown_minutes(const struct cluster *cluster, uint64_t minutes) {
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
    if (cluster_node(cluster, node)->state != NODE_NONE &&
        node_default_shutdown_minutes(cluster, node) > minutes)
      minutes = node_default_shutdown_minutes(cluster, node);
  return minutes;
}

static inline bool has_level(const struct cluster *cluster, enum functional_level first,
                             enum functional_level last) {
  return first <= cluster->level && cluster->level <= last;
}

/* Most steps of the model read a default, and few properties have a row in the table. */
static inline bool has_recorded_default(enum property_row which) {
  bool found = false;
#define RECORDED_NUMBER(first, last, id, value) found = found || which == SCHEMA_##id;
#include "model/properties/recorded_defaults.def"
  return found;
}

/* The default of a property that has no field. */
static inline uint64_t stored_default(const struct cluster *cluster, enum property_row which,
                                      const struct property_schema *row) {
  uint64_t number = documented_default(cluster, which, row);
  if (which == SCHEMA_CLUSTER_SHUTDOWN_TIMEOUT_IN_MINUTES)
    return longest_shutdown_minutes(cluster, number);
  if (!has_recorded_default(which))
    return number;
#define RECORDED_NUMBER(first, last, id, value)                                                    \
  if (which == SCHEMA_##id && has_level(cluster, LEVEL_##first, LEVEL_##last))                     \
    number = (value);
#include "model/properties/recorded_defaults.def"
  return number;
}

uint64_t property_default_number(const struct cluster *cluster, const struct property_schema *row) {
  enum property_row which = property_schema_row(row);
#define RESOURCE_DEFAULT(first, id, field, value)                                                  \
  if (which == SCHEMA_##id && cluster->level >= LEVEL_##first)                                     \
    return (value);
#include "model/state/resource_defaults.def"
#undef RESOURCE_DEFAULT
  return stored_default(cluster, which, row);
}

const char *property_default_text(const struct cluster *cluster,
                                  const struct property_schema *row) {
#define RECORDED_TEXT(first, last, id, text)                                                       \
  if (property_schema_row(row) == SCHEMA_##id && has_level(cluster, LEVEL_##first, LEVEL_##last))  \
    return (text);
#include "model/properties/recorded_defaults.def"
  return row->initial_text;
}

uint64_t property_configured(const struct cluster *cluster, struct property_holder holder,
                             enum property_row row) {
  const struct property_schema *schema = property_schema_at(row);
  uint64_t number = 0;
  if (property_field_read(cluster, holder, row, &number))
    return number;
  uint32_t slot =
      stored_property_find(cluster, holder, schema->scope == SCOPE_PRIVATE, schema->name);
  if (slot == CLUSTER_NONE)
    return stored_default(cluster, row, schema);
  const struct stored_property *stored = cluster_property(cluster, slot);
  assert(stored->size <= sizeof number);
  for (uint32_t i = 0; i < stored->size; i++)
    number |= (uint64_t)stored->value[i] << (8 * i);
  return number;
}

uint64_t property_configured_of_cluster(const struct cluster *cluster, enum property_row row) {
  return property_configured(cluster, (struct property_holder){CONTROL_OBJECT_CLUSTER, 0}, row);
}

uint64_t property_in_force(const struct cluster *cluster, enum property_row row) {
  return property_schema_exists_in(cluster, property_schema_at(row))
             ? property_configured_of_cluster(cluster, row)
             : 0;
}
