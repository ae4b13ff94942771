#include "sim/engine/link_sharing.h"

uint32_t link_sharing_outgoing(const struct link_sharing *sharing, uint32_t network,
                               uint32_t node) {
  assert(network < sharing->networks && node < sharing->nodes);
  return (network * sharing->nodes + node) * 2;
}

uint32_t link_sharing_incoming(const struct link_sharing *sharing, uint32_t network,
                               uint32_t node) {
  return link_sharing_outgoing(sharing, network, node) + 1;
}

static uint32_t first_flow(const struct link *link) {
  return link->flows > 0 ? link->first : CLUSTER_NONE;
}

void link_sharing_start(struct link_sharing *sharing, uint32_t index, uint32_t network,
                        uint32_t source, uint32_t destination, uint64_t most) {
  assert(source != destination);
  link_sharing_start_on(sharing, index, link_sharing_outgoing(sharing, network, source),
                        link_sharing_incoming(sharing, network, destination), most);
}

void link_sharing_start_on(struct link_sharing *sharing, uint32_t index, uint32_t outgoing,
                           uint32_t incoming, uint64_t most) {
  struct flow *flow = &sharing->flows[index];
  assert(!flow->running);
  *flow = (struct flow){.running = true, .links = {outgoing, incoming}, .most = most};
  for (int side = 0; side < 2; side++) {
    struct link *link = &sharing->links[flow->links[side]];
    uint32_t previous = CLUSTER_NONE, next = first_flow(link);
    for (; next < index; next = sharing->flows[next].next[side])
      previous = next;
    flow->previous[side] = previous;
    flow->next[side] = next;
    if (previous != CLUSTER_NONE)
      sharing->flows[previous].next[side] = index;
    else
      link->first = index;
    if (next != CLUSTER_NONE)
      sharing->flows[next].previous[side] = index;
    link->flows++;
  }
}

void link_sharing_stop(struct link_sharing *sharing, uint32_t index) {
  struct flow *flow = &sharing->flows[index];
  assert(flow->running);
  for (int side = 0; side < 2; side++) {
    struct link *link = &sharing->links[flow->links[side]];
    assert(link->flows > 0);
    if (flow->previous[side] != CLUSTER_NONE)
      sharing->flows[flow->previous[side]].next[side] = flow->next[side];
    else
      link->first = flow->next[side];
    if (flow->next[side] != CLUSTER_NONE)
      sharing->flows[flow->next[side]].previous[side] = flow->previous[side];
    link->flows--;
  }
  flow->running = false;
  flow->rate = 0;
}

/* Outgoing links are even, and a flow has them at side 0. */
static int side_of(uint32_t link) {
  return (int)(link & 1);
}

/* One call of link_sharing_share(). */
struct division {
  struct link_sharing *sharing;
  uint32_t head, tail, waiting; /* of found_links, which is a ring */
  uint32_t found;               /* flows */
};

static uint32_t behind(const struct link_sharing *sharing, uint32_t place) {
  return place + 1 < sharing->link_count ? place + 1 : 0;
}

static inline void divide_later(struct division *division, uint32_t link) {
  struct link_sharing *sharing = division->sharing;
  if (sharing->links[link].waits)
    return;
  sharing->links[link].waits = true;
  sharing->found_links[division->tail] = link;
  division->tail = behind(sharing, division->tail);
  division->waiting++;
}

/* False where it is listed already. */
static inline bool list_flow(struct division *division, uint32_t index) {
  struct link_sharing *sharing = division->sharing;
  if (sharing->flows[index].round == sharing->round)
    return false;
  sharing->flows[index].round = sharing->round;
  uint32_t place = division->found++;
  for (; place > 0 && sharing->found_flows[place - 1] > index; place--)
    sharing->found_flows[place] = sharing->found_flows[place - 1];
  sharing->found_flows[place] = index;
  return true;
}

static uint64_t smaller(uint64_t a, uint64_t b) {
  return a < b ? a : b;
}

/* The most that a flow takes of the link at this side.  Without a branch, which would be a guess.
 */
static inline uint64_t wanted(const struct flow *flow, int side) {
  uint64_t own = flow->most - (flow->most == 0);
  return smaller(own, flow->rate | ((uint64_t)flow->held[1 - side] - 1));
}

static inline void give(struct division *division, uint32_t index, int side, uint64_t rate) {
  struct flow *flow = &division->sharing->flows[index];
  if (flow->rate == rate && flow->held[0] != flow->held[1])
    return;
  flow->rate = rate;
  flow->held[side] = true;
  flow->held[1 - side] = false;
  (void)list_flow(division, index);
  divide_later(division, flow->links[1 - side]);
}

/* Progressive filling of one link: who wants less than an equal share of what is left gets what it
 * wants; where nobody does, the first one gets that share. */
static inline void divide_among_many(struct division *division, struct link *link, int side) {
  const struct flow *flows = division->sharing->flows;
  uint32_t *open = division->sharing->open_flows, count = link->flows;
  uint64_t left = link->capacity, least = UINT64_MAX; /* no open flow wants less */
  for (uint32_t i = 0, f = link->first; i < count; i++, f = flows[f].next[side]) {
    open[i] = f;
    least = smaller(least, wanted(&flows[f], side));
  }
  while (count > 0) {
    uint64_t share = left / count;
    if (share <= least) {
      give(division, *open++, side, share);
      left -= share;
      count--;
      continue;
    }
    uint32_t kept = 0;
    least = UINT64_MAX;
    for (uint32_t i = 0; i < count; i++) {
      uint64_t wants = wanted(&flows[open[i]], side);
      if (wants < share) {
        give(division, open[i], side, wants);
        left -= wants;
      } else {
        least = smaller(least, wants);
        open[kept++] = open[i];
      }
    }
    count = kept;
  }
  link->left = left;
}

/* Most links have one flow or two, which needs no loop. */
static inline void divide(struct division *division, struct link *link, int side) {
  const struct flow *flows = division->sharing->flows;
  uint64_t all = link->capacity;
  if (link->flows == 1) {
    uint64_t rate = smaller(all, wanted(&flows[link->first], side));
    give(division, link->first, side, rate);
    link->left = all - rate;
  } else if (link->flows == 2) {
    uint32_t first = link->first, second = flows[first].next[side];
    uint64_t other = wanted(&flows[second], side);
    uint64_t rate = smaller(wanted(&flows[first], side), other < all / 2 ? all - other : all / 2);
    other = smaller(other, all - rate);
    give(division, first, side, rate);
    give(division, second, side, other);
    link->left = all - rate - other;
  } else {
    divide_among_many(division, link, side);
  }
}

static inline void list_flows_of(struct division *division, const struct link *link, int side,
                                 bool spreads) {
  const struct flow *flows = division->sharing->flows;
  for (uint32_t f = first_flow(link); f != CLUSTER_NONE; f = flows[f].next[side])
    if (list_flow(division, f) && spreads)
      divide_later(division, flows[f].links[1 - side]);
}

uint32_t link_sharing_share(struct link_sharing *sharing, uint32_t link_a, uint32_t link_b,
                            enum link_report report) {
  assert(link_a < sharing->link_count && link_b < sharing->link_count);
  struct division division = {.sharing = sharing};
  /* The busier one first: what it gives a new flow is likely to stand. */
  uint32_t first = sharing->links[link_a].flows >= sharing->links[link_b].flows ? link_a : link_b;
  sharing->round++;
  divide_later(&division, first);
  divide_later(&division, link_a + link_b - first);
  for (; division.waiting > 0; division.waiting--) {
    uint32_t index = sharing->found_links[division.head];
    struct link *link = &sharing->links[index];
    division.head = behind(sharing, division.head);
    link->waits = false;
    divide(&division, link, side_of(index));
    if (report == LINK_REPORT_CONNECTED || (report == LINK_REPORT_SENDERS && side_of(index) == 0))
      list_flows_of(&division, link, side_of(index), report == LINK_REPORT_CONNECTED);
  }
  assert(division.found <= sharing->flow_count);
  return division.found;
}
