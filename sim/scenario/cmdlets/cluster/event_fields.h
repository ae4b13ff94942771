#ifndef SIM_SCENARIO_CMDLETS_CLUSTER_EVENT_FIELDS_H
#define SIM_SCENARIO_CMDLETS_CLUSTER_EVENT_FIELDS_H
/* The fields of a logged event, which scripts read from its Properties or its XML. */
#include "model/reports/event_log.h"
#include "sim/text/string_list.h"

/* Appends the names and the values of the entry's fields, as `node` logged it. */
void event_fields(const struct cluster *cluster, const struct logged *entry, uint32_t node,
                  struct string_list *names, struct string_list *values);

#endif
