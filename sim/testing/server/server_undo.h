#ifndef SIM_TESTING_SERVER_SERVER_UNDO_H
#define SIM_TESTING_SERVER_SERVER_UNDO_H
/* The server's use of its world's history, whose positions are the numbers of journal entries.
 * These functions stop the server if memory runs out. */
#include "sim/testing/server/server_state.h"

/* Makes the present the earliest state that `undo` returns to. */
void server_begin_undo(struct server *server);

/* Call this before anything that may become the entry with this number.  At its limit, the server
 * forgets the older half of its history here. */
void server_mark(struct server *server, uint64_t entry);

/* Adds the entry to the history, unless nothing will need it. */
void server_remember(struct server *server, const struct journal_entry *entry);

/* Refuses a command that needs forgotten entries.  `advice` is appended to the reason. */
void server_refuse_forgotten(const char *command, const char *advice, struct remote_answer *answer);

/* Returns the world, and what a lab's checks have seen, to that mark. */
void server_go_back(struct server *server, uint64_t entry);

/* Returns the last entry that `undo` can take back, or NULL if there is none. */
const struct journal_entry *server_last_change(const struct server *server);

/* Returns to the moment before that entry, which becomes an ENTRY_UNDONE.  No line may wait. */
void server_take_back(struct server *server);

#endif
