#include "tools/command/rehearse/rehearsal_evidence.h"
#include "sim/planning/whatif/wording.h"
#include "sim/scenario/gap_summary.h"
#include "sim/testing/rehearsal/rehearsal_acts.h"
#include "sim/testing/rehearsal/rehearsal_finding.h"
#include "tools/command/common/folder_listing.h"
#include <stdlib.h>
#include <string.h>

enum { SHOWN_ERRORS_MAX = 3 };

/* What to say about a gap of differences.def. */
struct gap_remark {
  const char *gap, *sentence, *advice;
};

static const struct gap_remark refused_installation = {
    "installing updates in a remote session",
    "Windows refuses to download or install updates in a remote session, with 0x80070005",
    "It works in a scheduled task, as Invoke-WUJob -RunNow starts one, and through an endpoint "
    "with a virtual account.\nIf it does work on your hosts, add --allow-gap '*remote session'.\n"};

static const struct gap_remark wait_for_own_computer = {
    "waiting for the restart of the own computer",
    "On Windows, Restart-Computer -Wait skips the computer that it runs on, with an error", ""};

static const struct gap_remark other_gap_remarks[] = {
    {"installing updates through a custom endpoint",
     "Windows installs updates in this remote session only if its endpoint has a virtual account",
     ""},
    {"the update class of another version of Windows",
     "This version of Windows Server does not have that class of Windows Update", ""},
    {"a task whose user may not be logged on",
     "On Windows this task starts only if its user is logged on to that host",
     "-User SYSTEM makes it independent of that.\n"}};

const char *rehearsal_gap_place(const struct gap_record *gaps, const char *name) {
  for (size_t i = 0; i < gaps->count; i++)
    if (strcmp(gaps->gaps[i].name, name) == 0)
      return path_base_name(gaps->gaps[i].place);
  return NULL;
}

bool rehearsal_allows_gap(const char *kind, const char *name) {
  const struct gap_policy policy = gap_policy_of(NULL, getenv(GAP_ALLOW_VARIABLE));
  return gap_policy_allows(&policy, kind, name);
}

static bool is_new_remark(struct rehearsal_evidence *evidence, const char *key) {
  bool is_new = !wording_list_has(&evidence->said, key);
  wording_add_once(&evidence->said, key);
  return is_new;
}

/* Returns whether it has added the remark. */
static bool add_gap_remark(struct rehearsal_evidence *evidence, const struct gap_record *gaps,
                           const struct gap_remark *remark, struct text *text) {
  const char *place = rehearsal_gap_place(gaps, remark->gap);
  if (place == NULL || !is_new_remark(evidence, remark->gap))
    return false;
  text_add(text, remark->sentence);
  finding_end_sentence(text, place);
  text_add(text, remark->advice);
  return true;
}

void rehearsal_add_refusal(struct rehearsal_evidence *evidence,
                           const struct rehearsal_outcome *outcome, struct text *text) {
  (void)add_gap_remark(evidence, &outcome->gaps, &refused_installation, text);
}

/* --- what never ran --- */

bool rehearsal_gap_fails_command(const struct gap *gap) {
  static const char *const kinds[] = {"command", "module", "parameter",
                                      "class",   "method", "feature"};
  for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++)
    if (strcmp(gap->kind, kinds[i]) == 0)
      return true;
  return false;
}

bool rehearsal_missed_something(const struct rehearsal_outcome *outcome) {
  for (size_t i = 0; i < outcome->gaps.count; i++)
    if (rehearsal_gap_fails_command(&outcome->gaps.gaps[i]))
      return true;
  return false;
}

/* Begins a sentence with them, unless there are none. Returns their number. */
static size_t name_missed_acts(const bool has_done[ACT_COUNT], const struct script_facts *facts,
                               const char *before, struct text *text) {
  struct string_list phrases = {0};
  rehearsal_acts_list_missed(has_done, facts, &phrases);
  size_t count = wording_list_length(&phrases);
  if (count > 0) {
    phrases.items.bytes[0] = 'T';
    text_add(text, before);
    wording_names(text, &phrases, ACT_COUNT);
  }
  string_list_free(&phrases);
  return count;
}

void rehearsal_add_unjudged_acts(const struct rehearsal_evidence *evidence,
                                 const struct script_facts *facts, struct text *text) {
  size_t count = name_missed_acts(evidence->has_done, facts, " ", text);
  if (count > 0)
    text_format(text, " never ran, and %s not judged.", count > 1 ? "are" : "is");
}

static void add_first_facts(const char *before, const struct string_list *facts,
                            struct text *text) {
  const char *fact = NULL;
  for (int i = 0; i < SHOWN_ERRORS_MAX && (fact = string_list_next(facts, fact)) != NULL; i++)
    text_format(text, "%s%s\n", before, fact);
}

/* Under a fault, a script is right to show errors and to leave steps out. */
static void add_doubts_of_healthy_run(const struct rehearsal_outcome *outcome, struct text *text) {
  const struct script_facts *facts = &outcome->facts;
  const char *question = script_facts_first(facts, FACT_RESTART_QUESTION);
  const char *needs_name = script_facts_first(facts, FACT_LOCAL_CLUSTER);
  if (outcome->judge.end == COMMAND_SUCCEEDED &&
      name_missed_acts(outcome->judge.has_done, facts, "", text) > 0)
    text_add(text, " never ran on the healthy cluster.\n");
  if (needs_name != NULL)
    text_format(text, "On a management computer, %s.\n", needs_name);
  if (question != NULL)
    text_format(
        text,
        "With a restart pending, PSWindowsUpdate asks whether to restart, and an unattended "
        "script waits there (%s).\n-IgnoreReboot or -AutoReboot prevents that, and for "
        "Get-WURebootStatus so does -Silent.\n",
        path_base_name(question));
  add_first_facts("", &facts->lists[FACT_TASK_PROBLEM], text);
  add_first_facts("Error at ", &facts->lists[FACT_ERROR], text);
}

/* --- what Windows would not have run --- */

static void add_survival(struct rehearsal_evidence *evidence, const struct rehearsal_judge *judge,
                         const struct cluster *cluster, struct text *text) {
  if (judge->survival.node >= cluster->count[OBJECT_NODE] ||
      !is_new_remark(evidence, REHEARSAL_SURVIVAL_GAP))
    return;
  evidence->needs_other_computer = true;
  text_format(text, "On Windows the %s ends when %s goes down, but here it went on",
              judge->survival.is_of_block ? "remote block" : "script",
              cluster_name(cluster, OBJECT_NODE, judge->survival.node));
  finding_end_sentence(text, judge->survival.place);
}

static void add_overtaken_job(const struct rehearsal_judge *judge, const struct cluster *cluster,
                              struct text *text) {
  uint32_t node = judge->early_takedown.node;
  text_format(text, "%s was %s although nothing had waited for the job of %s",
              node < cluster->count[OBJECT_NODE] ? cluster_name(cluster, OBJECT_NODE, node)
                                                 : "a new node",
              judge->early_takedown.verb, judge->overtaken_job.name);
  finding_end_sentence(text, judge->overtaken_job.place);
  text_add(text,
           "Here the script was held until that job had ended, but Windows may still run it.\n"
           "Wait-Job waits for it, unless its -Timeout is too short.\n");
}

void rehearsal_add_doubts(struct rehearsal_evidence *evidence,
                          const struct rehearsal_outcome *outcome, const struct cluster *cluster,
                          struct text *text) {
  for (size_t i = 0; i < ACT_COUNT; i++)
    evidence->has_done[i] = evidence->has_done[i] || outcome->judge.has_done[i];
  if (outcome->judge.healthy == NULL)
    add_doubts_of_healthy_run(outcome, text);
  if (add_gap_remark(evidence, &outcome->gaps, &wait_for_own_computer, text))
    evidence->needs_other_computer = true;
  if (rehearsal_gap_place(&outcome->gaps, REHEARSAL_SURVIVAL_GAP) != NULL)
    add_survival(evidence, &outcome->judge, cluster, text);
  if (rehearsal_gap_place(&outcome->gaps, REHEARSAL_JOB_GAP) != NULL &&
      is_new_remark(evidence, REHEARSAL_JOB_GAP))
    add_overtaken_job(&outcome->judge, cluster, text);
  for (size_t i = 0; i < sizeof other_gap_remarks / sizeof other_gap_remarks[0]; i++)
    (void)add_gap_remark(evidence, &outcome->gaps, &other_gap_remarks[i], text);
}
