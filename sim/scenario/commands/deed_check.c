#include "sim/scenario/commands/deed_check.h"
#include "model/groups/group.h"
#include "model/step.h"
#include "sim/requests/resource_hint.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/commands/check_sentence.h"
#include "sim/scenario/commands/past_names.h"
#include "sim/scenario/reading/property_reading.h"
#include <stdio.h>
#include <string.h>

enum { AT_DEED = 2, AT_KIND, AT_NAMES, AT_PROPERTY };

/* --- the names --- */

/* Copies the name at a place of the list.  Returns false after the last one. */
static bool name_at(const struct word *names, size_t place, char name[NAME_BYTES_MAX]) {
  const char *separators = names->quoted ? "" : ",", *at = names->text;
  for (; place > 0; place--) {
    at += strcspn(at, separators);
    if (*at++ == '\0')
      return false;
  }
  snprintf(name, NAME_BYTES_MAX, "%.*s", (int)strcspn(at, separators), at);
  return true;
}

/* Returns a bit for each name of the check that the object has, or had at the task. */
static uint32_t names_of(const struct deed_sight *sight, const struct cluster *cluster,
                         uint32_t index) {
  char name[NAME_BYTES_MAX];
  uint32_t names = 0;
  for (size_t i = 0; name_at(&sight->names, i, name); i++)
    if (past_names_match(sight->present, cluster, sight->kind, index, name))
      names |= UINT32_C(1) << i;
  if (index < sight->room &&
      sight->objects[index].uses == cluster_uses(cluster, sight->kind, index))
    names |= sight->objects[index].names;
  return names;
}

/* --- parsing --- */

bool deed_check_is(const struct words *check) {
  return check->count > AT_DEED && (words_is(check, 1, "ever") || words_is(check, 1, "never")) &&
         deed_named(check->word[AT_DEED].text) != DEED_COUNT;
}

bool deed_check_expected(struct scenario *scenario, const struct words *check) {
  struct text expected = {.bytes = NULL};
  text_add(&expected, "node, group, resource, vm, network or cluster, or a deed: ");
  for (unsigned deed = 0; deed < DEED_COUNT; deed++)
    text_format(&expected, "%s%s", deed > 0 ? ", " : "", deed_word((enum deed)deed));
  (void)scenario_expected(scenario, check, AT_DEED, text_get(&expected));
  text_free(&expected);
  return false;
}

static bool has_usable_names(const struct word *names) {
  char name[NAME_BYTES_MAX];
  for (size_t i = 0; name_at(names, i, name); i++)
    if (i == DEED_NAMES_MAX || name[0] == '\0' || !object_text_is_utf8(name))
      return false;
  return true;
}

static bool expect_kind(struct scenario *scenario, const struct words *check, enum deed deed) {
  char kinds[80] = "one of";
  const char *separator = " ";
  for (unsigned kind = 0; kind < OBJECT_KIND_COUNT; kind++) {
    if (!deed_applies_to(deed, (enum object_kind)kind))
      continue;
    size_t used = strlen(kinds);
    snprintf(kinds + used, sizeof kinds - used, "%s%s", separator,
             property_reading_kind_word((enum object_kind)kind));
    separator = ", ";
  }
  return scenario_expected(scenario, check, AT_KIND, kinds);
}

bool deed_check_begin(struct scenario *scenario, const struct words *check,
                      struct deed_sight *sight) {
  size_t count = check_claim_count(check);
  enum deed deed = deed_named(check->word[AT_DEED].text);
  bool has_property = deed == DEED_CHANGED && count == AT_PROPERTY + 1;
  if (count != AT_NAMES + 1 && !has_property)
    return scenario_bad(scenario, check->word[check->count - 1].column,
                        "expected check %s %s KIND NAMES%s", check->word[1].text, deed_word(deed),
                        deed == DEED_CHANGED ? " [PROPERTY]" : "");
  *sight = (struct deed_sight){.deed = deed,
                               .forbidden = words_is(check, 1, "never"),
                               .kind = property_reading_kind(check->word[AT_KIND].text),
                               .names = check->word[AT_NAMES],
                               .property = has_property ? check->word[AT_PROPERTY].text : NULL};
  if (!deed_applies_to(deed, sight->kind))
    return expect_kind(scenario, check, deed);
  if (!has_usable_names(&sight->names))
    return scenario_bad(scenario, sight->names.column,
                        "expected 1 to %d names with commas between them", DEED_NAMES_MAX);
  return !has_property || deed_knows_property(sight->property) ||
         scenario_expected(scenario, check, AT_PROPERTY,
                           "a common or private property, PreferredOwners, PossibleOwners, "
                           "AffinityRules, Dependencies, QuorumResource or Memory");
}

/* --- watching --- */

void deed_check_lay_out(struct deed_sight *sight, struct sight_memory *memory) {
  sight->room = sight_memory_room(memory, sight->kind);
  sight->objects = sight_memory_take(memory, sight->room, sizeof *sight->objects);
}

/* A VM shares the deeds of its role, which may be newer. */
static bool is_part_of_creation(const struct deed_sight *sight, const struct cluster *cluster,
                                uint32_t index) {
  return (sight->deed == DEED_STARTED || sight->deed == DEED_CHANGED) &&
         (new_objects_have(sight->created, sight->kind, index) ||
          (sight->kind == OBJECT_VM && cluster_vm(cluster, index)->group != CLUSTER_NONE &&
           new_objects_have(sight->created, OBJECT_GROUP, cluster_vm(cluster, index)->group)));
}

static void note_deed(void *context, const struct cluster *cluster, uint32_t index) {
  struct deed_sight *sight = context;
  uint32_t names = names_of(sight, cluster, index);
  sight->has_occurred = true;
  if (names == 0 || is_part_of_creation(sight, cluster, index))
    return;
  sight->was_excused = sight->was_excused || !sight->counts;
  if (!sight->counts)
    return;
  if (index < sight->room)
    sight->objects[index].is_target = true;
  if (sight->done == 0)
    snprintf(sight->first, sizeof sight->first, "%s", cluster_name(cluster, sight->kind, index));
  sight->done |= names;
}

static void follow_object(struct deed_sight *sight, const struct cluster *cluster, uint32_t index,
                          uint32_t names) {
  assert(index < sight->room);
  sight->objects[index].uses = cluster_uses(cluster, sight->kind, index);
  sight->objects[index].names = names;
}

static void look_at_deed_objects(struct deed_sight *sight, const struct cluster *cluster) {
  for (uint32_t i = 0; i < cluster->count[sight->kind]; i++) {
    uint32_t names = cluster_is_deleted(cluster, sight->kind, i) ? 0 : names_of(sight, cluster, i);
    sight->known |= names;
    if (names != 0 && !sight->begun)
      follow_object(sight, cluster, i, names);
  }
}

/* A role and its VM stand for each other, as they do in a deed. */
static bool concerns_names(const struct deed_sight *sight, const struct cluster *cluster,
                           enum object_kind kind, uint32_t index) {
  if (kind == OBJECT_GROUP && sight->kind == OBJECT_VM)
    index = group_machine(cluster, index);
  else if (kind == OBJECT_VM && sight->kind == OBJECT_GROUP)
    index = cluster_vm(cluster, index)->group;
  else if (kind != sight->kind)
    return false;
  return index != CLUSTER_NONE && names_of(sight, cluster, index) != 0;
}

static void look_for_effect(struct deed_sight *sight, const struct heard_step *step) {
  for (uint32_t i = 0; sight->effect_words == NULL && i < step->effects->change_count; i++) {
    const struct change *change = &step->effects->changes[i];
    const char *words = deed_effect_words(sight->deed, change);
    if (words != NULL &&
        concerns_names(sight, step->cluster, property_owner(change->property), change->subject) &&
        !new_objects_have(sight->created, property_owner(change->property), change->subject)) {
      sight->effect = *change;
      sight->effect_words = words;
    }
  }
}

/* An object may be gone at the end of the history, and may have had several names. */
static void learn_name(struct deed_sight *sight, const struct heard_step *step) {
  uint32_t index = step->effects->created_kind == sight->kind        ? step->effects->created
                   : event_subject(step->event->kind) == sight->kind ? step->event->subject
                                                                     : CLUSTER_NONE;
  if (!step->is_request || index >= step->cluster->count[sight->kind] ||
      cluster_is_deleted(step->cluster, sight->kind, index))
    return;
  uint32_t names = names_of(sight, step->cluster, index);
  if (names != 0)
    follow_object(sight, step->cluster, index, names);
  sight->known |= names;
}

void deed_check_step(struct deed_sight *sight, const struct world *world, bool counts) {
  struct heard_step step;
  if (!sight->begun) {
    look_at_deed_objects(sight, world_view(world, 0));
    sight->validations = world_validation_count(world);
    sight->begun = true;
  }
  if (!world_heard_step(world, &step))
    return;
  if (sight->created != NULL)
    learn_name(sight, &step);
  if (sight->created != NULL && step.effects->created_kind == OBJECT_NODE)
    return; /* the line `host` adds no node to the cluster */
  sight->counts = counts;
  deed_search_step(
      &(struct deed_search){sight->deed, sight->kind, sight->property, note_deed, sight}, &step);
  if (counts)
    look_for_effect(sight, &step);
}

void deed_check_validations(struct deed_sight *sight, const struct world *world, bool counts) {
  if (sight->deed != DEED_VALIDATED || !sight->begun)
    return;
  const struct cluster *cluster = world_view(world, 0);
  sight->counts = counts;
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    if (world_validated_since(world, i, sight->validations))
      note_deed(sight, cluster, i);
  sight->validations = world_validation_count(world);
}

void deed_check_catch_up(struct deed_sight *sight, const struct world *world) {
  look_at_deed_objects(sight, world_view(world, 0));
}

bool deed_check_is_done(const struct deed_sight *sight) {
  char name[NAME_BYTES_MAX];
  size_t i = 0;
  while (i < DEED_NAMES_MAX && (sight->done >> i & 1) != 0)
    i++;
  return !name_at(&sight->names, i, name);
}

/* --- reporting --- */

static void add_object(const char *property, const char *name, struct text *text) {
  if (property != NULL)
    text_format(text, "%s of ", property);
  text_add(text, name);
}

static const char *hint_for_unknown(const struct deed_sight *sight, const struct world *world,
                                    size_t place, const char *name) {
  bool is_unknown_resource = sight->kind == OBJECT_RESOURCE && (sight->known >> place & 1) == 0;
  return is_unknown_resource ? resource_hint_note(world_view(world, 0), name) : "";
}

bool deed_check_lacks_object(const struct deed_sight *sight, const struct world *world,
                             struct text *output) {
  char name[NAME_BYTES_MAX];
  for (size_t i = 0; sight->deed != DEED_ADDED && name_at(&sight->names, i, name); i++)
    if ((sight->known >> i & 1) == 0 && !name_pattern_is(name)) {
      text_format(output, "check failed: there is no %s '%s'%s\n",
                  property_reading_kind_word(sight->kind), name,
                  hint_for_unknown(sight, world, i, name));
      return true;
    }
  return false;
}

bool deed_check_idle_pattern(const struct deed_sight *sight, char pattern[NAME_BYTES_MAX]) {
  for (size_t i = 0; name_at(&sight->names, i, pattern); i++)
    if (((sight->known | sight->done) >> i & 1) == 0 && name_pattern_is(pattern))
      return true;
  return false;
}

const char *deed_check_spared_object(const struct deed_sight *sight,
                                     const struct cluster *cluster) {
  if (!name_pattern_is(sight->names.text))
    return NULL;
  for (uint32_t i = 0; i < cluster->count[sight->kind]; i++)
    if (!cluster_is_deleted(cluster, sight->kind, i) && names_of(sight, cluster, i) != 0 &&
        !sight->objects[i].is_target)
      return cluster_name(cluster, sight->kind, i);
  return NULL;
}

void deed_check_end(const struct deed_sight *sight, const struct world *world,
                    struct text *output) {
  char name[NAME_BYTES_MAX];
  if (sight->forbidden && sight->done != 0) {
    text_add(output, "check failed: ");
    add_object(sight->property, sight->first, output);
    text_format(output, " was %s\n", deed_phrase(sight->deed));
  } else if (sight->forbidden) {
    (void)deed_check_lacks_object(sight, world, output);
  }
  for (size_t i = 0; !sight->forbidden && name_at(&sight->names, i, name); i++)
    if ((sight->done >> i & 1) == 0) {
      text_add(output, "check failed: ");
      add_object(sight->property, name, output);
      text_format(output, " was not %s%s\n", deed_phrase(sight->deed),
                  hint_for_unknown(sight, world, i, name));
      return;
    }
}

static const char *noun_of(enum object_kind kind) {
  return kind == OBJECT_VM      ? "VM"
         : kind == OBJECT_GROUP ? "role"
                                : property_reading_kind_word(kind);
}

bool deed_check_sentence(const struct words *check, struct text *sentence) {
  char name[NAME_BYTES_MAX], next[NAME_BYTES_MAX];
  size_t count = check_claim_count(check);
  if (!deed_check_is(check) || count <= AT_NAMES || count > AT_PROPERTY + 1)
    return false;
  const struct word *names = &check->word[AT_NAMES];
  enum object_kind kind = property_reading_kind(check->word[AT_KIND].text);
  if (kind == OBJECT_KIND_COUNT || !has_usable_names(names))
    return false;
  bool never = words_is(check, 1, "never"), any = name_pattern_is(names->text);
  bool has_property = count > AT_PROPERTY;
  bool plural = !any && !has_property && name_at(names, 1, name);
  if (has_property)
    text_format(sentence, "The %s of ", check->word[AT_PROPERTY].text);
  if (any)
    text_format(sentence, "%s %s",
                has_property ? (never ? "no" : "a")
                : never      ? "No"
                             : "A",
                noun_of(kind));
  for (size_t i = 0; strcmp(names->text, "*") != 0 && name_at(names, i, name); i++)
    text_format(sentence, "%s%s",
                i == 0                        ? (any ? " named " : "")
                : name_at(names, i + 1, next) ? ", "
                : any && never                ? " or "
                                              : " and ",
                name);
  const char *verb = never ? (plural ? "are" : "is") : (plural ? "have been" : "has been");
  text_format(sentence, " %s%s %s", verb, never && !any ? " not" : "",
              deed_phrase(deed_named(check->word[AT_DEED].text)));
  return true;
}
