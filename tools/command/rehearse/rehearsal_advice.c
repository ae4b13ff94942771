#include "tools/command/rehearse/rehearsal_advice.h"
#include "model/state/node_set.h"
#include "sim/planning/whatif/wording.h"
#include "sim/scenario/language/quoting.h"
#include "tools/command/rehearse/rehearsal_evidence.h"
#include <stdio.h>
#include <string.h>

enum { ADVISED_NAMES_MAX = 6, ADVISED_NODES_LEAST = 3 };

/* --- command lines --- */

void rehearsal_add_option(const char *option, const char *value, struct text *text) {
  text_format(text, " %s%s", option, value != NULL ? " " : "");
  if (value != NULL)
    quoting_add(text, value, QUOTE_SHELL);
}

/* Another try must not replace the files of this one. The report is the same for any --jobs. */
static bool is_repeated(const char *given, const char *replaced) {
  return strcmp(given, "--junit") != 0 && strcmp(given, "--write-stand-ins") != 0 &&
         strcmp(given, "--jobs") != 0 &&
         (strcmp(given, replaced) != 0 || strcmp(given, "--answer") == 0);
}

void rehearsal_add_command_with(const struct command_line *line, const char *replaced,
                                const char *options, struct text *text) {
  text_add(text, "  wsfcsim rehearse");
  for (size_t i = 0; i < line->option_count; i++)
    if (is_repeated(line->options[i].option->name, replaced))
      rehearsal_add_option(line->options[i].option->name, line->options[i].value, text);
  for (size_t i = 0; i < line->operand_count; i++) {
    if (i == line->before_separator)
      text_format(text, "%s --", options);
    size_t dashes = strspn(line->operands[i], "-"); /* they need no quotes */
    text_format(text, " %.*s", (int)dashes, line->operands[i]);
    if (dashes == 0 || line->operands[i][dashes] != '\0')
      quoting_add(text, line->operands[i] + dashes, QUOTE_SHELL);
  }
}

void rehearsal_add_command(const struct command_line *line, const char *option, const char *value,
                           struct text *text) {
  struct text options = {0};
  rehearsal_add_option(option, value, &options);
  rehearsal_add_command_with(line, option, text_get(&options), text);
  text_free(&options);
}

/* --- what was missing --- */

/* The hosts that the script names, and enough others to take their VMs. `given` is the user's list,
 * or NULL; the script may need that many. */
static void list_wanted_nodes(const struct script_facts *facts, const char *given,
                              struct text *text) {
  struct string_list nodes = {0};
  size_t least = 1;
  for (const char *at = given; at != NULL && *at != '\0'; at++)
    least += *at == ',';
  least = least > ADVISED_NODES_LEAST ? least : ADVISED_NODES_LEAST;
  for (const char *name = NULL; (name = string_list_next(&facts->lists[FACT_HOST], name)) != NULL;)
    string_list_add(&nodes, name);
  for (unsigned i = 1; wording_list_length(&nodes) < least && !nodes.items.failed; i++) {
    struct phrase other;
    (void)snprintf(other.text, sizeof other.text, "HV%u", i);
    wording_add_once(&nodes, other.text);
  }
  for (const char *name = NULL; (name = string_list_next(&nodes, name)) != NULL;)
    text_format(text, "%s%s", text->used > 0 ? "," : "", name);
  string_list_free(&nodes);
}

/* A command that has done its work may only have tested whether the VM exists. */
static const char *missing_vm(const struct rehearsal_outcome *outcome) {
  return outcome->judge.touched == 0 &&
                 (outcome->exit_code != 0 || !outcome->judge.moves.has_request)
             ? script_facts_first(&outcome->facts, FACT_NO_VM)
             : NULL;
}

void rehearsal_add_missing_name(const struct rehearse_settings *settings,
                                const struct rehearsal_outcome *outcome,
                                const struct cluster *cluster, struct text *text) {
  const char *wanted = script_facts_first(&outcome->facts, FACT_NO_CLUSTER);
  if (missing_vm(outcome) != NULL)
    text_format(text, "There is no VM %s.\n", missing_vm(outcome));
  if (wanted != NULL) {
    text_format(text, "The cluster is called %s, but the command asks for %s",
                cluster_name(cluster, OBJECT_CLUSTER, 0), wanted);
  } else if (script_facts_first(&outcome->facts, FACT_NO_HOST) != NULL) {
    text_add(text, "The hosts are called ");
    wording_hosts(text, cluster, node_set_all(cluster), ADVISED_NAMES_MAX);
    text_add(text, ", but the command asks for ");
    wording_names(text, &outcome->facts.lists[FACT_NO_HOST], ADVISED_NAMES_MAX);
  } else {
    return;
  }
  text_format(text, ". %s%s supplies that.\n",
              settings->asked.file_count > 0 ? "Without a file, " : "",
              wanted != NULL ? "--cluster" : "--nodes");
}

/* Beside a finding, further places would distract from its own. */
static const char *place_of_cause(const struct rehearsal_outcome *outcome, const char *name) {
  const char *place = rehearsal_gap_place(&outcome->gaps, name);
  return place != NULL && outcome->judge.finding.used == 0 ? place : "";
}

static void add_cause(const struct rehearsal_outcome *outcome, const char *label,
                      const struct string_list *names, struct text *text) {
  struct string_list placed = {0};
  if (names->items.used == 0)
    return;
  for (const char *name = NULL; (name = string_list_next(names, name)) != NULL;) {
    const char *place = place_of_cause(outcome, name);
    text_format(&placed.items, place[0] != '\0' ? "%s (%s)" : "%s%s", name, place);
    string_list_add(&placed, "");
  }
  text_format(text, "%s, which may be the cause: ", label);
  wording_names(text, &placed, ADVISED_NAMES_MAX);
  text_add(text, ".\n");
  string_list_free(&placed);
}

void rehearsal_add_possible_cause(const struct rehearsal_outcome *outcome, struct text *text) {
  const struct string_list *not_found = &outcome->facts.lists[FACT_UNEXCUSED];
  struct string_list not_modelled = {0};
  for (size_t i = 0; i < outcome->gaps_before_finding && i < outcome->gaps.count; i++) {
    const struct gap *gap = &outcome->gaps.gaps[i];
    if (rehearsal_gap_fails_command(gap) && !wording_list_has(not_found, gap->name))
      string_list_add(&not_modelled, gap->name);
  }
  add_cause(outcome, "Something was not modelled", &not_modelled, text);
  if (outcome->precedes_finding[FACT_UNEXCUSED])
    add_cause(outcome, "A command was not found", not_found, text);
  if (outcome->precedes_finding[FACT_NO_HOST] && outcome->judge.finding.used > 0)
    add_cause(outcome, "A host does not exist", &outcome->facts.lists[FACT_NO_HOST], text);
  string_list_free(&not_modelled);
}

/* --- what to try next --- */

const char *rehearsal_choose_next_option(const struct rehearse_settings *settings,
                                         const struct rehearsal_outcome *outcome,
                                         struct text *value, struct text *text) {
  const struct script_facts *facts = &outcome->facts;
  bool is_built_in = settings->asked.file_count == 0;
  if (is_built_in && script_facts_first(facts, FACT_NO_CLUSTER) != NULL) {
    text_add(text, "To give the cluster that name:\n");
    text_add(value, script_facts_first(facts, FACT_NO_CLUSTER));
    return "--cluster";
  }
  if (script_facts_first(facts, FACT_PATTERN) != NULL) {
    text_add(text, "To answer it, with your answer in place of TEXT:\n");
    text_format(value, "%s=TEXT", script_facts_first(facts, FACT_PATTERN));
    return "--answer";
  }
  if (script_facts_first(facts, FACT_ASKS) != NULL && !settings->yes &&
      script_facts_first(facts, FACT_REAL_CMDLET) == NULL) {
    text_add(text, settings->confinement.chosen != CONFINEMENT_NONE
                       ? "To agree:\n"
                       : "To agree, after which the script goes on with your real rights:\n");
    return "--yes";
  }
  if (is_built_in && script_facts_first(facts, FACT_NO_HOST) != NULL) {
    text_add(text, "To give the nodes those names:\n");
    list_wanted_nodes(facts, settings->nodes, value);
    return "--nodes";
  }
  if (script_facts_first(facts, FACT_COMPARES_OWN_NAME) != NULL && outcome->judge.touched == 0 &&
      !settings->from_outside && !rehearsal_missed_something(outcome) && outcome->exit_code != 0) {
    text_add(text, "It may refuse to run on a node. To run it on another computer:\n");
    return "--management-computer";
  }
  if (facts->reads_pending_restart && !settings->restart_pending && outcome->judge.touched == 0) {
    text_add(text, "It looked for a pending restart. To give every host one:\n");
    return "--restart-pending";
  }
  if (is_built_in && missing_vm(outcome) != NULL) {
    text_add(text, "To print the cluster as a scenario, in which you can rename a VM, and which "
                   "you then pass as FILE:\n");
    return "--print-scenario";
  }
  if (outcome->gaps.count > 0 && settings->gaps.stand_ins_to_write == NULL) {
    text_add(text, "To write a file in which you can supply what is missing:\n");
    text_add(value, settings->gaps.stand_ins != NULL ? "more-stand-ins.ps1" : "stand-ins.ps1");
    return "--write-stand-ins";
  }
  if (settings->only == REHEARSAL_HEALTHY)
    return NULL;
  text_add(text, "To see all of the command's output:\n");
  text_add(value, rehearsal_run_name(REHEARSAL_HEALTHY));
  return "--only";
}

void rehearsal_add_next_step(const struct rehearse_settings *settings,
                             const struct rehearsal_outcome *outcome, struct text *text) {
  struct text value = {0};
  const char *option = rehearsal_choose_next_option(settings, outcome, &value, text);
  if (option != NULL)
    rehearsal_add_command(settings->line, option, value.bytes, text);
  text_free(&value);
}
