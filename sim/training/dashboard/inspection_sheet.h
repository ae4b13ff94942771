#ifndef SIM_TRAINING_DASHBOARD_INSPECTION_SHEET_H
#define SIM_TRAINING_DASHBOARD_INSPECTION_SHEET_H
/* Collects the properties and actions of one object.  A command that the language could not read,
 * because a name makes it too long, is left out.  So is one that the lab does not permit. */
#include "model/properties/property_schema.h"
#include "model/properties/stored_property.h"
#include "sim/scenario/language/words.h"
#include "sim/training/dashboard/dashboard.h"
#include "sim/training/dashboard/form.h"
#include "sim/training/dashboard/object_status.h"

struct inspection {
  const struct world *world;
  const struct cluster *cluster; /* the main side */
  const struct dashboard_query *query;
  bool runs; /* cluster cmdlets can connect */
  const char *type;
  struct status status;
  struct text explanation; /* sentences on what is wrong, or empty */
  enum tone explanation_tone;
  const char *menu;                       /* of the next actions */
  bool faults;                            /* whether they act on the hardware */
  struct text sections, actions, dialogs; /* sequences of JSON objects */
  struct text migration;                  /* a JSON object, or empty */
  struct text value, line;                /* for whoever builds a list */
  bool has_form;                          /* the query's form has been offered */
  struct form_link form;
};

/* A name as one word of a command. */
struct quoted_name {
  char text[QUOTED_SIZE];
};

struct quoted_name inspection_name(const struct inspection *sheet, enum object_kind kind,
                                   uint32_t index);

bool inspection_permits(const struct inspection *sheet, const char *line);

/* Ends the last section. */
void inspection_end(struct inspection *sheet);
void inspection_free(struct inspection *sheet);

/* --- properties --- */

void inspection_section(struct inspection *sheet, const char *title);

void inspection_value(struct inspection *sheet, const char *name, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* A value, the form that changes it, and the command that sets it. */
void inspection_setting(struct inspection *sheet, const char *name, const char *value,
                        struct form_link form, const char *format, ...)
    __attribute__((format(printf, 5, 6)));

/* A ClusAPI property of the cluster, a node, a network, a group, a resource or a resource type, if
 * the functional level has it. */
void inspection_property(struct inspection *sheet, struct property_holder holder,
                         enum property_row row);

/* The status, and the note if there is one. */
void inspection_state(struct inspection *sheet, const struct status_note *note);

/* --- actions --- */

void inspection_menu(struct inspection *sheet, const char *menu);
void inspection_fault_menu(struct inspection *sheet, const char *menu);

void inspection_action(struct inspection *sheet, const char *label, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* An entry that opens a form.  The label is that of forms.def if `label` is NULL. */
void inspection_dialog(struct inspection *sheet, const char *label, struct form_link form);

/* Sets a common property to a number, if the functional level has it. */
void inspection_choice(struct inspection *sheet, const char *label, struct property_holder holder,
                       enum property_row row, uint32_t number);

/* "Cut the link to NODE2" */
struct action_label {
  char text[NAME_BYTES_MAX + 128];
};

struct action_label inspection_label(const char *before, const char *name);

/* Adds `fault KIND NAME WORD` if the world would accept its event now.  A fault that it refuses is
 * an invalid line. */
void inspection_fault(struct inspection *sheet, const char *label, const char *kind,
                      const char *word, struct event event);

/* Offers the best node and each other node that is Up.  The command takes -Node and -Wait. */
void inspection_destinations(struct inspection *sheet, const char *menu, uint32_t owner,
                             const char *format, ...) __attribute__((format(printf, 4, 5)));

/* --- one function for each kind of object --- */

void inspect_cluster(struct inspection *sheet);
void inspect_node(struct inspection *sheet, uint32_t node);
void inspect_role(struct inspection *sheet, struct workload role);
void inspect_vm(struct inspection *sheet, uint32_t vm);
void inspect_network(struct inspection *sheet, uint32_t network);
void inspect_pool(struct inspection *sheet);
void inspect_volume(struct inspection *sheet, uint32_t disk);

/* The parts that they share. */
void inspect_vm_properties(struct inspection *sheet, uint32_t vm);
void inspect_vm_power(struct inspection *sheet, uint32_t vm);
void inspect_vm_devices_and_faults(struct inspection *sheet, uint32_t vm);
void inspect_resource_policies(struct inspection *sheet, uint32_t resource);
void inspect_host_faults(struct inspection *sheet, uint32_t node);
void inspect_interface_fault(struct inspection *sheet, uint32_t network, uint32_t node,
                             const char *name);
void inspect_storage_fault(struct inspection *sheet, uint32_t node);
void inspect_affinity_rules(struct inspection *sheet, uint32_t group);
void inspect_new_storage(struct inspection *sheet, uint32_t disk);
void inspect_storage_maintenance(struct inspection *sheet, uint32_t node);
void inspect_drive_faults(struct inspection *sheet, uint32_t node);

/* Offers to cut or mend all links between these hosts and the others. */
void inspect_partition_fault(struct inspection *sheet, const char *label, uint64_t side, bool cut);

#endif
