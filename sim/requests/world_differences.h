#ifndef SIM_REQUESTS_WORLD_DIFFERENCES_H
#define SIM_REQUESTS_WORLD_DIFFERENCES_H
/* The known differences from Windows (differences.def) that requests have met.  A world only holds
 * them until the interface that made the request takes them for its record of gaps.  They are not
 * part of its state, so they change no digest, and a replay meets none. */
#include "sim/requests/server_names.h"
#include "sim/requests/world.h"

enum difference {
#define PROPERTY(id)            DIFFERENCE_PROPERTY_##id,
#define VALUES(id, least, most) DIFFERENCE_PROPERTY_##id,
#define SETTING(id)             DIFFERENCE_SETTING_##id,
#define HIDDEN(id, name)        DIFFERENCE_SETTING_##id,
#define RECORDED(id, ...)       DIFFERENCE_##id,
#include "sim/requests/differences.def"
  DIFFERENCE_MIGRATION_CODE, /* no gap, and without a name: it becomes the note of gap_summary.h */
  DIFFERENCE_COUNT
};

enum { DIFFERENCE_NAME_SIZE = 128 };

struct difference_set {
  uint32_t count;
  uint64_t bits[(DIFFERENCE_COUNT + 63) / 64];
};

/* The name of the gap, such as "cluster property AutoAssignNodeSite".  It may be in `buffer`. */
const char *difference_name(enum difference difference, char buffer[DIFFERENCE_NAME_SIZE]);

/* Whether this is the name of a setting under a heading HARMLESS. */
bool difference_is_harmless(const char *name);

/* Removes the first difference from the set.  Returns DIFFERENCE_COUNT if the set is empty. */
enum difference difference_set_take(struct difference_set *set);

/* The properties and settings without effect that are set in a cluster, whoever set them. */
struct difference_set differences_in_cluster(const struct cluster *cluster);

/* Those of them that can change what wsfcsim reports, and that `known` lacks.  Adds them to it. */
struct difference_set differences_that_matter(const struct cluster *cluster,
                                              struct difference_set *known);

/* Meets all differences_in_cluster(). */
void world_meet_stored_differences(struct world *world);

/* `world` is NULL on a real cluster, which has no differences. */
void world_meet_difference(struct world *world, enum difference difference);

/* Meets a NEWER row if the cluster's level is older than the row's.  Returns whether it is. */
bool world_meet_newer(struct world *world, enum difference difference);

/* Takes back a difference that was met by a call which the user did not ask for. */
void world_excuse_difference(struct world *world, enum difference difference);

/* Whether Windows would not find the VM, because its configuration resource is Offline or Failed.
 */
bool world_vm_is_unregistered(const struct world *world, uint32_t vm);

/* A cmdlet of Hyper-V uses the VM. */
void world_meet_vm(struct world *world, uint32_t vm);

/* A cmdlet returns a network adapter of the VM.  CLUSTER_NONE is its default adapter. */
void world_meet_adapter(struct world *world, uint32_t vm, uint32_t adapter);

/* A counter that grows with each live migration that SMB Multichannel would speed up. */
uint32_t world_lacked_multichannel(const struct world *world);

/* Whether the host was found through a name or address whose resource is Offline or Failed. */
bool world_name_is_offline(const struct world *world, struct named_host host);

/* A client connects to a name or address.  Returns the host that has it, or CLUSTER_NONE. */
uint32_t world_meet_server_name(struct world *world, const char *name);

/* Removes one of the differences that were met.  Returns DIFFERENCE_COUNT if there is none. */
enum difference world_take_difference(struct world *world);

/* Records what the engine has noticed in its last steps. */
void world_meet_noticed(struct world *world);

#endif
