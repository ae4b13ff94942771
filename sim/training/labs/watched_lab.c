#include "sim/training/labs/watched_lab.h"
#include "sim/requests/world.h"
#include "sim/scenario/language/words.h"
#include "sim/training/labs/lab_attempt.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct watched_lab {
  struct lab_attempt *attempt;
};

static bool begin(struct watched_lab *lab, struct world *world, const char *path,
                  char error[LAB_ERROR_SIZE]) {
  struct lab *description = lab_read(path, error);
  if (description == NULL)
    return false;
  snprintf(error, LAB_ERROR_SIZE, "out of memory");
  lab->attempt = lab_attempt_new(description);
  if (lab->attempt == NULL || !lab_attempt_begin(lab->attempt, world, error))
    return false;
  const struct world_companion checks = lab_attempt_companion(lab->attempt);
  return world_line_begin_history(world, &checks);
}

struct watched_lab *watched_lab_begin(struct world *world, const char *path, char *error,
                                      size_t room) {
  char problem[LAB_ERROR_SIZE] = "out of memory";
  struct watched_lab *lab = calloc(1, sizeof *lab);
  if (lab == NULL || !begin(lab, world, path, problem)) {
    snprintf(error, room, "%s", problem);
    watched_lab_free(lab);
    return NULL;
  }
  const struct world_watcher watcher = lab_attempt_watcher(lab->attempt);
  world_watch(world, &watcher);
  return lab;
}

void watched_lab_free(struct watched_lab *lab) {
  if (lab == NULL)
    return;
  lab_attempt_free(lab->attempt);
  free(lab);
}

bool watched_lab_hides_notes(const struct watched_lab *lab) {
  return lab != NULL && lab_attempt_hides_notes(lab->attempt);
}

void watched_lab_line(struct watched_lab *lab, struct world *world, const char *line,
                      const struct scenario_host *host, struct world_line *answer) {
  struct words words;
  bool starts = words_begin(line, "lab", &words); /* the caller has set the cluster up already */
  if (starts && words.count != 2) {
    *answer = (struct world_line){.ok = false};
    snprintf(answer->error, sizeof answer->error, "lab: expected a scenario file");
    return;
  }
  if (lab_attempt_answer_program(lab != NULL ? lab->attempt : NULL, starts ? "task" : line, answer))
    return;
  world_line_run_with(world, line, host, answer);
  if (lab == NULL || !answer->ok)
    return;
  text_free(&answer->typed.note); /* a lab has no notes */
  const char *command = line + strspn(line, " \t#");
  lab_attempt_hear(lab->attempt, command);
  world_history_note(world, command);
}
