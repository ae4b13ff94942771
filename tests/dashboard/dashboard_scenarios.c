/* Usage: dashboard_scenarios EVERY FILE...   Plays one of EVERY scenarios (WSFCSIM_SAMPLE chooses
 * which), and tests the dashboard in their states:
 *  - reading changes nothing, and the frequency of reading changes no event or mark;
 *  - the snapshot agrees with the cmdlets and with its own marks;
 *  - a predicted loss of quorum happens, and no other;
 *  - every action and edit is a valid line that takes no time, and an edit changes nothing;
 *  - every dialog opens, and its first commands are valid lines. */
#include "model/nodes/node.h"
#include "model/state/node_set.h"
#include "sim/requests/world_providers.h"
#include "sim/requests/world_steps.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/language/scenario_file.h"
#include "tests/dashboard/watched_scenario.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The costly tests run in one of so many states, and in scenarios with few objects. */
enum { STATES_PER_TRIAL = 12, INSTANTS_READ_MAX = 300, WORKLOADS_MAX = 24 };

static const char *path;
static struct watched copy, held;
static bool holds;
static unsigned failures, states, instants, commands_run, losses_tried;

static void fail(const struct watched *watched, const char *what, const char *detail) {
  (void)printf("%s at %llu us: %s: %s\n", path,
               (unsigned long long)world_now(watched->scenario->world), what, detail);
  failures++;
}

/* --- the cmdlets --- */

static void compare(const char *cmdlet, const json_t *object, const char *property,
                    const char *shown) {
  char line[1024];
  const char *name = text_at(object, "name");
  if (name_pattern_is(name) || strstr(name, ").") != NULL)
    return;
  (void)snprintf(line, sizeof line, "(%s %s).%s", cmdlet, AS_PATTERN(name), property);
  bool ran = watched_run(&copy, line);
  const char *output = text_get(&copy.scenario->output);
  if (!ran || strlen(output) != strlen(shown) + 1 || strncmp(output, shown, strlen(shown)) != 0)
    fail(&copy, line, output);
}

static void compare_with_cmdlets(const json_t *snapshot) {
  json_t *object = NULL;
  size_t i = 0;
  if (!watched_run(&copy, "Get-Cluster") || copy.scenario->refused)
    return;
  json_array_foreach(json_object_get(snapshot, "nodes"), i, object) {
    if (strcmp(text_in(object, "status", "text"), "Not a member") != 0)
      compare("Get-ClusterNode", object, "State", text_in(object, "status", "text"));
  }
  json_array_foreach(json_object_get(snapshot, "workloads"), i, object) {
    if (strcmp(text_at(object, "kind"), "role") != 0)
      continue;
    compare("Get-ClusterGroup", object, "OwnerNode", text_at(object, "node"));
    if (json_object_get(object, "memory") == NULL)
      compare("Get-ClusterGroup", object, "State", text_in(object, "status", "text"));
  }
  json_array_foreach(json_object_get(snapshot, "networks"), i, object) {
    compare("Get-ClusterNetwork", object, "State", text_in(object, "status", "text"));
  }
  json_array_foreach(json_object_get(snapshot, "volumes"), i, object) {
    compare("Get-ClusterResource", object, "State", text_in(object, "status", "text"));
    compare("Get-ClusterResource", object, "OwnerNode", text_at(object, "owner"));
  }
  json_array_foreach(json_object_get(json_object_get(snapshot, "quorum"), "voters"), i, object) {
    if (strcmp(text_at(object, "kind"), "node") == 0 &&
        world_cluster(copy.scenario->world)->level >= LEVEL_WS2012)
      compare("Get-ClusterNode", object, "DynamicWeight", number_at(object, "current") ? "1" : "0");
  }
}

/* --- marks --- */

/* The last mark of each object, as JSON text without the time. */
static json_t *last_marks(const json_t *marks) {
  json_t *last = json_object(), *mark = NULL;
  size_t i = 0;
  json_array_foreach(marks, i, mark) {
    char key[512];
    (void)snprintf(key, sizeof key, "%s %s", text_at(mark, "kind"), text_at(mark, "name"));
    if (strcmp(text_at(mark, "state"), "removed") == 0)
      json_object_del(last, key);
    else
      json_object_set_new(
          last, key,
          json_pack("[sss]", text_at(mark, "state"), text_at(mark, "text"), text_at(mark, "node")));
  }
  return last;
}

/* A dashboard that begins now looks at every object.  One that followed the steps must agree. */
static void compare_marks(const struct watched *watched) {
  json_decref(watched_read(&copy, NULL, NULL));
  json_t *followed = last_marks(watched->marks), *fresh = last_marks(copy.marks), *mark = NULL;
  const char *key = NULL;
  json_object_foreach(fresh, key, mark) {
    if (!json_equal(mark, json_object_get(followed, key)))
      fail(watched, "the last mark is out of date", key);
  }
  if (json_object_size(fresh) != json_object_size(followed))
    fail(watched, "marks", "an object that is gone has no mark that says so");
  json_decref(followed);
  json_decref(fresh);
}

/* --- quorum --- */

static bool has_lost_quorum(const struct world *world, void *context) {
  (void)context;
  return world_view(world, 0)->quorum_lost;
}

static void lose_voter(const json_t *voter) {
  struct world *world = copy.scenario->world;
  const struct cluster *cluster = world_cluster(world);
  if (strcmp(text_at(voter, "kind"), "node") == 0) {
    uint32_t node = cluster_find(cluster, OBJECT_NODE, text_at(voter, "name"));
    (void)world_happens(world, &(struct event){.kind = EVENT_HOST_CRASHED, .subject = node});
    return;
  }
  bool disk = cluster_resource(cluster, cluster->witness)->type == TYPE_PHYSICAL_DISK;
  (void)watched_run(&copy, disk ? "fault storage * lost" : "fault witness * lost");
}

/* Whatever else is about to happen could change the result. */
static bool is_settled(const struct watched *watched) {
  const struct cluster *before = world_cluster(watched->scenario->world);
  watched_copy(&copy, watched);
  struct world *world = copy.scenario->world;
  json_t *now = watched_read(&copy, NULL, NULL);
  (void)world_run(world, world_now(world) + 600000000, has_lost_quorum, NULL);
  json_t *later = watched_read(&copy, NULL, NULL);
  bool same = json_equal(json_object_get(now, "quorum"), json_object_get(later, "quorum"));
  json_decref(now);
  json_decref(later);
  return same && world_view_count(world) == 1 &&
         !world_has_queued_faults(watched->scenario->world) && nodes_taking_part(before) != 0;
}

/* The cluster cannot know that its witness will fail on the next node. */
static bool witness_may_not_start(const struct world *world) {
  uint32_t witness = world_cluster(world)->witness;
  return witness != CLUSTER_NONE && world_provider_is_set(world, witness);
}

static void try_losses(const struct watched *watched, const json_t *snapshot) {
  json_t *voter = NULL;
  size_t i = 0;
  if (!is_settled(watched) || witness_may_not_start(watched->scenario->world))
    return;
  json_array_foreach(json_object_get(json_object_get(snapshot, "quorum"), "voters"), i, voter) {
    if (json_object_get(voter, "survivesLoss") == NULL)
      continue;
    watched_copy(&copy, watched);
    lose_voter(voter);
    struct world *world = copy.scenario->world;
    bool lost = world_run(world, world_now(world) + 600000000, has_lost_quorum, NULL) == WORLD_MET;
    if (lost == json_is_true(json_object_get(voter, "survivesLoss")))
      fail(watched, lost ? "quorum is lost without" : "quorum is kept without",
           text_at(voter, "name"));
    losses_tried++;
  }
}

/* --- menus --- */

static json_t *sections_of(const json_t *command) {
  json_t *snapshot = watched_read(&copy, text_at(command, "kind"), text_at(command, "name"));
  json_t *sections =
      json_incref(json_object_get(json_object_get(snapshot, "inspection"), "sections"));
  json_decref(snapshot);
  return sections;
}

static void try_command(const struct watched *watched, const json_t *command) {
  const char *line = text_at(command, "line");
  bool edits = strcmp(text_at(command, "menu"), "edit") == 0;
  watched_copy(&copy, watched);
  json_t *before = edits ? sections_of(command) : NULL;
  if (!watched_run(&copy, line))
    fail(watched, line, copy.scenario->error);
  else if (world_now(copy.scenario->world) != world_now(watched->scenario->world) &&
           !watched_line_may_wait(line))
    fail(watched, line, "it waits");

  json_t *after = edits ? sections_of(command) : NULL;
  if (edits && !json_equal(before, after))
    fail(watched, line, "it does not set the present value");
  json_decref(before);
  json_decref(after);
  commands_run++;
}

static void try_dialog(struct watched *watched, const json_t *object, const char *label) {
  json_t *form = watched_form(watched, text_at(object, "kind"), text_at(object, "name"), label, "");
  const char *line = json_string_value(json_array_get(json_object_get(form, "lines"), 0));
  if (form == NULL)
    fail(watched, label, "the dialog does not open");
  /* An updating run takes too long. */
  if (line != NULL && json_is_true(json_object_get(form, "ready")) &&
      strstr(line, "Invoke-CauRun") != line) {
    watched_copy(&copy, watched);
    if (!watched_run(&copy, line))
      fail(watched, line, copy.scenario->error);
    commands_run++;
  }
  json_decref(form);
}

static void try_dialogs(struct watched *watched, const json_t *object) {
  json_t *snapshot = watched_read(watched, text_at(object, "kind"), text_at(object, "name")),
         *entry = NULL;
  size_t i = 0;
  json_array_foreach(json_object_get(json_object_get(snapshot, "inspection"), "dialogs"), i,
                     entry) {
    try_dialog(watched, object, text_at(entry, "label"));
  }
  json_decref(snapshot);
}

static void try_commands(struct watched *watched) {
  json_t *commands = watched_commands(watched), *command = NULL;
  size_t i = 0;
  json_array_foreach(commands, i, command) {
    try_command(watched, command);
    if (i == 0 ||
        strcmp(text_at(json_array_get(commands, i - 1), "name"), text_at(command, "name")) != 0)
      try_dialogs(watched, command);
  }
  json_decref(commands);
}

/* --- a scenario --- */

/* Cmdlets cannot run in a copy while a line waits, so the state is held for later. */
static void test_state(struct watched *watched) {
  const struct world *world = watched->scenario->world;
  if (world == NULL || world_standpoint(world) != CLUSTER_NONE)
    return;
  json_t *snapshot = watched_read(watched, NULL, NULL);
  if (json_array_size(json_object_get(snapshot, "workloads")) <= WORKLOADS_MAX) {
    watched_copy(&copy, watched);
    compare_marks(watched);
    if (states++ % STATES_PER_TRIAL == 0) {
      watched_copy(&held, watched);
      holds = true;
    }
  }
  json_decref(snapshot);
}

static void test_held_state(void) {
  if (!holds)
    return;
  holds = false;
  json_t *snapshot = watched_read(&held, NULL, NULL);
  watched_copy(&copy, &held);
  compare_with_cmdlets(snapshot);
  try_losses(&held, snapshot);
  try_commands(&held);
  json_decref(snapshot);
}

static void read_instant(struct watched *watched) {
  if (instants++ >= INSTANTS_READ_MAX)
    return;
  test_state(watched);
  /* It tries events, which must not touch the world either. */
  json_decref(watched_read(watched, "node",
                           cluster_name(world_cluster(watched->scenario->world), OBJECT_NODE, 0)));
}

static void play(struct watched *watched, const struct scenario_file *file, bool tested) {
  watched_open(watched, NULL);
  watched->on_instant = tested ? read_instant : NULL;
  instants = 0;
  for (size_t i = 0; i < file->count; i++) {
    const char *line = file->commands[i].text;
    if (strncmp(line, "check ", 6) != 0 && watched_run(watched, line) && tested)
      test_state(watched);
    test_held_state();
  }
  json_decref(watched_read(watched, NULL, NULL));
}

/* The marks that lasted, in the order of their objects. */
static json_t *lasting_marks(const json_t *marks) {
  json_t *objects = json_object(), *mark = NULL;
  size_t i = 0;
  json_array_foreach(marks, i, mark) {
    char key[512];
    (void)snprintf(key, sizeof key, "%s %s", text_at(mark, "kind"), text_at(mark, "name"));
    if (json_object_get(objects, key) == NULL)
      json_object_set_new(objects, key, json_array());
    json_t *list = json_object_get(objects, key);
    size_t count = json_array_size(list);
    if (count > 0 && number_at(json_array_get(list, count - 1), "time") == number_at(mark, "time"))
      json_array_remove(list, --count);
    const json_t *last = count > 0 ? json_array_get(list, count - 1) : NULL;
    bool same = strcmp(text_at(last, "text"), text_at(mark, "text")) == 0 &&
                strcmp(text_at(last, "state"), text_at(mark, "state")) == 0 &&
                strcmp(text_at(last, "node"), text_at(mark, "node")) == 0;
    if (!same && (last != NULL || strcmp(text_at(mark, "state"), "removed") != 0))
      json_array_append(list, mark);
    if (json_array_size(list) == 0)
      json_object_del(objects, key);
  }
  return objects;
}

static void test_scenario(const struct scenario_file *file) {
  struct watched often, once;
  play(&often, file, true);
  play(&once, file, false);
  if (once.scenario->world != NULL) {
    json_t *a = lasting_marks(often.marks), *b = lasting_marks(once.marks);
    bool complete = once.query.events == json_array_size(once.events);
    if (world_digest(often.scenario->world) != world_digest(once.scenario->world))
      fail(&once, "digest", "reading has changed the world");
    if (!json_equal(a, b))
      fail(&once, "marks", "they depend on when they are read");
    if (complete && !json_equal(often.events, once.events))
      fail(&once, "events", "they depend on when they are read");
    json_decref(a);
    json_decref(b);
  }
  watched_close(&often);
  watched_close(&once);
}

int main(int argc, char **argv) {
  const char *chosen = getenv("WSFCSIM_SAMPLE");
  unsigned long sample = chosen == NULL ? 0 : strtoul(chosen, NULL, 10);
  unsigned long every = argc > 1 ? strtoul(argv[1], NULL, 10) : 0;
  if (every == 0)
    return 2;
  states = (unsigned)(sample / every);
  watched_open(&copy, NULL);
  watched_open(&held, NULL);
  if (!scenario_need_world(copy.scenario) || !scenario_need_world(held.scenario))
    return 2;
  for (int i = 2 + (int)(sample % every); i < argc; i += (int)every) {
    struct scenario_file file;
    char error[512];
    path = argv[i];
    if (!scenario_file_read(path, &file, error, sizeof error)) {
      (void)printf("%s\n", error);
      return 2;
    }
    test_scenario(&file);
    scenario_file_free(&file);
  }
  watched_close(&copy);
  watched_close(&held);
  (void)printf("sample %lu: %u states, %u commands, %u losses, %u failures\n", sample, states,
               commands_run, losses_tried, failures);
  return failures > 0 || commands_run == 0 || losses_tried == 0;
}
