#include "sim/testing/explore/state_walk.h"
#include "model/invariant.h"
#include "sim/testing/explore/caught_assertion.h"
#include "sim/testing/explore/packed_states.h"
#include "sim/testing/explore/state_identity.h"
#include "sim/testing/explore/transition_rules.h"
#include "sim/testing/explore/visited_set.h"
#include "sim/text/growing_array.h"
#include <stdlib.h>
#include <string.h>

enum {
  TWICE_EVERY = 7,     /* transitions; every event in turn */
  TWICE_IN_STATE = 64, /* at most, because each of them copies and compares the whole cluster */
  ASKED_EVERY = 1024   /* states */
};

/* The state and event through which a state was first reached. */
struct origin {
  uint32_t from, event;
};

/* One transition: the states before and after it, and room for comparisons. */
struct transition {
  struct cluster *from, *to, *scratch;
  size_t size;
  bool changed;  /* `to` is not what `from` is */
  bool finished; /* the instant is over: every invariant holds, not only those of steps */
  const char *broken;
};

struct course {
  const struct state_walk *walk;
  struct walk_result result;
  struct visited_set visited;
  struct packed_states now, next;
  struct transition transition;
  struct origin *origins; /* a state each, in the order they were found */
  uint64_t at;            /* the state at hand */
  uint32_t event;         /* tried in it */
};

/* --- a transition --- */

static struct cluster *copy_of(const struct cluster *cluster) {
  struct cluster *copy = malloc(cluster->size);
  if (copy != NULL)
    memcpy(copy, cluster, cluster->size);
  return copy;
}

static bool transition_open(struct transition *transition, const struct cluster *cluster) {
  assert(!cluster->sparse);
  *transition = (struct transition){.from = copy_of(cluster),
                                    .to = copy_of(cluster),
                                    .scratch = copy_of(cluster),
                                    .size = state_identity_size(cluster)};
  return transition->from != NULL && transition->to != NULL && transition->scratch != NULL;
}

static void transition_close(struct transition *transition) {
  free(transition->from);
  free(transition->to);
  free(transition->scratch);
}

static bool is_same(const struct transition *transition, const struct cluster *a,
                    const struct cluster *b) {
  return memcmp(a, b, transition->size) == 0;
}

static bool try_event(struct transition *transition, const struct event *event,
                      struct effects *effects, instant_watcher *watcher, void *context) {
  if (transition->changed)
    memcpy(transition->to, transition->from, transition->size);
  transition->changed = true;
  transition->finished = false;
  bool legal = instant_run(transition->to, event, effects, watcher, context);
  transition->finished = true;
  transition->changed = legal;
  if (legal)
    transition->broken = transition_rules_broken(transition->from, transition->to, event);
  return legal;
}

static void compare_refused(struct transition *transition) {
  if (!is_same(transition, transition->to, transition->from))
    transition->broken = "an event that is refused changes nothing";
}

/* Checks determinism: repeating the event must give the same state and effects. */
static void try_again(struct transition *transition, const struct event *event,
                      const struct effects *effects, bool legal) {
  struct effects same;
  memcpy(transition->scratch, transition->from, transition->size);
  transition->finished = false;
  bool again = instant_run(transition->scratch, event, &same, NULL, NULL);
  transition->finished = true;
  if (legal != again || !is_same(transition, transition->to, transition->scratch) ||
      effects->status != same.status || effects->change_count != same.change_count)
    transition->broken = "the same event in the same state has the same effects";
}

/* Describes the violation. A failed invariant can be named only if the instant was complete. */
static const char *what_broke(const struct transition *transition) {
  if (transition->broken != NULL)
    return transition->broken;
  const char *sentence = transition->finished ? invariant_find_violation(transition->to) : NULL;
  return sentence != NULL ? sentence : "an assertion of the model failed; see the message above";
}

/* --- the walk --- */

static bool fail(struct course *course, enum walk_end end) {
  course->result.end = end;
  return false;
}

static bool remember(struct course *course, uint64_t from, uint32_t event) {
  uint64_t number = course->result.found.states;
  struct origin *grown = array_with_one_more(course->origins, number, sizeof *grown);
  if (grown == NULL)
    return fail(course, WALK_OUT_OF_MEMORY);
  course->origins = grown;
  course->origins[number] = (struct origin){(uint32_t)from, event};
  course->result.found.states++;
  return packed_states_add(&course->next, (const uint64_t *)(const void *)course->transition.to) ||
         fail(course, WALK_OUT_OF_MEMORY);
}

/* Checks and queues the state that a transition reached, if it is new. */
static bool arrive(struct course *course) {
  struct transition *transition = &course->transition;
  state_identity_forget_past(transition->to);
  uint64_t digest = state_identity_digest(transition->to);
  enum visit visit = visited_set_add(&course->visited, digest);
  if (visit != VISIT_NEW)
    return visit == VISIT_AGAIN || fail(course, WALK_OUT_OF_MEMORY);
  invariant_check_all(transition->to, transition->scratch);
  course->result.digest = (course->result.digest ^ digest) * 0x100000001B3u;
  return remember(course, course->at, course->event);
}

/* Tries every event in the current state. */
static bool expand(struct course *course) {
  const struct state_walk *walk = course->walk;
  struct transition *transition = &course->transition;
  struct effects effects;
  uint32_t stride = TWICE_EVERY * (1 + walk->event_count / (TWICE_EVERY * TWICE_IN_STATE));
  transition->changed = true;
  for (course->event = 0; course->event < walk->event_count; course->event++) {
    const struct event *event = &walk->events[course->event];
    if (walk->offers != NULL && !walk->offers(walk->context, transition->from, course->event))
      continue;
    bool legal = try_event(transition, event, &effects, walk->on_effects, walk->context);
    bool in_turn = (course->at + course->event) % stride == 0;
    if (!legal && (in_turn || walk->thorough))
      compare_refused(transition);
    if (in_turn && transition->broken == NULL)
      try_again(transition, event, &effects, legal);
    if (transition->broken != NULL)
      return fail(course, WALK_BROKEN);
    course->result.found.transitions += legal;
    course->result.found.refused += !legal;
    if (legal && !arrive(course))
      return false;
  }
  return true;
}

static bool may_go_on(struct course *course) {
  const struct state_walk *walk = course->walk;
  if (course->result.found.states > walk->states)
    return fail(course, WALK_TOO_MANY);
  return course->at % ASKED_EVERY != 0 || walk->goes_on == NULL ||
         walk->goes_on(walk->context, &course->result.found) || fail(course, WALK_STOPPED);
}

/* Expands all states of the current depth. */
static bool go_deeper(struct course *course) {
  struct packed_states spent = course->now;
  course->now = course->next;
  packed_states_clear(&spent);
  course->next = spent;
  for (uint64_t i = 0; i < course->now.count; i++, course->at++) {
    packed_states_next(&course->now, (uint64_t *)(void *)course->transition.from);
    if (!may_go_on(course) || !expand(course))
      return false;
  }
  course->result.found.depth += course->next.count > 0;
  return true;
}

static void walk_on(void *context) {
  struct course *course = context;
  while (course->next.count > 0 && course->result.found.depth < course->walk->depth)
    if (!go_deeper(course))
      return;
  course->result.end = course->next.count == 0 ? WALK_CLOSED : WALK_DEEP;
}

/* Builds the counterexample: the path to the current state, plus the violating event. */
static bool find_path(struct course *course) {
  struct walk_result *result = &course->result;
  uint32_t length = 1;
  for (uint64_t i = course->at; i != 0; i = course->origins[i].from)
    length++;
  result->path = malloc(length * sizeof *result->path);
  if (result->path == NULL)
    return fail(course, WALK_OUT_OF_MEMORY);
  result->path_length = length;
  result->path[--length] = course->event;
  for (uint64_t i = course->at; i != 0; i = course->origins[i].from)
    result->path[--length] = course->origins[i].event;
  return true;
}

static bool begin(struct course *course, const struct cluster *cluster) {
  if (!transition_open(&course->transition, cluster))
    return fail(course, WALK_OUT_OF_MEMORY);
  state_identity_forget_past(course->transition.to);
  course->now.like = course->next.like = (const uint64_t *)(const void *)cluster;
  course->now.words = course->next.words = course->transition.size / sizeof(uint64_t);
  return visited_set_add(&course->visited, state_identity_digest(course->transition.to)) ==
                 VISIT_NEW
             ? remember(course, 0, 0)
             : fail(course, WALK_OUT_OF_MEMORY);
}

struct walk_result state_walk_run(const struct cluster *cluster, const struct state_walk *walk) {
  struct course course = {.walk = walk};
  assert(walk->states < UINT32_MAX - walk->event_count);
  if (begin(&course, cluster) && !caught_assertion_none(walk_on, &course))
    course.result.end = WALK_BROKEN;
  if (course.result.end == WALK_BROKEN && find_path(&course))
    course.result.broken = what_broke(&course.transition);
  assert(course.transition.to == NULL || /* nothing was created or renamed */
         memcmp((const unsigned char *)course.transition.to + course.transition.size,
                (const unsigned char *)cluster + course.transition.size,
                cluster->size - course.transition.size) == 0);
  transition_close(&course.transition);
  packed_states_free(&course.now);
  packed_states_free(&course.next);
  visited_set_free(&course.visited);
  free(course.origins);
  return course.result;
}

/* --- replaying one path --- */

struct way {
  const struct state_walk *walk;
  const uint32_t *path;
  uint32_t path_length;
  walk_listener *on_event;
  struct transition transition;
};

static void follow_on(void *context) {
  struct way *way = context;
  const struct state_walk *walk = way->walk;
  struct transition *transition = &way->transition;
  struct effects effects;
  for (uint32_t i = 0; i < way->path_length; i++) {
    uint32_t event = way->path[i];
    bool legal =
        (walk->offers == NULL || walk->offers(walk->context, transition->from, event)) &&
        try_event(transition, &walk->events[event], &effects, walk->on_effects, walk->context);
    if (!legal)
      compare_refused(transition);
    if (transition->broken != NULL)
      return;
    if (legal) {
      state_identity_forget_past(transition->to);
      invariant_check_all(transition->to, transition->scratch);
      memcpy(transition->from, transition->to, transition->size);
      transition->changed = false;
    }
    if (way->on_event != NULL)
      way->on_event(walk->context, event, legal);
  }
}

enum walk_end state_walk_follow(const struct cluster *cluster, const struct state_walk *walk,
                                const uint32_t *path, uint32_t path_length, walk_listener *on_event,
                                const char **broken) {
  struct way way = {.walk = walk, .path = path, .path_length = path_length, .on_event = on_event};
  enum walk_end end = WALK_OUT_OF_MEMORY;
  *broken = NULL;
  if (transition_open(&way.transition, cluster)) {
    state_identity_forget_past(way.transition.from);
    way.transition.changed = true;
    if (!caught_assertion_none(follow_on, &way) || way.transition.broken != NULL)
      *broken = what_broke(&way.transition);
    end = *broken != NULL ? WALK_BROKEN : WALK_DEEP;
  }
  transition_close(&way.transition);
  return end;
}
