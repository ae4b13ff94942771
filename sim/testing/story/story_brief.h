#ifndef SIM_TESTING_STORY_STORY_BRIEF_H
#define SIM_TESTING_STORY_STORY_BRIEF_H
/* The warnings of a story with their causes, reduced to a few lines. */
#include "sim/text/string_list.h"
#include "sim/training/dashboard/event_list.h"

enum { BRIEF_LINES_MAX = 10 };

struct brief_warning {
  uint64_t time;
  uint32_t id;       /* of the log entry */
  const char *rule;  /* it tells the actions without a log entry apart */
  bool is_of_volume; /* a failed disk does not stand for the VMs that fail later */
  unsigned weight;   /* the lightest warning is left out first */
  unsigned nodes;    /* how many logged it */
  struct text object, text, cause;
  uint64_t alike; /* further warnings of the same kind that this one stands for */
};

/* Initialize it with {0}. */
struct story_brief {
  struct brief_warning warnings[BRIEF_LINES_MAX + 1];
  size_t count;
  uint64_t left_out;
  bool is_left_out[LOG_ID_COUNT]; /* a later one of that kind would pass for the first */
};

/* Ignores an event that is only an information. */
void story_brief_add(struct story_brief *brief, uint64_t time, const struct shown_event *event);

/* Appends at most BRIEF_LINES_MAX lines, and frees the brief's texts. */
void story_brief_take_lines(struct story_brief *brief, struct string_list *lines);

#endif
