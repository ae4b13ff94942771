#ifndef SIM_TESTING_SERVER_JOURNAL_REPLAY_H
#define SIM_TESTING_SERVER_JOURNAL_REPLAY_H
/* Runs a server's journal again, a line at a time.  Reading it needs jansson. */
#include "sim/scenario/language/scenario_file.h"
#include "sim/testing/server/server.h"

struct journal_replay {
  const char *database; /* a copy of the database that the server began with, or NULL */
  const struct cluster_limits *limits; /* the server's; NULL: those of Windows */
  struct server *server;               /* NULL before the first line */
  bool ended;                          /* the journal's last entry was read */
  uint64_t recorded_digest;            /* of that entry */
  char version[32];                    /* of the program that wrote the journal */
  char rules[RELEASE_NAME_SIZE];       /* the release whose rules that program used */
  bool by_times; /* that was another version or build, so steps and digests cannot be compared */
  /* Optional, and only used with `by_times`; as in struct server_options. */
  void (*on_invalid_line)(void *context, const char *line, const char *error);
  void *context;
  char error[640];
};

/* Returns false and sets `error` if the line cannot be used. */
bool journal_replay_line(struct journal_replay *replay, const char *line, size_t size);
void journal_replay_free(struct journal_replay *replay);

#endif
