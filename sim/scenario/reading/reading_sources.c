#include "sim/scenario/reading/reading_sources.h"
#include "sim/scenario/reading/hardware_reading.h"
#include <string.h>

enum {
  FROM_OWN_ROLE = 0,
  FROM_HARDWARE = 1U << OBJECT_HARDWARE | 1U << OBJECT_TEXT,
  FROM_STORED_VALUES = 1U << OBJECT_PROPERTY,
  FROM_ANYTHING = (1U << OBJECT_KIND_COUNT) - 1,
};

static const struct {
  const char *property;
  uint32_t sources;
} sources_of_readings[] = {
    {"State", FROM_OWN_ROLE},
    {"OwnerNode", FROM_OWN_ROLE},
    {"OwnerGroup", FROM_OWN_ROLE},
    {"VmState", FROM_OWN_ROLE},
    {"MigrationState", FROM_OWN_ROLE},
    {"ComputerName", FROM_OWN_ROLE},
    {"Heartbeat", FROM_OWN_ROLE},
    {"IsClustered", FROM_OWN_ROLE},
    {"LastMigration", FROM_OWN_ROLE},
    {"MigrationNetwork", FROM_OWN_ROLE},
    {"NeedsOnlyOneProvider", FROM_OWN_ROLE},
    {"PossibleOwners", FROM_OWN_ROLE},
    {"PreferredOwners", FROM_OWN_ROLE},
    {"Providers", FROM_OWN_ROLE},
    {"DrainsLive", FROM_STORED_VALUES},
    {"CompatibilityForMigrationEnabled", FROM_HARDWARE},
    {"ConnectedAdapters", FROM_HARDWARE},
    {"DiskFilesGiB", FROM_HARDWARE},
    {"HardDisks", FROM_HARDWARE},
    {"SwitchNetworks", FROM_HARDWARE},
    {"Version", FROM_HARDWARE},
};

uint32_t reading_sources(const struct property_reading *reading) {
  for (size_t i = 0; i < sizeof sources_of_readings / sizeof sources_of_readings[0]; i++)
    if (strcmp(reading->property, sources_of_readings[i].property) == 0)
      return sources_of_readings[i].sources;
  if (hardware_reading_has(reading->property))
    return FROM_ANYTHING;
  /* It is a common or a private property. */
  return reading->kind == OBJECT_RESOURCE ? FROM_STORED_VALUES | FROM_HARDWARE : FROM_STORED_VALUES;
}
