/* An entry of an edit is an item (2 bytes), an owner (4) and a value (8), all little-endian, and a
 * text with its NUL.  The item says what to do: set it, add such a device, or, if it is HW_NOTHING,
 * remove the owner. */
#include "model/hardware/hardware_edit.h"
#include "model/groups/vm_disks.h"
#include "model/hardware/disk_file.h"
#include "model/hardware/disk_growth.h"
#include "model/hardware/network_adapter.h"
#include "model/hardware/vm_memory.h"
#include "model/hardware/vm_rules.h"
#include "model/hardware/vm_storage.h"
#include "model/machines/guest_heartbeat.h"
#include "model/machines/virtual_machine.h"
#include "model/machines/vm_migration.h"
#include "model/machines/vm_move.h"
#include "model/nodes/protected_network.h"
#include <string.h>

enum { ENTRY_HEADER_SIZE = 14, FIRST_STAND_IN = 0x7F << HARDWARE_INDEX_BITS };
enum { EDIT_DEFINES = 1, EDIT_OVERFLOWED = 2 }; /* event.argument */

struct entry {
  enum hardware_item item;
  uint32_t owner;
  uint64_t value;
  const char *text;
};

/* --- building --- */

void hardware_edit_begin(struct hardware_edit *edit, uint32_t vm) {
  edit->vm = vm;
  edit->defines = edit->overflowed = false;
  edit->added = edit->size = 0;
  edit->capacity = sizeof edit->bytes;
  edit->moved = NULL;
}

void hardware_edit_move(struct hardware_edit *edit, uint8_t *storage, uint32_t capacity) {
  assert(edit->moved == NULL && capacity >= edit->capacity);
  edit->moved = memcpy(storage, edit->bytes, edit->size);
  edit->capacity = capacity;
}

static void put_number(uint8_t *bytes, uint64_t number, unsigned size) {
  for (unsigned i = 0; i < size; i++)
    bytes[i] = (uint8_t)(number >> 8 * i);
}

static void append(struct hardware_edit *edit, struct entry entry) {
  size_t size = strlen(entry.text) + 1;
  if (ENTRY_HEADER_SIZE + size > edit->capacity - edit->size) {
    edit->overflowed = true;
    return;
  }
  uint8_t *bytes = (edit->moved != NULL ? edit->moved : edit->bytes) + edit->size;
  put_number(bytes, entry.item, 2);
  put_number(bytes + 2, entry.owner, 4);
  put_number(bytes + 6, entry.value, 8);
  memcpy(bytes + ENTRY_HEADER_SIZE, entry.text, size);
  edit->size += ENTRY_HEADER_SIZE + (uint32_t)size;
}

void hardware_edit_set(struct hardware_edit *edit, uint32_t owner, enum hardware_item setting,
                       uint64_t value) {
  append(edit, (struct entry){setting, owner, value, ""});
}

void hardware_edit_set_text(struct hardware_edit *edit, uint32_t owner, enum hardware_item setting,
                            const char *text) {
  append(edit, (struct entry){setting, owner, 0, text});
}

uint32_t hardware_edit_add(struct hardware_edit *edit, uint32_t owner, enum hardware_item kind) {
  append(edit, (struct entry){kind, owner, 0, ""});
  return FIRST_STAND_IN + edit->added++;
}

void hardware_edit_remove(struct hardware_edit *edit, uint32_t device) {
  append(edit, (struct entry){HW_NOTHING, device, 0, ""});
}

void hardware_edit_copy(struct hardware_edit *edit, const struct cluster *cluster,
                        enum hardware_item kind, uint32_t from, uint32_t to) {
  for (uint32_t i = 0; i < item_count(); i++) {
    enum hardware_item item = item_at(i);
    if (item_definition(item)->owner != kind ||
        (!hardware_is_set(cluster, from, item) && !hardware_is_set(cluster, to, item)))
      continue;
    if (item_definition(item)->type == ITEM_TEXT)
      hardware_edit_set_text(edit, to, item, hardware_text(cluster, from, item));
    else
      hardware_edit_set(edit, to, item, hardware_number(cluster, from, item));
  }
}

struct event hardware_edit_event(const struct hardware_edit *edit) {
  bool of_vm = edit->vm != CLUSTER_NONE;
  return (struct event){.kind = of_vm ? EVENT_EDIT_VM_HARDWARE : EVENT_EDIT_HARDWARE,
                        .subject = of_vm ? edit->vm : 0,
                        .argument = edit->overflowed ? EDIT_OVERFLOWED
                                    : edit->defines  ? EDIT_DEFINES
                                                     : 0,
                        .list = edit->moved != NULL ? edit->moved : edit->bytes,
                        .list_size = edit->size};
}

/* --- reading --- */

static uint64_t number_at(const uint8_t *bytes, unsigned size) {
  uint64_t number = 0;
  while (size > 0)
    number = number << 8 | bytes[--size];
  return number;
}

/* Returns false at the end, and at an entry that is cut off. */
static bool next_entry(const struct event *event, size_t *at, struct entry *entry) {
  if (event->list_size - *at <= ENTRY_HEADER_SIZE || event->list[event->list_size - 1] != 0)
    return false;
  const uint8_t *bytes = event->list + *at;
  *entry = (struct entry){.item = (enum hardware_item)number_at(bytes, 2),
                          .owner = (uint32_t)number_at(bytes + 2, 4),
                          .value = number_at(bytes + 6, 8),
                          .text = (const char *)bytes + ENTRY_HEADER_SIZE};
  *at += ENTRY_HEADER_SIZE + strlen(entry->text) + 1;
  return true;
}

uint64_t hardware_edit_result(const struct cluster *cluster, const struct event *event,
                              uint32_t owner, enum hardware_item setting) {
  uint64_t value = hardware_number(cluster, owner, setting);
  struct entry entry;
  for (size_t at = 0; next_entry(event, &at, &entry);)
    if (entry.owner == owner && entry.item == setting)
      value = entry.value;
  return value;
}

static bool has_value(const struct cluster *cluster, uint32_t owner, const struct entry *entry) {
  return item_definition(entry->item)->type == ITEM_TEXT
             ? strcmp(hardware_text(cluster, owner, entry->item), entry->text) == 0
             : hardware_number(cluster, owner, entry->item) == entry->value;
}

void hardware_edit_visit_changes(const struct cluster *cluster, const struct event *event,
                                 hardware_visitor *visit, void *context) {
  struct entry entry;
  for (size_t at = 0; next_entry(event, &at, &entry);) {
    const struct item_definition *definition = item_definition(entry.item);
    if (definition != NULL && definition->type != ITEM_DEVICE &&
        !has_value(cluster, CLUSTER_NONE, &entry) && !has_value(cluster, entry.owner, &entry))
      visit(context, entry.owner, entry.item, entry.value);
  }
}

/* --- checking --- */

struct check {
  const struct cluster *cluster;
  const struct event *event;
  const struct vm *vm; /* NULL if its state does not matter */
  uint32_t rows, texts, added;
  struct entry devices[HARDWARE_EDIT_DEVICES_MAX];
};

static const struct hardware_refusal accepted = {WIN32_SUCCESS, HW_NOTHING, NULL};
static const struct hardware_refusal malformed = {WIN32_INVALID_DATA, HW_NOTHING,
                                                  "the device or setting does not exist"};
static const struct hardware_refusal too_large = {WIN32_NOT_ENOUGH_MEMORY, HW_NOTHING,
                                                  "the change is too large for one request"};

static const struct entry *added_device(const struct check *check, uint64_t owner) {
  return owner - FIRST_STAND_IN < check->added ? &check->devices[owner - FIRST_STAND_IN] : NULL;
}

/* The event's VM counts even if it is yet to be defined, so that New-VM can check first. */
static enum hardware_item kind_of(const struct check *check, uint64_t owner) {
  const struct entry *added = added_device(check, owner);
  if (added != NULL)
    return added->item;
  if (check->event->kind == EVENT_EDIT_VM_HARDWARE &&
      owner == hardware_of_vm(check->event->subject))
    return HW_VM;
  return owner < CLUSTER_NONE ? hardware_kind(check->cluster, (uint32_t)owner) : HW_NOTHING;
}

static struct hardware_refusal check_device(struct check *check, const struct entry *entry) {
  unsigned depth = 0;
  for (uint32_t owner = entry->owner; kind_of(check, owner) > HW_VM; depth++) {
    const struct entry *added = added_device(check, owner);
    owner = added != NULL ? added->owner : hardware_owner(check->cluster, owner);
  }
  if (check->added == HARDWARE_EDIT_DEVICES_MAX || depth >= HARDWARE_DEPTH_MAX)
    return too_large;
  check->devices[check->added++] = *entry;
  check->rows += hardware_reserve_rows_for(check->cluster, entry->item);
  return accepted;
}

static bool is_in_range(const struct check *check, const struct entry *entry) {
  const struct item_definition *definition = item_definition(entry->item);
  if (definition->type == ITEM_TEXT)
    return cluster_name_fits(OBJECT_TEXT, entry->text);
  return entry->value == definition->initial ||
         (definition->type == ITEM_REFERENCE ? kind_of(check, entry->value) > HW_VM
                                             : item_accepts(entry->item, entry->value));
}

static struct hardware_refusal check_setting(struct check *check, const struct entry *entry) {
  const struct cluster *cluster = check->cluster;
  const struct item_definition *definition = item_definition(entry->item);
  enum hardware_item kind = kind_of(check, entry->owner);
  bool is_text = definition->type == ITEM_TEXT;
  if (kind != definition->owner && (definition->owner != HW_VM || kind <= HW_VM))
    return malformed;
  if (!is_in_range(check, entry))
    return (struct hardware_refusal){WIN32_INVALID_PARAMETER, entry->item,
                                     is_text ? "a text has at most 1023 bytes of UTF-8"
                                             : "the value is out of range"};
  check->texts += is_text;
  if (entry->item == HW_DISK_FILE_VOLUME || entry->item == HW_DISK_FILE_SIZE ||
      (entry->item == HW_DISK_FILE_TYPE && entry->value != DISK_FILE_DELETED)) {
    /* It may be the first file that takes space on its volume. */
    check->rows += FILE_VOLUME_ROWS;
    check->texts++;
  }
  if (has_value(cluster, entry->owner, entry))
    return accepted;
  if (hardware_next(cluster, entry->owner, entry->item, CLUSTER_NONE) == CLUSTER_NONE)
    check->rows += hardware_reserve_rows_for(cluster, entry->item);
  if (check->event->argument == EDIT_DEFINES || added_device(check, entry->owner) != NULL)
    return accepted;
  if (definition->when == ITEM_FIXED)
    return (struct hardware_refusal){WIN32_INVALID_PARAMETER, entry->item, "it cannot be changed"};
  if (definition->when == ITEM_OFF && check->vm != NULL && check->vm->state != VM_DISABLED)
    return (struct hardware_refusal){WIN32_INVALID_STATE, entry->item,
                                     "the virtual machine must be off"};
  return accepted;
}

static struct hardware_refusal check_entry(struct check *check, const struct entry *entry) {
  const struct item_definition *definition = item_definition(entry->item);
  if (entry->item == HW_NOTHING)
    return kind_of(check, entry->owner) > HW_VM ? accepted : malformed;
  if (definition == NULL || kind_of(check, entry->owner) == HW_NOTHING)
    return malformed;
  return definition->type == ITEM_DEVICE ? check_device(check, entry) : check_setting(check, entry);
}

struct hardware_refusal hardware_edit_check(const struct cluster *cluster,
                                            const struct event *event) {
  struct check check = {.cluster = cluster, .event = event};
  if (event->argument > EDIT_DEFINES)
    return too_large;
  if (event->kind == EVENT_EDIT_VM_HARDWARE && event->argument != EDIT_DEFINES)
    check.vm = cluster_vm(cluster, event->subject);
  if (check.vm != NULL && !cluster_host(cluster, check.vm->host)->powered)
    return (struct hardware_refusal){WIN32_HOST_NODE_NOT_AVAILABLE, HW_NOTHING,
                                     "the host does not answer"};
  if (check.vm != NULL && (vm_migration_active(check.vm->migration.phase) ||
                           vm_move_is_active(cluster, event->subject)))
    return (struct hardware_refusal){WIN32_INVALID_STATE, HW_NOTHING,
                                     "the virtual machine is migrating"};
  size_t at = 0;
  for (struct entry entry; next_entry(event, &at, &entry);) {
    struct hardware_refusal refusal = check_entry(&check, &entry);
    if (refusal.status != WIN32_SUCCESS)
      return refusal;
  }
  if (at != event->list_size)
    return malformed;
  if (event->kind == EVENT_EDIT_VM_HARDWARE &&
      hardware_kind(cluster, hardware_of_vm(event->subject)) == HW_NOTHING)
    check.rows += hardware_reserve_rows_for(cluster, HW_VM); /* New-VM checks first */
  if (!hardware_has_space(cluster, check.rows, check.texts))
    return (struct hardware_refusal){WIN32_NOT_ENOUGH_MEMORY, HW_NOTHING,
                                     "the simulator's limit of devices and settings is reached"};
  return event->kind == EVENT_EDIT_VM_HARDWARE ? vm_rules_check(cluster, event, check.vm)
                                               : accepted;
}

/* --- applying --- */

struct added_devices {
  uint32_t count, rows[HARDWARE_EDIT_DEVICES_MAX];
};

static uint32_t resolve(const struct added_devices *added, uint32_t owner) {
  return owner - FIRST_STAND_IN < added->count ? added->rows[owner - FIRST_STAND_IN] : owner;
}

static void write_entry(struct cluster *cluster, const struct entry *entry,
                        struct added_devices *added, struct effects *effects) {
  enum item_type type = item_definition(entry->item)->type;
  uint32_t owner = resolve(added, entry->owner);
  uint64_t value = type == ITEM_REFERENCE ? resolve(added, (uint32_t)entry->value) : entry->value;
  if (type == ITEM_DEVICE)
    added->rows[added->count++] = hardware_add(cluster, owner, entry->item, effects);
  else if (type == ITEM_TEXT)
    hardware_set_text(cluster, owner, entry->item, entry->text, effects);
  else if (item_definition(entry->item)->owner == HW_DISK_FILE)
    disk_file_put(cluster, owner, entry->item, value, effects);
  else
    hardware_set(cluster, owner, entry->item, value, effects);
}

/* Whether the edit can change where a VM has files.  Call this before the edit is applied. */
static bool edits_vm_files(const struct cluster *cluster, const struct event *event) {
  size_t at = 0;
  for (struct entry entry; next_entry(event, &at, &entry);) {
    enum hardware_item kind = entry.item == HW_NOTHING ? hardware_kind(cluster, entry.owner)
                                                       : item_definition(entry.item)->owner;
    if (kind == HW_DRIVE || kind == HW_DISK_FILE || kind == HW_CHECKPOINT ||
        entry.item == HW_VM_VOLUME)
      return true;
  }
  return false;
}

bool hardware_edit_apply(struct cluster *cluster, const struct event *event,
                         struct effects *effects) {
  struct added_devices added = {.count = 0};
  struct entry entry;
  uint32_t status = hardware_edit_check(cluster, event).status;
  if (status != WIN32_SUCCESS)
    return effects_refuse(effects, status);
  struct member_set disks = {{0}};
  bool updates_role = event->kind == EVENT_EDIT_VM_HARDWARE && edits_vm_files(cluster, event);
  if (updates_role)
    disks = vm_disks_in_role(cluster, event->subject);
  for (size_t at = 0; next_entry(event, &at, &entry);)
    if (entry.item != HW_NOTHING)
      write_entry(cluster, &entry, &added, effects);
  for (size_t at = 0; next_entry(event, &at, &entry);)
    if (entry.item == HW_NOTHING)
      hardware_remove(cluster, resolve(&added, entry.owner), effects);
  if (event->kind == EVENT_EDIT_VM_HARDWARE) {
    vm_memory_follow(cluster, event->subject, effects);
    vm_storage_follow(cluster, event->subject, effects);
    if (updates_role)
      vm_disks_follow(cluster, event->subject, disks, effects);
    disk_growth_follow(cluster, event->subject, effects);
    guest_heartbeat_look_again(cluster, event->subject, effects);
    protected_network_look_soon(cluster, event->subject, effects);
    if (virtual_machine_has_partition(cluster_vm(cluster, event->subject)->state))
      network_adapter_assign_macs(cluster, hardware_of_vm(event->subject),
                                  cluster_vm(cluster, event->subject)->host, effects);
  }
  if (added.count > 0)
    effects->created = added.rows[0];
  return true;
}
