/* wsfcsim explore: tries every event sequence from the final state of a scenario. */
#include "sim/scenario/language/quantity.h"
#include "sim/scenario/language/quoting.h"
#include "sim/scenario/language/saved_lines.h"
#include "sim/testing/explore/explored_scenario.h"
#include "sim/testing/explore/state_walk.h"
#include "tools/command/common/options.h"
#include "tools/command/common/saved_scenario.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/subcommands.h"
#include "tools/command/whatif/study_progress.h"
#include <inttypes.h>
#include <stdlib.h>
#include <uv.h>

enum { EXPLORE_ERROR_SIZE = 1024, STATES_USUAL = 50000000, STATES_MOST = 2000000000 };

#define PAUSE_NS UINT64_C(1000000000) /* from one line of progress to the next */

struct exploration {
  const char *path;
  const char *words;  /* of --events; NULL: the usual ones */
  const char *replay; /* NULL: every order */
  uint64_t depth, states;
  struct scenario_file file;
  struct cluster *cluster; /* where the scenario leads */
  happenings which;
  struct explored_events events;
  bool terminal;
  uint64_t told_ns;
};

/* --- options --- */

static const struct command_option explore_option_table[] = {
    {"--events", OPTION_TEXT("KIND,...", struct exploration, words),
     .expected = "event kinds such as host,witness",
     .help = "The kinds of events to try: host, service, stop, pause, drain, witness, migration, "
             "vm, storage, drive, network, link. The kind drive fails the first pool drive of each "
             "node. By default hosts crash and return, the witness fails and is started, and VMs "
             "are live-migrated."},
    {"--depth", OPTION_QUANTITY("N", struct exploration, depth), .least = 1, .most = UINT32_MAX,
     .help = "Tries sequences of at most N events."},
    {"--states", OPTION_QUANTITY("N", struct exploration, states), .least = 1, .most = STATES_MOST,
     .help = "Stops after visiting N states (default 50000000), with exit code 3."},
    {"--replay", OPTION_TEXT("EVENTS", struct exploration, replay),
     .expected = "events in the form that explore prints",
     .help = "Follows one sequence of events, as an earlier exploration printed it."},
    {0}};

/* --- where it begins --- */

static int find_beginning(struct exploration *explored) {
  char error[EXPLORE_ERROR_SIZE];
  struct text warnings = {0};
  if (explored->path == NULL)
    return complain("explore: expected a scenario");
  if (explored->replay != NULL && explored->words != NULL)
    return complain("explore: --replay and --events cannot be combined");
  if (!scenario_file_read(explored->path, &explored->file, error, sizeof error))
    return complain("%s", error);
  tell_other_release(explored->path, &explored->file);
  explored->cluster =
      explored_scenario_cluster(explored->path, &explored->file, &warnings, error, sizeof error);
  print_text(stderr, text_get(&warnings));
  text_free(&warnings);
  if (explored->cluster == NULL)
    return complain("%s", error);
  explored->which =
      explored->replay != NULL ? happenings_all() : happenings_usual(explored->cluster);
  if (explored->words != NULL &&
      !happenings_read(explored->words, explored->cluster, &explored->which, error, sizeof error))
    return complain("explore: --events: %s", error);
  if (explored->replay == NULL && happenings_lack_migrations(explored->which, explored->cluster))
    print_text(stderr, "note: no live migration is tried, because explore starts one by moving the "
                       "role, which level 2008 R2 cannot do; use 'level 2012' or later\n");
  return explored_events_list(explored->cluster, explored->which, &explored->events)
             ? EXIT_AS_EXPECTED
             : complain("explore: out of memory");
}

static bool offers(const void *context, const struct cluster *cluster, uint32_t event) {
  const struct exploration *explored = context;
  return explored_events_offer(&explored->events, cluster, event);
}

static bool goes_on(void *context, const struct walk_so_far *so_far) {
  struct exploration *explored = context;
  uint64_t now = uv_hrtime();
  if (explored->terminal && now - explored->told_ns >= PAUSE_NS) {
    explored->told_ns = now;
    fprintf(stderr, "\r%" PRIu64 " states, complete to depth %u \033[K", so_far->states,
            so_far->depth);
  }
  return !study_progress_is_stopped(NULL);
}

static struct state_walk walk_of(struct exploration *explored) {
  return (struct state_walk){.events = explored->events.events,
                             .event_count = explored->events.count,
                             .depth = (uint32_t)explored->depth,
                             .states = explored->states,
                             .context = explored,
                             .offers = offers,
                             .goes_on = goes_on};
}

/* --- a violation --- */

static void put_violation(const struct exploration *explored, const char *broken,
                          const uint32_t *path, uint32_t length, struct text *text) {
  struct text events = {0}, commands = {0};
  text_format(text, "\nbroken: %s\n", broken);
  for (uint32_t i = 0; i < length; i++) {
    text_add(&events, i > 0 ? "; " : "");
    text_add(text, "  ");
    explored_event_write(&explored->events, explored->cluster, path[i], &events);
    explored_event_write(&explored->events, explored->cluster, path[i], text);
    text_add(text, "\n");
  }
  if (explored->replay == NULL) {
    text_format(text, "to see it again: wsfcsim explore %s --replay ", AS_SHELL(explored->path));
    quoting_add(text, text_get(&events), QUOTE_SHELL);
    text_add(text, "\n");
  }
  if (explored_scenario_write(explored->path, &explored->file, explored->cluster, &explored->events,
                              path, length, &commands)) {
    text_add(text, "\nas a scenario, which a trial run has confirmed:\n");
    saved_lines_name_writer(text);
    text_format(text, "include %s\n%s", AS_NAME(explored->path), text_get(&commands));
  } else {
    text_add(text, "\nno scenario: with the configured timings, timers expire in another order and "
                   "no rule is violated\n");
  }
  text->failed = text->failed || events.failed;
  text_free(&events);
  text_free(&commands);
}

static int print_and_end(struct text *text, int end) {
  bool failed = text->failed;
  if (!failed)
    print_text(stdout, text_get(text));
  text_free(text);
  return failed ? complain("explore: out of memory") : end;
}

/* --- every order, or one --- */

static int tell_result(const struct exploration *explored, const struct walk_result *result) {
  static const int ends[] = {[WALK_CLOSED] = EXIT_AS_EXPECTED, [WALK_DEEP] = EXIT_AS_EXPECTED,
                             [WALK_TOO_MANY] = EXIT_PARTIAL,   [WALK_STOPPED] = EXIT_STOPPED,
                             [WALK_BROKEN] = EXIT_DIFFERENCE,  [WALK_OUT_OF_MEMORY] = EXIT_PARTIAL};
  const struct walk_so_far *found = &result->found;
  struct text text = {0};
  text_add(&text, "events: ");
  happenings_write(explored->which, &text);
  text_add(&text, "\n");
  if (result->end == WALK_CLOSED)
    text_format(&text, "closed: all states visited, each within %u events", found->depth);
  else
    text_format(&text, "complete to depth %u", found->depth);
  text_format(&text, "; %" PRIu64 " states, %" PRIu64 " transitions, %d violations\n",
              found->states, found->transitions, result->end == WALK_BROKEN);
  if (result->end == WALK_BROKEN)
    put_violation(explored, result->broken, result->path, result->path_length, &text);
  int end = print_and_end(&text, ends[result->end]);
  if (result->end == WALK_TOO_MANY)
    (void)complain("explore: there are more than %" PRIu64
                   " states: every sequence of up to %u events has been explored; raise --states "
                   "to explore further",
                   explored->states, found->depth);
  if (result->end == WALK_OUT_OF_MEMORY)
    (void)complain("explore: out of memory: every sequence of up to %u events has been explored",
                   found->depth);
  return end;
}

static int explore(struct exploration *explored) {
  struct state_walk walk = walk_of(explored);
  explored->terminal = uv_guess_handle(2) == UV_TTY;
  study_progress_catch_interrupts();
  struct walk_result result = state_walk_run(explored->cluster, &walk);
  if (explored->terminal)
    fprintf(stderr, "\r\033[K");
  int end = tell_result(explored, &result);
  free(result.path);
  return end;
}

static void print_event(void *context, uint32_t event, bool legal) {
  const struct exploration *explored = context;
  struct text text = {0};
  explored_event_write(&explored->events, explored->cluster, event, &text);
  print_format(stdout, "%s%s\n", text_get(&text), legal ? "" : ": refused");
  text_free(&text);
}

static int replay(struct exploration *explored) {
  char error[EXPLORE_ERROR_SIZE];
  struct state_walk walk = walk_of(explored);
  uint32_t *path = NULL, length = 0;
  const char *broken = NULL;
  bool ok = explored_events_read_path(&explored->events, explored->cluster, explored->replay, &path,
                                      &length, error, sizeof error);
  int end = EXIT_AS_EXPECTED;
  if (!ok)
    end = complain("explore: --replay: %s", error);
  else if (state_walk_follow(explored->cluster, &walk, path, length, print_event, &broken) ==
           WALK_OUT_OF_MEMORY)
    end = complain("explore: out of memory");
  else {
    struct text text = {0};
    text_format(&text, "%u events, %d violations\n", length, broken != NULL);
    if (broken != NULL)
      put_violation(explored, broken, path, length, &text);
    end = print_and_end(&text, broken != NULL ? EXIT_DIFFERENCE : EXIT_AS_EXPECTED);
  }
  free(path);
  return end;
}

static int explore_command(const struct command_line *line) {
  struct exploration explored = {
      .path = line->operands[0], .depth = UINT32_MAX, .states = STATES_USUAL};
  if (line->operand_count > 1)
    return complain("explore: expected one scenario, not '%s' too", line->operands[1]);
  int end = command_line_store(line, &explored);
  if (end == EXIT_AS_EXPECTED)
    end = find_beginning(&explored);
  if (end == EXIT_AS_EXPECTED)
    end = explored.replay != NULL ? replay(&explored) : explore(&explored);
  explored_events_free(&explored.events);
  free(explored.cluster);
  scenario_file_free(&explored.file);
  return end;
}

const struct subcommand explore_subcommand = {
    .name = "explore",
    .summary = "Try every order of failures and check the model",
    .usages = {"FILE [OPTIONS]"},
    .description = "Starts where the scenario FILE ends, tries every order of events, and checks "
                   "the model's invariants in each state. It ends when no new state is left. If an "
                   "invariant fails, it prints the events that lead there and exits with 1.",
    .groups = {{"Options", explore_option_table, 0}},
    .examples = {{"explore scenarios/quorum/three-nodes-to-explore.scn --depth 5",
                  "Tries every sequence of up to five events."},
                 {"explore scenarios/quorum/three-nodes-to-explore.scn --depth 5 --events link",
                  "Tries only network links that fail and are repaired."}},
    .operands = OPERANDS_FILES,
    .run = explore_command};
