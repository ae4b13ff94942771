#ifndef SIM_PLANNING_TABLES_INVENTORY_FILE_H
#define SIM_PLANNING_TABLES_INVENTORY_FILE_H
/* Reads the JSON file of Export-WsfcsimInventory.ps1.  The whole file is checked against
 * inventory_members.def when it is opened, so reading a member cannot fail. */
#include "sim/text/text.h"
#include <stdint.h>

enum { INVENTORY_VERSION = 1 };

/* The file, or an object in it.  Every function accepts NULL as an empty object. */
struct inventory;

/* Whether this is a regular file that claims to be an inventory, even a damaged one. */
bool inventory_is(const char *path);

/* These return NULL and set `error` if the file is damaged or of a newer version. */
struct inventory *inventory_open(const char *path, struct text *error);
struct inventory *inventory_parse(const char *path, const char *bytes, size_t size,
                                  struct text *error);
void inventory_close(struct inventory *file);

/* Sorts the nodes, roles and VMs by name, and the resources by their role.  A node without a
 * current vote comes last, because dynamic quorum takes the vote of the highest ID.  Returns false
 * and sets `error` if memory runs out. */
bool inventory_sort(struct inventory *file, const char *path, struct text *error);

/* The length of a list, and an object or a text in it; NULL after the last. */
size_t inventory_count(const struct inventory *object, const char *list);
const struct inventory *inventory_item(const struct inventory *object, const char *list,
                                       size_t index);
const char *inventory_text_at(const struct inventory *object, const char *list, size_t index);

/* A member that is missing or null reads as NULL, "", 0 or false. */
bool inventory_has(const struct inventory *object, const char *member);
const struct inventory *inventory_object(const struct inventory *object, const char *member);
const char *inventory_text(const struct inventory *object, const char *member);
uint64_t inventory_number(const struct inventory *object, const char *member);
bool inventory_flag(const struct inventory *object, const char *member);

/* The name of the member after `member`, or of the first one for NULL; NULL after the last. */
const char *inventory_next_member(const struct inventory *object, const char *member);

/* Appends a line for each thing that the collector could not read. */
void inventory_note_problems(const struct inventory *file, const char *path, struct text *notes);

#endif
