/* Max-min shares: no link is over its capacity, and nobody could have more without somebody who has
 * less getting even less. */
#include "sim/engine/link_sharing.h"
#include "sim/engine/random_stream.h"
#include "tests/support/test.h"
#include <stdlib.h>
#include <string.h>

enum { NODES = 6, FLOWS = 12 };

static struct link_sharing make(void) {
  struct link_sharing s = {.nodes = NODES,
                           .networks = 1,
                           .flow_count = FLOWS,
                           .link_count = NODES * 2,
                           .links = calloc(NODES * 2, sizeof(struct link)),
                           .flows = calloc(FLOWS, sizeof(struct flow)),
                           .found_links = calloc(NODES * 2, sizeof(uint32_t)),
                           .open_flows = calloc(FLOWS, sizeof(uint32_t)),
                           .found_flows = calloc(FLOWS, sizeof(uint32_t))};
  for (uint32_t i = 0; i < s.link_count; i++) {
    s.links[i].first = CLUSTER_NONE;
    s.links[i].capacity = 1000;
  }
  return s;
}

static void release(struct link_sharing *s) {
  free(s->links);
  free(s->flows);
  free(s->found_links);
  free(s->open_flows);
  free(s->found_flows);
}

static void start(struct link_sharing *s, uint32_t flow, uint32_t from, uint32_t to,
                  uint64_t most) {
  link_sharing_start(s, flow, 0, from, to, most);
  link_sharing_share(s, s->flows[flow].links[0], s->flows[flow].links[1], LINK_REPORT_CONNECTED);
}

Test(link_sharing, known_shares) {
  struct link_sharing s = make();
  start(&s, 0, 0, 1, 0);
  cr_assert_eq(s.flows[0].rate, 1000);
  start(&s, 1, 0, 2, 0); /* shares the outgoing link of 0 */
  cr_assert(s.flows[0].rate == 500 && s.flows[1].rate == 500);
  start(&s, 2, 3, 2, 0); /* shares the incoming link of 2 */
  cr_assert(s.flows[1].rate == 500 && s.flows[2].rate == 500);
  start(&s, 3, 0, 4, 100); /* takes 100 of 0's link and no more */
  cr_assert(s.flows[0].rate == 450 && s.flows[1].rate == 450 && s.flows[3].rate == 100);
  cr_assert_eq(s.flows[2].rate, 550, "what the others leave");
  uint32_t a = s.flows[1].links[0], b = s.flows[1].links[1];
  link_sharing_stop(&s, 1);
  link_sharing_share(&s, a, b, LINK_REPORT_CONNECTED);
  cr_assert(s.flows[0].rate == 900 && s.flows[2].rate == 1000);
  release(&s);
}

/* A flow that shares no link with the change is not looked at. */
Test(link_sharing, only_the_component) {
  struct link_sharing s = make();
  start(&s, 0, 0, 1, 0);
  link_sharing_start(&s, 1, 0, 2, 3, 0);
  cr_assert_eq(
      link_sharing_share(&s, s.flows[1].links[0], s.flows[1].links[1], LINK_REPORT_CONNECTED), 1);
  cr_assert_eq(s.found_flows[0], 1);
  release(&s);
}

static uint64_t used_of(const struct link_sharing *s, uint32_t link) {
  uint64_t used = 0;
  for (uint32_t f = 0; f < FLOWS; f++)
    if (s->flows[f].running && (s->flows[f].links[0] == link || s->flows[f].links[1] == link))
      used += s->flows[f].rate;
  return used;
}

/* Fair: every flow is at its own limit, or on a full link where nobody has more than it has (but
 * for the remainder of a division). */
static bool fair(const struct link_sharing *s, uint32_t flow) {
  if (s->flows[flow].most != 0 && s->flows[flow].rate == s->flows[flow].most)
    return true;
  for (int side = 0; side < 2; side++) {
    uint32_t link = s->flows[flow].links[side];
    bool full = used_of(s, link) + s->links[link].flows > s->links[link].capacity;
    bool biggest = true;
    for (uint32_t f = 0; f < FLOWS; f++)
      if (s->flows[f].running && s->flows[f].links[side] == link)
        biggest = biggest && s->flows[f].rate <= s->flows[flow].rate + s->links[link].flows;
    if (full && biggest)
      return true;
  }
  return false;
}

Test(link_sharing, fair_in_every_order) {
  struct link_sharing s = make();
  for (uint64_t n = 0; n < 20000; n++) {
    uint64_t r = random_stream_draw(3, RANDOM_DIRTY_MEMORY, 0, n);
    uint32_t flow = (uint32_t)(r % FLOWS), from = (uint32_t)((r >> 8) % NODES),
             to = (uint32_t)((r >> 16) % NODES);
    if (s.flows[flow].running) {
      uint32_t a = s.flows[flow].links[0], b = s.flows[flow].links[1];
      link_sharing_stop(&s, flow);
      link_sharing_share(&s, a, b, LINK_REPORT_CONNECTED);
    } else if (from != to) {
      start(&s, flow, from, to, (r >> 24) % 4 == 0 ? 1 + (r >> 32) % 700 : 0);
    }
    for (uint32_t link = 0; link < s.link_count; link++)
      check_row(n, used_of(&s, link) <= s.links[link].capacity);
    for (uint32_t f = 0; f < FLOWS; f++)
      check_row(n, !s.flows[f].running || fair(&s, f));
  }
  release(&s);
}

/* Progressive filling of all links, a flow at a time. */
static void plain_shares(const struct link_sharing *s, uint64_t rates[FLOWS]) {
  uint64_t left[2 * NODES], open[2 * NODES];
  bool served[FLOWS] = {false};
  for (uint32_t link = 0; link < 2 * NODES; link++) {
    left[link] = s->links[link].capacity;
    open[link] = s->links[link].flows;
  }
  for (;;) {
    uint32_t next = CLUSTER_NONE;
    for (uint32_t f = 0; f < FLOWS; f++) {
      const struct flow *flow = &s->flows[f];
      if (!flow->running || served[f])
        continue;
      rates[f] = flow->most != 0 ? flow->most : UINT64_MAX;
      for (int side = 0; side < 2; side++) {
        uint64_t share = left[flow->links[side]] / open[flow->links[side]];
        rates[f] = share < rates[f] ? share : rates[f];
      }
      if (next == CLUSTER_NONE || rates[f] < rates[next])
        next = f;
    }
    if (next == CLUSTER_NONE)
      return;
    served[next] = true;
    for (int side = 0; side < 2; side++) {
      left[s->flows[next].links[side]] -= rates[next];
      open[s->flows[next].links[side]]--;
    }
  }
}

/* A flow starts, ends or loses its limit, or one of its links has another capacity.  Small numbers
 * make ties and remainders. */
static const struct flow *change_one(struct link_sharing *s, uint64_t r, uint64_t scale) {
  uint32_t index = (uint32_t)(r % FLOWS), from = (uint32_t)((r >> 8) % NODES);
  uint32_t to = (from + 1 + (uint32_t)((r >> 16) % (NODES - 1))) % NODES, what = (r >> 24) % 8;
  struct flow *flow = &s->flows[index];
  if (!flow->running)
    link_sharing_start(s, index, 0, from, to, what < 2 ? (r >> 32) % scale : 0);
  else if (what < 2)
    s->links[flow->links[what]].capacity = (r >> 32) % scale;
  else if (what < 5)
    flow->most = 0;
  else
    link_sharing_stop(s, index);
  return flow;
}

Test(link_sharing, agrees_with_progressive_filling) {
  static const uint64_t scales[] = {4, 12, 40, 1175000000};
  struct link_sharing s = make();
  for (uint64_t n = 0; n < 40000; n++) {
    uint64_t before[FLOWS], load[2 * NODES], plain[FLOWS] = {0};
    enum link_report report = (enum link_report)(n % 3);
    for (uint32_t f = 0; f < FLOWS; f++)
      before[f] = s.flows[f].rate;
    for (uint32_t link = 0; link < 2 * NODES; link++)
      load[link] = used_of(&s, link);
    const struct flow *changed =
        change_one(&s, random_stream_draw(5, RANDOM_DIRTY_MEMORY, 0, n), scales[n / 2000 % 4]);
    uint32_t count = link_sharing_share(&s, changed->links[0], changed->links[1], report), seen = 0;
    plain_shares(&s, plain);
    for (uint32_t f = 0; f < FLOWS; f++) {
      if (!s.flows[f].running)
        continue;
      uint32_t out = s.flows[f].links[0];
      bool listed = seen < count && s.found_flows[seen] == f;
      seen += listed;
      check_row(n, s.flows[f].rate == plain[f] && (listed || before[f] == plain[f]));
      check_row(n, s.links[out].capacity - s.links[out].left == used_of(&s, out));
      check_row(n, listed || report == LINK_REPORT_CHANGED || load[out] == used_of(&s, out));
    }
    check_row(n, seen == count);
  }
  release(&s);
}

/* A database has the rates of compressed memory, and not which link gave them. */
Test(link_sharing, rates_from_elsewhere_are_not_believed) {
  struct link_sharing s = make();
  for (uint32_t f = 0; f < 6; f++) { /* a chain: 0 to 1, 2 to 1, 2 to 3 ... */
    link_sharing_start(&s, f, 0, (f + 1) / 2 * 2 % NODES, f / 2 * 2 + 1, 0);
    s.flows[f].rate = f == 3 ? 900 : 500;
  }
  cr_assert_eq(
      link_sharing_share(&s, s.flows[0].links[0], s.flows[0].links[1], LINK_REPORT_CHANGED), 6);
  cr_assert_eq(s.flows[3].rate, 500);
  release(&s);
}
