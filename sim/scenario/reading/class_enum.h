#ifndef SIM_SCENARIO_READING_CLASS_ENUM_H
#define SIM_SCENARIO_READING_CLASS_ENUM_H
/* The names of property values that are enumerations in PowerShell. */
#include "model/control/control_codes.h"
#include "sim/text/text.h"

/* The ClusAPI property that holds the number, or NULL if `property` is not an enumeration. */
const char *class_enum_source(enum control_object object, const char *property);

/* The reverse: the enumeration whose number this ClusAPI property holds, or NULL. */
const char *class_enum_property(enum control_object object, const char *source);

/* Appends a name ("VirtualMachine"), flags ("Locked, Queued"), or the number if it has no name. */
void class_enum_text(enum control_object object, const char *property, uint64_t number,
                     struct text *text);

/* Looks up the number of a name. Returns false if it is unknown. */
bool class_enum_number(enum control_object object, const char *property, const char *word,
                       uint64_t *number);

/* Visits each name until `visit` returns false, and returns false then. */
bool class_enum_each(enum control_object object, const char *property,
                     bool (*visit)(void *context, const char *name, uint64_t number),
                     void *context);

#endif
