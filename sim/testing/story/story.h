#ifndef SIM_TESTING_STORY_STORY_H
#define SIM_TESTING_STORY_STORY_H
/* What the narrator knows while it watches a world.  The sentences are those of the lab page
 * (sim/training/dashboard); the files here select them and put them in order.
 *
 * A moment is all that happens at one time within one command.  Its events are told at once, and
 * its states when it is over, so that states which last no time are not told.
 *
 * A chapter lasts from one printed command to the next.  However large the cluster and however long
 * the time, a chapter follows only a few roles and has a limited length.  The rest is counted. */
#include "sim/testing/story/story_lines.h"
#include "sim/testing/story/vm_tracks.h"
#include "sim/text/string_list.h"
#include "sim/training/dashboard/event_list.h"

enum { STORY_ROLES_FOLLOWED = 10, STORY_CHAPTER_LINES = 200 };

/* Of a node, the cluster or the storage pool. */
struct story_status {
  struct text now, told;
  const char *term; /* explains `now`, or NULL */
  bool is_bad;
};

struct held_line;
struct story_brief;
struct story_event_kind;

struct story {
  const struct world *world;
  struct story_lines lines;
  uint64_t time;                      /* of the present moment */
  bool is_told_whole;                 /* chapters have no limit */
  bool is_of_trial;                   /* of a study */
  struct story_brief *brief;          /* if not NULL, it gets the warnings, and nothing is told */
  uint64_t chapter_start;             /* the number of lines before the chapter */
  bool is_cut_short;                  /* the chapter has reached its limit */
  struct string_list followed;        /* the names of the chapter's roles */
  struct string_list meanings;        /* those that were told; each is told once */
  struct text last_event, last_cause; /* of the moment */
  bool core_is_down;                  /* the reader was told of a problem of a core group */
  struct story_event_kind *kinds;
  size_t kind_count;
  struct vm_tracks tracks;
  struct story_status quorum, pool, nodes[NODES_MAX];
  char node_names[NODES_MAX][NAME_BYTES_MAX]; /* the chart is drawn when the world is gone */
  void (*before_line)(void *context);         /* called before anything is told */
  void *context;
  /* The line of a call has its result, so what the call causes is held until it has returned. */
  bool expects_change; /* the next step begins a chapter, and sets the following two */
  bool holds_lines;
  uint64_t change_time;
  struct held_line *held;
  size_t held_count;
};

/* --- story.c --- */

void story_free(struct story *story);

/* Forgets the states of the nodes, the quorum and the pool, and that they were told. */
void story_forget_states(struct story *story);

/* Prints `text` at the time of the moment, and frees it. */
void story_tell(struct story *story, enum story_sign sign, struct text *text);

/* Prints the lines that were held. */
void story_tell_held(struct story *story);

/* Prints the sentence below the last line, unless it is NULL or was told before. */
void story_explain_once(struct story *story, const char *meaning);

/* Whether the chapter tells about this role or VM.  It follows the first ones that it meets. */
bool story_follows(struct story *story, const char *name);

void story_end_moment(struct story *story);
void story_end_chapter(struct story *story);

/* --- story_events.c --- */

void story_take_event(struct story *story, const struct shown_event *event);

/* Tells how many events were left out: those of the chapter, or only those that came in the same
 * moment as one that was told. */
void story_tell_left_out(struct story *story, bool of_chapter);

void story_free_events(struct story *story);

/* --- story_states.c --- */

/* Reads the states of the nodes, the quorum and the pool.  Call it when an instant is complete. */
void story_look_at_cluster(struct story *story);

/* Tells the states that differ from those that were last told. */
void story_tell_states(struct story *story);

/* Prints what is wrong with the nodes, the quorum and the pool, if anything is. */
void story_print_problems(struct story *story, const char *heading);

#endif
