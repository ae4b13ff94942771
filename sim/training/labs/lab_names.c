#include "sim/training/labs/lab_names.h"
#include "model/groups/group.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/commands/check_sentence.h"
#include "sim/scenario/commands/course_check.h"
#include "sim/text/growing_array.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* What an object shares with one that may replace it: a role can be removed and added again for the
 * same VM, and a witness or a disk can be configured again. */
struct likeness {
  uint32_t vm, type;
};

struct named_object {
  enum object_kind kind;
  uint32_t index, uses;
  struct likeness likeness;
  bool is_followed; /* its check still finds it under another name */
  char name[NAME_BYTES_MAX];
};

static struct likeness likeness_of(const struct cluster *cluster, enum object_kind kind,
                                   uint32_t index) {
  if (kind == OBJECT_GROUP)
    return (struct likeness){.vm = group_machine(cluster, index)};
  if (kind == OBJECT_RESOURCE)
    return (struct likeness){cluster_resource(cluster, index)->vm,
                             cluster_resource(cluster, index)->type};
  return (struct likeness){.vm = CLUSTER_NONE};
}

/* --- the names in a check --- */

/* A word without quotes may be a list. */
static bool add_word(struct lab_names *names, const struct cluster *cluster, enum object_kind kind,
                     const struct word *word, bool is_followed) {
  const char *separators = word->quoted ? "" : ",";
  for (const char *at = word->text; *at != '\0'; at += strspn(at, separators)) {
    struct named_object object = {.kind = kind, .is_followed = is_followed};
    size_t length = strcspn(at, separators);
    snprintf(object.name, sizeof object.name, "%.*s", (int)length, at);
    at += length;
    object.index = cluster_find(cluster, kind, object.name);
    if (object.index == CLUSTER_NONE)
      continue;
    object.uses = cluster_uses(cluster, kind, object.index);
    object.likeness = likeness_of(cluster, kind, object.index);
    struct named_object *grown = array_with_one_more(names->objects, names->count, sizeof *grown);
    if (grown == NULL)
      return false;
    names->objects = grown;
    grown[names->count++] = object;
  }
  return true;
}

/* A check of present values would no longer see a match that got another name. */
static bool add_matches(struct lab_names *names, const struct cluster *cluster,
                        enum object_kind kind, const struct word *pattern) {
  for (uint32_t i = 0; name_pattern_is(pattern->text) && i < cluster->count[kind]; i++) {
    const struct word name = {.text = cluster_name(cluster, kind, i), .quoted = true};
    if (check_selects(cluster, kind, i, pattern->text) &&
        !add_word(names, cluster, kind, &name, false))
      return false;
  }
  return true;
}

bool lab_names_add(struct lab_names *names, const struct cluster *cluster,
                   const struct words *check) {
  static const struct {
    const char *word; /* that precedes a name */
    enum object_kind kind;
    bool is_value;
  } places[] = {{"group", OBJECT_GROUP, false},
                {"role", OBJECT_GROUP, false},
                {"resource", OBJECT_RESOURCE, false},
                {"network", OBJECT_NETWORK, false},
                {"vm", OBJECT_VM, false},
                {"downtime", OBJECT_VM, false},
                {"OwnerGroup", OBJECT_GROUP, true},
                {"Witness", OBJECT_RESOURCE, true},
                {"MigrationNetwork", OBJECT_NETWORK, true},
                {"SwitchNetworks", OBJECT_NETWORK, true}};
  size_t count = check_word_count(check);
  for (size_t i = 1; i + 1 < count; i++)
    for (size_t k = 0; k < sizeof places / sizeof places[0]; k++) {
      size_t at = i + 1 + (places[k].is_value && i + 2 < count && words_is(check, i + 1, "not"));
      bool is_followed =
          !places[k].is_value && is_course_check(check) && i < check_order_count(check);
      if (!words_is(check, i, places[k].word))
        continue;
      if (!add_word(names, cluster, places[k].kind, &check->word[at], is_followed) ||
          (i == 1 && !is_followed &&
           !add_matches(names, cluster, places[k].kind, &check->word[at])))
        return false;
    }
  return true;
}

void lab_names_free(struct lab_names *names) {
  free(names->objects);
  *names = (struct lab_names){.count = 0};
}

/* --- what has become of them --- */

static bool report_other_holder(const struct named_object *object,
                                char problem[LAB_NAMES_PROBLEM_SIZE]) {
  snprintf(problem, LAB_NAMES_PROBLEM_SIZE, "another %s has got the name %.300s",
           property_reading_kind_word(object->kind), object->name);
  return true;
}

bool lab_names_are_exchanged(const struct lab_names *names, const struct cluster *cluster,
                             char problem[LAB_NAMES_PROBLEM_SIZE]) {
  for (size_t i = 0; i < names->count; i++) {
    const struct named_object *object = &names->objects[i];
    uint32_t holder = cluster_find(cluster, object->kind, object->name);
    if (holder != CLUSTER_NONE && holder != object->index &&
        check_object_exists(cluster, object->kind, object->index, object->uses))
      return report_other_holder(object, problem);
  }
  return false;
}

bool lab_names_are_lost(const struct lab_names *names, const struct cluster *cluster,
                        char problem[LAB_NAMES_PROBLEM_SIZE]) {
  for (size_t i = 0; i < names->count; i++) {
    const struct named_object *object = &names->objects[i];
    uint32_t holder = cluster_find(cluster, object->kind, object->name);
    bool exists = check_object_exists(cluster, object->kind, object->index, object->uses);
    if (exists && holder == CLUSTER_NONE && !object->is_followed) {
      snprintf(problem, LAB_NAMES_PROBLEM_SIZE, "%.300s has been renamed; give it its name back",
               object->name);
      return true;
    }
    if (exists || holder == CLUSTER_NONE)
      continue;
    struct likeness now = likeness_of(cluster, object->kind, holder);
    if (now.vm != object->likeness.vm || now.type != object->likeness.type)
      return report_other_holder(object, problem);
  }
  return false;
}
