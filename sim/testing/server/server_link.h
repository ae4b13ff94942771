#ifndef SIM_TESTING_SERVER_SERVER_LINK_H
#define SIM_TESTING_SERVER_SERVER_LINK_H
/* One connection of a client: turns the bytes that arrive into requests, and answers into frames.
 */
#include "sim/testing/server/server.h"

struct server_link {
  /* Set by the owner */
  struct server *server;
  const char *token; /* that the greeting must carry; NULL: none */
  void *context;
  void (*send)(void *context, const struct text *frame); /* must not call the server */
  /* Zero at first */
  struct server_client *client; /* NULL before the greeting */
  struct server_receiver receiver;
  struct text received, answer;
  bool awaits_reply; /* to FRAME_PROGRESS; until it comes, the line's answer is kept in `answer` */
};

/* Returns false if the connection must be closed. */
bool server_link_receive(struct server_link *link, const void *bytes, size_t size);
void server_link_close(struct server_link *link);

/* Compares in a time that does not depend on how much of the token is right. */
bool server_token_matches(const char *token, const char *given);

#endif
