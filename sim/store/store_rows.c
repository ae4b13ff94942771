#include "sim/store/store_rows.h"

/* What a table keeps beside the fields of the state: members of a struct of the engine. */
static const struct state_field engine_fields[] = {
#define ENGINE_FIELD(member, column, initial)                                                      \
  {STATE_FIELD(struct engine, member, #column, initial)},
#include "sim/store/schema.def"
};
static const struct state_field provider_fields[] = {
#define PROVIDER_FIELD(member, column, initial)                                                    \
  {STATE_FIELD(struct world_provider, member, #column, initial)},
#include "sim/store/schema.def"
};
static const struct state_field guest_fields[] = {
#define GUEST_FIELD(member, column, initial)                                                       \
  {STATE_FIELD(struct guest_memory, member, #column, initial)},
#include "sim/store/schema.def"
};
static const struct state_field uptime_fields[] = {
#define UPTIME_FIELD(member, column, initial)                                                      \
  {STATE_FIELD(struct guest_uptime, member, #column, initial)},
#include "sim/store/schema.def"
};
static const struct state_field transfer_fields[] = {
#define TRANSFER_FIELD(member, column, initial)                                                    \
  {STATE_FIELD(struct transfer, member, #column, initial)},
#include "sim/store/schema.def"
};
static const struct state_field timer_fields[] = {
#define TIMER_FIELD(member, column, initial) {STATE_FIELD(struct timer, member, #column, initial)},
#include "sim/store/schema.def"
};
static const struct state_field fault_fields[] = {
#define FAULT_FIELD(member, column, initial) {STATE_FIELD(struct fault, member, #column, initial)},
#include "sim/store/schema.def"
};
static const struct state_field log_line_fields[] = {
#define LOG_LINE_FIELD(member, column, initial)                                                    \
  {STATE_FIELD(struct world_log_line, member, #column, initial)},
#include "sim/store/schema.def"
};
static const struct state_field notice_fields[] = {
#define NOTICE_FIELD(member, column, initial)                                                      \
  {STATE_FIELD(struct world_notice, member, #column, initial)},
#include "sim/store/schema.def"
};
/* Numbers that stand alone, one an object. */
static const struct state_field bandwidth_field[] = {
    {.column = "bandwidth", .most = UINT64_MAX, .size = sizeof(uint64_t)}};
static const struct state_field idle_cores_field[] = {{.column = "idle_cores",
                                                       .initial = WORLD_IDLE_CORES,
                                                       .most = WORLD_IDLE_CORES_MAX,
                                                       .size = sizeof(uint32_t)}};
static const struct state_field booted_at_field[] = {
    {.column = "booted_at", .most = UINT64_MAX, .size = sizeof(uint64_t)}};
static const struct state_field moved_at_field[] = {
    {.column = "moved_at", .most = UINT64_MAX, .size = sizeof(uint64_t)}};
static const struct state_field flow_field[] = {{STATE_FIELD(struct flow, running, "flows", 0)}};

#define FIELDS(list) list##_fields, sizeof list##_fields / sizeof list##_fields[0]
#define FIELD(list)  list##_field, 1

static const struct store_table_shape shapes[STORE_TABLE_COUNT] = {
    [TABLE_cluster] = {"cluster", true, OBJECT_CLUSTER, {{FIELDS(engine)}}},
    [TABLE_node] = {"node", true, OBJECT_NODE, {{FIELD(idle_cores)}, {FIELD(booted_at)}}},
    [TABLE_network] = {"network", true, OBJECT_NETWORK, {{FIELD(bandwidth)}}},
    [TABLE_cluster_group] = {"cluster_group", true, OBJECT_GROUP, {{FIELD(moved_at)}}},
    [TABLE_resource] = {"resource", true, OBJECT_RESOURCE, {{FIELDS(provider)}}},
    [TABLE_vm] = {"vm", true, OBJECT_VM, {{FIELDS(guest)}, {FIELDS(uptime)}}},
    [TABLE_property] = {"property", true, OBJECT_PROPERTY, {{0}}},
    [TABLE_group_set] = {"group_set", true, OBJECT_GROUP_SET, {{0}}},
    [TABLE_affinity_rule] = {"affinity_rule", true, OBJECT_AFFINITY_RULE, {{0}}},
    [TABLE_fault_domain] = {"fault_domain", true, OBJECT_FAULT_DOMAIN, {{0}}},
    [TABLE_migration] = {"migration", false, OBJECT_VM, {{FIELDS(transfer)}, {FIELD(flow)}}},
    [TABLE_timer] = {"timer", false, OBJECT_CLUSTER, {{FIELDS(timer)}}},
    [TABLE_fault] = {"fault", false, OBJECT_CLUSTER, {{FIELDS(fault)}}},
    [TABLE_log_line] = {"log_line", false, OBJECT_CLUSTER, {{FIELDS(log_line)}}},
    [TABLE_notice] = {"notice", false, OBJECT_CLUSTER, {{FIELDS(notice)}}},
    [TABLE_hardware] = {"hardware", true, OBJECT_HARDWARE, {{0}}},
    [TABLE_hardware_text] = {"hardware_text", true, OBJECT_TEXT, {{0}}},
};

const struct store_table_shape *store_table_shape(enum store_table table) {
  assert((unsigned)table < STORE_TABLE_COUNT);
  return &shapes[table];
}

uint32_t store_table_columns(enum store_table table,
                             const struct state_field *columns[STORE_COLUMNS_MAX]) {
  const struct store_table_shape *shape = store_table_shape(table);
  uint32_t count = 0;
  const struct state_fields *state = state_fields(shape->kind);
  for (uint32_t i = 0; shape->named && i < state->count; i++)
    if (state->fields[i].column != NULL) {
      assert(count < STORE_COLUMNS_MAX);
      columns[count++] = &state->fields[i];
    }
  for (unsigned part = 0; part < STORE_PARTS_MAX; part++)
    for (uint32_t i = 0; i < shape->parts[part].count; i++) {
      assert(count < STORE_COLUMNS_MAX);
      columns[count++] = &shape->parts[part].fields[i];
    }
  return count;
}

uint32_t store_row_limit(const struct engine *engine, enum store_table table) {
  assert(table < STORE_TABLE_COUNT);
  switch (table) {
  case TABLE_timer:
    return engine->queue.capacity;
  case TABLE_fault:
    return cluster_fault_limit(&engine->cluster->limits);
  case TABLE_log_line:
    return ENGINE_LOG_MAX;
  case TABLE_notice:
    return ENGINE_NOTIFICATIONS_MAX;
  default: /* a row for each object of its kind; of a machine an attempt too */
    return cluster_limit(&engine->cluster->limits, shapes[table].kind);
  }
}

/* Rows of a table that are numbered from 0 without a gap. */
static uint64_t row_count(const struct engine *engine, enum store_table table) {
  switch (table) {
  case TABLE_cluster:
    return 1;
  case TABLE_fault:
    return engine->fault_count;
  case TABLE_log_line:
    return engine->logged;
  case TABLE_notice:
    return engine->notified;
  default:
    return engine->cluster->count[shapes[table].kind];
  }
}

bool store_row_exists(const struct engine *engine, enum store_table table, uint32_t id) {
  assert(id < store_row_limit(engine, table));
  if (table == TABLE_timer)
    return event_queue_armed(&engine->queue, id);
  return id < row_count(engine, table) &&
         (table != TABLE_migration || engine->transfers[id].attempt != 0);
}

bool store_row_at(const struct engine *engine, enum store_table table, uint32_t place,
                  uint32_t *id) {
  if (table == TABLE_timer) {
    if (place < engine->queue.count)
      *id = engine->queue.heap[place].timer;
    return place < engine->queue.count;
  }
  *id = place;
  return place < store_row_limit(engine, table) && place < row_count(engine, table);
}

int64_t store_row_key(const struct engine *engine, enum store_table table, uint32_t id) {
  if (table != TABLE_migration)
    return id;
  return (int64_t)(((uint64_t)id << 32) | engine->transfers[id].attempt);
}

/* --- values --- */

/* The struct that a part of the row is in. */
static void *part_of(struct engine *engine, enum store_table table, unsigned part, uint32_t id) {
  switch (table) {
  case TABLE_cluster:
    return engine;
  case TABLE_node:
    return part == 0 ? (void *)&engine->idle_cores[id] : &engine->booted_at[id];
  case TABLE_network:
    return &engine->bandwidth[id];
  case TABLE_cluster_group:
    return &engine->moved_at[id];
  case TABLE_resource:
    return &engine->providers[id];
  case TABLE_vm:
    return part == 0 ? (void *)&engine->guests[id] : &engine->uptimes[id];
  case TABLE_migration:
    return part == 0 ? (void *)&engine->transfers[id] : &engine->sharing.flows[id];
  case TABLE_timer:
    return &engine->queue.timers[id];
  case TABLE_fault:
    return &engine->faults[id];
  case TABLE_log_line:
    return &engine->log[id];
  case TABLE_notice:
    return &engine->notices[id];
  default:
    assert(false && "a table that keeps fields of the state alone");
    return NULL;
  }
}

/* Returns the size of a struct up to the end of its last field. */
static size_t extent_of(const struct state_field *fields, uint32_t count, bool of_host) {
  size_t extent = 0;
  for (uint32_t i = 0; i < count; i++) {
    size_t end = (size_t)fields[i].offset + fields[i].size;
    if (fields[i].of_host == of_host && end > extent)
      extent = end;
  }
  return extent;
}

static void add_span(struct store_layout *layout, const void *first, const void *second,
                     size_t size) {
  size_t stride = (size_t)((const uint8_t *)second - (const uint8_t *)first);
  layout->spans[layout->count++] = (struct store_span){first, stride, size};
  layout->row_size += size;
}

struct store_layout store_table_layout(struct engine *engine, enum store_table table) {
  const struct store_table_shape *shape = store_table_shape(table);
  const struct state_fields *state = state_fields(shape->kind);
  const struct cluster *cluster = engine->cluster;
  uint32_t second = cluster->count[shape->kind] > 1 ? 1 : 0; /* a single row needs no stride */
  struct store_layout layout = {.count = 0};
  if (shape->named)
    add_span(&layout, cluster_object(cluster, shape->kind, 0),
             cluster_object(cluster, shape->kind, second),
             table == TABLE_property ? sizeof(struct stored_property) /* with its value */
                                     : extent_of(state->fields, state->count, false));
  if (table == TABLE_node)
    add_span(&layout, cluster_host(cluster, 0), cluster_host(cluster, second),
             extent_of(state->fields, state->count, true));
  for (unsigned part = 0; part < STORE_PARTS_MAX && shape->parts[part].count > 0; part++)
    add_span(&layout, part_of(engine, table, part, 0), part_of(engine, table, part, second),
             extent_of(shape->parts[part].fields, shape->parts[part].count, false));
  return layout;
}

void store_row_read(struct engine *engine, enum store_table table, uint32_t id, int64_t *values) {
  const struct store_table_shape *shape = store_table_shape(table);
  assert(store_row_exists(engine, table, id));
  if (shape->named) {
    const struct state_fields *state = state_fields(shape->kind);
    for (uint32_t i = 0; i < state->count; i++) {
      const struct state_field *field = &state->fields[i];
      const void *object = state_object(engine->cluster, shape->kind, id, field);
      if (field->column != NULL)
        *values++ = (int64_t)state_field_read(object, field);
    }
  }
  for (unsigned part = 0; part < STORE_PARTS_MAX && shape->parts[part].count > 0; part++) {
    const void *object = part_of(engine, table, part, id);
    for (uint32_t i = 0; i < shape->parts[part].count; i++)
      *values++ = (int64_t)state_field_read(object, &shape->parts[part].fields[i]);
  }
}

static bool write_field(void *object, const struct state_field *field, int64_t value) {
  if ((uint64_t)value > field->most)
    return false;
  state_field_write(object, field, (uint64_t)value);
  return true;
}

bool store_row_write(struct engine *engine, enum store_table table, uint32_t id,
                     const int64_t *values) {
  const struct store_table_shape *shape = store_table_shape(table);
  bool ok = true;
  assert(id < store_row_limit(engine, table));
  if (shape->named) {
    const struct state_fields *state = state_fields(shape->kind);
    for (uint32_t i = 0; i < state->count; i++) {
      const struct state_field *field = &state->fields[i];
      void *object = state_object(engine->cluster, shape->kind, id, field);
      if (field->column != NULL)
        ok = write_field(object, field, *values++) && ok;
    }
  }
  for (unsigned part = 0; part < STORE_PARTS_MAX && shape->parts[part].count > 0; part++) {
    void *object = part_of(engine, table, part, id);
    for (uint32_t i = 0; i < shape->parts[part].count; i++)
      ok = write_field(object, &shape->parts[part].fields[i], *values++) && ok;
  }
  return ok;
}
