#ifndef SIM_WHATIF_GUESS_H
#define SIM_WHATIF_GUESS_H
/* What nobody knows of a cluster is guessed.  The same study with half and with double of each
 * guess tells whether its answer depends on it. */
#include <stdbool.h>
#include <stddef.h>

struct study;
struct world;

enum guess_kind { GUESS_NONE, GUESS_DIRTY_MEMORY, GUESS_REPAIR, GUESS_BOOT, GUESS_KINDS };

struct guess {
  enum guess_kind kind;
  unsigned percent; /* of what the study says */
};

enum { GUESS_HALF = 50, GUESS_DOUBLE = 200 };

/* The identifier in result files and shards.  It must not change between versions. */
const char *guess_name(enum guess_kind kind);

/* The wording in printed text and in the report: "host repair time". */
const char *guess_label(enum guess_kind kind);

/* The study with two arms a guess for each of its own, which is to be freed like any other, and
 * before this one.  Where it guesses nothing there is no arm.  False when memory is short. */
bool guess_make_study(const struct study *study, struct study *guesses);

/* Where the arm with this guess stands in such a study; its arm_count: nowhere. */
size_t guess_find_arm(const struct study *guesses, struct guess guess, size_t arm);

/* A guess about what stands in the world. */
void guess_change_world(struct guess guess, struct world *world);

/* One about what a command says: a text for free(), which is the line itself where it says nothing
 * of it.  NULL when memory is short. */
char *guess_change_line(struct guess guess, const char *line);

#endif
