/* The cluster of the page: its setup and its frames. */
#include "sim/browser/browser_state.h"
#include "sim/requests/growing_limits.h"
#include "sim/scenario/language/saved_lines.h"
#include "sim/text/file_text.h"
#include "sim/text/json_writer.h"
#include "sim/training/labs/lab_menus.h"
#include <stdlib.h>
#include <string.h>

enum { DEFAULT_SPEED_PERCENT = 500 };

/* --- what commands ask of their host --- */

static enum world_run wait_for(void *context, struct world *world, uint64_t deadline,
                               world_condition *condition, void *condition_context) {
  struct browser *browser = context;
  return browser->sliced
             ? sliced_line_wait(&browser->line, world, deadline, condition, condition_context)
             : world_run(world, deadline, condition, condition_context);
}

static const char *give_file(void *context, const char *path, const struct text *content) {
  struct browser *browser = context;
  if (!browser->sliced) /* the page got it when the line was typed */
    return NULL;
  const char *slash = strrchr(path, '/');
  struct file_text text = {0};
  if (!content->failed)
    (void)file_text_decode(content->bytes, content->used, &text);
  if (text.bytes == NULL)
    return "out of memory";
  json_begin_object(&browser->files, NULL);
  json_put_string(&browser->files, "name", slash != NULL ? slash + 1 : path);
  json_put_string(&browser->files, "text", text.bytes);
  json_end_object(&browser->files);
  free(text.bytes);
  return NULL;
}

static void on_world(void *context, struct world *world) {
  struct browser *browser = context;
  dashboard_watch(browser->dashboard, world);
  const struct world_watcher watcher = lab_attempt_watcher(browser->attempt);
  if (browser->attempt != NULL)
    world_watch(world, &watcher);
}

/* --- opening --- */

static bool say(struct text *error, const char *sentence) {
  text_add(error, sentence);
  return false;
}

static bool set_up(struct browser *browser, const char *name, const struct scenario_file *file,
                   const struct scenario_command *command, struct text *error) {
  browser->scenario->file = file;
  bool ok = browser_play(browser, command->text, true) ||
            (!browser->failed && saved_lines_have(file, command->text) &&
             scenario_excuse_line(browser->scenario));
  browser->scenario->file = NULL;
  if (ok)
    return true;
  text_format(error, "%s:%zu: %s", name, command->line, browser->scenario->error);
  return false;
}

static bool set_up_lab(struct browser *browser, const struct browser_source *source,
                       struct text *error) {
  char problem[LAB_ERROR_SIZE];
  struct lab *lab = lab_parse(source->name, source->text, strlen(source->text), problem);
  if (lab == NULL)
    return say(error, problem);
  browser->attempt = lab_attempt_new(lab);
  if (browser->attempt == NULL)
    return say(error, "out of memory");
  browser->source_digest = lab->digest;
  for (size_t i = 0; i < lab->setup.count; i++)
    if (!set_up(browser, source->name, &lab->file, lab->setup.items[i], error))
      return false;
  return true;
}

static bool set_up_scenario(struct browser *browser, const struct browser_source *source,
                            struct text *error) {
  struct scenario_file file = {0};
  char problem[LAB_ERROR_SIZE];
  bool ok = scenario_file_parse(source->name, source->text, strlen(source->text), &file, problem,
                                sizeof problem) ||
            say(error, problem);
  for (size_t i = 0; ok && i < file.count; i++)
    ok = set_up(browser, source->name, &file, &file.commands[i], error);
  browser->source_digest = file.digest;
  scenario_file_free(&file);
  return ok;
}

static bool start(struct browser *browser, const struct browser_source *source,
                  struct text *error) {
  char problem[LAB_ERROR_SIZE];
  browser->host = (struct scenario_host){
      .context = browser, .wait = wait_for, .give_file = give_file, .list_command = "help"};
  browser->limits = growing_limits_first();
  browser->options = (struct scenario_options){
      .limits = &browser->limits, .host = &browser->host, .on_world = on_world, .context = browser};
  browser->wall_clock = source->wall_clock;
  browser->speed_percent = DEFAULT_SPEED_PERCENT;
  browser->scenario = scenario_new(&browser->options);
  browser->dashboard = dashboard_new();
  if (browser->scenario == NULL || browser->dashboard == NULL || !browser_open_console(browser))
    return say(error, "out of memory");
  if (!(source->is_lab ? set_up_lab : set_up_scenario)(browser, source, error))
    return false;
  if (!browser_end_setup(browser, problem))
    return say(error, problem);
  return source->work == NULL || browser_resume(browser, source->work, error);
}

struct browser *browser_open(const struct browser_source *source, struct text *message) {
  struct browser *browser = calloc(1, sizeof *browser);
  if (browser != NULL ? start(browser, source, message) : say(message, "out of memory"))
    return browser;
  browser_close(browser);
  return NULL;
}

void browser_close(struct browser *browser) {
  if (browser == NULL)
    return;
  lab_attempt_free(browser->attempt);
  browser_close_console(browser);
  typed_answer_free(&browser->typed);
  sliced_line_free(&browser->line);
  scenario_free(browser->scenario);
  dashboard_free(browser->dashboard);
  transcript_free(&browser->transcript);
  text_free(&browser->files);
  text_free(&browser->answers);
  free(browser);
}

/* --- reading --- */

bool browser_has_failed(const struct browser *browser) {
  return browser->failed;
}

const struct world *browser_world(const struct browser *browser) {
  return browser->scenario->world;
}

void browser_frame(struct browser *browser, const struct dashboard_query *query,
                   struct text *json) {
  static const char *const modes[] = {
      [BROWSER_AUTO] = "auto", [BROWSER_RUNNING] = "running", [BROWSER_PAUSED] = "paused"};
  json_begin_object(json, NULL);
  struct dashboard_query limited = *query;
  limited.permits = lab_attempt_offers;
  limited.permits_context = browser->attempt;
  limited.hides_causes = lab_attempt_hides_notes(browser->attempt);
  dashboard_write(browser->dashboard, browser_world(browser), &limited, json);
  if (browser->attempt != NULL)
    lab_attempt_json(browser->attempt, "lab", json);
  json_begin_object(json, "clock");
  json_put_string(json, "mode", modes[browser->mode]);
  json_put_number(json, "speed", browser->speed_percent / 100);
  text_format(json, ".%02u", (unsigned)(browser->speed_percent % 100));
  json_end_object(json);
  json_put_bool(json, "ticking", browser_pace(browser) != BROWSER_STANDS);
  json_end_object(json);
}
