#ifndef SIM_CLUSAPI_KEPT_MEMBERS_H
#define SIM_CLUSAPI_KEPT_MEMBERS_H
/* The items of an enumeration, copied when it is opened, so that later changes of the cluster do
 * not affect it (MS-CMRP ApiCreateEnum; sdk-api clustergroupenumex). */
#include <stdbool.h>
#include <stdint.h>

enum kept_text { KEPT_NAME, KEPT_ID, KEPT_OWNER, KEPT_OWNER_ID, KEPT_TEXTS };

struct kept_members;

/* NULL if out of memory. */
struct kept_members *kept_members_create(void);
void kept_members_free(struct kept_members *members); /* accepts NULL */

/* Append an item, and add a string to the last item. Both return false if out of memory. */
bool kept_members_add(struct kept_members *members, uint32_t type, uint32_t state);
bool kept_members_add_text(struct kept_members *members, enum kept_text kind, const char *text);

uint32_t kept_members_count(const struct kept_members *members);
uint32_t kept_members_type(const struct kept_members *members, uint32_t index);
uint32_t kept_members_state(const struct kept_members *members, uint32_t index);

/* Returns "" if the string was not set. */
const char *kept_members_text(const struct kept_members *members, uint32_t index,
                              enum kept_text kind);

#endif
