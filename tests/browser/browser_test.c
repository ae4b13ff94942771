#include "model/state/digest.h"
#include "sim/browser/browser.h"
#include "sim/requests/world.h"
#include "sim/scenario/scenario.h"
#include "sim/training/labs/lab_replay.h"
#include "tests/browser/small_browser_lab.h"
#include "tests/support/test.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SECOND UINT64_C(1000000)
#define DRAIN  "Suspend-ClusterNode N1 -Drain -Wait"

static struct browser *page;
static struct text said;

/* Every look at the clock takes 10 ms, so that a tick runs only a few events. */
static uint64_t slow_clock(void) {
  static uint64_t now;
  return now += 10000;
}

static struct text *fresh(void) {
  text_clear(&said);
  return &said;
}

static bool try_open(const char *text, const char *work) {
  const struct browser_source source = {strstr(text, "task") != NULL, "small", text, work,
                                        slow_clock};
  browser_close(page);
  page = browser_open(&source, fresh());
  return page != NULL;
}

static void open_lab(void) {
  cr_assert(try_open(SMALL_BROWSER_LAB, NULL), "%s", text_get(&said));
}

static void close_page(void) {
  browser_close(page);
  text_free(&said);
}

TestSuite(browser, .init = open_lab, .fini = close_page);

static const char *answers(void) {
  browser_take_answers(page, fresh());
  return text_get(&said);
}

static const char *run(const char *line) {
  browser_run(page, 7, line);
  return answers();
}

static const char *frame(void) {
  browser_frame(page, &(struct dashboard_query){0}, fresh());
  return text_get(&said);
}

static uint64_t now(void) {
  return world_now(browser_world(page));
}

static uint64_t digest(void) {
  return world_digest(browser_world(page));
}

/* Ticks until time stands, and returns how much has passed. */
static uint64_t settle(void) {
  uint64_t before = now();
  for (int ticks = 0; browser_pace(page) != BROWSER_STANDS; ticks++) {
    cr_assert_lt(ticks, 100000);
    browser_tick(page, SECOND / 5);
  }
  return now() - before;
}

static void pass(uint64_t seconds) {
  for (uint64_t until = now() + seconds * SECOND; now() < until;) {
    cr_assert_neq(browser_pace(page), BROWSER_STANDS);
    browser_tick(page, SECOND / 5);
  }
}

static char *work(void) {
  browser_work(page, fresh());
  return text_copy(&said);
}

#define assert_has(text, part) cr_assert(strstr(text, part) != NULL, "%s", text_get(&said))

Test(browser, an_invalid_line_ends_a_scenario_unless_another_release_saved_it) {
  cr_assert_not(try_open("host A memory=8GiB\nfault host Z crash\nhost B memory=8GiB\n", NULL));
  cr_assert(try_open("# Saved by wsfcsim 0.8\nhost A memory=8GiB\nfault host Z crash\n"
                     "host B memory=8GiB\n",
                     NULL),
            "%s", text_get(&said));
  cr_expect_eq(world_cluster(browser_world(page))->count[OBJECT_NODE], 2);
}

Test(browser, a_wait_follows_the_clock_and_is_seen) {
  uint64_t start = now();
  cr_assert_str_eq(run(DRAIN), "[]");
  cr_assert_eq(now(), start);
  pass(5);
  assert_has(frame(), "\"migration\":{");
  assert_has(frame(), "\"ticking\":true");
  cr_assert_str_eq(answers(), "[]");
  settle();
  assert_has(answers(), "\"ticket\":7,\"result\":\"done\",\"output\":\"Name");
  assert_has(frame(), "\"solved\":true");
}

static const char *type(const char *text) {
  browser_type(page, 7, text);
  settle();
  return answers();
}

Test(browser, a_typed_loop_waits_in_slices_and_is_undone_as_a_whole) {
  uint64_t start = digest();
  browser_type(page, 7,
               "foreach ($n in 'N1','N2') {\n (Suspend-ClusterNode $n -Drain -Wait).Name }");
  for (int ticks = 0; strstr(frame(), "\"migration\":{") == NULL; ticks++) {
    cr_assert_lt(ticks, 1000);
    browser_tick(page, SECOND / 5);
  }
  settle();
  assert_has(answers(), "\"result\":\"done\"");
  assert_has(text_get(&said), "N2\\n");
  uint64_t end = digest();
  char *saved = work();
  cr_assert(strchr(saved, '$') == NULL && try_open(SMALL_BROWSER_LAB, saved), "%s", saved);
  free(saved);
  cr_assert_eq(digest(), end);
  assert_has(type("undo"), "Undone: Suspend-ClusterNode");
  cr_assert_eq(digest(), start);
}

Test(browser, an_endless_text_is_stopped_and_keeps_its_variables) {
  static const char *const loops[] = {"$i = 1; while ($true) { }",
                                      "$i = 1; while ($true) { Get-ClusterNode }",
                                      "$i = 1; while ($true) { " DRAIN "; Resume-ClusterNode N1 }"};
  for (size_t i = 0; i < sizeof loops / sizeof loops[0]; i++) {
    browser_type(page, 7, loops[i]);
    for (int ticks = 0; ticks < 8; ticks++)
      browser_tick(page, SECOND / 5);
    cr_assert_null(strstr(answers(), "\"done\""));
    browser_interrupt(page);
    assert_has(answers(), "\"result\":\"interrupted\"");
    assert_has(type("$i + 1"), "\"output\":\"2\\n\"");
  }
}

Test(browser, typed_text_obeys_the_lab_and_points_at_its_error) {
  assert_has(type("'\xC3\xA4'\n'\xC3\xA4' + $unset"), "\"column\":13");
  assert_has(type("Get-ClusterNode NOWHERE"), "\"result\":\"refused\"");
  assert_has(type("host N9 memory=1GiB"), "does not permit");
  assert_has(type("help *quorum"), "Set-ClusterQuorum");
  cr_assert(browser_is_incomplete(page, "Get-VM |"));
  cr_assert_not(browser_is_incomplete(page, "hint {"));
}

Test(browser, time_stands_while_the_trainee_reads) {
  uint64_t start = now();
  assert_has(run("Get-ClusterGroup"), "\"done\"");
  browser_tick(page, SECOND);
  cr_assert_eq(now(), start);
  browser_set_clock(page, BROWSER_RUNNING, 50);
  browser_tick(page, SECOND / 2);
  cr_assert_eq(now(), start + SECOND / 4);
  browser_tick(page, 3600 * SECOND); /* the computer slept */
  cr_assert_eq(now(), start + SECOND * 3 / 4);
}

Test(browser, time_passes_until_the_cluster_has_settled) {
  static const struct {
    const char *line;
    uint64_t least, most; /* seconds */
  } rows[] = {
      {"Suspend-ClusterNode N2", 0, 0},    {"Suspend-ClusterNode N1 -Drain", 15, 40},
      {"fault host N1 crash", 240, 330}, /* its VMs are unmonitored for four minutes */
      {"fault host N3 crash in 2h", 0, 0}, {"fault host N3 crash every=1min for=30s", 600, 660},
  };
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    open_lab();
    assert_has(run(rows[i].line), "\"done\"");
    uint64_t passed = settle();
    cr_assert(passed >= rows[i].least * SECOND && passed <= rows[i].most * SECOND, "row %zu: %llu",
              i, (unsigned long long)passed);
  }
}

#define TWO_NODES "host A memory=8GiB\nhost B memory=8GiB\nNew-Cluster -Name L -Node A,B\n"

Test(browser, time_passes_while_a_goal_counts) {
  cr_assert(try_open(TWO_NODES "task \"T\"\ncheck for 10min node B State Paused\n", NULL));
  run("Suspend-ClusterNode B");
  assert_has(frame(), "\"secondsLeft\":600");
  uint64_t passed = settle();
  cr_assert(passed >= 600 * SECOND && passed <= 602 * SECOND);
  assert_has(frame(), "\"solved\":true");
}

#define UPDATES "host C memory=8GiB\n" TWO_NODES "Add-ClusterNode C\nadvance 1min\nupdates * 1\n"

/* Ticks of a second at the speed 5, until time stands. */
static int seconds_to_settle(void) {
  int seconds = 0;
  browser_set_clock(page, BROWSER_AUTO, 500);
  for (; browser_pace(page) != BROWSER_STANDS; seconds++)
    for (int tick = 0; tick < 20; tick++)
      browser_tick(page, SECOND / 20);
  return seconds;
}

Test(browser, an_updating_run_hurries_and_goes_on_after_stop_and_reload) {
  cr_assert(try_open(UPDATES, NULL), "%s", text_get(&said));
  run("Invoke-CauRun -Force");
  browser_tick(page, SECOND);
  browser_interrupt(page);
  assert_has(frame(), "\"updating\":true");
  assert_has(frame(), "Updating: installing");
  assert_has(frame(), "Waiting for its update");
  cr_assert_eq(browser_pace(page), BROWSER_FOLLOWS_CLOCK);
  browser_work(page, fresh());
  char *saved = text_copy(&said);
  cr_assert(try_open(UPDATES, saved));
  free(saved);
  cr_assert_lt(seconds_to_settle(), 60);
  cr_assert_gt(now(), 3600 * SECOND);
  assert_has(run("Get-CauReport -Last"), "Succeeded");
}

Test(browser, a_command_that_waits_long_hurries) {
  cr_assert(try_open(TWO_NODES, NULL));
  run("reboot B for=1h");
  int seconds = seconds_to_settle();
  cr_assert(now() > 3600 * SECOND && seconds < 90, "%d", seconds);
}

Test(browser, a_lab_can_hide_the_notes_that_name_a_cause) {
#define BROKEN TWO_NODES "fault storage B lost\nSuspend-ClusterNode B -Drain -Wait\ntask \"T\"\n"
  cr_assert(try_open(BROKEN, NULL));
  assert_has(frame(), "\"Drain completed, No path to storage\",\"tone\":\"bad\"");
  cr_assert(try_open(BROKEN "hide notes\n", NULL));
  assert_has(frame(), "\"Drain completed\",\"tone\":\"paused\"");
  cr_assert_null(strstr(frame(), "No path"));
}

Test(browser, a_lab_that_hides_notes_also_hides_outlooks_and_reasons) {
#define SPLIT                                                                                      \
  "host A memory=8GiB\nhost B memory=8GiB\nhost C memory=8GiB\n"                                   \
  "New-Cluster -Name L -Node A,B,C\nEnable-ClusterS2D\ntask \"T\"\n"
  static const char *const notes[] = {"\"survivesLoss\"", "\"criticalNodes\":[\"", "\"cause\"",
                                      "\"partition\"", "\"quorumLost\""};
  for (int hides = 0; hides < 2; hides++) {
    struct text frames = {0};
    cr_assert(try_open(hides ? SPLIT "hide notes\n" : SPLIT, NULL));
    run("fault partition A,B C");
    run("advance 1min");
    settle();
    text_add(&frames, frame());
    run("Stop-Computer B -Force");
    settle();
    text_add(&frames, frame());
    for (size_t i = 0; i < sizeof notes / sizeof notes[0]; i++)
      cr_expect_eq(strstr(text_get(&frames), notes[i]) == NULL, hides, "%s", notes[i]);
    text_free(&frames);
  }
}

Test(browser, pause_holds_a_wait_and_step_moves_it) {
  uint64_t start = now();
  browser_set_clock(page, BROWSER_PAUSED, 500);
  run(DRAIN);
  cr_assert_eq(settle(), 0);
  browser_step(page);
  cr_assert(now() > start && now() <= start + SECOND);
  browser_skip_wait(page);
  settle();
  assert_has(answers(), "\"done\"");
  start = now();
  run("advance 1h");
  settle();
  cr_assert_eq(now(), start + 3600 * SECOND);
}

Test(browser, a_command_interrupts_a_wait_and_a_hint_does_not) {
  run(DRAIN);
  pass(3);
  cr_assert(strstr(run("hint"), "interrupted") == NULL);
  assert_has(text_get(&said), "Drain it.");
  assert_has(run("Get-ClusterNode"), "\"interrupted\"");
  assert_has(text_get(&said), "Paused");
  settle();
  assert_has(frame(), "\"solved\":true");
  cr_assert(browser_scenario(page, fresh()));
  assert_has(text_get(&said), "\ninterrupt after 3s " DRAIN "\nGet-ClusterNode\n");
}

Test(browser, an_endless_wait_can_be_stopped) {
  run("fault host N3 crash every=1min for=30s");
  cr_assert_str_eq(run("advance 10000d"), "[]");
  browser_tick(page, 0);
  cr_assert_eq(browser_pace(page), BROWSER_HURRIES);
  browser_interrupt(page);
  assert_has(answers(), "\"interrupted\"");
}

Test(browser, undo_takes_back_a_change_with_its_time_and_checks) {
  uint64_t start = digest();
  assert_has(run("undo"), "nothing to undo");
  run("Suspend-ClusterNode N3");
  uint64_t paused = digest();
  run("Stop-ClusterGroup A");
  settle();
  run("Get-ClusterGroup");
  assert_has(run("undo"), "Undone: Stop-ClusterGroup A");
  cr_assert_eq(digest(), paused);
  run(DRAIN);
  settle();
  assert_has(frame(), "\"solved\":true");
  run("undo");
  run("undo");
  cr_assert_eq(digest(), start);
  browser_step(page);
  assert_has(run("undo"), "the time that had passed");
  assert_has(run("undo"), "nothing to undo");
  cr_assert_eq(digest(), start);
}

Test(browser, an_invalid_line_changes_nothing) {
  static const char *const rows[][2] = {
      {"Move-ClusterGroup A -Bogus", "\"column\":21"},
      {"frobnicate", "'help' lists"},
      {"interrupt after soon advance 1s", "expected interrupt after DURATION COMMAND"},
      {"interrupt after 1s advance soon", "\"column\":28"},
      {"timing boot=1s", "does not permit"},
      {"interrupt after 1s timing boot=1s", "does not permit"},
      {"advance 1s\nadvance 1s", "one line"},
      {"help nothing", "unknown command"},
      {"undo 2", "unexpected"},
  };
  uint64_t start = digest();
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    check_row(i, strstr(run(rows[i][0]), "\"invalid\"") != NULL);
    assert_has(text_get(&said), rows[i][1]);
    check_row(i, digest() == start);
  }
}

Test(browser, a_line_that_fails_half_way_is_taken_back) {
  static const char *const lines[] = {"timing setup=1h nothing=1s",
                                      "vm C on N1 memory=1GiB processors=100000"};
  cr_assert(try_open(SMALL_BROWSER_CLUSTER, NULL));
  uint64_t start = digest(), setup = world_timing(browser_world(page), "setup");
  for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
    check_row(i, strstr(run(lines[i]), "\"invalid\"") != NULL);
    check_row(i, digest() == start && world_timing(browser_world(page), "setup") == setup);
  }
}

Test(browser, help_completion_and_files) {
  assert_has(run("help undo"), "Reverses");
  assert_has(run("help"), "task hint grade");
  assert_has(run("help commands"), "Move-ClusterGroup");
  assert_has(type("help check vm"), "LastMigration");
  browser_complete(page, "Suspend-ClusterNode N", fresh());
  cr_assert_str_eq(text_get(&said), "{\"from\":20,\"candidates\":[\"N1\",\"N2\",\"N3\"]}");
  assert_has(run("Get-ClusterLog -Node N2 -Destination logs"),
             "\"files\":[{\"name\":\"N2_cluster.log\",\"text\":\"[=== Cluster Logs");
  cr_assert(strstr(run("Get-Cluster"), "files") == NULL);
}

Test(browser, a_reload_continues_in_the_middle_of_a_wait) {
  run("hint");
  run("Suspend-ClusterNode N3");
  uint64_t before_drain = digest();
  run(DRAIN);
  pass(4);
  uint64_t reached = digest();
  char *saved = work();
  cr_assert(try_open(SMALL_BROWSER_LAB, saved), "%s", text_get(&said));
  free(saved);
  cr_assert_eq(digest(), reached);
  assert_has(frame(), "\"hints\":[\"Drain it.\"]");
  settle();
  assert_has(frame(), "\"solved\":true");
  run("undo");
  cr_assert_eq(digest(), before_drain);
}

Test(browser, damaged_and_outdated_work_is_refused) {
  run("Suspend-ClusterNode N3");
  char *saved = work();
  cr_assert_not(try_open("seed 2\n" SMALL_BROWSER_LAB, saved));
  assert_has(text_get(&said), "another version of this lab");
  strstr(saved, "N3")[1] = '2';
  cr_assert_not(try_open(SMALL_BROWSER_LAB, saved));
  assert_has(text_get(&said), "damaged");

  /* With a valid checksum, as if this version had simulated these lines differently. */
  struct text other = {0}, body = {0};
  text_format(&body, "%s>0 Suspend-ClusterNode N1\n", strchr(saved, '\n') + 1);
  text_format(&other, "wsfcsim work 4 %llx\n%s",
              (unsigned long long)digest_text(DIGEST_START, text_get(&body)), text_get(&body));
  cr_assert_not(try_open(SMALL_BROWSER_LAB, text_get(&other)));
  assert_has(text_get(&said), "do not lead to the saved state");
  text_free(&other);
  text_free(&body);
  free(saved);
}

/* Returns work in the small lab, for free().  `rest` follows the lab's digest. */
static char *work_with(int format, const char *rest) {
  struct text whole = {0}, body = {0};
  open_lab();
  char *fresh_work = work();
  const char *source = strchr(fresh_work, '\n') + 1;
  text_format(&body, "%.*s %s", (int)strcspn(source, " "), source, rest);
  text_format(&whole, "wsfcsim work %d %llx\n%s", format,
              (unsigned long long)digest_text(DIGEST_START, text_get(&body)), text_get(&body));
  text_free(&body);
  free(fresh_work);
  return whole.bytes;
}

static bool try_work(int format, const char *rest) {
  char *saved = work_with(format, rest);
  bool ok = try_open(SMALL_BROWSER_LAB, saved);
  free(saved);
  return ok;
}

Test(browser, work_of_another_version_continues_although_it_ends_at_another_time) {
  static const struct {
    int format;
    const char *rest, *message;
  } cases[] = {{1, "1 0 0 5 1\n>" DRAIN "\n", "from wsfcsim 0.2.0."},
               {2, "1 0 0 5 1 0 0\n>" DRAIN "\n", "from wsfcsim 0.2.0."},
               {2, "1 0 0 5 1 31 0\n>" DRAIN "\n", "from wsfcsim 0.3.0."},
               {2, "1 0 0 5 1 32 0\n>" DRAIN "\n", "from wsfcsim 0.4.0."},
               {3, "1 0 0 5 1 7.1.0\n>0 " DRAIN "\n", "from wsfcsim 7.1.0."}};
  for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
    cr_assert(try_work(cases[i].format, cases[i].rest), "%s", text_get(&said));
    assert_has(text_get(&said), cases[i].message);
    assert_has(frame(), "\"solved\":true,\"hints\":[\"Drain it.\"]");
    char *saved = work();
    cr_assert(try_open(SMALL_BROWSER_LAB, saved) && said.used == 0, "%s", text_get(&said));
    free(saved);
  }
  cr_assert_not(try_work(5, "0 0 0 0 1 7.1.0\n"));
  assert_has(text_get(&said), "needs a newer version");
}

Test(browser, an_invalid_line_of_another_version_changes_nothing_and_is_named) {
  cr_assert(try_work(1, "0 0 0 0 1\n>" DRAIN "\n"));
  uint64_t drained = digest();
  cr_assert(
      try_work(1, "0 0 0 0 1\n>Suspend-ClusterNode N2 | Get-Nonsense\n>seed 2\n>" DRAIN "\n"));
  assert_has(text_get(&said), "Skipped \"Suspend-ClusterNode N2 | Get-Nonsense\": ");
  assert_has(text_get(&said), "Skipped \"seed 2\": this lab does not permit");
  cr_assert_eq(digest(), drained);
}

static const char *submission_of(char *saved, bool solved) {
  open_lab();
  cr_assert(browser_submission_of(page, saved, solved, "Ann", fresh()), "%s", text_get(&said));
  free(saved);
  return text_get(&said);
}

Test(browser, a_solving_attempt_is_submitted_without_a_replay) {
  static const char old[] = "1 0 0 4c4b40 1 31 0\n>Get-Nonsense\n+advance 5s\n";
  assert_has(submission_of(work_with(2, old), true),
             "\nprogram: 0.3.0\ndefaults: 0.3\nhints: 1\nsolution shown: no\n\n     0.000000  "
             "Get-Nonsense\n"
             "     0.000000  advance 5s\n     5.000000  end\nresult: solved\n");
  cr_assert_null(strstr(submission_of(work_with(2, old), false), "result"));

  open_lab();
  run("advance 3s");
  assert_has(submission_of(work(), false), "end\nresult: not solved, no work\n");
  run("hint");
  run(DRAIN);
  settle();
  cr_assert(browser_submission(page, "Ann", fresh()));
  char *direct = text_copy(&said);
  cr_assert_str_eq(submission_of(work(), true), direct);
  free(direct);
}

/* With the limits of Windows, and in one piece. */
static void assert_scenario_repeats(void) {
  struct scenario_file file;
  char error[200];
  uint64_t reached = digest();
  cr_assert(browser_scenario(page, fresh()));
  cr_assert(scenario_file_parse("saved", said.bytes, said.used, &file, error, sizeof error));
  browser_close(page);
  page = NULL;
  struct scenario_result result = scenario_run("saved", &file, &(struct scenario_options){0});
  cr_assert(result.end == SCENARIO_AS_EXPECTED && result.digest == reached);
  scenario_result_free(&result);
  scenario_file_free(&file);
}

Test(browser, the_scenario_repeats_everything) {
  browser_set_clock(page, BROWSER_RUNNING, 500);
  run("fault host N3 crash");
  pass(30);
  run(DRAIN);
  pass(2);
  assert_scenario_repeats();
  assert_has(text_get(&said), "fault host N3 crash\nadvance 30s\ninterrupt");
}

Test(browser, the_cluster_outgrows_the_first_limits) {
  char line[64];
  run("Stop-ClusterGroup A");
  settle();
  for (int i = 0; i < 140; i++) {
    (void)snprintf(line, sizeof line, "New-VM VM%d -ComputerName N2 -NoVHD", i);
    assert_has(run(line), "\"done\"");
  }
  assert_has(run("grade"), "Stop-ClusterGroup A");
  assert_has(run("undo"), "VM139");
  run(DRAIN);
  pass(1);
  cr_assert_eq(world_cluster(browser_world(page))->count[OBJECT_VM], 141);
  assert_scenario_repeats();
}

Test(browser, a_check_may_name_a_later_host_also_when_the_limits_grow) {
  struct text lines = {0};
  text_add(&lines, "host A memory=64GiB\nNew-Cluster -Name LAB -Node A\n"
                   "check group \"Cluster Group\" OwnerNode not SPARE\n");
  cr_assert_not(try_open(text_get(&lines), NULL));
  assert_has(text_get(&said), "there is no host 'SPARE'");
  text_add(&lines, "host SPARE memory=64GiB\n");
  for (int i = 0; i < 140; i++)
    text_format(&lines, "New-VM VM%d -ComputerName A -NoVHD\n", i);
  cr_assert(try_open(text_get(&lines), NULL), "%s", text_get(&said));
  assert_has(run("check group \"Cluster Group\" OwnerNode not TYPO"), "there is no host");
  text_free(&lines);
}

/* The frame without its cursor, which comes first. */
static char *picture(void) {
  struct text text = {0};
  text_add(&text, strchr(strstr(frame(), "\"cursor\""), '}'));
  return text.bytes;
}

Test(browser, undo_takes_back_events_and_marks) {
  run("fault host N3 crash");
  settle();
  char *before = picture();
  run(DRAIN);
  pass(15);
  run("undo");
  char *after = picture();
  cr_assert_str_eq(after, before);
  free(before);
  free(after);
}

/* Grades the submission in `said` with the trainer's lab. */
static struct lab_verdict verdict_in(const char *lab_text) {
  char error[LAB_ERROR_SIZE];
  struct submission submission;
  struct lab *lab = lab_parse("small", lab_text, strlen(lab_text), error);
  cr_assert(submission_parse(said.bytes, said.used, &submission, error), "%s", error);
  browser_close(page); /* ClusAPI serves one cluster at a time */
  page = NULL;
  struct lab_verdict verdict = lab_replay(lab, &submission);
  lab_verdict_free(&verdict);
  submission_free(&submission);
  lab_free(lab);
  return verdict;
}

static const char *submission(void) {
  cr_assert(browser_submission(page, "Kim", fresh()), "%s", text_get(&said));
  return text_get(&said);
}

Test(browser, a_submission_gets_the_grade_that_the_page_shows_or_is_about_to) {
  static const struct {
    uint64_t seconds;
    bool is_shown_solved;
    enum lab_result result;
  } rows[] = {{3, false, LAB_SOLVED}, {60, true, LAB_SOLVED}, {121, false, LAB_NOT_SOLVED}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    open_lab();
    browser_set_clock(page, BROWSER_RUNNING, 500);
    run(DRAIN);
    pass(rows[i].seconds);
    check_row(i, (strstr(frame(), "\"solved\":true") != NULL) == rows[i].is_shown_solved);
    submission();
    check_row(i, verdict_in(SMALL_BROWSER_LAB).result == rows[i].result);
  }
}

#define LAB_WITH(checks) SMALL_BROWSER_CLUSTER "task \"Do it.\"\n" checks

/* Its Cluster service has crashed, and the VMs restart elsewhere after four minutes. */
#define URGENT_LAB                                                                                 \
  SMALL_BROWSER_CLUSTER "fault service N1 crash\nadvance 1min\ntask \"Do it.\"\n"                  \
                        "check node N3 State Paused\ncheck downtime A below 1s\n"

Test(browser, what_was_begun_ends_in_the_submission_but_not_in_the_work) {
  static const struct {
    const char *lab, *line;
    enum lab_result result;
    size_t broken_limits;
  } rows[] = {
      {SMALL_BROWSER_LAB, "Suspend-ClusterNode N1 -Drain", LAB_SOLVED, 0},
      {LAB_WITH("check for 2min node N1 State Down\n"), "fault host N1 crash", LAB_SOLVED, 0},
      /* The cmdlet moves the second role only after the first. */
      {SMALL_BROWSER_LAB, "Get-ClusterGroup A, B | Move-ClusterVirtualMachineRole -Node N2",
       LAB_SOLVED, 0},
      {SMALL_BROWSER_LAB, "fault host N1 crash", LAB_NOT_SOLVED, 2},
      {URGENT_LAB, "Suspend-ClusterNode N2", LAB_NOT_SOLVED, 1},
      {URGENT_LAB, "Suspend-ClusterNode N3", LAB_SOLVED, 0}, /* at once, so no time passes */
      {URGENT_LAB, "Test-Connection N1", LAB_NOT_SOLVED, 0}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    cr_assert(try_open(rows[i].lab, NULL), "%s", text_get(&said));
    uint64_t start = now();
    run(rows[i].line);
    uint64_t left = digest();
    char *saved = work(), *direct = text_duplicate(submission());
    check_row(i, digest() == left && now() == start);
    check_row(i, try_open(rows[i].lab, saved) && digest() == left);
    cr_expect_str_eq(submission(), direct, "row %zu: %s", i, text_get(&said));
    cr_assert(browser_submission_without_lab("small", saved, false, "Kim", fresh()));
    check_row(i, strncmp(text_get(&said), direct, said.used) == 0); /* it lacks only the result */
    struct lab_verdict verdict = verdict_in(rows[i].lab);
    check_row(i, verdict.result == rows[i].result);
    check_row(i, verdict.score.broken_limits == rows[i].broken_limits);
    free(saved);
    free(direct);
  }
}

Test(browser, time_stands_after_a_command_that_has_changed_nothing) {
  static const struct {
    const char *line;
    uint64_t seconds;
  } rows[] = {{"Test-Connection N1", 0},
              {"Test-Connection nobody -Quiet", 5},
              {"Test-NetConnection N2", 0},
              {"Test-Cluster", 0},
              {"Resume-ClusterNode N2", 0},
              {"Move-ClusterVirtualMachineRole A -Node N2", 0},
              {"Start-ClusterGroup 'Cluster Group'", 0}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    cr_assert(try_open(URGENT_LAB, NULL));
    uint64_t start = now();
    type(rows[i].line);
    char *saved = work();
    check_row(i, try_open(URGENT_LAB, saved));
    free(saved);
    settle();
    cr_expect_eq(now() - start, rows[i].seconds * SECOND, "%s", rows[i].line);
    assert_has(frame(), "\"hasWork\":true");
  }
  run("Suspend-ClusterNode N2");
  cr_expect_gt(settle(), 100 * SECOND);
}

Test(browser, undo_takes_back_a_whole_dialog_and_passes_over_a_refusal) {
  uint64_t start = digest();
  type("Stop-VM A -TurnOff");
  assert_has(run("undo"), "Undone: Stop-VM A -TurnOff\\n");
  run("Suspend-ClusterNode N2");
  browser_run_next(page, 7, "Suspend-ClusterNode N3");
  assert_has(run("Resume-ClusterNode N1"), "\"refused\"");
  assert_has(run("undo"), "Undone: Suspend-ClusterNode N2");
  cr_assert_eq(digest(), start);

  assert_has(run("Stop-ClusterGroup Nothing"), "\"refused\""); /* it breaks a limit all the same */
  run("undo");
  cr_assert_null(strstr(frame(), "\"kind\":\"limit\",\"met\":false"));
}

static void restart(void) {
  char *saved = work();
  open_lab();
  browser_count_earlier_help(page, saved, false);
  free(saved);
}

Test(browser, help_counts_until_the_lab_is_first_solved) {
  run("hint");
  restart();
  assert_has(frame(), "\"hints\":[]");
  restart();
  assert_has(submission(), "hints: 1\nsolution shown: no\n");
  type(DRAIN);
  run("hint");
  run("hint");
  run("undo");
  run("solution");
  assert_has(submission(), "hints: 1\nsolution shown: no\n");
  restart();
  run("solution");
  assert_has(submission(), "hints: 1\nsolution shown: no\n");

  open_lab();
  run("solution");
  restart();
  type(DRAIN);
  assert_has(submission(), "hints: 0\nsolution shown: yes\n");
}

Test(browser, undo_goes_back_past_checkpoints_with_the_checks) {
  enum { LINES = 24, FORBIDDEN = 4 };
  uint64_t digests[LINES];
  for (size_t i = 0; i < LINES; i++) {
    digests[i] = digest();
    browser_run(page, 7,
                i == FORBIDDEN ? "Stop-ClusterGroup B -Wait 0"
                : i == 0       ? "fault network LAN down every=2s for=1s"
                : i % 2 == 1   ? "advance 20min"
                               : "Set-VM A -Notes checked");
    while (browser_pace(page) == BROWSER_HURRIES)
      browser_tick(page, 0);
    assert_has(answers(), "\"done\"");
  }
  for (size_t i = LINES; i-- > 0;) {
    assert_has(run("undo"), "Undone");
    check_row(i, !browser_has_failed(page) && digest() == digests[i]);
    check_row(i, (strstr(run("grade"), "Stop-ClusterGroup B") != NULL) == (i > FORBIDDEN));
  }
}
