#include "tools/command/whatif/short_question.h"
#include "sim/estate/estate.h"
#include "sim/scenario/language/quantity.h"
#include "sim/whatif/arm_world.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/subcommands.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { ERROR_ROOM = 1024 };

const struct command_option question_option_table[] = {
    {"--lose", OPTION_NONEMPTY_TEXT("each|HOST,...", struct short_question, question.lose),
     .expected = "each, or names of hosts",
     .help = "What happens if a host fails? Tries each host, or the named ones, one at a time."},
    {"--patch", OPTION_FLAG(struct short_question, question.patch),
     .help = "What happens if the hosts are drained and restarted one after another?"},
    {"--reboot", OPTION_QUANTITY_TEXT("DURATION", struct short_question, question.reboot),
     .quantity = QUANTITY_DURATION, .least = 1,
     .help = "With --patch: how long each host is off (default 10min)."},
    {"--network", OPTION_NONEMPTY_TEXT("SPEED,...", struct short_question, question.network),
     .expected = "a speed such as 10Gbit, or several",
     .help = "With --patch: compares these speeds of the live migration network."},
    {"--parallel", OPTION_NONEMPTY_TEXT("N,...", struct short_question, question.parallel),
     .expected = "numbers of simultaneous live migrations, such as 1,2,4",
     .help = "With --patch: compares these numbers of simultaneous live migrations."},
    {"--year", OPTION_FLAG(struct short_question, question.year),
     .help = "How much downtime does a year of random host failures cause?"},
    {"--hosts", OPTION_NONEMPTY_TEXT("+N,...", struct short_question, question.hosts),
     .expected = "numbers of additional hosts, such as +0,+1",
     .help = "With --year: compares these numbers of additional hosts."},
    {"--study", OPTION_FLAG(struct short_question, print),
     .help = "Prints the question as a study file, instead of answering it."},
    {0}};

bool short_question_is_asked(const struct short_question *question) {
  const struct question *asked = &question->question;
  return asked->lose != NULL || asked->patch || asked->year;
}

static int check(const struct short_question *question) {
  const struct question *asked = &question->question;
  if ((asked->lose != NULL) + asked->patch + asked->year != 1)
    return complain("whatif: expected one of --lose, --patch and --year");
  if (!asked->patch && (asked->reboot != NULL || asked->network != NULL || asked->parallel != NULL))
    return complain("whatif: --reboot, --network and --parallel belong to --patch");
  if (!asked->year && asked->hosts != NULL)
    return complain("whatif: --hosts belongs to --year");
  return EXIT_AS_EXPECTED;
}

/* --- the cluster --- */

static bool is_scenario(const char *path) {
  size_t length = strlen(path);
  return length > 4 && strcmp(path + length - 4, ".scn") == 0;
}

/* Recognizes a SQLite file by its header. */
static bool is_database(const char *path) {
  static const char magic[16] = "SQLite format 3";
  char begins[sizeof magic] = "";
  FILE *file = fopen(path, "rb");
  size_t size = file == NULL ? 0 : fread(begins, 1, sizeof begins, file);
  if (file != NULL)
    (void)fclose(file);
  return size == sizeof magic && memcmp(begins, magic, sizeof magic) == 0;
}

static int import(const struct short_question *question, struct text *study) {
  struct estate *estate = calloc(1, sizeof *estate);
  if (estate == NULL)
    return complain("whatif: out of memory");
  bool ok = estate_read(estate, question->files, question->file_count, &question->estate);
  if (!question->quiet)
    print_text(stderr, text_get(&estate->notes));
  ok = ok && estate_write_scenario(estate, study);
  int result = ok ? EXIT_AS_EXPECTED
                  : complain("whatif: %s",
                             estate->error.used > 0 ? text_get(&estate->error) : "out of memory");
  if (estate->scenario.used == 0) { /* else it is the collector's inventory, which states these */
    text_add(study,
             "\nassume \"witness\" \"a file share that never fails\" \"default of import\"\n");
    if (question->question.network == NULL) /* else each arm has its own */
      text_format(study,
                  "assume \"network for live migrations\" \"%s\" \"--bandwidth, or its default\"\n",
                  question->estate.bandwidth);
    text_add(study, "assume \"VM memory write rate\" \"48 MiB changed in 1 s, 213 MiB in 10 s\" "
                    "\"default of import\"\n");
  }
  if (ok)
    estate_write_assumptions(estate, study);
  estate_free(estate);
  free(estate);
  return result;
}

/* Starts the study with the commands that build the cluster. */
static int write_layout(const struct short_question *question, struct text *study) {
  const char *path = question->files[0];
  bool scenario = is_scenario(path);
  if (!scenario && !is_database(path))
    return import(question, study);
  if (question->file_count > 1)
    return complain("whatif: expected one %s, not '%s' too", scenario ? "scenario" : "database",
                    question->files[1]);
  text_format(study, "%s \"%s\"\n", scenario ? "include" : "database", path);
  return EXIT_AS_EXPECTED;
}

/* Whether the text already defines trials. */
static bool is_study(const struct text *text) {
  struct study study;
  char error[ERROR_ROOM];
  bool is = study_take("the question", text, &study, error, sizeof error);
  study_free(&study);
  return is;
}

/* Builds the cluster once to find its hosts, then appends the arms and trials. */
static int write_rest(const struct question *question, struct text *text) {
  struct study layout;
  struct world *world = NULL;
  struct text probe = {0};
  char error[ERROR_ROOM];
  text_add(&probe, text_get(text));
  text_add(&probe, "\nhorizon 1h\n");
  bool ok = study_take("the question", &probe, &layout, error, sizeof error) &&
            arm_world_common(&layout, &world, error, sizeof error);
  if (ok && world == NULL) {
    snprintf(error, sizeof error, "there is no host");
    ok = false;
  }
  if (ok && world_cluster(world)->count[OBJECT_VM] == 0) {
    (void)snprintf(
        error, sizeof error,
        "there is no virtual machine to study: expected a list of VMs, or a cluster that has VMs");
    ok = false;
  }
  text_add(text, "\n");
  ok = ok && question_write(question, world, text, error, sizeof error);
  world_destroy(world);
  study_free(&layout);
  text_free(&probe);
  return ok ? EXIT_AS_EXPECTED : complain("whatif: %s", error);
}

int short_question_study(const struct short_question *question, struct study *study) {
  struct text text = {0};
  char error[ERROR_ROOM];
  *study = (struct study){0};
  int result = check(question);
  if (result == EXIT_AS_EXPECTED)
    result = write_layout(question, &text);
  if (result == EXIT_AS_EXPECTED && is_study(&text))
    result = complain("whatif: %s is a study already: run it without --lose, --patch and --year, "
                      "or use them on the scenario that it includes",
                      question->files[0]);
  if (result == EXIT_AS_EXPECTED)
    result = write_rest(&question->question, &text);
  if (result == EXIT_AS_EXPECTED && question->print)
    fputs(text_get(&text), stdout);
  if (result == EXIT_AS_EXPECTED && !study_take("the question", &text, study, error, sizeof error))
    result = complain("whatif: %s", error);
  text_free(&text);
  return result;
}
