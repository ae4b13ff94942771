#include "sim/whatif/shard.h"
#include "sim/text/whole_file.h"
#include "sim/whatif/table_reader.h"
#include <assert.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { PATH_ROOM = 4096, SHARDS_MAX = 100000, BYTES_MAX = 1 << 30, TRIALS_MAX = 100000000 };

/* What the pages of all parts of a study have in common, word by word; then which part it is. */
#define COMMON                                                                                     \
  "wsfcsim %s\nstudy %016" PRIx64 "\ncluster %016" PRIx64 "\nseed %" PRIu64                        \
  "\ntrials %zu\nguesses %d\n"

enum { STUDY, TRIALS, GUESSES, OUTAGES, PAGE };

const char *const shard_files[] = {
    [STUDY] = "study.scn",     [TRIALS] = "trials.csv", [GUESSES] = "guesses.csv",
    [OUTAGES] = "outages.csv", [PAGE] = "shard.txt",    [PAGE + 1] = NULL};

void shard_write(size_t i, const struct findings *findings, const struct study_trials *trials,
                 const char *version, struct text *text) {
  switch (i) {
  case STUDY:
    study_write(findings->study, text);
    break;
  case TRIALS:
    study_result_csv(&findings->asked, text);
    break;
  case GUESSES:
    study_result_csv(&findings->guessed, text);
    break;
  case OUTAGES:
    outage_list_csv_header(text);
    outage_list_csv(&findings->asked.losses, findings->study, text);
    outage_list_csv(&findings->asked.outages, findings->study, text);
    break;
  default:
    text_format(text, COMMON, version, findings->study->file.digest, findings->asked.cluster,
                trials->seed, trials->count, findings->guesses.arm_count > 0);
    text_format(text, "part %zu of %zu\n", trials->shard + 1, trials->shards);
  }
}

struct merge {
  struct study *study;
  struct findings *findings;
  const char *folder;         /* at hand */
  char *common;               /* of the first page */
  bool *seen;                 /* parts */
  bool found;                 /* the folder at hand has a page */
  struct outage_list outages; /* of the worst trial of each part */
  size_t shard, shards;
  char *error;
  size_t room;
};

static bool bad(struct merge *merge, const char *format, ...) __attribute__((format(printf, 2, 3)));

static bool bad(struct merge *merge, const char *format, ...) {
  va_list arguments;
  int used = snprintf(merge->error, merge->room, "%s: ", merge->folder);
  va_start(arguments, format);
  if (used >= 0 && (size_t)used < merge->room)
    vsnprintf(merge->error + used, merge->room - (size_t)used, format, arguments);
  va_end(arguments);
  return false;
}

/* A file of the folder at hand, as a text; NULL with an error. */
static char *read_file(struct merge *merge, const char *name) {
  char path[PATH_ROOM], problem[WHOLE_FILE_PROBLEM_ROOM];
  size_t size = 0;
  int length = snprintf(path, sizeof path, "%s/%s", merge->folder, name);
  char *bytes = length < 0 || (size_t)length >= sizeof path
                    ? NULL
                    : whole_file_read(path, BYTES_MAX, &size, problem);
  char *text = bytes == NULL ? NULL : realloc(bytes, size + 1);
  if (text == NULL) {
    free(bytes);
    (void)bad(merge, "%s: %s", name, bytes == NULL ? problem : "out of memory");
    return NULL;
  }
  text[size] = '\0';
  return text;
}

/* --- the page --- */

static bool is_damaged(struct merge *merge) {
  return bad(merge, "shard.txt is damaged, or no page of a study's part");
}

/* The first folder says what the study is. */
static bool begin(struct merge *merge, const char *common) {
  char version[64], path[PATH_ROOM], problem[600];
  uint64_t digest = 0, cluster = 0, seed = 0;
  size_t trials = 0;
  int guesses = 0;
  if (sscanf(common,
             "wsfcsim %63s study %" SCNx64 " cluster %" SCNx64 " seed %" SCNu64
             " trials %zu guesses %d",
             version, &digest, &cluster, &seed, &trials, &guesses) != 6 ||
      trials == 0 || trials > TRIALS_MAX || seed == 0)
    return is_damaged(merge);
  snprintf(path, sizeof path, "%s/%s", merge->folder, shard_files[STUDY]);
  if (!study_read(path, merge->study, problem, sizeof problem))
    return bad(merge, "%s", problem);
  if (merge->study->file.digest != digest)
    return bad(merge, "%s is not the study of shard.txt", shard_files[STUDY]);
  struct findings *findings = merge->findings;
  size_t guessed = trials < GUESS_TRIALS_MAX ? trials : GUESS_TRIALS_MAX;
  merge->common = malloc(strlen(common) + 1);
  merge->seen = calloc(merge->shards, sizeof *merge->seen);
  if (merge->common == NULL || merge->seen == NULL ||
      !findings_open(findings, merge->study, seed, guesses != 0) ||
      !study_result_open(&findings->asked, merge->study, trials) ||
      !study_result_open(&findings->guessed, &findings->guesses, guessed))
    return bad(merge, "out of memory");
  findings->asked.cluster = cluster;
  memcpy(merge->common, common, strlen(common) + 1);
  return true;
}

static bool read_page(struct merge *merge, char *page) {
  size_t shard = 0, shards = 0;
  char *part = strstr(page, "\npart ");
  if (part == NULL || sscanf(part, "\npart %zu of %zu", &shard, &shards) != 2 || shard == 0 ||
      shard > shards || shards > SHARDS_MAX)
    return is_damaged(merge);
  *part = '\0';
  if (merge->common == NULL) {
    merge->shards = shards;
    if (!begin(merge, page))
      return false;
  }
  if (strcmp(page, merge->common) != 0 || shards != merge->shards)
    return bad(merge,
               "this part belongs to another study, cluster, version, seed or number of trials");
  if (merge->seen[shard - 1])
    return bad(merge, "part %zu of %zu is there twice", shard, shards);
  merge->seen[shard - 1] = true;
  merge->shard = shard - 1;
  return true;
}

/* --- its tables --- */

static bool find_arm(const struct study *study, const char *name, size_t *arm) {
  for (*arm = 0; name != NULL && *arm < study->arm_count; ++*arm)
    if (strcmp(study->arms[*arm].name, name) == 0)
      return true;
  return false;
}

static bool read_trial(struct merge *merge, struct study_result *result, char *line) {
  struct outcome outcome;
  uint64_t trial = 0;
  size_t arm = 0;
  const char *name = table_take_name(&line);
  bool ok = find_arm(result->study, name, &arm) && table_take_number(&line, &trial);
#define OUTCOME(name, meaning) ok = ok && table_take_number(&line, &outcome.name);
#include "sim/whatif/outcome.def"
  if (!ok || *line != '\0' || trial >= result->trials || outcome.seed == 0 ||
      trial % merge->shards != merge->shard)
    return false;
  struct outcome *place = &result->outcomes[(size_t)trial * result->study->arm_count + arm];
  bool is_new = place->seed == 0;
  *place = outcome;
  return is_new;
}

static bool read_asked(struct merge *merge, char *line) {
  return read_trial(merge, &merge->findings->asked, line);
}

static bool read_guessed(struct merge *merge, char *line) {
  return read_trial(merge, &merge->findings->guessed, line);
}

static bool read_outage(struct merge *merge, char *line) {
  struct listed_outage row = {0};
  uint64_t trial = 0, of_host = 0, lasting = 0;
  const char *arm = table_take_name(&line);
  bool ok = find_arm(merge->study, arm, &row.arm) && table_take_number(&line, &trial);
  row.lost = ok ? table_take_name(&line) : NULL;
  row.name = row.lost != NULL ? table_take_name(&line) : NULL;
  ok = row.name != NULL && table_take_number(&line, &of_host) &&
       table_take_cause(&line, &row.outage.cause) && table_take_number(&line, &row.outage.since) &&
       table_take_number(&line, &row.outage.until) && table_take_number(&line, &lasting) &&
       *line == '\0' && trial < merge->findings->asked.trials;
  if (!ok)
    return false;
  row.trial = (size_t)trial;
  row.outage.of_host = of_host != 0;
  row.outage.lasting = lasting != 0;
  bool is_loss = row.lost[0] != '\0';
  if (!is_loss)
    row.lost = NULL;
  outage_list_add(is_loss ? &merge->findings->asked.losses : &merge->outages, &row);
  return true;
}

static bool read_table(struct merge *merge, size_t file, const char *header,
                       bool (*read)(struct merge *merge, char *line)) {
  const char *name = shard_files[file];
  char *text = read_file(merge, name), *rest = text;
  char *line = text == NULL ? NULL : table_next_line(&rest);
  bool ok = line != NULL && strcmp(line, header) == 0;
  if (text != NULL && !ok)
    (void)bad(merge, "%s has other columns than this version writes", name);
  size_t number = 2;
  for (line = ok ? table_next_line(&rest) : NULL; ok && line != NULL;
       line = table_next_line(&rest), number++)
    ok = read(merge, line) ||
         bad(merge, "%s:%zu: nothing of this part, or something that is there twice", name, number);
  if (ok && rest[0] != '\0')
    ok = bad(merge, "%s: the last line is not complete", name);
  free(text);
  return ok;
}

static bool read_tables(struct merge *merge) {
  static const char trials[] = "arm,trial"
#define OUTCOME(name, meaning) "," #name
#include "sim/whatif/outcome.def"
      ;
  struct text outages = {0};
  outage_list_csv_header(&outages);
  bool ok = !outages.failed;
  if (ok)
    outages.bytes[outages.used - 1] = '\0';
  ok = ok && read_table(merge, TRIALS, trials, read_asked) &&
       read_table(merge, GUESSES, trials, read_guessed) &&
       read_table(merge, OUTAGES, outages.bytes, read_outage);
  text_free(&outages);
  return ok;
}

static bool read_folder(struct merge *merge) {
  char *page = read_file(merge, shard_files[PAGE]);
  merge->found = page != NULL; /* a part that was stopped early may have left nothing */
  bool ok = merge->found && read_page(merge, page) && read_tables(merge);
  free(page);
  return ok;
}

/* --- all of them --- */

static bool has_all(struct merge *merge, const struct study_result *result) {
  size_t arms = result->study->arm_count;
  for (size_t i = 0; i < result->trials * arms; i++)
    if (result->outcomes[i].seed == 0) {
      snprintf(merge->error, merge->room, "trial %zu of part %zu is missing", i / arms,
               i / arms % merge->shards + 1);
      return false;
    }
  return true;
}

static bool is_whole(struct merge *merge) {
  assert(merge->shards > 0);
  for (size_t i = 0; i < merge->shards; i++)
    if (!merge->seen[i]) {
      snprintf(merge->error, merge->room, "part %zu of %zu is missing", i + 1, merge->shards);
      return false;
    }
  return has_all(merge, &merge->findings->asked) && has_all(merge, &merge->findings->guessed);
}

/* Each part has kept its worst trial; of all of them one is the worst. */
static void keep_worst(struct merge *merge) {
  struct study_result *asked = &merge->findings->asked;
  struct study_place worst = study_result_worst(asked);
  for (size_t i = 0; i < merge->outages.count; i++) {
    const struct listed_outage *row = &merge->outages.rows[i];
    if (asked->trials == 1 || (row->arm == worst.arm && row->trial == worst.trial))
      outage_list_add(&asked->outages, row);
  }
}

bool shard_merge(const char *const *folders, size_t count, bool partial, struct study *study,
                 struct findings *findings, char *error, size_t room) {
  struct merge merge = {.study = study, .findings = findings, .error = error, .room = room};
  bool ok = true;
  *study = (struct study){0};
  (void)findings_open(findings, study, 1, false);
  for (size_t i = 0; ok && i < count; i++) {
    merge.folder = folders[i];
    ok = read_folder(&merge) || (partial && !merge.found);
  }
  if (ok && merge.common == NULL) {
    snprintf(error, room, "no part has a trial");
    ok = false;
  }
  ok = ok && (partial || is_whole(&merge));
  if (ok)
    keep_worst(&merge);
  outage_list_free(&merge.outages);
  free(merge.common);
  free(merge.seen);
  return ok;
}
