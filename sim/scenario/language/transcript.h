#ifndef SIM_SCENARIO_LANGUAGE_TRANSCRIPT_H
#define SIM_SCENARIO_LANGUAGE_TRANSCRIPT_H
/* The lines of a session with what they printed. */
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct transcript_line {
  char *command, *output;
  bool with_previous; /* undone together with the line before */
  uint64_t began;     /* simulated time; set by the owner after transcript_add() */
};

struct transcript {
  struct transcript_line *lines;
  size_t count, room;
};

/* Adds copies; false when memory is short, and then nothing was added. */
bool transcript_add(struct transcript *transcript, const char *command, const char *output,
                    bool with_previous);

/* The first `count` lines of another transcript, into an empty one. */
bool transcript_copy(struct transcript *to, const struct transcript *from, size_t count);

/* Drops all lines after the first `count`. */
void transcript_shorten(struct transcript *transcript, size_t count);

/* How many lines are left without the last one somebody typed and what belongs to it; all of them
 * where nothing was typed. */
size_t transcript_without_last(const struct transcript *transcript);

/* Appends a line of a scenario, with what it printed. */
struct text;
void transcript_write_line(const char *command, const char *output, struct text *text);

#define TRANSCRIPT_SAVED_BY "# Saved by wsfcsim "

/* Appends all lines as a scenario that names this version. */
void transcript_save(const struct transcript *transcript, struct text *text);

void transcript_free(struct transcript *transcript);

#endif
