#ifndef SIM_SCENARIO_CMDLETS_MEMBER_FILTER_H
#define SIM_SCENARIO_CMDLETS_MEMBER_FILTER_H
/* Selects objects as the cmdlets do that Windows implements with CIM: a parameter that is named
 * like a property selects the objects that have one of its values. */
#include "sim/scenario/cmdlets/cmdlet.h"
#include "sim/scenario/language/member.h"

struct member_filter {
  struct cmdlet *cmdlet;
  const char *prefix; /* before the property's name, as in -StoragePoolFriendlyName; or NULL */
  bool brackets_are_literal; /* otherwise Data[12] also matches Data1 and Data2 */
  struct matched_values matched[CMDLET_PARAMETERS_MAX];
};

bool member_filter_passes(struct member_filter *filter, const struct member *members);

/* Reports an error for each value without wildcards that no object had.  `properties` lists those
 * for which Windows does so, separated by blanks. */
void member_filter_report(struct member_filter *filter, const char *class_name,
                          const char *properties);

/* The error for one value. */
void member_filter_report_value(struct cmdlet *cmdlet, const char *class_name, const char *property,
                                const char *value);

#endif
