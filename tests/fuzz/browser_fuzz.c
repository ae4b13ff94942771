/* Any bytes as the saved work of the lab page, as the values of its dialogs, and as lines that a
 * trainee types.  After the lines, a reload must reach the same state.  A line that begins with a
 * blank is read as PowerShell. */
#include "model/state/digest.h"
#include "sim/browser/browser.h"
#include "sim/requests/world.h"
#include "tests/browser/small_browser_lab.h"
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

static uint64_t ticks;

static uint64_t counting_clock(void) {
  return ticks += 500;
}

static struct browser *open_with(const char *work) {
  struct text error = {0};
  const struct browser_source source = {true, "small", SMALL_BROWSER_LAB, work, counting_clock};
  struct browser *browser = browser_open(&source, &error);
  assert(browser != NULL || error.used > 0);
  text_free(&error);
  return browser;
}

/* A replay has no limit, so recurring faults would only find time-outs. */
static void read_as_work(const char *body) {
  struct text work = {0};
  browser_close(open_with(body));
  bool recurs = strstr(body, "every=") != NULL || strstr(body, "mean=") != NULL;
  for (int format = 1; !recurs && format <= 4; format++) {
    text_clear(&work);
    text_format(&work, "wsfcsim work %d %llx\n%s", format,
                (unsigned long long)digest_text(DIGEST_START, body), body);
    browser_close(open_with(text_get(&work)));
    struct text submission = {0};
    struct browser *browser = open_with(NULL);
    (void)browser_submission_of(browser, text_get(&work), true, "Ann", &submission);
    assert(submission.used > 0);
    browser_count_earlier_help(browser, text_get(&work), false);
    (void)browser_submission_without_lab("small", text_get(&work), false, "Ann", &submission);
    browser_close(browser);
    text_free(&submission);
  }
  text_free(&work);
}

/* The length chooses one of the dialogs that an object offers. */
static void read_as_values(const char *values) {
  static const char *const objects[][2] = {{"cluster", ""}, {"node", "N1"}, {"role", "A"}};
  static const char key[] = "\"form\":\"";
  struct browser *browser = open_with(NULL);
  for (size_t i = 0; i < sizeof objects / sizeof objects[0]; i++) {
    struct text frame = {0}, request = {0};
    struct dashboard_query query = {.inspect_kind = objects[i][0], .inspect_name = objects[i][1]};
    browser_frame(browser, &query, &frame);
    const char *first = strstr(text_get(&frame), key), *name = first;
    for (size_t skip = strlen(values) % 64; skip > 0; skip--) {
      name = strstr(name + 1, key);
      name = name != NULL ? name : first;
    }
    name += strlen(key);
    text_format(&request, "%.*s\n%s", (int)strcspn(name, "\""), name, values);
    query.form = text_get(&request);
    text_clear(&frame);
    browser_frame(browser, &query, &frame);
    assert(strstr(text_get(&frame), "\"form\":{") != NULL);
    text_free(&frame);
    text_free(&request);
  }
  browser_close(browser);
}

static void type_lines(char *lines) {
  struct text text = {0};
  struct browser *browser = open_with(NULL);
  for (char *line = strtok(lines, "\n"); line != NULL; line = strtok(NULL, "\n")) {
    browser_complete(browser, line, &text);
    (line[0] == ' ' ? browser_type : browser_run)(browser, 0, line);
    for (size_t i = strlen(line) % 8; i > 0; i--)
      browser_tick(browser, 700000);
    browser_frame(browser, &(struct dashboard_query){0}, &text);
    text_clear(&text);
  }
  browser_work(browser, &text);
  uint64_t digest = world_digest(browser_world(browser));
  browser_close(browser);
  browser = open_with(text_get(&text));
  assert(browser != NULL && world_digest(browser_world(browser)) == digest);
  browser_close(browser);
  text_free(&text);
}

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size) {
  char *text = calloc(size + 1, 1);
  if (text == NULL)
    return 0;
  memcpy(text, bytes, size);
  read_as_work(text);
  read_as_values(text);
  type_lines(text);
  free(text);
  return 0;
}
