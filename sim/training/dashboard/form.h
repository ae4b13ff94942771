#ifndef SIM_TRAINING_DASHBOARD_FORM_H
#define SIM_TRAINING_DASHBOARD_FORM_H
/* The dialogs of the lab page.  A form is one function, which runs again whenever the user changes
 * a value.  It declares one field after the other, gets the value of each in return, and writes
 * the commands for these values.  The page only draws the result (Form in snapshot.ts).
 *
 * The page's request has the name of the form in its first line, and then a line KEY=VALUE for
 * each value that the user has given.  A list has a line for each item, or KEY= if it is empty.
 * Other fields show the cluster's present state. */
#include "model/hardware/item.h"
#include "model/properties/property_schema.h"
#include "model/properties/stored_property.h"
#include "sim/requests/world.h"
#include "sim/scenario/language/quoting.h"

#define FORM_PRINTF(at) __attribute__((format(printf, at, (at) + 1)))

enum form_id {
#define FORM(id, function, label, button, ending) FORM_##id,
#include "sim/training/dashboard/forms.def"
#undef FORM
};

/* A form and what it is about. */
struct form_link {
  enum form_id id;
  uint32_t index;             /* a node, a VM, a resource, ..., or CLUSTER_NONE */
  uint32_t part;              /* a device or a rule, CLUSTER_NONE for a new one, or a property */
  enum control_object object; /* of a property's holder */
};

static inline struct form_link form_about(enum form_id id, uint32_t index) {
  return (struct form_link){.id = id, .index = index, .part = CLUSTER_NONE};
}

struct form_name {
  char text[64];
};

struct form_name form_name_of(struct form_link link);
const char *form_label_of(enum form_id id);

/* Whether the request is for this form. */
bool form_is_requested(const char *request, struct form_link link);

/* Appends the member "form" of a Snapshot. */
void form_put(const struct world *world, struct form_link link, const char *request,
              struct text *json);

/* --- for the functions of forms --- */

struct form_draft;

struct form {
  const struct world *world;
  const struct cluster *cluster; /* the main side */
  struct form_link link;
  struct form_draft *draft;
};

#define FORM(id, function, label, button, ending) void function(struct form *form);
#include "sim/training/dashboard/forms.def"
#undef FORM

/* The title is the label of the menu entry, unless a form sets another. */
void form_title(struct form *form, const char *format, ...) FORM_PRINTF(2);

/* Adds a sentence to the last field, or to the form if it has no field yet. */
void form_help(struct form *form, const char *format, ...) FORM_PRINTF(2);

/* Keeps the commands from running, and says why in the same place.  The first problem counts. */
void form_problem(struct form *form, const char *format, ...) FORM_PRINTF(2);

/* --- fields: strings that they return last as long as the form or `present` --- */

/* Blanks around a text are dropped. */
const char *form_text(struct form *form, const char *key, const char *label, const char *present);
const char *form_required_text(struct form *form, const char *key, const char *label,
                               const char *present);

/* A text that is no number is a problem, and gives `present`. */
uint32_t form_number(struct form *form, const char *key, const char *label, uint32_t present);
bool form_flag(struct form *form, const char *key, const char *label, bool present);

/* Texts, one on each line.  Replaces `texts` with the user's. */
void form_texts(struct form *form, const char *key, const char *label, struct string_list *texts);

/* Adds an option to the choice or list that is declared next. */
void form_option(struct form *form, uint32_t value, bool chosen, const char *format, ...)
    FORM_PRINTF(4);

/* Adds the hosts of a node set as options. */
void form_node_options(struct form *form, uint64_t nodes, uint64_t chosen);

/* The options that are waiting for their field. */
size_t form_option_count(const struct form *form);

/* The first option is the default if none is chosen.  Without options the result is CLUSTER_NONE,
 * and the form has a problem. */
uint32_t form_choice(struct form *form, const char *key, const char *label);

/* It is valid until the next list is declared. */
struct form_selection {
  const uint32_t *values;
  size_t count;
  bool changed; /* it differs from the options that were chosen at first */
};

struct form_selection form_list(struct form *form, const char *key, const char *label);

/* The user can also change the order.  At first it is that of the options. */
struct form_selection form_ordered_list(struct form *form, const char *key, const char *label);

bool form_selection_has(struct form_selection selection, uint32_t value);

/* A field for a number, size, boolean or choice of items.def.  If the user changes it, its
 * parameter is added to the last command, which must be a cmdlet that sets it.  Returns the
 * value. */
uint64_t form_setting(struct form *form, enum hardware_item item, const char *label,
                      uint64_t present);

/* --- commands: each must have the same effect in a scenario and in the console --- */

void form_command(struct form *form, const char *format, ...) FORM_PRINTF(2);

/* Begins a command that is dropped unless something is added to it. */
void form_optional_command(struct form *form, const char *format, ...) FORM_PRINTF(2);

/* These append to the last command. */
void form_add(struct form *form, const char *format, ...) FORM_PRINTF(2);
void form_add_names(struct form *form, enum object_kind kind, struct form_selection selection);
void form_add_strings(struct form *form, const struct string_list *strings);

/* Declares the fields for a folder, and appends its path.  The user chooses a Cluster Shared Volume
 * and a folder on it, at first `subfolder`, or else enters a path, at first `elsewhere`.  Without a
 * `subfolder` the path is that of the volume. */
void form_add_folder(struct form *form, const char *subfolder, const char *elsewhere);

#endif
