#include "sim/scenario/commands/hardware_options.h"
#include "sim/requests/world_hardware.h"
#include "sim/scenario/cmdlets/hyperv/guest_report.h"
#include "sim/scenario/cmdlets/setting_value.h"
#include "sim/scenario/commands/addressing.h"
#include <stdio.h>
#include <string.h>

static enum hardware_item item_of(const char *command, const struct word *word) {
  for (uint32_t i = 0; i < item_count(); i++) {
    const char *name = item_name_in(item_at(i), command);
    if (name != NULL && scenario_value(word, name) != NULL)
      return item_at(i);
  }
  return HW_NOTHING;
}

bool hardware_option_is(const char *command, const struct word *word) {
  return item_of(command, word) != HW_NOTHING;
}

static bool expected_option(struct scenario *scenario, const struct word *word, const char *what) {
  return scenario_bad(scenario, word->column, "'%s': expected %s", word->text, what);
}

bool hardware_option_release(struct scenario *scenario, const struct word *word,
                             enum functional_level *release) {
  for (unsigned i = LEVEL_WS2012R2; i < LEVEL_COUNT; i++) {
    *release = (enum functional_level)i;
    if (strcmp(functional_level(*release)->name, scenario_value(word, "os")) == 0)
      return true;
  }
  return expected_option(scenario, word, "\"2012 R2\", 2016, 2019, 2022 or 2025");
}

/* cpu=35% and latency=5ms */
static bool read_load(struct scenario *scenario, const struct word *word, enum hardware_item item,
                      uint64_t *value) {
  const char *text = strchr(word->text, '=') + 1;
  size_t digits = strcspn(text, "%");
  char number[16];
  if (item == HW_VM_LATENCY)
    return (quantity_parse(text, QUANTITY_DURATION, value) && item_accepts(item, *value)) ||
           expected_option(scenario, word, "a duration of at most 1h, such as 5ms");
  snprintf(number, sizeof number, "%.*s", (int)digits, text);
  return (digits < sizeof number && strcmp(text + digits, "%") == 0 &&
          setting_parse(item, number, value)) ||
         expected_option(scenario, word, "a whole percentage from 0% to 100%");
}

static bool check_text(struct scenario *scenario, const struct word *word, enum hardware_item item,
                       const char *text) {
  if (item == HW_VM_GUEST_NAME && !addressing_is_dns_name(text))
    return expected_option(scenario, word,
                           "a DNS name of at most 64 characters, such as web.corp.example");
  if (item == HW_VM_GUEST_ADDRESSES && !guest_report_accepts_addresses(text))
    return expected_option(scenario, word, "IPv4 addresses, separated by commas");
  return cluster_name_fits(OBJECT_TEXT, text) ||
         expected_option(scenario, word, "at most 1023 bytes of UTF-8");
}

static bool read_option(struct scenario *scenario, const struct word *word, enum hardware_item item,
                        struct hardware_edit *edit, uint32_t owner) {
  enum item_type type = item_definition(item)->type;
  const char *text = strchr(word->text, '=') + 1;
  enum quantity unit = item == HW_HOST_STORAGE_RATE || item == HW_VM_WRITE_RATE ? QUANTITY_BYTE_RATE
                                                                                : QUANTITY_BYTES;
  char range[SETTING_EXPECTED_SIZE];
  uint64_t value = 0;
  if (item == HW_HOST_OS) {
    enum functional_level release = LEVEL_COUNT;
    bool ok = hardware_option_release(scenario, word, &release);
    hardware_edit_set(edit, owner, item, release + 1);
    return ok;
  }
  if (type == ITEM_TEXT) {
    hardware_edit_set_text(edit, owner, item, text);
    return check_text(scenario, word, item, text);
  }
  if (item == HW_HOST_LOAD || item == HW_VM_LOAD || item == HW_VM_LATENCY) {
    bool ok = read_load(scenario, word, item, &value);
    hardware_edit_set(edit, owner, item, value);
    return ok;
  }
  if (type == ITEM_BYTES && !quantity_parse(text, unit, &value))
    return expected_option(scenario, word, quantity_expected(unit));
  if (type == ITEM_BYTES ? !item_accepts(item, value) : !setting_parse(item, text, &value))
    return expected_option(scenario, word,
                           type == ITEM_BOOL ? "yes or no" : setting_expected(item, range));
  hardware_edit_set(edit, owner, item, value);
  return true;
}

bool hardware_options_of_host(struct scenario *scenario, const struct words *words,
                              struct hardware_edit *edit) {
  uint32_t owner = hardware_of_host(world_cluster(scenario->world)->count[OBJECT_NODE]);
  hardware_edit_begin(edit, CLUSTER_NONE);
  edit->defines = true;
  for (size_t i = 2; i < words->count; i++) {
    enum hardware_item item = item_of("host", &words->word[i]);
    if (item != HW_NOTHING && !read_option(scenario, &words->word[i], item, edit, owner))
      return false;
  }
  return true;
}

static bool check(struct scenario *scenario, const struct words *words,
                  const struct hardware_edit *edit) {
  const char *reason = edit->size == 0 ? NULL : world_check_hardware(scenario->world, edit).reason;
  return reason == NULL ||
         scenario_bad(scenario, words->word[1].column, "'%s': %s", words->word[1].text, reason);
}

bool hardware_options_of_vm(struct scenario *scenario, const struct words *words,
                            const struct world_vm *vm, struct hardware_edit *edit) {
  const struct cluster *cluster = world_cluster(scenario->world);
  uint32_t owner = hardware_of_vm(cluster->count[OBJECT_VM]);
  hardware_edit_begin(edit, cluster->count[OBJECT_VM]);
  edit->defines = true;
  (void)setting_add_version(cluster, edit, vm->node, NULL);
  for (size_t i = 4; i < words->count; i++) {
    const struct word *word = &words->word[i];
    enum hardware_item item = item_of("vm", word);
    if (item == HW_VM_VERSION) {
      if (!setting_add_version(cluster, edit, vm->node, scenario_value(word, "version")))
        return expected_option(scenario, word, "a version that Get-VMHostSupportedVersion lists");
    } else if (item != HW_NOTHING && !read_option(scenario, word, item, edit, owner)) {
      return false;
    }
    if (item == HW_VM_DYNAMIC_MEMORY)
      hardware_edit_set(edit, owner, HW_VM_MEMORY_STARTUP, vm->memory);
  }
  return check(scenario, words, edit);
}

bool hardware_options_apply(struct scenario *scenario, const struct words *words,
                            const struct hardware_edit *edit) {
  uint32_t status = world_edit_hardware(scenario->world, edit, NULL);
  return status == WIN32_SUCCESS || scenario_refused(scenario, &words->word[1], status);
}

bool hardware_options_set_guest(struct scenario *scenario, const struct words *words, uint32_t vm) {
  struct hardware_edit edit;
  hardware_edit_begin(&edit, vm);
  edit.defines = true; /* a guest does not ask its host, even during a migration */
  for (size_t i = 2; i < words->count; i++) {
    const struct word *word = &words->word[i];
    if (!hardware_option_is("guest", word))
      continue;
    if (!read_option(scenario, word, item_of("guest", word), &edit, hardware_of_vm(vm)))
      return false;
    if (item_of("guest", word) == HW_VM_MEMORY_DEMAND &&
        hardware_is_set(world_cluster(scenario->world), hardware_of_vm(vm), HW_VM_MEASURED_DEMAND))
      hardware_edit_set(&edit, hardware_of_vm(vm), HW_VM_MEASURED_DEMAND, 0);
  }
  return hardware_options_apply(scenario, words, &edit);
}
