#include "tools/command/common/web_page.h"
#include "sim/text/json_writer.h"
#include "sim/text/whole_file.h"
#include "tools/command/common/program_files.h"
#include <stdlib.h>
#include <string.h>

/* These are in clients/web/page.html. */
#define GENERATOR    "<meta name=\"generator\" content=\"wsfcsim "
#define LAB_PAGE     GENERATOR "lab page "
#define PLANNER_PAGE GENERATOR "planner page "
#define POLICY       "<meta http-equiv=\"Content-Security-Policy\" content=\""
#define CONTENTS     "<script type=\"application/json\" id=\"contents\">"
#define PAGE_END     "</html>\n"

enum { PART_BYTES_MAX = 64 << 20 };

const struct output_kind web_page_output = {
    .name = "a lab page of wsfcsim", .prefix = "<!doctype html>", .marker = LAB_PAGE};
const struct output_kind web_page_planner_output = {
    .name = "a planner page of wsfcsim", .prefix = "<!doctype html>", .marker = PLANNER_PAGE};

static bool fail(char *error, size_t room, const char *path, const char *problem) {
  snprintf(error, room, "%s: %s", path, problem);
  return false;
}

bool web_page_find_part(const char *name, char path[FILE_PATH_SIZE], char *error, size_t room) {
  static const char *const folders[] = {"web", "../share/wsfcsim/web", "../web", NULL};
  char folder[FILE_PATH_SIZE];
  return (program_folder_with(folders, name, folder) &&
          snprintf(path, FILE_PATH_SIZE, "%s/%s", folder, name) < FILE_PATH_SIZE) ||
         fail(error, room, name,
              "this part of the page is missing; tools/build_web builds it from the source");
}

/* Returns NULL if the page can be used. */
static const char *problem_of(const struct text *page, const char *generator) {
  static const char version[] = WSFCSIM_VERSION "\"";
  const char *bytes = text_get(page), *mark = strstr(bytes, generator);
  if (page->failed)
    return "out of memory";
  if (mark != NULL && strncmp(mark + strlen(generator), version, strlen(version)) != 0)
    return "expected a page built for wsfcsim " WSFCSIM_VERSION "; build or install it again";
  if (mark == NULL || strstr(bytes, POLICY) == NULL ||
      strstr(bytes, CONTENTS "</script>") == NULL ||
      strcmp(bytes + page->used - strlen(PAGE_END), PAGE_END) != 0)
    return "the file is damaged; build or install it again";
  return NULL;
}

static bool read_page(const char *name, const char *generator, struct text *page, char *error,
                      size_t room) {
  char path[FILE_PATH_SIZE], unread[WHOLE_FILE_PROBLEM_ROOM];
  size_t size = 0;
  if (!web_page_find_part(name, path, error, room))
    return false;
  char *bytes = whole_file_read(path, PART_BYTES_MAX, &size, unread);
  if (bytes == NULL)
    return fail(error, room, path, unread);
  text_add_n(page, bytes, size);
  free(bytes);
  const char *problem = problem_of(page, generator);
  return problem == NULL || fail(error, room, path, problem);
}

/* JSON has "<" only in strings. Without it, no text can end the element or begin a comment. */
static void add_without_markup(struct text *html, const char *json) {
  while (*json != '\0') {
    size_t length = strcspn(json, "<");
    text_add_n(html, json, length);
    json += length;
    if (*json == '<') {
      text_add(html, "\\u003c");
      json++;
    }
  }
}

static bool complete(const char *name, bool for_server, const char *exam,
                     const struct text *sources, const char *title, struct text *html, char *error,
                     size_t room) {
  struct text page = {0}, json = {0};
  bool ok = read_page(name, LAB_PAGE, &page, error, room);
  if (ok) {
    const char *rest = strstr(page.bytes, CONTENTS) + strlen(CONTENTS);
    json_begin_object(&json, NULL);
    json_put_string(&json, "version", WSFCSIM_VERSION);
    json_put_bool(&json, "server", for_server);
    if (exam != NULL)
      json_put_string(&json, "exam", exam);
    if (title[0] != '\0')
      json_put_string(&json, "title", title);
    json_put_sequence(&json, "sources", sources);
    json_end_object(&json);
    text_add_n(html, page.bytes, (size_t)(rest - page.bytes));
    add_without_markup(html, text_get(&json));
    text_add(html, rest);
    ok = (!json.failed && !html->failed) || fail(error, room, name, "out of memory");
  }
  text_free(&page);
  text_free(&json);
  return ok;
}

bool web_page_for_file(const struct text *sources, const char *title, const char *exam,
                       struct text *html, char *error, size_t room) {
  return complete("lab-page.html", false, exam, sources, title, html, error, room);
}

bool web_page_for_server(const struct text *sources, struct text *html, struct text *policy,
                         char *error, size_t room) {
  static const char name[] = "server-page.html";
  if (!complete(name, true, NULL, sources, "", html, error, room))
    return false;
  const char *start = strstr(html->bytes, POLICY) + strlen(POLICY);
  text_add_n(policy, start, strcspn(start, "\"\r\n"));
  text_add(policy, "; frame-ancestors 'none'"); /* browsers ignore this in a meta element */
  return !policy->failed || fail(error, room, name, "out of memory");
}

bool web_page_for_planner(struct text *html, char *error, size_t room) {
  return read_page("planner.html", PLANNER_PAGE, html, error, room);
}
