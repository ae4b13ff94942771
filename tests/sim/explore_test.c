/* Explorations of a scenario: a sound cluster breaks nothing, a broken vote rule is found, and what
 * is printed of it leads there again. */
#include "model/quorum/votes.h"
#include "sim/testing/explore/caught_assertion.h"
#include "sim/testing/explore/explored_scenario.h"
#include "sim/testing/explore/packed_states.h"
#include "sim/testing/explore/state_walk.h"
#include "tests/support/test.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The linker puts this rule in the place of the model's (--wrap). */
static bool witness_votes_offline;
struct votes __real_votes_assign(const struct vote_rules *rules, uint64_t members,
                                 bool witness_online);
struct votes __wrap_votes_assign(const struct vote_rules *rules, uint64_t members,
                                 bool witness_online);

struct votes __wrap_votes_assign(const struct vote_rules *rules, uint64_t members,
                                 bool witness_online) {
  return __real_votes_assign(rules, members, witness_online || witness_votes_offline);
}

bool __real_votes_are_majority(const struct votes *votes, uint64_t side, bool holds_witness);
bool __wrap_votes_are_majority(const struct votes *votes, uint64_t side, bool holds_witness);

bool __wrap_votes_are_majority(const struct votes *votes, uint64_t side, bool holds_witness) {
  return __real_votes_are_majority(votes, side, holds_witness || witness_votes_offline);
}

static const char two_nodes[] = "host \"A;B\" memory=8GiB\n"
                                "host C memory=8GiB\n"
                                "New-Cluster -Name LAB -Node \"A;B\",C"
                                " -AdministrativeAccessPoint None\n"
                                "Set-ClusterQuorum -FileShareWitness \\\\fs1\\witness\n";

struct begun {
  struct scenario_file file;
  struct cluster *cluster;
  struct explored_events events;
};

static bool offers(const void *context, const struct cluster *cluster, uint32_t event) {
  return explored_events_offer(&((const struct begun *)context)->events, cluster, event);
}

static struct begun begin(void) {
  struct begun begun;
  char error[256] = "";
  cr_assert(scenario_file_take("two.scn", two_nodes, strlen(two_nodes), &begun.file, error,
                               sizeof error));
  begun.cluster = explored_scenario_cluster("two.scn", &begun.file, NULL, error, sizeof error);
  cr_assert(begun.cluster != NULL, "%s", error);
  cr_assert(explored_events_list(begun.cluster, happenings_usual(begun.cluster), &begun.events));
  return begun;
}

static void end(struct begun *begun) {
  explored_events_free(&begun->events);
  free(begun->cluster);
  scenario_file_free(&begun->file);
}

static struct state_walk walk_of(struct begun *begun) {
  return (struct state_walk){.events = begun->events.events,
                             .event_count = begun->events.count,
                             .depth = 7,
                             .states = 1000000,
                             .thorough = true,
                             .context = begun,
                             .offers = offers};
}

Test(explore, sound_rules_break_nothing) {
  struct begun begun = begin();
  struct state_walk walk = walk_of(&begun);
  struct walk_result result = state_walk_run(begun.cluster, &walk);
  cr_assert(result.end == WALK_DEEP, "%s", result.broken);
  cr_expect_eq(result.found.depth, 7);
  walk.states = 100;
  result = state_walk_run(begun.cluster, &walk);
  cr_expect_eq(result.end, WALK_TOO_MANY);
  cr_expect(result.found.depth > 0 && result.found.depth < 7);
  end(&begun);
}

Test(explore, a_broken_vote_rule_is_found) {
  struct begun begun = begin();
  struct state_walk walk = walk_of(&begun);
  struct text printed = {0}, commands = {0};
  char error[256] = "";
  uint32_t *path = NULL, length = 0;
  const char *broken = NULL;
  witness_votes_offline = true;
  struct walk_result result = state_walk_run(begun.cluster, &walk);
  cr_assert_eq(result.end, WALK_BROKEN);
  cr_expect_eq(result.path_length, 3, "the shortest way has %u events", result.path_length);

  /* What is printed is read again, and breaks the same. */
  for (uint32_t i = 0; i < result.path_length; i++) {
    text_add(&printed, i > 0 ? "; " : "");
    explored_event_write(&begun.events, begun.cluster, result.path[i], &printed);
  }
  cr_assert(explored_events_read_path(&begun.events, begun.cluster, text_get(&printed), &path,
                                      &length, error, sizeof error),
            "%s", error);
  cr_assert_eq(length, result.path_length);
  cr_expect_eq(memcmp(path, result.path, length * sizeof *path), 0);
  cr_expect_eq(state_walk_follow(begun.cluster, &walk, path, length, NULL, &broken), WALK_BROKEN);
  cr_expect_str_eq(broken, result.broken);

  /* So does the scenario; with the model's own rule it is none any more. */
  cr_expect(explored_scenario_write("two.scn", &begun.file, begun.cluster, &begun.events, path,
                                    length, &commands));
  cr_expect(strstr(text_get(&commands), "\nadvance ") != NULL, "%s", text_get(&commands));
  witness_votes_offline = false;
  cr_expect_eq(state_walk_follow(begun.cluster, &walk, path, length, NULL, &broken), WALK_DEEP);
  text_clear(&commands);
  cr_expect(!explored_scenario_write("two.scn", &begun.file, begun.cluster, &begun.events, path,
                                     length, &commands));
  free(path);
  free(result.path);
  text_free(&printed);
  text_free(&commands);
  end(&begun);
}

static void fail(void *context) {
  assert(context == NULL && "this test prints a failed assertion");
}

Test(explore, assertions_are_caught_again_and_again) {
  int something = 0;
  for (int i = 0; i < 3; i++) {
    cr_expect(!caught_assertion_none(fail, &something));
    cr_expect(caught_assertion_none(fail, NULL));
  }
}

Test(explore, states_are_packed_and_unpacked) {
  enum { WORDS = 600, STATES = 50 };
  uint64_t like[WORDS], state[WORDS], unpacked[WORDS];
  struct packed_states states = {.like = like, .words = WORDS};
  for (size_t i = 0; i < WORDS; i++)
    like[i] = i * 0x9E3779B97F4A7C15u;
  for (size_t round = 0; round < 2; round++) {
    for (size_t i = 0; i < STATES;
         i++) { /* the first one is like the others, the last one is not */
      memcpy(state, like, sizeof state);
      for (size_t k = 0; i > 0 && k < WORDS; k += STATES - i)
        state[k] ^= (uint64_t)0xFF << 8 * (k % 8);
      cr_assert(packed_states_add(&states, state));
    }
    cr_expect_eq(states.count, STATES);
    for (size_t i = 0; i < STATES; i++) {
      memcpy(state, like, sizeof state);
      for (size_t k = 0; i > 0 && k < WORDS; k += STATES - i)
        state[k] ^= (uint64_t)0xFF << 8 * (k % 8);
      packed_states_next(&states, unpacked);
      check_row(i, memcmp(state, unpacked, sizeof state) == 0);
    }
    packed_states_clear(&states);
  }
  packed_states_free(&states);
}

Test(explore, words) {
  static const struct {
    const char *words, *said; /* NULL: they are read */
  } rows[] = {{"host", NULL},
              {"host,witness,stop", NULL},
              {"", "'': expected one or more of host,"},
              {"host,", "'': expected one or more of"},
              {"hosts", "'hosts': expected one or more of"},
              {"host,migration", "no virtual machine is clustered"},
              {"network", "there is no network"}};
  struct begun begun = begin();
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    char error[256] = "";
    happenings which = 0;
    bool ok = happenings_read(rows[i].words, begun.cluster, &which, error, sizeof error);
    struct text text = {0};
    happenings_write(which, &text);
    check_row(i, ok == (rows[i].said == NULL));
    check_row(i, ok ? strlen(text_get(&text)) == strlen(rows[i].words)
                    : strstr(error, rows[i].said) != NULL);
    text_free(&text);
  }
  end(&begun);
}
