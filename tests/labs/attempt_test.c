/* A lab's description, its rules, the live checks of an attempt, and submissions. */
#include "sim/requests/world.h"
#include "sim/training/labs/lab_replay.h"
#include "sim/training/labs/lab_rules.h"
#include "sim/training/labs/lab_session.h"
#include "tests/support/test.h"
#include <stdio.h>
#include <string.h>

#define CLUSTER                                                                                    \
  "host A memory=8GiB\nhost B memory=8GiB\nnetwork LAN bandwidth=10Gbit\n"                         \
  "vm SQL01 on A memory=1GiB\nNew-Cluster -Name L -Node A,B\n"                                     \
  "Add-ClusterVirtualMachineRole -VMName SQL01\n"
#define CHECKS                                                                                     \
  "check node A State Paused\ncheck ever node B State Paused\n"                                    \
  "check never vm SQL01 VmState Off\ncheck downtime SQL01 below 5s\n"                              \
  "check commands without \"-Drain\"\ncheck within 1h\n"
#define SOLUTION "Suspend-ClusterNode B\nSuspend-ClusterNode A\n"
#define PAUSE    CLUSTER "task \"Pause </script> A.\"\nhint \"One\"\nhint \"Two\"\n" SOLUTION CHECKS
#define EXPLAINED                                                                                  \
  "title \"Pause\"\nmodule \"Basics\"\ndifficulty beginner\nminutes 5\n" PAUSE                     \
  "explanation \"Because.\"\nlink \"Page\" https://example.com/page\n"

#define COUNT_OF(array) (sizeof(array) / sizeof(array)[0])

static char error[LAB_ERROR_SIZE];

static struct lab *parse(const char *text) {
  struct lab *lab = lab_parse("labs/pause-a_node.scn", text, strlen(text), error);
  cr_assert_not_null(lab, "%s", error);
  return lab;
}

static void expect_part(const char *text, const char *part) {
  cr_expect_not_null(strstr(text, part), "expected '%s' in '%s'", part, text);
}

static uint64_t digest_of(const char *text) {
  struct lab *lab = parse(text);
  uint64_t digest = lab->digest;
  lab_free(lab);
  return digest;
}

/* --- the description --- */

Test(description, has_fallbacks) {
  struct lab *plain = parse(PAUSE), *explained = parse(EXPLAINED);
  cr_expect_str_eq(plain->name, "pause-a_node");
  cr_expect_str_eq(plain->title, "Pause a node");
  cr_expect(plain->module == NULL && plain->difficulty == NULL && plain->minutes == 0);
  cr_expect(plain->setup.count == 7 && plain->solution.count == 2 && plain->checks.count == 6);
  cr_expect_str_eq(explained->title, "Pause");
  cr_expect_str_eq(explained->module, "Basics");
  cr_expect_str_eq(explained->link_urls.items[0], "https://example.com/page");
  cr_expect_eq(explained->minutes, 5);
  lab_free(plain);
  lab_free(explained);
}

Test(description, reports_the_line_of_a_mistake) {
  static const char *const cases[][2] = {
      {CLUSTER, "is not a lab: it has no task"},
      {CLUSTER "task \"T\"\nlink \"Page\" javascript:alert(1)\n", "x.scn:8: "},
      {CLUSTER "task \"T\"\nhint\n", "x.scn:8: expected one text"},
      {CLUSTER "task \"T\"\ncheck node \"A\n", "x.scn:8: "},
      {CLUSTER "task \"T\"\npermit Get-VM\n", "x.scn:8: 'Get-VM': expected a command"},
      {"include other.scn\ntask \"T\"\n", "x.scn:1: include cannot be used here"}};
  for (size_t i = 0; i < COUNT_OF(cases); i++) {
    cr_expect_null(lab_parse("x.scn", cases[i][0], strlen(cases[i][0]), error));
    expect_part(error, cases[i][1]);
  }
}

Test(description, the_digest_covers_only_what_decides_a_grade) {
  uint64_t digest = digest_of(PAUSE);
  cr_expect_eq(digest_of(EXPLAINED), digest);
  cr_expect_eq(digest_of("# Comment\n" CLUSTER "task \"Other words\"\n" CHECKS), digest);
  cr_expect_neq(digest_of("seed 2\n" PAUSE), digest);
  cr_expect_neq(digest_of(PAUSE "check node B State Up\n"), digest);
  cr_expect_neq(digest_of(PAUSE "permit vm\n"), digest);
}

Test(description, a_copy_without_the_solution_has_the_same_rules) {
  struct lab *lab = parse(EXPLAINED "timing setup=1s\n");
  struct text text = {0};
  lab_write(lab, false, &text);
  struct lab *copy = parse(text_get(&text));
  cr_expect_eq(copy->digest, lab->digest);
  cr_expect(copy->solution.count == 0 && copy->explanation.count == 0 && copy->hints.count == 2);
  cr_expect(lab_permits(copy, "timing setup=2s", error));
  cr_expect_not(lab_permits(copy, "host C memory=1GiB", error));
  lab_free(copy);
  lab_free(lab);
  text_free(&text);
}

Test(rules, permit_what_an_administrator_can_do) {
  static const char *const permitted[] = {"Get-VM | Stop-VM",
                                          "(Get-ClusterGroup SQL01).Priority = 3000",
                                          "fault host A crash",
                                          "guest SQL01 shutdown",
                                          "interrupt after 1s advance 1h",
                                          "Get-VM host",
                                          "task \"Mine\"",
                                          "nonsense"};
  static const char *const refused[] = {"vm X on A memory=1GiB",
                                        "  \"host\" C memory=1GiB",
                                        "timing setup=1us",
                                        "switch x=1",
                                        "seed 2",
                                        "include /etc/hostname",
                                        "database x.db",
                                        "provider X fails=0",
                                        "fault none",
                                        "guest SQL01 demand=1MiB",
                                        "Get-VM | network N bandwidth=1Gbit",
                                        "interrupt after 1s migration rounds=1"};
  struct lab *lab = parse(PAUSE);
  for (size_t i = 0; i < COUNT_OF(permitted); i++)
    cr_expect(lab_permits(lab, permitted[i], error), "%s", permitted[i]);
  for (size_t i = 0; i < COUNT_OF(refused); i++)
    cr_expect_not(lab_permits(lab, refused[i], error), "%s", refused[i]);
  lab_free(lab);
}

/* --- an attempt --- */

static struct session *session;
static struct lab_session *started;
static struct lab_attempt *attempt;
static struct text printed;

static void leave(void) {
  lab_session_end(started);
  session_close(session);
  text_free(&printed);
  started = NULL;
  session = NULL;
}

static void start(const char *text) {
  session = session_open(&(struct scenario_options){.database = NULL}, error, sizeof error);
  started = lab_session_start(session, parse(text), error);
  cr_assert_not_null(started, "%s", error);
  attempt = lab_session_attempt(started);
}

static void type(const char *line) {
  struct session_answer answer = session_run(session, line, false);
  cr_assert(answer.ok, "%s: %s", line, answer.error);
}

static const char *ask(const char *word) {
  struct world_line answer;
  cr_assert(lab_attempt_answer(attempt, word, &answer) && answer.ok);
  text_clear(&printed);
  text_add(&printed, text_get(&answer.output));
  world_line_free(&answer);
  return text_get(&printed);
}

static const char *state(void) {
  text_clear(&printed);
  lab_attempt_json(attempt, NULL, &printed);
  return text_get(&printed);
}

TestSuite(attempt, .fini = leave);

/* A check that is typed replays the whole session, and so is independent of the live ones. */
static void expect_checks_as_when_replayed(size_t turn) {
  struct lab_grade grade = lab_attempt_grade_exactly(attempt);
  for (size_t i = 0; i < grade.count; i++) {
    char expected[LAB_FOUND_SIZE + 32] = "";
    if (!grade.checks[i].met)
      snprintf(expected, sizeof expected, "check failed: %s\n", grade.checks[i].found);
    struct session_answer answer = session_run(session, grade.checks[i].command, true);
    cr_assert_str_eq(answer.output, expected, "turn %zu: %s", turn, grade.checks[i].command);
  }
}

/* The session gets long enough for undo to use its replay point. */
Test(attempt, live_checks_follow_undo_restore_and_invalid_lines) {
  static const char *const lines[] = {"Suspend-ClusterNode B",
                                      "Resume-ClusterNode B",
                                      "Stop-VM SQL01 -TurnOff",
                                      "Start-VM SQL01",
                                      "advance 4min",
                                      "Get-VM",
                                      "Suspend-ClusterNode A -Drain",
                                      "Resume-ClusterNode A"};
  uint32_t random = 1;
  start(PAUSE);
  cr_assert(session_snapshot(session, "start").ok);
  for (size_t turn = 0; turn < 120; turn++) {
    random = random * 1103515245 + 12345;
    uint32_t choice = (random >> 16) % 14;
    if (turn == 30)
      cr_assert(session_snapshot(session, "middle").ok);
    if (choice < COUNT_OF(lines))
      type(lines[choice]);
    else if (choice < 12)
      (void)session_undo(session);
    else if (choice == 12)
      cr_assert_not(session_run(session, "Suspend-ClusterNode B -Drain -Nonsense", false).ok);
    else
      cr_assert(session_restore(session, turn > 30 && turn % 2 == 0 ? "middle" : "start").ok);
    expect_checks_as_when_replayed(turn);
  }
}

Test(attempt, the_trainee_cannot_change_the_lab) {
  start(PAUSE);
  expect_part(session_undo(session).error, "this is the start of the lab");
  expect_part(session_run(session, "vm X on A memory=1GiB", false).error, "does not permit");
  cr_expect_not(
      session_run(session, "interrupt after 1s interrupt after 1s host C memory=1GiB", false).ok);
  type("advance 2h");
  size_t met = lab_attempt_grade(attempt).met;
  type("task \"Begin again, without -Drain\"");
  type("permit vm");
  type("check commands without \"-Drain\"");
  type("# -Drain");
  cr_expect_eq(lab_attempt_grade(attempt).met, met);
  cr_expect_not(session_run(session, "vm X on A memory=1GiB", false).ok);
}

Test(attempt, a_history_check_can_name_what_the_trainee_creates) {
  start(CLUSTER
        "task \"T\"\ncheck ever group NEW State Online\ncheck never group NEW State Failed\n");
  cr_expect_eq(lab_attempt_grade(attempt).met, 0);
  type("Add-ClusterGenericServiceRole -Name NEW -ServiceName Spooler");
  type("advance 1min");
  cr_expect(lab_attempt_grade(attempt).solved, "%s", ask("grade"));
}

Test(attempt, a_lab_that_fails_to_start_leaves_the_session_empty) {
  session = session_open(&(struct scenario_options){.database = NULL}, error, sizeof error);
  cr_expect_null(lab_session_start(session, parse(PAUSE "check within soon\n"), error));
  expect_part(error, "pause-a_node.scn:18: 'soon'");
  cr_expect_null(session_world(session));
}

Test(attempt, shows_only_what_was_earned_or_asked_for) {
  start(EXPLAINED "check group SQL01 Priority 2000 as \"The cause is gone\"\n");
  expect_part(state(), "\"hints\":[],\"hintsLeft\":2,\"hasSolution\":true}");
  cr_expect_str_eq(ask("hint"), "One\n");
  type("(Get-ClusterGroup SQL01).Priority = 1000");
  expect_part(ask("grade"), "not met: The cause is gone\n");
  cr_expect(session_undo(session).ok);
  expect_part(state(), "\"hints\":[\"One\"],\"hintsLeft\":1,\"hasSolution\":true}");
  type("Suspend-ClusterNode B");
  type("Suspend-ClusterNode A");
  expect_part(ask("grade"), " goals reached: lab solved\n\nBecause.\n\nPage: https://");
  expect_part(state(), "true,\"explanation\":{\"paragraphs\":[\"Because.\"],\"links\":[{\"title\"");
  expect_part(ask("solution"), SOLUTION);
  expect_part(state(), "\"solution\":[\"Suspend-ClusterNode B\",\"Suspend-ClusterNode A\"]");
}

/* --- submissions --- */

static void write_submission(struct text *text, const struct lab *lab, const char *commands) {
  text_format(text,
              "wsfcsim submission 1\ntrainee: Zo\xC3\xAB\nlab: x\ndigest: %016llx\n"
              "program: 0.2.0\nhints: 1\nsolution shown: no\n\n%s",
              (unsigned long long)lab->digest, commands);
}

Test(submission, is_graded_by_the_trainers_checks) {
  static const struct {
    const char *commands;
    enum lab_result result;
    const char *details;
  } cases[] = {
      {"0.000000 Suspend-ClusterNode B\n9.000000 Suspend-ClusterNode A\n9.000000 end", LAB_SOLVED,
       ""},
      {"0.000000 Suspend-ClusterNode B\n0.000000 Suspend-ClusterNode A\n3601.000000 end",
       LAB_NOT_SOLVED, "it took 1 h 0 min 1 s"},
      {"0.000000 advance 2h\n0.000000 task \"Again\"\n0.000000 check nonsense\n0.000000 end",
       LAB_NOT_SOLVED, "it took 2 h 0 min 0 s"},
      {"0.000000 interrupt after 2h advance 3h\n0.000000 end", LAB_NOT_SOLVED,
       "it took 2 h 0 min 0 s"},
      {"0.000000 Get-VM\n0.000000 include x.scn\n0.000000 end", LAB_NOT_SOLVED, "line 10: this"},
      {"0.000000 save x.scn\n0.000000 end", LAB_NOT_SOLVED, "unknown command 'save'"},
      {"0.000000 Suspend-ClusterNode B\n0.000000 Resume-ClusterNode B | nonsense\n0.000000 "
       "Suspend-ClusterNode A\n0.000000 end",
       LAB_SOLVED, "line 10: "}};
  struct lab *lab = parse(PAUSE);
  for (size_t i = 0; i < COUNT_OF(cases); i++) {
    struct text text = {0};
    struct submission submission;
    write_submission(&text, lab, cases[i].commands);
    cr_assert(submission_parse(text.bytes, text.used, &submission, error), "%s", error);
    struct lab_verdict verdict = lab_replay(lab, &submission);
    cr_expect_eq(verdict.result, cases[i].result, "case %zu: %s", i, text_get(&verdict.details));
    text_add(&verdict.details, text_get(&verdict.skipped));
    expect_part(text_get(&verdict.details), cases[i].details);
    lab_verdict_free(&verdict);
    submission_free(&submission);
    text_free(&text);
  }
  lab_free(lab);
}

enum encoding { CRLF_WITH_MARK, CR, UTF16_LE, UTF16_BE, LATIN1, ENCODING_COUNT };

/* The text has no character beyond U+00FF. */
static void encode(const char *text, enum encoding encoding, struct text *out) {
  static const char *const marks[ENCODING_COUNT] = {"\xEF\xBB\xBF", "", "\xFF\xFE", "\xFE\xFF", ""};
  text_add(out, marks[encoding]);
  for (; *text != '\0'; text++) {
    char unit[] = {0, *text, 0};
    if (*text == '\xC3' && encoding >= UTF16_LE)
      unit[1] = (char)(*++text | 0x40);
    if (*text == '\n' && encoding <= CR)
      text_add(out, encoding == CR ? "\r" : " \r\n\r\n");
    else
      text_add_n(out, unit + (encoding != UTF16_BE),
                 encoding == UTF16_LE || encoding == UTF16_BE ? 2 : 1);
  }
}

Test(submission, is_read_as_people_save_it) {
  struct lab *lab = parse(PAUSE);
  struct text text = {0};
  write_submission(&text, lab, "  1.500000\tGet-VM SQL01\n2.000000 end\n-- \nSent from my phone");
  for (int encoding = 0; encoding < ENCODING_COUNT; encoding++) {
    struct text file = {0};
    struct submission submission;
    encode(text_get(&text), (enum encoding)encoding, &file);
    cr_assert(submission_parse(file.bytes, file.used, &submission, error), "%s", error);
    cr_expect_str_eq(submission.trainee, "Zo\xC3\xAB");
    cr_assert(submission.count == 1 && submission.digest == lab->digest);
    cr_expect(submission.commands[0].time == 1500000 && submission.end == 2000000);
    cr_expect_str_eq(submission.commands[0].text, "Get-VM SQL01");
    submission_free(&submission);
    text_free(&file);
  }
  text_free(&text);
  lab_free(lab);
}

Test(submission, damage_is_found) {
  static const char *const cases[][2] = {
      {"0.000000 Get-VM\n-Name X\n1.000000 end", "line 10: expected a time such as"},
      {"2.000000 Get-VM\n1.000000 end", "line 10: expected a time that is not before"},
      {"99999999999999.000000 end", "line 9: expected a time"},
      {"1.000000 end\nwsfcsim submission 1\n", "another submission follows"}};
  struct lab *lab = parse(PAUSE);
  struct text text = {0};
  struct submission submission;
  for (size_t i = 0; i < COUNT_OF(cases); i++) {
    text_clear(&text);
    write_submission(&text, lab, cases[i][0]);
    cr_expect_not(submission_parse(text.bytes, text.used, &submission, error));
    expect_part(error, cases[i][1]);
    submission_free(&submission);
  }
  text_clear(&text);
  write_submission(&text, lab, "0.000000 Get-VM\n1.000000 end");
  for (size_t size = 0; size < text.used; size++) {
    cr_expect_not(submission_parse(text.bytes, size, &submission, error), "cut at %zu", size);
    submission_free(&submission);
  }
  text_free(&text);
  lab_free(lab);
}

/* As if an earlier release had accepted the line. */
Test(submission, is_graded_although_a_line_of_the_setup_is_invalid) {
  struct text text = {0};
  struct submission submission;
  struct lab *lab = parse("seed of-old\n" PAUSE);
  write_submission(&text, lab,
                   "0.000000 Suspend-ClusterNode B\n0.000000 Suspend-ClusterNode A\n0.000000 end");
  cr_assert(submission_parse(text.bytes, text.used, &submission, error), "%s", error);
  struct lab_verdict verdict = lab_replay(lab, &submission);
  cr_expect_eq(verdict.result, LAB_SOLVED, "%s", text_get(&verdict.details));
  expect_part(text_get(&verdict.skipped), "pause-a_node.scn:1: ");
  lab_verdict_free(&verdict);
  submission_free(&submission);
  text_free(&text);
  lab_free(lab);
}

Test(attempt, a_submission_has_the_work_that_was_not_undone) {
  struct text text = {0};
  start(PAUSE);
  (void)ask("hint");
  type("advance 1.5s");
  type("Stop-VM SQL01");
  cr_expect(session_undo(session).ok);
  type("check node A State Up");
  type("Suspend-ClusterNode A");
  cr_expect_not(lab_session_submit(started, " ", &text, error));
  cr_assert(lab_session_submit(started, "Ann\nhints: 0", &text, error));
  expect_part(text_get(&text), "trainee: Ann hints: 0\nlab: pause-a_node\n");
  expect_part(text_get(&text), "hints: 1\nsolution shown: no\n\n     0.000000  advance 1.5s\n"
                               "     1.500000  Suspend-ClusterNode A\n     1.500000  end\n");
  text_free(&text);
}
