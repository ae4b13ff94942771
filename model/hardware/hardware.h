#ifndef MODEL_HARDWARE_HARDWARE_H
#define MODEL_HARDWARE_HARDWARE_H
/* Reads and writes devices and settings (items.def).  A device is a row of the state, and so is a
 * setting that was changed.  Hardware is the same in every view.  Look-ups take constant time.
 *
 * An owner is a device, HARDWARE_CLUSTER, or the result of one of the three functions below. */
#include "model/hardware/hardware_reserve.h"
#include "model/hardware/hardware_rows.h"
#include "model/hardware/item.h"

static inline uint32_t hardware_of_host(uint32_t node) {
  return (uint32_t)HW_HOST << HARDWARE_INDEX_BITS | node;
}

static inline uint32_t hardware_of_network(uint32_t network) {
  return (uint32_t)HW_NETWORK << HARDWARE_INDEX_BITS | network;
}

static inline uint32_t hardware_of_vm(uint32_t vm) {
  return (uint32_t)HW_VM << HARDWARE_INDEX_BITS | vm;
}

/* The number of the host, network or VM that an owner stands for. */
static inline uint32_t hardware_index(uint32_t owner) {
  return owner & ((UINT32_C(1) << HARDWARE_INDEX_BITS) - 1);
}

/* HW_VM, HW_HOST and so on, or the kind of a device; HW_NOTHING if there is no such owner. */
enum hardware_item hardware_kind(const struct cluster *cluster, uint32_t owner);

uint32_t hardware_owner(const struct cluster *cluster, uint32_t device);

/* --- settings: the owner CLUSTER_NONE has all defaults --- */

/* Any setting but a text.  A reference is a device or CLUSTER_NONE. */
static inline uint64_t hardware_number(const struct cluster *cluster, uint32_t owner,
                                       enum hardware_item setting) {
  uint32_t row = hardware_rows_of_owner(cluster, setting, owner, CLUSTER_NONE);
  return row == CLUSTER_NONE ? item_definitions[setting].initial
                             : hardware_rows_all(cluster)[row].value;
}

/* Never NULL.  Valid until hardware is next changed. */
const char *hardware_text(const struct cluster *cluster, uint32_t owner,
                          enum hardware_item setting);

/* Whether the value differs from the default. */
bool hardware_is_set(const struct cluster *cluster, uint32_t owner, enum hardware_item setting);

/* --- searching: pass CLUSTER_NONE as `after` to begin; the result CLUSTER_NONE ends --- */

/* The devices of one kind that an owner has, oldest first. */
static inline uint32_t hardware_next(const struct cluster *cluster, uint32_t owner,
                                     enum hardware_item kind, uint32_t after) {
  return hardware_rows_of_owner(cluster, kind, owner, after);
}

/* The devices of one kind, whoever owns them. */
static inline uint32_t hardware_next_of_kind(const struct cluster *cluster, enum hardware_item kind,
                                             uint32_t after) {
  if (!hardware_rows_exist(cluster, kind))
    return CLUSTER_NONE;
  if (after == CLUSTER_NONE)
    return hardware_rows_next(cluster, HARDWARE_BY_VALUE, kind, 0, after);
  const struct hardware_row *rows = hardware_rows_all(cluster);
  do /* the list has the devices of other kinds too */
    after = rows[after].next[HARDWARE_BY_VALUE];
  while (after != CLUSTER_NONE && rows[after].item != kind);
  return after;
}

/* The owners whose setting is this text, ignoring case.  Does not find the default. */
uint32_t hardware_next_with_text(const struct cluster *cluster, enum hardware_item setting,
                                 const char *text, uint32_t after);

/* The owners whose setting, a KEY, is this number.  The number must not be the default. */
uint32_t hardware_next_with_key(const struct cluster *cluster, enum hardware_item setting,
                                uint64_t number, uint32_t after);

/* The owners whose setting refers to a device. */
uint32_t hardware_next_referring(const struct cluster *cluster, enum hardware_item setting,
                                 uint32_t device, uint32_t after);

/* --- writing, for rules within a step.  Requests use hardware_edit.h, which checks them. --- */

#ifdef __GNUC__
#define HARDWARE_MUST_CHECK __attribute__((warn_unused_result))
#else
#define HARDWARE_MUST_CHECK
#endif

/* Whether a request may use so many rows and texts, beside those of hardware_reserve.h. */
bool hardware_has_space(const struct cluster *cluster, uint32_t rows, uint32_t texts);

/* The same for a rule, which may use the reserved rows. */
bool hardware_has_free_slots(const struct cluster *cluster, uint32_t rows, uint32_t texts);

/* For a request that writes one setting.  Returns false, and changes nothing, if it has no row. */
HARDWARE_MUST_CHECK bool hardware_put(struct cluster *cluster, uint32_t owner,
                                      enum hardware_item setting, uint64_t value,
                                      struct effects *effects);

/* These three expect that there is space: the setting has a row already, the request has asked
 * hardware_has_space(), or hardware_reserve.c has reserved the row. */
void hardware_set(struct cluster *cluster, uint32_t owner, enum hardware_item setting,
                  uint64_t value, struct effects *effects);
void hardware_set_text(struct cluster *cluster, uint32_t owner, enum hardware_item setting,
                       const char *text, struct effects *effects);

/* Returns the new device.  That is CLUSTER_NONE if the table is full; see hardware_reserve.h. */
uint32_t hardware_add(struct cluster *cluster, uint32_t owner, enum hardware_item kind,
                      struct effects *effects);

/* Removes the settings and devices of an owner.  If it is a device, also removes the device itself
 * and the references to it. */
void hardware_remove(struct cluster *cluster, uint32_t owner, struct effects *effects);

#endif
