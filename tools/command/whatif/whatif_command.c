/* wsfcsim whatif: studies. */
#include "sim/scenario/language/quantity.h"
#include "tools/command/subcommands.h"
#include "tools/command/whatif/short_question.h"
#include "tools/command/whatif/study_folder.h"
#include "tools/command/whatif/study_progress.h"
#include "tools/command/whatif/study_replay.h"
#include "tools/command/whatif/study_runner.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TRIALS_MAX = 1000000, JOBS_MAX = 1024, ERROR_ROOM = 1024 };

struct whatif {
  struct study_order order;
  struct short_question asked;
  const char **files;
  size_t file_count;
  bool merge; /* the files are folders of parts */
};

/* --- options --- */

/* "2/4" */
static int take_shard(struct study_order *order, const char *value) {
  const char *slash = value == NULL ? NULL : strchr(value, '/');
  char part[32] = "";
  if (slash != NULL)
    snprintf(part, sizeof part, "%.*s", (int)(slash - value), value);
  return slash != NULL && quantity_parse(part, QUANTITY_COUNT, &order->shard) &&
                 quantity_parse(slash + 1, QUANTITY_COUNT, &order->shards) && order->shard > 0 &&
                 order->shard <= order->shards && order->shards <= TRIALS_MAX
             ? EXIT_AS_EXPECTED
             : complain("whatif: --shard: expected which part of how many, such as 2/4");
}

static int take_precision(struct study_order *order, const char *value) {
  uint64_t points = 0; /* Q32.32 */
  bool ok = value != NULL && quantity_parse(value, QUANTITY_FACTOR, &points);
  order->precision = (double)points / 4294967296.0;
  return ok && order->precision >= 0.01 && order->precision < 50
             ? EXIT_AS_EXPECTED
             : complain("whatif: --precision: expected percentage points from 0.01 on, such as 1");
}

static int take_out(struct study_order *order, const char *value) {
  order->out = value;
  return value != NULL ? EXIT_AS_EXPECTED : complain("whatif: --out: expected a folder");
}

static int take_whole_number(const char *option, const char *value, uint64_t least, uint64_t most,
                             uint64_t *number) {
  if (value != NULL && quantity_parse(value, QUANTITY_COUNT, number) && *number >= least &&
      *number <= most)
    return EXIT_AS_EXPECTED;
  return most == UINT64_MAX
             ? complain("whatif: %s: expected a whole number from %d on", option, (int)least)
             : complain("whatif: %s: expected a whole number from %d to %d", option, (int)least,
                        (int)most);
}

/* How the study is run: none of it says what the study is. */
static int take_order(struct whatif *whatif, const char *option, const char *value, int *used) {
  struct study_order *order = &whatif->order;
  *used = 2;
  if (strcmp(option, "--trials") == 0)
    return take_whole_number(option, value, 1, TRIALS_MAX, &order->trials);
  if (strcmp(option, "--seed") == 0)
    return take_whole_number(option, value, 1, UINT64_MAX, &order->seed);
  if (strcmp(option, "--jobs") == 0)
    return take_whole_number(option, value, 1, JOBS_MAX, &order->jobs);
  if (strcmp(option, "--replay") == 0) {
    order->replays = true;
    return take_whole_number(option, value, 0, UINT64_MAX, &order->replayed);
  }
  if (strcmp(option, "--shard") == 0)
    return take_shard(order, value);
  if (strcmp(option, "--precision") == 0)
    return take_precision(order, value);
  if (strcmp(option, "--out") == 0)
    return take_out(order, value);
  *used = 1;
  if (strcmp(option, "--merge") == 0)
    whatif->merge = true;
  else if (strcmp(option, "--no-guesses") == 0)
    order->no_guesses = true;
  else
    return complain("whatif: unknown option '%s'", option);
  return EXIT_AS_EXPECTED;
}

static int take_argument(struct whatif *whatif, char **arguments, int left, int *used) {
  const char *value = left > 1 ? arguments[1] : NULL;
  int end = short_question_take(&whatif->asked, arguments[0], value, used);
  if (end != EXIT_AS_EXPECTED)
    return end;
  if (*used == 0 && strncmp(arguments[0], "--", 2) == 0)
    return take_order(whatif, arguments[0], value, used);
  if (*used == 0) {
    *used = 1;
    whatif->files[whatif->file_count++] = arguments[0];
  }
  for (int i = 0; i < *used; i++)
    whatif->order.passed_on[whatif->order.passed_on_count++] = arguments[i];
  return EXIT_AS_EXPECTED;
}

static int check(const struct whatif *whatif) {
  const struct study_order *order = &whatif->order;
  if (order->shards > 0 && (order->out == NULL || order->jobs > 0 || whatif->merge))
    return complain("whatif: --shard requires --out, and excludes --jobs and --merge");
  if (order->precision > 0 && (order->shards > 0 || order->trials > 0 || whatif->merge))
    return complain(
        "whatif: --precision excludes --trials, --shard and --merge: it decides how many"
        " trials there are");
  if (order->replays && (order->out != NULL || whatif->merge))
    return complain("whatif: --replay prints one trial: it excludes --out, --shard and --merge");
  if (whatif->merge && whatif->file_count == 0)
    return complain("whatif: --merge: expected the folders of the parts");
  return EXIT_AS_EXPECTED;
}

/* --- the study --- */

/* The study of the file, or the one that a short question stands for. */
static int find_study(struct whatif *whatif, struct study *study) {
  char error[ERROR_ROOM];
  if (whatif->file_count == 0)
    return complain("whatif: expected a study, or files and --lose, --patch or --year");
  if (short_question_is_asked(&whatif->asked)) {
    whatif->asked.files = whatif->files;
    whatif->asked.file_count = whatif->file_count;
    whatif->asked.quiet = whatif->order.shards > 0;
    return short_question_study(&whatif->asked, study);
  }
  if (whatif->file_count > 1)
    return complain("whatif: expected one study, not '%s' too, or --lose, --patch or --year",
                    whatif->files[1]);
  return study_read(whatif->files[0], study, error, sizeof error) ? EXIT_AS_EXPECTED
                                                                  : complain("%s", error);
}

static int run(struct whatif *whatif) {
  struct study study = {0};
  int end = find_study(whatif, &study);
  if (end == EXIT_AS_EXPECTED && !whatif->asked.print)
    end = whatif->order.replays ? study_replay(&whatif->order, &study)
                                : study_runner_run(&whatif->order, &study);
  study_free(&study);
  return end;
}

/* Each part has the study in it, for a replay. */
static int merge(struct whatif *whatif) {
  char study[STUDY_PATH_ROOM];
  snprintf(study, sizeof study, "%s/study.scn", whatif->files[0]);
  whatif->order.passed_on[0] = study;
  whatif->order.passed_on_count = 1;
  return study_runner_merge(&whatif->order, whatif->files, whatif->file_count);
}

int whatif_command(int count, char **arguments) {
  struct whatif whatif = {.order.seed = 1, .asked.estate = ESTATE_OPTIONS_USUAL};
  study_progress_catch_interrupts();
  whatif.files = calloc((size_t)count + 1, sizeof *whatif.files);
  whatif.order.passed_on = calloc((size_t)count + 1, sizeof *whatif.order.passed_on);
  int end = whatif.files != NULL && whatif.order.passed_on != NULL
                ? EXIT_AS_EXPECTED
                : complain("whatif: out of memory");
  for (int i = 0, used = 0; i < count && end == EXIT_AS_EXPECTED; i += used)
    end = take_argument(&whatif, arguments + i, count - i, &used);
  if (end == EXIT_AS_EXPECTED)
    end = check(&whatif);
  if (end == EXIT_AS_EXPECTED && whatif.order.out != NULL)
    end = study_folder_make(whatif.order.out);
  if (end == EXIT_AS_EXPECTED)
    end = whatif.merge ? merge(&whatif) : run(&whatif);
  free(whatif.order.passed_on);
  free(whatif.files);
  return end;
}
