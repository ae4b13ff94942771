#include "model/state/cluster.h"
#include "model/state/group_index.h"
#include "model/state/state_field.h"
#include <string.h>

/* Name index: a chained hash per kind.  Two arrays of `limit` entries: the head of each bucket, and
 * the next object of the same bucket.  There are about as many buckets as objects, so that an index
 * is as large as the cluster needs. */
enum { BUCKETS_MIN = 8 };

static const struct functional_level_row levels[] = {
#define LEVEL(id, name, rounds, slots, parallel, heartbeats, moves, resilient, threshold)          \
  {name, rounds, slots, parallel, heartbeats, moves, resilient, threshold},
#include "model/state/functional_level.def"
#undef LEVEL
};

static const struct {
  unsigned number;
  const char *name, *values[2];
} switches[SWITCH_COUNT] = {
#define SWITCH(number, id, name, first, second) {number, name, {first, second}},
#include "model/state/switches.def"
#undef SWITCH
};

static const size_t slot_bytes[OBJECT_KIND_COUNT] = {
    [OBJECT_CLUSTER] = 0,
    [OBJECT_NODE] = sizeof(struct node),
    [OBJECT_NETWORK] = sizeof(struct network),
    [OBJECT_GROUP] = sizeof(struct group),
    [OBJECT_RESOURCE] = sizeof(struct resource),
    [OBJECT_VM] = sizeof(struct vm),
    [OBJECT_PROPERTY] = sizeof(struct stored_property),
    [OBJECT_GROUP_SET] = sizeof(struct group_set),
    [OBJECT_AFFINITY_RULE] = sizeof(struct affinity_rule),
    [OBJECT_FAULT_DOMAIN] = sizeof(struct fault_domain),
    [OBJECT_HARDWARE] = sizeof(struct hardware_row),
    [OBJECT_TEXT] = sizeof(struct shared_text),
};

static const size_t name_bytes[OBJECT_KIND_COUNT] = {
    [OBJECT_CLUSTER] = 3 * CLUSTER_NAME_UNITS_MAX + 1,
    [OBJECT_NODE] = 3 * NODE_NAME_UNITS_MAX + 1,
    [OBJECT_NETWORK] = 3 * GROUP_NAME_UNITS_MAX + 1,
    [OBJECT_GROUP] = 3 * GROUP_NAME_UNITS_MAX + 1,
    [OBJECT_RESOURCE] = 3 * RESOURCE_NAME_UNITS_MAX + 1,
    [OBJECT_VM] = 3 * GROUP_NAME_UNITS_MAX + 1,
    [OBJECT_PROPERTY] = NAME_BYTES_MAX,
    [OBJECT_GROUP_SET] = 3 * GROUP_NAME_UNITS_MAX + 1,
    [OBJECT_AFFINITY_RULE] = 3 * GROUP_NAME_UNITS_MAX + 1,
    [OBJECT_FAULT_DOMAIN] = 3 * GROUP_NAME_UNITS_MAX + 1,
    [OBJECT_HARDWARE] = 4,
    [OBJECT_TEXT] = HARDWARE_TEXT_SIZE,
};

uint32_t cluster_limit(const struct cluster_limits *limits, enum object_kind kind) {
  switch (kind) {
  case OBJECT_CLUSTER:
    return 1;
  case OBJECT_NODE:
    return limits->nodes;
  case OBJECT_NETWORK:
    return limits->networks;
  case OBJECT_GROUP:
    return limits->groups;
  case OBJECT_RESOURCE:
    return limits->resources;
  case OBJECT_VM:
    return limits->vms;
  case OBJECT_PROPERTY:
    return limits->properties;
  case OBJECT_GROUP_SET:
    return limits->group_sets;
  case OBJECT_AFFINITY_RULE:
    return limits->affinity_rules;
  case OBJECT_FAULT_DOMAIN:
    return 2 * limits->nodes;
  case OBJECT_HARDWARE:
  case OBJECT_TEXT:
    if (limits->properties < HARDWARE_PROPERTIES_MIN)
      return 0;
    return limits->properties * (kind == OBJECT_TEXT ? TEXTS_PER_PROPERTY : HARDWARE_PER_PROPERTY);
  case OBJECT_KIND_COUNT:
    break;
  }
  assert(false && "an object kind");
  return 0;
}

static size_t aligned(size_t bytes) {
  return (bytes + 7u) & ~(size_t)7u;
}

/* Lays the arrays out behind the header, the names behind everything else: a walk through small
 * worlds, whose names stay, neither compares nor copies them.  Returns the size of the block. */
static size_t lay_out(const struct cluster_limits *limits, struct cluster *cluster) {
  size_t at = aligned(sizeof(struct cluster));
  if (cluster != NULL)
    cluster->host_offset = at;
  at += aligned(limits->nodes * sizeof(struct host));
  for (int kind = 0; kind < OBJECT_KIND_COUNT; kind++) {
    size_t limit = cluster_limit(limits, (enum object_kind)kind);
    size_t slots = aligned(limit * slot_bytes[kind]);
    if (cluster != NULL) {
      cluster->offset[kind] = at;
      cluster->index_offset[kind] = at + slots;
    }
    at += slots + aligned(2 * limit * sizeof(uint32_t));
  }
  if (cluster != NULL)
    cluster->group_index_offset = at;
  at += group_index_size(limits, limits->groups);
  for (int kind = 0; kind < OBJECT_KIND_COUNT; kind++) {
    if (cluster != NULL)
      cluster->name_offset[kind] = at;
    at += aligned(cluster_limit(limits, (enum object_kind)kind) * name_bytes[kind]);
  }
  return at;
}

struct cluster_limits cluster_limits_windows(void) {
  return (struct cluster_limits){
      .nodes = NODES_MAX,
      .networks = NETWORKS_MAX,
      .groups = VMS_MAX + 64 + DELETED_MAX,
      .resources = 2 * VMS_MAX + 64 + DELETED_MAX,
      .vms = VMS_MAX,
      .properties = PROPERTIES_MAX,
      .group_sets = GROUP_SETS_MAX,
      .affinity_rules = AFFINITY_RULES_MAX,
  };
}

static_assert(2 * VMS_MAX + 64 + DELETED_MAX <= UINT16_MAX,
              "a group's list of its resources has 16 bits for each");

size_t model_size(const struct cluster_limits *limits) {
  struct cluster_limits windows = cluster_limits_windows();
  windows.properties = PROPERTIES_CONVERTED_MAX;
  for (int kind = 0; kind < OBJECT_KIND_COUNT; kind++) {
    uint32_t limit = cluster_limit(limits, (enum object_kind)kind);
    if ((limit == 0 && kind < OBJECT_PROPERTY) ||
        limit > cluster_limit(&windows, (enum object_kind)kind))
      return 0;
  }
  return lay_out(limits, NULL);
}

uint32_t *cluster_index(const struct cluster *cluster, enum object_kind kind) {
  assert(kind < OBJECT_KIND_COUNT);
  return (uint32_t *)(void *)((unsigned char *)(uintptr_t)cluster + cluster->index_offset[kind]);
}

struct cluster *model_init_sparse(void *memory, size_t size,
                                  const struct cluster_settings *settings) {
  assert(memory != NULL && (uintptr_t)memory % 8 == 0);
  assert(size >= model_size(&settings->limits) && model_size(&settings->limits) > 0);
  assert((unsigned)settings->level < LEVEL_COUNT);
  struct cluster *cluster = memory;
  memset(cluster, 0, sizeof *cluster);
  const struct state_fields *fields = state_fields(OBJECT_CLUSTER);
  for (uint32_t i = 0; i < fields->count; i++)
    state_field_write(cluster, &fields->fields[i], fields->fields[i].initial);
  cluster->sparse = true;
  cluster->limits = settings->limits;
  cluster->size = lay_out(&settings->limits, cluster);
  cluster->level = settings->level;
  cluster->seed = settings->seed;
  cluster->parallel_migrations = levels[settings->level].parallel;
  cluster->same_subnet_threshold = levels[settings->level].heartbeats_missed;
  return cluster;
}

struct cluster *model_init(void *memory, size_t size, const struct cluster_settings *settings) {
  assert(memory != NULL && size >= model_size(&settings->limits));
  memset(memory, 0, model_size(&settings->limits));
  struct cluster *cluster = model_init_sparse(memory, size, settings);
  cluster->sparse = false;
  return cluster;
}

/* The arrays of a kind as far as they are used. */
struct used {
  size_t at, size;
};

enum { USED_ARRAYS = 5 };

static void find_used(const struct cluster *cluster, int kind, struct used used[USED_ARRAYS]) {
  uint32_t count = cluster->count[kind];
  size_t heads = cluster->index_offset[kind];
  size_t limit = cluster_limit(&cluster->limits, (enum object_kind)kind);
  used[0] = (struct used){cluster->offset[kind], count * slot_bytes[kind]};
  used[1] = (struct used){heads, cluster->buckets[kind] * sizeof(uint32_t)};
  used[2] = (struct used){heads + limit * sizeof(uint32_t), count * sizeof(uint32_t)};
  if (kind == OBJECT_HARDWARE) /* it has a second array of buckets there */
    used[2].size = used[1].size;
  used[3] =
      (struct used){cluster->host_offset, kind == OBJECT_NODE ? count * sizeof(struct host) : 0};
  if (kind == OBJECT_GROUP)
    used[3] = (struct used){cluster->group_index_offset, group_index_size(&cluster->limits, count)};
  used[4] = (struct used){cluster->name_offset[kind], count * name_bytes[kind]};
}

/* A name has a slot of hundreds of bytes and seldom fills a tenth of it.  Whole slots would be most
 * of a large cluster's copy. */
static void copy_names(unsigned char *to, const unsigned char *from, size_t size, size_t slot) {
  enum { SHORT = 48 };
  if (slot <= SHORT) {
    memcpy(to, from, size);
    return;
  }
  for (size_t at = 0; at < size; at += slot)
    if (from[at + SHORT - 1] == '\0') /* the name has ended by then */
      memcpy(to + at, from + at, SHORT);
    else
      memcpy(to + at, from + at, slot);
}

static void copy_used(struct cluster *to, const struct cluster *from, int kind, bool with_names) {
  struct used used[USED_ARRAYS];
  const struct used *names = &used[USED_ARRAYS - 1];
  find_used(from, kind, used);
  for (int i = 0; i < USED_ARRAYS - 1; i++)
    memcpy((unsigned char *)to + used[i].at, (const unsigned char *)from + used[i].at,
           used[i].size);
  if (with_names)
    copy_names((unsigned char *)to + names->at, (const unsigned char *)from + names->at,
               names->size, name_bytes[kind]);
}

static void copy_cluster(struct cluster *to, const struct cluster *from, bool with_texts) {
  assert(to != NULL && from != NULL && to != from);
  if (!from->sparse) {
    memcpy(to, from, from->size);
    return;
  }
  memcpy(to, from, sizeof *from);
  for (int kind = 0; kind < OBJECT_KIND_COUNT; kind++)
    if (from->count[kind] > 0)
      copy_used(to, from, kind, with_texts || kind != OBJECT_TEXT);
}

void cluster_copy(struct cluster *to, const struct cluster *from) {
  copy_cluster(to, from, true);
}

void cluster_copy_without_texts(struct cluster *to, const struct cluster *from) {
  copy_cluster(to, from, false);
}

void cluster_copy_hardware(struct cluster *to, const struct cluster *from) {
  for (int kind = OBJECT_HARDWARE; kind <= OBJECT_TEXT; kind++) {
    to->count[kind] = from->count[kind];
    to->deleted[kind] = from->deleted[kind];
    to->buckets[kind] = from->buckets[kind];
    copy_used(to, from, kind, true);
  }
}

bool cluster_equal(const struct cluster *a, const struct cluster *b) {
  assert(a != NULL && b != NULL);
  if (memcmp(a, b, sizeof *a) != 0)
    return false;
  for (int kind = 0; kind < OBJECT_KIND_COUNT; kind++) {
    struct used used[USED_ARRAYS];
    find_used(a, kind, used);
    for (int i = 0; i < USED_ARRAYS - 1; i++)
      if (memcmp((const unsigned char *)a + used[i].at, (const unsigned char *)b + used[i].at,
                 used[i].size) != 0)
        return false;
    for (uint32_t i = 0; i < a->count[kind]; i++) /* what stands behind a name's end is no matter */
      if (strcmp(cluster_name(a, (enum object_kind)kind, i),
                 cluster_name(b, (enum object_kind)kind, i)) != 0)
        return false;
  }
  return true;
}

const struct functional_level_row *functional_level(enum functional_level level) {
  assert((unsigned)level < LEVEL_COUNT);
  return &levels[level];
}

const char *cluster_switch_name(enum model_switch which) {
  assert((unsigned)which < SWITCH_COUNT);
  return switches[which].name;
}

const char *cluster_switch_value(enum model_switch which, unsigned value) {
  assert((unsigned)which < SWITCH_COUNT && value < 2);
  return switches[which].values[value];
}

unsigned cluster_switch_number(enum model_switch which) {
  assert((unsigned)which < SWITCH_COUNT);
  return switches[which].number;
}

static void set_name(struct cluster *cluster, enum object_kind kind, uint32_t index,
                     const char *name) {
  size_t length = strlen(name);
  assert(length < name_bytes[kind]);
  memcpy((unsigned char *)cluster + cluster->name_offset[kind] + index * name_bytes[kind], name,
         length + 1);
}

void cluster_index_is_beyond(void) {
  for (;;) /* Windows' assert may return */
    assert(false && "index < cluster->count[kind]");
}

void *cluster_object(const struct cluster *cluster, enum object_kind kind, uint32_t index) {
  assert(kind != OBJECT_CLUSTER && (unsigned)kind < OBJECT_KIND_COUNT);
  return cluster_slot(cluster, kind, index, slot_bytes[kind]);
}

static void initialize(struct cluster *cluster, enum object_kind kind, uint32_t index) {
  memcpy(cluster_object(cluster, kind, index), state_initial(kind), slot_bytes[kind]);
  if (kind == OBJECT_NODE)
    *cluster_host(cluster, index) = *state_initial_host();
}

/* NULL for kinds of which nothing is deleted. */
static uint32_t *uses_of(const struct cluster *cluster, enum object_kind kind, uint32_t index) {
  switch (kind) {
  case OBJECT_GROUP:
    return &cluster_group(cluster, index)->uses;
  case OBJECT_RESOURCE:
    return &cluster_resource(cluster, index)->uses;
  case OBJECT_GROUP_SET:
    return &cluster_group_set(cluster, index)->uses;
  case OBJECT_AFFINITY_RULE:
    return &cluster_affinity_rule(cluster, index)->uses;
  case OBJECT_FAULT_DOMAIN:
    return &cluster_fault_domain(cluster, index)->uses;
  default:
    return NULL;
  }
}

uint32_t cluster_uses(const struct cluster *cluster, enum object_kind kind, uint32_t index) {
  const uint32_t *uses = uses_of(cluster, kind, index);
  return uses == NULL ? 0 : *uses;
}

void cluster_make_new(struct cluster *cluster, enum object_kind kind, uint32_t index) {
  uint32_t uses = cluster_uses(cluster, kind, index);
  initialize(cluster, kind, index);
  if (uses != 0)
    *uses_of(cluster, kind, index) = uses;
}

/* Takes a slot out of its bucket, or puts it in. */
static void link_slot(struct cluster *cluster, enum object_kind kind, uint32_t index, bool in) {
  assert((unsigned)kind < OBJECT_KIND_COUNT && index < cluster->count[kind]);
  uint32_t limit = cluster_limit(&cluster->limits, kind);
  uint32_t *heads = cluster_index(cluster, kind), *next = heads + limit;
  uint32_t hash = object_name_hash(cluster_name(cluster, kind, index));
  uint32_t *link = &heads[hash % cluster->buckets[kind]];
  if (in) {
    next[index] = *link;
    *link = index;
    return;
  }
  while (*link != index)
    link = &next[*link];
  *link = next[index];
}

bool cluster_index_grow(struct cluster *cluster, enum object_kind kind) {
  uint32_t limit = cluster_limit(&cluster->limits, kind), buckets = cluster->buckets[kind];
  if (buckets >= cluster->count[kind])
    return false;
  buckets = buckets == 0 ? BUCKETS_MIN : 2 * buckets;
  cluster->buckets[kind] = buckets < limit ? buckets : limit;
  memset(cluster_index(cluster, kind), 0xFF, cluster->buckets[kind] * sizeof(uint32_t));
  return true;
}

bool cluster_name_fits(enum object_kind kind, const char *name) {
  static const size_t units[OBJECT_KIND_COUNT] = {
      [OBJECT_CLUSTER] = CLUSTER_NAME_UNITS_MAX,    [OBJECT_NODE] = NODE_NAME_UNITS_MAX,
      [OBJECT_NETWORK] = GROUP_NAME_UNITS_MAX,      [OBJECT_GROUP] = GROUP_NAME_UNITS_MAX,
      [OBJECT_RESOURCE] = RESOURCE_NAME_UNITS_MAX,  [OBJECT_VM] = GROUP_NAME_UNITS_MAX,
      [OBJECT_GROUP_SET] = GROUP_NAME_UNITS_MAX,    [OBJECT_AFFINITY_RULE] = GROUP_NAME_UNITS_MAX,
      [OBJECT_FAULT_DOMAIN] = GROUP_NAME_UNITS_MAX,
  };
  /* A property can be a path of the registry, and 0.8.0 could store one that is not UTF-8. */
  if (kind == OBJECT_PROPERTY)
    return strlen(name) < name_bytes[kind];
  if (kind >= OBJECT_HARDWARE)
    return strlen(name) < name_bytes[kind] && object_text_is_utf8(name);
  return object_name_check(name, units[kind]) == NULL;
}

uint32_t cluster_add_stored(struct cluster *cluster, enum object_kind kind, const char *name) {
  uint32_t index = cluster->count[kind];
  if (index == cluster_limit(&cluster->limits, kind))
    return CLUSTER_NONE;
  cluster->count[kind]++;
  if (kind != OBJECT_CLUSTER)
    initialize(cluster, kind, index);
  if (kind == OBJECT_GROUP && index % GROUPS_PER_BLOCK == 0) /* a sparse block is not cleared */
    memset(group_index_block(cluster, index), 0, group_index_size(&cluster->limits, 1));
  set_name(cluster, kind, index, name);
  if (kind == OBJECT_PROPERTY || kind == OBJECT_HARDWARE) /* they are indexed by owner */
    return index;
  bool anew = cluster_index_grow(cluster, kind);
  for (uint32_t i = anew ? 0 : index; i <= index; i++)
    link_slot(cluster, kind, i, true);
  return index;
}

/* Stored objects begin with the values of fields.def instead, which stand for a missing column. */
static void apply_defaults(struct cluster *cluster, enum object_kind kind, uint32_t index) {
#define RESOURCE_DEFAULT(first, id, field, value)                                                  \
  if (kind == OBJECT_RESOURCE && cluster->level >= LEVEL_##first)                                  \
    cluster_resource(cluster, index)->field = (value);
#include "model/state/resource_defaults.def"
#undef RESOURCE_DEFAULT
}

uint32_t cluster_add(struct cluster *cluster, enum object_kind kind, const char *name) {
  assert(kind == OBJECT_PROPERTY || cluster_find(cluster, kind, name) == CLUSTER_NONE);
  uint32_t index = cluster_add_stored(cluster, kind, name);
  if (index != CLUSTER_NONE)
    apply_defaults(cluster, kind, index);
  return index;
}

void cluster_fill(struct cluster *to, const struct cluster *from) {
  const struct cluster layout = *to;
  memcpy(to, from, sizeof *to);
  to->limits = layout.limits;
  to->size = layout.size;
  to->sparse = layout.sparse;
  to->host_offset = layout.host_offset;
  to->group_index_offset = layout.group_index_offset;
  memcpy(to->offset, layout.offset, sizeof to->offset);
  memcpy(to->name_offset, layout.name_offset, sizeof to->name_offset);
  memcpy(to->index_offset, layout.index_offset, sizeof to->index_offset);
  for (int kind = 0; kind < OBJECT_KIND_COUNT; kind++) {
    assert(layout.count[kind] == 0);
    to->count[kind] = to->buckets[kind] = 0;
    for (uint32_t i = 0; i < from->count[kind]; i++) {
      const char *name = cluster_name(from, (enum object_kind)kind, i);
      uint32_t index = cluster_add_stored(to, (enum object_kind)kind, name);
      assert(index == i);
      if (kind != OBJECT_CLUSTER)
        memcpy(cluster_object(to, (enum object_kind)kind, index),
               cluster_object(from, (enum object_kind)kind, i), slot_bytes[kind]);
      if (kind == OBJECT_NODE)
        memcpy(cluster_host(to, index), cluster_host(from, i), sizeof(struct host));
    }
  }
}

void cluster_add_again(struct cluster *cluster, enum object_kind kind, uint32_t index,
                       const char *name) {
  assert(cluster_is_deleted(cluster, kind, index));
  assert(cluster_find(cluster, kind, name) == CLUSTER_NONE);
  cluster_rename(cluster, kind, index, name);
  cluster_make_new(cluster, kind, index);
  apply_defaults(cluster, kind, index);
  ++*uses_of(cluster, kind, index);
  cluster->deleted[kind]--;
}

void cluster_rename(struct cluster *cluster, enum object_kind kind, uint32_t index,
                    const char *name) {
  assert((unsigned)kind < OBJECT_KIND_COUNT && kind != OBJECT_PROPERTY);
  link_slot(cluster, kind, index, false);
  set_name(cluster, kind, index, name);
  link_slot(cluster, kind, index, true);
}

void cluster_rename_property(struct cluster *cluster, uint32_t index, const char *name) {
  assert(index < cluster->count[OBJECT_PROPERTY]);
  set_name(cluster, OBJECT_PROPERTY, index, name);
}

void cluster_put_back_text(struct cluster *cluster, uint32_t index, const char *text) {
  assert(index < cluster->count[OBJECT_TEXT]);
  set_name(cluster, OBJECT_TEXT, index, text);
}

uint32_t cluster_find(const struct cluster *cluster, enum object_kind kind, const char *name) {
  assert(kind < OBJECT_KIND_COUNT && kind != OBJECT_PROPERTY && name != NULL);
  if (object_name_check(name, RESOURCE_NAME_UNITS_MAX) != NULL)
    return CLUSTER_NONE;
  if (cluster->count[kind] == 0)
    return CLUSTER_NONE;
  const uint32_t *heads = cluster_index(cluster, kind);
  const uint32_t *next = heads + cluster_limit(&cluster->limits, kind);
  for (uint32_t i = heads[object_name_hash(name) % cluster->buckets[kind]]; i != CLUSTER_NONE;
       i = next[i])
    if (!cluster_is_deleted(cluster, kind, i) &&
        object_name_equal(cluster_name(cluster, kind, i), name))
      return i;
  return CLUSTER_NONE;
}

const char *cluster_name(const struct cluster *cluster, enum object_kind kind, uint32_t index) {
  assert(kind < OBJECT_KIND_COUNT && index < cluster->count[kind]);
  return (const char *)cluster + cluster->name_offset[kind] + index * name_bytes[kind];
}

void cluster_set_name(struct cluster *cluster, const char *name) {
  assert(cluster->count[OBJECT_CLUSTER] == 0);
  uint32_t index = cluster_add(cluster, OBJECT_CLUSTER, name);
  assert(index == 0);
  (void)index;
}
