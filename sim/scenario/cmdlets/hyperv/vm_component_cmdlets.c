/* The cmdlets for a VM's processor, firmware, BIOS and security settings. */
#include "model/hardware/vm_version.h"
#include "sim/scenario/cmdlets/hyperv/device_id.h"
#include "sim/scenario/cmdlets/hyperv/hardware_cmdlet.h"
#include "sim/scenario/language/powershell_table.h"
#include <stdio.h>
#include <string.h>

static const struct cluster *cluster_of(const struct cmdlet *cmdlet) {
  return world_cluster(cmdlet->scenario->world);
}

static uint64_t setting_of(const struct cmdlet *cmdlet, uint32_t vm, enum hardware_item setting) {
  return hardware_number(cluster_of(cmdlet), hardware_of_vm(vm), setting);
}

static void show_component(struct cmdlet *cmdlet, uint32_t vm, const char *class_name,
                           const char *first_column, const char *second_column,
                           const struct member *more) {
  struct table table = {
      .column_count = 3,
      .columns = {{"VMName", false}, {first_column, false}, {second_column, false}}};
  struct hardware_object object = {0};
  hardware_object_add_vm(&object, cmdlet->scenario->world, vm);
  hardware_object_add_settings(&object, cluster_of(cmdlet), hardware_of_vm(vm), class_name);
  hardware_object_add(&object, MEMBERS(member_bool("IsDeleted", false)));
  hardware_object_add(&object, more);
  scenario_name_class(cmdlet->scenario, class_name);
  scenario_add_row(cmdlet->scenario, &table, object.members);
  scenario_print_table(cmdlet->scenario, &table);
}

static bool begin(struct cmdlet *cmdlet, struct hardware_edit *edit, uint32_t vm) {
  hardware_edit_begin(edit, vm);
  return vm != CLUSTER_NONE && cmdlet_read_settings(cmdlet, edit, HW_VM, hardware_of_vm(vm));
}

static void finish_component(struct cmdlet *cmdlet, const struct hardware_edit *edit,
                             cmdlet_handler *get) {
  if (cmdlet_apply_edit(cmdlet, edit, NULL) && cmdlet_argument(cmdlet, "Passthru") != NULL)
    get(cmdlet);
}

static uint32_t vm_of_generation(struct cmdlet *cmdlet, unsigned generation) {
  uint32_t vm = cmdlet_vm(cmdlet);
  if (vm == CLUSTER_NONE || setting_of(cmdlet, vm, HW_VM_GENERATION) == generation)
    return vm;
  cmdlet_error_as(cmdlet, "InvalidParameter", "InvalidArgument",
                  "'%s' is not a virtual machine of generation %u.", cmdlet_value(cmdlet, "VMName"),
                  generation);
  return CLUSTER_NONE;
}

/* --- processors --- */

void cmdlet_get_vm_processor(struct cmdlet *cmdlet) {
  uint32_t vm = cmdlet_vm(cmdlet);
  char id[DEVICE_ID_SIZE];
  if (vm != CLUSTER_NONE)
    show_component(
        cmdlet, vm, "VMProcessor", "Count", "CompatibilityForMigrationEnabled",
        MEMBERS(member_text("Name", "Processor"),
                member_text("Id", device_id(cluster_of(cmdlet), vm, DEVICE_OF_PROCESSOR, id))));
}

void cmdlet_set_vm_processor(struct cmdlet *cmdlet) {
  struct hardware_edit edit;
  if (begin(cmdlet, &edit, cmdlet_vm(cmdlet)))
    finish_component(cmdlet, &edit, cmdlet_get_vm_processor);
}

/* --- firmware --- */

static const char *boot_order(const struct cmdlet *cmdlet, uint32_t vm) {
  return hardware_text(cluster_of(cmdlet), hardware_of_vm(vm), HW_VM_BOOT_ORDER);
}

void cmdlet_get_vm_firmware(struct cmdlet *cmdlet) {
  uint32_t vm = vm_of_generation(cmdlet, 2);
  if (vm != CLUSTER_NONE)
    show_component(cmdlet, vm, "VMFirmware", "SecureBoot", "SecureBootTemplate",
                   MEMBERS(member_text("BootOrder", boot_order(cmdlet, vm))));
}

/* VHD, CD or NetworkAdapter; numbers after it select one device, as in VHD:0:1.  The devices after
 * the key Omit are not in the order. */
static bool is_boot_key(const char *key) {
  static const char *const kinds[] = {"VHD", "CD", "NetworkAdapter", "Omit"};
  size_t length = strcspn(key, ":");
  for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++)
    if (strlen(kinds[i]) == length && strncmp(key, kinds[i], length) == 0)
      return key[length + strspn(key + length, ":0123456789")] == '\0';
  return false;
}

static bool read_boot_order(struct cmdlet *cmdlet, struct hardware_edit *edit) {
  const struct cmdlet_parameter *keys = cmdlet_argument(cmdlet, "BootOrder");
  char order[WORDS_TEXT_MAX] = ""; /* the keys are part of one line */
  if (keys == NULL)
    return true;
  for (size_t i = 0; i < keys->value_count; i++) {
    size_t used = strlen(order);
    if (!is_boot_key(keys->values[i]))
      return scenario_bad(cmdlet->scenario, keys->column,
                          "-BootOrder '%s': expected VHD, CD or NetworkAdapter", keys->values[i]);
    snprintf(order + used, sizeof order - used, "%s%s", i > 0 ? " " : "", keys->values[i]);
  }
  hardware_edit_set_text(edit, hardware_of_vm(edit->vm), HW_VM_BOOT_ORDER, order);
  return true;
}

void cmdlet_set_vm_firmware(struct cmdlet *cmdlet) {
  struct hardware_edit edit;
  if (begin(cmdlet, &edit, vm_of_generation(cmdlet, 2)) && read_boot_order(cmdlet, &edit))
    finish_component(cmdlet, &edit, cmdlet_get_vm_firmware);
}

/* --- BIOS --- */

static const char *const bios_devices[] = {"CD", "IDE", "LegacyNetworkAdapter", "Floppy"};
enum { BIOS_DEVICES = sizeof bios_devices / sizeof bios_devices[0] };

static void list_startup_order(const struct cmdlet *cmdlet, uint32_t vm,
                               struct string_list *order) {
  const char *first = boot_order(cmdlet, vm);
  for (const char *at = first; *at != '\0'; at++)
    for (size_t i = 0; i < BIOS_DEVICES; i++)
      if (strstr(first, bios_devices[i]) == at)
        string_list_add(order, bios_devices[i]);
  for (size_t i = 0; i < BIOS_DEVICES; i++)
    if (strstr(first, bios_devices[i]) == NULL)
      string_list_add(order, bios_devices[i]);
}

void cmdlet_get_vm_bios(struct cmdlet *cmdlet) {
  struct string_list order = {0};
  uint32_t vm = vm_of_generation(cmdlet, 1);
  if (vm == CLUSTER_NONE)
    return;
  list_startup_order(cmdlet, vm, &order);
  show_component(cmdlet, vm, "VMBios", "StartupOrder", "NumLockEnabled",
                 MEMBERS(member_list("StartupOrder", &order)));
  string_list_free(&order);
}

static bool read_startup_order(struct cmdlet *cmdlet, struct hardware_edit *edit) {
  const struct cmdlet_parameter *names = cmdlet_argument(cmdlet, "StartupOrder");
  const char *devices[BIOS_DEVICES] = {NULL};
  char order[64];
  unsigned seen = 0;
  if (names == NULL)
    return true;
  for (size_t k = 0; names->value_count == BIOS_DEVICES && k < BIOS_DEVICES; k++)
    for (size_t i = 0; i < BIOS_DEVICES; i++)
      if (object_name_is(names->values[k], bios_devices[i])) {
        devices[k] = bios_devices[i];
        seen |= 1u << i;
      }
  if (seen != (1u << BIOS_DEVICES) - 1) {
    cmdlet_error_as(cmdlet, "InvalidParameter", "InvalidArgument",
                    "-StartupOrder: expected CD, IDE, LegacyNetworkAdapter and Floppy, each once.");
    return false;
  }
  snprintf(order, sizeof order, "%s %s %s %s", devices[0], devices[1], devices[2], devices[3]);
  struct string_list present = {0};
  list_startup_order(cmdlet, edit->vm, &present);
  const char *device = NULL;
  bool is_new = false;
  for (size_t i = 0; (device = string_list_next(&present, device)) != NULL; i++)
    is_new = is_new || strcmp(device, devices[i]) != 0;
  string_list_free(&present);
  if (is_new)
    hardware_edit_set_text(edit, hardware_of_vm(edit->vm), HW_VM_BOOT_ORDER, order);
  return true;
}

void cmdlet_set_vm_bios(struct cmdlet *cmdlet) {
  struct hardware_edit edit;
  if (begin(cmdlet, &edit, vm_of_generation(cmdlet, 1)) && read_startup_order(cmdlet, &edit) &&
      cmdlet_read_flags(cmdlet, &edit, HW_VM_NUM_LOCK, "EnableNumLock", "DisableNumLock"))
    finish_component(cmdlet, &edit, cmdlet_get_vm_bios);
}

/* --- security --- */

void cmdlet_get_vm_security(struct cmdlet *cmdlet) {
  uint32_t vm = cmdlet_vm(cmdlet);
  if (vm != CLUSTER_NONE)
    show_component(cmdlet, vm, "VMSecurity", "TpmEnabled", "Shielded",
                   MEMBERS(member_bool("Shielded", false), member_bool("KsdEnabled", false),
                           member_bool("BindToHostTpm", false)));
}

void cmdlet_set_vm_security(struct cmdlet *cmdlet) {
  struct hardware_edit edit;
  if (begin(cmdlet, &edit, cmdlet_vm(cmdlet)))
    finish_component(cmdlet, &edit, cmdlet_get_vm_security);
}

void cmdlet_set_vm_key_protector(struct cmdlet *cmdlet) {
  struct hardware_edit edit;
  if (cmdlet_argument(cmdlet, "NewLocalKeyProtector") == NULL) {
    (void)scenario_bad(cmdlet->scenario, cmdlet->column, "%s: -NewLocalKeyProtector is missing",
                       cmdlet->name);
    return;
  }
  if (!begin(cmdlet, &edit, cmdlet_vm(cmdlet)))
    return;
  const struct cluster *cluster = world_view_of_machine(cmdlet->scenario->world, edit.vm);
  uint32_t host = cluster_vm(cluster, edit.vm)->host;
  hardware_edit_set(&edit, hardware_of_vm(edit.vm), HW_VM_KEY_PROTECTOR, host + 1);
  if (host_os(cluster, host) < LEVEL_WS2016)
    cmdlet_error(cmdlet, WIN32_INVALID_PARAMETER,
                 "A key protector needs Windows Server 2016 or later.");
  else
    finish_component(cmdlet, &edit, cmdlet_get_vm_security);
}

static void set_tpm(struct cmdlet *cmdlet, bool enabled) {
  struct hardware_edit edit;
  if (!begin(cmdlet, &edit, cmdlet_vm(cmdlet)))
    return;
  hardware_edit_set(&edit, hardware_of_vm(edit.vm), HW_VM_TPM, enabled);
  finish_component(cmdlet, &edit, cmdlet_get_vm_security);
}

void cmdlet_enable_vm_tpm(struct cmdlet *cmdlet) {
  set_tpm(cmdlet, true);
}

void cmdlet_disable_vm_tpm(struct cmdlet *cmdlet) {
  set_tpm(cmdlet, false);
}
