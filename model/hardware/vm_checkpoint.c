#include "model/hardware/vm_checkpoint.h"
#include "model/hardware/network_adapter.h"
#include "model/state/digest.h"

static uint64_t serial_of(const struct cluster *cluster, uint32_t checkpoint) {
  return hardware_number(cluster, checkpoint, HW_CHECKPOINT_SERIAL);
}

/* Rows are reused, so their order is not that of age. */
uint32_t vm_checkpoint_list(const struct cluster *cluster, uint32_t vm,
                            uint32_t checkpoints[VM_CHECKPOINTS_MAX]) {
  uint32_t count = 0, next = CLUSTER_NONE;
  while (count < VM_CHECKPOINTS_MAX &&
         (next = hardware_next(cluster, hardware_of_vm(vm), HW_CHECKPOINT, next)) != CLUSTER_NONE) {
    uint32_t at = count++;
    for (; at > 0 && serial_of(cluster, checkpoints[at - 1]) > serial_of(cluster, next); at--)
      checkpoints[at] = checkpoints[at - 1];
    checkpoints[at] = next;
  }
  return count;
}

uint32_t vm_checkpoint_find(const struct cluster *cluster, uint32_t vm, const char *text) {
  uint32_t all[VM_CHECKPOINTS_MAX], count = vm_checkpoint_list(cluster, vm, all);
  char id[GUID_TEXT];
  for (uint32_t i = 0; i < count; i++)
    if (object_name_is(text, vm_checkpoint_id(cluster, all[i], id)) ||
        object_name_is(text, vm_checkpoint_name(cluster, all[i])))
      return all[i];
  return CLUSTER_NONE;
}

void vm_checkpoint_guid(const struct cluster *cluster, uint32_t vm, uint64_t serial,
                        char id[GUID_TEXT]) {
  cluster_guid(cluster, OBJECT_VM, vm, id);
  object_guid_write(digest_text(digest_number(DIGEST_START, serial), id), id);
}

const char *vm_checkpoint_id(const struct cluster *cluster, uint32_t checkpoint,
                             char id[GUID_TEXT]) {
  if (checkpoint == CLUSTER_NONE ||
      hardware_kind(cluster, hardware_owner(cluster, checkpoint)) != HW_VM)
    return NULL;
  vm_checkpoint_guid(cluster, hardware_index(hardware_owner(cluster, checkpoint)),
                     serial_of(cluster, checkpoint), id);
  return id;
}

const char *vm_checkpoint_name(const struct cluster *cluster, uint32_t checkpoint) {
  return checkpoint == CLUSTER_NONE ? NULL : hardware_text(cluster, checkpoint, HW_CHECKPOINT_NAME);
}

/* The virtual hardware; not folders, automatic actions, keys or the guest's load. */
static bool is_kept(enum hardware_item item) {
  return (item >= HW_VM_PROCESSORS && item < HW_VM_START_ACTION && item != HW_VM_MEMORY_DEMAND &&
          item != HW_VM_MEASURED_DEMAND) ||
         (item >= HW_VM_SECURE_BOOT && item < HW_HOST_PROCESSORS) || item == HW_VM_NOTES ||
         item == HW_VM_SCSI_CONTROLLERS || item == HW_VM_DEFAULT_DVD;
}

void vm_checkpoint_copy_settings(struct hardware_edit *edit, const struct cluster *cluster,
                                 uint32_t from, uint32_t to) {
  for (uint32_t i = 0; i < item_count(); i++) {
    enum hardware_item item = item_at(i);
    if (is_kept(item) && item_definition(item)->type == ITEM_TEXT)
      hardware_edit_set_text(edit, to, item, hardware_text(cluster, from, item));
    else if (is_kept(item))
      hardware_edit_set(edit, to, item, hardware_number(cluster, from, item));
  }
}

/* A dynamic MAC address is left out, because a start assigns it. */
static uint64_t digest_adapter(uint64_t digest, const struct cluster *cluster, uint32_t adapter) {
  bool is_dynamic = hardware_number(cluster, adapter, HW_ADAPTER_DYNAMIC_MAC) != 0;
  for (uint32_t i = 0; i < item_count(); i++) {
    enum hardware_item item = item_at(i);
    if (item_definition(item)->owner != HW_ADAPTER || (item == HW_ADAPTER_MAC && is_dynamic) ||
        !hardware_is_set(cluster, adapter, item))
      continue;
    digest = digest_number(digest, item);
    digest = item_definition(item)->type == ITEM_TEXT
                 ? digest_text(digest, hardware_text(cluster, adapter, item))
                 : digest_number(digest, hardware_number(cluster, adapter, item));
  }
  return digest_number(digest, HW_ADAPTER);
}

uint64_t vm_checkpoint_adapters(const struct cluster *cluster, uint32_t vm) {
  uint64_t digest = DIGEST_START;
  if (network_adapter_has_default(cluster, vm))
    return 0;
  for (uint32_t adapter = CLUSTER_NONE;
       (adapter = hardware_next(cluster, hardware_of_vm(vm), HW_ADAPTER, adapter)) != CLUSTER_NONE;)
    digest = digest_adapter(digest, cluster, adapter);
  return digest ^ digest_adapter(DIGEST_START, cluster, CLUSTER_NONE);
}
