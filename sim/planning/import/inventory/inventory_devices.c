/* Copies what ties a VM to its host: a virtual TPM, and ISO files and disks on a local drive. */
#include "sim/planning/import/inventory/inventory_copy.h"
#include <string.h>

static const struct inventory *node_of(const struct inventory_copy *copy,
                                       const struct copied_vm *one) {
  return inventory_item(copy->file, "nodes", one->node);
}

/* --- virtual TPMs --- */

void copy_tpm(struct inventory_copy *copy, const struct copied_vm *one, bool running) {
  const char *name = AS_PATTERN(one->name);
  if (running && !copy_line(copy, "Stop-VM -Name %s -TurnOff", name))
    return;
  if (copy_line(copy, "Set-VMKeyProtector -VMName %s -NewLocalKeyProtector", name))
    (void)copy_line(copy, "Enable-VMTPM -VMName %s", name);
  if (running)
    copy_needed_line(copy, "Start-VM -Name %s", name);
}

static bool has_certificate(const struct inventory *node, const char *wanted) {
  const char *certificate = NULL;
  for (size_t i = 0; (certificate = inventory_text_at(node, "certificates", i)) != NULL; i++)
    if (strcmp(certificate, wanted) == 0)
      return true;
  return false;
}

/* Hyper-V does not say which certificates protect a VM.  A node that has all those of the VM's host
 * has the right ones. */
static void copy_certificates_of(struct inventory_copy *copy, const struct inventory *host) {
  if (inventory_count(host, "certificates") == 0) {
    copy_assume(copy, "the keys of the virtual TPMs on", inventory_text(host, "name"),
                "on no other node", "no certificates were found; see the command certificates");
    return;
  }
  FOR_EACH (other, copy, "nodes") {
    bool all = other != host;
    for (size_t i = 0; all && i < inventory_count(host, "certificates"); i++)
      all = has_certificate(other, inventory_text_at(host, "certificates", i));
    if (all)
      (void)copy_line(copy, "certificates %s to %s", NAME_OF(host), NAME_OF(other));
  }
}

/* --- files on a local drive --- */

/* A simulated cluster shows its unnamed shared storage under Hyper-V's default folders. */
static bool is_local(const struct inventory_copy *copy, const struct copied_vm *one,
                     const char *path) {
  static const char defaults[] = "C:\\ProgramData\\Microsoft\\Windows\\",
                    simulated[] = "Simulated ";
  return path != NULL && path[0] != '\0' &&
         (strncmp(path, defaults, strlen(defaults)) != 0 ||
          strncmp(inventory_text(node_of(copy, one), "processorModel"), simulated,
                  strlen(simulated)) != 0);
}

/* A clustered disk in the VM's own role has a drive letter too, and moves with the VM. */
static bool role_has_disk(const struct inventory_copy *copy, const struct copied_vm *one) {
  FOR_EACH (resource, copy, "resources")
    if (one->role != NULL && copy_is(resource, "type", "Physical Disk") &&
        copy_is(resource, "role", inventory_text(one->role, "name")))
      return true;
  return false;
}

/* One local file is enough to keep a VM on its host.  A disk stands in for a local configuration,
 * and for a checkpoint's disk, which New-VHD cannot create. */
static void local_disk_of(const struct inventory_copy *copy, const struct copied_vm *one,
                          struct text *path) {
  const char *folder = inventory_text(one->vm, "localConfiguration"), *disk = NULL;
  size_t index = 0;
  do
    disk = inventory_text_at(one->vm, "localDisks", index++);
  while (disk != NULL && !is_local(copy, one, disk));
  if (disk != NULL) {
    const char *extension = strrchr(disk, '.');
    bool plain = extension != NULL &&
                 (object_name_equal(extension, ".vhdx") || object_name_equal(extension, ".vhd"));
    text_format(path, "%s%s", disk, plain ? "" : ".vhdx");
  } else if (is_local(copy, one, folder)) {
    text_format(path, "%s%sconfiguration of VM %zu.vhdx", folder,
                folder[strlen(folder) - 1] == '\\' ? "" : "\\", (size_t)(one - copy->vms) + 1);
  }
}

static bool copy_local_files(struct inventory_copy *copy, const struct copied_vm *one) {
  const char *image = inventory_text_at(one->vm, "localImages", 0);
  struct text disk = {0};
  bool done = true;
  local_disk_of(copy, one, &disk);
  if ((disk.used == 0 && image == NULL) || role_has_disk(copy, one)) {
    text_free(&disk);
    return true;
  }
  if (image != NULL)
    done = copy_line(copy, "%s-VMDvdDrive -VMName %s -Path %s",
                     inventory_number(one->vm, "generation") == 2 ? "Add" : "Set",
                     AS_PATTERN(one->name), AS_NAME(image));
  if (disk.used > 0)
    done = copy_line(copy, "New-VHD -Path %s -SizeBytes 1GB -ComputerName %s",
                     AS_NAME(text_get(&disk)), NAME_OF(node_of(copy, one))) &&
           copy_line(copy, "Add-VMHardDiskDrive -VMName %s -ControllerType SCSI -Path %s",
                     AS_PATTERN(one->name), AS_NAME(text_get(&disk))) &&
           done;
  text_free(&disk);
  return done;
}

void copy_devices(struct inventory_copy *copy) {
  bool has_tpm[NODES_MAX] = {false};
  size_t unread = 0, refused = 0;
  for (size_t i = 0; i < copy->vm_count; i++) {
    const struct copied_vm *one = &copy->vms[i];
    unread += one->vm != NULL && !inventory_has(one->vm, "localDisks");
    refused += !copy_local_files(copy, one);
    has_tpm[one->node] = has_tpm[one->node] || inventory_flag(one->vm, "tpm");
  }
  FOR_EACH (node, copy, "nodes")
    if (has_tpm[node_index])
      copy_certificates_of(copy, node);
  if (unread > 0)
    copy->estate->guesses[GUESSED_EARLIER_COLLECTOR]++;
  if (refused > 0)
    estate_guess_about(copy->estate, GUESSED_LOCAL_FILES, "%zu", refused);
}
