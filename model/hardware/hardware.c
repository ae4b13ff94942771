#include "model/hardware/hardware.h"
#include <string.h>

enum hardware_item hardware_kind(const struct cluster *cluster, uint32_t owner) {
  uint32_t index = hardware_index(owner);
  if (owner < cluster->count[OBJECT_HARDWARE]) {
    uint32_t item = cluster_hardware(cluster, owner)->item;
    const struct item_definition *definition = item_definition(item);
    return definition != NULL && definition->type == ITEM_DEVICE ? (enum hardware_item)item
                                                                 : HW_NOTHING;
  }
  if (owner == hardware_of_vm(index) && index < cluster->count[OBJECT_VM])
    return cluster_vm(cluster, index)->deleted ? HW_NOTHING : HW_VM;
  if (owner == hardware_of_host(index) && index < cluster->count[OBJECT_NODE])
    return HW_HOST;
  if (owner == hardware_of_network(index) && index < cluster->count[OBJECT_NETWORK])
    return HW_NETWORK;
  return owner == HARDWARE_CLUSTER ? HW_CLUSTER : HW_NOTHING;
}

uint32_t hardware_owner(const struct cluster *cluster, uint32_t device) {
  return cluster_hardware(cluster, device)->owner;
}

static uint32_t row_of(const struct cluster *cluster, uint32_t owner, enum hardware_item item) {
  return hardware_rows_of_owner(cluster, item, owner, CLUSTER_NONE);
}

static const char *text_of(const struct cluster *cluster, uint32_t row) {
  return cluster_name(cluster, OBJECT_TEXT, (uint32_t)cluster_hardware(cluster, row)->value);
}

const char *hardware_text(const struct cluster *cluster, uint32_t owner,
                          enum hardware_item setting) {
  uint32_t row = row_of(cluster, owner, setting);
  return row == CLUSTER_NONE ? item_definition(setting)->text : text_of(cluster, row);
}

bool hardware_is_set(const struct cluster *cluster, uint32_t owner, enum hardware_item setting) {
  uint32_t row = row_of(cluster, owner, setting);
  if (row == CLUSTER_NONE)
    return false;
  const struct item_definition *definition = &item_definitions[setting];
  return definition->type == ITEM_TEXT
             ? strcmp(text_of(cluster, row), definition->text) != 0
             : cluster_hardware(cluster, row)->value != definition->initial;
}

/* --- searching --- */

uint32_t hardware_next_with_text(const struct cluster *cluster, enum hardware_item setting,
                                 const char *text, uint32_t after) {
  uint32_t hash = object_name_hash(text), row = row_of(cluster, after, setting);
  while ((row = hardware_rows_next(cluster, HARDWARE_BY_VALUE, setting, hash, row)) != CLUSTER_NONE)
    if (object_name_equal(text_of(cluster, row), text) &&
        hardware_is_set(cluster, hardware_owner(cluster, row), setting))
      return hardware_owner(cluster, row);
  return CLUSTER_NONE;
}

uint32_t hardware_next_with_key(const struct cluster *cluster, enum hardware_item setting,
                                uint64_t number, uint32_t after) {
  assert(item_definitions[setting].is_key && number != item_definitions[setting].initial);
  uint32_t row = after == CLUSTER_NONE ? CLUSTER_NONE : row_of(cluster, after, setting);
  do
    row = hardware_rows_next(cluster, HARDWARE_BY_VALUE, setting, (uint32_t)number, row);
  while (row != CLUSTER_NONE && cluster_hardware(cluster, row)->value != number);
  return row == CLUSTER_NONE ? CLUSTER_NONE : hardware_owner(cluster, row);
}

uint32_t hardware_next_referring(const struct cluster *cluster, enum hardware_item setting,
                                 uint32_t device, uint32_t after) {
  uint32_t row = hardware_rows_next(cluster, HARDWARE_BY_VALUE, setting, device,
                                    row_of(cluster, after, setting));
  return row == CLUSTER_NONE ? CLUSTER_NONE : hardware_owner(cluster, row);
}

/* --- writing.  A setting that returns to its default keeps its row for the next change. --- */

static uint32_t free_slots(const struct cluster *cluster, enum object_kind kind) {
  return cluster_limit(&cluster->limits, kind) - cluster->count[kind] + cluster->deleted[kind];
}

bool hardware_has_space(const struct cluster *cluster, uint32_t rows, uint32_t texts) {
  return (rows == 0 ||
          rows + hardware_reserve_rows(cluster) <= free_slots(cluster, OBJECT_HARDWARE)) &&
         texts <= free_slots(cluster, OBJECT_TEXT);
}

bool hardware_has_free_slots(const struct cluster *cluster, uint32_t rows, uint32_t texts) {
  return rows <= free_slots(cluster, OBJECT_HARDWARE) && texts <= free_slots(cluster, OBJECT_TEXT);
}

static bool is_full(const struct cluster *cluster, enum object_kind kind) {
  return free_slots(cluster, kind) == 0;
}

/* `row` is the setting's, or CLUSTER_NONE if it has none yet. */
static void write_setting(struct cluster *cluster, uint32_t row, uint32_t owner,
                          enum hardware_item setting, uint64_t value, struct effects *effects) {
  assert(hardware_kind(cluster, owner) != HW_NOTHING);
  hardware_rows_write(cluster, row == CLUSTER_NONE ? hardware_rows_allocate(cluster) : row, setting,
                      owner, value, effects);
}

void hardware_set(struct cluster *cluster, uint32_t owner, enum hardware_item setting,
                  uint64_t value, struct effects *effects) {
  const struct item_definition *definition = &item_definitions[setting];
  assert(definition->type != ITEM_TEXT && definition->type != ITEM_DEVICE);
  if (hardware_number(cluster, owner, setting) == value)
    return;
  assert(definition->type == ITEM_REFERENCE || value == definition->initial ||
         item_accepts(setting, value));
  uint32_t row = row_of(cluster, owner, setting);
  if (row != CLUSTER_NONE || !is_full(cluster, OBJECT_HARDWARE))
    write_setting(cluster, row, owner, setting, value, effects);
}

bool hardware_put(struct cluster *cluster, uint32_t owner, enum hardware_item setting,
                  uint64_t value, struct effects *effects) {
  if (value != item_definitions[setting].initial &&
      row_of(cluster, owner, setting) == CLUSTER_NONE &&
      !hardware_has_space(cluster, hardware_reserve_rows_for(cluster, setting), 0))
    return false;
  hardware_set(cluster, owner, setting, value, effects);
  return true;
}

/* Rules write only the default, or a text that another setting has.  Neither needs a free slot. */
void hardware_set_text(struct cluster *cluster, uint32_t owner, enum hardware_item setting,
                       const char *text, struct effects *effects) {
  assert(item_definition(setting)->type == ITEM_TEXT && cluster_name_fits(OBJECT_TEXT, text));
  if (strcmp(hardware_text(cluster, owner, setting), text) == 0)
    return;
  uint32_t row = row_of(cluster, owner, setting);
  if (free_slots(cluster, OBJECT_TEXT) == 0 && strcmp(item_definitions[setting].text, text) == 0)
    hardware_rows_write(cluster, row, HW_NOTHING, 0, 0, effects);
  else if ((row != CLUSTER_NONE || !is_full(cluster, OBJECT_HARDWARE)) &&
           (hardware_rows_have_text(cluster, text) || !is_full(cluster, OBJECT_TEXT)))
    write_setting(cluster, row, owner, setting, hardware_rows_store_text(cluster, text, effects),
                  effects);
}

uint32_t hardware_add(struct cluster *cluster, uint32_t owner, enum hardware_item kind,
                      struct effects *effects) {
  assert(item_definition(kind)->type == ITEM_DEVICE && hardware_kind(cluster, owner) != HW_NOTHING);
  if (is_full(cluster, OBJECT_HARDWARE))
    return CLUSTER_NONE;
  uint32_t device = hardware_rows_allocate(cluster);
  hardware_rows_write(cluster, device, kind, owner, 0, effects);
  return device;
}

static void free_rows(struct cluster *cluster, enum hardware_index index, enum hardware_item item,
                      uint32_t key, struct effects *effects) {
  for (uint32_t row;
       (row = hardware_rows_next(cluster, index, item, key, CLUSTER_NONE)) != CLUSTER_NONE;)
    hardware_rows_write(cluster, row, HW_NOTHING, 0, 0, effects);
}

static uint32_t first_device(const struct cluster *cluster, uint32_t owner) {
  uint32_t device = CLUSTER_NONE;
  for (uint32_t i = 0; i < item_count() && device == CLUSTER_NONE; i++)
    if (item_definition(item_at(i))->type == ITEM_DEVICE)
      device = row_of(cluster, owner, item_at(i));
  return device;
}

static void remove_leaf(struct cluster *cluster, uint32_t owner, struct effects *effects) {
  for (uint32_t i = 0; i < item_count(); i++) {
    free_rows(cluster, HARDWARE_BY_OWNER, item_at(i), owner, effects);
    if (item_definition(item_at(i))->type == ITEM_REFERENCE)
      free_rows(cluster, HARDWARE_BY_VALUE, item_at(i), owner, effects);
  }
  if (hardware_kind(cluster, owner) > HW_VM)
    hardware_rows_write(cluster, owner, HW_NOTHING, 0, 0, effects);
}

void hardware_remove(struct cluster *cluster, uint32_t owner, struct effects *effects) {
  for (uint32_t leaf = CLUSTER_NONE; hardware_is_used(cluster) && leaf != owner;) {
    leaf = owner;
    for (uint32_t device; (device = first_device(cluster, leaf)) != CLUSTER_NONE;)
      leaf = device;
    remove_leaf(cluster, leaf, effects);
  }
}
