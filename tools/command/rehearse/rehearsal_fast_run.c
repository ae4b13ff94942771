#include "tools/command/rehearse/rehearsal_fast_run.h"

#ifndef _WIN32
#include "sim/testing/rehearsal/rehearsal_moves.h"
#include "sim/testing/rehearsal/rehearsal_setup.h"
#include "tools/command/rehearse/rehearsed_process.h"
#include <semaphore.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

/* The two files of libfaketime in /dev/shm, which all processes of a run share. */
struct library_files {
  char semaphore[64], memory[64];
};

/* The first process with the library creates its files, and removes them only in exit(). So a shell
 * creates them here, and leaves them to us. The loader replaces $LIB with the system's folder. */
static const char create_files[] =
    "unset FAKETIME_SHARED; "
    "LD_PRELOAD=${WSFCSIM_FAKETIME-'/usr/$LIB/faketime/libfaketimeMT.so.1'} FAKETIME=+0 "
    "/bin/sh -c 'echo \"$FAKETIME_SHARED $LD_PRELOAD\"; exec /usr/bin/env -i' 2>/dev/null";

static void add_variable(struct string_list *words, const char *name, const char *value) {
  const char *present = getenv(name);
  text_format(&words->items, "%s=%s:", name, present != NULL ? present : "");
  string_list_add(words, value);
}

/* Appends the words that start `command` with the library. Returns false if that is missing. */
static bool preload_library(struct library_files *files, char *const *command,
                            struct string_list *words) {
  char library[1024];
  FILE *shell = popen(create_files, "r");
  if (shell == NULL)
    return false;
  int found = fscanf(shell, "%63s %63s %1023s", files->semaphore, files->memory, library);
  (void)pclose(shell);
  if (found != 3)
    return false;
  string_list_add(words, "/usr/bin/env"); /* so that bubblewrap itself keeps the real clock */
  add_variable(words, "LD_PRELOAD", library);
  add_variable(words, "ASAN_OPTIONS", "verify_asan_link_order=0"); /* or ASan refuses to start */
  text_format(&words->items, "FAKETIME=+0 x%d%cFAKETIME_SHARED=%s %s%c", FAST_CLOCK_SPEED, '\0',
              files->semaphore, files->memory, '\0');
  string_list_add(words, "NO_FAKE_STAT=1");
  for (; *command != NULL; command++)
    string_list_add(words, *command);
  return true;
}

/* Ansible's time limits are for real connections, and `env` takes a name with = for a variable. */
static bool may_preload(char *const *command) {
  for (char *const *word = command; *word != NULL; word++)
    if (strstr(*word, "ansible-playbook") != NULL ||
        (word == command && strchr(*word, '=') != NULL))
      return false;
  return true;
}

/* The library may have stopped or crashed the program before that could react to the fault. */
static bool is_evidence(const struct rehearsal_outcome *outcome) {
  enum { SIGNALS = 32 };
  bool has_crashed =
      outcome->exit_code > SIGNAL_EXIT_CODE && outcome->exit_code < SIGNAL_EXIT_CODE + SIGNALS;
  return outcome->clock.has_seen_fault && !outcome->clock.is_spoiled && !has_crashed;
}

/* Returns false if the library is missing. */
static bool run_fast(struct rehearsal_order order, const struct world *world,
                     const struct rehearsal_outcome *healthy, struct rehearsal_outcome *outcome) {
  struct library_files files;
  char paths[2][sizeof files.memory + 16];
  struct string_list words = {0};
  if (!preload_library(&files, order.command, &words))
    return false;
  order.command = string_list_vector(&words);
  order.healthy_clock = &healthy->clock;
  snprintf(paths[0], sizeof paths[0], "/dev/shm/sem.%.62s", files.semaphore + 1);
  snprintf(paths[1], sizeof paths[1], "/dev/shm/%.62s", files.memory + 1);
  order.clock_files[0] = paths[0];
  order.clock_files[1] = paths[1];
  *outcome = (struct rehearsal_outcome){0};
  if (order.command != NULL)
    rehearsal_stage_run(&order, world, &healthy->judge, outcome);
  free(order.command);
  string_list_free(&words);
  (void)sem_unlink(files.semaphore);
  (void)shm_unlink(files.memory);
  return true;
}

/* The fast clock also shortens time limits that have nothing to do with the cluster.  An
 * interruption of this trial becomes the ending of `failure`. */
static void make_fast_trial(struct rehearsal_order order, const struct rehearsal_outcome *healthy,
                            struct fast_trial *trial, struct rehearsal_outcome *failure) {
  struct rehearsal_setup setup;
  struct rehearsal_outcome outcome = {0};
  struct gap_record gaps = {0};
  order.shows_output = false;
  order.gaps = &gaps;
  trial->is_made = true;
  trial->has_succeeded = rehearsal_set_up(&setup, REHEARSAL_HEALTHY, trial->cluster, NULL) &&
                         setup.world != NULL && run_fast(order, setup.world, healthy, &outcome) &&
                         outcome.ending == ENDING_EXITED && outcome.exit_code == 0;
  if (outcome.ending > ENDING_REPLACED_CLUSTER)
    failure->ending = outcome.ending;
  gap_record_clear(&gaps);
  rehearsal_outcome_free(&outcome);
  rehearsal_setup_free(&setup);
}

void rehearsal_run_fast_if_possible(const struct rehearsal_order *order, const struct world *world,
                                    const struct rehearsal_outcome *healthy,
                                    struct fast_trial *trial, struct rehearsal_outcome *outcome) {
  bool is_wanted = healthy != NULL && rehearsal_is_mover(&healthy->judge) &&
                   healthy->clock.script_client == 0 && may_preload(order->command);
  bool has_library = is_wanted && run_fast(*order, world, healthy, outcome);
  if (has_library) {
    bool has_failed = outcome->ending == ENDING_EXITED && outcome->exit_code != 0;
    if (has_failed && is_evidence(outcome) && !trial->is_made)
      make_fast_trial(*order, healthy, trial, outcome);
    if (outcome->ending > ENDING_REPLACED_CLUSTER ||
        (is_evidence(outcome) && (!has_failed || trial->has_succeeded)))
      return;
    rehearsal_outcome_free(outcome);
    if (order->shows_output)
      puts("That attempt with a fast clock is no evidence, so the run is repeated in real time.");
  }
  rehearsal_stage_run(order, world, healthy != NULL ? &healthy->judge : NULL, outcome);
  outcome->clock.lacks_library = is_wanted && !has_library;
}
#endif
