#ifndef MODEL_STATE_CLUSTER_H
#define MODEL_STATE_CLUSTER_H
/* The whole state of a simulated cluster, in one block of memory the caller owns.
 *
 * Objects are named by index; there are no pointers, so a copy of the block is a copy of the
 * cluster.  The state holds two things that must not be confused:
 *   world: which host runs which virtual machine, power, memory, wires;
 *   view:  what the cluster believes: membership, owners, resource states.
 * A host that has lost power is gone from the world at once and from the view only when its
 * heartbeats have been missed for long enough.
 *
 * The structs' members stand in fields.def, with what they mean; those marked DERIVED there follow
 * from the rest and are rebuilt by cluster_derive(). */
#include "model/state/inlining.h"
#include "model/state/object_name.h"
#include <assert.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define CLUSTER_NONE UINT32_MAX

enum {
  NODES_MAX = 64,          /* Windows Server 2012 and later */
  NETWORKS_MAX = 64,       /* ours; Windows publishes no limit */
  VMS_MAX = 8000,          /* per cluster */
  DELETED_MAX = 4096,      /* ours: places for deleted objects of which the log still speaks */
  VMS_PER_NODE_MAX = 1024, /* CAP-002 */
  RESOURCES_PER_GROUP_MAX = 128, /* ours; Windows publishes no limit */
  MEMBER_WORDS = RESOURCES_PER_GROUP_MAX / 64,
  DEPENDENCY_TERMS_MAX = 8, /* ours: terms with OR in one dependency expression */
  DEPENDENCY_WORDS = (DEPENDENCY_TERMS_MAX + 1) * MEMBER_WORDS,
  DEPENDENCY_DEPTH_MAX = 100,         /* MS-CMRP ApiAddResourceDependency */
  PROPERTIES_MAX = 8192,              /* ours: values that were set and have no field here */
  PROPERTIES_CONVERTED_MAX = 1 << 17, /* the same, with the defaults that a conversion stores */
  PROPERTY_VALUE_MAX = 1024,          /* ours: bytes of such a value */
  KEY_VALUES_MAX = 64,                /* ours: values of a registry key; a step deletes all */
  FAULTS_BESIDE_VMS = 1024,           /* ours: see cluster_fault_limit() */
  GROUP_SETS_MAX = 64,                /* ours; a set's providers are a bit each */
  AFFINITY_RULES_MAX = 64,            /* ours; a group's rules are a bit each */
  HARDWARE_TEXT_SIZE = 1024,          /* ours: bytes of a path, a name or notes, with the NUL */
};

enum functional_level {
#define LEVEL(id, name, rounds, slots, parallel, heartbeats, moves, resilient, threshold)          \
  LEVEL_##id,
#include "model/state/functional_level.def"
#undef LEVEL
  LEVEL_COUNT
};

struct functional_level_row {
  const char *name;
  uint32_t rounds;              /* memory passes before the guest is stopped */
  uint32_t host_slots;          /* live migrations per host */
  uint32_t parallel;            /* MaximumParallelMigrations; 0: no such property */
  uint32_t heartbeats_missed;   /* SameSubnetThreshold, one heartbeat a second */
  bool moves_with_context;      /* MoveClusterGroupEx exists */
  bool resilient;               /* machines outlive the loss of storage, nodes are isolated first */
  uint32_t move_type_threshold; /* MoveTypeThreshold: drains save machines of a lower priority */
};

enum model_switch {
#define SWITCH(row, id, name, first, second) SWITCH_##id,
#include "model/state/switches.def"
#undef SWITCH
  SWITCH_COUNT
};

/* Values of switches that several files read. */
enum { RETRY_SERIES, RETRY_ONCE };
enum { LIVE_PASS_ALWAYS, LIVE_PASS_OPTIONAL };
enum { NODE_RELEASES_CHECKED, NODE_RELEASES_ANY };

/* CLUSTER_NODE_STATE; NONE is a host that is no member. */
enum node_state { NODE_UP = 0, NODE_DOWN = 1, NODE_PAUSED = 2, NODE_JOINING = 3, NODE_NONE = 255 };

/* NodeDrainStatus (DRN-001) */
enum drain_status {
  DRAIN_NOT_INITIATED = 0,
  DRAIN_IN_PROGRESS = 1,
  DRAIN_COMPLETED = 2,
  DRAIN_FAILED = 3,
};

/* CLUSTER_RESOURCE_STATE */
enum resource_state {
  RESOURCE_INITIALIZING = 1,
  RESOURCE_ONLINE = 2,
  RESOURCE_OFFLINE = 3,
  RESOURCE_FAILED = 4,
  RESOURCE_ONLINE_PENDING = 129,
  RESOURCE_OFFLINE_PENDING = 130,
};

/* CLUSTER_GROUP_STATE */
enum group_state {
  GROUP_ONLINE = 0,
  GROUP_OFFLINE = 1,
  GROUP_FAILED = 2,
  GROUP_PARTIAL_ONLINE = 3,
  GROUP_PENDING = 4,
};

enum resource_type {
#define RESOURCE_TYPE(row, id, name, display, provider) TYPE_##id = row,
#include "model/state/resource_type.def"
#undef RESOURCE_TYPE
#define RESOURCE_TYPE(...) +1
  TYPE_COUNT = 0
#include "model/state/resource_type.def"
#undef RESOURCE_TYPE
};

/* Types that somebody registered (model/resources/resource_types.h) begin at this number. */
enum { TYPE_REGISTERED = 1000, REGISTERED_TYPES_MAX = 64 };

/* The first types: those of a virtual machine's role. */
enum { MACHINE_TYPES = TYPE_VIRTUAL_MACHINE_CONFIGURATION + 1 };

/* What the owner of a resource works on (model/groups/group_work.h). */
enum resource_goal { GOAL_NONE, GOAL_ONLINE, GOAL_OFFLINE };

/* RestartAction (mscs/resources-restartaction) */
enum restart_action {
  RESTART_ACTION_DONT_RESTART = 0,
  RESTART_ACTION_RESTART_NO_NOTIFY = 1, /* the group stays where it is */
  RESTART_ACTION_RESTART_NOTIFY = 2,    /* the group fails over when the restarts are used up */
};

/* What a resource that failed waits for. */
enum resource_wait { WAIT_NONE, WAIT_RESTART, WAIT_RETRY };

/* A disk or a witness serves one side at a time (model/views/reservation.h).  ENDED lasts no time.
 */
enum reservation { RESERVATION_NONE, RESERVATION_HELD, RESERVATION_ENDED };

/* Periods and delays that are "never". */
#define FOREVER UINT32_MAX

/* Priority (mscs/groups-priority) */
enum group_priority {
  PRIORITY_NO_AUTO_START = 0,
  PRIORITY_LOW = 1000,
  PRIORITY_MEDIUM = 2000,
  PRIORITY_HIGH = 3000,
};

enum group_type {
  GROUP_TYPE_CORE_CLUSTER = 1,
  GROUP_TYPE_AVAILABLE_STORAGE = 2,
  GROUP_TYPE_SHARED_VOLUME = 4,
  GROUP_TYPE_STORAGE_POOL = 5,
  GROUP_TYPE_VIRTUAL_MACHINE = 111,
  GROUP_TYPE_UNKNOWN = 9999
};

/* VmState: the EnabledState numbers of Hyper-V's first WMI namespace (M-VS2). */
enum vm_state {
  VM_UNKNOWN = 0,
  VM_ENABLED = 2,
  VM_DISABLED = 3,
  VM_PAUSED = 32768,
  VM_SUSPENDED = 32769,
  VM_STARTING = 32770,
  VM_SAVING = 32773,
  VM_STOPPING = 32774,
  VM_PAUSING = 32776,
  VM_RESUMING = 32777,
};

enum offline_action {
  OFFLINE_TURN_OFF = 0,
  OFFLINE_SAVE = 1,
  OFFLINE_SHUT_DOWN = 2,
  OFFLINE_SHUT_DOWN_FORCED = 3,
};

/* MigrationState 3 "Move" has steps of its own; vm_migration_state() gives the documented number.
 */
enum vm_migration_phase {
  MIGRATION_NONE,
  MIGRATION_SETUP,
  MIGRATION_DATA_TRANSFER,
  MIGRATION_STOPPED, /* guest stopped on the source */
  MIGRATION_SENT,    /* last bytes arrived */
  MIGRATION_RESUMED, /* guest runs on the destination */
  MIGRATION_OWNED,   /* group owner changed; the resource comes online */
  MIGRATION_CANCELED,
  MIGRATION_FAILURE,
  MIGRATION_PHASE_COUNT
};

/* World: the machine a node runs on. */
struct host {
#define HOST_FIELD(number, type, name, column, initial) type name;
#define HOST_DERIVED(type, name)                        type name;
#include "model/state/fields.def"
};

/* View: what the cluster believes of a node. */
struct node {
#define NODE_FIELD(number, type, name, column, initial) type name;
#define NODE_DERIVED(type, name)                        type name;
#include "model/state/fields.def"
};

struct network {
#define NETWORK_FIELD(number, type, name, column, initial) type name;
#include "model/state/fields.def"
};

struct group {
#define GROUP_FIELD(number, type, name, column, initial) type name;
#define GROUP_ARRAY(type, name, length)                  type name[length];
#define GROUP_REBUILT(number, type, name)                type name;
#define GROUP_SHOWN(number, type, name, column)          type name;
#include "model/state/fields.def"
};

struct resource {
#define RESOURCE_FIELD(number, type, name, column, initial) type name;
#define RESOURCE_ARRAY(type, name, length)                  type name[length];
#include "model/state/fields.def"
};

struct vm_migration {
#define MIGRATION_FIELD(number, type, name, column, initial) type name;
#include "model/state/fields.def"
};

struct vm {
#define VM_FIELD(number, type, name, column, initial) type name;
#include "model/state/fields.def"
  struct vm_migration migration;
  /* Derived: the VM's share of a host's memory_promised.  Both are 0 without a promise. */
  uint32_t promising_host;
  uint64_t memory_promised;
};

/* What a resource takes with it from node to node (model/properties/checkpoint.h). */
enum checkpoint { CHECKPOINT_NONE, CHECKPOINT_REGISTRY, CHECKPOINT_CRYPTO };

/* A value that somebody set, of a property without a field of its own
 * (model/properties/stored_property.h). The slot's name is the property's. */
struct stored_property {
#define PROPERTY_FIELD(number, type, name, column, initial) type name;
#define PROPERTY_ARRAY(type, name, length)                  type name[length];
#include "model/state/fields.def"
};

/* Groups that are started together (model/groups/group_set.h). */
struct group_set {
#define GROUP_SET_FIELD(number, type, name, column, initial) type name;
#include "model/state/fields.def"
};

/* Groups that run together or apart (model/placement/affinity_rule.h). */
struct affinity_rule {
#define AFFINITY_RULE_FIELD(number, type, name, column, initial) type name;
#include "model/state/fields.def"
};

/* Nodes that are lost together (model/placement/fault_domain.h). */
struct fault_domain {
#define FAULT_DOMAIN_FIELD(number, type, name, column, initial) type name;
#include "model/state/fields.def"
};

/* A device, or a setting that was changed (model/hardware/hardware_rows.h).  It has no name. */
struct hardware_row {
#define HARDWARE_FIELD(number, type, name, column, initial) type name;
#include "model/state/fields.def"
  uint32_t next[2], previous[2]; /* derived: its neighbours in the two indexes */
};

/* A text that hardware settings share.  The text is the object's name. */
struct shared_text {
#define TEXT_FIELD(number, type, name, column, initial) type name;
#include "model/state/fields.def"
  uint32_t references, hash; /* derived */
};

enum object_kind {
  OBJECT_CLUSTER,
  OBJECT_NODE,
  OBJECT_NETWORK,
  OBJECT_GROUP,
  OBJECT_RESOURCE,
  OBJECT_VM,
  OBJECT_PROPERTY,
  OBJECT_GROUP_SET,
  OBJECT_AFFINITY_RULE,
  OBJECT_FAULT_DOMAIN, /* as many as twice the nodes */
  OBJECT_HARDWARE,     /* the limits of these two follow from that of properties */
  OBJECT_TEXT,
  OBJECT_KIND_COUNT
};

/* The object a control code is for, as the codes number it. */
enum control_object {
  CONTROL_OBJECT_INVALID = 0x00,
  CONTROL_OBJECT_RESOURCE = 0x01,
  CONTROL_OBJECT_RESOURCE_TYPE = 0x02,
  CONTROL_OBJECT_GROUP = 0x03,
  CONTROL_OBJECT_NODE = 0x04,
  CONTROL_OBJECT_NETWORK = 0x05,
  CONTROL_OBJECT_NETINTERFACE = 0x06,
  CONTROL_OBJECT_CLUSTER = 0x07,
  CONTROL_OBJECT_GROUPSET = 0x08,
  CONTROL_OBJECT_AFFINITYRULE = 0x09,
  CONTROL_OBJECT_USER = 0x80,
};

/* Hardware rows and texts for each of limits.properties.  Below HARDWARE_PROPERTIES_MIN there are
 * none, which keeps the states of exhaustive searches small. */
enum { HARDWARE_PER_PROPERTY = 32, TEXTS_PER_PROPERTY = 4, HARDWARE_PROPERTIES_MIN = 16 };

struct cluster_limits {
  uint32_t nodes, networks, groups, resources, vms;
  uint32_t properties;                 /* may be 0: nothing without a field of its own can be set */
  uint32_t group_sets, affinity_rules; /* may be 0 */
};

struct cluster {
  struct cluster_limits limits;
  size_t size; /* of the whole block */
  bool sparse; /* model_init_sparse() */
#define CLUSTER_FIELD(number, type, name, column, initial) type name;
#define CLUSTER_DERIVED(type, name)                        type name;
#include "model/state/fields.def"
  uint8_t switches[SWITCH_COUNT];      /* 0: the first value, 1: the other */
  uint32_t count[OBJECT_KIND_COUNT];   /* numbers given, those of deleted objects included */
  uint32_t deleted[OBJECT_KIND_COUNT]; /* derived */
  uint32_t buckets[OBJECT_KIND_COUNT]; /* of the kind's index; grows with the objects */
  size_t host_offset;
  size_t offset[OBJECT_KIND_COUNT], name_offset[OBJECT_KIND_COUNT], index_offset[OBJECT_KIND_COUNT];
  size_t group_index_offset;
};

struct cluster_settings {
  struct cluster_limits limits;
  enum functional_level level;
  uint64_t seed;
};

/* How many faults can be queued or come again.  Two lines with a wildcard for all VMs fit. */
static inline uint32_t cluster_fault_limit(const struct cluster_limits *limits) {
  return FAULTS_BESIDE_VMS + 2 * limits->vms;
}

/* Windows' own limits. */
struct cluster_limits cluster_limits_windows(void);

/* How many objects of a kind there can be. */
uint32_t cluster_limit(const struct cluster_limits *limits, enum object_kind kind);

/* Bytes of a block for these limits; 0 when a limit is above Windows'. */
size_t model_size(const struct cluster_limits *limits);

/* An empty cluster in `memory`, which must be aligned for uint64_t and hold model_size() bytes. */
struct cluster *model_init(void *memory, size_t size, const struct cluster_settings *settings);

/* The same for large limits: no more of the memory is touched, or copied later, than the cluster
 * uses.  What stands in the rest is undefined, so that such blocks cannot be compared byte by byte;
 * cluster_equal() compares any two. */
struct cluster *model_init_sparse(void *memory, size_t size,
                                  const struct cluster_settings *settings);

/* Copies a cluster into a block of the same size. */
void cluster_copy(struct cluster *to, const struct cluster *from);

/* The same, but the copy may lack the names of OBJECT_TEXT.  It can only be copied again, and
 * needs cluster_put_back_text() for each of them before any other use. */
void cluster_copy_without_texts(struct cluster *to, const struct cluster *from);
void cluster_put_back_text(struct cluster *cluster, uint32_t index, const char *text);

/* Replaces the hardware of a cluster with that of another one of the same limits. */
void cluster_copy_hardware(struct cluster *to, const struct cluster *from);

/* Fills an empty cluster, whose limits may be other ones, with everything of another.  What is
 * derived is to be derived again (model/derived.h). */
void cluster_fill(struct cluster *to, const struct cluster *from);

/* Whether two clusters of the same limits are in the same state, what is derived included. */
bool cluster_equal(const struct cluster *a, const struct cluster *b);

const struct functional_level_row *functional_level(enum functional_level level);
/* Names of the switches' values: cluster_switch_value(s, 0) is the default's. */
const char *cluster_switch_name(enum model_switch which);
const char *cluster_switch_value(enum model_switch which, unsigned value);

/* The number by which digests and snapshots know the switch. */
unsigned cluster_switch_number(enum model_switch which);

/* Adds an object with this name and the initial values of its kind; the name must be free and
 * checked (those of properties may be there many times, and are not found by cluster_find). Returns
 * its index, or CLUSTER_NONE when the limit is reached. */
uint32_t cluster_add(struct cluster *cluster, enum object_kind kind, const char *name);

/* The same from a database, where what was deleted may have the name of another object. */
uint32_t cluster_add_stored(struct cluster *cluster, enum object_kind kind, const char *name);

/* Whether objects of the kind can have this name. */
bool cluster_name_fits(enum object_kind kind, const char *name);

/* Adds an object at the place of a deleted one.  Whatever the cluster still has of that one must be
 * gone. */
void cluster_add_again(struct cluster *cluster, enum object_kind kind, uint32_t index,
                       const char *name);

/* How often an object's place was used before it; 0 for kinds of which nothing is deleted. */
uint32_t cluster_uses(const struct cluster *cluster, enum object_kind kind, uint32_t index);

/* Gives an object the initial values of its kind; its name and its uses stay. */
void cluster_make_new(struct cluster *cluster, enum object_kind kind, uint32_t index);

/* Index of the object with this name, or CLUSTER_NONE.  The name may be any bytes. */
uint32_t cluster_find(const struct cluster *cluster, enum object_kind kind, const char *name);
const char *cluster_name(const struct cluster *cluster, enum object_kind kind, uint32_t index);

/* Takes the name of the cluster itself, once. */
void cluster_set_name(struct cluster *cluster, const char *name);

/* Gives an object another name, which is free or its own, and checked. */
void cluster_rename(struct cluster *cluster, enum object_kind kind, uint32_t index,
                    const char *name);

/* Gives the slot of a property another name. */
void cluster_rename_property(struct cluster *cluster, uint32_t index, const char *name);

/* The two arrays of a kind's index, of as many entries as its limit: the first slot of each bucket,
 * and behind them the next slot of the same bucket.  buckets[kind] of the first array are used. */
uint32_t *cluster_index(const struct cluster *cluster, enum object_kind kind);

/* Gives the index as many buckets as there are objects.  True when they are new, and empty: then
 * every object has to be put into its bucket. */
bool cluster_index_grow(struct cluster *cluster, enum object_kind kind);

/* The assertion of every accessor, in one place: a copy in each of thousands would keep the
 * compiler from inlining their callers. */
_Noreturn COLD void cluster_index_is_beyond(void);

static inline void *cluster_slot(const struct cluster *cluster, enum object_kind kind,
                                 uint32_t index, size_t size) {
  if (index >= cluster->count[kind])
    cluster_index_is_beyond();
  return (unsigned char *)(uintptr_t)cluster + cluster->offset[kind] + (size_t)index * size;
}

/* Any object but the cluster itself, for whoever treats all kinds alike; of a node it is the view.
 */
void *cluster_object(const struct cluster *cluster, enum object_kind kind, uint32_t index);

static inline struct node *cluster_node(const struct cluster *cluster, uint32_t index) {
  return cluster_slot(cluster, OBJECT_NODE, index, sizeof(struct node));
}

static inline struct host *cluster_host(const struct cluster *cluster, uint32_t node) {
  if (node >= cluster->count[OBJECT_NODE])
    cluster_index_is_beyond();
  return (struct host *)(void *)((unsigned char *)(uintptr_t)cluster + cluster->host_offset) + node;
}

static inline struct network *cluster_network(const struct cluster *cluster, uint32_t index) {
  return cluster_slot(cluster, OBJECT_NETWORK, index, sizeof(struct network));
}

static inline struct group *cluster_group(const struct cluster *cluster, uint32_t index) {
  return cluster_slot(cluster, OBJECT_GROUP, index, sizeof(struct group));
}

static inline struct resource *cluster_resource(const struct cluster *cluster, uint32_t index) {
  return cluster_slot(cluster, OBJECT_RESOURCE, index, sizeof(struct resource));
}

static inline struct vm *cluster_vm(const struct cluster *cluster, uint32_t index) {
  return cluster_slot(cluster, OBJECT_VM, index, sizeof(struct vm));
}

static inline struct stored_property *cluster_property(const struct cluster *cluster,
                                                       uint32_t index) {
  return cluster_slot(cluster, OBJECT_PROPERTY, index, sizeof(struct stored_property));
}

static inline struct group_set *cluster_group_set(const struct cluster *cluster, uint32_t index) {
  return cluster_slot(cluster, OBJECT_GROUP_SET, index, sizeof(struct group_set));
}

static inline struct affinity_rule *cluster_affinity_rule(const struct cluster *cluster,
                                                          uint32_t index) {
  return cluster_slot(cluster, OBJECT_AFFINITY_RULE, index, sizeof(struct affinity_rule));
}

static inline struct fault_domain *cluster_fault_domain(const struct cluster *cluster,
                                                        uint32_t index) {
  return cluster_slot(cluster, OBJECT_FAULT_DOMAIN, index, sizeof(struct fault_domain));
}

static inline struct hardware_row *cluster_hardware(const struct cluster *cluster, uint32_t index) {
  return cluster_slot(cluster, OBJECT_HARDWARE, index, sizeof(struct hardware_row));
}

static inline struct shared_text *cluster_text(const struct cluster *cluster, uint32_t index) {
  return cluster_slot(cluster, OBJECT_TEXT, index, sizeof(struct shared_text));
}

/* The groups and resources that a cluster is made with (model/groups/core_group.h) have the first
 * places; a cluster from a database of before has none. */
static inline uint32_t cluster_core_count(const struct cluster *cluster, enum object_kind kind) {
  return kind == OBJECT_GROUP      ? cluster->core_groups
         : kind == OBJECT_RESOURCE ? cluster->core_resources
                                   : 0;
}

static inline bool cluster_is_core(const struct cluster *cluster, enum object_kind kind,
                                   uint32_t index) {
  return index < cluster_core_count(cluster, kind);
}

/* It keeps its place and its name until another object needs the place; see
 * model/groups/deletion.h. */
static inline bool cluster_is_deleted(const struct cluster *cluster, enum object_kind kind,
                                      uint32_t index) {
  return (kind == OBJECT_GROUP && cluster_group(cluster, index)->deleted) ||
         (kind == OBJECT_RESOURCE && cluster_resource(cluster, index)->deleted) ||
         (kind == OBJECT_VM && cluster_vm(cluster, index)->deleted) ||
         (kind == OBJECT_GROUP_SET && cluster_group_set(cluster, index)->deleted) ||
         (kind == OBJECT_AFFINITY_RULE && cluster_affinity_rule(cluster, index)->deleted) ||
         (kind == OBJECT_FAULT_DOMAIN && cluster_fault_domain(cluster, index)->deleted);
}

#endif
