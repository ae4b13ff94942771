#include "tools/command/run/connected_run.h"
#include "sim/scenario/commands/gap_commands.h"
#include "sim/scenario/commands/lab_commands.h"
#include "sim/scenario/commands/scenario_command.h"
#include "sim/scenario/language/file_purpose.h"
#include "sim/testing/protocol/remote_connection.h"
#include "sim/testing/protocol/remote_lines.h"
#include "tools/command/subcommands.h"
#include <inttypes.h>

struct connected {
  struct text opening; /* the settings that the new cluster is created with */
  bool created;
  uint32_t flags;   /* of every line */
  size_t next_host; /* no later line before this one declares a host */
};

int connected_run_check(const struct scenario_options *options, bool shows_or_uses_win32) {
  struct remote_answer answer;
  if (shows_or_uses_win32 || options->database != NULL || options->speed_percent != 0)
    return complain(
        "run: --connect cannot be combined with --show, --db, --pace or --backend win32");
  if (!remote_is_named())
    return complain("run: --connect requires WSFCSIM_SERVER, which 'wsfcsim serve' sets");
  remote_request(REQUEST_LINE, 0, "", &answer);
  int result = answer.line.ok ? EXIT_AS_EXPECTED : complain("run: %s", answer.line.error);
  remote_answer_free(&answer);
  return result;
}

/* The server sees one line at a time, so it cannot know which hosts a check may name. */
static bool hosts_follow(struct connected *run, const struct scenario *scenario, const char *line) {
  struct words words;
  if (!words_begin(line, "check", &words) && !words_begin(line, "await", &words))
    return false;
  if (run->next_host < scenario->current)
    run->next_host = scenario->current;
  for (; run->next_host < scenario->file->count; run->next_host++)
    if (words_begin(scenario->file->commands[run->next_host].text, "host", &words))
      return true;
  return false;
}

static bool ask(struct connected *run, struct scenario *scenario, enum remote_request kind,
                const char *text) {
  struct remote_answer answer;
  remote_request(kind, run->flags | (hosts_follow(run, scenario, text) ? REQUEST_HOSTS_FOLLOW : 0U),
                 text, &answer);
  scenario->refused = answer.line.refused;
  scenario->failed = answer.line.failed;
  scenario->error_status = answer.line.error_status;
  text_add(&scenario->output, text_get(&answer.line.output));
  text_clear(&scenario->note);
  text_add(&scenario->note, text_get(&answer.line.typed.note));
  gap_command_follow(text, &answer.line.typed.gaps, &scenario->gaps);
  scenario->started_at = answer.time;
  scenario->refusal = answer.status;
  bool ok = answer.line.ok || scenario_bad(scenario, answer.line.column, "%s", answer.line.error);
  remote_answer_free(&answer);
  return ok;
}

/* The level and the seed must be known before there is a cluster, so they are checked
 * here.  A lab's title and description may precede them. */
static bool execute(void *context, struct scenario *scenario, const char *line) {
  struct connected *run = context;
  struct words words;
  bool is_seed = words_begin(line, "seed", &words);
  if (words_begin(line, "defaults", &words)) /* it does nothing, and the file has its note */
    return scenario_execute(scenario, line);
  if (!run->created && (is_seed || words_begin(line, "level", &words) ||
                        words_begin(line, "language", &words) || lab_line_is_text(line))) {
    if (!is_seed || !scenario->options->seed_given)
      text_format(&run->opening, "%s\n", line);
    return scenario_execute(scenario, line);
  }
  if (run->opening.failed)
    return scenario_bad(scenario, 0, "out of memory");
  if (!run->created && !ask(run, scenario, REQUEST_LOAD, text_get(&run->opening)))
    return false;
  run->created = true;
  return ask(run, scenario, REQUEST_LINE, line);
}

struct scenario_result connected_run(const char *path, const struct scenario_file *file,
                                     const struct scenario_options *options) {
  struct connected run = {.flags = REQUEST_SCRIPT |
                                   (scenario_file_asserts(file) ? 0U : REQUEST_NO_TEST)};
  struct scenario_options remote = *options;
  struct remote_answer answer = {0};
  remote.execute = execute;
  remote.context = &run;
  text_format(&run.opening, "seed %" PRIu64 "\n", options->seed_given ? options->seed : 1);
  struct scenario_result result = scenario_run(path, file, &remote);
  if (run.created)
    remote_request(REQUEST_LINE, REQUEST_DIGEST, "", &answer);
  result.digest = answer.digest;
  result.now = answer.time;
  remote_answer_free(&answer);
  text_free(&run.opening);
  return result;
}
