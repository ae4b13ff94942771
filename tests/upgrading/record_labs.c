/* Types the solution and the answers of tests/labs into the lab page's simulator, and writes the
 * work and the submissions for tests/vectors/release-VERSION/labs (docs/development/releasing.md).
 * Usage: record_labs ROOT [LAB...], in the folder that gets the files.  The default is all labs. */
#include "sim/browser/browser.h"
#include "sim/text/string_list.h"
#include "sim/training/labs/lab_description.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { LINE_SIZE = 4096 };

static struct text work, answers, solutions;
static size_t answer_count, lab_count;

static void require(bool ok, const char *subject, const char *problem) {
  if (ok)
    return;
  (void)fprintf(stderr, "%s: %s\n", subject, problem);
  exit(EXIT_FAILURE);
}

/* Appends the page's work to `work`, and its submission to `submissions`. */
static void attempt(const struct lab *lab, const struct string_list *lines, const char *trainee,
                    struct text *submissions) {
  struct text source = {0}, error = {0}, json = {0};
  lab_write(lab, false, &source);
  struct browser *browser = browser_open(
      &(struct browser_source){.is_lab = true, .name = lab->name, .text = text_get(&source)},
      &error);
  require(browser != NULL, lab->name, text_get(&error));
  browser_set_clock(browser, BROWSER_PAUSED, 100);
  for (const char *line = NULL; (line = string_list_next(lines, line)) != NULL;) {
    browser_type(browser, 0, line);
    browser_skip_wait(browser);
    while (browser_pace(browser) == BROWSER_HURRIES)
      browser_tick(browser, 0);
  }
  browser_frame(browser, &(struct dashboard_query){0}, &json);
  text_format(&work, "%s %s\n", lab->name,
              strstr(text_get(&json), "\"solved\":true") != NULL ? "solved" : "open");
  browser_work(browser, &work);
  text_add(&work, "\n");
  require(browser_submission(browser, trainee, submissions), lab->name, "it has no submission");
  browser_close(browser);
  text_free(&source);
  text_free(&error);
  text_free(&json);
}

static void record_solution(const struct lab *lab) {
  struct string_list lines = {0};
  for (size_t i = 0; i < lab->solution.count; i++)
    string_list_add(&lines, lab->solution.items[i]->text);
  text_add(&solutions, "\n");
  attempt(lab, &lines, "Ann Lee", &solutions);
  string_list_free(&lines);
}

static bool is_command(const char *line) {
  return line[0] != '\0' && line[0] != '#' && strcmp(line, "right") != 0 &&
         strncmp(line, "wrong ", 6) != 0 && strncmp(line, "also right ", 11) != 0;
}

static void record_answers(const struct lab *lab, const char *root) {
  char line[LINE_SIZE];
  struct string_list lines = {0};
  (void)snprintf(line, sizeof line, "%s/tests/labs/%s.txt", root, lab->name);
  FILE *file = fopen(line, "r");
  require(file != NULL, line, "it cannot be read");
  for (bool more = true; more;) {
    more = fgets(line, sizeof line, file) != NULL;
    line[more ? strcspn(line, "\n") : 0] = '\0';
    if (is_command(line)) {
      string_list_add(&lines, line);
    } else if (line[0] == '\0' && lines.items.used > 0) {
      (void)snprintf(line, sizeof line, "%zu", ++answer_count);
      attempt(lab, &lines, line, &answers);
      string_list_free(&lines);
    }
  }
  (void)fclose(file);
}

static void write_file(const char *name, const char *heading, struct text *text) {
  FILE *file = fopen(name, "wx");
  require(file != NULL, name, "it exists, or cannot be created");
  bool ok = !text->failed && fputs(heading, file) >= 0 && fputs(text_get(text), file) >= 0;
  require(fclose(file) == 0 && ok, name, "it cannot be written");
  text_free(text);
}

static bool is_selected(const char *name, char **names) {
  for (char **each = names; *each != NULL; each++)
    if (strcmp(*each, name) == 0)
      return true;
  return *names == NULL;
}

int main(int count, char **arguments) {
  char name[LINE_SIZE], path[2 * LINE_SIZE], error[LAB_ERROR_SIZE];
  require(count >= 2, "usage", "record_labs ROOT [LAB...]");
  (void)snprintf(path, sizeof path, "%s/scenarios/labs/course.txt", arguments[1]);
  FILE *course = fopen(path, "r");
  require(course != NULL, path, "it cannot be read");
  while (fgets(name, sizeof name, course) != NULL) {
    name[strcspn(name, "#\n")] = '\0';
    if (name[0] == '\0' || !is_selected(name, arguments + 2))
      continue;
    (void)snprintf(path, sizeof path, "%s/scenarios/labs/%s.scn", arguments[1], name);
    struct lab *lab = lab_read(path, error);
    require(lab != NULL, name, error);
    record_solution(lab);
    record_answers(lab, arguments[1]);
    lab_free(lab);
    lab_count++;
  }
  (void)fclose(course);
  require(lab_count >= (size_t)count - 2, "record_labs", "a lab is unknown, or named twice");
  (void)snprintf(name, sizeof name, "wsfcsim course 1\ntrainee: Ann Lee\nlabs: %zu\n", lab_count);
  write_file("course.txt", name, &solutions);
  write_file("answers.txt", "", &answers);
  write_file("browser-work.txt", "", &work);
  return EXIT_SUCCESS;
}
