/* Every lab of the course is described, accepts its right answers and rejects the wrong ones.
 * docs/development/extending.md describes the files of answers in tests/labs. */
#define _POSIX_C_SOURCE 200809L /* for uv.h */
#include "sim/requests/world.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/commands/scenario_command.h"
#include "sim/scenario/language/quantity.h"
#include "sim/scenario/language/words.h"
#include "sim/training/labs/lab_session.h"
#include "tests/support/test.h"
#include "tests/support/unrestricted_lab.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

#define LABS    WSFCSIM_SOURCE "/scenarios/labs"
#define ANSWERS WSFCSIM_SOURCE "/tests/labs"

enum { LINES_MAX = 256, PATH_ROOM = 1024, TITLE_MAX = 60, SECOND = 1000000 };

/* --- files --- */

struct lines {
  struct text text;
  const char *line[LINES_MAX];
  size_t count;
};

static void read_text(const char *path, struct text *text) {
  char piece[4096];
  FILE *file = fopen(path, "r");
  cr_assert_not_null(file, "%s is missing", path);
  for (size_t size; (size = fread(piece, 1, sizeof piece, file)) > 0;)
    text_add_n(text, piece, size);
  fclose(file);
}

/* Leaves out comments. */
static void read_lines(const char *path, struct lines *lines) {
  *lines = (struct lines){.count = 0};
  read_text(path, &lines->text);
  for (char *line = lines->text.bytes; line != NULL && *line != '\0';) {
    char *end = line + strcspn(line, "\n");
    cr_assert(*end == '\n' && lines->count < LINES_MAX, "%s: too long, or no last line end", path);
    *end = '\0';
    if (*line != '#')
      lines->line[lines->count++] = line;
    line = end + 1;
  }
}

static struct lines course;

static void read_course(void) {
  read_lines(LABS "/course.txt", &course);
  cr_assert_gt(course.count, 0);
}

static void free_course(void) {
  text_free(&course.text);
}

TestSuite(course, .init = read_course, .fini = free_course);

static struct lab *read_lab(const char *name) {
  char path[PATH_ROOM], error[LAB_ERROR_SIZE];
  snprintf(path, sizeof path, LABS "/%s.scn", name);
  struct lab *lab = lab_read(path, error);
  cr_assert_not_null(lab, "%s", error);
  return lab;
}

/* --- the course --- */

static void expect_files_in_course(const char *folder, const char *extension) {
  uv_fs_t request;
  uv_dirent_t entry;
  cr_assert_gt(uv_fs_scandir(NULL, &request, folder, 0, NULL), 0);
  while (uv_fs_scandir_next(&request, &entry) == 0) {
    size_t length = strcspn(entry.name, "."), listed = 0;
    if (strcmp(entry.name + length, extension) != 0)
      continue;
    for (size_t i = 0; i < course.count; i++)
      listed += strlen(course.line[i]) == length && memcmp(course.line[i], entry.name, length) == 0;
    cr_expect_eq(listed, 1, "%s/%s must be listed once in course.txt", folder, entry.name);
  }
  uv_fs_req_cleanup(&request);
}

Test(course, lists_every_lab_once) {
  expect_files_in_course(LABS, ".scn");
  expect_files_in_course(ANSWERS, ".txt");
}

static bool has_command(const struct lab *lab, const char *word) {
  struct words words;
  for (size_t i = 0; i < lab->file.count; i++)
    if (words_begin(lab->file.commands[i].text, word, &words))
      return true;
  return false;
}

Test(course, every_lab_is_described) {
  static const char *const required[] = {"title", "module",      "difficulty", "minutes",
                                         "hint",  "explanation", "link",       "check"};
  for (size_t i = 0; i < course.count; i++) {
    struct lab *lab = read_lab(course.line[i]);
    for (size_t r = 0; r < sizeof required / sizeof required[0]; r++)
      cr_expect(has_command(lab, required[r]), "%s has no %s", lab->name, required[r]);
    cr_expect(lab->faults.count > 0 && lab->shares.count > 0 && lab->accounts.count > 0,
              "%s needs permit faults, permit shares and permit accounts", lab->name);
    cr_expect_leq(strlen(lab->title), TITLE_MAX, "%s: the title is too long", lab->name);
    lab_free(lab);
  }
}

/* The text of docs/generated/labs.md. */
static void write_list(struct text *page) {
  char heading[PATH_ROOM] = "";
  text_add(page, "# The course\n\nMade by `course_test` from `scenarios/labs`. "
                 "[Training labs](../training/labs.md) explains how to start one.\n");
  for (size_t i = 0; i < course.count; i++) {
    struct lab *lab = read_lab(course.line[i]);
    char its[PATH_ROOM];
    cr_assert(lab->module != NULL && lab->difficulty != NULL, "%s is not described", lab->name);
    snprintf(its, sizeof its, "\n## %s\n", lab->module);
    if (strcmp(its, heading) != 0) {
      cr_expect_null(strstr(text_get(page), its), "%s is apart from its module", lab->name);
      text_format(page, "%s\n| lab | name | difficulty | minutes |\n|---|---|---|--:|\n", its);
      memcpy(heading, its, sizeof heading);
    }
    text_format(page, "| %s | [%s](../../scenarios/labs/%s.scn) | %s | %u |\n", lab->title,
                lab->name, lab->name, lab->difficulty, (unsigned)lab->minutes);
    lab_free(lab);
  }
}

Test(course, the_manual_lists_it) {
  struct text page = {0}, committed = {0};
  write_list(&page);
  FILE *file = fopen(WSFCSIM_WORK "/labs.md", "w");
  cr_assert_not_null(file);
  fputs(text_get(&page), file);
  cr_assert_eq(fclose(file), 0);
  read_text(WSFCSIM_SOURCE "/docs/generated/labs.md", &committed);
  cr_expect(strcmp(text_get(&page), text_get(&committed)) == 0,
            "docs/generated/labs.md is out of date; tools/renew writes it again");
  text_free(&page);
  text_free(&committed);
}

/* --- a trainee --- */

struct trainee {
  struct session *session;
  struct lab_session *started;
  const struct lab *lab;
  bool was_solved; /* after any command so far */
};

typedef struct lab_session *lab_starter(struct session *session, struct lab *lab, char *error);

static struct trainee start_with(lab_starter *starter, const char *name) {
  static const struct scenario_options options = {.database = NULL};
  char error[LAB_ERROR_SIZE];
  struct trainee trainee = {.session = session_open(&options, error, sizeof error)};
  cr_assert_not_null(trainee.session, "%s", error);
  trainee.started = starter(trainee.session, read_lab(name), error);
  cr_assert_not_null(trainee.started, "%s", error);
  trainee.lab = lab_attempt_lab(lab_session_attempt(trainee.started));
  return trainee;
}

static struct trainee start(const char *name) {
  return start_with(lab_session_start, name);
}

static void leave(struct trainee *trainee) {
  lab_session_end(trainee->started);
  session_close(trainee->session);
}

static struct lab_grade grade(const struct trainee *trainee) {
  return lab_attempt_grade(lab_session_attempt(trainee->started));
}

static void type(struct trainee *trainee, const char *line) {
  struct session_answer answer = session_run(trainee->session, line, false);
  cr_expect(answer.ok, "%s: %s: %s", trainee->lab->name, line, answer.error);
  trainee->was_solved = trainee->was_solved || grade(trainee).solved;
}

/* The page grades while time passes, so `advance` is graded in steps. They grow, because most
 * happens just after a command. */
static void type_and_watch(struct trainee *trainee, const char *line) {
  struct words words;
  uint64_t duration = 0;
  if (!words_begin(line, "advance", &words) || words.count != 2 ||
      !quantity_parse(words.word[1].text, QUANTITY_DURATION, &duration)) {
    type(trainee, line);
    return;
  }
  for (uint64_t passed = 0, step; passed < duration; passed += step) {
    char advance[64];
    step = SECOND + passed / 8 < duration - passed ? SECOND + passed / 8 : duration - passed;
    snprintf(advance, sizeof advance, "advance %lluus", (unsigned long long)step);
    type(trainee, advance);
  }
}

static void expect_solved(const struct trainee *trainee, const char *by) {
  struct lab_grade result = grade(trainee);
  for (size_t i = 0; i < result.count; i++)
    cr_expect(result.checks[i].met, "%s, %s: not met: %s (%s)", trainee->lab->name, by,
              result.checks[i].command, result.checks[i].found);
}

/* `pause` precedes every command, unless it is NULL. */
static void try_solutions(const char *pause) {
  for (size_t i = 0; i < course.count; i++) {
    struct trainee trainee = start(course.line[i]);
    for (size_t line = 0; line < trainee.lab->solution.count; line++) {
      if (pause != NULL)
        type(&trainee, pause);
      type(&trainee, trainee.lab->solution.items[line]->text);
    }
    expect_solved(&trainee, "its solution");
    leave(&trainee);
  }
}

Test(course, every_solution_solves_its_lab) {
  try_solutions(NULL);
}

/* In the page and on a server, time passes while the trainee thinks. */
Test(course, every_solution_leaves_time_to_think) {
  try_solutions("advance 45s");
}

Test(course, no_lab_solves_itself) {
  for (size_t i = 0; i < course.count; i++) {
    struct trainee trainee = start(course.line[i]);
    trainee.was_solved = grade(&trainee).solved;
    type_and_watch(&trainee, "advance 8h");
    cr_expect_not(trainee.was_solved, "%s is solved by waiting", course.line[i]);
    struct lab_score score = grade(&trainee).score;
    cr_expect(!score.has_work && score.reached == 0 && score.goals > 0, "%s rewards waiting",
              course.line[i]);
    leave(&trainee);
  }
}

/* --- commands in tasks and hints --- */

/* The cluster may refuse a command out of its context, but must know its words and objects. */
static void type_suggestion(struct trainee *trainee, const char *line) {
  struct session_answer answer = session_run(trainee->session, line, false);
  const char *said = answer.ok ? answer.output : answer.error;
  cr_expect(answer.ok && (!answer.refused || strstr(said, "_NOT_FOUND") == NULL), "%s: %s: %s",
            trainee->lab->name, line, said);
  type(trainee, "advance 1min");
}

/* Types what stands between backticks, and returns the number of commands. */
static size_t type_quoted(struct trainee *trainee, const struct lab_texts *texts) {
  size_t typed = 0;
  for (size_t i = 0; i < texts->count; i++) {
    for (const char *open = strchr(texts->items[i], '`'); open != NULL; typed++) {
      char line[WORDS_TEXT_MAX];
      const char *close = strchr(open + 1, '`');
      cr_assert_not_null(close, "%s: a backtick is not closed", trainee->lab->name);
      snprintf(line, sizeof line, "%.*s", (int)(close - open - 1), open + 1);
      type_suggestion(trainee, line);
      open = strchr(close + 1, '`');
    }
  }
  return typed;
}

Test(course, commands_in_tasks_and_hints_run_as_printed) {
  for (size_t i = 0; i < course.count; i++) {
    struct trainee trainee = start(course.line[i]);
    (void)type_quoted(&trainee, &trainee.lab->tasks);
    leave(&trainee);
    trainee = start(course.line[i]);
    cr_expect_gt(type_quoted(&trainee, &trainee.lab->hints), 0, "%s: no hint has a command",
                 course.line[i]);
    leave(&trainee);
  }
}

/* --- other answers --- */

static bool starts_with(const char *text, const char *beginning) {
  return strncmp(text, beginning, strlen(beginning)) == 0;
}

static bool names_check(const char *wrong, const struct lab_check *check) {
  size_t skipped = starts_with(check->command, "check ") ? strlen("check ") : 0;
  return starts_with(check->command + skipped, wrong + strlen("wrong "));
}

/* The checks that fail are exactly those that the `wrong` lines name. */
static void expect_rejected(const struct trainee *trainee, const char *const *wrong, size_t count,
                            const char *by) {
  struct lab_grade result = grade(trainee);
  const char *name = trainee->lab->name;
  cr_expect_not(trainee->was_solved, "%s, %s: the lab was solved for a while", name, by);
  for (size_t c = 0; c < result.count; c++) {
    bool expected = result.checks[c].met;
    for (size_t w = 0; w < count; w++)
      expected = expected || names_check(wrong[w], &result.checks[c]);
    cr_expect(expected, "%s, %s: also not met: %s (%s)", name, by, result.checks[c].command,
              result.checks[c].found);
  }
  for (size_t w = 0; w < count; w++) {
    bool failed = false;
    for (size_t c = 0; c < result.count; c++)
      failed = failed || (!result.checks[c].met && names_check(wrong[w], &result.checks[c]));
    cr_expect(failed, "%s, %s: no check fails for '%s'", name, by, wrong[w]);
  }
}

static bool lists_variants(const char *line) {
  return starts_with(line, "also right ");
}

/* Returns whether it is a wrong answer. */
static bool try_answer(const char *name, const char *const *line, size_t count, size_t number) {
  char by[32];
  size_t wrong = 0;
  snprintf(by, sizeof by, "answer %u", (unsigned)number);
  while (wrong < count && starts_with(line[wrong], "wrong "))
    wrong++;
  cr_assert(wrong > 0 || strcmp(line[0], "right") == 0, "%s, %s: expected right or wrong", name,
            by);
  /* The library refuses no fault and no share, so there the grade has to. */
  struct trainee trainee = start_with(wrong > 0 ? unrestricted_lab_start : lab_session_start, name);
  for (size_t i = wrong > 0 ? wrong : 1; i < count; i++)
    (wrong > 0 ? type_and_watch : type)(&trainee, line[i]);
  if (wrong > 0)
    expect_rejected(&trainee, line, wrong, by);
  else
    expect_solved(&trainee, by);
  leave(&trainee);
  return wrong > 0;
}

Test(course, right_answers_are_accepted_and_shortcuts_are_not) {
  for (size_t i = 0; i < course.count; i++) {
    char path[PATH_ROOM];
    struct lines answers;
    size_t number = 0, shortcuts = 0;
    snprintf(path, sizeof path, ANSWERS "/%s.txt", course.line[i]);
    read_lines(path, &answers);
    for (size_t first = 0, end = 0; first < answers.count; first = ++end) {
      while (end < answers.count && answers.line[end][0] != '\0')
        end++;
      if (end > first && !lists_variants(answers.line[first]))
        shortcuts += try_answer(course.line[i], &answers.line[first], end - first, ++number);
    }
    cr_expect_gt(shortcuts, 0, "%s has no wrong answer", path);
    text_free(&answers.text);
  }
}

/* --- what no lab may accept --- */

/* Returns whether a command was replaced.  The commands may be refused or invalid then. */
static bool shut_down_instead(const char *name, const char *const *line, size_t count) {
  struct trainee trainee = start(name);
  bool is_changed = false;
  for (size_t i = 0; i < count; i++) {
    char node[64], command[WORDS_TEXT_MAX];
    bool stops = sscanf(line[i], "Stop-ClusterNode %63s", node) == 1;
    /* A shutdown does not ask whether the cluster keeps its quorum. */
    snprintf(command, sizeof command, stops ? "Stop-Computer %s -Force" : "%s",
             stops ? node : line[i]);
    is_changed = is_changed || stops;
    (void)session_run(trainee.session, command, false);
    if (is_changed && grade(&trainee).solved) {
      type(&trainee, "advance 10min");
      expect_solved(&trainee, "ten minutes after it was solved with Stop-Computer");
      (void)session_undo(trainee.session);
    }
  }
  leave(&trainee);
  return is_changed;
}

Test(course, a_lab_that_a_shutdown_solves_stays_solved) {
  size_t tried = 0;
  for (size_t i = 0; i < course.count; i++) {
    char path[PATH_ROOM];
    struct lines lines = {.count = 0};
    struct lab *lab = read_lab(course.line[i]);
    for (; lines.count < lab->solution.count; lines.count++)
      lines.line[lines.count] = lab->solution.items[lines.count]->text;
    tried += shut_down_instead(course.line[i], lines.line, lines.count);
    lab_free(lab);
    snprintf(path, sizeof path, ANSWERS "/%s.txt", course.line[i]);
    read_lines(path, &lines);
    for (size_t first = 0, end = 0; first < lines.count; first = ++end) {
      bool stops = false;
      for (; end < lines.count && lines.line[end][0] != '\0'; end++)
        stops = stops || starts_with(lines.line[end], "Stop-ClusterNode ");
      tried += stops && shut_down_instead(course.line[i], &lines.line[first], end - first);
    }
    text_free(&lines.text);
  }
  cr_expect_gt(tried, 0);
}

static bool limits_downtime_of(const struct trainee *trainee, const char *vm) {
  struct lab_grade result = grade(trainee);
  struct words words;
  for (size_t i = 0; i < result.count; i++)
    if (words_begin(result.checks[i].command, "check", &words) && words_is(&words, 1, "downtime") &&
        name_pattern_matches(words.word[2].text, vm))
      return true;
  return false;
}

Test(course, saving_a_vm_whose_downtime_is_limited_breaks_a_limit) {
  size_t tried = 0;
  for (size_t i = 0; i < course.count; i++) {
    struct trainee trainee = start(course.line[i]);
    for (size_t line = 0; line < trainee.lab->solution.count; line++)
      type(&trainee, trainee.lab->solution.items[line]->text);
    for (uint32_t k = 0; k < world_cluster(session_world(trainee.session))->count[OBJECT_VM]; k++) {
      const struct cluster *cluster = world_view_of_machine(session_world(trainee.session), k);
      char vm[NAME_BYTES_MAX], save[2 * NAME_BYTES_MAX], start_again[2 * NAME_BYTES_MAX];
      snprintf(vm, sizeof vm, "%s", cluster_name(cluster, OBJECT_VM, k));
      if (cluster_vm(cluster, k)->state != VM_ENABLED || !limits_downtime_of(&trainee, vm))
        continue;
      snprintf(save, sizeof save, "Save-VM %s", vm);
      snprintf(start_again, sizeof start_again, "Start-VM %s", vm);
      const char *const lines[] = {save, "await settled within 1h", start_again, "advance 1min"};
      for (size_t line = 0; line < sizeof lines / sizeof lines[0]; line++)
        type(&trainee, lines[line]);
      cr_expect_not(grade(&trainee).solved, "%s accepts %s", course.line[i], save);
      for (size_t line = 0; line < sizeof lines / sizeof lines[0]; line++)
        (void)session_undo(trainee.session);
      expect_solved(&trainee, "undo");
      tried++;
    }
    leave(&trainee);
  }
  cr_expect_gt(tried, 0);
}

/* --- variants of the solution --- */

/* The commands of a solution that do something or let time pass, in the order in which they run. */
struct variant {
  const char *command[LINES_MAX];
  size_t count;
};

struct outcome {
  bool was_solved;
  struct text state; /* the commands that were refused, and what is where in the end */
};

struct attack {
  const char *name;
  struct variant solution;
  struct outcome of_solution;
  bool demands_order;
  struct lines answers;
  bool is_confirmed[LINES_MAX]; /* for each line of the answers */
  size_t tried, accepted;
};

static bool is_wait(const char *command) {
  return scenario_line_effect(command) == LINE_SLEEPS;
}

/* Leaves out what only reads or is refused, and the last waits, which every variant gets anyway. */
static void find_commands(struct trainee *trainee, struct variant *solution) {
  for (size_t i = 0; i < trainee->lab->solution.count; i++) {
    const char *command = trainee->lab->solution.items[i]->text;
    bool acts = scenario_line_effect(command) != LINE_READS || starts_with(command, "Test-Cluster");
    if (!session_run(trainee->session, command, false).refused && acts)
      solution->command[solution->count++] = command;
  }
  while (solution->count > 0 && is_wait(solution->command[solution->count - 1]))
    solution->count--;
}

static void describe_cluster(const struct cluster *cluster, struct text *state) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_NODE]; i++)
    text_format(state, "node %d\n", (int)cluster_node(cluster, i)->state);
  for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP]; i++)
    text_format(state, "group %d on %u\n", (int)cluster_group(cluster, i)->state,
                (unsigned)cluster_group(cluster, i)->owner);
  for (uint32_t i = 0; i < cluster->count[OBJECT_RESOURCE]; i++)
    text_format(state, "resource %d\n", (int)cluster_resource(cluster, i)->state);
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++)
    text_format(state, "vm %d\n", (int)cluster_vm(cluster, i)->state);
}

/* A command may be invalid in its new place, for example if its object does not exist yet. */
static struct outcome play(const char *name, const struct variant *variant) {
  struct trainee trainee = start(name);
  struct outcome outcome = {.was_solved = false};
  for (size_t i = 0; i < variant->count; i++) {
    struct session_answer answer = session_run(trainee.session, variant->command[i], false);
    if (!answer.ok || answer.refused)
      text_format(&outcome.state, "refused: %s\n", variant->command[i]);
    trainee.was_solved = trainee.was_solved || grade(&trainee).solved;
  }
  type_and_watch(&trainee, "advance 8h");
  outcome.was_solved = trainee.was_solved;
  describe_cluster(world_cluster(session_world(trainee.session)), &outcome.state);
  leave(&trainee);
  return outcome;
}

static bool demands_order(const struct lab *lab) {
  static const char *const words[] = {"Then ",   " then ",  "before ", "after ",
                                      "To test", "Test it", "Prove it"};
  for (size_t i = 0; i < lab->tasks.count; i++)
    for (size_t k = 0; k < sizeof words / sizeof words[0]; k++)
      if (strstr(lab->tasks.items[i], words[k]) != NULL)
        return true;
  return false;
}

/* The line of the answers that lists a variant: "also right without (2) COMMAND" for the second of
 * several equal commands. */
static void write_listing(const struct variant *solution, const char *how, size_t at,
                          struct text *listing) {
  size_t occurrence = 0;
  for (size_t i = 0; i <= at; i++)
    occurrence += strcmp(solution->command[i], solution->command[at]) == 0;
  text_format(listing, "also right %s ", how);
  if (occurrence > 1)
    text_format(listing, "(%zu) ", occurrence);
  text_add(listing, solution->command[at]);
}

static void expect_listed(struct attack *attack, const char *how, size_t at) {
  struct text listing = {0};
  size_t i = 0;
  write_listing(&attack->solution, how, at, &listing);
  while (i < attack->answers.count && strcmp(attack->answers.line[i], text_get(&listing)) != 0)
    i++;
  if (i < attack->answers.count)
    attack->is_confirmed[i] = true;
  else
    cr_expect_fail("%s accepts a variant. Add a check, or list it:\n%s", attack->name,
                   text_get(&listing));
  attack->accepted++;
  text_free(&listing);
}

static void add_commands(struct variant *variant, const struct variant *from, size_t first,
                         size_t end) {
  for (size_t i = first; i < end; i++)
    variant->command[variant->count++] = from->command[i];
}

static void leave_out(struct attack *attack, size_t at) {
  struct variant variant = {.count = 0};
  add_commands(&variant, &attack->solution, 0, at);
  add_commands(&variant, &attack->solution, at + 1, attack->solution.count);
  struct outcome outcome = play(attack->name, &variant);
  if (outcome.was_solved)
    expect_listed(attack, "without", at);
  attack->tried++;
  text_free(&outcome.state);
}

static size_t after_waits(const struct variant *solution, size_t at) {
  do
    at++;
  while (at < solution->count && is_wait(solution->command[at]));
  return at;
}

/* Each of the two commands takes the waits that follow it along.  The last one has lost its own. */
static void swap_with_next(struct attack *attack, size_t at) {
  const struct variant *solution = &attack->solution;
  size_t next = after_waits(solution, at);
  if (next == solution->count || is_wait(solution->command[at]))
    return;
  size_t end = after_waits(solution, next);
  struct variant variant = {.count = 0};
  add_commands(&variant, solution, 0, at);
  add_commands(&variant, solution, next, end);
  if (end == solution->count)
    variant.command[variant.count++] = "Start-Sleep -Seconds 45";
  add_commands(&variant, solution, at, next);
  add_commands(&variant, solution, end, solution->count);
  struct outcome outcome = play(attack->name, &variant);
  if (attack->demands_order ||
      strcmp(text_get(&outcome.state), text_get(&attack->of_solution.state)) != 0) {
    if (outcome.was_solved)
      expect_listed(attack, "one place later", at);
    attack->tried++;
  }
  text_free(&outcome.state);
}

/* --- what a trainee may do after the solution --- */

static bool task_has(const struct lab *lab, const char *text) {
  for (size_t i = 0; i < lab->tasks.count; i++)
    if (strstr(lab->tasks.items[i], text) != NULL)
      return true;
  return false;
}

/* Repairs every fault, and reverses what the task had asked for only as a test. */
static void tidy_up(struct trainee *trainee, const struct variant *solution) {
  const struct lab *lab = trainee->lab;
  bool is_test =
      task_has(lab, "To test") || task_has(lab, "Test it") || task_has(lab, "Then drain");
  for (size_t i = 0; i < solution->count; i++) {
    char name[64], line[WORDS_TEXT_MAX];
    const char *command = solution->command[i];
    if (sscanf(command, "fault host %63s", name) == 1)
      snprintf(line, sizeof line, "fault host %s return", name);
    else if (starts_with(command, "fault partition "))
      snprintf(line, sizeof line, "%s mended", command);
    else if (is_test && sscanf(command, "Suspend-ClusterNode %63s", name) == 1)
      snprintf(line, sizeof line, "Resume-ClusterNode %s -Failback Immediate", name);
    else if (is_test && starts_with(command, "Stop-ClusterResource "))
      snprintf(line, sizeof line, "Start%s", command + strlen("Stop"));
    else
      continue;
    struct session_answer answer = session_run(trainee->session, line, false);
    /* The solution itself may have repaired the fault. */
    cr_expect(answer.ok || strstr(answer.error, "ERROR_INVALID_STATE") != NULL, "%s", answer.error);
  }
  /* A resource that a fault has left Failed is tried again after an hour. */
  type(trainee, task_has(lab, "fault ") ? "advance 2h" : "advance 5min");
}

/* Call this before `command` runs.  Leaves `inverse` empty if the command configures nothing. */
static void write_inverse(struct trainee *trainee, const char *command, struct text *inverse) {
  /* The command is cut off where `from` begins, and continues with `instead`. */
  static const struct {
    const char *from, *instead;
  } inverses[] = {
      {"Set-ClusterQuorum", "Set-ClusterQuorum -NoWitness"},
      {"-Enabled 1", "-Enabled 0"},
      {"-Resource Service -Owners", "-Resource Service -Owners NODE1,NODE2,NODE3"},
      {"-Group SQL01 -Owners", "-Group SQL01 -Owners NODE2"},
      {"4294967295", "1"},
      {"MoveTypeThreshold", "MoveTypeThreshold -Value 2000"},
      {"CheckHeartbeat", "CheckHeartbeat 0"},
      {"MigrationNetworkOrder", "MigrationNetworkOrder \"\""},
      {"or [IP2]", "and [IP2]\""},
      {"Data\\PAY01", "Old\\PAY01 -ComputerName HV01"},
      {"Add-ClusterVirtualMachineRole -VMName WIKI01",
       "Remove-ClusterGroup WIKI01 -RemoveResources -Force"},
  };
  const char *at = strstr(command, " = ");
  if (at != NULL) {
    text_add_n(inverse, command, (size_t)(at - command));
    const char *value = session_run(trainee->session, text_get(inverse), false).output;
    text_format(inverse, " = %.*s", (int)strcspn(value, "\n"), value);
  }
  for (size_t i = 0; at == NULL && i < sizeof inverses / sizeof inverses[0]; i++)
    if ((at = strstr(command, inverses[i].from)) != NULL)
      text_format(inverse, "%.*s%s", (int)(at - command), command, inverses[i].instead);
}

/* Tidying up must keep the lab solved, and reversing one of its settings must not. */
static void tidy_up_and_reverse(struct attack *attack, const struct lab *lab) {
  struct text inverses[LINES_MAX] = {{0}};
  struct trainee trainee = start(attack->name);
  for (size_t i = 0, at = 0; i < lab->solution.count; i++) {
    const char *command = lab->solution.items[i]->text;
    if (at < attack->solution.count && command == attack->solution.command[at])
      write_inverse(&trainee, command, &inverses[at++]);
    type(&trainee, command);
  }
  tidy_up(&trainee, &attack->solution);
  expect_solved(&trainee, "tidying up");
  for (size_t at = 0; at < attack->solution.count; at++) {
    if (inverses[at].used == 0)
      continue;
    struct session_answer answer = session_run(trainee.session, text_get(&inverses[at]), false);
    cr_expect(answer.ok && !answer.refused, "%s refuses %s", lab->name, text_get(&inverses[at]));
    if (grade(&trainee).solved)
      expect_listed(attack, "after reversing", at);
    attack->tried++;
    (void)session_undo(trainee.session);
    expect_solved(&trainee, "undo");
    text_free(&inverses[at]);
  }
  leave(&trainee);
}

static void attack_lab(struct attack *attack) {
  char path[PATH_ROOM];
  struct trainee author = start(attack->name);
  struct lab *lab = lab_share((struct lab *)author.lab); /* it owns the commands */
  find_commands(&author, &attack->solution);
  leave(&author);
  snprintf(path, sizeof path, ANSWERS "/%s.txt", attack->name);
  read_lines(path, &attack->answers);
  attack->demands_order = demands_order(lab);
  attack->of_solution = play(attack->name, &attack->solution);
  cr_expect(attack->of_solution.was_solved, "%s needs a command that changes nothing", lab->name);
  for (size_t i = 0; i < attack->solution.count; i++) {
    leave_out(attack, i);
    swap_with_next(attack, i);
  }
  tidy_up_and_reverse(attack, lab);
  for (size_t i = 0; i < attack->answers.count; i++)
    cr_expect(attack->is_confirmed[i] || !lists_variants(attack->answers.line[i]),
              "%s does not accept, or has no such variant: %s", path, attack->answers.line[i]);
  text_free(&attack->of_solution.state);
  text_free(&attack->answers.text);
  lab_free(lab);
}

/* no_lab_solves_itself has the variant without any command. */
Test(course, variants_of_a_solution_fail_or_are_listed_as_right) {
  size_t tried = 0, accepted = 0;
  for (size_t i = 0; i < course.count; i++) {
    struct attack attack = {.name = course.line[i]};
    attack_lab(&attack);
    tried += attack.tried;
    accepted += attack.accepted;
  }
  printf("%zu variants, %zu accepted\n", tried, accepted);
}
