#ifndef SIM_ENGINE_LINK_SHARING_H
#define SIM_ENGINE_LINK_SHARING_H
/* Max-min fair shares of the hosts' network links.
 *
 * A host has one outgoing and one incoming link per network.  A flow crosses the outgoing link of
 * its source and the incoming link of its destination.  The shares are those of progressive
 * filling: the flow whose links allow it the least gets that first, of equals the lowest number, so
 * that the remainder of a division goes to the last ones.
 *
 * They are found link by link, since a change seldom reaches far.  A link divides itself among its
 * flows, and gives none more than its other link holds it to; where that changes a rate, the other
 * link is divided again.  This ends, and at the same shares whatever the rates were before: the
 * flow that progressive filling serves first has its share for good after a few turns, then the
 * second, and so on. */
#include "model/state/cluster.h"

struct flow {
  bool running;
  bool held[2]; /* by the link that gave it its rate; by none before it has one */
  uint32_t links[2];
  uint64_t most;                 /* bytes/s the flow can use; 0: no limit of its own */
  uint64_t rate;                 /* its share, bytes/s */
  uint32_t next[2], previous[2]; /* neighbours on each link, in ascending order */
  uint64_t round;                /* in which it was found last */
};

struct link {
  uint64_t capacity; /* bytes/s */
  uint32_t first;    /* flow, where there are any */
  uint32_t flows;
  uint64_t left; /* bytes/s that no flow takes */
  bool waits;    /* to be divided again */
};

struct link_sharing {
  uint32_t nodes, networks, flow_count, link_count;
  struct link *links;
  struct flow *flows;
  uint32_t *found_links, *found_flows; /* scratch: link_count and flow_count entries */
  uint32_t *open_flows;                /* scratch: flow_count entries */
  uint64_t round;
};

uint32_t link_sharing_outgoing(const struct link_sharing *sharing, uint32_t network, uint32_t node);
uint32_t link_sharing_incoming(const struct link_sharing *sharing, uint32_t network, uint32_t node);

/* Puts a flow on its links or takes it off; shares are not worked out yet. */
void link_sharing_start(struct link_sharing *sharing, uint32_t flow, uint32_t network,
                        uint32_t source, uint32_t destination, uint64_t most);
void link_sharing_start_on(struct link_sharing *sharing, uint32_t flow, uint32_t outgoing,
                           uint32_t incoming, uint64_t most);
void link_sharing_stop(struct link_sharing *sharing, uint32_t flow);

/* Which flows the caller has to know of. */
enum link_report {
  LINK_REPORT_CHANGED,   /* those with a new rate */
  LINK_REPORT_SENDERS,   /* and all of an outgoing link whose load has changed */
  LINK_REPORT_CONNECTED, /* all that shared links connect; any of these links may have changed */
};

/* Works out the shares after a change of these two links or their flows.  Returns how many flows
 * found_flows[0] .. lists, in ascending order; there may be more than were asked for. */
uint32_t link_sharing_share(struct link_sharing *sharing, uint32_t link_a, uint32_t link_b,
                            enum link_report report);

#endif
