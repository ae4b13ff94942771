#include "sim/scenario/gap_summary.h"
#include "model/state/object_name.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/text/environment.h"
#include "sim/text/input_file.h"
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { SUMMARY_LINES_MAX = 20 };

/* Any other value means strict, so that a misspelling cannot let a test pass. */
struct gap_policy gap_policy_of(const char *strict, const char *allowed) {
  bool is_off = strict == NULL || strict[0] == '\0' || strcmp(strict, "0") == 0 ||
                object_name_is(strict, "false");
  return (struct gap_policy){.strict = !is_off, .prints_note = !is_off, .allowed = allowed};
}

static bool allows_name(const struct gap_policy *policy, const char *kind, const char *name) {
  char pattern[GAP_TEXT_ROOM], with_kind[GAP_KIND_ROOM + GAP_TEXT_ROOM];
  snprintf(with_kind, sizeof with_kind, "%s %s", kind, name);
  for (const char *at = policy->allowed; at != NULL && *at != '\0';) {
    size_t length = strcspn(at, ";");
    snprintf(pattern, sizeof pattern, "%.*s", (int)length, at);
    /* The kind must be written out, or "c*" would allow every command and class. */
    bool has_kind = strncmp(pattern, with_kind, strlen(kind) + 1) == 0;
    if (length > 0 && name_pattern_matches(pattern, has_kind ? with_kind : name))
      return true;
    at += length + (at[length] == ';');
  }
  return false;
}

/* The words before a colon name a family, such as "a limit of wsfcsim", and allow all of it. */
bool gap_policy_allows(const struct gap_policy *policy, const char *kind, const char *name) {
  char family[GAP_TEXT_ROOM];
  snprintf(family, sizeof family, "%.*s", (int)strcspn(name, ":"), name);
  return allows_name(policy, kind, name) ||
         (strcmp(kind, "behaviour") == 0 && allows_name(policy, kind, family));
}

static bool is_allowed(const struct gap_policy *policy, const struct gap *gap) {
  return gap_policy_allows(policy, gap->kind, gap->name);
}

/* The first gap that fails the run, or NULL. */
static const struct gap *failing_gap(const struct gap_policy *policy,
                                     const struct gap_record *record, struct gap *room) {
  const struct gap *gap = NULL;
  for (size_t i = 0; policy->strict && (gap = gap_record_at(record, i, room)) != NULL; i++)
    if (!is_allowed(policy, gap))
      return gap;
  return NULL;
}

static bool fails_for_errors(const struct gap_policy *policy, const struct gap_record *record) {
  return policy->strict && record->errors != NULL;
}

bool gap_policy_fails(const struct gap_policy *policy, const struct gap_record *record) {
  struct gap room;
  return failing_gap(policy, record, &room) != NULL || fails_for_errors(policy, record);
}

void gap_policy_list_failures(const struct gap_policy *policy, const struct gap_record *record,
                              struct text *lines) {
  struct gap room;
  const struct gap *gap = NULL;
  for (size_t i = 0; policy->strict && (gap = gap_record_at(record, i, &room)) != NULL; i++)
    if (!is_allowed(policy, gap))
      text_format(lines, "Strict mode does not allow the %s %s.\n", gap->kind, gap->name);
  for (size_t i = 0; fails_for_errors(policy, record) && i < record->errors->count; i++) {
    gap = &record->errors->gaps[i];
    text_format(lines, "Strict mode does not allow the %s at %s.\n", gap->kind, gap->place);
  }
}

static bool is_not_found(const struct gap_policy *policy, const struct gap *gap) {
  if (policy->not_found == NULL || strcmp(gap->kind, "command") != 0)
    return false;
  for (const char *name = NULL; (name = string_list_next(policy->not_found, name)) != NULL;)
    if (object_name_is(name, gap->name))
      return true;
  return false;
}

/* Prints the gaps that are allowed, or the others. `count` counts them, printed or not. */
static void print_gaps(const struct gap_policy *policy, const struct gap_record *record,
                       bool not_found, bool allowed, size_t *count) {
  struct gap room;
  const struct gap *gap = NULL;
  for (size_t i = 0; (gap = gap_record_at(record, i, &room)) != NULL; i++) {
    if (is_allowed(policy, gap) != allowed || is_not_found(policy, gap) != not_found ||
        ++*count > SUMMARY_LINES_MAX)
      continue;
    if (*count == 1)
      fprintf(stderr, "wsfcsim: these were used, but %s:\n",
              not_found ? "not found" : "are not modelled");
    fprintf(stderr, "  %s %s", gap->kind, gap->name);
    if (gap->count > 1)
      fprintf(stderr, ", %" PRIu64 " times", gap->count);
    if (gap->place[0] != '\0')
      fprintf(stderr, ", %sat %s", gap->count > 1 ? "first " : "", gap->place);
    fputs(allowed ? " (allowed)\n" : "\n", stderr);
  }
}

/* The length of "CLASS." if the record has several failing properties of the gap's class, or 0.
 * `is_first` says whether the gap is the first of them. */
static size_t shared_class(const struct gap_policy *policy, const struct gap_record *record,
                           size_t position, const struct gap *gap, bool *is_first) {
  struct gap room;
  const struct gap *other = NULL;
  size_t length = strcspn(gap->name, ".") + 1, shared = 0;
  *is_first = true;
  for (size_t i = 0; (other = gap_record_at(record, i, &room)) != NULL; i++)
    if (i != position && strcmp(gap->kind, "property") == 0 &&
        strcmp(other->kind, gap->kind) == 0 && strncmp(other->name, gap->name, length) == 0 &&
        !is_allowed(policy, other)) {
      *is_first = *is_first && i > position;
      shared = length;
    }
  return shared;
}

static void print_options(const struct gap_policy *policy, const struct gap_record *record) {
  struct gap room;
  const struct gap *gap = NULL;
  size_t count = 0;
  for (size_t i = 0; count < SUMMARY_LINES_MAX && (gap = gap_record_at(record, i, &room)) != NULL;
       i++) {
    bool is_first = true;
    size_t length = shared_class(policy, record, i, gap, &is_first);
    if (is_allowed(policy, gap) || !is_first)
      continue;
    count++;
    fprintf(stderr, "  --allow-gap '%s ", gap->kind);
    /* A shell, or the pattern itself, would give these characters another meaning. */
    for (size_t at = 0; at < (length > 0 ? length : strlen(gap->name)); at++)
      fputc(strchr("';`[]*", gap->name[at]) != NULL ? '?' : gap->name[at], stderr);
    fputs(length > 0 ? "*'\n" : "'\n", stderr);
  }
}

static void print_stand_ins(const struct gap_record *entries) {
  const struct gap *end = entries->gaps + entries->count;
  size_t used = 0;
  for (const struct gap *one = entries->gaps; one < end; one++)
    used += strcmp(one->kind, GAP_USED_STAND_IN) == 0;
  fprintf(stderr, "wsfcsim: stand-ins used: %zu of %zu\n", used, entries->count - used);
  for (const struct gap *one = entries->gaps; one < end; one++) {
    bool is_used = false;
    for (const struct gap *use = one; use < end && !is_used; use++)
      is_used = strcmp(use->kind, GAP_USED_STAND_IN) == 0 && object_name_is(use->name, one->name);
    if (!is_used)
      fprintf(stderr, "  never used: %s, at %s\n", one->name, one->place);
  }
}

static void print_failed_set_up(const struct gap *line) {
  const char *output = line->name;
  fprintf(stderr,
          "wsfcsim: strict mode fails the run, because this line of the set-up has failed: %s\n"
          "If it is meant to fail, expect its output. Put this below it, and then an empty line:\n"
          "----\n",
          line->place);
  for (const char *end = NULL; (end = strstr(output, GAP_LINE_SEPARATOR)) != NULL;
       output = end + strlen(GAP_LINE_SEPARATOR))
    fprintf(stderr, "%.*s\n", (int)(end - output), output);
  if (strlen(line->name) > GAP_TEXT_ROOM - sizeof GAP_LINE_SEPARATOR - 1)
    fputs("('wsfcsim run --rewrite' then adds the rest of the output)\n", stderr);
}

static void print_errors(const struct gap_record *errors) {
  size_t displayed = 0;
  for (size_t i = 0; i < errors->count && i < SUMMARY_LINES_MAX; i++) {
    const struct gap *error = &errors->gaps[i];
    if (strcmp(error->kind, GAP_FAILED_SET_UP) == 0) {
      print_failed_set_up(error);
      displayed = 0;
      continue;
    }
    if (displayed++ == 0)
      fputs("wsfcsim: strict mode fails the run, because these errors were displayed:\n", stderr);
    fprintf(stderr, "  %s%s%s\n", error->place, error->place[0] != '\0' ? ": " : "", error->name);
  }
}

bool gap_summary_print_note(const struct gap_policy *policy, const struct gap_record *record) {
  bool prints = policy->prints_note && record->has_migration_code;
  if (prints)
    fputs("wsfcsim: note: " MIGRATION_CODE_NOTE "\n", stderr);
  return prints;
}

void gap_summary_print(const struct gap_policy *policy, const struct gap_record *record) {
  (void)gap_summary_print_note(policy, record);
  if (record->stand_ins != NULL && record->stand_ins->count > 0)
    print_stand_ins(record->stand_ins);
  for (int not_found = 0; not_found <= 1; not_found++) {
    size_t count = 0;
    print_gaps(policy, record, not_found, false, &count);
    print_gaps(policy, record, not_found, true, &count);
    if (count > SUMMARY_LINES_MAX)
      fprintf(stderr, "  and %zu more; Get-SimulatedGap and 'show gaps' list them all\n",
              count - SUMMARY_LINES_MAX);
  }
  if (fails_for_errors(policy, record))
    print_errors(record->errors);
  if (failing_gap(policy, record, &(struct gap){.count = 0}) == NULL)
    return;
  fputs(
      "wsfcsim: strict mode fails the run; these options, or their patterns in " GAP_ALLOW_VARIABLE
      ", would accept the gaps:\n",
      stderr);
  print_options(policy, record);
}

/* The PowerShell modules open their cluster at their import, where they show no warning. */
static void warn_of_set_up(const struct gap_record *errors) {
  for (const struct gap *line = errors->gaps; line < errors->gaps + errors->count; line++)
    if (strcmp(line->kind, GAP_FAILED_SET_UP) == 0)
      fprintf(stderr, "wsfcsim: warning: this line of the set-up has failed: %s\n", line->place);
}

void gap_summary_print_as_client(const struct gap_policy *policy, const struct gap_record *record) {
  const char *server = environment_value("WSFCSIM_SERVER"),
             *reporter = environment_value(GAP_SERVER_VARIABLE);
  struct gap room;
  const struct gap *gap = failing_gap(policy, record, &room);
  if (server == NULL || reporter == NULL || strcmp(server, reporter) != 0) {
    if (!policy->strict && record->errors != NULL)
      warn_of_set_up(record->errors);
    gap_summary_print(policy, record);
    return;
  }
  if (environment_value(GAP_NOTE_VARIABLE) == NULL)
    (void)gap_summary_print_note(policy, record);
  if (fails_for_errors(policy, record))
    print_errors(record->errors);
  if (gap != NULL)
    fprintf(stderr, "wsfcsim: strict mode fails this program, which used the %s %s\n", gap->kind,
            gap->name);
}

bool gap_file_read(const char *path, struct gap_record *record) {
  char line[GAP_KIND_ROOM + 2 * GAP_TEXT_ROOM + 32];
  FILE *file = input_file_open(path);
  if (file == NULL)
    return false;
  while (fgets(line, sizeof line, file) != NULL)
    gap_record_read(record, line);
  bool ok = ferror(file) == 0;
  (void)fclose(file);
  return ok;
}
