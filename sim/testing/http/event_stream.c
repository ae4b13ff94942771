#include "sim/testing/http/event_stream.h"
#include "sim/requests/world.h"
#include "sim/text/json_writer.h"
#include <inttypes.h>

struct event_stream event_stream_begin(struct server *server, const uint64_t *since) {
  uint64_t first = 0, end = 0;
  world_notice_range(server_world(server), &first, &end);
  return (struct event_stream){.generation = server_generation(server),
                               .next = since != NULL ? *since : end};
}

bool event_stream_has_more(const struct event_stream *stream, struct server *server) {
  uint64_t first = 0, end = 0;
  world_notice_range(server_world(server), &first, &end);
  return stream->generation != server_generation(server) || stream->next != end;
}

uint64_t event_stream_idle_delay(const struct event_stream *stream, uint64_t now) {
  const uint64_t interval = 15000; /* as the HTML standard advises */
  return now - stream->sent_at < interval ? interval - (now - stream->sent_at) : 0;
}

void event_stream_keep_alive(struct event_stream *stream, uint64_t now, struct text *text) {
  if (text->used == 0 && event_stream_idle_delay(stream, now) == 0)
    text_add(text, ": idle\n\n");
  if (text->used > 0)
    stream->sent_at = now;
}

static void add_notification(const struct world *world, const struct world_notice *notice,
                             struct text *text) {
  const struct notification *notification = &notice->notification;
  const char *change = notification_v2_name(notification->id);
  char name[NAME_BYTES_MAX];
  struct text json = {0};
  json_begin_object(&json, NULL);
  json_put_seconds(&json, "time", notice->at);
  json_put_string(&json, "change",
                  change[0] != '\0' ? change : notification_v1_name(notification->id));
  json_put_string(&json, "name",
                  notification_object_name(world_cluster(world), notification, name));
  json_put_number(&json, "value", notification->value);
  json_end_object(&json);
  text_format(text, "id: %" PRIu64 "\nevent: notification\ndata: %s\n\n", notice->number + 1,
              text_get(&json));
  text->failed = text->failed || json.failed;
  text_free(&json);
}

static void add_marker(const struct event_stream *stream, const char *event, struct text *text) {
  text_format(text, "id: %" PRIu64 "\nevent: %s\ndata: {}\n\n", stream->next, event);
}

void event_stream_read(struct event_stream *stream, struct server *server, size_t size,
                       struct text *text) {
  const struct world *world = server_world(server);
  uint64_t first = 0, end = 0;
  world_notice_range(world, &first, &end);
  if (stream->generation != server_generation(server) || stream->next > end) {
    stream->generation = server_generation(server);
    stream->next = server_first_own_notice(server);
    add_marker(stream, "replaced", text);
  }
  if (stream->next < first) {
    stream->next = first;
    add_marker(stream, "lost", text);
  }
  for (; stream->next < end && text->used < size && !text->failed; stream->next++) {
    struct world_notice notice = world_notice(world, stream->next);
    if (world_notice_reaches(&notice, CLUSTER_NONE))
      add_notification(world, &notice, text);
  }
}
