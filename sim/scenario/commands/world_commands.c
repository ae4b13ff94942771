/* Commands that lay out the world: level, seed, host, network, vm, switch, timing, migration. */
#include "model/nodes/network_metric.h"
#include "model/state/retired_switch.h"
#include "sim/scenario/commands/addressing.h"
#include "sim/scenario/commands/guest_load.h"
#include "sim/scenario/commands/hardware_options.h"
#include "sim/scenario/language/scenario_state.h"
#include <string.h>

static bool too_few(struct scenario *scenario, const struct words *words, const char *expected) {
  const struct word *last = &words->word[words->count - 1];
  return scenario_bad(scenario, last->column + strlen(last->text), "expected %s", expected);
}

static bool unknown(struct scenario *scenario, const struct word *word, const char *expected) {
  return scenario_bad(scenario, word->column, "'%s': expected %s", word->text, expected);
}

static bool check_name(struct scenario *scenario, const struct word *name, unsigned longest) {
  const char *problem = object_name_check(name->text, longest);
  return problem == NULL ||
         scenario_bad(scenario, name->column, "'%s': %s; expected 1 to %u characters", name->text,
                      problem, longest);
}

bool command_level(struct scenario *scenario, const struct words *words) {
  static const char expected[] = "a level: 2008 R2, 2012, 2012 R2, 2016, 2019, 2022 or 2025";
  char name[64];
  if (words->count < 2)
    return too_few(scenario, words, expected);
  if (scenario->world != NULL)
    return scenario_bad(scenario, words->word[0].column,
                        "the level must precede hosts, networks and virtual machines");
  bool release = words->count == 3;
  if (words->count > 3 || strlen(words->word[1].text) > 32 ||
      (release && strlen(words->word[2].text) > 8))
    return unknown(scenario, &words->word[words->count - 1], expected);
  strcpy(name, words->word[1].text);
  if (release)
    strcat(strcat(name, " "), words->word[2].text);
  for (unsigned i = 0; i < LEVEL_COUNT; i++)
    if (strcmp(functional_level((enum functional_level)i)->name, name) == 0) {
      scenario->level = (enum functional_level)i;
      return true;
    }
  return unknown(scenario, &words->word[1], expected);
}

bool command_seed(struct scenario *scenario, const struct words *words) {
  uint64_t seed = 0;
  if (words->count != 2)
    return too_few(scenario, words, "one seed");
  if (scenario->world != NULL)
    return scenario_bad(scenario, words->word[0].column,
                        "the seed must precede hosts, networks and virtual machines");
  if (!quantity_parse(words->word[1].text, QUANTITY_COUNT, &seed))
    return unknown(scenario, &words->word[1], quantity_expected(QUANTITY_COUNT));
  if (!scenario->options->seed_given)
    scenario->seed = seed;
  return true;
}

/* One key=value of a host line. */
static bool host_option(struct scenario *scenario, const struct word *word, struct world_host *host,
                        uint64_t *reserve, uint64_t *idle_cores, uint64_t *subnet) {
  uint64_t slots = 1;
  const struct {
    const char *key;
    enum quantity quantity;
    uint64_t *value;
  } keys[] = {{"memory", QUANTITY_BYTES, &host->memory},
              {"reserve", QUANTITY_BYTES, reserve},
              {"slots", QUANTITY_COUNT, &slots},
              {"idle-cores", QUANTITY_COUNT, idle_cores},
              {"subnet", QUANTITY_COUNT, subnet}};
  bool taken = false;
  for (size_t i = 0; !taken && i < sizeof keys / sizeof keys[0]; i++)
    if (!scenario_quantity(scenario, word, keys[i].key, keys[i].quantity, keys[i].value, &taken))
      return false;
  if (!taken && hardware_option_is("host", word))
    return true;
  if (!taken || slots == 0 || slots > VMS_PER_NODE_MAX || *idle_cores > WORLD_IDLE_CORES_MAX ||
      *subnet > UINT32_MAX)
    return unknown(
        scenario, word,
        "memory=SIZE, reserve=SIZE, processors=N, vendor=, features=N, os=, cpu=, subnet=N, "
        "slots=1..1024 or idle-cores=0..4096");
  if (scenario_value(word, "slots") != NULL)
    host->migration_slots = (uint32_t)slots;
  return true;
}

bool command_host(struct scenario *scenario, const struct words *words) {
  struct world_host host = {0};
  uint64_t reserve = 0, idle_cores = WORLD_IDLE_CORES, subnet = 0;
  if (words->count < 2)
    return too_few(scenario, words, "a host's name");
  host.name = words->word[1].text;
  if (!check_name(scenario, &words->word[1], NODE_NAME_UNITS_MAX))
    return false;
  for (size_t i = 2; i < words->count; i++)
    if (!host_option(scenario, &words->word[i], &host, &reserve, &idle_cores, &subnet))
      return false;
  if (host.memory == 0)
    return too_few(scenario, words, "memory=SIZE");
  if (reserve >= host.memory)
    return too_few(scenario, words, "a reserve= that is smaller than memory=");
  host.memory -= reserve;
  struct hardware_edit edit;
  if (!scenario_need_world(scenario) || !addressing_admits_host(scenario, &words->word[1]) ||
      !hardware_options_of_host(scenario, words, &edit))
    return false;
  uint32_t status = world_define_host(scenario->world, &host), index = 0;
  if (status != WIN32_SUCCESS)
    return scenario_refused(scenario, &words->word[1], status);
  if (!scenario_find(scenario, &words->word[1], OBJECT_NODE, &index) ||
      !hardware_options_apply(scenario, words, &edit))
    return false;
  struct event place = {
      .kind = EVENT_SET_HOST_SUBNET, .subject = index, .argument = (uint32_t)subnet};
  return (subnet == 0 || world_happens(scenario->world, &place) == WIN32_SUCCESS) &&
         world_set_idle_cores(scenario->world, index, (uint32_t)idle_cores) == WIN32_SUCCESS;
}

bool command_network(struct scenario *scenario, const struct words *words) {
  struct world_network network = {0};
  bool has_metric = false;
  if (words->count < 2)
    return too_few(scenario, words, "a network's name");
  network.name = words->word[1].text;
  if (!check_name(scenario, &words->word[1], GROUP_NAME_UNITS_MAX))
    return false;
  for (size_t i = 2; i < words->count; i++) {
    uint64_t metric = 0;
    bool taken = false;
    const struct word *word = &words->word[i];
    if (strcmp(word->text, "excluded") == 0) {
      network.excluded = true;
      continue;
    }
    if (!scenario_quantity(scenario, word, "bandwidth", QUANTITY_BIT_RATE, &network.bandwidth,
                           &taken))
      return false;
    if (taken || scenario_value(word, "address") != NULL)
      continue;
    if (!scenario_quantity(scenario, word, "metric", QUANTITY_COUNT, &metric, &taken))
      return false;
    if (!taken || metric > UINT32_MAX)
      return unknown(scenario, word, "bandwidth=SPEED, address=SUBNET, metric=N or excluded");
    network.metric = (uint32_t)metric;
    has_metric = true;
  }
  if (network.bandwidth == 0)
    return too_few(scenario, words, "bandwidth=SPEED");
  struct hardware_edit edit;
  if (!scenario_need_world(scenario) || !addressing_read_subnet(scenario, words, &edit))
    return false;
  if (has_metric && network.metric == 0)
    network.metric = 1; /* the lowest that Windows has */
  uint32_t status = world_define_network(scenario->world, &network);
  return status == WIN32_SUCCESS ? hardware_options_apply(scenario, words, &edit)
                                 : scenario_refused(scenario, &words->word[1], status);
}

/* One key=value of a vm line. */
static bool vm_option(struct scenario *scenario, const struct word *word, struct world_vm *vm) {
  uint64_t noise = 0;
  const struct {
    const char *key;
    enum quantity quantity;
    uint64_t *value;
  } keys[] = {{"memory", QUANTITY_BYTES, &vm->memory},
              {"used", QUANTITY_BYTES, &vm->used},
              {"working-set", QUANTITY_BYTES, &vm->working_set},
              {"noise", QUANTITY_PERCENT, &noise}};
  bool taken = strcmp(word->text, "off") == 0;
  if (taken)
    vm->running = false;
  if (guest_load_is_option(word))
    return guest_load_read(scenario, word, vm);
  for (size_t i = 0; !taken && i < sizeof keys / sizeof keys[0]; i++)
    if (!scenario_quantity(scenario, word, keys[i].key, keys[i].quantity, keys[i].value, &taken))
      return false;
  if (!taken && hardware_option_is("vm", word))
    return true;
  if (!taken || noise > UINT64_C(1) << 32)
    return unknown(scenario, word,
                   "memory=, used=, load=, dirty-rate=, dirty-curve=, working-set=, noise=0..100% "
                   "or off, or a hardware option that 'help vm' lists");
  if (scenario_value(word, "noise") != NULL)
    vm->noise = (int64_t)noise;
  return true;
}

bool command_vm(struct scenario *scenario, const struct words *words) {
  struct world_vm vm = {.running = true};
  if (words->count < 4 || strcmp(words->word[2].text, "on") != 0)
    return too_few(scenario, words, "vm NAME on HOST memory=SIZE");
  if (!scenario_find(scenario, &words->word[3], OBJECT_NODE, &vm.node))
    return false;
  vm.name = words->word[1].text;
  if (!check_name(scenario, &words->word[1], GROUP_NAME_UNITS_MAX))
    return false;
  bool loaded = false, ok = guest_load_check_line(scenario, words, 4, &loaded);
  for (size_t i = 4; ok && i < words->count; i++)
    ok = vm_option(scenario, &words->word[i], &vm);
  if (!ok)
    return false;
  if (vm.memory == 0)
    return too_few(scenario, words, "memory=SIZE");
  struct hardware_edit edit;
  if (!hardware_options_of_vm(scenario, words, &vm, &edit))
    return false;
  uint32_t status = world_define_vm(scenario->world, &vm);
  if (status != WIN32_SUCCESS)
    return scenario_refused(scenario, &words->word[1], status);
  if (loaded && vm.used == 0)
    scenario_warn(scenario,
                  "'%s' has no used=, so its whole memory is copied. Nothing else changes the "
                  "time of a live migration as much.",
                  vm.name);
  return hardware_options_apply(scenario, words, &edit);
}

static bool set_retired_switch(struct scenario *scenario, const struct word *word,
                               const struct retired_switch *retired, const char *value) {
  if (strcmp(value, retired->earlier_value) == 0)
    text_format(
        scenario_note(scenario),
        "this line has no effect: the switch %s is retired, and the cluster behaves as with %s=%s",
        retired->name, retired->name, retired->value);
  else if (strcmp(value, retired->value) != 0)
    return scenario_bad(scenario, word->column, "%s is retired, and always %s; remove the line",
                        retired->name, retired->value);
  return true;
}

bool command_switch(struct scenario *scenario, const struct words *words) {
  if (words->count != 2)
    return too_few(scenario, words, "switch NAME=VALUE");
  if (!scenario_need_world(scenario))
    return false;
  for (unsigned i = 0; i < SWITCH_COUNT; i++) {
    const char *value = scenario_value(&words->word[1], cluster_switch_name((enum model_switch)i));
    if (value == NULL)
      continue;
    for (unsigned k = 0; k < 2; k++)
      if (strcmp(value, cluster_switch_value((enum model_switch)i, k)) == 0)
        return world_set_switch(scenario->world, (enum model_switch)i, k) == WIN32_SUCCESS;
    return scenario_bad(scenario, words->word[1].column, "%s is %s or %s",
                        cluster_switch_name((enum model_switch)i),
                        cluster_switch_value((enum model_switch)i, 0),
                        cluster_switch_value((enum model_switch)i, 1));
  }
  for (unsigned i = 0; i < SWITCHES_RETIRED; i++) {
    const char *value = scenario_value(&words->word[1], retired_switches[i].name);
    if (value != NULL)
      return set_retired_switch(scenario, &words->word[1], &retired_switches[i], value);
  }
  return unknown(scenario, &words->word[1], "a switch that docs/fidelity.md lists");
}

bool command_timing(struct scenario *scenario, const struct words *words) {
  if (words->count < 2)
    return too_few(scenario, words, "timing NAME=DURATION");
  if (!scenario_need_world(scenario))
    return false;
  for (size_t i = 1; i < words->count; i++) {
    const struct word *word = &words->word[i];
    const char *equals = strchr(word->text, '=');
    char name[64];
    uint64_t value = 0;
    if (equals == NULL || (size_t)(equals - word->text) >= sizeof name)
      return unknown(scenario, word, "NAME=DURATION");
    memcpy(name, word->text, (size_t)(equals - word->text));
    name[equals - word->text] = '\0';
    if (!quantity_parse(equals + 1, QUANTITY_DURATION, &value))
      return unknown(scenario, word, quantity_expected(QUANTITY_DURATION));
    if (world_set_timing(scenario->world, name, value) != WIN32_SUCCESS)
      return unknown(scenario, word, "a timing that docs/fidelity.md lists");
  }
  return true;
}

/* key=DURATION, key=never or key=hangs. */
static bool provider_time(struct scenario *scenario, const struct word *word, const char *key,
                          uint64_t *value, bool *taken) {
  const char *text = scenario_value(word, key);
  bool never = text != NULL && strcmp(text, "never") == 0;
  *taken = never || (text != NULL && strcmp(text, "hangs") == 0);
  if (*taken)
    *value = never ? WORLD_NEVER : WORLD_HANGS;
  return *taken || scenario_quantity(scenario, word, key, QUANTITY_DURATION, value, taken);
}

bool command_volume(struct scenario *scenario, const struct words *words) {
  struct event event = {.kind = EVENT_HOLD_ON_VOLUME};
  if (words->count != 4 || strcmp(words->word[2].text, "holds") != 0)
    return too_few(scenario, words, "volume DISK holds VM");
  if (!scenario_find(scenario, &words->word[1], OBJECT_RESOURCE, &event.argument) ||
      !scenario_find(scenario, &words->word[3], OBJECT_VM, &event.subject))
    return false;
  uint32_t status = world_happens(scenario->world, &event);
  return status == WIN32_SUCCESS || scenario_refused(scenario, &words->word[1], status);
}

bool command_adapter(struct scenario *scenario, const struct words *words) {
  struct event event = {.kind = EVENT_CONNECT_ADAPTER};
  if (words->count != 4 || strcmp(words->word[2].text, "on") != 0)
    return too_few(scenario, words, "adapter VM on NETWORK");
  if (!scenario_find(scenario, &words->word[1], OBJECT_VM, &event.subject) ||
      !scenario_find(scenario, &words->word[3], OBJECT_NETWORK, &event.argument))
    return false;
  uint32_t status = world_happens(scenario->world, &event);
  return status == WIN32_SUCCESS || scenario_refused(scenario, &words->word[1], status);
}

bool command_provider(struct scenario *scenario, const struct words *words) {
  struct world_provider provider = {0};
  uint32_t resource = 0;
  if (words->count < 3)
    return too_few(scenario, words,
                   "a resource's name, and online=, offline=, fails= or event-handle");
  if (!scenario_find(scenario, &words->word[1], OBJECT_RESOURCE, &resource))
    return false;
  for (size_t i = 2; i < words->count; i++) {
    const struct word *word = &words->word[i];
    if (strcmp(word->text, "event-handle") == 0) {
      provider.event_handle = true;
      continue;
    }
    uint64_t count = 0;
    bool taken = false;
    if (!provider_time(scenario, word, "online", &provider.online, &taken) ||
        (!taken && !provider_time(scenario, word, "offline", &provider.offline, &taken)))
      return false;
    if (taken)
      continue;
    if (!scenario_quantity(scenario, word, "fails", QUANTITY_COUNT, &count, &taken))
      return false;
    if (!taken || count > UINT32_MAX)
      return unknown(
          scenario, word,
          "online=DURATION|never|hangs, offline=DURATION|never|hangs, fails=N or event-handle");
    provider.failures = (uint32_t)count;
  }
  uint32_t status = world_set_provider(scenario->world, resource, &provider);
  return status == WIN32_SUCCESS || scenario_refused(scenario, &words->word[1], status);
}

/* performance=NAME */
static bool set_performance(struct scenario *scenario, const struct word *word) {
  static const char *const names[] = {
      [WORLD_TCP] = "tcp", [WORLD_COMPRESSION] = "compression", [WORLD_SMB] = "smb"};
  for (unsigned i = 0; i < sizeof names / sizeof names[0]; i++)
    if (strcmp(scenario_value(word, "performance"), names[i]) == 0)
      return world_set_performance(scenario->world, (enum world_performance)i) == WIN32_SUCCESS ||
             scenario_bad(scenario, word->column,
                          "live migrations compress memory from level 2012 R2 on");
  return unknown(scenario, word, "performance=tcp, compression or smb");
}

bool command_migration(struct scenario *scenario, const struct words *words) {
  static const char expected[] = "limit=RATE, rounds=1..255 or performance=tcp|compression|smb";
  if (words->count < 2)
    return too_few(scenario, words, expected);
  if (!scenario_need_world(scenario))
    return false;
  for (size_t i = 1; i < words->count; i++) {
    const struct word *word = &words->word[i];
    uint64_t value = 0;
    bool taken = false;
    if (scenario_value(word, "performance") != NULL) {
      if (!set_performance(scenario, word))
        return false;
      continue;
    }
    if (!scenario_quantity(scenario, word, "limit", QUANTITY_BYTE_RATE, &value, &taken))
      return false;
    if (taken) {
      world_set_sender_limit(scenario->world, value);
      continue;
    }
    if (!scenario_quantity(scenario, word, "rounds", QUANTITY_COUNT, &value, &taken))
      return false;
    if (!taken || value == 0 || value > UINT8_MAX ||
        world_set_round_cap(scenario->world, (uint32_t)value) != WIN32_SUCCESS)
      return unknown(scenario, word, expected);
  }
  return true;
}
