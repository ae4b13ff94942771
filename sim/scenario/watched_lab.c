#include "sim/scenario/watched_lab.h"
#include "sim/scenario/commands/course_check.h"
#include "sim/scenario/lab_file.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { REASON_ROOM = 400 };

/* A history check (course_check.h). */
struct way {
  struct words words;
  struct course_sight sight;
};

struct watched_lab {
  struct scenario_file file;
  struct scenario *scenario; /* reads the world for the checks */
  uint64_t began;
  size_t hints; /* given so far */
  size_t count;
  struct way *ways;
  struct course_sight *before; /* saved for rolling a line back */
};

static void look(struct watched_lab *lab) {
  for (size_t i = 0; i < lab->count; i++) {
    struct course_watch watch = course_check_watch(&lab->ways[i].sight);
    if (watch.on_step != NULL)
      watch.on_step(watch.context, lab->scenario);
  }
}

static void on_record(void *context, const struct record *record) {
  (void)record;
  look(context);
}

static bool begin_checks(struct watched_lab *lab) {
  struct words words;
  size_t at = 0, checks = 0;
  while (lab_file_next(&lab->file, "check", &at, &words) != NULL)
    checks += is_course_check(&words);
  lab->ways = calloc(checks + 1, sizeof *lab->ways);
  lab->before = calloc(checks + 1, sizeof *lab->before);
  if (lab->ways == NULL || lab->before == NULL)
    return scenario_bad(lab->scenario, 0, "out of memory");
  for (at = 0; lab->count < checks; lab->count++) {
    struct way *way = &lab->ways[lab->count];
    do
      (void)lab_file_next(&lab->file, "check", &at, &way->words);
    while (!is_course_check(&way->words));
    if (!course_check_begin(lab->scenario, &way->words, &way->sight))
      return false;
  }
  return true;
}

struct watched_lab *watched_lab_begin(struct world *world, const char *path, char *error,
                                      size_t room) {
  static const struct scenario_options options = {.database = NULL};
  struct watched_lab *lab = calloc(1, sizeof *lab);
  snprintf(error, room, "out of memory");
  if (lab == NULL)
    return NULL;
  lab->scenario = scenario_new(&options);
  if (lab->scenario == NULL || !scenario_file_read(path, &lab->file, error, room)) {
    watched_lab_free(lab);
    return NULL;
  }
  lab->scenario->world = world;
  lab->began = world_now(world);
  if (!begin_checks(lab)) {
    snprintf(error, room, "%s: %s", path, lab->scenario->error);
    watched_lab_free(lab);
    return NULL;
  }
  look(lab);
  world_watch(world, &(struct world_watcher){.context = lab, .on_record = on_record});
  return lab;
}

void watched_lab_free(struct watched_lab *lab) {
  if (lab == NULL)
    return;
  if (lab->scenario != NULL)
    lab->scenario->world = NULL; /* it is the library's */
  scenario_free(lab->scenario);
  scenario_file_free(&lab->file);
  free(lab->ways);
  free(lab->before);
  free(lab);
}

/* --- lines --- */

static void say_hint(struct watched_lab *lab, struct world *world, struct world_line *answer) {
  (void)world;
  struct words words;
  const char *hint = lab_file_hint(&lab->file, lab->hints, &words);
  lab->hints += hint != NULL;
  text_format(&answer->output, "%s\n",
              hint != NULL ? hint : "no more hints; the solution is in the file");
}

/* Prints why it is not met, or nothing. */
static void check(struct watched_lab *lab, struct world *world, const char *line, bool of_way,
                  size_t way, struct text *output) {
  struct world_line end;
  if (of_way) {
    uint64_t now = world_now(world);
    course_check_end(&lab->ways[way].sight, now, now - lab->began, output);
    return;
  }
  world_line_run(world, line, &end);
  text_add(output, end.ok ? text_get(&end.output) : end.error);
  world_line_free(&end);
}

static void grade(struct watched_lab *lab, struct world *world, struct world_line *answer) {
  struct words words;
  size_t checks = 0, met = 0, ways = 0;
  const struct scenario_command *command;
  for (size_t at = 0; (command = lab_file_next(&lab->file, "check", &at, &words)) != NULL;) {
    struct text found = {.bytes = NULL};
    char reason[REASON_ROOM];
    bool of_way = is_course_check(&words);
    check(lab, world, command->text, of_way, ways, &found);
    ways += of_way;
    checks++;
    met += found.used == 0;
    lab_file_reason(text_get(&found), reason, sizeof reason);
    if (found.used > 0)
      text_format(&answer->output, "not met: %s (%s)\n", command->text, reason);
    members_to_json(
        MEMBERS(member_text("Check", command->text + words.word[words.count > 1].column - 1),
                member_bool("Met", found.used == 0), member_text("Found", reason)),
        &answer->typed.values);
    members_to_json(MEMBERS(member_text("Check", command->text),
                            member_text("Met", found.used == 0 ? "True" : "False"),
                            member_text("Found", reason)),
                    &answer->typed.objects);
    answer->output.failed = answer->output.failed || found.failed;
    text_free(&found);
  }
  text_format(&answer->output, "%zu of %zu checks are met%s\n", met, checks,
              met == checks ? ": lab solved" : "");
}

/* What is to be done; the cluster is there already. */
static void say_task(struct watched_lab *lab, struct world *world, struct world_line *answer) {
  (void)world;
  struct words words;
  for (size_t at = 0; lab_file_next(&lab->file, "task", &at, &words) != NULL;)
    text_format(&answer->output, "%s\n", words.count > 1 ? words.word[1].text : "");
}

static void hear(struct watched_lab *lab, const char *line) {
  const char *said = line + strspn(line, " \t#");
  for (size_t i = 0; i < lab->count; i++) {
    struct course_watch watch = course_check_watch(&lab->ways[i].sight);
    if (watch.on_command != NULL)
      watch.on_command(watch.context, said);
  }
}

/* Runs a line. If it is invalid, rolls back what the checks observed. */
static void run(struct watched_lab *lab, struct world *world, const char *line,
                struct world_line *answer) {
  for (size_t i = 0; i < lab->count; i++)
    lab->before[i] = lab->ways[i].sight;
  hear(lab, line);
  world_line_run(world, line, answer);
  for (size_t i = 0; i < lab->count && !answer->ok; i++)
    lab->ways[i].sight = lab->before[i];
}

static const struct {
  const char *word;
  size_t count; /* of words */
  void (*answer)(struct watched_lab *lab, struct world *world, struct world_line *answer);
} own[] = {{"lab", 2, say_task}, {"hint", 1, say_hint}, {"grade", 1, grade}};

enum { OWN = sizeof own / sizeof own[0] };

void watched_lab_line(struct watched_lab *lab, struct world *world, const char *line,
                      struct world_line *answer) {
  struct words words;
  size_t i = 0;
  while (i < OWN && !words_begin(line, own[i].word, &words))
    i++;
  if (i == OWN && lab != NULL) {
    run(lab, world, line, answer);
    return;
  }
  if (i == OWN) {
    world_line_run(world, line, answer);
    return;
  }
  *answer = (struct world_line){.ok = lab != NULL && words.count == own[i].count};
  if (answer->ok)
    own[i].answer(lab, world, answer);
  else
    snprintf(answer->error, sizeof answer->error,
             lab == NULL ? "%s: no lab is active; start one with 'lab FILE'"
             : i == 0    ? "%s: expected a scenario file"
                         : "%s: expected nothing after it",
             own[i].word);
  if (answer->output.failed || typed_answer_failed(&answer->typed)) {
    answer->ok = false;
    snprintf(answer->error, sizeof answer->error, "out of memory");
  }
}
