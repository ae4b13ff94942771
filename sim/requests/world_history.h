#ifndef SIM_REQUESTS_WORLD_HISTORY_H
#define SIM_REQUESTS_WORLD_HISTORY_H
/* Takes changes back, for the shell, the page, the library and the server.
 *
 * A history has checkpoints, which are copies of the world, and a log of everything that was done
 * to the world from outside.  Going back restores a checkpoint and replays the log from there.  No
 * command or ClusAPI call runs again, so handles, files and waiting commands are not involved.
 *
 * The owner counts its own entries, such as lines or calls, and marks the state before each one
 * with that position.  world_restore() and world_go_back() end the history. */
#include "sim/requests/world.h"

/* State that belongs to a world but is kept outside it, such as what a lab's checks have seen. */
struct world_companion {
  void *context;
  size_t size; /* of the state that is kept with each checkpoint */
  void (*remember)(void *context, void *state);
  void (*recall)(void *context, const void *state);
  void (*on_note)(void *context, const char *note); /* repeats a world_history_note() */
};

enum { WORLD_CHECKPOINTS_MAX = 8 };

/* Starts a new history, and marks the present as `position`.  It keeps at most `checkpoints` copies
 * of the world.  With only one, it reaches back no further than the last mark, and its log stays
 * short.  `companion` may be NULL.  Returns false, and leaves no history, if memory runs out. */
bool world_history_begin(struct world *world, size_t position, unsigned checkpoints,
                         const struct world_companion *companion);

/* When its log has more changes than this, or memory runs out, the history gives up its beginning
 * and goes on with one checkpoint. */
void world_history_limit(struct world *world, size_t changes);

/* An amount of history. */
struct history_span {
  size_t marks;
  uint64_t bytes; /* of the log, and those of world_history_count_bytes() */
};

/* Keeps the history within about `limit`: when it has reached one of the two amounts, it forgets
 * its older half.  Call this after each world_history_mark().  Returns the earliest position that
 * is left, or WORLD_NO_POSITION if nothing was forgotten now. */
size_t world_history_keep_within(struct world *world, struct history_span limit);

/* Counts memory that the owner keeps for the last mark, and frees when that is forgotten. */
void world_history_count_bytes(struct world *world, size_t size);

void world_history_end(struct world *world);
bool world_has_history(const struct world *world);

/* Marks the present as `position`, in place of any marks from that position on, and takes a
 * checkpoint if one is due.  Call it between instants.  Returns false if there is no history, or if
 * memory has run out. */
bool world_history_mark(struct world *world, size_t position);

#define WORLD_NO_POSITION SIZE_MAX

/* Returns to the last mark at or before `position`, drops all that followed it, and returns its
 * position.  This costs nothing if the world has not changed since.  Watchers hear the replayed
 * steps again, and the database follows with the next commit.  Returns WORLD_NO_POSITION if there
 * is no such mark, or if memory runs out; in the second case the world may be in an earlier state,
 * and the history has ended. */
size_t world_history_go_back(struct world *world, size_t position);

/* A world is unwatched from the opening of an existing database until the first ClusAPI call, or
 * the first line that is no check.  A check of its history would hold without evidence. */
void world_history_set_unwatched(struct world *world, bool is_unwatched);
bool world_history_is_unwatched(const struct world *world);

/* Call these around each line of the scenario language.  The history remembers where lines end. */
void world_history_begin_line(struct world *world);
void world_history_end_line(struct world *world);

/* Call this whenever a line begins to work on one of its objects. */
void world_history_begin_object(struct world *world);

/* Where in the scenario language a change is made.  Both numbers are 0 outside a line. */
struct line_place {
  uint64_t line;
  uint64_t object; /* how many objects the line has begun with */
};

/* The place that is running.  It is also valid during world_history_repeat(). */
struct line_place world_history_place(const struct world *world);

/* Call these around a wait in which other clients or threads act, because their requests are no
 * part of the line.  The second function takes the result of the first. */
struct line_place world_history_pause_line(struct world *world);
void world_history_resume_line(struct world *world, struct line_place place);

/* True while world_history_go_back() replays.  A watcher that counts something outside the world
 * and its companion has seen these steps before. */
bool world_history_replays(const struct world *world);

/* Whether the history leads from its beginning to the present.  The next two functions need that.
 */
bool world_history_is_whole(const struct world *world);

/* Returns a new world in the state in which the history began, or NULL if memory runs out.  It may
 * keep no event log and no notifications. */
struct world *world_history_beginning(const struct world *world);

/* Brings that world to the present, so that its watchers hear every step.  `world` is not changed.
 * Returns false if memory runs out. */
bool world_history_repeat(const struct world *world, struct world *past);

/* Logs something that the companion was told.  Does nothing if there is no companion. */
void world_history_note(struct world *world, const char *note);

/* Removes the note that directly follows a mark.  The companion forgets it with the next
 * world_history_go_back(), and no mark can be made until then. */
void world_history_erase_note(struct world *world, size_t position);

#endif
