#ifndef SIM_PLANNING_IMPORT_INVENTORY_INVENTORY_COPY_H
#define SIM_PLANNING_IMPORT_INVENTORY_INVENTORY_COPY_H
/* The state of copying an inventory into a scenario.  Internal to this folder.
 *
 * Each line runs at once on a simulated twin.  So the model decides what is possible. */
#include "sim/planning/import/estate.h"
#include "sim/planning/tables/inventory_file.h"
#include "sim/scenario/reading/object_access.h"
#include "sim/scenario/real_cluster/stated_properties.h"

struct copied_vm {
  const struct inventory *vm;       /* NULL if its host could not be read */
  const struct inventory *resource; /* NULL if it is not clustered */
  const struct inventory *role;
  size_t node;
  char name[NAME_BYTES_MAX]; /* unique, whereas Hyper-V allows the same name twice */
};

struct inventory_copy {
  struct estate *estate; /* options, notes and the error */
  const char *path;
  const struct inventory *file, *cluster;
  struct scenario *twin;
  HCLUSTER twin_cluster;
  struct text *text;
  struct stated_properties stated;
  struct name_index nodes, roles; /* to the positions in the file's lists */
  struct copied_vm *vms;
  size_t vm_count;
  size_t left_out; /* lines that the twin did not accept */
  bool failed;     /* estate->error says why; nothing more is written */
};

/* An item's name as a word of a command, valid until the end of the enclosing block. */
#define NAME_OF(item)    AS_NAME(inventory_text(item, "name"))
#define PATTERN_OF(item) AS_PATTERN(inventory_text(item, "name"))

/* Declares `item`, and runs the following statement for each object of a list of the file. */
#define FOR_EACH(item, copy, list)                                                                 \
  for (size_t item##_index = 0; item##_index < inventory_count((copy)->file, list);                \
       item##_index++)                                                                             \
    for (const struct inventory *item = inventory_item((copy)->file, list, item##_index);          \
         item != NULL; item = NULL)

/* Runs a line and writes it.  If the twin does not accept it, the line becomes a comment, a note
 * says why, and the result is false. */
bool copy_line(struct inventory_copy *copy, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Runs and writes a line that the copy cannot do without. */
void copy_needed_line(struct inventory_copy *copy, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

void copy_note(struct inventory_copy *copy, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Notes an assumption, and lists it in the results of a study.  `source` says how to change it. */
void copy_assume(struct inventory_copy *copy, const char *what, const char *of, const char *value,
                 const char *source);
void copy_fail(struct inventory_copy *copy, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

bool copy_is(const struct inventory *item, const char *member, const char *text);
bool copy_twin_has(struct inventory_copy *copy, enum control_object kind, const char *name);

/* Appends the names of a list as one argument: A,"B C". */
void copy_names(const struct inventory *item, const char *list, struct text *out);

/* Sets the "properties" and "parameters" of an item on an object of the twin.  Those that the
 * simulation uses wait in copy->stated for stated_properties_write(). */
void copy_properties(struct inventory_copy *copy, const struct inventory *item,
                     enum control_object kind, const char *name);

/* Adds a number of an item to copy->stated, if the item has this member. */
void copy_member(struct inventory_copy *copy, const struct inventory *item, const char *member,
                 enum control_object kind, const char *property);

/* The parts, in the order in which they are written. */
void copy_list_vms(struct inventory_copy *copy);
void copy_hosts(struct inventory_copy *copy);
void copy_networks(struct inventory_copy *copy);
void copy_vms(struct inventory_copy *copy);
void copy_host_settings(struct inventory_copy *copy);
void copy_network_settings(struct inventory_copy *copy);
void copy_storage(struct inventory_copy *copy);
void copy_vm_settings(struct inventory_copy *copy);
void copy_devices(struct inventory_copy *copy);
void copy_roles(struct inventory_copy *copy);
void copy_fault_domains(struct inventory_copy *copy);
void copy_placement(struct inventory_copy *copy);
void copy_witness_state(struct inventory_copy *copy);
void copy_stranded_roles(struct inventory_copy *copy);
void copy_doubt_health(struct inventory_copy *copy);

/* Gives a VM that has just been defined its virtual TPM, which needs a restart. */
void copy_tpm(struct inventory_copy *copy, const struct copied_vm *one, bool running);

/* The level whose ClusterFunctionalLevel, or else whose build of Windows, is the newest one that
 * is not above this number. */
enum functional_level copy_level(uint64_t number, bool is_build);

#endif
