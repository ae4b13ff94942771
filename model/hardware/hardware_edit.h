#ifndef MODEL_HARDWARE_HARDWARE_EDIT_H
#define MODEL_HARDWARE_HARDWARE_EDIT_H
/* A list of changes to hardware that one event applies, either all or none. */
#include "model/hardware/hardware.h"

enum { HARDWARE_EDIT_SIZE = 32768, HARDWARE_EDIT_DEVICES_MAX = 512 };

struct hardware_edit {
  uint32_t vm;  /* the VM whose hardware changes, or CLUSTER_NONE */
  bool defines; /* OFF and FIXED do not apply, nor do the VM's state and its host's power */
  bool overflowed;
  uint32_t added, size;
  uint32_t capacity;
  uint8_t *moved; /* the storage that hardware_edit_move() has put in place of `bytes`, or NULL */
  uint8_t bytes[HARDWARE_EDIT_SIZE];
};

void hardware_edit_begin(struct hardware_edit *edit, uint32_t vm);

/* Continues the edit in larger storage, which must last as long as the edit. */
void hardware_edit_move(struct hardware_edit *edit, uint8_t *storage, uint32_t capacity);

void hardware_edit_set(struct hardware_edit *edit, uint32_t owner, enum hardware_item setting,
                       uint64_t value);
void hardware_edit_set_text(struct hardware_edit *edit, uint32_t owner, enum hardware_item setting,
                            const char *text);

/* Returns a stand-in for the new device, for use as an owner or a reference in the same edit. */
uint32_t hardware_edit_add(struct hardware_edit *edit, uint32_t owner, enum hardware_item kind);

/* Removals take effect after the other changes. */
void hardware_edit_remove(struct hardware_edit *edit, uint32_t device);

/* Gives `to` the values that `from` has for all settings of `kind`.  A device can hold the settings
 * of a VM (HW_VM), as a checkpoint does. */
void hardware_edit_copy(struct hardware_edit *edit, const struct cluster *cluster,
                        enum hardware_item kind, uint32_t from, uint32_t to);

/* The event borrows the edit.  effects->created is the first device that it adds. */
struct event hardware_edit_event(const struct hardware_edit *edit);

/* The value that a setting other than a text will have after the event. */
uint64_t hardware_edit_result(const struct cluster *cluster, const struct event *event,
                              uint32_t owner, enum hardware_item setting);

/* Visits the settings to which an edit would give a value other than their present one and their
 * default.  The owner can be a stand-in. */
typedef void hardware_visitor(void *context, uint32_t owner, enum hardware_item setting,
                              uint64_t value);
void hardware_edit_visit_changes(const struct cluster *cluster, const struct event *event,
                                 hardware_visitor *visit, void *context);

struct hardware_refusal {
  uint32_t status;         /* WIN32_SUCCESS: the edit is possible */
  enum hardware_item item; /* the setting at fault, or HW_NOTHING */
  const char *reason;      /* a clause for the error message */
};

struct hardware_refusal hardware_edit_check(const struct cluster *cluster,
                                            const struct event *event);

/* The handler of EDIT_HARDWARE and EDIT_VM_HARDWARE. */
bool hardware_edit_apply(struct cluster *cluster, const struct event *event,
                         struct effects *effects);

#endif
