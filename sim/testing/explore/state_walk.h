#ifndef SIM_TESTING_EXPLORE_STATE_WALK_H
#define SIM_TESTING_EXPLORE_STATE_WALK_H
/* Searches the reachable states of a small cluster breadth first. Checks that events are
 * deterministic, that a rejected event changes nothing, and that all invariants and transition
 * rules hold. */
#include "sim/testing/explore/instant.h"

struct walk_so_far {
  uint64_t states, transitions;
  uint64_t refused; /* events that the model rejected */
  uint32_t depth;   /* all event sequences of this length have been explored */
};

struct state_walk {
  const struct event *events;
  uint32_t event_count;
  uint32_t depth;  /* maximum length of an event sequence */
  uint64_t states; /* maximum number of states */
  bool thorough;   /* compares the state after every refused event, not after a sample */
  void *context;   /* passed to the three optional callbacks */
  bool (*offers)(const void *context, const struct cluster *cluster, uint32_t event);
  instant_watcher *on_effects;
  bool (*goes_on)(void *context,
                  const struct walk_so_far *so_far); /* polled; false stops the walk */
};

enum walk_end {
  WALK_CLOSED,   /* all reachable states were visited */
  WALK_DEEP,     /* the depth limit was reached */
  WALK_TOO_MANY, /* the state limit was reached */
  WALK_STOPPED,  /* by its caller */
  WALK_BROKEN,   /* an invariant or rule was violated */
  WALK_OUT_OF_MEMORY,
};

struct walk_result {
  enum walk_end end;
  struct walk_so_far found;
  uint64_t digest;    /* of all states in the order they were found; for this run alone */
  const char *broken; /* WALK_BROKEN: the violated rule */
  uint32_t *path;     /* event indexes of the shortest counterexample; the caller frees it */
  uint32_t path_length;
};

/* Starts from the cluster's state, which it does not change. The cluster must not be sparse. */
struct walk_result state_walk_run(const struct cluster *cluster, const struct state_walk *walk);

/* Called after each event of a path. `legal` is false if it was disabled or rejected. */
typedef void walk_listener(void *context, uint32_t event, bool legal);

/* Replays one path of event indexes. Returns WALK_DEEP at its end, or WALK_BROKEN with *broken set.
 * `on_event` is not called for the violating event. */
enum walk_end state_walk_follow(const struct cluster *cluster, const struct state_walk *walk,
                                const uint32_t *path, uint32_t path_length, walk_listener *on_event,
                                const char **broken);

#endif
