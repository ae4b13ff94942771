/* An engine's memory: allocated in one go, copied, freed. */
#include "model/hardware/hardware_rows.h"
#include "model/properties/property_number.h"
#include "model/state/digest.h"
#include "sim/engine/engine.h"
#include "sim/engine/engine_scratch.h"
#include "sim/engine/sparse_memory.h"
#include "sim/engine/view_blocks.h"
#include <stdlib.h>
#include <string.h>

enum { LINKS_PER_HOST = 2 };

static const struct {
  const char *name;
  uint64_t microseconds;
} timings[] = {
#define TIMING(id, name, microseconds) {name, microseconds},
#include "sim/engine/timing.def"
#undef TIMING
};

const char *timing_name(enum timing timing) {
  assert((unsigned)timing < TIMING_COUNT);
  return timings[timing].name;
}

uint64_t timing_default(enum timing timing) {
  assert((unsigned)timing < TIMING_COUNT);
  return timings[timing].microseconds;
}

uint32_t engine_timer_count(const struct cluster_limits *limits) {
  return 2 * limits->vms + 3 * limits->nodes + cluster_fault_limit(limits) + 2 * limits->resources +
         4 * limits->groups + limits->group_sets +
         5; /* and of preferred nodes, the balancer, links, an updating run and the pool */
}

static uint32_t link_count(const struct cluster_limits *limits) {
  return (limits->networks * limits->nodes + 1) * LINKS_PER_HOST;
}

uint32_t engine_unlimited_link(const struct engine *engine) {
  return engine->sharing.link_count - LINKS_PER_HOST;
}

/* The memory of each VM, and then its disks. */
static size_t flow_count(const struct cluster_limits *limits) {
  return (size_t)2 * limits->vms;
}

/* Every array of an engine: its elements, and how many of them an engine `e` uses.  The others are
 * zero, and touched by nobody. */
#define ENGINE_ARRAYS(ARRAY)                                                                       \
  ARRAY(guests, limits->vms, e->cluster->count[OBJECT_VM])                                         \
  ARRAY(uptimes, limits->vms, e->cluster->count[OBJECT_VM])                                        \
  ARRAY(notices, ENGINE_NOTIFICATIONS_MAX, at_most(e->notified, ENGINE_NOTIFICATIONS_MAX))         \
  ARRAY(log, ENGINE_LOG_MAX, at_most(e->logged, ENGINE_LOG_MAX))                                   \
  ARRAY(providers, limits->resources, e->cluster->count[OBJECT_RESOURCE])                          \
  ARRAY(faults, cluster_fault_limit(limits), e->fault_count)                                       \
  ARRAY(moved_at, limits->groups, e->cluster->count[OBJECT_GROUP])                                 \
  ARRAY(bandwidth, limits->networks, e->cluster->count[OBJECT_NETWORK])                            \
  ARRAY(booted_at, limits->nodes, e->cluster->count[OBJECT_NODE])                                  \
  ARRAY(idle_cores, limits->nodes, e->cluster->count[OBJECT_NODE])                                 \
  ARRAY(sharing.links, link_count(limits),                                                         \
        e->cluster->count[OBJECT_NETWORK] * limits->nodes * LINKS_PER_HOST)                        \
  ARRAY(sharing.flows, flow_count(limits), e->cluster->count[OBJECT_VM])

/* And those that mean nothing between two instants, or are copied by their own file. */
#define ENGINE_WORKSPACE(ARRAY)                                                                    \
  ARRAY(transfers, limits->vms, 0)                                                                 \
  ARRAY(queue.timers, engine_timer_count(limits), 0)                                               \
  ARRAY(queue.heap, engine_timer_count(limits), 0)                                                 \
  ARRAY(follow_ups, ENGINE_FOLLOW_UPS, 0)                                                          \
  ARRAY(sharing.found_links, link_count(limits), 0)                                                \
  ARRAY(sharing.open_flows, flow_count(limits), 0)                                                 \
  ARRAY(sharing.found_flows, flow_count(limits), 0)

static size_t at_most(uint64_t count, size_t limit) {
  return count < limit ? (size_t)count : limit;
}

static size_t aligned(size_t bytes) {
  return (bytes + 15u) & ~(size_t)15u;
}

/* Lays everything out behind the engine itself; returns the size of the block. */
static size_t lay_out(const struct cluster_limits *limits, struct engine *engine) {
  unsigned char *block = (unsigned char *)engine;
  size_t at = aligned(sizeof *engine), cluster = aligned(model_size(limits));
  if (engine != NULL)
    engine->cluster = (struct cluster *)(void *)(block + at);
  at += cluster;
#define ARRAY(field, elements, used)                                                               \
  if (engine != NULL)                                                                              \
    engine->field = (void *)(block + at);                                                          \
  at += aligned((elements) * sizeof *engine->field);
  ENGINE_ARRAYS(ARRAY)
  ENGINE_WORKSPACE(ARRAY)
#define LIST(list, elements)                                                                       \
  if (engine != NULL)                                                                              \
    engine->list.capacity = (elements);                                                            \
  ARRAY(list.touched, elements, 0)                                                                 \
  ARRAY(list.rows, elements, 0)
  LIST(touched_transfers, limits->vms)
  LIST(touched_notices, ENGINE_NOTIFICATIONS_MAX)
  LIST(touched_log, ENGINE_LOG_MAX)
  LIST(touched_timers, engine_timer_count(limits))
  for (int kind = 0; kind < OBJECT_KIND_COUNT; kind++) {
    LIST(touched_objects[kind], cluster_limit(limits, (enum object_kind)kind))
  }
#undef LIST
#undef ARRAY
  return at;
}

/* One block for all of it.  Few clusters are as large as Windows allows: the system gives zeroed
 * pages where they are touched and no others, as long as nobody clears recycled memory.  glibc
 * never recycles as much as this block has with Windows' limits (mallopt(3), M_MMAP_THRESHOLD). */
struct engine *engine_create(const struct cluster_settings *settings) {
  const struct cluster_limits *limits = &settings->limits;
  assert(model_size(limits) > 0);
  struct engine *engine = sparse_memory_allocate(lay_out(limits, NULL));
  if (engine == NULL || !engine_scratch_join(model_size(limits))) {
    free(engine);
    return NULL;
  }
  (void)lay_out(limits, engine);
  model_init_sparse(engine->cluster, model_size(limits), settings);
  event_queue_init(&engine->queue, engine->queue.timers, engine->queue.heap,
                   engine_timer_count(limits), &engine->touched_timers);
  engine->sharing.nodes = limits->nodes;
  engine->sharing.networks = limits->networks;
  engine->sharing.flow_count = (uint32_t)flow_count(limits);
  engine->sharing.link_count = link_count(limits);
  for (uint32_t i = engine_unlimited_link(engine); i < link_count(limits); i++)
    engine->sharing.links[i].capacity = INT64_MAX;
  for (unsigned i = 0; i < TIMING_COUNT; i++)
    engine->timings[i] = timing_default((enum timing)i);
  engine->timings[TIMING_HANG] = /* it depends on the functional level */
      1000000 * property_default_number(engine->cluster,
                                        property_schema_at(SCHEMA_CLUSTER_CLUS_SVC_HANG_TIMEOUT));
  engine->digest = DIGEST_START;
  engine->views[0].cluster = engine->cluster;
  engine->view_count = 1;
  engine->standpoint = CLUSTER_NONE;
  return engine;
}

/* The used part of an array; what `to` used beyond it is as nobody had touched it. */
static void copy_used(void *to, size_t to_used, const void *from, size_t from_used, size_t size) {
  memcpy(to, from, from_used * size);
  if (to_used > from_used)
    memset((unsigned char *)to + from_used * size, 0, (to_used - from_used) * size);
}

static void copy_transfers(struct engine *to, const struct engine *from) {
  uint32_t used = from->cluster->count[OBJECT_VM], to_used = to->cluster->count[OBJECT_VM];
  for (uint32_t vm = 0; vm < used || vm < to_used; vm++)
    transfer_copy(&to->transfers[vm], vm < used ? &from->transfers[vm] : NULL);
}

static void copy_disk_flows(struct engine *to, const struct engine *from) {
  uint32_t flow = from->cluster->limits.vms, link = engine_unlimited_link(from);
  copy_used(to->sharing.flows + flow, to->cluster->count[OBJECT_VM], from->sharing.flows + flow,
            from->cluster->count[OBJECT_VM], sizeof(struct flow));
  memcpy(to->sharing.links + link, from->sharing.links + link,
         LINKS_PER_HOST * sizeof(struct link));
}

static void copy_views(struct engine *to, const struct engine *from, bool with_texts) {
  engine_look_from(to, CLUSTER_NONE);
  to->view_count = from->view_count;
  to->epochs = from->epochs;
  to->starved = false;
  for (uint32_t i = 0; i < from->view_count; i++) {
    if (with_texts || i > 0)
      cluster_copy(to->views[i].cluster, from->views[i].cluster);
    else
      cluster_copy_without_texts(to->views[i].cluster, from->views[i].cluster);
    event_queue_copy(view_blocks_queue(to, i), view_blocks_queue(from, i));
    to->views[i].sweeps = false;
  }
}

static bool copy_engine(struct engine *to, const struct engine *from, bool with_texts) {
  const struct cluster_limits *limits = &from->cluster->limits;
  assert(memcmp(&to->cluster->limits, limits, sizeof *limits) == 0);
  assert(from->follow_up_head == from->follow_up_tail);
  assert(to->follow_up_head == to->follow_up_tail);
  if (!view_blocks_reserve(to, from->view_count) ||
      !kept_cautions_reserve(&to->cautions, from->cautions.size) ||
      !configuration_copies_copy(&to->copies, &from->copies))
    return false;
  kept_cautions_copy(&to->cautions, &from->cautions);
#define ARRAY(field, elements, used)                                                               \
  {                                                                                                \
    const struct engine *e = to;                                                                   \
    size_t to_used = (used);                                                                       \
    e = from;                                                                                      \
    copy_used(to->field, to_used, from->field, (used), sizeof *to->field);                         \
  }
  ENGINE_ARRAYS(ARRAY)
#undef ARRAY
  copy_transfers(to, from);
  if (hardware_is_used(to->cluster) || hardware_is_used(from->cluster))
    copy_disk_flows(to, from);
  copy_views(to, from, with_texts);
  to->now = from->now;
  to->sequence = from->sequence;
  to->records = from->records;
  to->instants = from->instants;
  to->digest = from->digest;
  to->logged = from->logged;
  to->notified = from->notified;
  to->sharing.round = from->sharing.round;
  memcpy(to->timings, from->timings, sizeof to->timings);
  to->sender_limit = from->sender_limit;
  to->round_cap = from->round_cap;
  to->over_smb = from->over_smb;
  to->compresses = from->compresses;
  to->fate = from->fate;
  to->skipping = from->skipping;
  to->shut_down = from->shut_down;
  to->validations = from->validations;
  memcpy(to->validated_by, from->validated_by, sizeof to->validated_by);
  if (to->fault_count + from->fault_count > 0)
    memcpy(to->fault_chains, from->fault_chains, sizeof to->fault_chains);
  to->fault_count = from->fault_count;
  memcpy(&to->unmet, &from->unmet,
         offsetof(struct unmet_faults, listed) + from->unmet.count * sizeof *from->unmet.listed);
  touch_list_clear(&to->touched_transfers);
  touch_list_clear(&to->touched_timers);
  touch_list_clear(&to->touched_log);
  touch_list_clear(&to->touched_notices);
  for (int kind = 0; kind < OBJECT_KIND_COUNT; kind++)
    touch_list_clear(&to->touched_objects[kind]);
  return true;
}

bool engine_copy(struct engine *to, const struct engine *from) {
  return copy_engine(to, from, true);
}

bool engine_copy_without_texts(struct engine *to, const struct engine *from) {
  return copy_engine(to, from, false);
}

void engine_destroy(struct engine *engine) {
  if (engine == NULL)
    return;
  view_blocks_free(engine);
  configuration_copies_free(&engine->copies);
  kept_cautions_free(&engine->cautions);
  engine_scratch_leave();
  free(engine);
}
