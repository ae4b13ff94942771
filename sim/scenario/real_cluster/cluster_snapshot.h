#ifndef SIM_SCENARIO_REAL_CLUSTER_CLUSTER_SNAPSHOT_H
#define SIM_SCENARIO_REAL_CLUSTER_CLUSTER_SNAPSHOT_H
/* The configuration and state of a real cluster at one moment, read through ClusAPI. */
#include "sim/scenario/reading/object_access.h"
#include "sim/text/string_list.h"

enum object_fact {
#define FACT(id, label, form) FACT_##id,
#include "sim/scenario/real_cluster/object_facts.def"
#undef FACT
  FACT_COUNT
};

struct snapshot_object {
  enum control_object kind;
  char name[NAME_BYTES_MAX]; /* "" for the cluster */
  uint32_t hash;
  char id[40];     /* the GUID of an object that can be renamed, or "" */
  bool incomplete; /* something could not be read */
  bool has_fact[FACT_COUNT];
  struct string_list facts[FACT_COUNT];
  struct object_answer properties[2]; /* the writable ones, common and private; size 0: unknown */
};

struct cluster_snapshot {
  struct snapshot_object *objects; /* the cluster is the first */
  size_t count;
  bool failed; /* memory was short */
};

/* Returns false and sets the scenario's error unless all objects could be listed, and the states
 * and common properties of groups and resources read. Call cluster_snapshot_free() in either case.
 */
bool cluster_snapshot_read(struct scenario *scenario, HCLUSTER cluster,
                           struct cluster_snapshot *snapshot);
void cluster_snapshot_free(struct cluster_snapshot *snapshot);

/* Reads one object into a partial snapshot, unless it is there. A failure is noted in the scenario
 * (unread.h) or sets `failed`. */
void cluster_snapshot_add(struct scenario *scenario, HCLUSTER cluster,
                          struct cluster_snapshot *snapshot, enum control_object kind,
                          const char *name);

/* Adds an object without facts. Returns NULL and sets `failed` if memory runs out. */
struct snapshot_object *snapshot_append(struct cluster_snapshot *snapshot, enum control_object kind,
                                        const char *name);

bool snapshot_kind_is_renamable(enum control_object kind);

/* Returns NULL if there is no such object. */
const struct snapshot_object *snapshot_find(const struct cluster_snapshot *snapshot,
                                            enum control_object kind, const char *name);

/* Returns the object with the same ID, whatever its name is, or NULL. */
const struct snapshot_object *snapshot_find_by_id(const struct cluster_snapshot *snapshot,
                                                  const struct snapshot_object *object);

/* The name of a group, or of a resource's group. It is "" for other objects. */
const char *snapshot_group(const struct snapshot_object *object);

/* The cluster may create and delete the group of a Cluster Shared Volume with the volume. */
bool snapshot_is_group_of_volume(const struct snapshot_object *object);

/* The first text of a fact, or "". */
const char *snapshot_fact(const struct snapshot_object *object, enum object_fact fact);

/* Whether a fact has this text among its own, in any case. */
bool snapshot_fact_has(const struct snapshot_object *object, enum object_fact fact,
                       const char *text);

/* Returns false if the object has no such writable property. */
bool snapshot_property(const struct snapshot_object *object, bool is_private, const char *name,
                       struct property_item *item);

/* Whether the object has this writable property, with this number. */
bool snapshot_number_is(const struct snapshot_object *object, bool is_private, const char *name,
                        uint32_t number);

/* Appends "group 'APP'", or "the cluster". */
void snapshot_describe(enum control_object kind, const char *name, struct text *text);

#endif
