#include "sim/browser/page_work.h"
#include "model/state/digest.h"
#include "sim/scenario/language/interrupted_line.h"
#include "sim/scenario/language/program_version.h"
#include "sim/text/growing_array.h"
#include "sim/training/labs/submission.h"
#include <stdlib.h>
#include <string.h>

#define WORK_PREFIX "wsfcsim work "

enum { WORK_VERSION_MAX = 32 };

static const char work_is_damaged[] = "The saved work is damaged.";
static const char work_is_newer[] = "The saved work needs a newer version of wsfcsim.";
static const char work_lacks_memory[] = "There is not enough memory.";

/* --- writing --- */

void page_work_add_line(struct text *lines, struct saved_line line) {
  text_format(lines, "%c%llx %s\n", line.with_previous ? '+' : '>', (unsigned long long)line.began,
              line.command);
}

void page_work_write(const uint64_t fields[WORK_FIELD_COUNT], const struct text *lines,
                     struct text *text) {
  struct text body = {0};
  for (size_t i = 0; i < WORK_FIELD_COUNT; i++)
    text_format(&body, "%llx ", (unsigned long long)fields[i]);
  text_format(&body, "%s\n%s", program_version(), text_get(lines));
  text_format(text, WORK_PREFIX "%x %llx\n%s", (unsigned)PAGE_WORK_FORMAT,
              (unsigned long long)digest_text(DIGEST_START, text_get(&body)), text_get(&body));
  text->failed = text->failed || body.failed || lines->failed;
  text_free(&body);
}

/* --- reading --- */

static bool take_hexadecimal(char **at, char separator, uint64_t *number) {
  size_t digits = strspn(*at, "0123456789abcdef");
  if (digits == 0 || digits > 16 || (*at)[digits] != separator)
    return false;
  *number = strtoull(*at, NULL, 16);
  *at += digits + 1;
  return true;
}

/* Returns NULL if the line has no end. */
static const char *take_rest_of_line(char **at) {
  char *rest = *at, *end = strchr(rest, '\n');
  if (end == NULL)
    return NULL;
  *end = '\0';
  *at = end + 1;
  return rest;
}

/* No later release writes format 2, so this table never grows. */
static const char *version_of_defaults(uint64_t defaults) {
  static const struct {
    uint64_t first;
    const char *version;
  } releases[] = {{107, "0.12.0"}, {105, "0.11.0"}, {102, "0.10.0"}, {98, "0.9.0"},
                  {95, "0.8.0"},   {90, "0.7.0"},   {83, "0.6.0"},   {72, "0.5.0"},
                  {50, "0.4.0"},   {1, "0.3.0"},    {0, "0.2.0"}};
  size_t i = 0;
  while (defaults < releases[i].first)
    i++;
  return releases[i].version;
}

static bool take_fields(char **at, struct page_work *work) {
  uint64_t defaults = 0, program = 0;
  for (size_t i = 0; i < (work->format <= 3 ? WORK_END : WORK_FIELD_COUNT); i++)
    if (!take_hexadecimal(at, work->format == 1 && i == WORK_RECORDS ? '\n' : ' ',
                          &work->fields[i]))
      return false;
  if (work->format == 2 &&
      !(take_hexadecimal(at, ' ', &defaults) && take_hexadecimal(at, '\n', &program)))
    return false;
  if (work->format <= 3) {
    work->fields[WORK_END] = work->fields[WORK_TIME];
    work->fields[WORK_COUNTED_HINTS] = work->fields[WORK_HINTS];
    work->fields[WORK_COUNTED_SOLUTION] = work->fields[WORK_SOLUTION];
  }
  work->version = work->format <= 2 ? version_of_defaults(defaults) : take_rest_of_line(at);
  return work->version != NULL && work->version[0] != '\0' &&
         strlen(work->version) <= WORK_VERSION_MAX && strchr(work->version, '\r') == NULL;
}

static const char *take_lines(char *at, struct page_work *work) {
  while (*at != '\0') {
    char sign = *at++;
    struct saved_line line = {.with_previous = sign == '+'};
    if ((sign != '>' && sign != '+') ||
        (work->format > 2 && !take_hexadecimal(&at, ' ', &line.began)))
      return work_is_damaged;
    line.command = take_rest_of_line(&at);
    if (line.command == NULL)
      return work_is_damaged;
    struct saved_line *grown = array_with_one_more(work->lines, work->count, sizeof *grown);
    if (grown == NULL)
      return work_lacks_memory;
    work->lines = grown;
    work->lines[work->count++] = line;
  }
  return NULL;
}

const char *page_work_read(const char *text, struct page_work *work) {
  uint64_t checksum = 0;
  *work = (struct page_work){.count = 0};
  if (strncmp(text, WORK_PREFIX, strlen(WORK_PREFIX)) != 0)
    return work_is_damaged;
  char *at = work->bytes = text_duplicate(text + strlen(WORK_PREFIX));
  if (at == NULL)
    return work_lacks_memory;
  if (!take_hexadecimal(&at, ' ', &work->format) || work->format == 0)
    return work_is_damaged;
  if (work->format > PAGE_WORK_FORMAT)
    return work_is_newer;
  if (!take_hexadecimal(&at, '\n', &checksum) || checksum != digest_text(DIGEST_START, at) ||
      !take_fields(&at, work))
    return work_is_damaged;
  return take_lines(at, work);
}

void page_work_free(struct page_work *work) {
  free(work->lines);
  free(work->bytes);
}

bool page_work_is_of_this_version(const struct page_work *work) {
  return work->format > 2 && strcmp(work->version, program_version()) == 0;
}

static struct lab_help help_in_fields(uint64_t hints, uint64_t solution) {
  return (struct lab_help){hints < SIZE_MAX ? (size_t)hints : SIZE_MAX, solution != 0};
}

struct lab_help page_work_shown_help(const struct page_work *work) {
  return help_in_fields(work->fields[WORK_HINTS], work->fields[WORK_SOLUTION]);
}

struct counted_help page_work_counted_help(const struct page_work *work) {
  const uint64_t *fields = work->fields;
  return (struct counted_help){
      help_in_fields(fields[WORK_COUNTED_HINTS], fields[WORK_COUNTED_SOLUTION]),
      fields[WORK_COUNTED_IS_FINAL] != 0};
}

/* --- submitting --- */

/* In work without the times of its lines, `advance` lines let all time pass. */
bool page_work_submit(const struct page_work *work, const struct work_heading *heading,
                      struct text *text) {
  char error[LAB_ERROR_SIZE];
  struct submitted_command *commands = calloc(work->count + 1, sizeof *commands);
  for (size_t i = 0; commands != NULL && i < work->count; i++) {
    const char *line = work->lines[i].command;
    bool runs_to_its_end = i + 1 == work->count && work->fields[WORK_WAITS] != 0;
    commands[i] = (struct submitted_command){
        .time = work->lines[i].began, .text = runs_to_its_end ? scenario_line_command(line) : line};
  }
  const struct submitted_work submitted = {.lab = heading->lab,
                                           .digest = work->fields[WORK_SOURCE],
                                           .program = work->version,
                                           .result = heading->result,
                                           .has_format_1 = work->format <= 2,
                                           .help = page_work_counted_help(work).help,
                                           .commands = commands,
                                           .count = work->count,
                                           .end = work->fields[WORK_END],
                                           .steps = heading->steps};
  bool ok = commands != NULL && submission_write_work(&submitted, heading->trainee, text, error);
  if (!ok) {
    text_clear(text);
    text_add(text, commands != NULL ? error : work_lacks_memory);
  }
  free(commands);
  return ok;
}
