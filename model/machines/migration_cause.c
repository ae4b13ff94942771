#include "model/machines/migration_cause.h"
#include "model/nodes/network.h"
#include "model/nodes/node.h"
#include "model/nodes/protected_network.h"
#include "model/placement/host_usage.h"
#include "model/resources/storage.h"

static_assert(LOG_ID_COUNT <= UINT8_MAX + 1, "a cause is stored in one byte");

uint8_t migration_cause_in_setup(const struct cluster *cluster, const struct vm *vm) {
  const struct vm_migration *migration = &vm->migration;
  if (migration->network == CLUSTER_NONE)
    return LOG_ID_MIGRATION_NO_NETWORK; /* MIG-070 */
  if (!node_takes_part(cluster, migration->destination))
    return LOG_ID_MIGRATION_NO_ANSWER;
  if (!network_connects(cluster, migration->network, migration->source, migration->destination))
    return LOG_ID_MIGRATION_CONNECTION_LOST;
  if (protected_network_forbids(cluster, vm, migration->destination))
    return LOG_ID_MIGRATION_SWITCH_DISCONNECTED;
  if (!storage_reached_by(cluster, vm, migration->destination))
    return LOG_ID_MIGRATION_NO_STORAGE;
  if (vm->memory > host_usage_free_memory(cluster, migration->destination))
    return LOG_ID_MIGRATION_NO_MEMORY;
  return MIGRATION_CAUSE_NONE;
}

uint8_t migration_cause_of(const struct cluster *cluster, const struct vm *vm,
                           enum migration_trigger trigger) {
  static const uint8_t causes[] = {
      [TRIGGER_NETWORK_LOST] = LOG_ID_MIGRATION_CONNECTION_LOST,
      [TRIGGER_DESTINATION_LOST] = LOG_ID_MIGRATION_NO_ANSWER,
      [TRIGGER_STORAGE_LOST] = LOG_ID_MIGRATION_NO_STORAGE,
      [TRIGGER_PROVIDER_FAILED] = LOG_ID_MIGRATION_PROVIDER_FAILED,
      [TRIGGER_GUEST_LOST] = LOG_ID_MIGRATION_VM_STOPPED,
      [TRIGGER_MACHINE_LEFT] = LOG_ID_MIGRATION_VM_STOPPED,
      [TRIGGER_MACHINE_PAUSED] = LOG_ID_MIGRATION_VM_PAUSED,
  };
  if (trigger == TRIGGER_SETUP_FINISHED)
    return migration_cause_in_setup(cluster, vm);
  /* A VM that loses its storage pauses or stops: name the storage, not the symptom. */
  if ((trigger == TRIGGER_MACHINE_PAUSED || trigger == TRIGGER_MACHINE_LEFT) &&
      !storage_reached_by(cluster, vm, vm->host))
    return LOG_ID_MIGRATION_SOURCE_STORAGE;
  assert((size_t)trigger < sizeof causes / sizeof causes[0] &&
         causes[trigger] != MIGRATION_CAUSE_NONE);
  return causes[trigger];
}

uint32_t migration_cause_code(uint8_t cause) {
  static const uint32_t codes[LOG_ID_COUNT] = {
#define LOG(...)
#define LOG_CAUSE(row, id, code, text) [row] = (code),
#include "model/state/event_log.def"
#undef LOG
  };
  return cause < LOG_ID_COUNT ? codes[cause] : 0;
}
