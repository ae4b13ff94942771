#ifndef SIM_SCENARIO_CMDLETS_HYPERV_LONG_NOTES_H
#define SIM_SCENARIO_CMDLETS_HYPERV_LONG_NOTES_H
/* Notes can be longer than a text of the model.  Their setting then has the beginning, and numbered
 * devices of the same owner have the rest (notes.def).  Short notes need no device or allocation.
 */
#include "sim/scenario/cmdlets/hyperv/hardware_cmdlet.h"

/* These two replace an owner's notes, and return false after reporting that memory ran out.  The
 * edit may move to storage of the cmdlet, which only one edit can use at a time. */
bool long_notes_set(struct cmdlet *cmdlet, struct hardware_edit *edit, uint32_t owner,
                    enum hardware_item setting, const char *notes);
/* The caller copies the beginning with the other settings. */
bool long_notes_copy_rest(struct cmdlet *cmdlet, struct hardware_edit *edit, uint32_t from,
                          uint32_t to);

/* scenario_add_row() for an object whose member Notes, if it has one, is only the beginning. */
void long_notes_add_row(struct scenario *scenario, struct table *table,
                        struct hardware_object *object, uint32_t owner);

#endif
