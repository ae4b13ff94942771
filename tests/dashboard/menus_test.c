/* The commands behind the dashboard's menus. */
#include "sim/scenario/language/scenario_file.h"
#include "sim/scenario/scenario.h"
#include "tests/dashboard/typed_twin.h"
#include "tests/dashboard/watched_scenario.h"
#include "tests/support/small_limits.h"
#include "tests/support/test.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- a lab, solved with the mouse --- */

static bool choose(struct watched *lab, const char *label, struct text *lines) {
  json_t *snapshot = watched_read(lab, "node", "NODE1");
  const json_t *actions = json_object_get(json_object_get(snapshot, "inspection"), "actions");
  const json_t *action = last_with(actions, "label", label);
  if (action != NULL) {
    text_format(lines, "%s\nadvance 2min\n", text_at(action, "line"));
    watched_play(lab, text_at(action, "line"));
  }
  json_decref(snapshot);
  return action != NULL;
}

Test(menus, solve_the_drain_lab) {
  static const char *const labels[] = {"Drain roles", "Power off", "Power on",
                                       "Do not fail roles back"};
  struct scenario_file file, solved;
  struct watched lab;
  struct text lines = {0};
  char error[512];
  cr_assert(scenario_file_read(WSFCSIM_SOURCE "/scenarios/labs/drain-before-a-reboot.scn", &file,
                               error, sizeof error));
  watched_open(&lab, &small_limits);
  size_t line = 0;
  for (bool set_up = false; !set_up; line++) {
    set_up = strncmp(file.commands[line].text, "task ", 5) == 0;
    text_format(&lines, "%s\n----\n%s\n", file.commands[line].text, file.commands[line].expected);
    watched_play(&lab, file.commands[line].text);
  }
  for (size_t i = 0; i < sizeof labels / sizeof labels[0]; i++) {
    check_row(i, !choose(&lab, "Power on", &lines) == (i != 2));
    check_row(i, i == 2 || choose(&lab, labels[i], &lines));
    watched_play(&lab, "advance 2min");
  }
  watched_close(&lab);
  for (; line < file.count; line++)
    if (strncmp(file.commands[line].text, "check ", 6) == 0)
      text_format(&lines, "%s\n", file.commands[line].text);
  cr_assert(scenario_file_parse("menus", lines.bytes, lines.used, &solved, error, sizeof error),
            "%s", error);
  struct scenario_result result =
      scenario_run("menus", &solved, &(struct scenario_options){.limits = &small_limits});
  size_t checks = 0;
  for (size_t i = 0; i < solved.count; i++)
    if (strncmp(solved.commands[i].text, "check ", 6) == 0) {
      cr_assert(i < result.output_count && result.outputs[i] != NULL, "%s",
                text_get(&result.report));
      cr_assert_str_empty(result.outputs[i]);
      checks++;
    }
  cr_assert_gt(checks, 0);
  scenario_result_free(&result);
  scenario_file_free(&solved);
  scenario_file_free(&file);
  text_free(&lines);
}

/* --- names --- */

/* Three hosts, two networks, two roles and a VM without one, a disk and a switch. */
static void build(struct watched *lab, const char *const names[3]) {
  struct text lines = {0};
  const char *a = AS_NAME(names[0]), *b = AS_NAME(names[1]), *c = AS_NAME(names[2]);
  const char *words[] = {a, b, c};
  watched_open(lab, &small_limits);
  for (int i = 0; i < 3; i++)
    text_format(&lines, "host %s memory=32GiB\nvm %s on %s memory=1GiB\n", words[i], words[i],
                words[i]);
  text_format(&lines,
              "network %s bandwidth=10Gbit\nnetwork %s bandwidth=1Gbit\ndisk 1 size=1TiB\n"
              "New-Cluster -Name LAB -Node %s, %s, %s\nGet-ClusterAvailableDisk | Add-ClusterDisk\n"
              "(Get-ClusterResource \"Cluster Disk 1\").RestartThreshold = 2\n"
              "Add-ClusterSharedVolume \"Cluster Disk 1\"\n"
              "Add-ClusterVirtualMachineRole -VMName %s\nAdd-ClusterVirtualMachineRole -VMName %s\n"
              "New-VMSwitch -ComputerName %s -Name %s -SwitchType Private\n"
              "Set-ClusterOwnerNode -Group %s -Owners %s, %s\nSuspend-ClusterNode -Name %s\n"
              "fault link %s %s on %s\nadvance 1min",
              a, b, a, b, c, a, b, a, b, a, b, a, c, a, b, b);
  watched_play(lab, text_get(&lines));
  text_free(&lines);
}

/* For each command, a digest of the events that it causes. */
static json_t *effects_of_commands(const char *const names[3]) {
  struct watched lab, copy;
  build(&lab, names);
  watched_open(&copy, &small_limits);
  json_t *commands = watched_commands(&lab), *command = NULL;
  size_t i = 0;
  json_array_foreach(commands, i, command) {
    watched_copy(&copy, &lab);
    copy.requests = 0;
    cr_expect(watched_run(&copy, text_at(command, "line")), "%s: %s", text_at(command, "line"),
              copy.scenario->error);
    json_object_set_new(command, "effect",
                        json_integer((json_int_t)(copy.requests >> 2) + copy.scenario->refused));
  }
  watched_close(&copy);
  watched_close(&lab);
  return commands;
}

/* With unusual names some commands may be missing.  Each of the others must do the same to the same
 * objects as with plain names. */
Test(menus, names_stay_names) {
  static const char *const plain[] = {"A", "B", "C"};
  static const struct {
    const char *names[3];
    bool complete;
  } rows[] = {{{"a \"b\"", "O'Brien's", "</script><b>"}, true},
              {{"$x", "-Force", "\xF0\x9F\x98\x80 `n;#|"}, true},
              {{"@{a=1}", "(Get-VM x)", "\xE2\x80\x93\xE2\x80\x9Cq"}, true},
              {{"$null", "'a", "on"}, true},
              {{"a*", "a?", "ab"}, true},
              {{"a`b", "a``b", "db[1]"}, true},
              {{"a,b", "a).Name", "b"}, false}};
  json_t *expected = effects_of_commands(plain);
  for (size_t row = 0; row < sizeof rows / sizeof rows[0]; row++) {
    json_t *commands = effects_of_commands(rows[row].names), *command = NULL;
    size_t i = 0, at = 0;
    json_array_foreach(commands, i, command) {
      while (at < json_array_size(expected) &&
             !json_equal(json_object_get(json_array_get(expected, at), "effect"),
                         json_object_get(command, "effect")))
        at++;
      cr_assert_lt(at++, json_array_size(expected), "%s", text_at(command, "line"));
    }
    check_row(row, rows[row].complete ? json_array_size(commands) == json_array_size(expected)
                                      : json_array_size(commands) > json_array_size(expected) / 2);
    json_decref(commands);
  }
  json_decref(expected);
}

/* One entry of each kind is tried, on an object whose name needs quotes. */
Test(menus, typed_entries_do_the_same) {
  struct watched lab;
  build(&lab, (const char *const[]){"O'Brien's $x", "db[1] \"b\"", "C"});
  json_t *commands = watched_commands(&lab), *tried = json_object(), *command = NULL;
  size_t i = 0;
  json_array_foreach(commands, i, command) {
    const char *label = text_at(command, "label");
    if (json_object_get(tried, label) == NULL && json_object_get(command, "fault") == NULL)
      check_row(i, typed_twin_agrees(text_get(&lab.played), text_at(command, "line")));
    json_object_set_new(tried, label, json_true());
  }
  json_decref(tried);
  json_decref(commands);
  watched_close(&lab);
}

Test(menus, an_edited_line_sets_and_clears_the_preferred_owners) {
  struct watched lab;
  build(&lab, (const char *const[]){"A", "B", "C"});
  for (int cleared = 0; cleared < 2; cleared++) {
    json_t *commands = watched_commands(&lab), *command = NULL;
    size_t i = 0, found = 0;
    json_array_foreach(commands, i, command) {
      found += strcmp(text_at(command, "line"),
                      cleared ? "Set-ClusterOwnerNode -Group A -Owners \"\""
                              : "Set-ClusterOwnerNode -Group A -Owners B, A") == 0;
    }
    cr_assert_eq(found, 1);
    json_decref(commands);
    watched_play(&lab, "Set-ClusterOwnerNode -Group A -Owners \"\"");
  }
  watched_close(&lab);
}

/* --- repairs --- */

/* Appends the commands of the faults and repairs in the menus of host A, one on each line. */
static void list_faults(struct watched *lab, struct text *lines) {
  json_t *snapshot = watched_read(lab, "node", "A"), *action = NULL;
  size_t i = 0;
  json_array_foreach(json_object_get(json_object_get(snapshot, "inspection"), "actions"), i,
                     action) {
    if (strncmp(text_at(action, "line"), "fault ", 6) == 0)
      text_format(lines, "%s\n", text_at(action, "line"));
  }
  json_decref(snapshot);
}

Test(menus, offer_a_repair_only_while_its_fault_lasts) {
  static const char *const rows[][2] = {
      {"fault storage A slow=4", "fault storage A slow=1"},
      {"fault storage A lost", "fault storage A return"},
      {"fault memory A taken=1GiB", "fault memory A taken=0B"},
      {"fault port A blocked", "fault port A open"},
      {"fault restart A fails", "fault restart A works"},
      {"fault delegation A denied", "fault delegation A granted"},
      {"fault migration-to A fails=5", "fault migration-to A works"},
      {"fault update A fails", "fault update A works"},
      {"fault witness A lost", "fault witness A return"},
      {"fault interface LAN A down", "fault interface LAN A up"},
      {"fault link A B cut", "fault link A B mended"}};
  struct watched lab;
  struct text healthy = {0}, now = {0};
  watched_open(&lab, &small_limits);
  watched_play(&lab, "host A memory=32GiB\nhost B memory=32GiB\nnetwork LAN bandwidth=10Gbit\n"
                     "New-Cluster -Name LAB -Node A, B\n"
                     "Set-ClusterQuorum -FileShareWitness \\\\fs\\witness");
  list_faults(&lab, &healthy);
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    check_row(i, strstr(text_get(&healthy), rows[i][1]) == NULL);
    watched_play(&lab, rows[i][0]);
    text_clear(&now);
    list_faults(&lab, &now);
    check_row(i, strstr(text_get(&now), rows[i][1]) != NULL);
    watched_play(&lab, rows[i][1]);
    text_clear(&now);
    list_faults(&lab, &now);
    cr_expect_str_eq(text_get(&now), text_get(&healthy), "after %s", rows[i][1]);
  }
  text_free(&healthy);
  text_free(&now);
  watched_close(&lab);
}

/* --- a trainee who clicks at random --- */

static uint64_t next_random(uint64_t *state, uint64_t limit) {
  *state = *state * 6364136223846793005U + 1442695040888963407U;
  return (*state >> 33) % limit;
}

static void click_at_random(uint64_t seed) {
  static const char *const pauses[] = {"advance 1ms", "advance 2s", "advance 25s", "advance 5min"};
  enum { CLICKS = 40 };
  struct watched lab;
  uint64_t state = seed;
  build(&lab, (const char *const[]){"A", "B", "C"});
  if (seed % 2 == 0)
    watched_play(&lab, "Set-ClusterQuorum -FileShareWitness \\\\fs\\witness");
  for (int click = 0; click < CLICKS; click++) {
    json_t *commands = watched_commands(&lab);
    const char *line =
        text_at(json_array_get(commands, next_random(&state, json_array_size(commands))), "line");
    uint64_t before = world_now(lab.scenario->world);
    cr_assert(watched_run(&lab, line), "seed %llu: %s: %s", (unsigned long long)seed, line,
              lab.scenario->error);
    cr_assert(world_now(lab.scenario->world) == before || watched_line_may_wait(line), "%s waits",
              line);
    json_decref(commands);
    watched_play(&lab, pauses[next_random(&state, sizeof pauses / sizeof pauses[0])]);
  }
  world_check(lab.scenario->world);
  watched_close(&lab);
}

/* WSFCSIM_TRAINEES sets how many there are. */
Test(menus, offer_valid_lines_after_any_clicks) {
  const char *sample = getenv("WSFCSIM_SAMPLE"), *trainees = getenv("WSFCSIM_TRAINEES");
  uint64_t first = sample == NULL ? 0 : strtoull(sample, NULL, 10);
  uint64_t count = trainees == NULL ? 2 : strtoull(trainees, NULL, 10);
  for (uint64_t seed = first; seed < first + count; seed++)
    click_at_random(seed);
}
