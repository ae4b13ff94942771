#ifndef MODEL_RESOURCES_DEPENDENCY_H
#define MODEL_RESOURCES_DEPENDENCY_H
/* Dependencies between the resources of a group: an expression is AND of OR terms, and each term
 * needs one provider that is Online (DEP-006).
 *
 * `depends` of a resource holds the sets of its terms: the first words of all, then the second
 * ones. Terms stand in the order of the expression.  Where they are more than DEPENDENCY_TERMS_MAX,
 * those of a single provider are together in one last set, of which all are needed. */
#include "model/state/effects.h"
#include "model/state/member_set.h"

/* The room the text of nearly any expression fits into. */
enum { DEPENDENCY_TEXT_MAX = 64 * 1024 };

/* Where a resource stands in its group. */
uint32_t dependency_place(const struct cluster *cluster, uint32_t resource);

/* A resource together with others of its group. */
struct member_set dependency_and(const struct cluster *cluster, uint32_t resource,
                                 struct member_set others);

/* Resources it names itself; with all those behind them; and the same in the other direction. */
struct member_set dependency_providers(const struct cluster *cluster, uint32_t resource);
struct member_set dependency_all_providers(const struct cluster *cluster, uint32_t resource);
struct member_set dependency_dependents(const struct cluster *cluster, uint32_t resource);
struct member_set dependency_all_dependents(const struct cluster *cluster, uint32_t resource);

/* Those of them that are up and could not stay so without it, and without each other (DEP-007,
 * DEP-008). */
struct member_set dependency_in_need(const struct cluster *cluster, uint32_t resource);

/* The members of a group whose state is one of these. */
static inline struct member_set dependency_in_state(const struct cluster *cluster, uint32_t index,
                                                    bool (*is)(enum resource_state state)) {
  const struct group *group = cluster_group(cluster, index);
  struct member_set members = {{0}};
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (is(cluster_resource(cluster, group->resources[i])->state))
      members = member_set_with(members, i);
  return members;
}

/* Whether every term has a member of this set. */
bool dependency_holds(const struct cluster *cluster, uint32_t resource, struct member_set online);
/* The same for the members that are Online now. */
bool dependency_is_met(const struct cluster *cluster, uint32_t resource);

/* The sets of an expression one by one, for whoever gives the members new places or checks them. */
enum { DEPENDENCY_SETS = DEPENDENCY_TERMS_MAX + 1 };
struct member_set dependency_set_at(const struct resource *resource, uint32_t which);
void dependency_put_set(struct resource *resource, uint32_t which, struct member_set set);

/* One more provider, before all others: what the type itself asks for. */
void dependency_begin_with(struct cluster *cluster, uint32_t resource, uint32_t provider,
                           struct effects *effects);

/* The expression, "([A] or [B]) and [C]"; empty where there is none.  False when it does not fit.
 */
bool dependency_text(const struct cluster *cluster, uint32_t resource, char *text, size_t room);

/* Event handlers, see event.def. */
bool dependency_add(struct cluster *cluster, const struct event *event, struct effects *effects);
bool dependency_remove(struct cluster *cluster, const struct event *event, struct effects *effects);
bool dependency_set(struct cluster *cluster, const struct event *event, struct effects *effects);

#else /* a source that includes this header itself does not get dependency_calls.h's masks */
#undef dependency_providers
#undef dependency_all_providers
#undef dependency_dependents
#undef dependency_all_dependents
#undef dependency_in_need
#undef dependency_in_state
#undef dependency_holds
#endif
