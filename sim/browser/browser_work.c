/* The trainee's work as a scenario, as a submission, and as the page keeps it for a reload:
 *
 *   wsfcsim work 2 CHECKSUM
 *   SOURCE HINTS SOLUTION SETTLING TIME RECORDS DEFAULTS PROGRAM
 *   >a command that undo takes back
 *   +a line that goes with it
 *
 * The numbers are hexadecimal.  The checksum covers the following lines.  SOURCE is the digest of
 * the lab or scenario; the page finds work by it.  TIME and RECORDS show whether the lines still
 * lead to the same state.  PROGRAM is a digest of wsfcsim's version: another version may take other
 * steps to that state, so its RECORDS are not compared.  Format 1, of release 0.2.0, ends with
 * RECORDS. */
#include "model/state/digest.h"
#include "model/state/release_defaults.h"
#include "model/updating/updating_run.h"
#include "sim/browser/browser_state.h"
#include "sim/labs/lab_rules.h"
#include "sim/labs/submission.h"
#include "sim/requests/world_steps.h"
#include "sim/scenario/language/program_version.h"
#include <stdlib.h>
#include <string.h>

#define WORK_PREFIX "wsfcsim work "

enum { WORK_FORMAT = 2 };

enum work_field {
  SOURCE,
  HINTS,
  SOLUTION,
  SETTLING,
  TIME,
  RECORDS,
  DEFAULTS,
  PROGRAM,
  FIELD_COUNT
};

static const char damaged[] = "The saved work is damaged.";
static const char outdated[] = "The saved work is from another version of wsfcsim.";

static bool refuse(struct text *error, const char *sentence) {
  text_clear(error);
  text_add(error, sentence);
  return false;
}

/* --- the work --- */

static void describe(const struct browser *browser, uint64_t fields[FIELD_COUNT]) {
  struct lab_help help =
      browser->attempt != NULL ? lab_attempt_help(browser->attempt) : (struct lab_help){0};
  fields[SOURCE] = browser->source_digest;
  fields[HINTS] = help.hints;
  fields[SOLUTION] = help.solution_shown;
  fields[SETTLING] = browser->settling || (browser->waits && !browser->hurries);
  fields[TIME] = world_now(browser_world(browser));
  fields[RECORDS] = world_record_count(browser_world(browser));
  fields[DEFAULTS] = world_cluster(browser_world(browser))->defaults;
  fields[PROGRAM] = digest_text(DIGEST_START, program_version());
}

void browser_work(struct browser *browser, struct text *text) {
  struct text body = {0}, open = {0};
  uint64_t fields[FIELD_COUNT];
  describe(browser, fields);
  for (size_t i = 0; i < FIELD_COUNT; i++)
    text_format(&body, "%llx%c", (unsigned long long)fields[i], i + 1 < FIELD_COUNT ? ' ' : '\n');
  for (size_t i = browser->setup_count; i < browser->transcript.count; i++) {
    const struct transcript_line *line = &browser->transcript.lines[i];
    text_format(&body, "%c%s\n", line->with_previous ? '+' : '>', line->command);
  }
  if (browser_open_line(browser, &open))
    text_format(&body, "%c%s\n",
                browser->waits && !(browser->text.runs && browser->text.has_changed) ? '>' : '+',
                text_get(&open));
  text_format(text, WORK_PREFIX "%x %llx\n%s", (unsigned)WORK_FORMAT,
              (unsigned long long)digest_text(DIGEST_START, text_get(&body)), text_get(&body));
  text->failed = text->failed || body.failed || open.failed;
  text_free(&body);
  text_free(&open);
}

static bool read_number(const char **at, char separator, uint64_t *number) {
  size_t digits = strspn(*at, "0123456789abcdef");
  if (digits == 0 || digits > 16 || (*at)[digits] != separator)
    return false;
  *number = strtoull(*at, NULL, 16);
  *at += digits + 1;
  return true;
}

static bool replay_line(struct browser *browser, const char *line, bool with_previous) {
  char error[LAB_ERROR_SIZE];
  return (browser->attempt == NULL ||
          lab_permits(lab_attempt_lab(browser->attempt), line, error)) &&
         browser_play(browser, line, with_previous);
}

static bool replay_lines(struct browser *browser, const char *at, struct text *error) {
  struct text line = {0};
  bool ok = true;
  while (ok && *at != '\0') {
    size_t length = strcspn(at, "\n");
    ok = ((*at == '>' || *at == '+') && at[length] == '\n') || refuse(error, damaged);
    if (!ok)
      break;
    text_clear(&line);
    text_add_n(&line, at + 1, length - 1);
    ok = replay_line(browser, text_get(&line), *at == '+') || refuse(error, outdated);
    at += length + 1;
  }
  text_free(&line);
  return ok;
}

/* Leaves `at` on the first command. */
static bool read_fields(const char **at, uint64_t saved[FIELD_COUNT], struct text *error) {
  uint64_t format = 0, checksum = 0;
  if (strncmp(*at, WORK_PREFIX, strlen(WORK_PREFIX)) != 0)
    return refuse(error, damaged);
  *at += strlen(WORK_PREFIX);
  if (!read_number(at, ' ', &format) || format == 0 || format > WORK_FORMAT)
    return refuse(error, outdated);
  if (!read_number(at, '\n', &checksum) || checksum != digest_text(DIGEST_START, *at))
    return refuse(error, damaged);
  size_t count = format == 1 ? RECORDS + 1 : FIELD_COUNT;
  saved[DEFAULTS] = DEFAULTS_0_2;
  saved[PROGRAM] = 0;
  for (size_t i = 0; i < count; i++)
    if (!read_number(at, i + 1 < count ? ' ' : '\n', &saved[i]))
      return refuse(error, damaged);
  return saved[DEFAULTS] <= release_defaults_newest() || refuse(error, outdated);
}

bool browser_take_defaults(struct browser *browser, const char *work, struct text *error) {
  uint64_t saved[FIELD_COUNT];
  if (!read_fields(&work, saved, error))
    return false;
  browser->options.defaults_given = true;
  browser->options.defaults = (uint32_t)saved[DEFAULTS];
  return true;
}

bool browser_resume(struct browser *browser, const char *work, struct text *error) {
  uint64_t saved[FIELD_COUNT], reached[FIELD_COUNT];
  const char *at = work;
  if (!read_fields(&at, saved, error))
    return false;
  if (saved[SOURCE] != browser->source_digest)
    return refuse(error, "The saved work is from another version of this lab or scenario.");
  if (!replay_lines(browser, at, error))
    return false;
  describe(browser, reached);
  if (reached[TIME] != saved[TIME] ||
      (reached[PROGRAM] == saved[PROGRAM] && reached[RECORDS] != saved[RECORDS]))
    return refuse(error, outdated);
  if (browser->attempt != NULL) {
    size_t hints = lab_attempt_lab(browser->attempt)->hints.count;
    lab_attempt_set_help(browser->attempt,
                         (struct lab_help){saved[HINTS] < hints ? (size_t)saved[HINTS] : hints,
                                           saved[SOLUTION] != 0});
  }
  if (saved[SETTLING] != 0 ||
      updating_run_active(world_cluster(browser_world(browser))) != CLUSTER_NONE)
    browser_begin_settling(browser);
  return true;
}

/* --- files for the trainee --- */

bool browser_scenario(struct browser *browser, struct text *text) {
  struct text open = {0};
  transcript_save(&browser->transcript, text);
  if (browser_open_line(browser, &open))
    transcript_write_line(text_get(&open),
                          browser->waits ? text_get(&browser->scenario->output) : "", text);
  text->failed = text->failed || open.failed;
  text_free(&open);
  return text->used <= SCENARIO_BYTES_MAX ||
         refuse(text, "The scenario would be larger than 16 MiB.");
}

bool browser_submission(struct browser *browser, const char *trainee, struct text *text) {
  if (browser->attempt == NULL)
    return refuse(text, "Only a lab can be submitted.");
  const struct transcript *transcript = &browser->transcript;
  struct submitted_command *commands = calloc(transcript->count + 1, sizeof *commands);
  if (commands == NULL)
    return refuse(text, "There is not enough memory.");
  struct text open = {0};
  char error[LAB_ERROR_SIZE];
  size_t count = 0;
  for (size_t i = browser->setup_count; i < transcript->count; i++)
    commands[count++] = (struct submitted_command){.time = transcript->lines[i].began,
                                                   .text = transcript->lines[i].command};
  if (browser_open_line(browser, &open))
    commands[count++] =
        (struct submitted_command){.time = browser->noted_at, .text = text_get(&open)};
  bool ok = submission_write(browser->attempt, trainee, commands, count,
                             world_now(browser_world(browser)), text, error);
  text->failed = text->failed || open.failed;
  text_free(&open);
  free(commands);
  return ok || refuse(text, error);
}
