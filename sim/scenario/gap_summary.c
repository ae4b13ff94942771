#include "sim/scenario/gap_summary.h"
#include "model/state/object_name.h"
#include "sim/text/environment.h"
#include "sim/text/input_file.h"
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { SUMMARY_LINES_MAX = 20 };

static const char *verdict_of(const struct gap_policy *policy) {
  return policy->rule == GAPS_ARE_STRICT ? "strict mode fails the run" : "the run fails";
}

/* --- the list --- */

static bool is_not_found(const struct gap_policy *policy, const struct gap *gap) {
  if (policy->not_found == NULL || strcmp(gap->kind, "command") != 0)
    return false;
  for (const char *name = NULL; (name = string_list_next(policy->not_found, name)) != NULL;)
    if (object_name_is(name, gap->name))
      return true;
  return false;
}

/* Why a gap that is listed does not fail the run. */
static const char *remark_on(const struct gap_policy *policy, const struct gap *gap) {
  if (gap_policy_allows(policy, gap->kind, gap->name))
    return " (allowed)";
  if (policy->rule == GAPS_ARE_LISTED || gap_policy_fails_entry(policy, gap))
    return "";
  if (gap->excused < gap->count)
    return " (stored; no result here depends on it)";
  return policy->excuses_set_up ? " (part of the cluster's description)" : " (allowed)";
}

/* Adds the gaps that have a remark, or the others. `count` counts them, added or not. */
static void list_gaps(const struct gap_policy *policy, const struct gap_record *record,
                      bool not_found, bool has_remark, size_t *count, struct text *out) {
  struct gap room;
  const struct gap *gap = NULL;
  for (size_t i = 0; (gap = gap_record_at(record, i, &room)) != NULL; i++) {
    const char *remark = remark_on(policy, gap);
    if ((remark[0] != '\0') != has_remark || is_not_found(policy, gap) != not_found ||
        ++*count > SUMMARY_LINES_MAX)
      continue;
    if (*count == 1)
      text_format(out, "wsfcsim: these were used, but %s:\n",
                  not_found ? "not found" : "are not modelled");
    text_format(out, "  %s %s", gap->kind, gap->name);
    if (gap->count > 1)
      text_format(out, ", %" PRIu64 " times", gap->count);
    if (gap->place[0] != '\0')
      text_format(out, ", %sat %s", gap->count > 1 ? "first " : "", gap->place);
    text_format(out, "%s\n", remark);
  }
}

static void list_stand_ins(const struct gap_record *entries, struct text *out) {
  const struct gap *end = entries->gaps + entries->count;
  size_t used = 0;
  for (const struct gap *one = entries->gaps; one < end; one++)
    used += strcmp(one->kind, GAP_USED_STAND_IN) == 0;
  text_format(out, "wsfcsim: stand-ins used: %zu of %zu\n", used, entries->count - used);
  for (const struct gap *one = entries->gaps; one < end; one++) {
    bool is_used = false;
    for (const struct gap *use = one; use < end && !is_used; use++)
      is_used = strcmp(use->kind, GAP_USED_STAND_IN) == 0 && object_name_is(use->name, one->name);
    if (!is_used)
      text_format(out, "  never used: %s, at %s\n", one->name, one->place);
  }
}

/* --- why the run fails, and how to go on --- */

static void explain_failed_set_up(const struct gap_policy *policy, const struct gap *line,
                                  struct text *out) {
  const char *output = line->name;
  text_format(out,
              "wsfcsim: %s, because this line of the set-up has failed: %s\n"
              "If it is meant to fail, expect its output. Put this below it, and then an empty "
              "line:\n----\n",
              verdict_of(policy), line->place);
  for (const char *end = NULL; (end = strstr(output, GAP_LINE_SEPARATOR)) != NULL;
       output = end + strlen(GAP_LINE_SEPARATOR))
    text_format(out, "%.*s\n", (int)(end - output), output);
  if (strlen(line->name) > GAP_TEXT_ROOM - sizeof GAP_LINE_SEPARATOR - 1)
    text_add(out, "('wsfcsim run --rewrite' then adds the rest of the output)\n");
}

static void explain_unmet_fault(const struct gap_policy *policy, const struct gap *fault,
                                struct text *out) {
  text_format(out,
              "wsfcsim: %s, because %s%s%s%s\n"
              "  Let the test reach that moment, or remove the fault.\n",
              verdict_of(policy), fault->name, fault->place[0] != '\0' ? " (" : "", fault->place,
              fault->place[0] != '\0' ? ")" : "");
}

static void explain_errors(const struct gap_policy *policy, const struct gap_record *errors,
                           struct text *out) {
  size_t displayed = 0, count = 0;
  for (size_t i = 0; errors != NULL && i < errors->count && count < SUMMARY_LINES_MAX; i++) {
    const struct gap *error = &errors->gaps[i];
    if (!gap_policy_fails_entry(policy, error))
      continue;
    count++;
    if (strcmp(error->kind, GAP_DISPLAYED_ERROR) != 0) {
      bool is_fault = strcmp(error->kind, GAP_UNMET_FAULT) == 0;
      (is_fault ? explain_unmet_fault : explain_failed_set_up)(policy, error, out);
      displayed = 0;
      continue;
    }
    if (displayed++ == 0)
      text_format(out, "wsfcsim: %s, because these errors were displayed:\n", verdict_of(policy));
    text_format(out, "  %s%s%s\n", error->place, error->place[0] != '\0' ? ": " : "", error->name);
  }
}

static void explain_own_cluster(const struct gap_policy *policy, const struct gap_record *record,
                                struct text *out) {
  for (size_t i = 0; i < record->count; i++)
    if (strncmp(record->gaps[i].name, GAP_OF_SESSION, strlen(GAP_OF_SESSION)) == 0 &&
        gap_policy_fails_entry(policy, &record->gaps[i])) {
      text_add(out, "wsfcsim: the session has started a process that used a cluster of its own. To "
                    "share one cluster, run:\n"
                    "  wsfcsim serve [FILE] -- wsfcsim powershell -- ARGUMENTS\n");
      return;
    }
}

/* A shell, or the pattern itself, would give some characters another meaning. */
void gap_summary_add_pattern(const struct gap *gap, struct text *out) {
  char name[GAP_KIND_ROOM + GAP_TEXT_ROOM];
  snprintf(name, sizeof name, "%s %s", gap->kind, gap->name);
  for (const char *at = name; *at != '\0'; at++)
    text_add_n(out, strchr("';`[]*", *at) != NULL ? "?" : at, 1);
  /* Its exact name would turn off the guard of RealFolderGuard.cs, so the advice would lose files.
   */
  if (strcmp(gap->name, "deleting in the real current folder") == 0)
    text_add(out, "*");
}

void gap_summary_add_failure(const struct gap *entry, struct text *out) {
  const char *at = entry->place[0] != '\0' ? ", at " : "";
  if (gap_kind_is_error(entry->kind)) {
    const char *end = strstr(entry->name, GAP_LINE_SEPARATOR);
    text_format(out, "%s%s%s: ", entry->kind, at, entry->place);
    text_add_n(out, entry->name, end != NULL ? (size_t)(end - entry->name) : strlen(entry->name));
    return;
  }
  text_format(out, "not modelled: %s %s%s%s. To accept that, add '", entry->kind, entry->name, at,
              entry->place);
  gap_summary_add_pattern(entry, out);
  text_add(out, "' to " GAP_ALLOW_VARIABLE " before the test meets it.");
}

/* The variable's new value replaces the old one, so it keeps the patterns that are there. */
static void begin_advice(const struct gap_policy *policy, struct text *out) {
  const char *allowed = policy->allowed != NULL ? policy->allowed : "";
  text_format(out, "wsfcsim: %s, because Windows may answer differently. To accept that, %s:\n",
              verdict_of(policy),
              policy->has_options ? "add these options, before any --" : "set this variable");
  if (policy->has_options)
    return;
  text_add(out, "  " GAP_ALLOW_VARIABLE "='");
  for (const char *at = allowed; *at != '\0'; at++)
    text_add_n(out, *at == '\'' ? "?" : at, 1);
  if (allowed[0] != '\0' && allowed[strlen(allowed) - 1] != ';')
    text_add(out, ";");
}

/* Every gap is named, however many there are, so that one step makes the run pass. */
static void advise_on_gaps(const struct gap_policy *policy, const struct gap_record *record,
                           struct text *out) {
  struct gap room;
  const struct gap *gap = NULL;
  size_t count = 0;
  for (size_t i = 0; (gap = gap_record_at(record, i, &room)) != NULL; i++) {
    if (!gap_policy_fails_entry(policy, gap))
      continue;
    if (count++ == 0)
      begin_advice(policy, out);
    text_add(out, policy->has_options ? "  --allow-gap '" : count > 1 ? ";" : "");
    gap_summary_add_pattern(gap, out);
    text_add(out, policy->has_options ? "'\n" : "");
  }
  if (count > 0 && !policy->has_options)
    text_add(out, "'\n");
}

/* --- the summary --- */

static void add_note(const struct gap_policy *policy, const struct gap_record *record,
                     struct text *out) {
  if (policy->prints_note && record->has_migration_code)
    text_add(out, "wsfcsim: note: " MIGRATION_CODE_NOTE "\n");
}

void gap_summary_write(const struct gap_policy *policy, const struct gap_record *record,
                       struct text *out) {
  add_note(policy, record, out);
  if (record->stand_ins != NULL && record->stand_ins->count > 0)
    list_stand_ins(record->stand_ins, out);
  for (int not_found = 0; not_found <= 1; not_found++) {
    size_t count = 0;
    list_gaps(policy, record, not_found, false, &count, out);
    list_gaps(policy, record, not_found, true, &count, out);
    if (count > SUMMARY_LINES_MAX)
      text_format(out, "  and %zu more; Get-SimulatedGap and 'show gaps' list them all\n",
                  count - SUMMARY_LINES_MAX);
  }
  explain_errors(policy, record->errors, out);
  explain_own_cluster(policy, record, out);
  if (!policy->has_advised)
    advise_on_gaps(policy, record, out);
}

static void print_and_free(struct text *summary) {
  fputs(summary->failed ? "wsfcsim: out of memory for the list of gaps\n" : text_get(summary),
        stderr);
  text_free(summary);
}

void gap_summary_print(const struct gap_policy *policy, const struct gap_record *record) {
  struct text summary = {0};
  gap_summary_write(policy, record, &summary);
  print_and_free(&summary);
}

void gap_policy_list_failures(const struct gap_policy *policy, const struct gap_record *record,
                              struct text *lines) {
  struct gap room;
  const struct gap *gap = NULL;
  for (size_t i = 0; (gap = gap_record_at(record, i, &room)) != NULL; i++)
    if (gap_policy_fails_entry(policy, gap))
      text_format(lines, "The %s %s is not allowed.\n", gap->kind, gap->name);
  for (size_t i = 0; record->errors != NULL && i < record->errors->count; i++) {
    gap = &record->errors->gaps[i];
    if (gap_policy_fails_entry(policy, gap))
      text_format(lines, "The %s at %s is not allowed.\n", gap->kind, gap->place);
  }
}

/* --- a client of a server --- */

static bool has_value(const char *variable, const char *value) {
  const char *found = environment_value(variable);
  return found != NULL && strcmp(found, value) == 0;
}

/* A Windows program under Wine reaches the same server over TCP. */
bool gap_server_judges(void) {
  const char *server = environment_value("WSFCSIM_SERVER");
  return server != NULL && environment_value(GAP_SERVER_VARIABLE) != NULL &&
         (has_value(GAP_SERVER_VARIABLE, server) || has_value("WSFCSIM_TCP", server));
}

/* The PowerShell modules open their cluster at their import, where they show no warning. */
static void warn_of_set_up(const struct gap_policy *policy, const struct gap_record *errors,
                           struct text *out) {
  for (size_t i = 0; errors != NULL && i < errors->count; i++) {
    const struct gap *line = &errors->gaps[i];
    if (strcmp(line->kind, GAP_FAILED_SET_UP) == 0 && !gap_policy_fails_entry(policy, line))
      text_format(out, "wsfcsim: warning: this line of the set-up has failed: %s\n", line->place);
  }
}

static void explain_below_server(const struct gap_policy *policy, const struct gap_record *record,
                                 struct text *out) {
  struct gap room;
  const struct gap *gap = NULL;
  if (environment_value(GAP_NOTE_VARIABLE) == NULL)
    add_note(policy, record, out);
  explain_errors(policy, record->errors, out);
  for (size_t i = 0; (gap = gap_record_at(record, i, &room)) != NULL; i++)
    if (gap_policy_fails_entry(policy, gap)) {
      text_format(out, "wsfcsim: strict mode fails this program, which used the %s %s\n", gap->kind,
                  gap->name);
      return;
    }
}

void gap_summary_print_as_client(const struct gap_policy *policy, const struct gap_record *record) {
  struct text summary = {0};
  if (gap_server_judges()) {
    explain_below_server(policy, record, &summary);
  } else {
    warn_of_set_up(policy, record->errors, &summary);
    gap_summary_write(policy, record, &summary);
  }
  print_and_free(&summary);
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
