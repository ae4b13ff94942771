#ifndef SIM_SCENARIO_REAL_CLUSTER_CAPTURE_STATE_H
#define SIM_SCENARIO_REAL_CLUSTER_CAPTURE_STATE_H
/* A capture under way; for the files of capture only. */
#include "sim/scenario/language/scenario_state.h"
#include "sim/scenario/reading/cluster_reader.h"
#include "sim/scenario/reading/object_access.h"
#include "sim/scenario/real_cluster/capture.h"
#include "sim/scenario/real_cluster/capture_aliases.h"
#include "sim/scenario/real_cluster/stated_properties.h"
#include "sim/scenario/real_cluster/twin_line.h"
#include "sim/text/string_list.h"

struct capture {
  struct scenario real, twin;
  struct scenario_options real_options, twin_options;
  HCLUSTER cluster, twin_cluster;
  const struct capture_assumptions *assumed;
  struct capture_aliases aliases;
  struct string_list volumes, volume_groups; /* the shared volumes' resources, and their groups */
  char core_group[NAME_BYTES_MAX]; /* the real name of Cluster Group; empty if there is none */
  struct text *text;
  struct stated_properties stated;
  struct text lost_state; /* a caution about a state that the twin does not have, or empty */
  bool failed;            /* the twin's error says why */
};

/* Carries a line out on the twin and writes it down; a refused one becomes a comment. */
void capture_line(struct capture *capture, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* The name that an object of the real cluster has in the twin, and that name as a word of a line.
 */
#define TWIN_NAME(capture, kind, name)                                                             \
  capture_alias(&(capture)->aliases, CONTROL_OBJECT_##kind, name)
#define TWIN_WORD(capture, kind, name) AS_NAME(TWIN_NAME(capture, kind, name))

/* Calls back for every object of the real cluster of a kind, with the capture as context. */
void capture_each(struct capture *capture, DWORD kind, reader_visit *put);

struct capture_nodes {
  struct capture *capture;
  struct text names; /* as in the twin: "A,B" */
};

/* A reader_visit whose context is a struct capture_nodes, for the real cluster or the twin. */
bool capture_add_node(struct scenario *scenario, HCLUSTER cluster, const char *name, void *context);

/* Whether the twin has a resource type; registers one that it lacks; its name in the twin. */
bool capture_has_resource_type(struct capture *capture, const char *name);
void capture_resource_type(struct capture *capture, const char *name);
const char *capture_type_name(struct capture *capture, const char *name);

/* Gives a group or resource of the twin its real name.  In an anonymized capture, the twin's name
 * becomes the alias instead. */
void capture_keep_name(struct capture *capture, enum control_object kind, const char *real,
                       const char *twin);

/* Whether a capture must leave the property's value out.  `is_known`: the twin has the property. */
bool capture_may_be_secret(const struct property_item *item, bool is_known);

/* Whether the real cluster has a name on the network. */
bool capture_has_access_point(struct capture *capture);

/* The parts of a capture, in their order.  All but capture_roles() need the twin's cluster. */
void capture_core_names(struct capture *capture);
void capture_roles(struct capture *capture);
void capture_resource_types(struct capture *capture);
void capture_groups(struct capture *capture);
void capture_group_sets(struct capture *capture);
void capture_shared_volumes(struct capture *capture);
void capture_affinity_rules(struct capture *capture);
void capture_settings(struct capture *capture);
void capture_witness(struct capture *capture);
void capture_states(struct capture *capture);

#endif
