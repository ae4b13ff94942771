/* Follows every form of a command along the typed words, and offers what comes next in each form
 * that fits.  completion_test gives the parsers all lines that these forms can build. */
#include "sim/scenario/argument_completion.h"
#include "model/state/object_name.h"
#include "sim/scenario/commands/course_check.h"
#include "sim/scenario/commands/deed.h"
#include "sim/scenario/reading/property_reading.h"
#include "sim/scenario/reading/value_names.h"
#include "sim/text/string_list.h"
#include <stdio.h>
#include <string.h>

enum { TOKEN_SIZE = 64, FORM_SIZE = 128 };

/* A lower-case word stands for itself, and an upper-case one for an argument.  A form can end in
 * <rule>, and then continues with any form of that rule. */
static const struct {
  const char *rule, *form;
} argument_forms[] = {
    {"await", "KIND NAME PROPERTY VALUE within DURATION"},
    {"await", "KIND NAME PROPERTY not VALUE within DURATION"},
    {"await", "quiet within DURATION"},
    {"await", "settled within DURATION"},
    {"await", "repaired within DURATION"},
    {"check", "KIND NAME PROPERTY VALUE as TEXT"},
    {"check", "KIND NAME PROPERTY not VALUE as TEXT"},
    {"check", "ever <event>"},
    {"check", "never <event>"},
    {"check", "for DURATION KIND NAME PROPERTY VALUE as TEXT"},
    {"check", "held DURATION KIND NAME PROPERTY VALUE <order>"},
    {"check", "downtime VM below DURATION as TEXT"},
    {"check", "commands without TEXT as TEXT"},
    {"check", "within DURATION as TEXT"},
    {"check", "faults happened"},
    {"event", "KIND NAME PROPERTY VALUE <order>"},
    {"event", "DEED KIND NAME <order>"},
    {"order", "after <other>"},
    {"order", "before <other>"},
    {"order", "<condition>"},
    {"other", "KIND NAME PROPERTY VALUE <condition>"},
    {"other", "DEED KIND NAME <condition>"},
    {"condition", "while KIND NAME PROPERTY VALUE <condition>"},
    {"condition", "unless KIND NAME PROPERTY VALUE <condition>"},
    {"condition", "as TEXT"},
    {"fault", "none"},
    {"link", "on NETWORK <time>"},
    {"link", "<time>"},
    {"time", "when VM enters <phase>"},
    {"time", "in DURATION <repeat>"},
    {"time", "<repeat>"},
    {"phase", "setup after DURATION"},
    {"phase", "copying memory after DURATION"},
    {"phase", "blackout after DURATION"},
    {"phase", "finishing after DURATION"},
    {"repeat", "for="},
    {"repeat", "every= for="},
    {"repeat", "mean= for= spread="},
    {"repeat", "mean= shape= for= spread="},
};

static const struct {
  const char *kind, *names, *word; /* only the first fault of a kind has the names */
  enum event_kind event, repair;
} completed_faults[] = {
#define FAULT(kind, names, word, quantity, event, argument, repair)                                \
  {kind, names, word, EVENT_##event, EVENT_##repair},
#define OR(kind, word, quantity, event, argument, repair)                                          \
  {kind, NULL, word, EVENT_##event, EVENT_##repair},
#include "model/state/fault.def"
#undef FAULT
#undef OR
};

/* The place in the line, and what the words before it have chosen. */
struct argument_walk {
  const struct words *typed;
  const struct cluster *cluster;
  argument_offer *offer;
  void *context;
  size_t at, conditions;
  enum object_kind kind;
  enum deed deed;
  const char *name, *property;
  bool has_repair;
};

static void offer_objects(const struct argument_walk *walk, enum object_kind kind,
                          const char *except) {
  const struct cluster *cluster = walk->cluster;
  for (uint32_t i = 0; cluster != NULL && i < cluster->count[kind]; i++)
    if (!cluster_is_deleted(cluster, kind, i) &&
        !object_name_is(cluster_name(cluster, kind, i), except))
      walk->offer(walk->context, cluster_name(cluster, kind, i), true);
}

static bool offer_value(void *context, const char *name, uint64_t number) {
  const struct argument_walk *walk = context;
  (void)number;
  walk->offer(walk->context, name, true);
  return true;
}

static void offer_property_names(const struct argument_walk *walk) {
  struct text list = {0};
  property_reading_list(walk->cluster, walk->kind, walk->name, &list);
  for (char *rest = list.bytes, *name = NULL;
       rest != NULL && (name = string_list_cut(&rest)) != NULL;)
    walk->offer(walk->context, name + strspn(name, " "), true);
  text_free(&list);
}

static bool takes_kind(const struct argument_walk *walk, enum object_kind kind) {
  return kind != OBJECT_KIND_COUNT && property_reading_kind_word(kind) != NULL &&
         (walk->deed == DEED_COUNT || deed_applies_to(walk->deed, kind));
}

static bool is_language_word(const char *token) {
  return token[0] >= 'a' && token[0] <= 'z';
}

static void offer_token(struct argument_walk *walk, const char *token) {
  if (is_language_word(token)) {
    walk->offer(walk->context, token, false);
  } else if (strcmp(token, "KIND") == 0) {
    for (int kind = 0; kind < OBJECT_KIND_COUNT; kind++)
      if (takes_kind(walk, (enum object_kind)kind))
        walk->offer(walk->context, property_reading_kind_word((enum object_kind)kind), false);
  } else if (strcmp(token, "DEED") == 0) {
    for (int deed = 0; deed < DEED_COUNT; deed++)
      walk->offer(walk->context, deed_word((enum deed)deed), false);
  } else if (strcmp(token, "PROPERTY") == 0) {
    offer_property_names(walk);
  } else if (strcmp(token, "VALUE") == 0 && !value_names_are_nodes(walk->property)) {
    (void)value_names_each(walk->kind, walk->property, offer_value, walk);
  } else if (strcmp(token, "VALUE") == 0 || strncmp(token, "NODE", 4) == 0) {
    /* A link needs two different nodes. */
    offer_objects(walk, OBJECT_NODE, walk->at > 2 ? walk->typed->word[walk->at - 1].text : "");
  } else if (strcmp(token, "NAME") == 0) {
    offer_objects(walk, walk->kind, "");
  } else if (strcmp(token, "VM") == 0 || strcmp(token, "NETWORK") == 0) {
    offer_objects(walk, token[0] == 'V' ? OBJECT_VM : OBJECT_NETWORK, "");
  }
}

/* Returns whether the typed word fits the token, and notes what it has chosen. */
static bool take_token(struct argument_walk *walk, const char *token, const char *word) {
  if (is_language_word(token))
    return (strchr(token, '=') != NULL ? strncmp(word, token, strlen(token))
                                       : strcmp(word, token)) == 0;
  if (strcmp(token, "KIND") == 0) {
    walk->kind = property_reading_kind(word);
    bool fits = takes_kind(walk, walk->kind);
    walk->deed = DEED_COUNT;
    return fits;
  }
  if (strcmp(token, "DEED") == 0) {
    walk->deed = deed_named(word);
    return walk->deed != DEED_COUNT;
  }
  if (strcmp(token, "NAME") == 0)
    walk->name = word;
  if (strcmp(token, "PROPERTY") == 0)
    walk->property = word;
  return strcmp(token, "VALUE") != 0 || strcmp(word, "not") != 0;
}

static void follow_rule(struct argument_walk walk, const char *rule, size_t length);

static void follow_form(struct argument_walk walk, const char *form) {
  for (; *form != '\0' && *form != '<'; form += strspn(form, " ")) {
    char token[TOKEN_SIZE];
    size_t key = strcspn(form, " =");
    (void)snprintf(token, sizeof token, "%.*s", (int)(key + (form[key] == '=')), form);
    form += strcspn(form, " ");
    bool is_condition = strcmp(token, "while") == 0 || strcmp(token, "unless") == 0;
    if ((strcmp(token, "for=") == 0 && !walk.has_repair) ||
        (is_condition && ++walk.conditions > CHECK_CONDITIONS_MAX))
      return;
    if (walk.at == walk.typed->count) {
      offer_token(&walk, token);
      return;
    }
    if (!take_token(&walk, token, walk.typed->word[walk.at++].text))
      return;
  }
  if (*form == '<')
    follow_rule(walk, form + 1, strcspn(form + 1, ">"));
}

static void follow_rule(struct argument_walk walk, const char *rule, size_t length) {
  for (size_t i = 0; i < sizeof argument_forms / sizeof argument_forms[0]; i++)
    if (strlen(argument_forms[i].rule) == length &&
        strncmp(argument_forms[i].rule, rule, length) == 0)
      follow_form(walk, argument_forms[i].form);
}

static void follow_faults(struct argument_walk walk) {
  const char *names = "";
  for (size_t i = 0; i < sizeof completed_faults / sizeof completed_faults[0]; i++) {
    char form[FORM_SIZE];
    const char *kind = completed_faults[i].kind;
    bool is_link = strcmp(kind, "link") == 0 || strcmp(kind, "partition") == 0;
    bool is_at_once = completed_faults[i].event == EVENT_KIND_COUNT;
    names = completed_faults[i].names != NULL ? completed_faults[i].names : names;
    walk.kind = property_reading_kind(kind); /* what NAME stands for */
    walk.has_repair = completed_faults[i].repair != EVENT_KIND_COUNT;
    (void)snprintf(form, sizeof form, "%s %s %s %s", kind, names, completed_faults[i].word,
                   is_at_once ? "" : (is_link ? "<link>" : "<time>"));
    follow_form(walk, form);
  }
}

bool argument_completion_find(const struct words *typed, const struct cluster *cluster,
                              argument_offer *offer, void *context) {
  if (!words_is(typed, 0, "fault") && !words_is(typed, 0, "check") && !words_is(typed, 0, "await"))
    return false;
  struct argument_walk walk = {typed, cluster, offer, context, .at = 1, .deed = DEED_COUNT};
  follow_rule(walk, typed->word[0].text, strlen(typed->word[0].text));
  if (words_is(typed, 0, "fault"))
    follow_faults(walk);
  else if (typed->count == 1 && !typed->says_still)
    offer(context, "still", false);
  return true;
}
