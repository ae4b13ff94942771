#ifndef SIM_TESTING_HTTP_HTTP_TRANSLATION_H
#define SIM_TESTING_HTTP_HTTP_TRANSLATION_H
/* Turns an HTTP request into a request of the server, and its answer into JSON. */
#include "sim/testing/http/http_request.h"
#include "sim/testing/server/server.h"

/* The receiver gets the answer, at once or after a wait.  Not for the routes that http_listener.c
 * answers itself: the page, health, state, events and journal. */
void http_ask_server(struct server *server, struct server_client *client,
                     const struct http_request *request, struct server_receiver *receiver);

/* Appends the members of the answer to an open object, and returns the HTTP status. */
unsigned http_answer_json(const struct http_request *request, const struct remote_answer *answer,
                          struct text *json);

#endif
