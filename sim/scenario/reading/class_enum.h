#ifndef SIM_SCENARIO_READING_CLASS_ENUM_H
#define SIM_SCENARIO_READING_CLASS_ENUM_H
/* Words for the numbers of properties that are enumerations in PowerShell's classes. */
#include "model/control/control_codes.h"
#include "sim/text/text.h"

/* The property of ClusAPI's lists that has the number; NULL where the property is no enumeration.
 */
const char *class_enum_source(enum control_object object, const char *property);

/* Adds "VirtualMachine", of flags "Locked, Queued"; the number where it has no words. */
void class_enum_text(enum control_object object, const char *property, uint64_t number,
                     struct text *text);

/* The number behind a word; false where there is none. */
bool class_enum_number(enum control_object object, const char *property, const char *word,
                       uint64_t *number);

#endif
