#ifndef SIM_TRAINING_DASHBOARD_OBJECT_STATUS_H
#define SIM_TRAINING_DASHBOARD_OBJECT_STATUS_H
/* The words for the state of an object.  A status is what the cluster believes.  A note adds what
 * is true but not in the status, such as a host without power that is still Up. */
#include "sim/requests/world.h"
#include "sim/text/text.h"

/* From the least to the most urgent. */
enum tone { TONE_GOOD, TONE_OFF, TONE_PAUSED, TONE_BUSY, TONE_WARNING, TONE_BAD };

struct status {
  const char *text;
  enum tone tone;
};

/* Several remarks, joined by commas, with the tone of the most urgent one. */
struct status_note {
  char text[240]; /* empty if there is nothing to say */
  enum tone tone;
  /* The same without the remarks that name the cause of a problem, which a lab may hide. */
  char plain_text[240];
  enum tone plain_tone;
};

void status_put(struct text *json, const char *key, struct status status);
void status_put_note(struct text *json, const struct status_note *note, bool hides_causes);

/* A role, or a VM without one.  Either index may be CLUSTER_NONE. */
struct workload {
  uint32_t group, vm;
};

/* False for deleted objects, for the groups of shared volumes, and for VMs that have a role. */
bool workload_of_group(const struct cluster *cluster, uint32_t group, struct workload *workload);
bool workload_of_vm(const struct cluster *cluster, uint32_t vm, struct workload *workload);
const char *workload_name(const struct cluster *cluster, struct workload workload);

/* The side on which a VM executes, or else the main side. */
const struct cluster *workload_guest_side(const struct world *world, uint32_t vm);

struct status status_of_node(const struct cluster *cluster, uint32_t node);
struct status status_of_workload(const struct cluster *cluster, struct workload workload);
struct status status_of_resource(const struct cluster *cluster, uint32_t resource);
struct status status_of_network(const struct cluster *cluster, uint32_t network);
struct status status_of_interface(const struct cluster *cluster, uint32_t network, uint32_t node);

/* How a node reaches a cluster disk.  The tone is TONE_GOOD if nothing is wrong. */
struct status status_of_disk_access(const struct cluster *cluster, uint32_t disk, uint32_t node);

/* "Cluster only", "Cluster and client" or "None". */
const char *status_network_use(const struct cluster *cluster, uint32_t network);

/* "Cluster Shared Volume", "Disk Witness in Quorum", or the name of the disk's group. */
const char *status_disk_use(const struct cluster *cluster, uint32_t disk);

struct status_note status_note_of_node(const struct world *world, uint32_t node);
struct status_note status_note_of_workload(const struct world *world, struct workload workload);

#endif
