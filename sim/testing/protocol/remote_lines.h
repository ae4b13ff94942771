#ifndef SIM_TESTING_PROTOCOL_REMOTE_LINES_H
#define SIM_TESTING_PROTOCOL_REMOTE_LINES_H
/* Commands and scenarios for the cluster that a server runs.  Free each answer with
 * remote_answer_free(). */
#include "model/state/object_name.h"
#include "sim/scenario/language/scenario_file.h"
#include "sim/testing/protocol/remote_answer.h"

struct lab;

/* Sends any request but a greeting or a call, and writes the files that the answer brings. */
void remote_request(enum remote_request kind, uint32_t flags, const char *text,
                    struct remote_answer *answer);

/* The same, and calls `watcher` back while a line waits, unless it is NULL. */
void remote_request_watched(enum remote_request kind, uint32_t flags, const char *text,
                            const struct line_watcher *watcher, struct remote_answer *answer);

/* Adds one use to the server's record of what is not modelled. */
void remote_add_gap(const char *kind, const char *name);
void remote_add_gaps(const char *lines); /* of gap_record.h */

/* Replaces the cluster for all clients.  An error names the line of the file. */
void remote_load_file(const char *path, struct remote_answer *answer);

/* Starts a lab for all clients.  The output is its tasks.  An error names the line of the file. */
void remote_start_lab(const struct lab *lab, struct remote_answer *answer);

struct remote_standing {
  char name[NAME_BYTES_MAX]; /* of the lab */
  size_t met, count;         /* of its checks */
  bool solved;
  char score[128]; /* see lab_score_print() */
};

/* Returns false if the server runs no lab, or does not answer. */
bool remote_lab_standing(struct remote_standing *standing);

/* The text of a scenario with its includes resolved, so that a server needs to open no file. */
void remote_scenario_text(const struct scenario_file *file, struct text *text);

/* Puts the file and line of the failed command before the error of a load. */
void remote_locate_error(const char *path, const struct scenario_file *file,
                         struct remote_answer *answer);

#endif
