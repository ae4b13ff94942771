#ifndef SIM_TESTING_HTTP_EVENT_STREAM_H
#define SIM_TESTING_HTTP_EVENT_STREAM_H
/* The cluster's notifications as server-sent events.  A reader is only a position, so a slow one
 * costs nothing and delays nobody. */
#include "sim/testing/server/server.h"

struct event_stream {
  uint64_t generation; /* of the cluster that `next` counts in */
  uint64_t next;    /* the number of notifications that were passed, which is the last event's id */
  uint64_t sent_at; /* when the reader last got something, in milliseconds of the caller's clock */
};

/* With `since` NULL, the stream begins with the next notification. */
struct event_stream event_stream_begin(struct server *server, const uint64_t *since);
bool event_stream_has_more(const struct event_stream *stream, struct server *server);

/* Appends events until the text has about `size` bytes, or there are no more. */
void event_stream_read(struct event_stream *stream, struct server *server, size_t size,
                       struct text *text);

/* Proxies and clients end a connection that stays silent, so an idle stream sends comments.  Call
 * this with all text that is about to be sent: it appends a comment if there is none and one is
 * due. */
void event_stream_keep_alive(struct event_stream *stream, uint64_t now, struct text *text);

/* The milliseconds until a comment is due. */
uint64_t event_stream_idle_delay(const struct event_stream *stream, uint64_t now);

#endif
