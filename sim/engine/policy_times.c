/* Times that properties of the cluster set: what an administrator has set counts, else what the
 * world says (docs/fidelity.md, timings). */
#include "model/control/object_property.h"
#include "sim/engine/engine.h"
#include "sim/engine/skipped_retries.h"
#include "sim/engine/timed_properties.h"

static const uint64_t millisecond = 1000, second = 1000000, hour = UINT64_C(3600) * 1000000;

static bool is_set(const struct engine *engine, struct property_holder holder,
                   enum property_row row) {
  return stored_property_find(engine->cluster, holder, false, property_schema_at(row)->name) !=
         CLUSTER_NONE;
}

/* The properties that follow a timing until they are set.  Their units are in microseconds. */
static const struct timed_row {
  enum property_row row;
  enum timing timing;
  uint64_t unit;
} timed_rows[] = {
    {SCHEMA_CLUSTER_SAME_SUBNET_DELAY, TIMING_HEARTBEAT, 1000},
    {SCHEMA_CLUSTER_RESILIENCY_DEFAULT_PERIOD, TIMING_RESILIENCY, 1000000},
    {SCHEMA_CLUSTER_QUARANTINE_DURATION, TIMING_QUARANTINE, 1000000},
    {SCHEMA_CLUSTER_CLUS_SVC_HANG_TIMEOUT, TIMING_HANG, 1000000},
    {SCHEMA_RESOURCE_TYPE_LOOKS_ALIVE_POLL_INTERVAL, TIMING_LOOKS_ALIVE, 1000},
    {SCHEMA_RESOURCE_TYPE_IS_ALIVE_POLL_INTERVAL, TIMING_IS_ALIVE, 1000},
};

static const struct timed_row *timed_row_of(enum property_row row) {
  for (size_t i = 0; i < sizeof timed_rows / sizeof timed_rows[0]; i++)
    if (timed_rows[i].row == row)
      return &timed_rows[i];
  return NULL;
}

uint64_t engine_timed_property(const void *engine, enum property_row row, uint64_t otherwise) {
  const struct timed_row *timed = timed_row_of(row);
  if (timed == NULL)
    return otherwise;
  uint64_t time = ((const struct engine *)engine)->timings[timed->timing];
  uint64_t number = (time + timed->unit - 1) / timed->unit;
  return number < UINT32_MAX ? number : UINT32_MAX;
}

static uint64_t time_of(const struct engine *engine, struct property_holder holder,
                        enum property_row row) {
  const struct timed_row *timed = timed_row_of(row);
  assert(timed != NULL);
  return is_set(engine, holder, row) ? timed->unit * property_number(engine->cluster, holder, row)
                                     : engine->timings[timed->timing];
}

static uint64_t of_cluster(const struct engine *engine, enum property_row row) {
  return time_of(engine, (struct property_holder){CONTROL_OBJECT_CLUSTER, 0}, row);
}

uint64_t engine_resiliency_period(const struct engine *engine) {
  return of_cluster(engine, SCHEMA_CLUSTER_RESILIENCY_DEFAULT_PERIOD);
}

uint64_t engine_quarantine_duration(const struct engine *engine) {
  uint64_t duration = of_cluster(engine, SCHEMA_CLUSTER_QUARANTINE_DURATION);
  return duration == UINT32_MAX * second ? TIME_NEVER : duration; /* RSL-011 */
}

uint64_t engine_shutdown_timeout(const struct engine *engine) {
  return property_number_of_cluster(engine->cluster, SCHEMA_CLUSTER_SHUTDOWN_TIMEOUT_IN_MINUTES) *
         60 * second;
}

uint64_t engine_hang_timeout(const struct engine *engine) {
  return of_cluster(engine, SCHEMA_CLUSTER_CLUS_SVC_HANG_TIMEOUT);
}

uint64_t engine_heartbeat_interval(const struct engine *engine) {
  return of_cluster(engine, SCHEMA_CLUSTER_SAME_SUBNET_DELAY);
}

/* -1, the default of a resource, leaves it to its type: what was set there, or else. */
static uint64_t poll_interval(const struct engine *engine, uint32_t resource, enum property_row own,
                              enum property_row of_type) {
  const struct cluster *cluster = engine->cluster;
  const struct property_holder holder = {CONTROL_OBJECT_RESOURCE, resource};
  const struct property_holder type = {CONTROL_OBJECT_RESOURCE_TYPE,
                                       cluster_resource(cluster, resource)->type};
  uint64_t value = property_number(cluster, holder, own);
  if (value != UINT32_MAX)
    return value * millisecond;
  return time_of(engine, type, of_type);
}

uint64_t engine_looks_alive_interval(const struct engine *engine, uint32_t resource) {
  return poll_interval(engine, resource, SCHEMA_RESOURCE_LOOKS_ALIVE_POLL_INTERVAL,
                       SCHEMA_RESOURCE_TYPE_LOOKS_ALIVE_POLL_INTERVAL);
}

uint64_t engine_is_alive_interval(const struct engine *engine, uint32_t resource) {
  return poll_interval(engine, resource, SCHEMA_RESOURCE_IS_ALIVE_POLL_INTERVAL,
                       SCHEMA_RESOURCE_TYPE_IS_ALIVE_POLL_INTERVAL);
}

static uint64_t left(const struct engine *engine, uint32_t timer, bool runs, uint64_t all) {
  return runs && event_queue_armed(&engine->queue, timer)
             ? skipped_retries_due_time(engine, timer) - engine->now
             : all;
}

uint64_t engine_restart_period_left(const struct engine *engine, uint32_t index) {
  const struct resource *resource = cluster_resource(engine->cluster, index);
  return left(engine, engine_restart_period_timer(engine, index), resource->failures > 0,
              resource->restart_period * millisecond);
}

uint64_t engine_failover_period_left(const struct engine *engine, uint32_t index) {
  const struct group *group = cluster_group(engine->cluster, index);
  return left(engine, engine_failover_period_timer(engine, index), group->failovers > 0,
              group->failover_period * hour);
}
