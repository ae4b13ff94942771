/* Completion after `fault`, `check` and `await` offers what is valid, and nothing else. */
#include "sim/requests/world.h"
#include "sim/scenario/completion.h"
#include "sim/scenario/session.h"
#include "sim/text/string_list.h"
#include "tests/support/test.h"
#include <stdio.h>
#include <string.h>

enum { LINE_SIZE = 512, FURTHER_WORDS_MAX = 8 };

static struct session *session;
static struct completion found;
static struct string_list tried;
static size_t tried_count;

static void open_cluster(void) {
  static const struct cluster_limits small = {
      .nodes = 4, .networks = 2, .groups = 8, .resources = 16, .vms = 8, .properties = 16};
  static const char *const lines[] = {"host A memory=64GiB",
                                      "host B memory=64GiB",
                                      "network LAN bandwidth=10Gbit",
                                      "vm \"my vm\" on A memory=8GiB",
                                      "New-Cluster -Name LAB -Node A,B",
                                      "Enable-ClusterS2D",
                                      "Add-ClusterVirtualMachineRole \"my vm\""};
  char error[512] = "";
  session = session_open(&(struct scenario_options){.limits = &small}, error, sizeof error);
  cr_assert_not_null(session, "%s", error);
  for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
    struct session_answer answer = session_run(session, lines[i], false);
    cr_assert(answer.ok && !answer.refused, "%s: %s", lines[i], answer.output);
  }
  cr_assert(session_snapshot(session, "start").ok);
}

static void close_cluster(void) {
  string_list_free(&tried);
  session_close(session);
}

TestSuite(completion, .init = open_cluster, .fini = close_cluster);

static void complete(const char *line) {
  completion_find(line, world_cluster(session_world(session)), NULL, &found);
}

Test(completion, offers_the_next_word) {
  static const char *const rows[][2] = {
      {"fault host ", "A B"},
      {"fault host A ", "crash return"},
      {"fault host A crash ", "every= for= in mean= when"},
      {"fault host A return ", "every= in mean= when"},
      {"fault host A crash mean=1d ", "for= shape="},
      {"fault host A crash when \"my vm\" enters ", "blackout copying finishing setup"},
      {"fault m", "memory migration migration-to"},
      {"fault vm \"m", "\"my vm\""},
      {"fault link A ", "B"},
      {"fault link A B cut o", "on"},
      {"fault partition A,", "A B"},
      {"fault network LAN bandwidth=1Gbit ", ""},
      {"fault nonsense ", ""},
      {"check n", "network never node"},
      {"check node A State ", "Down Joining Paused Up not"},
      {"check node A State not D", "Down"},
      {"check role \"my vm\" Pri", "Priority"},
      {"check role \"my vm\" OwnerNode ", "A B not"},
      {"check resource \"Virtual Machine my vm\" Offl", "OfflineAction"},
      {"check vm * Migration", "MigrationNetwork MigrationState"},
      {"check never drained ", "node"},
      {"check ever node A State Down ", "after as before unless while"},
      {"check downtime \"my vm\" ", "below"},
      {"await node A State Up ", "within"}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct text all = {0};
    complete(rows[i][0]);
    for (size_t k = 0; k < found.count; k++)
      text_format(&all, "%s%s", k > 0 ? " " : "", found.candidates[k]);
    cr_expect_str_eq(text_get(&all), rows[i][1], "%s: got %s", rows[i][0], text_get(&all));
    text_free(&all);
  }
  completion_find("check node A St", NULL, NULL, &found);
  cr_expect_eq(found.count, 2, "without a cluster, State and StatusInformation remain");
}

/* Appends a word.  An option gets a value, and a word that a free argument follows gets that. */
static void append(char line[LINE_SIZE], const char *word) {
  static const char *const values[][2] = {
      {"taken=", "1GiB"}, {"bandwidth=", "1Gbit"}, {"slow=", "2"},      {"fails=", "5"},
      {"every=", "1h"},   {"mean=", "1h"},         {"for=", "1min"},    {"shape=", "2"},
      {"spread=", "1"},   {"in", " 1s"},           {"for", " 1s"},      {"held", " 1s"},
      {"within", " 1s"},  {"below", " 1s"},        {"as", " \"text\""}, {"without", " \"text\""}};
  const char *value = "";
  for (size_t i = 0; i < sizeof values / sizeof values[0]; i++)
    value = strcmp(word, values[i][0]) == 0 ? values[i][1] : value;
  if (strcmp(word, "after") == 0 && strncmp(line, "fault", 5) == 0)
    value = " 1s";
  if (strcmp(line, "fault drive ") == 0)
    value = " 1";
  size_t used = strlen(line);
  (void)snprintf(line + used, LINE_SIZE - used, "%.200s%s ", word, value);
}

/* Whether the parser accepts the line, or the line with further offered words. */
static bool can_be_finished(const char *begun) {
  char line[LINE_SIZE];
  (void)snprintf(line, sizeof line, "%s", begun);
  for (int i = 0; i < FURTHER_WORDS_MAX; i++) {
    struct session_answer answer = session_run(session, line, false);
    /* The model can refuse a valid line, such as a repair of something that works. */
    bool is_valid = answer.ok || strstr(answer.error, "(ERROR_") != NULL;
    cr_assert(session_restore(session, "start").ok);
    if (is_valid)
      return true;
    complete(line);
    bool is_free = found.count == 0 || strcmp(found.candidates[0], "not") == 0;
    const char *any = strstr(line, " not ") != NULL ? "*" : "1"; /* it must be a possible value */
    append(line, is_free ? any : found.candidates[0]);
  }
  return false;
}

static bool is_new(const char *pair) {
  for (const char *each = NULL; (each = string_list_next(&tried, each)) != NULL;)
    if (strcmp(each, pair) == 0)
      return false;
  string_list_add(&tried, pair);
  tried_count++;
  return true;
}

/* Tries each offered word once after each word. */
static void try_offers(const char *line, const char *previous) {
  struct string_list offers = {0};
  complete(line);
  for (size_t i = 0; i < found.count; i++)
    string_list_add(&offers, found.candidates[i]);
  for (const char *word = NULL; (word = string_list_next(&offers, word)) != NULL;) {
    char pair[LINE_SIZE], longer[LINE_SIZE];
    /* What follows the name of a host depends on the kind of fault. */
    (void)snprintf(pair, sizeof pair, "%.*s %.200s %.200s", line[0] == 'f' ? 16 : 5, line, previous,
                   word);
    if (!is_new(pair))
      continue;
    (void)snprintf(longer, sizeof longer, "%s", line);
    append(longer, word);
    cr_expect(can_be_finished(longer), "no valid line begins with: %s", longer);
    try_offers(longer, word);
  }
  string_list_free(&offers);
}

Test(completion, every_offer_leads_to_a_valid_line) {
  try_offers("fault ", "");
  try_offers("check ", "");
  try_offers("await ", "");
  cr_expect_gt(tried_count, 500);
}
