#ifndef MODEL_HARDWARE_HARDWARE_RESERVE_H
#define MODEL_HARDWARE_HARDWARE_RESERVE_H
/* The free rows that requests must leave to the rules.  A request can be refused when the table is
 * full, but a rule cannot: a drive fails, or a VM starts, whether or not there is a row to record
 * it.  So whatever can make a rule write rows reserves them when it is created.
 *
 * A table can have no rows at all, and that of a stored database can be fuller than the reserve
 * allows.  A rule's value is then lost when there is no row for it. */
#include "model/hardware/item.h"

/* How many of the free rows are reserved. */
uint32_t hardware_reserve_rows(const struct cluster *cluster);

/* The rows that a new device or setting needs, with those that it reserves.  Also takes HW_VM. */
uint32_t hardware_reserve_rows_for(const struct cluster *cluster, enum hardware_item item);

#endif
