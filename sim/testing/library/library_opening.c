#include "sim/testing/library/library_opening.h"
#include "model/state/status.h"
#include "sim/requests/world.h"
#include "sim/scenario/database_origin.h"
#include "sim/scenario/default_cluster.h"
#include "sim/scenario/language/other_release.h"
#include "sim/scenario/language/scenario_file.h"
#include "sim/scenario/language/words.h"
#include "sim/scenario/session_file.h"
#include "sim/scenario/set_up.h"
#include "sim/text/environment.h"
#include "sim/text/terminal_safety.h"
#include "sim/training/labs/watched_lab.h"
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

enum { SENTENCE_ROOM = 700, PATH_ROOM = 4096, SAID_MAX = 16384 };

static struct {
  char last[SENTENCE_ROOM];
  bool silent, mixed_handles;
  struct text kept;
} said;

void library_say(const char *sentence) {
  if (said.silent && said.kept.used < SAID_MAX)
    text_format(&said.kept, "%s\n", sentence);
  if (!said.silent && strcmp(said.last, sentence) != 0) {
    fputs("wsfcsim: ", stderr);
    terminal_write_safely(stderr, sentence);
    fputc('\n', stderr);
  }
  snprintf(said.last, sizeof said.last, "%s", sentence);
}

void library_warn_of_mixed_handles(const char *function) {
  if (said.silent || said.mixed_handles)
    return;
  int status = errno; /* the call's, for runtimes that read that */
  said.mixed_handles = true;
  fprintf(stderr,
          "wsfcsim: warning: %s was given handles from both OpenCluster(NULL) and "
          "OpenCluster(name); on Windows this can raise an RPC exception\n",
          function);
  errno = status;
}

void library_say_nothing(void) {
  said.silent = true;
}

const char *library_said(struct text *sentences) {
  text_add(sentences, text_get(&said.kept));
  text_free(&said.kept);
  return said.last;
}

static void take_world(void *context, struct world *world) {
  struct library_opened *opened = context;
  opened->world = world;
  world_commit_every(world, WORLD_ON_COMMIT); /* each API call commits when it ends */
}

void library_close(struct library_opened *opened) {
  session_close(opened->session);
  watched_lab_free(opened->lab);
  text_free(&opened->failed_lines);
  *opened = (struct library_opened){.later = opened->later};
}

static uint32_t fail_opening(struct library_opened *opened, uint32_t status, const char *sentence) {
  library_say(sentence);
  library_close(opened);
  return status;
}

static void judge_line(struct library_opened *opened, const char *name,
                       const struct scenario_command *command) {
  struct text warning = {.bytes = NULL};
  set_up_judge_line(session_scenario(opened->session), command,
                    &(struct set_up_report){name, "", &warning, &opened->failed_lines});
  if (warning.used > 0) {
    warning.bytes[warning.used - 1] = '\0'; /* the line end */
    library_say(warning.bytes);
  }
  text_free(&warning);
}

static uint32_t begin_opened_lab(struct library_opened *opened, const char *path) {
  char error[SENTENCE_ROOM];
  if (opened->world == NULL)
    return fail_opening(opened, WIN32_INVALID_DATA, "the lab defines no hosts");
  opened->lab = watched_lab_begin(opened->world, path, error, sizeof error);
  return opened->lab != NULL ? (uint32_t)WIN32_SUCCESS
                             : fail_opening(opened, WIN32_INVALID_DATA, error);
}

static void say_other_release(const char *name, const struct scenario_file *file) {
  struct text note = {.bytes = NULL};
  text_format(&note, "%s: note: ", name);
  if (other_release_note_of_file(file, &note))
    library_say(text_get(&note));
  text_free(&note);
}

/* The whole file, or a lab up to its task. */
static uint32_t run(struct library_opened *opened, const char *name,
                    const struct scenario_file *file, bool lab) {
  char sentence[SENTENCE_ROOM];
  struct words words;
  say_other_release(name, file);
  for (size_t i = 0; i < file->count; i++) {
    if (lab && words_begin(file->commands[i].text, "task", &words))
      return begin_opened_lab(opened, name);
    struct session_answer answer =
        session_run_of_file(opened->session, file, file->commands[i].text, false);
    if (answer.ok) {
      judge_line(opened, name, &file->commands[i]);
      continue;
    }
    uint32_t refusal = session_refusal(opened->session);
    opened->later = refusal != WIN32_SUCCESS;
    if (opened->later)
      return fail_opening(opened, refusal, answer.error);
    const struct scenario_command *command = &file->commands[i];
    snprintf(sentence, sizeof sentence, "%s:%zu: %s", command->path != NULL ? command->path : name,
             command->line, answer.error);
    return fail_opening(opened, WIN32_INVALID_DATA, sentence);
  }
  if (lab) {
    snprintf(sentence, sizeof sentence, "%s is not a lab: it has no task", name);
    return fail_opening(opened, WIN32_INVALID_DATA, sentence);
  }
  return opened->world != NULL
             ? (uint32_t)WIN32_SUCCESS
             : fail_opening(opened, WIN32_INVALID_DATA, "the scenario defines no hosts");
}

/* Runs the file at `path` or, if that is NULL, `text`, which messages call `name`. */
static uint32_t run_scenario(struct library_opened *opened, const char *path, bool lab,
                             const char *name, const char *text) {
  struct scenario_file file;
  char error[512] = "";
  bool parsed = path != NULL
                    ? scenario_file_read(path, &file, error, sizeof error)
                    : scenario_file_parse(name, text, strlen(text), &file, error, sizeof error);
  uint32_t status = parsed ? run(opened, path != NULL ? path : name, &file, lab)
                           : fail_opening(opened, WIN32_INVALID_DATA, error);
  scenario_file_free(&file);
  return status;
}

/* Resolves WSFCSIM_DB once, because the working directory may change before a retry. */
static const char *find_database(void) {
  static char given[PATH_ROOM], whole[2 * PATH_ROOM];
  const char *name = environment_value("WSFCSIM_DB");
  size_t room = PATH_ROOM;
  if (name == NULL || strlen(name) >= sizeof given)
    return name;
  if (whole[0] != '\0' && strcmp(name, given) == 0)
    return whole;
  memcpy(given, name, strlen(name) + 1);
  bool relative = strchr("/\\", name[0]) == NULL && (name[0] == '\0' || name[1] != ':');
  if (!relative || world_name_problem(name) != NULL || uv_cwd(whole, &room) != 0)
    whole[0] = '\0';
  else
    snprintf(whole + room, sizeof whole - room, "/%s", name);
  return given;
}

struct library_choice library_choice_of_environment(void) {
  return (struct library_choice){.scenario = environment_value("WSFCSIM_SCENARIO"),
                                 .database = find_database()};
}

static uint32_t continue_database(const struct library_choice *choice,
                                  struct library_opened *opened) {
  char error[SENTENCE_ROOM] = "the database holds no hosts";
  struct scenario_file file = {.bytes = NULL};
  const char *path = choice->scenario;
  bool ok = opened->world != NULL &&
            (path == NULL || (scenario_file_read(path, &file, error, sizeof error) &&
                              database_origin_is(opened->world, choice->database, path, &file,
                                                 error, sizeof error)));
  scenario_file_free(&file);
  return ok ? (uint32_t)WIN32_SUCCESS : fail_opening(opened, WIN32_INVALID_DATA, error);
}

uint32_t library_open(const struct library_choice *choice, struct library_opened *opened) {
  const char *database = choice->database;
  char error[512] = "";
  struct scenario_options options = {.database = database,
                                     .resume = database != NULL && world_is_saved_in(database),
                                     .on_world = take_world,
                                     .context = opened,
                                     .wants_proof = true};
  *opened = (struct library_opened){.database = database};
  opened->session = session_open(&options, error, sizeof error);
  if (opened->session == NULL) { /* another process has it, or it is damaged */
    opened->later = database != NULL;
    return fail_opening(
        opened, database != NULL ? WIN32_SHARING_VIOLATION : WIN32_NOT_ENOUGH_MEMORY, error);
  }
  if (options.resume)
    return continue_database(choice, opened);
  session_hold(opened->session);
  uint32_t status =
      run_scenario(opened, choice->scenario, choice->lab, "built-in", DEFAULT_CLUSTER_SCENARIO);
  if (status != WIN32_SUCCESS || session_keep(opened->session, error, sizeof error))
    return status;
  opened->later = true;
  return fail_opening(opened, session_refusal(opened->session), error);
}

uint32_t library_open_text(const char *scenario, struct library_opened *opened) {
  char error[512] = "";
  struct scenario_options options = {.on_world = take_world, .context = opened};
  *opened = (struct library_opened){.session = NULL};
  opened->session = session_open(&options, error, sizeof error);
  if (opened->session == NULL)
    return fail_opening(opened, WIN32_NOT_ENOUGH_MEMORY, error);
  session_hold(opened->session); /* so that it keeps no history for undo */
  return run_scenario(opened, NULL, false, "opening", scenario);
}

void library_choice_free(struct library_choice *choice) {
  free((char *)choice->scenario);
  free((char *)choice->database);
}

bool library_choice_copy(const struct library_choice *choice, struct library_choice *own) {
  *own = (struct library_choice){
      .scenario = choice->scenario != NULL ? text_duplicate(choice->scenario) : NULL,
      .database = choice->database != NULL ? text_duplicate(choice->database) : NULL,
      .lab = choice->lab};
  bool ok = (own->scenario == NULL) == (choice->scenario == NULL) &&
            (own->database == NULL) == (choice->database == NULL);
  if (!ok)
    library_choice_free(own);
  return ok;
}
