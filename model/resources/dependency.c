#include "model/resources/dependency.h"
#include "model/groups/companions.h"
#include "model/groups/group.h"
#include "model/resources/resource.h"
#include "model/state/object_guid.h"
#include <string.h>

uint32_t dependency_place(const struct cluster *cluster, uint32_t resource) {
  const struct group *group = cluster_group(cluster, cluster_resource(cluster, resource)->group);
  uint32_t place = 0;
  while (place < group->resource_count && group->resources[place] != resource)
    place++;
  assert(place < group->resource_count);
  return place;
}

static uint32_t member_at(const struct cluster *cluster, uint32_t resource, uint32_t place) {
  const struct group *group = cluster_group(cluster, cluster_resource(cluster, resource)->group);
  assert(place < group->resource_count);
  return group->resources[place];
}

struct member_set dependency_and(const struct cluster *cluster, uint32_t resource,
                                 struct member_set others) {
  return member_set_with(others, dependency_place(cluster, resource));
}

struct member_set dependency_set_at(const struct resource *resource, uint32_t which) {
  struct member_set set;
  assert(which < DEPENDENCY_SETS);
  for (uint32_t i = 0; i < MEMBER_WORDS; i++)
    set.words[i] = resource->depends[i * DEPENDENCY_SETS + which];
  return set;
}

void dependency_put_set(struct resource *resource, uint32_t which, struct member_set set) {
  assert(which < DEPENDENCY_SETS);
  for (uint32_t i = 0; i < MEMBER_WORDS; i++)
    resource->depends[i * DEPENDENCY_SETS + which] = set.words[i];
}

struct member_set dependency_providers(const struct cluster *cluster, uint32_t index) {
  const struct resource *resource = cluster_resource(cluster, index);
  struct member_set providers = {{0}}, set;
  for (uint32_t i = 0; i < DEPENDENCY_SETS; i++) {
    set = dependency_set_at(resource, i);
    if (member_set_is_empty(set))
      break;
    providers = member_set_union(providers, set);
  }
  return providers;
}

bool dependency_holds(const struct cluster *cluster, uint32_t index, struct member_set online) {
  const struct resource *resource = cluster_resource(cluster, index);
  for (uint32_t i = 0; i < DEPENDENCY_TERMS_MAX; i++) {
    struct member_set term = dependency_set_at(resource, i);
    if (member_set_is_empty(term))
      return true;
    if (!member_set_meets(term, online))
      return false;
  }
  return member_set_is_empty(
      member_set_without(dependency_set_at(resource, DEPENDENCY_TERMS_MAX), online));
}

bool dependency_is_met(const struct cluster *cluster, uint32_t index) {
  const struct resource *resource = cluster_resource(cluster, index);
  return member_set_is_empty(dependency_set_at(resource, 0)) ||
         dependency_holds(cluster, index,
                          dependency_in_state(cluster, resource->group, resource_is_online));
}

struct member_set dependency_dependents(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, cluster_resource(cluster, index)->group);
  uint32_t place = dependency_place(cluster, index);
  struct member_set dependents = {{0}};
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (member_set_has(dependency_providers(cluster, group->resources[i]), place))
      dependents = member_set_with(dependents, i);
  return dependents;
}

typedef struct member_set neighbours(const struct cluster *cluster, uint32_t resource);

/* Everything that can be reached; the expressions have no cycles. */
static struct member_set reach(const struct cluster *cluster, uint32_t resource, neighbours *next) {
  struct member_set found = next(cluster, resource), done = {{0}};
  while (!member_set_equal(found, done)) {
    uint32_t place = member_set_first(member_set_without(found, done));
    done = member_set_with(done, place);
    found = member_set_union(found, next(cluster, member_at(cluster, resource, place)));
  }
  return found;
}

struct member_set dependency_all_providers(const struct cluster *cluster, uint32_t resource) {
  return reach(cluster, resource, dependency_providers);
}

struct member_set dependency_all_dependents(const struct cluster *cluster, uint32_t resource) {
  return reach(cluster, resource, dependency_dependents);
}

static bool others_are_up(const struct cluster *cluster, uint32_t index, uint32_t resource) {
  const struct group *group = cluster_group(cluster, index);
  for (uint32_t i = 0; i < group->resource_count; i++)
    if (group->resources[i] != resource &&
        !resource_is_down(cluster_resource(cluster, group->resources[i])->state))
      return true;
  return false;
}

struct member_set dependency_in_need(const struct cluster *cluster, uint32_t index) {
  uint32_t group = cluster_resource(cluster, index)->group;
  const struct member_set none = {{0}};
  if (!others_are_up(cluster, group, index) ||
      member_set_is_empty(dependency_dependents(cluster, index))) /* as of nearly every machine */
    return none;
  struct member_set mine = member_set_of(dependency_place(cluster, index)), gone = mine,
                    before = none;
  struct member_set up = member_set_without(dependency_all_dependents(cluster, index),
                                            dependency_in_state(cluster, group, resource_is_down));
  struct member_set online = dependency_in_state(cluster, group, resource_is_online);
  while (!member_set_is_empty(up) && !member_set_equal(gone, before)) {
    before = gone;
    for (uint32_t place = 0; place < cluster_group(cluster, group)->resource_count; place++)
      if (member_set_has(up, place) && !dependency_holds(cluster, member_at(cluster, index, place),
                                                         member_set_without(online, before)))
        gone = member_set_with(gone, place);
  }
  return member_set_without(gone, mine);
}

/* --- as text --- */

struct writer {
  char *text;
  size_t room, used;
  bool fits;
};

static void put(struct writer *writer, const char *piece) {
  size_t length = strlen(piece);
  writer->fits = writer->fits && writer->used + length < writer->room;
  if (!writer->fits)
    return;
  memcpy(writer->text + writer->used, piece, length + 1);
  writer->used += length;
}

static bool is_one(struct member_set set) {
  return !member_set_is_empty(set) && member_set_equal(set, member_set_of(member_set_first(set)));
}

/* "[A] or [B]", or with another word between them. */
static void put_members(struct writer *writer, const struct cluster *cluster, uint32_t index,
                        struct member_set set, const char *between) {
  bool first = true;
  for (uint32_t place = 0; place < RESOURCES_PER_GROUP_MAX; place++) {
    if (!member_set_has(set, place))
      continue;
    put(writer, first ? "[" : between);
    put(writer, cluster_name(cluster, OBJECT_RESOURCE, member_at(cluster, index, place)));
    put(writer, "]");
    first = false;
  }
}

bool dependency_text(const struct cluster *cluster, uint32_t index, char *text, size_t room) {
  const struct resource *resource = cluster_resource(cluster, index);
  struct writer writer = {.text = text, .room = room, .fits = room > 0};
  bool alone = member_set_is_empty(dependency_set_at(resource, 1));
  assert(room > 0);
  text[0] = '\0';
  for (uint32_t i = 0; i < DEPENDENCY_SETS; i++) {
    struct member_set set = dependency_set_at(resource, i);
    bool several = i < DEPENDENCY_TERMS_MAX && !is_one(set) && !alone;
    if (member_set_is_empty(set))
      break;
    put(&writer, i > 0 ? " and " : "");
    put(&writer, several ? "(" : "");
    put_members(&writer, cluster, index, set, i < DEPENDENCY_TERMS_MAX ? " or [" : " and [");
    put(&writer, several ? ")" : "");
  }
  return writer.fits;
}

/* --- changing it --- */

/* One more term at the end; false when there are too many with OR. */
static bool add_term(struct resource *resource, struct member_set term) {
  uint32_t which = 0;
  while (which < DEPENDENCY_TERMS_MAX && !member_set_is_empty(dependency_set_at(resource, which)))
    which++;
  if (which == DEPENDENCY_TERMS_MAX && !is_one(term)) { /* a single one makes room for it */
    while (which > 0 && !is_one(dependency_set_at(resource, which - 1)))
      which--;
    if (which == 0)
      return false;
    struct member_set single = dependency_set_at(resource, which - 1);
    for (; which < DEPENDENCY_TERMS_MAX; which++)
      dependency_put_set(resource, which - 1, dependency_set_at(resource, which));
    dependency_put_set(resource, DEPENDENCY_TERMS_MAX - 1, term);
    term = single;
  }
  dependency_put_set(resource, which, member_set_union(dependency_set_at(resource, which), term));
  return true;
}

/* How many resources stand behind one another in a group. */
static uint32_t depth(const struct cluster *cluster, uint32_t index) {
  const struct group *group = cluster_group(cluster, index);
  struct member_set done = {{0}}, before = member_set_all();
  uint32_t levels = 0;
  for (; !member_set_equal(done, before); levels++) {
    before = done;
    for (uint32_t i = 0; i < group->resource_count; i++)
      if (member_set_is_empty(
              member_set_without(dependency_providers(cluster, group->resources[i]), before)))
        done = member_set_with(done, i);
  }
  return levels - 1; /* the last one brought nothing */
}

/* Why a new expression is refused that the resource already has; 0 where it is taken (MS-CMRP
 * ApiAddResourceDependency). */
static uint32_t refusal(const struct cluster *cluster, uint32_t index) {
  const struct resource *resource = cluster_resource(cluster, index);
  struct member_set providers = dependency_providers(cluster, index);
  uint32_t place = dependency_place(cluster, index);
  if (index == cluster->witness && !member_set_is_empty(providers))
    return WIN32_DEPENDENCY_NOT_ALLOWED;
  if (member_set_has(providers, place))
    return WIN32_INVALID_PARAMETER; /* DEP-004 */
  if (member_set_has(dependency_all_providers(cluster, index), place))
    return WIN32_CIRCULAR_DEPENDENCY; /* DEP-002 */
  if (cluster_group(cluster, resource->group)->resource_count > DEPENDENCY_DEPTH_MAX &&
      depth(cluster, resource->group) > DEPENDENCY_DEPTH_MAX)
    return WIN32_DEPENDENCY_TREE_TOO_COMPLEX; /* DEP-005 */
  if (group_changes_hosts(cluster, resource->group))
    return WIN32_INVALID_STATE;
  if (resource->state == RESOURCE_OFFLINE || resource->state == RESOURCE_FAILED)
    return WIN32_SUCCESS;
  struct member_set online = dependency_in_state(cluster, resource->group, resource_is_online);
  return dependency_holds(cluster, index, online) ? (uint32_t)WIN32_SUCCESS
                                                  : (uint32_t)WIN32_RESOURCE_ONLINE; /* S-D3 */
}

static void tell(uint32_t index, struct member_set before, struct member_set after,
                 struct effects *effects) {
  uint32_t word = 0;
  while (word + 1 < MEMBER_WORDS && before.words[word] == after.words[word])
    word++;
  effects_change(effects, PROPERTY_RESOURCE_DEPENDENCIES, index, before.words[word],
                 after.words[word]);
}

static bool replace(struct cluster *cluster, uint32_t index, const struct resource *expression,
                    struct effects *effects) {
  struct resource *resource = cluster_resource(cluster, index);
  struct member_set providers = dependency_providers(cluster, index);
  uint64_t before[DEPENDENCY_WORDS];
  memcpy(before, resource->depends, sizeof before);
  memcpy(resource->depends, expression->depends, sizeof before);
  uint32_t status = refusal(cluster, index);
  if (status != WIN32_SUCCESS) {
    memcpy(resource->depends, before, sizeof before);
    return status == WIN32_DEPENDENCY_TREE_TOO_COMPLEX ? effects_refuse_beyond(effects, LIMIT_DEPTH)
                                                       : effects_refuse(effects, status);
  }
  tell(index, providers, dependency_providers(cluster, index), effects);
  group_derive_state(cluster, resource->group, effects);
  companions_look_again(cluster, resource->group, effects);
  return true;
}

void dependency_begin_with(struct cluster *cluster, uint32_t index, uint32_t provider,
                           struct effects *effects) {
  struct resource *resource = cluster_resource(cluster, index), others = *resource;
  struct member_set before = dependency_providers(cluster, index);
  struct member_set first = member_set_of(dependency_place(cluster, provider));
  if (member_set_meets(before, first))
    return;
  memset(resource->depends, 0, sizeof resource->depends);
  (void)add_term(resource, first);
  for (uint32_t i = 0; i < DEPENDENCY_TERMS_MAX; i++)
    if (!member_set_is_empty(dependency_set_at(&others, i)))
      (void)add_term(resource, dependency_set_at(&others, i));
  dependency_put_set(resource, DEPENDENCY_TERMS_MAX,
                     member_set_union(dependency_set_at(resource, DEPENDENCY_TERMS_MAX),
                                      dependency_set_at(&others, DEPENDENCY_TERMS_MAX)));
  tell(index, before, dependency_providers(cluster, index), effects);
  group_derive_state(cluster, resource->group, effects);
}

/* Another member of the group. */
static bool is_beside(const struct cluster *cluster, uint32_t other,
                      const struct resource *resource) {
  return other < cluster->count[OBJECT_RESOURCE] &&
         cluster_resource(cluster, other)->group == resource->group;
}

static bool is_gone(const struct cluster *cluster, uint32_t provider) {
  return provider < cluster->count[OBJECT_RESOURCE] &&
         cluster_is_deleted(cluster, OBJECT_RESOURCE, provider);
}

/* AddClusterResourceDependency: one more term. */
bool dependency_add(struct cluster *cluster, const struct event *event, struct effects *effects) {
  struct resource expression = *cluster_resource(cluster, event->subject);
  if (is_gone(cluster, event->argument))
    return effects_refuse(effects, WIN32_RESOURCE_NOT_AVAILABLE);
  if (!is_beside(cluster, event->argument, &expression)) /* DEP-001 */
    return effects_refuse(effects, WIN32_INVALID_PARAMETER);
  uint32_t provider = dependency_place(cluster, event->argument);
  if (member_set_has(dependency_providers(cluster, event->subject), provider))
    return effects_refuse(effects, WIN32_DEPENDENCY_ALREADY_EXISTS); /* DEP-003 */
  (void)add_term(&expression, member_set_of(provider)); /* for a single one there is always room */
  return replace(cluster, event->subject, &expression, effects);
}

/* RemoveClusterResourceDependency: out of every term it is in. */
bool dependency_remove(struct cluster *cluster, const struct event *event,
                       struct effects *effects) {
  const struct resource *resource = cluster_resource(cluster, event->subject);
  struct resource expression = {.depends = {0}};
  if (is_gone(cluster, event->argument))
    return effects_refuse(effects, WIN32_RESOURCE_NOT_AVAILABLE);
  if (!is_beside(cluster, event->argument, resource))
    return effects_refuse(effects, WIN32_DEPENDENCY_NOT_FOUND);
  struct member_set provider = member_set_of(dependency_place(cluster, event->argument));
  if (!member_set_meets(dependency_providers(cluster, event->subject), provider))
    return effects_refuse(effects, WIN32_DEPENDENCY_NOT_FOUND); /* DEP-003 */
  for (uint32_t i = 0; i < DEPENDENCY_TERMS_MAX; i++) {
    struct member_set left = member_set_without(dependency_set_at(resource, i), provider);
    if (!member_set_is_empty(left))
      (void)add_term(&expression, left);
  }
  struct member_set singles =
      member_set_without(dependency_set_at(resource, DEPENDENCY_TERMS_MAX), provider);
  for (uint32_t place = 0; place < RESOURCES_PER_GROUP_MAX; place++)
    if (member_set_has(singles, place))
      (void)add_term(&expression, member_set_of(place));
  return replace(cluster, event->subject, &expression, effects);
}

/* --- reading an expression --- */

struct reader {
  const struct cluster *cluster;
  uint32_t group;
  const char *at;
  uint32_t status;
};

static void skip_blanks(struct reader *reader) {
  while (*reader->at == ' ' || *reader->at == '\t' || *reader->at == '\r' || *reader->at == '\n')
    reader->at++;
}

static bool take(struct reader *reader, const char *word) {
  size_t length = strlen(word);
  skip_blanks(reader);
  for (size_t i = 0; i < length; i++) { /* "and" and "or" in any case, as PowerShell's are */
    char c = reader->at[i];
    if ((c >= 'A' && c <= 'Z' ? (char)(c + 32) : c) != word[i])
      return false;
  }
  reader->at += length;
  return true;
}

/* "[NAME]" or "[ID]": this resource of the group, as a set; an empty one with a status. */
static struct member_set take_name(struct reader *reader) {
  const struct member_set none = {{0}};
  char name[NAME_BYTES_MAX];
  size_t length = 0;
  if (!take(reader, "[")) {
    reader->status = WIN32_INVALID_PARAMETER;
    return none;
  }
  while (*reader->at != ']' && *reader->at != '\0' && length + 1 < sizeof name)
    name[length++] = *reader->at++;
  name[length] = '\0';
  uint32_t found = cluster_find(reader->cluster, OBJECT_RESOURCE, name);
  if (found == CLUSTER_NONE)
    found = cluster_of_guid(reader->cluster, OBJECT_RESOURCE, name);
  if (!take(reader, "]"))
    reader->status = WIN32_INVALID_PARAMETER;
  else if (found == CLUSTER_NONE || cluster_is_deleted(reader->cluster, OBJECT_RESOURCE, found))
    reader->status = WIN32_RESOURCE_NOT_FOUND;
  else if (cluster_resource(reader->cluster, found)->group != reader->group) /* DEP-001 */
    reader->status = WIN32_INVALID_PARAMETER;
  return reader->status == WIN32_SUCCESS ? member_set_of(dependency_place(reader->cluster, found))
                                         : none;
}

static struct member_set take_term(struct reader *reader) {
  bool inside = take(reader, "(");
  struct member_set set = take_name(reader);
  while (reader->status == WIN32_SUCCESS && take(reader, "or"))
    set = member_set_union(set, take_name(reader));
  if (inside && reader->status == WIN32_SUCCESS && !take(reader, ")"))
    reader->status = WIN32_INVALID_PARAMETER;
  return set;
}

/* SetClusterResourceDependencyExpression: the text takes the place of what there was (DEP-009). */
bool dependency_set(struct cluster *cluster, const struct event *event, struct effects *effects) {
  struct resource expression = {.depends = {0}};
  struct reader reader = {.cluster = cluster,
                          .group = cluster_resource(cluster, event->subject)->group,
                          .at = event->name};
  assert(event->name != NULL);
  skip_blanks(&reader);
  bool more = *reader.at != '\0';
  while (more && reader.status == WIN32_SUCCESS) {
    struct member_set term = take_term(&reader);
    if (reader.status == WIN32_SUCCESS && !add_term(&expression, term))
      return effects_refuse_beyond(effects, LIMIT_TERMS);
    more = take(&reader, "and");
  }
  skip_blanks(&reader);
  if (reader.status == WIN32_SUCCESS && *reader.at != '\0')
    reader.status = WIN32_INVALID_PARAMETER;
  if (reader.status != WIN32_SUCCESS)
    return effects_refuse(effects, reader.status);
  return replace(cluster, event->subject, &expression, effects);
}
