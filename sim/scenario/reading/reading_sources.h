#ifndef SIM_SCENARIO_READING_READING_SOURCES_H
#define SIM_SCENARIO_READING_READING_SOURCES_H
/* What a property of a group, a resource or a VM is calculated from. */
#include "sim/scenario/reading/property_reading.h"

/* Returns a bit for each kind of object outside the role, as `depends_on` of touched_objects.h. */
uint32_t reading_sources(const struct property_reading *reading);

#endif
