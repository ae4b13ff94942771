#include "sim/scenario/cmdlets/hyperv/piped_device.h"

enum { TAKERS_MAX = 3, KEYS_MAX = 4 };

static const struct device_kind {
  const char *giver, *takers[TAKERS_MAX];
  const char *keys[KEYS_MAX]; /* parameters; without the dash, the properties with their values */
} kinds[] = {
    {"Get-VMDvdDrive",
     {"Set-VMDvdDrive", "Remove-VMDvdDrive"},
     {"-VMName", "-ControllerType", "-ControllerNumber", "-ControllerLocation"}},
    {"Get-VMHardDiskDrive",
     {"Set-VMHardDiskDrive", "Remove-VMHardDiskDrive"},
     {"-VMName", "-ControllerType", "-ControllerNumber", "-ControllerLocation"}},
    {"Get-VMSwitch",
     {"Set-VMSwitch", "Rename-VMSwitch", "Remove-VMSwitch"},
     {"-Name", "-ComputerName"}},
};

static const struct device_kind *taken_by(const char *cmdlet) {
  for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++)
    for (size_t k = 0; k < TAKERS_MAX && kinds[i].takers[k] != NULL; k++)
      if (object_name_is(cmdlet, kinds[i].takers[k]))
        return &kinds[i];
  return NULL;
}

bool piped_device_is_taken(const char *from, const char *into) {
  const struct device_kind *kind = taken_by(into);
  return kind != NULL && object_name_is(from, kind->giver);
}

bool piped_device_select(struct scenario *scenario, const struct listed_object *device,
                         struct words *command) {
  const struct device_kind *kind = taken_by(command->word[0].text);
  const struct object_property *checkpoint = listed_object_find(device, "VMSnapshotName");
  size_t column = command->word[0].column;
  assert(kind != NULL);
  if (checkpoint != NULL && checkpoint->text[0] != '\0')
    return scenario_bad(scenario, column, "the drives of a checkpoint cannot be changed");
  for (size_t i = 0; i < KEYS_MAX && kind->keys[i] != NULL; i++) {
    const struct object_property *key = listed_object_find(device, kind->keys[i] + 1);
    if (key == NULL)
      return scenario_bad(scenario, column, "out of memory");
    if (command->count + 2 > WORDS_MAX)
      return scenario_bad(scenario, column, "too many parameters");
    command->word[command->count++] = (struct word){.text = kind->keys[i], .column = column};
    command->word[command->count++] =
        (struct word){.text = key->text, .column = column, .quoted = true, .piped = true};
  }
  return true;
}
