#include "sim/training/labs/lab_attempt.h"
#include "sim/requests/world_deeds.h"
#include "sim/requests/world_steps.h"
#include "sim/scenario/commands/check_sentence.h"
#include "sim/scenario/commands/course_check.h"
#include "sim/scenario/commands/impossible_value.h"
#include "sim/scenario/commands/scenario_command.h"
#include "sim/scenario/language/interrupted_line.h"
#include "sim/training/labs/lab_names.h"
#include "sim/training/labs/lab_offers.h"
#include "sim/training/labs/lab_rules.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { ADDED_CHECKS = 2 }; /* about what the lab offers, and about names */

struct parsed_check {
  struct words words;
  struct text sentence;
  bool historic;
  bool ahead; /* a history check whose object the trainee has to create */
};

struct lab_history {
  uint64_t began, steps_before; /* at the task */
  uint64_t validations_before;
  bool has_work;
  bool has_changed; /* by work that the cluster accepted */
  uint64_t changed_at;
  char not_offered[LAB_FOUND_SIZE];       /* the first command that the lab would have refused */
  char exchanged[LAB_NAMES_PROBLEM_SIZE]; /* the first name that went to another object */
  struct course_sight sights[];           /* one for each check; only history checks use theirs */
};

struct lab_attempt {
  struct lab *lab;
  struct lab_help shown;
  struct counted_help counted;
  struct scenario *reader; /* runs the checks; it does not own its world */
  bool following;
  char first_witness[LAB_FOUND_SIZE]; /* at the task */
  size_t count;                       /* of checks */
  struct lab_names names;
  struct parsed_check *parsed;
  struct lab_check *checks;
  struct lab_history *history;
  struct sight_memory arrays; /* of the sights; a copy of the history has them at its end */
};

static size_t sights_end(const struct lab_attempt *attempt) {
  return sizeof(struct lab_history) + attempt->count * sizeof(struct course_sight);
}

static size_t history_size(const struct lab_attempt *attempt) {
  return sights_end(attempt) + attempt->arrays.size;
}

static bool parse_check(struct lab_attempt *attempt, size_t i) {
  struct parsed_check *parsed = &attempt->parsed[i];
  const char *command = attempt->lab->checks.items[i]->text;
  (void)words_begin(command, "check", &parsed->words);
  parsed->historic = is_course_check(&parsed->words);
  check_sentence(&parsed->words, &parsed->sentence);
  attempt->checks[i] = (struct lab_check){.command = command + strspn(command, " \t"),
                                          .sentence = text_get(&parsed->sentence),
                                          .limit = check_is_limit(&parsed->words),
                                          .secret = check_own_sentence(&parsed->words) != NULL};
  return !parsed->sentence.failed;
}

struct lab_attempt *lab_attempt_new(struct lab *lab) {
  static const struct scenario_options options = {.database = NULL};
  struct lab_attempt *attempt = calloc(1, sizeof *attempt);
  if (attempt == NULL) {
    lab_free(lab);
    return NULL;
  }
  attempt->lab = lab;
  attempt->count = lab->checks.count;
  attempt->reader = scenario_new(&options);
  attempt->parsed = calloc(attempt->count + 1, sizeof *attempt->parsed);
  attempt->checks = calloc(attempt->count + ADDED_CHECKS, sizeof *attempt->checks);
  attempt->history = calloc(1, history_size(attempt));
  bool ok = attempt->reader != NULL && attempt->parsed != NULL && attempt->checks != NULL &&
            attempt->history != NULL;
  for (size_t i = 0; ok && i < attempt->count; i++)
    ok = parse_check(attempt, i);
  if (ok)
    return attempt;
  lab_attempt_free(attempt);
  return NULL;
}

void lab_attempt_free(struct lab_attempt *attempt) {
  if (attempt == NULL)
    return;
  if (attempt->reader != NULL)
    attempt->reader->world = NULL;
  scenario_free(attempt->reader);
  for (size_t i = 0; attempt->parsed != NULL && i < attempt->count; i++)
    text_free(&attempt->parsed[i].sentence);
  lab_names_free(&attempt->names);
  free(attempt->parsed);
  free(attempt->checks);
  free(attempt->history);
  free(attempt->arrays.bytes);
  lab_free(attempt->lab);
  free(attempt);
}

const struct lab *lab_attempt_lab(const struct lab_attempt *attempt) {
  return attempt->lab;
}

bool lab_attempt_hides_notes(const struct lab_attempt *attempt) {
  return attempt != NULL && attempt->lab->hides_notes;
}

/* --- following the world --- */

/* Its share or account, if it has one.  The text is valid until the next reading of a property. */
static const char *witness_of(struct scenario *reader) {
  return property_reading_word(&(struct property_reading){
      .scenario = reader, .kind = OBJECT_CLUSTER, .name = "", .property = "Witness"});
}

static const char *failure_of(struct lab_attempt *attempt, size_t i);

static bool begin_check(struct scenario *reader, struct parsed_check *parsed,
                        struct course_sight *sight) {
  parsed->ahead = !course_check_begin(reader, &parsed->words, sight);
  reader->reads_ahead = true;
  bool ok = !parsed->ahead || course_check_begin(reader, &parsed->words, sight);
  reader->reads_ahead = false;
  return ok;
}

static void lay_out_sights(struct lab_attempt *attempt, struct sight_memory *memory) {
  for (size_t i = 0; i < attempt->count; i++)
    if (attempt->parsed[i].historic)
      course_check_lay_out(&attempt->history->sights[i], memory);
}

/* An attempt that begins again keeps its block, because copies of its sights point into it. */
static bool give_sights_arrays(struct lab_attempt *attempt, const struct cluster *cluster) {
  struct sight_memory memory = {.at_task = cluster};
  lay_out_sights(attempt, &memory);
  if (attempt->arrays.bytes == NULL || attempt->arrays.size != memory.size) {
    free(attempt->arrays.bytes);
    attempt->arrays = (struct sight_memory){.bytes = malloc(memory.size + 1)};
  }
  if (attempt->arrays.bytes == NULL)
    return false;
  attempt->arrays = (struct sight_memory){.at_task = cluster,
                                          .bytes = memset(attempt->arrays.bytes, 0, memory.size)};
  lay_out_sights(attempt, &attempt->arrays);
  return true;
}

/* A lab of 0.2.0 cannot have `permit faults`, so it keeps its grades, also if its task is to rename
 * or replace an object. */
static bool note_names(struct lab_attempt *attempt, const struct cluster *cluster) {
  lab_names_free(&attempt->names);
  attempt->history->exchanged[0] = '\0';
  if (attempt->lab->faults.count == 0 || lab_has_permit(attempt->lab, "names"))
    return true;
  for (size_t i = 0; i < attempt->count; i++)
    if (!lab_names_add(&attempt->names, cluster, &attempt->parsed[i].words))
      return false;
  return true;
}

bool lab_attempt_begin(struct lab_attempt *attempt, struct world *world,
                       char error[LAB_ERROR_SIZE]) {
  struct scenario *reader = attempt->reader;
  attempt->following = false;
  if (world == NULL) {
    snprintf(error, LAB_ERROR_SIZE, "%s: the lab defines no hosts before its task",
             attempt->lab->path);
    return false;
  }
  lab_attempt_follow(attempt, world);
  reader->file = &attempt->lab->file;
  reader->accepts_any_value = true; /* see lab_attempt_warnings() */
  reader->level = world_cluster(world)->level;
  attempt->history->began = world_now(world);
  attempt->history->not_offered[0] = '\0';
  snprintf(attempt->first_witness, sizeof attempt->first_witness, "%s", witness_of(reader));
  attempt->history->steps_before = world_record_count(world);
  attempt->history->validations_before = world_validation_count(world);
  attempt->history->has_work = attempt->history->has_changed = false;
  for (size_t i = 0; i < attempt->count; i++)
    if (attempt->parsed[i].historic &&
        !begin_check(reader, &attempt->parsed[i], &attempt->history->sights[i])) {
      lab_error_at(attempt->lab, attempt->lab->checks.items[i], reader->error, error);
      return false;
    }
  if (!give_sights_arrays(attempt, world_view(world, 0)) ||
      !note_names(attempt, world_view(world, 0))) {
    snprintf(error, LAB_ERROR_SIZE, "out of memory");
    return false;
  }
  attempt->following = true;
  lab_attempt_observe(attempt);
  for (size_t i = 0; i < attempt->count; i++)
    attempt->checks[i].condition = !attempt->checks[i].limit && failure_of(attempt, i)[0] == '\0';
  return true;
}

void lab_attempt_warnings(struct lab_attempt *attempt, struct text *lines) {
  char warning[LAB_ERROR_SIZE];
  for (size_t i = 0; i < attempt->count; i++) {
    if (impossible_value_is_absent(attempt->reader, &attempt->parsed[i].words))
      continue;
    lab_error_at(attempt->lab, attempt->lab->checks.items[i], attempt->reader->error, warning);
    text_format(lines, "wsfcsim: warning: %s\n", warning);
  }
}

void lab_attempt_suspend(struct lab_attempt *attempt) {
  attempt->following = false;
}

static struct course_watch watch_of(struct lab_attempt *attempt, size_t i) {
  return attempt->parsed[i].historic ? course_check_watch(&attempt->history->sights[i])
                                     : (struct course_watch){.context = NULL};
}

static void note_trainee_change(struct lab_attempt *attempt) {
  attempt->history->has_changed = true;
  attempt->history->changed_at = world_now(attempt->reader->world);
}

void lab_attempt_observe(struct lab_attempt *attempt) {
  struct heard_step step;
  if (attempt->following && world_heard_step(attempt->reader->world, &step) && step.is_request) {
    attempt->history->has_work = true;
    if (heard_step_is_change(&step))
      note_trainee_change(attempt);
    /* An exchange counts even if it is reversed, because history checks have watched the wrong
     * object meanwhile. */
    if (attempt->history->exchanged[0] == '\0')
      (void)lab_names_are_exchanged(&attempt->names, step.cluster, attempt->history->exchanged);
  }
  for (size_t i = 0; attempt->following && i < attempt->count; i++) {
    struct course_watch watch = watch_of(attempt, i);
    if (watch.on_step != NULL)
      watch.on_step(watch.context, attempt->reader);
  }
}

static void observe_record(void *attempt, const struct record *record) {
  (void)record;
  lab_attempt_observe(attempt);
}

struct world_watcher lab_attempt_watcher(struct lab_attempt *attempt) {
  return (struct world_watcher){.context = attempt, .on_record = observe_record};
}

void lab_attempt_hear(struct lab_attempt *attempt, const char *line) {
  char error[LAB_ERROR_SIZE];
  struct words words;
  if (!attempt->following || !lab_line_is_work(line))
    return;
  if (words_begin(line, "fault", &words)) /* one that is to come later is no step yet */
    note_trainee_change(attempt);
  if (scenario_line_effect(line) == LINE_CHANGES)
    attempt->history->has_work = true;
  /* The witness is judged by its present share or account, because it can be replaced. */
  if (attempt->history->not_offered[0] == '\0' && !lab_offers(attempt->lab, line, true, error))
    snprintf(attempt->history->not_offered, LAB_FOUND_SIZE, "%s", line);
  for (size_t i = 0; i < attempt->count; i++) {
    struct course_watch watch = watch_of(attempt, i);
    if (watch.on_command != NULL)
      watch.on_command(watch.context, scenario_line_command(line));
  }
}

struct lab_history *lab_attempt_remember(const struct lab_attempt *attempt) {
  struct lab_history *history = malloc(history_size(attempt));
  if (history != NULL)
    lab_attempt_remember_in(attempt, history);
  return history;
}

void lab_attempt_remember_in(const struct lab_attempt *attempt, struct lab_history *history) {
  memcpy(history, attempt->history, sights_end(attempt));
  memcpy((char *)history + sights_end(attempt), attempt->arrays.bytes, attempt->arrays.size);
}

void lab_attempt_recall(struct lab_attempt *attempt, const struct lab_history *history) {
  memcpy(attempt->history, history, sights_end(attempt));
  memcpy(attempt->arrays.bytes, (const char *)history + sights_end(attempt), attempt->arrays.size);
  attempt->following = true;
}

static void remember_at_checkpoint(void *attempt, void *history) {
  lab_attempt_remember_in(attempt, history);
}

static void recall_from_checkpoint(void *attempt, const void *history) {
  lab_attempt_recall(attempt, history);
}

static void hear_again(void *attempt, const char *line) {
  lab_attempt_hear(attempt, line);
}

struct world_companion lab_attempt_companion(struct lab_attempt *attempt) {
  return (struct world_companion){.context = attempt,
                                  .size = history_size(attempt),
                                  .remember = remember_at_checkpoint,
                                  .recall = recall_from_checkpoint,
                                  .on_note = hear_again};
}

uint64_t lab_attempt_steps(const struct lab_attempt *attempt) {
  return attempt->following
             ? world_record_count(attempt->reader->world) - attempt->history->steps_before
             : 0;
}

bool lab_attempt_has_changed(const struct lab_attempt *attempt, uint64_t *changed_at) {
  *changed_at = attempt->history->changed_at;
  return attempt->history->has_changed;
}

struct world *lab_attempt_world(const struct lab_attempt *attempt) {
  return attempt->reader->world;
}

void lab_attempt_follow(struct lab_attempt *attempt, struct world *world) {
  attempt->reader->world = world;
  attempt->reader->backend = sim_backend_again(world);
}

/* --- help --- */

struct lab_help lab_attempt_shown_help(const struct lab_attempt *attempt) {
  return attempt->shown;
}

void lab_attempt_show_help(struct lab_attempt *attempt, struct lab_help help) {
  attempt->shown = help;
  if (help.hints > attempt->lab->hints.count)
    attempt->shown.hints = attempt->lab->hints.count;
}

struct counted_help lab_attempt_counted_help(const struct lab_attempt *attempt) {
  return attempt->counted;
}

void lab_attempt_count_help(struct lab_attempt *attempt, struct lab_help help) {
  (void)lab_attempt_grade(attempt); /* nobody may have asked since the lab was solved */
  attempt->counted = counted_help_join(attempt->counted, (struct counted_help){.help = help});
}

void lab_attempt_count_earlier_help(struct lab_attempt *attempt, struct counted_help earlier) {
  attempt->counted = counted_help_join(earlier, attempt->counted);
}

/* --- the grade --- */

/* Returns why the check is not met, or "". The handler is called directly, because running a line
 * would disturb a command that is waiting. */
static const char *failure_of(struct lab_attempt *attempt, size_t i) {
  static const char prefix[] = "check failed: ";
  struct scenario *reader = attempt->reader;
  if (!attempt->following)
    return "the lab has not begun";
  uint64_t now = world_now(reader->world);
  text_clear(&reader->output);
  struct course_sight unused;
  if (attempt->parsed[i].ahead && !course_check_begin(reader, &attempt->parsed[i].words, &unused))
    return reader->error; /* else `never` would be met by a misspelt name */
  struct course_watch watch = watch_of(attempt, i);
  if (watch.on_report != NULL)
    watch.on_report(watch.context, reader);
  if (attempt->parsed[i].historic)
    (void)course_check_end(&attempt->history->sights[i], reader->world,
                           now - attempt->history->began, &reader->output);
  else if (!command_check(reader, &attempt->parsed[i].words))
    return reader->error;
  if (reader->output.failed) {
    text_free(&reader->output);
    return "out of memory";
  }
  const char *output = text_get(&reader->output);
  return output + (strncmp(output, prefix, strlen(prefix)) == 0 ? strlen(prefix) : 0);
}

static uint64_t time_left(const struct lab_attempt *attempt, size_t i) {
  if (!attempt->following || !attempt->parsed[i].historic)
    return 0;
  uint64_t due = course_check_due(&attempt->history->sights[i]);
  uint64_t now = world_now(attempt->reader->world);
  return due != UINT64_MAX && due > now ? due - now : 0;
}

uint64_t lab_attempt_next_due(const struct lab_attempt *attempt) {
  uint64_t next = UINT64_MAX;
  for (size_t i = 0; attempt != NULL && i < attempt->count; i++)
    if (time_left(attempt, i) > 0 && course_check_due(&attempt->history->sights[i]) < next)
      next = course_check_due(&attempt->history->sights[i]);
  return next;
}

struct counting {
  struct lab_attempt *attempt;
  uint64_t due, steps;
};

static bool has_stopped_counting(const struct world *world, void *context) {
  const struct counting *counting = context;
  (void)world;
  return lab_attempt_next_due(counting->attempt) != counting->due ||
         lab_attempt_steps(counting->attempt) >= counting->steps;
}

/* A goal whose value comes and goes could count for ever, so each gets one more turn at most. */
void lab_attempt_finish_counting(struct lab_attempt *attempt, uint64_t steps) {
  for (size_t turn = 0; turn < 2 * attempt->count; turn++) {
    struct counting counting = {attempt, lab_attempt_next_due(attempt), steps};
    if (counting.due > WORLD_TIME_MAX)
      return;
    (void)world_run(attempt->reader->world, counting.due, has_stopped_counting, &counting);
  }
}

/* Not every command can be refused: a plain shell refuses none, and ClusAPI calls have no text.
 * Returns NULL if the trainee has kept to what the lab offers. */
static const char *what_is_not_offered(const struct lab_attempt *attempt) {
  if (!attempt->following)
    return NULL;
  if (attempt->history->not_offered[0] != '\0')
    return attempt->history->not_offered;
  const char *witness = witness_of(attempt->reader);
  const struct cluster *cluster = world_view(attempt->reader->world, 0);
  if (cluster->witness == CLUSTER_NONE || strcmp(witness, attempt->first_witness) == 0)
    return NULL;
  enum resource_type type = cluster_resource(cluster, cluster->witness)->type;
  bool is_offered = type == TYPE_CLOUD_WITNESS ? lab_offers_account(attempt->lab, witness)
                                               : type != TYPE_FILE_SHARE_WITNESS ||
                                                     lab_offers_share(attempt->lab, witness);
  return is_offered ? NULL : witness;
}

static void add_unmet(struct lab_attempt *attempt, struct lab_grade *grade, struct lab_check check,
                      const char *found) {
  snprintf(check.found, sizeof check.found, "%s", found);
  attempt->checks[grade->count++] = check;
}

static void grade_names(struct lab_attempt *attempt, struct lab_grade *grade) {
  char lost[LAB_NAMES_PROBLEM_SIZE];
  const char *exchanged = attempt->history->exchanged;
  struct lab_check check = {.command = "permit names",
                            .sentence = "The objects of the task keep their names",
                            .limit = exchanged[0] != '\0',
                            .condition = exchanged[0] == '\0'};
  if (check.limit)
    add_unmet(attempt, grade, check, exchanged);
  else if (lab_names_are_lost(&attempt->names, world_view(attempt->reader->world, 0), lost))
    add_unmet(attempt, grade, check, lost);
}

/* What the cluster reaches by itself is no achievement, unless the lab asks for nothing else. */
static struct lab_score score_of(const struct lab_attempt *attempt, const struct lab_grade *grade) {
  const struct lab_history *history = attempt->history;
  struct lab_score score = {
      .has_work = grade->solved || history->has_work ||
                  (attempt->following &&
                   world_validation_count(attempt->reader->world) != history->validations_before)};
  for (const struct lab_check *check = grade->checks; check < grade->checks + grade->count;
       check++) {
    bool is_goal = !check->limit && !check->condition;
    score.goals += is_goal;
    score.reached += is_goal && check->met && score.has_work;
    score.broken_limits += check->limit && !check->met;
    score.unmet_conditions += check->condition && !check->met;
  }
  return score;
}

static struct lab_grade grade_of(struct lab_attempt *attempt, bool rounds_times) {
  struct lab_grade grade = {.checks = attempt->checks, .count = attempt->count};
  for (size_t i = 0; i < attempt->count; i++) {
    struct lab_check *check = &attempt->checks[i];
    attempt->history->sights[i].rounds_times = rounds_times;
    const char *failure = failure_of(attempt, i);
    check->met = failure[0] == '\0';
    snprintf(check->found, sizeof check->found, "%.*s",
             check->secret ? 0 : (int)strcspn(failure, "\n"), failure);
    check->left = time_left(attempt, i);
    grade.met += check->met;
  }
  const char *not_offered = what_is_not_offered(attempt);
  if (not_offered != NULL)
    add_unmet(
        attempt, &grade,
        (struct lab_check){
            .command = "permit faults and shares",
            .sentence =
                attempt->lab->accounts.count > 0
                    ? "Only the faults, shares and storage accounts that this lab offers are used"
                    : "Only the faults and shares that this lab offers are used",
            .limit = true},
        not_offered);
  if (attempt->following)
    grade_names(attempt, &grade);
  grade.solved = attempt->following && !attempt->lab->is_exam && grade.met == grade.count;
  grade.score = score_of(attempt, &grade);
  attempt->counted.is_final = attempt->counted.is_final || grade.solved;
  return grade;
}

struct lab_grade lab_attempt_grade(struct lab_attempt *attempt) {
  return grade_of(attempt, true);
}

struct lab_grade lab_attempt_grade_exactly(struct lab_attempt *attempt) {
  return grade_of(attempt, false);
}
