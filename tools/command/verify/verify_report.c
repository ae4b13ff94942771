#include "tools/command/verify/verify_report.h"
#include "sim/text/quoted.h"
#include "tools/command/common/output_folder.h"
#include "tools/command/run/report.h"
#include "tools/command/verify/verify_summary.h"
#include <string.h>

#define PAGE_TITLE "<title>wsfcsim verify"

static const struct output_kind page_output = {
    .name = "a report of wsfcsim verify", .prefix = "<!DOCTYPE html>", .marker = PAGE_TITLE};

const char *verify_outcome_word(enum verify_outcome outcome) {
  return outcome == VERIFY_AGREES ? "agrees" : outcome == VERIFY_DIFFERS ? "differs" : "not run";
}

void verify_switch_lines(const struct verify_result *result, struct text *text) {
  for (unsigned i = 0; i < SWITCH_COUNT; i++)
    if (result->switches[i] != NULL)
      text_format(text, "switch %s=%s\n", cluster_switch_name((enum model_switch)i),
                  result->switches[i]);
}

/* --- the page --- */

static void put_element(struct text *page, const char *tag, const char *content) {
  text_format(page, "<%s>", tag);
  quoted_xml(page, content);
  text_format(page, "</%s>\n", tag);
}

/* Keeps the line ends, so that the lines can also be found in the file itself. */
static void put_lines(struct text *page, const char *lines) {
  struct text line = {0};
  text_add(page, "<pre>\n");
  while (*lines != '\0') {
    size_t length = strcspn(lines, "\n");
    text_clear(&line);
    text_add_n(&line, lines, length);
    quoted_xml(page, text_get(&line));
    text_add(page, "\n");
    lines += length + (lines[length] == '\n');
  }
  text_add(page, "</pre>\n");
  page->failed = page->failed || line.failed;
  text_free(&line);
}

static void put_head(const struct verify_result *result, const char *library, struct text *page) {
  struct text line = {0};
  text_add(page,
           "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
           "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n" PAGE_TITLE
           ": ");
  quoted_xml(page, result->cluster);
  text_add(page, "</title>\n<style>\n"
                 "body { font: 15px/1.45 system-ui, sans-serif; margin: 2em auto; max-width: 75em; "
                 "padding: 0 1em }\n"
                 "table { border-collapse: collapse; width: 100% }\n"
                 "th, td { border-bottom: 1px solid #ccc; padding: .35em .6em; text-align: left; "
                 "vertical-align: top }\n"
                 "td:nth-child(-n+2) { white-space: nowrap }\n"
                 "small, b { display: block }\nsmall { color: #555 }\n"
                 "pre { background: #f4f4f4; overflow-x: auto; padding: .7em }\n"
                 ".agrees { color: #11632a }\n.differs { color: #b3151c; font-weight: bold }\n"
                 "</style>\n</head>\n<body>\n");
  text_format(&line, "Does the cluster %s behave as wsfcsim does?", result->cluster);
  put_element(page, "h1", text_get(&line));
  for (const char *note = NULL; (note = string_list_next(&result->notes, note)) != NULL;)
    put_element(page, "p", note);
  text_clear(&line);
  verify_start_sentence(result, &line);
  put_element(page, "p", text_get(&line));
  text_format(page, "<p>%d checks: %zu agree, %zu differ, %zu not run.</p>\n", VERIFY_CHECK_COUNT,
              verify_count(result, VERIFY_AGREES), verify_count(result, VERIFY_DIFFERS),
              verify_count(result, VERIFY_NOT_RUN));
  text_clear(&line);
  text_format(&line, "Library: %s. Functional level: %s. Nodes: ", library, result->level);
  string_list_join(&result->nodes, &line);
  text_add(&line, ".");
  put_element(page, "p", text_get(&line));
  if (result->changes.remaining.used > 0) {
    text_add(page, "<h2 class=\"differs\">Not restored</h2>\n");
    put_lines(page, text_get(&result->changes.remaining));
  }
  page->failed = page->failed || line.failed;
  text_free(&line);
}

static void put_switches(const struct verify_result *result, struct text *page) {
  struct text lines = {0};
  verify_switch_lines(result, &lines);
  text_add(page,
           "<h2>Switches</h2>\n<p>A switch stands for behaviour that Microsoft does not document. "
           "Add these lines to a scenario to make the simulator behave as this cluster did.</p>\n");
  put_lines(page, lines.used > 0 ? text_get(&lines) : "# none was observed");
  const char *separator = "<p>Not observed: ";
  for (unsigned i = 0; i < SWITCH_COUNT; i++)
    if (result->switches[i] == NULL) {
      text_format(page, "%s%s", separator, cluster_switch_name((enum model_switch)i));
      separator = ", ";
    }
  text_add(page, separator[0] == ',' ? ".</p>\n" : "");
  page->failed = page->failed || lines.failed;
  text_free(&lines);
}

static void put_checks(const struct verify_result *result, enum verify_outcome outcome,
                       const char *title, struct text *page) {
  if (verify_count(result, outcome) == 0)
    return;
  put_element(page, "h2", title);
  text_add(page, "<table>\n<tr><th>Check</th><th>Result</th><th>Rule and its source</th></tr>\n");
  for (size_t i = 0; i < VERIFY_CHECK_COUNT; i++) {
    const struct verify_check *check = &result->checks[i];
    const char *word = verify_outcome_word(outcome);
    if (check->outcome != outcome)
      continue;
    text_format(page, "<tr><td>%s</td><td class=\"%s\">%s</td><td>", check->id,
                outcome == VERIFY_NOT_RUN ? "skipped" : word, word);
    quoted_xml(page, check->rule);
    if (outcome != VERIFY_AGREES)
      put_element(page, "b", check->detail);
    put_element(page, "small", check->source);
    text_add(page, "</td></tr>\n");
  }
  text_add(page, "</table>\n");
}

static void put_page(const struct verify_result *result, const char *library, struct text *page) {
  put_head(result, library, page);
  put_checks(result, VERIFY_DIFFERS, "Differences", page);
  put_switches(result, page);
  put_checks(result, VERIFY_NOT_RUN, "Not run", page);
  put_checks(result, VERIFY_AGREES, "Agreements", page);
  text_add(page, "</body>\n</html>\n");
}

/* --- JUnit --- */

/* A run that ended early or left a change must not look green in a CI system. */
static void put_junit(const struct verify_result *result, const char *library, struct text *xml) {
  static const enum scenario_end ends[] = {[VERIFY_NOT_RUN] = SCENARIO_NOT_RUN,
                                           [VERIFY_AGREES] = SCENARIO_AS_EXPECTED,
                                           [VERIFY_DIFFERS] = SCENARIO_DIFFERS};
  struct report report = {.library = library};
  struct text text = {0};
  bool ok = true;
  for (size_t i = 0; ok && i < VERIFY_CHECK_COUNT; i++) {
    const struct verify_check *check = &result->checks[i];
    text_clear(&text);
    text_add(&text, check->detail);
    if (check->outcome == VERIFY_DIFFERS)
      text_format(&text, "\nRule: %s\nSource: %s", check->rule, check->source);
    ok = report_add(&report, check->id, ends[check->outcome], text_get(&text), 0, check->seconds);
  }
  if (result->end != VERIFY_COMPLETE)
    ok = ok && report_add(&report, "run/complete",
                          result->end == VERIFY_INTERRUPTED ? SCENARIO_STOPPED : SCENARIO_UNUSABLE,
                          result->error, 0, 0);
  if (result->changes.remaining.used > 0)
    ok = ok && report_add(&report, "run/restored", SCENARIO_UNUSABLE,
                          text_get(&result->changes.remaining), 0, 0);
  report_put_junit(&report, xml);
  xml->failed = xml->failed || !ok || text.failed;
  text_free(&text);
  report_free(&report);
}

/* --- the folder --- */

struct report_paths {
  char page[FILE_PATH_SIZE], junit[FILE_PATH_SIZE], summary[FILE_PATH_SIZE];
};

static bool find_paths(const char *folder, struct report_paths *paths,
                       char error[OUTPUT_ERROR_SIZE]) {
  return (snprintf(paths->page, sizeof paths->page, "%s/report.html", folder) < FILE_PATH_SIZE &&
          snprintf(paths->junit, sizeof paths->junit, "%s/junit.xml", folder) < FILE_PATH_SIZE &&
          snprintf(paths->summary, sizeof paths->summary, "%s/verify.json", folder) <
              FILE_PATH_SIZE) ||
         output_fail(folder, "its name is too long", error);
}

bool verify_report_prepare(const char *folder, char error[OUTPUT_ERROR_SIZE]) {
  struct report_paths paths;
  if (!find_paths(folder, &paths, error))
    return false;
  /* A run that cannot begin must not leave the green reports of an earlier one. */
  const struct output_file withdrawn[] = {{paths.summary, &verify_summary_output, NULL},
                                          {paths.junit, &report_junit_output, NULL},
                                          {paths.page, &page_output, NULL}};
  const char *problem = output_folder_make(folder);
  bool ok = problem == NULL || output_fail(folder, problem, error);
  /* One by one, because a foreign file must not keep the others in place. */
  for (size_t i = 0; problem == NULL && i < sizeof withdrawn / sizeof withdrawn[0]; i++)
    ok = output_write_set(&withdrawn[i], 1, NULL, error) && ok;
  return ok;
}

bool verify_report_write(const struct verify_result *result, const char *library,
                         const char *folder, char error[OUTPUT_ERROR_SIZE]) {
  struct report_paths paths;
  struct text page = {0}, junit = {0}, summary = {0};
  verify_summary_json(result, &summary);
  put_page(result, library, &page);
  put_junit(result, library, &junit);
  const struct output_file files[] = {{paths.summary, &verify_summary_output, &summary},
                                      {paths.junit, &report_junit_output, &junit},
                                      {paths.page, &page_output, &page}};
  size_t count = result->end == VERIFY_UNUSABLE ? 1 : sizeof files / sizeof files[0];
  bool ok = find_paths(folder, &paths, error) && output_write_set(files, count, NULL, error);
  text_free(&page);
  text_free(&junit);
  text_free(&summary);
  return ok;
}
