#include "tools/command/rehearse/rehearsal_verdict.h"
#include "model/state/node_set.h"
#include "sim/planning/whatif/wording.h"
#include "sim/testing/rehearsal/rehearsal_moves.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/rehearse/rehearsal_advice.h"
#include "tools/command/rehearse/rehearsed_process.h"
#include <string.h>

enum { LISTED_HOSTS_MAX = 6, LISTED_VMS_MAX = 4, LISTED_MESSAGES_MAX = 12 };

/* A command may have added nodes that the cluster did not have at first. */
static void add_hosts(struct text *text, const struct cluster *cluster, uint64_t hosts) {
  wording_hosts(text, cluster, hosts & node_set_all(cluster), LISTED_HOSTS_MAX);
}

static void describe_work(const struct rehearsal_judge *judge, const struct cluster *cluster,
                          struct text *text) {
  text_add(text, judge->restarted != 0 ? "Restarted " : "Paused or stopped ");
  add_hosts(text, cluster, judge->restarted != 0 ? judge->restarted : judge->touched);
  text_format(text, " in %s.", wording_round_duration(judge->ended - judge->began).text);
}

static enum rehearsal_grade describe_migrations(const struct rehearsal_outcome *outcome,
                                                struct text *text) {
  const struct rehearsal_judge *judge = &outcome->judge;
  if (outcome->exit_code != 0) {
    text_format(text, "The command reported a failure (exit code %d).", outcome->exit_code);
  } else if (judge->moves.only_started.items.used > 0) {
    text_add(text, "The command only starts a migration: it exits with 0 before the arrival of ");
    wording_names(text, &judge->moves.only_started, LISTED_VMS_MAX);
    text_add(text, ".\nSo it is not judged. If it is meant to wait for the result, it stops "
                   "waiting too early.");
    return GRADE_UNJUDGED;
  } else if (judge->moves.arrived.items.used > 0) {
    wording_names(text, &judge->moves.arrived, LISTED_VMS_MAX);
    uint64_t arrival = judge->moves.last_arrival;
    if (arrival <= judge->began || arrival > judge->ended)
      arrival = judge->ended;
    text_format(text, " arrived after %s.", wording_round_duration(arrival - judge->began).text);
  } else {
    text_add(text, "The command exited with 0.");
  }
  return GRADE_OK;
}

static enum rehearsal_grade describe_exit(const struct rehearsal_outcome *outcome,
                                          const struct cluster *cluster, struct text *text) {
  const struct rehearsal_judge *judge = &outcome->judge;
  bool is_healthy = judge->healthy == NULL;
  if (outcome->signal != 0) {
    text_format(text, "The command crashed or was killed (signal %d, exit code %d).",
                outcome->signal, outcome->exit_code);
    return is_healthy ? GRADE_UNJUDGED : GRADE_NOTE;
  }
  if (is_healthy && outcome->exit_code != 0) {
    text_format(text, "The command fails on the healthy cluster (exit code %d).",
                outcome->exit_code);
    return GRADE_UNJUDGED;
  }
  if (judge->touched == 0 && rehearsal_is_mover(judge))
    return describe_migrations(outcome, text);
  if (judge->touched == 0 && outcome->exit_code == 0) {
    text_format(text, "The command paused, stopped and restarted no node%s.",
                is_healthy ? ", and migrated no VM" : "");
    return is_healthy ? GRADE_UNJUDGED : GRADE_OK;
  }
  if (outcome->exit_code == 0) {
    describe_work(judge, cluster, text);
    return GRADE_OK;
  }
  text_format(text, "The command %s (exit code %d)",
              judge->touched == 0 ? "refused to begin" : "gave up", outcome->exit_code);
  /* A node that is off cannot be resumed. */
  uint64_t left_paused = judge->paused & judge->paused_at_end;
  if (left_paused != 0) {
    text_add(text, " and left ");
    add_hosts(text, cluster, left_paused);
  }
  text_add(text, left_paused != 0 ? " paused." : ".");
  return left_paused != 0 ? GRADE_NOTE : GRADE_OK;
}

static void describe_ending(const struct rehearsal_outcome *outcome, struct text *text) {
  const char *question = script_facts_first(&outcome->facts, FACT_ASKS);
  if (outcome->ending == ENDING_WAITS)
    text_format(text, "Still waiting after %d h", REHEARSAL_WAIT_HOURS);
  else if (outcome->ending == ENDING_SILENT)
    text_format(text, "Still waiting: no call of the cluster for %d real minutes",
                REHEARSAL_SILENT_MINUTES);
  else if (outcome->ending == ENDING_POLLS)
    text_add(text, "Still waiting a real minute after the migration has ended or first failed");
  else if (outcome->ending == ENDING_TOO_LONG)
    text_add(text, "Still running at the --time-limit");
  else if (outcome->ending == ENDING_ASKS && question != NULL)
    text_format(text, "The command asks a question, which nobody answers: %s", question);
  else if (outcome->ending == ENDING_ASKS)
    text_add(text, "The command asks a question, which nobody answers");
  else
    text_add(text, "The command replaced the cluster, or took a change back");
  if (outcome->ending == ENDING_WAITS && outcome->judge.place[0] != '\0')
    text_format(text, " (%s)", outcome->judge.place);
  text_add(text, ".");
  if (question != NULL && outcome->judge.healthy != NULL &&
      script_facts_first(&outcome->facts, FACT_REAL_CMDLET) == NULL)
    text_add(text, " It needs --answer, because --yes answers only those of the healthy run.");
}

/* What the rehearsal could not do for the script, so that the verdict may not hold on Windows. */
static void add_reservations(const struct rehearsal_outcome *outcome, struct text *text) {
  const char *real_clock = script_facts_first(&outcome->facts, FACT_REAL_CLOCK);
  const char *real_cmdlet = script_facts_first(&outcome->facts, FACT_REAL_CMDLET);
  if (real_clock != NULL && rehearsal_was_cut_short(outcome))
    text_format(text,
                "The script contains %s, which does not follow the simulated time, so its own time "
                "limit may not have worked.\n",
                real_clock);
  if (outcome->ending == ENDING_WAITS &&
      real_time_has_polled_for(&outcome->clock, REHEARSAL_WAIT_HOURS))
    text_add(text, "It never ended, so what it would report is unknown.\nA careful program stops "
                   "polling when the migration has ended in any way, and has a time limit.\n");
  if (real_cmdlet != NULL)
    text_format(text, "%s is not simulated, so no option answers it.\n", real_cmdlet);
  if (rehearsal_gap_place(&outcome->gaps, REHEARSAL_TASK_GAP) != NULL &&
      script_facts_first(&outcome->facts, FACT_UNSTARTED_TASK) == NULL)
    text_add(text, "Tasks with a trigger or of other programs never run here, so what the command "
                   "leaves to one is not judged.\n");
}

/* Appends one line. */
static enum rehearsal_grade describe_course(const struct rehearsal_outcome *outcome,
                                            const struct cluster *cluster, struct text *text) {
  enum rehearsal_grade grade =
      outcome->judge.healthy == NULL || outcome->ending == ENDING_REPLACED_CLUSTER ? GRADE_UNJUDGED
                                                                                   : GRADE_NOTE;
  if (outcome->ending == ENDING_EXITED)
    grade = describe_exit(outcome, cluster, text);
  else
    describe_ending(outcome, text);
  text_add(text, "\n");
  return grade;
}

/* A script that cannot reach its cluster does other things than it would at home. */
static bool finding_counts(const struct rehearsal_outcome *outcome) {
  return outcome->ending != ENDING_REPLACED_CLUSTER &&
         !(outcome->judge.healthy == NULL && outcome->precedes_finding[FACT_NO_CLUSTER] &&
           outcome->judge.paused == 0);
}

/* What happened to the cluster. */
static void describe_run(const struct rehearse_settings *settings,
                         const struct rehearsal_outcome *outcome, const struct cluster *cluster,
                         struct rehearsal_verdict *verdict) {
  const struct rehearsal_judge *judge = &outcome->judge;
  struct text course = {0}, *text = verdict->text;
  enum rehearsal_grade grade = describe_course(outcome, cluster, &course);
  if (judge->finding.used > 0)
    grade = finding_counts(outcome) ? GRADE_FINDING : GRADE_UNJUDGED;
  if (text->used > 0)
    text_add(text, grade == GRADE_FINDING ? "\n" : " ");
  if (grade == GRADE_UNJUDGED)
    rehearsal_add_missing_name(settings, outcome, cluster, text);
  verdict->summary = grade == GRADE_FINDING ? text->used + judge->finding_sentence : 0;
  text_add(text, text_get(grade == GRADE_FINDING ? &judge->finding : &course));
  text_free(&course);
  size_t without_notes = text->used;
  if (grade != GRADE_FINDING)
    text_add(text, text_get(&judge->notes));
  add_reservations(outcome, text);
  if (grade == GRADE_FINDING)
    rehearsal_add_possible_cause(outcome, text);
  verdict->grade = grade == GRADE_OK && text->used > without_notes ? GRADE_NOTE : grade;
}

/* A run that has only ended too early needs no further option. */
static void explain_unjudged_run(const struct rehearse_settings *settings,
                                 const struct rehearsal_outcome *outcome, struct text *text) {
  if (!outcome->precedes_finding[FACT_NO_CLUSTER])
    rehearsal_add_possible_cause(outcome, text);
  if (outcome->judge.moves.only_started.items.used == 0 || rehearsal_missed_something(outcome))
    rehearsal_add_next_step(settings, outcome, text);
}

void rehearsal_describe(const struct rehearse_settings *settings,
                        const struct rehearsal_outcome *outcome, const struct cluster *cluster,
                        struct rehearsal_evidence *evidence, struct rehearsal_verdict *verdict) {
  struct text *text = verdict->text;
  assert(outcome->ending <= ENDING_REPLACED_CLUSTER);
  describe_run(settings, outcome, cluster, verdict);
  verdict->stops = verdict->grade == GRADE_UNJUDGED;
  verdict->remarks = text->used;
  rehearsal_add_refusal(evidence, outcome, text);
  bool is_refused = text->used > verdict->remarks;
  rehearsal_add_doubts(evidence, outcome, cluster, text);
  if (verdict->grade == GRADE_FINDING)
    return;
  if (verdict->stops)
    explain_unjudged_run(settings, outcome, text);
  else if (text->used > verdict->remarks)
    verdict->grade = GRADE_NOTE;
  if (is_refused) {
    verdict->grade = GRADE_FINDING;
    verdict->summary = verdict->remarks;
  }
}

/* --- printing --- */

#define VERDICT_COLUMNS "%-*s %-8s "

static int name_width(const struct rehearsal_printer *printer) {
  return printer->has_long_names ? (int)strlen("source-lost ") : (int)strlen("last-vote ");
}

static const char *after_line(const char *at) {
  at += strcspn(at, "\n");
  return at + (*at == '\n');
}

/* Returns the first run that had these details, apart from their times. */
static enum rehearsal_run remember_details(struct rehearsal_printer *printer,
                                           enum rehearsal_run run, const char *details,
                                           const char *end) {
  struct text *own = &printer->details[run];
  for (const char *at = details; at < end; at = after_line(at)) {
    if (*at == '+' && strstr(at, "  ") != NULL) /* see finding_time() */
      at = strstr(at, "  ");
    text_add_n(own, at, (size_t)(after_line(at) - at));
  }
  for (enum rehearsal_run earlier = REHEARSAL_HEALTHY; own->used > 0 && earlier < run; earlier++)
    if (strcmp(text_get(own), text_get(&printer->details[earlier])) == 0)
      return earlier;
  return run;
}

void rehearsal_print(struct rehearsal_printer *printer, enum rehearsal_run run,
                     const struct rehearsal_verdict *verdict) {
  static const char *const words[] = {[GRADE_OK] = "ok",
                                      [GRADE_NOTE] = "note",
                                      [GRADE_FINDING] = "FINDING",
                                      [GRADE_SKIPPED] = "skipped",
                                      [GRADE_UNJUDGED] = "ERROR"};
  const char *lines = text_get(verdict->text), *remarks = lines + verdict->remarks;
  bool harms_cluster = verdict->grade == GRADE_FINDING && verdict->summary < verdict->remarks;
  /* The first line has the faults and the course of the run, unless it has neither. */
  const char *details = run == REHEARSAL_HEALTHY && harms_cluster ? lines : after_line(lines);
  enum rehearsal_run first = remember_details(printer, run, details, remarks);
  for (const char *at = lines; *at != '\0'; at = after_line(at))
    if (first == run || at < details || at >= remarks)
      print_format(stdout, VERDICT_COLUMNS "%.*s\n", name_width(printer),
                   at == lines ? rehearsal_run_name(run) : "",
                   at == lines ? words[verdict->grade] : "", (int)strcspn(at, "\n"), at);
    else if (at == details)
      printf(VERDICT_COLUMNS "The same %s as in the run %s.\n", name_width(printer), "", "",
             harms_cluster ? "finding" : "note", rehearsal_run_name(first));
  (void)fflush(stdout);
}

static void print_new_facts(struct rehearsal_printer *printer, const struct script_facts *all,
                            enum script_fact kind, const char *label, size_t most) {
  struct string_list *printed = &printer->facts.lists[kind];
  const struct string_list *facts = &all->lists[kind];
  size_t count = 0;
  for (const char *fact = NULL; (fact = string_list_next(facts, fact)) != NULL;) {
    if (!wording_list_has(printed, fact) && ++count <= most)
      print_format(stdout, VERDICT_COLUMNS "%s: %s\n", name_width(printer), "", "", label, fact);
    wording_add_once(printed, fact);
  }
  if (count > most)
    printf(VERDICT_COLUMNS "%s: %zu more\n", name_width(printer), "", "", label, count - most);
}

void rehearsal_print_facts(struct rehearsal_printer *printer, const struct script_facts *facts) {
  print_new_facts(printer, facts, FACT_ANSWERED, "Answered", SIZE_MAX);
  print_new_facts(printer, facts, FACT_SENT, "Sent", LISTED_MESSAGES_MAX);
  print_new_facts(printer, facts, FACT_UNSENT, "Not sent", LISTED_MESSAGES_MAX);
}

void rehearsal_printer_free(struct rehearsal_printer *printer) {
  for (size_t i = 0; i < REHEARSAL_RUN_COUNT; i++)
    text_free(&printer->details[i]);
  script_facts_free(&printer->facts);
}
