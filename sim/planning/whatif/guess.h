#ifndef SIM_PLANNING_WHATIF_GUESS_H
#define SIM_PLANNING_WHATIF_GUESS_H
/* Sensitivity analysis.  A "guess" is an assumed input, scaled to half or double its value to
 * see whether the result depends on it. */
#include <stdbool.h>
#include <stddef.h>

struct study;
struct world;

enum guess_kind {
  GUESS_NONE,
  GUESS_DIRTY_MEMORY,
  GUESS_REPAIR,
  GUESS_BOOT,
  GUESS_FAILURE_RATE,
  GUESS_SECOND_YEAR, /* not an assumption: the trial lasts twice, and its second half counts */
  GUESS_KINDS
};

/* Which kinds a sensitivity study has.  Shards record the number, so that those of earlier versions
 * can still be merged. */
enum guess_set { GUESS_SET_NONE, GUESS_SET_UP_TO_BOOT, GUESS_SET_ALL };

struct guess {
  enum guess_kind kind;
  unsigned percent; /* of the study's value */
};

enum { GUESS_HALF = 50, GUESS_DOUBLE = 200 };

#define GUESS_OF_SECOND_YEAR ((struct guess){GUESS_SECOND_YEAR, 100})

/* The identifier in result files and shards.  It must not change between versions. */
const char *guess_name(enum guess_kind kind);

/* The wording in printed text and in the report: "host repair time", or "duration of the fault
 * 'network LAN down'". */
struct guess_label {
  char text[160];
  bool is_own; /* it names faults that the user has written, and no assumption */
};

struct guess_label guess_label(const struct study *study, enum guess_kind kind);

/* Builds the sensitivity study, with two arms per assumption for each original arm.  Free it
 * before `study`, whose data it shares.  Returns false if memory runs out. */
bool guess_make_study(const struct study *study, enum guess_set set, struct study *guesses);

/* Returns the index of this variant of `arm`, or arm_count if there is none. */
size_t guess_find_arm(const struct study *guesses, struct guess guess, size_t arm);

/* Scales an assumption that is stored in the world: boot time or memory write rate. */
void guess_change_world(struct guess guess, struct world *world);

/* Returns a copy of the command with its repair time or failure rate scaled, if the guess applies.
 * The caller frees it.  Returns NULL if memory runs out. */
char *guess_change_line(struct guess guess, const char *line);

#endif
