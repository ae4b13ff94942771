#include "sim/testing/http/journal_buffer.h"
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

static struct journal_buffer buffer;

/* Each entry is its number, with blanks up to `size`. */
static void add_entries(struct journal_line line, uint64_t count, int size) {
  struct text json = {0};
  for (uint64_t i = 0; i < count; i++, line.number++) {
    text_clear(&json);
    text_format(&json, "%-*d", size, (int)line.number);
    line.json = text_get(&json);
    if (!journal_buffer_add(&buffer, &line))
      cr_assert_fail("out of memory");
    line.replaces_cluster = false;
  }
  text_free(&json);
}

static void expect_start(uint64_t from, const char *start) {
  struct text json = {0};
  journal_buffer_json(&buffer, from, &json);
  cr_expect(strncmp(text_get(&json), start, strlen(start)) == 0, "%.60s", text_get(&json));
  text_free(&json);
}

Test(journal_buffer, it_says_how_many_of_the_wanted_entries_are_lost) {
  add_entries((struct journal_line){.number = 0}, SERVER_KEPT_ENTRIES, 1);
  expect_start(0, "\"lost\":0,\"entries\":[0,1,");
  add_entries((struct journal_line){.number = SERVER_KEPT_ENTRIES}, 50000, 1);
  expect_start(0, "\"lost\":50000,\"entries\":[50000,50001,");
  expect_start(49999, "\"lost\":1,\"entries\":[50000,");
  expect_start(149998, "\"lost\":0,\"entries\":[149998,149999]");
  expect_start(UINT64_MAX, "\"lost\":0,\"entries\":[]");
  add_entries((struct journal_line){.number = 150000, .replaces_cluster = true}, 2, 1);
  expect_start(0, "\"lost\":0,\"entries\":[150000,150001]");
  journal_buffer_free(&buffer);
}

Test(journal_buffer, large_entries_count_by_their_size) {
  add_entries((struct journal_line){.number = 0}, 6, JOURNAL_BUFFER_BYTES / 4);
  expect_start(0, "\"lost\":2,\"entries\":[2 ");
  journal_buffer_free(&buffer);
}

Test(journal_buffer, a_lab_loses_nothing) {
  add_entries((struct journal_line){.is_of_lab = true}, SERVER_KEPT_ENTRIES + 1, 1);
  expect_start(0, "\"lost\":0,\"entries\":[0,1,");
  journal_buffer_free(&buffer);
}
