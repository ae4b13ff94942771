#include "tools/command/rehearse/rehearsal_runs.h"
#include "tools/command/subcommands.h"

#ifndef _WIN32
#include "sim/planning/whatif/wording.h"
#include "sim/testing/rehearsal/rehearsal_moves.h"
#include "tools/command/common/options.h"
#include "tools/command/common/powershell_modules.h"
#include "tools/command/common/program_files.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/rehearse/rehearsal_advice.h"
#include "tools/command/rehearse/rehearsal_fast_run.h"
#include "tools/command/rehearse/rehearsal_jobs.h"
#include "tools/command/rehearse/rehearsal_shortfall.h"
#include "tools/command/rehearse/rehearsal_verdict.h"
#include "tools/command/rehearse/rehearsal_worker.h"
#include "tools/command/rehearse/rehearsed_cluster.h"
#include "tools/command/rehearse/rehearsed_process.h"
#include "tools/command/run/report.h"
#include <stdlib.h>
#include <string.h>

/* A script that names its nodes one by one needs a repetition for each. */
enum { ADAPTATIONS_MAX = 10 };

struct rehearsal {
  struct rehearse_settings *settings;
  struct question_cluster *cluster;
  unsigned adaptations;
  bool is_adapted; /* the healthy run must be repeated on the new cluster */
  bool has_passed; /* any run, also on an earlier cluster */
  char **command;
  struct script_sandbox *sandbox;
  struct rehearsal_outcome healthy;
  struct rehearsal_jobs jobs;
  struct fast_trial fast_trial;
  struct rehearsal_printer printer;
  struct rehearsal_evidence evidence;
  struct rehearsal_shortfall shortfall;
  struct gap_record gaps;
  struct string_list not_found;
  struct report report;
  unsigned runs, skipped, unanswered, findings;
  bool has_tried_fault;
  bool has_advised; /* the conclusion has named the --allow-gap options */
  enum rehearsal_run first_finding;
};

/* clients/powershell/source/Rehearsal reads these variables. */
static bool instruct_modules(const struct rehearsal *rehearsal, enum rehearsal_run run) {
  const struct rehearse_settings *settings = rehearsal->settings;
  struct text questions = {0};
  if (settings->yes) {
    text_add(&questions, run == REHEARSAL_HEALTHY ? "all" : "only ");
    string_list_join(&rehearsal->healthy.facts.lists[FACT_KNOWN], &questions);
  }
  bool ok =
      !questions.failed && !settings->answers.failed &&
      uv_os_setenv("WSFCSIM_REHEARSAL_YES", text_get(&questions)) == 0 &&
      uv_os_setenv("WSFCSIM_REHEARSAL_ANSWERS", text_get(&settings->answers)) == 0 &&
      uv_os_setenv("WSFCSIM_OWN_NODE", run == REHEARSAL_HEALTHY ? "1" : "") == 0 &&
      uv_os_setenv("WSFCSIM_REHEARSAL_SENDS", settings->send ? "1" : "") == 0 &&
      uv_os_setenv("WSFCSIM_REHEARSAL_MANAGEMENT_COMPUTER", settings->management_computer) == 0 &&
      (!settings->from_outside || uv_os_setenv("WSFCSIM_NODE", settings->management_computer) == 0);
  text_free(&questions);
  return ok;
}

/* Returns the exit code of a rehearsal that ends with this run, or EXIT_AS_EXPECTED. */
static int record_run(struct rehearsal *rehearsal, enum rehearsal_run run,
                      const struct rehearsal_verdict *verdict, uint64_t nanoseconds) {
  static const enum scenario_end ends[] = {[GRADE_OK] = SCENARIO_AS_EXPECTED,
                                           [GRADE_NOTE] = SCENARIO_AS_EXPECTED,
                                           [GRADE_FINDING] = SCENARIO_DIFFERS,
                                           [GRADE_SKIPPED] = SCENARIO_NOT_RUN,
                                           [GRADE_UNJUDGED] = SCENARIO_UNUSABLE};
  char test[32];
  enum rehearsal_grade grade = verdict->grade;
  if (verdict->text->failed)
    return complain("out of memory");
  rehearsal_print(&rehearsal->printer, run, verdict);
  rehearsal->has_tried_fault |= run != REHEARSAL_HEALTHY && grade != GRADE_SKIPPED;
  rehearsal->runs += grade != GRADE_SKIPPED;
  rehearsal->skipped += grade == GRADE_SKIPPED;
  if (grade == GRADE_FINDING && rehearsal->findings++ == 0)
    rehearsal->first_finding = run;
  enum scenario_end end = ends[grade];
  size_t message = verdict->summary;
  if (verdict->lacks_evidence) {
    end = SCENARIO_UNUSABLE;
    message = verdict->text->used;
    text_add(verdict->text, "Not judged: the run was cut short, or met a gap.\n");
  }
  snprintf(test, sizeof test, "rehearsal/%s", rehearsal_run_name(run));
  if (verdict->text->failed || !report_add(&rehearsal->report, test, end, text_get(verdict->text),
                                           0, (double)nanoseconds / 1e9))
    return complain("out of memory");
  rehearsal->report.cases[rehearsal->report.count - 1].message = message;
  return verdict->stops ? EXIT_UNUSABLE : EXIT_AS_EXPECTED;
}

static void keep_for_summary(struct rehearsal *rehearsal, const struct string_list *not_found) {
  for (const char *name = NULL; (name = string_list_next(not_found, name)) != NULL;)
    wording_add_once(&rehearsal->not_found, name);
}

/* Returns an exit code, as above. */
static int stage_run(struct rehearsal *rehearsal, enum rehearsal_run run,
                     const struct rehearsal_setup *setup, struct rehearsal_outcome *outcome) {
  const struct rehearse_settings *settings = rehearsal->settings;
  const struct rehearsal_order order = {.command = rehearsal->command,
                                        .time_limit = settings->time_limit,
                                        .shows_output =
                                            settings->only == run && !setup->aims_at_last,
                                        .gaps = &rehearsal->gaps,
                                        .sandbox = rehearsal->sandbox};
  if (!instruct_modules(rehearsal, run))
    return complain("out of memory");
  (void)fflush(stdout);
  rehearsal->fast_trial.cluster = rehearsal->cluster->world;
  rehearsal_run_fast_if_possible(&order, setup->world,
                                 run == REHEARSAL_HEALTHY ? NULL : &rehearsal->healthy,
                                 &rehearsal->fast_trial, outcome);
  keep_for_summary(rehearsal, &outcome->facts.lists[FACT_NOT_FOUND]);
  if (outcome->ending > ENDING_REPLACED_CLUSTER)
    return outcome->ending == ENDING_INTERRUPTED ? EXIT_STOPPED : EXIT_UNUSABLE;
  /* programs/rehearsal/pwsh prints this, however the command has tried to start PowerShell. */
  if (strstr(text_get(&outcome->tail), POWERSHELL_MISSING) != NULL && outcome->judge.touched == 0 &&
      run == REHEARSAL_HEALTHY)
    return order.shows_output ? EXIT_UNUSABLE : complain("rehearse: " POWERSHELL_MISSING);
  return EXIT_AS_EXPECTED;
}

static bool has_done_nothing(const struct rehearsal_judge *judge) {
  return judge->touched == 0 && !(rehearsal_is_mover(judge) && judge->moves.has_request);
}

static void report_memory(struct rehearsal_verdict *verdict) {
  verdict->grade = GRADE_UNJUDGED;
  verdict->stops = true;
  verdict->summary = verdict->text->used;
  text_add(verdict->text,
           "The command remembers earlier runs: it now leaves a healthy cluster alone too.\n"
           "Delete what it has saved. In the sandbox, every run begins with the same files.\n");
}

/* A command that has done nothing may have declined because of the fault, or because it remembers
 * its work. A second healthy run tells which. Returns an exit code, as above. */
static int check_memory(struct rehearsal *rehearsal, struct rehearsal_verdict *verdict) {
  struct rehearsal_setup setup;
  struct rehearsal_outcome again = {0};
  int result = rehearsal_set_up(&setup, REHEARSAL_HEALTHY, rehearsal->cluster->world, NULL) &&
                       setup.world != NULL
                   ? stage_run(rehearsal, REHEARSAL_HEALTHY, &setup, &again)
                   : complain("out of memory");
  if (again.judge.touched == 0 &&
      !(rehearsal_is_mover(&rehearsal->healthy.judge) && again.judge.moves.has_request))
    report_memory(verdict);
  rehearsal_outcome_free(&again);
  rehearsal_setup_free(&setup);
  return result;
}

/* No pass may rest on a fault that never happened. */
static void skip_without_fault(enum rehearsal_run run, const struct rehearsal_outcome *outcome,
                               struct rehearsal_verdict *verdict) {
  size_t before = verdict->text->used;
  if (run == REHEARSAL_OWN)
    text_add(verdict->text, text_get(&outcome->judge.unmet_faults));
  else if ((run == REHEARSAL_STUCK || run == REHEARSAL_SOURCE_LOST) && !outcome->has_failed_move)
    text_add(verdict->text, "The fault never happened, because the command did not get so far "
                            "with that VM this time.");
  if (verdict->text->used > before)
    verdict->grade = GRADE_SKIPPED;
}

/* Until a restart, the cluster of the run stays-off is that of the healthy run. */
static int examine_idle_run(struct rehearsal *rehearsal, enum rehearsal_run run,
                            const struct rehearsal_outcome *outcome,
                            struct rehearsal_verdict *verdict) {
  bool saw_no_fault = run == REHEARSAL_STAYS_OFF && outcome->judge.restarted == 0;
  int result = EXIT_AS_EXPECTED;
  if (has_done_nothing(&outcome->judge) && rehearsal->sandbox == NULL &&
      (outcome->judge.end == COMMAND_SUCCEEDED || saw_no_fault))
    result = check_memory(rehearsal, verdict);
  if (saw_no_fault && verdict->grade == GRADE_OK) {
    verdict->grade = GRADE_SKIPPED;
    text_add(verdict->text, "The command restarted no host this time. If it remembers the "
                            "healthy run, as in a file, the other runs prove nothing.");
  } else if (verdict->grade <= GRADE_NOTE) {
    skip_without_fault(run, outcome, verdict);
  }
  return result;
}

static bool has_own_run(const struct rehearse_settings *settings) {
  return settings->faults.used > 0 && (settings->skipped_runs >> REHEARSAL_OWN & 1) == 0;
}

/* The values of the run slow suit the built-in cluster. Larger VMs would take days with them. */
static const char *reason_to_skip(const struct rehearse_settings *settings,
                                  enum rehearsal_run run) {
  if ((settings->skipped_runs >> run & 1) != 0)
    return "--skip leaves it out.";
  if (run == REHEARSAL_SLOW && settings->asked.file_count > 0 && settings->only != run)
    return "On your own cluster it needs --only slow.";
  return run == REHEARSAL_OWN && settings->faults.used == 0 ? "It needs --fault." : NULL;
}

/* Leaves setup->world NULL, with the reason, if the run does not take place. */
static bool set_run_up(const struct rehearsal *rehearsal, enum rehearsal_run run,
                       struct rehearsal_setup *setup) {
  const struct rehearse_settings *settings = rehearsal->settings;
  const char *reason = reason_to_skip(settings, run);
  if (reason != NULL) {
    *setup = (struct rehearsal_setup){0};
    text_add(&setup->sentence, reason);
    return true;
  }
  if (run == REHEARSAL_OWN)
    return rehearsal_set_up_own(setup, rehearsal->cluster->world, text_get(&settings->faults));
  return rehearsal_set_up(setup, run, rehearsal->cluster->world,
                          run == REHEARSAL_HEALTHY ? NULL : &rehearsal->healthy.judge);
}

/* Only after the healthy run does the cluster have the names that the user's fault may use. */
static bool has_impossible_fault(const struct rehearsal *rehearsal) {
  struct rehearsal_setup setup;
  if (!has_own_run(rehearsal->settings))
    return false;
  bool is_impossible = set_run_up(rehearsal, REHEARSAL_OWN, &setup) && setup.world == NULL;
  rehearsal_setup_free(&setup);
  return is_impossible;
}

/* Returns whether the healthy run must be repeated on another cluster. Some scripts refuse Storage
 * Spaces Direct on purpose, and a --fault may name a shared disk. */
static bool adapt_cluster(struct rehearsal *rehearsal, enum rehearsal_grade grade) {
  struct rehearse_settings *settings = rehearsal->settings;
  if (grade == GRADE_UNJUDGED && !rehearsal->has_passed &&
      rehearsal->adaptations++ < ADAPTATIONS_MAX &&
      rehearsed_cluster_adapt(settings, rehearsal->cluster, &rehearsal->healthy))
    return true;
  if (settings->storage == STORAGE_SPACES_DIRECT)
    return (grade == GRADE_UNJUDGED || has_impossible_fault(rehearsal)) &&
           rehearsed_cluster_choose_storage(settings, rehearsal->cluster, STORAGE_SHARED_AGAIN);
  return settings->storage == STORAGE_NOT_CHOSEN && grade != GRADE_FINDING &&
         rehearsal->healthy.facts.reads_spaces_direct &&
         rehearsed_cluster_choose_storage(settings, rehearsal->cluster, STORAGE_SPACES_DIRECT);
}

static void explain_storage(const struct rehearsal *rehearsal, enum rehearsal_run run,
                            struct rehearsal_verdict *verdict) {
  enum chosen_storage storage = rehearsal->settings->storage;
  if (storage == STORAGE_SPACES_DIRECT && verdict->grade == GRADE_FINDING &&
      rehearsal->findings == 0)
    text_add(verdict->text,
             "If your cluster has no Storage Spaces Direct, add --storage shared.\n");
  if (storage != STORAGE_SHARED_AGAIN || run != REHEARSAL_HEALTHY)
    return;
  if (verdict->grade <= GRADE_NOTE) {
    verdict->grade = GRADE_NOTE;
    text_add(verdict->text,
             "The command is not judged on Storage Spaces Direct. --storage s2d shows why.\n");
  } else if (rehearsal->has_passed && has_done_nothing(&rehearsal->healthy.judge)) {
    text_clear(verdict->text);
    verdict->remarks = 0;
    report_memory(verdict);
  }
}

/* A loop's next round may notice a fault that nothing checks after the last round. So a run without
 * a finding is repeated with the fault there. That attempt replaces `setup` and `outcome` only if
 * it has a finding, or is the first to be cut short. Returns an exit code, as above. */
static int repeat_with_last(struct rehearsal *rehearsal, enum rehearsal_run run,
                            struct rehearsal_setup *setup, struct rehearsal_outcome *outcome) {
  struct rehearsal_setup last;
  struct rehearsal_outcome again = {0};
  int result = EXIT_AS_EXPECTED;
  if (!rehearsal_set_up_last(&last, run, rehearsal->cluster->world, &rehearsal->healthy.judge))
    result = complain("out of memory");
  else if (last.world != NULL)
    result = stage_run(rehearsal, run, &last, &again);
  bool is_worse = again.judge.finding.used > 0 ||
                  (rehearsal_was_cut_short(&again) && !rehearsal_was_cut_short(outcome));
  if (!is_worse || again.ending >= ENDING_REPLACED_CLUSTER) {
    rehearsal_outcome_free(&again);
    rehearsal_setup_free(&last);
    return result;
  }
  if (rehearsal->settings->only == run)
    print_format(stdout,
                 "That attempt has no finding, so the run was repeated with these lines:\n%s\n%s",
                 text_get(&last.lines), text_get(&again.tail));
  rehearsal_outcome_free(outcome);
  rehearsal_setup_free(setup);
  *outcome = again;
  *setup = last;
  return result;
}

/* Sets the run up, and runs the command unless that leaves setup->world NULL. Runs may come here
 * side by side, so nothing here may depend on an earlier run with a fault. Returns an exit code, as
 * above. */
static int attempt_run(struct rehearsal *rehearsal, enum rehearsal_run run,
                       struct rehearsal_setup *setup, struct rehearsal_outcome *outcome,
                       uint64_t *nanoseconds) {
  if (!set_run_up(rehearsal, run, setup))
    return complain("out of memory");
  if (setup->world == NULL)
    return EXIT_AS_EXPECTED;
  uint64_t began = uv_hrtime();
  if (rehearsal->settings->only == run && setup->lines.used > 0)
    print_format(stdout, "The run %s adds these lines to the scenario:\n%s\n",
                 rehearsal_run_name(run), text_get(&setup->lines));
  int result = stage_run(rehearsal, run, setup, outcome);
  /* The other endings take real minutes, and would only come again. */
  if (outcome->judge.finding.used == 0 && outcome->ending <= ENDING_WAITS &&
      result == EXIT_AS_EXPECTED)
    result = repeat_with_last(rehearsal, run, setup, outcome);
  *nanoseconds = uv_hrtime() - began;
  return result;
}

/* Runs in a fork, whose `context` is a copy of the rehearsal. */
static void attempt_as_job(void *context, enum rehearsal_run run,
                           struct rehearsal_attempt *attempt) {
  struct rehearsal *rehearsal = context;
  struct rehearsal_setup setup;
  gap_record_clear(&rehearsal->gaps);
  attempt->result = attempt_run(rehearsal, run, &setup, &attempt->outcome, &attempt->nanoseconds);
  attempt->aims_at_last = setup.aims_at_last;
  attempt->gaps = rehearsal->gaps;
  attempt->not_found = rehearsal->not_found;
  rehearsal_setup_free(&setup);
}

/* Leaves the rehearsal and `setup` as attempt_run() has left them in the job. */
static int adopt_attempt(struct rehearsal *rehearsal, enum rehearsal_run run,
                         struct rehearsal_setup *setup, const struct rehearsal_attempt *attempt) {
  rehearsal_add_gaps(&attempt->gaps, &rehearsal->gaps);
  keep_for_summary(rehearsal, &attempt->not_found);
  if (attempt->result != EXIT_AS_EXPECTED)
    return attempt->result;
  bool is_set_up =
      attempt->aims_at_last
          ? rehearsal_set_up_last(setup, run, rehearsal->cluster->world, &rehearsal->healthy.judge)
          : set_run_up(rehearsal, run, setup);
  return is_set_up ? EXIT_AS_EXPECTED : complain("out of memory");
}

/* Gives the verdict, and prints it. Returns an exit code, as above. */
static int judge_run(struct rehearsal *rehearsal, enum rehearsal_run run,
                     struct rehearsal_setup *setup, const struct rehearsal_outcome *outcome,
                     uint64_t nanoseconds) {
  const struct rehearse_settings *settings = rehearsal->settings;
  struct rehearsal_verdict verdict = {.text = &setup->sentence};
  int result = EXIT_AS_EXPECTED;
  rehearsal->printer.has_long_names = rehearsal_is_mover(&rehearsal->healthy.judge);
  rehearsal_describe(settings, outcome, world_view(setup->world, 0), &rehearsal->evidence,
                     &verdict);
  rehearsal->has_passed = rehearsal->has_passed || verdict.grade <= GRADE_NOTE;
  rehearsal->is_adapted = run == REHEARSAL_HEALTHY && adapt_cluster(rehearsal, verdict.grade);
  if (rehearsal->is_adapted)
    return EXIT_AS_EXPECTED;
  explain_storage(rehearsal, run, &verdict);
  if (verdict.grade == GRADE_FINDING && outcome->judge.finds_missing_node &&
      run != REHEARSAL_HEALTHY && run != REHEARSAL_OWN &&
      !rehearsal->healthy.judge.finds_missing_node)
    text_format(verdict.text, "If it tolerates a missing node on purpose, add --skip %s.\n",
                rehearsal_run_name(run));
  if (verdict.grade == GRADE_NOTE && outcome->ending == ENDING_WAITS && outcome->is_repairing)
    text_add(verdict.text, "The storage is still being repaired, so waiting is right.\n");
  if (run != REHEARSAL_HEALTHY && verdict.grade <= GRADE_NOTE && !rehearsal_was_cut_short(outcome))
    result = examine_idle_run(rehearsal, run, outcome, &verdict);
  rehearsal->unanswered += verdict.grade == GRADE_NOTE && outcome->ending == ENDING_ASKS;
  if (verdict.grade <= GRADE_NOTE)
    verdict.lacks_evidence =
        rehearsal_shortfall_note_run(&rehearsal->shortfall, settings, run, outcome);
  bool is_shown = settings->only == REHEARSAL_RUN_COUNT || settings->only == run || verdict.stops;
  if (result != EXIT_AS_EXPECTED || !is_shown) {
    text_clear(&rehearsal->evidence.said.items);
    return result;
  }
  if (settings->only == run && outcome->judge.acts.used > 0)
    print_format(stdout, "The command's acts:\n%s", text_get(&outcome->judge.acts));
  result = record_run(rehearsal, run, &verdict, nanoseconds);
  rehearsal_print_facts(&rehearsal->printer, &outcome->facts);
  if (verdict.stops && settings->only != run && outcome->tail.used > 0)
    print_format(stdout, "The command's output ended with:\n%s", text_get(&outcome->tail));
  return result;
}

static int rehearse_run(struct rehearsal *rehearsal, enum rehearsal_run run) {
  const struct rehearse_settings *settings = rehearsal->settings;
  struct rehearsal_setup setup = {0};
  struct rehearsal_attempt attempt = {0};
  struct rehearsal_outcome *outcome =
      run == REHEARSAL_HEALTHY ? &rehearsal->healthy : &attempt.outcome;
  /* A fault of the user's that cannot be set up must not end as a skipped run beside a pass. */
  bool is_needed = run == REHEARSAL_HEALTHY || (run == REHEARSAL_OWN && has_own_run(settings));
  const struct rehearsal_verdict impossible = {.grade = is_needed ? GRADE_UNJUDGED : GRADE_SKIPPED,
                                               .stops = is_needed,
                                               .text = &setup.sentence};
  int result = rehearsal_jobs_await(&rehearsal->jobs, run, &attempt)
                   ? adopt_attempt(rehearsal, run, &setup, &attempt)
                   : attempt_run(rehearsal, run, &setup, outcome, &attempt.nanoseconds);
  if (result == EXIT_AS_EXPECTED && setup.world == NULL)
    result = record_run(rehearsal, run, &impossible, 0);
  else if (result == EXIT_AS_EXPECTED)
    result = judge_run(rehearsal, run, &setup, outcome, attempt.nanoseconds);
  rehearsal_attempt_free(&attempt);
  rehearsal_setup_free(&setup);
  return result;
}

/* What an attempt on another cluster has met says nothing about this one. */
static int rehearse_healthy_run(struct rehearsal *rehearsal) {
  int result = rehearse_run(rehearsal, REHEARSAL_HEALTHY);
  while (rehearsal->is_adapted) {
    rehearsal->is_adapted = false;
    rehearsal_outcome_free(&rehearsal->healthy);
    rehearsal->healthy = (struct rehearsal_outcome){0};
    string_list_free(&rehearsal->evidence.said);
    rehearsal->evidence = (struct rehearsal_evidence){0};
    string_list_free(&rehearsal->not_found);
    gap_record_clear(&rehearsal->gaps);
    result = rehearse_run(rehearsal, REHEARSAL_HEALTHY);
  }
  return result;
}

static bool is_listed(const struct rehearsal *rehearsal, enum rehearsal_run run) {
  return rehearsal_run_applies(run, &rehearsal->healthy.judge) &&
         (run != REHEARSAL_OWN || rehearsal->settings->faults.used > 0);
}

/* Without a sandbox the runs share real files, so they stay in sequence. */
static void plan_jobs(struct rehearsal *rehearsal) {
  struct rehearsal_jobs jobs = {
      .sandbox = rehearsal->sandbox, .attempt = attempt_as_job, .context = rehearsal};
  size_t count = 0;
  for (enum rehearsal_run run = REHEARSAL_FULL; run < REHEARSAL_RUN_COUNT; run++)
    if (is_listed(rehearsal, run) && reason_to_skip(rehearsal->settings, run) == NULL) {
      jobs.of_run[run].state = REHEARSAL_JOB_WANTED;
      count++;
    }
  jobs.most = option_count_jobs(rehearsal->settings->jobs, count);
  if (rehearsal->sandbox != NULL && count > 1 && jobs.most > 1)
    rehearsal->jobs = jobs;
}

/* --skip accepts that a fault is not tried, but not that there was none to try. */
static bool has_skipped_possible_run(const struct rehearsal *rehearsal) {
  const struct rehearse_settings *settings = rehearsal->settings;
  bool has_skipped = settings->faults.used > 0 && !has_own_run(settings);
  for (enum rehearsal_run run = REHEARSAL_FULL; run < REHEARSAL_OWN && !has_skipped; run++) {
    struct rehearsal_setup setup = {0};
    has_skipped =
        (settings->skipped_runs >> run & 1) != 0 &&
        rehearsal_set_up(&setup, run, rehearsal->cluster->world, &rehearsal->healthy.judge) &&
        setup.world != NULL;
    rehearsal_setup_free(&setup);
  }
  return has_skipped;
}

static bool lacks_fault(const struct rehearsal *rehearsal) {
  enum rehearsal_run only = rehearsal->settings->only;
  return !rehearsal->has_tried_fault && only != REHEARSAL_HEALTHY &&
         (only != REHEARSAL_RUN_COUNT || !has_skipped_possible_run(rehearsal));
}

static void add_counts(const struct rehearsal *rehearsal, struct text *text) {
  if (rehearsal->skipped > 0)
    text_format(text, " %s %s skipped.", wording_count(rehearsal->skipped, "run").text,
                rehearsal->skipped > 1 ? "were" : "was");
  if (rehearsal->unanswered > 0)
    text_format(text, " %s ended at a question.", wording_count(rehearsal->unanswered, "run").text);
}

static void print_findings(const struct rehearsal *rehearsal) {
  struct text text = {0};
  text_format(&text, "%s in %s.", wording_count(rehearsal->findings, "finding").text,
              wording_count(rehearsal->runs, "run").text);
  add_counts(rehearsal, &text);
  text_add(&text, " To see the first finding, with the command's output:\n");
  rehearsal_add_command(rehearsal->settings->line, "--only",
                        rehearsal_run_name(rehearsal->first_finding), &text);
  print_format(stdout, "%s\n", text_get(&text));
  text_free(&text);
}

static void qualify_conclusion(const struct rehearsal *rehearsal, struct text *text) {
  add_counts(rehearsal, text);
  rehearsal_add_unjudged_acts(&rehearsal->evidence, &rehearsal->healthy.facts, text);
  if (rehearsal->evidence.needs_other_computer && !rehearsal->settings->from_outside)
    text_add(text, " It works only from another computer, so add --management-computer.");
}

/* Returns the exit code. */
static int conclude_without_finding(struct rehearsal *rehearsal) {
  const struct rehearse_settings *settings = rehearsal->settings;
  struct rehearsal_shortfall *shortfall = &rehearsal->shortfall;
  struct text text = {0};
  int result = EXIT_AS_EXPECTED;
  shortfall->lacks_fault = lacks_fault(rehearsal);
  if (rehearsal_shortfall_add_reasons(shortfall, settings, &rehearsal->gaps, &text)) {
    qualify_conclusion(rehearsal, &text);
    rehearsal_shortfall_add_remedy(shortfall, settings, &rehearsal->gaps, &text);
    rehearsal->has_advised = true;
    result = report_add(&rehearsal->report, "rehearsal/evidence", SCENARIO_UNUSABLE,
                        text_get(&text), 0, 0)
                 ? EXIT_UNUSABLE
                 : complain("out of memory");
  } else if (settings->only == REHEARSAL_RUN_COUNT) {
    text_format(&text, "No finding in %s.", wording_count(rehearsal->runs, "run").text);
    qualify_conclusion(rehearsal, &text);
  }
  if (text.used > 0)
    print_format(stdout, "%s\n", text_get(&text));
  text_free(&text);
  return result;
}

static int rehearse_runs(struct rehearsal *rehearsal) {
  const struct rehearse_settings *settings = rehearsal->settings;
  bool runs_all = settings->only == REHEARSAL_RUN_COUNT;
  int result = rehearse_healthy_run(rehearsal);
  if (result == EXIT_AS_EXPECTED && runs_all && has_impossible_fault(rehearsal))
    result = rehearse_run(rehearsal, REHEARSAL_OWN);
  if (result == EXIT_AS_EXPECTED && runs_all)
    plan_jobs(rehearsal);
  for (enum rehearsal_run run = REHEARSAL_FULL; run < REHEARSAL_RUN_COUNT; run++)
    if (result == EXIT_AS_EXPECTED &&
        (runs_all ? is_listed(rehearsal, run) : settings->only == run))
      result = rehearse_run(rehearsal, run);
  rehearsal_jobs_end(&rehearsal->jobs);
  if (result == EXIT_AS_EXPECTED && rehearsal->findings == 0)
    result = conclude_without_finding(rehearsal);
  else if (result == EXIT_AS_EXPECTED && runs_all)
    print_findings(rehearsal);
  (void)fflush(stdout);
  return result != EXIT_STOPPED && rehearsal->findings > 0 ? EXIT_DIFFERENCE : result;
}

/* The report must never be greener than the exit code, which this returns. */
static int write_rehearsal_report(struct report *report, const char *path,
                                  const struct text *gap_failures, int result) {
  char error[OUTPUT_ERROR_SIZE] = "out of memory";
  bool has_error = false, ok = !gap_failures->failed;
  for (size_t i = 0; i < report->count; i++)
    has_error = has_error || report->cases[i].end == SCENARIO_UNUSABLE;
  if (gap_failures->used > 0)
    ok = report_add(report, "rehearsal/gaps",
                    result == EXIT_DIFFERENCE ? SCENARIO_DIFFERS : SCENARIO_UNUSABLE,
                    text_get(gap_failures), 0, 0);
  if (result != EXIT_AS_EXPECTED && result != EXIT_DIFFERENCE && !has_error)
    ok = ok && report_add(report, "rehearsal/complete",
                          result == EXIT_STOPPED ? SCENARIO_STOPPED : SCENARIO_UNUSABLE,
                          "The rehearsal could not be completed; its output says why.", 0, 0);
  return ok && report_write_junit(report, path, error) ? result
                                                       : complain("rehearse: --junit: %s", error);
}

static int conclude_rehearsal(struct rehearsal *rehearsal, int result) {
  const struct rehearse_settings *settings = rehearsal->settings;
  struct text gap_failures = {0};
  struct gap_options gaps = settings->gaps;
  gaps.not_found = &rehearsal->not_found;
  gaps.failures = &gap_failures;
  gaps.has_advised = rehearsal->has_advised;
  gap_record_read(&rehearsal->gaps, text_get(&rehearsal->cluster->failed_lines));
  if (result == EXIT_STOPPED)
    (void)complain("rehearse: interrupted");
  else
    result = gap_options_conclude(&gaps, &rehearsal->gaps, result);
  if (settings->junit != NULL)
    result = write_rehearsal_report(&rehearsal->report, settings->junit, &gap_failures, result);
  text_free(&gap_failures);
  return result;
}

static int confine_runs(struct rehearsal *rehearsal) {
  char path[FILE_PATH_SIZE];
  const char *program = rehearsal->command[0];
  (void)fflush(stdout);
  if (rehearsal->settings->confinement.chosen == CONFINEMENT_NONE)
    return EXIT_AS_EXPECTED;
  if (strchr(program, '/') != NULL ? !program_is_executable(program)
                                   : !program_in_path(program, path))
    return complain("rehearse: %s cannot be started: there is no such program", program);
  if (script_sandbox_enter("rehearse"))
    rehearsal->sandbox = script_sandbox_open("rehearse", rehearsal->command);
  return rehearsal->sandbox != NULL ? EXIT_AS_EXPECTED : EXIT_UNUSABLE;
}

int rehearsal_runs_perform(struct rehearse_settings *settings, struct question_cluster *cluster) {
  const struct command_line *line = settings->line;
  struct rehearsal rehearsal = {
      .settings = settings, .cluster = cluster, .report.shows_passed = true};
  struct string_list words = {0};
  if (!rehearsal_worker_begin())
    return complain("rehearse: no further process can be started");
  int result = rehearsed_process_prepare(line->operands + line->before_separator, &words);
  rehearsal.command = string_list_vector(&words);
  if (result == EXIT_AS_EXPECTED)
    result = rehearsal.command != NULL ? confine_runs(&rehearsal) : complain("out of memory");
  if (result == EXIT_AS_EXPECTED)
    result = rehearse_runs(&rehearsal);
  script_sandbox_close(rehearsal.sandbox);
  change_summary_print(&rehearsal.healthy.changes,
                       "a rehearsal keeps nothing, so your files are unchanged:");
  result = conclude_rehearsal(&rehearsal, result);
  free(rehearsal.command);
  string_list_free(&words);
  string_list_free(&rehearsal.not_found);
  string_list_free(&rehearsal.evidence.said);
  rehearsal_outcome_free(&rehearsal.healthy);
  rehearsal_printer_free(&rehearsal.printer);
  gap_record_clear(&rehearsal.gaps);
  report_free(&rehearsal.report);
  return result;
}
#else
int rehearsal_runs_perform(struct rehearse_settings *settings, struct question_cluster *cluster) {
  (void)settings;
  (void)cluster;
  return complain("rehearse: not available on Windows, where a script could reach real hosts");
}
#endif
