#include "sim/testing/http/event_stream.h"
#include <criterion/criterion.h>

Test(event_stream, a_comment_follows_15_seconds_of_silence) {
  static const struct {
    uint64_t now;
    const char *ready, *sent;
    uint64_t delay;
  } rows[] = {
      {1000, "event", "event", 15000},  {15999, "", "", 1},    {16000, "", ": idle\n\n", 15000},
      {20000, "event", "event", 15000}, {31000, "", "", 4000}, {99000, "event", "event", 15000}};
  struct event_stream stream = {0};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct text text = {0};
    text_add(&text, rows[i].ready);
    event_stream_keep_alive(&stream, rows[i].now, &text);
    cr_expect_str_eq(text_get(&text), rows[i].sent, "row %zu", i);
    cr_expect_eq(event_stream_idle_delay(&stream, rows[i].now), rows[i].delay, "row %zu", i);
    text_free(&text);
  }
}
