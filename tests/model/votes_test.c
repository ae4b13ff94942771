/* Votes: who has one, and which losses a cluster survives. */
#include "model/quorum/votes.h"
#include "tests/support/test.h"

enum { NODES_MOST = 8 };

static uint64_t first(unsigned nodes) {
  return ((uint64_t)1 << nodes) - 1;
}

static unsigned size_of(uint64_t set) {
  unsigned size = 0;
  for (; set != 0; set &= set - 1)
    size++;
  return size;
}

static struct vote_rules rules_of(unsigned nodes, bool witness) {
  return (struct vote_rules){
      .weighted = first(nodes), .dynamic_nodes = true, .dynamic_witness = true, .witness = witness};
}

static bool survives(const struct vote_rules *rules, uint64_t members, uint64_t lost) {
  struct votes votes = votes_assign(rules, members, true);
  return votes_are_majority(&votes, members & ~lost, true);
}

/* 'y' and 'n': whichever nodes are lost at once.  'h': half a chance, which is that a node without
 * a vote is among them.  '?': something else. */
static char chance(const struct vote_rules *rules, uint64_t members, unsigned lost) {
  struct votes votes = votes_assign(rules, members, true);
  bool always = true, never = true, by_vote = true;
  for (uint64_t gone = 1; gone <= members; gone++)
    if ((gone & ~members) == 0 && size_of(gone) == lost) {
      bool lives = survives(rules, members, gone);
      always = always && lives;
      never = never && !lives;
      by_vote = by_vote && lives == ((gone & ~votes.nodes) != 0);
    }
  return (char)(never ? 'n' : always ? 'y' : by_vote ? 'h' : '?');
}

/* QRM-005 QRM-013 QRM-014: rows of 2 to 5 nodes are the documentation's, the others follow from the
 * same rules.  Lost: one; then another; two at once; three at once. */
Test(votes, which_losses_are_survived) {
  static const struct {
    unsigned nodes;
    bool witness;
    const char *chances;
  } rows[] = {{2, false, "hnnn"}, {2, true, "ynnn"}, {3, false, "yhnn"}, {3, true, "yynn"},
              {4, false, "yyhn"}, {4, true, "yyyn"}, {5, false, "yyyn"}, {5, true, "yyyn"},
              {6, false, "yyyh"}, {6, true, "yyyy"}, {7, false, "yyyy"}, {7, true, "yyyy"},
              {8, false, "yyyy"}, {8, true, "yyyy"}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct vote_rules rules = rules_of(rows[i].nodes, rows[i].witness);
    uint64_t all = first(rows[i].nodes);
    check_row(i, chance(&rules, all, 1) == rows[i].chances[0]);
    for (unsigned node = 0; node < rows[i].nodes; node++)
      if (survives(&rules, all, (uint64_t)1 << node))
        check_row(i, chance(&rules, all & ~((uint64_t)1 << node), 1) == rows[i].chances[1]);
    check_row(i, chance(&rules, all, 2) == rows[i].chances[2]);
    check_row(i, chance(&rules, all, 3) == rows[i].chances[3]);
  }
}

/* The members left when quorum is lost, or none, for every order in which single nodes go. */
static void lose_one_by_one(const struct vote_rules *rules, uint64_t members) {
  struct votes votes = votes_assign(rules, members, true);
  cr_assert_eq(votes_total(&votes) % 2, 1, "QRM-012");
  for (uint64_t left = members; left != 0; left &= left - 1) {
    uint64_t node = left & ~(left - 1);
    bool last_two = size_of(members) == 2, last = size_of(members) == 1;
    bool wanted = !last && (!last_two || rules->witness || (votes.nodes & node) == 0);
    cr_assert_eq(survives(rules, members, node), wanted);
    if (wanted)
      lose_one_by_one(rules, members & ~node);
  }
}

Test(votes, last_man_standing) {
  for (unsigned nodes = 2; nodes <= NODES_MOST; nodes++)
    for (int witness = 0; witness < 2; witness++) {
      struct vote_rules rules = rules_of(nodes, witness != 0);
      lose_one_by_one(&rules, first(nodes));
    }
}

/* QRM-006: at most one side of any cut has quorum, whoever has the witness. */
Test(votes, one_side_at_most) {
  for (unsigned nodes = 2; nodes <= NODES_MOST; nodes++)
    for (unsigned kind = 0; kind < 8; kind++) {
      struct vote_rules rules = rules_of(nodes, kind % 2 != 0);
      rules.dynamic_nodes = kind / 2 % 2 != 0;
      rules.dynamic_witness = kind / 4 != 0;
      struct votes votes = votes_assign(&rules, first(nodes), true);
      for (uint64_t side = 0; side <= first(nodes); side++)
        cr_assert(!votes_are_majority(&votes, side, true) ||
                  !votes_are_majority(&votes, first(nodes) & ~side, false));
    }
}

/* QRM-009..011 QRM-015..017 QRM-030 and the level: who has a vote. */
Test(votes, who_has_one) {
  static const struct {
    struct vote_rules rules;
    uint64_t members;
    bool witness_online;
    struct votes votes;
  } rows[] = {
      {{.weighted = 15, .dynamic_nodes = true, .dynamic_witness = true}, 15, true, {7, false}},
      {{15, 1 << 1, 0, true, true, false, false}, 15, true, {13, false}},
      {{15, 1 << 1, 0, true, true, false, false},
       12,
       true,
       {4, false}}, /* it is not there to give way */
      {{15, 0, 0, true, true, true, false}, 15, true, {15, true}},
      {{15, 0, 0, true, true, true, false}, 15, false, {7, false}},
      {{15, 0, 0, true, true, true, false}, 7, true, {7, false}},
      {{3, 0, 0, true, true, true, false}, 15, true, {3, true}},   /* the others' NodeWeight is 0 */
      {{15, 0, 0, true, false, true, false}, 7, false, {7, true}}, /* 2012 */
      {{15, 0, 0, false, false, true, false}, 1, false, {15, true}},
      {{15, 0, 0, false, false, false, false}, 1, false, {15, false}},
      {{0, 0, 0, true, true, false, false}, 15, true, {0, false}},
      {{15, 0, 0, true, true, true, true}, 15, true, {0, true}},      /* -DiskOnly */
      {{15, 0, 12, true, true, false, false}, 15, true, {13, false}}, /* PreferredSite */
      {{15, 0, 12, true, true, false, false}, 12, true, {4, false}},
  };
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct votes votes = votes_assign(&rows[i].rules, rows[i].members, rows[i].witness_online);
    check_row(i, votes.nodes == rows[i].votes.nodes && votes.witness == rows[i].votes.witness);
  }
  struct vote_rules two = rules_of(2, false);
  struct votes handed_over = votes_assign(&two, 2, false);
  cr_assert(votes_are_majority(&handed_over, 2, false), "QRM-015: the voter stopped in order");
}

/* QRM-010, QRM-011, QRM-034 */
Test(votes, floor_of_three) {
  static const struct {
    uint64_t weighted, members, absent;
    bool witness_online, at_floor;
    struct votes votes;
  } rows[] = {
      {15, 15, 0, false, false, {7, false}}, /* four nodes do without the witness */
      {15, 7, 0, false, false, {7, false}},
      {15, 3, 0, true, false, {3, true}},
      {15, 3, 0, false, true, {3, true}},  /* the witness failed last */
      {15, 3, 4, false, true, {7, false}}, /* a node did */
      {15, 1, 2, true, true, {3, true}},
      {15, 1, 0, true, true, {9, true}}, /* no node left with a vote */
      {5, 3, 2, true, true, {5, true}},  /* a node without weight gets none */
      {1, 3, 0, true, false, {1, false}},
  };
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct vote_rules rules = {.weighted = rows[i].weighted,
                               .dynamic_nodes = true,
                               .dynamic_witness = true,
                               .witness = true};
    bool at_floor = votes_are_at_floor(&rules, rows[i].members, rows[i].witness_online);
    struct votes votes = at_floor ? votes_at_floor(&rules, rows[i].members, rows[i].absent)
                                  : votes_assign(&rules, rows[i].members, rows[i].witness_online);
    check_row(i, at_floor == rows[i].at_floor);
    check_row(i, votes.nodes == rows[i].votes.nodes && votes.witness == rows[i].votes.witness);
  }
}
