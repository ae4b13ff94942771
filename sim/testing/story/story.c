#include "sim/testing/story/story.h"
#include "sim/text/growing_array.h"
#include <string.h>

struct held_line {
  uint64_t time;
  enum story_sign sign;
  struct text text;
};

static void free_story_status(struct story_status *status) {
  text_free(&status->now);
  text_free(&status->told);
}

void story_forget_states(struct story *story) {
  free_story_status(&story->quorum);
  free_story_status(&story->pool);
  for (size_t i = 0; i < NODES_MAX; i++)
    free_story_status(&story->nodes[i]);
}

void story_free(struct story *story) {
  string_list_free(&story->followed);
  string_list_free(&story->meanings);
  story_free_events(story);
  vm_tracks_free(&story->tracks);
  story_forget_states(story);
}

void story_tell(struct story *story, enum story_sign sign, struct text *text) {
  struct held_line *grown = story->holds_lines
                                ? array_with_one_more(story->held, story->held_count, sizeof *grown)
                                : NULL;
  if (grown != NULL) {
    story->held = grown;
    grown[story->held_count++] = (struct held_line){story->time, sign, *text};
    *text = (struct text){0};
    return;
  }
  story->before_line(story->context);
  story_line(&story->lines, story->time, sign, text);
}

void story_tell_held(struct story *story) {
  for (size_t i = 0; i < story->held_count; i++)
    story_line(&story->lines, story->held[i].time, story->held[i].sign, &story->held[i].text);
  free(story->held);
  story->held = NULL;
  story->held_count = 0;
}

void story_explain_once(struct story *story, const char *meaning) {
  struct text text = {0};
  if (meaning == NULL)
    return;
  for (const char *one = NULL; (one = string_list_next(&story->meanings, one)) != NULL;)
    if (strcmp(one, meaning) == 0)
      return;
  string_list_add(&story->meanings, meaning);
  text_add(&text, meaning);
  story_tell(story, STORY_DETAIL, &text);
}

bool story_follows(struct story *story, const char *name) {
  size_t count = 0;
  for (const char *one = NULL; (one = string_list_next(&story->followed, one)) != NULL; count++)
    if (strcmp(one, name) == 0)
      return true;
  if (count < STORY_ROLES_FOLLOWED)
    string_list_add(&story->followed, name);
  story->lines.failed |= story->followed.items.failed;
  return count < STORY_ROLES_FOLLOWED;
}

void story_end_moment(struct story *story) {
  story_tell_left_out(story, false);
  story_tell_states(story);
  if (story->is_told_whole || story->is_cut_short ||
      story->lines.count + story->held_count - story->chapter_start < STORY_CHAPTER_LINES)
    return;
  struct text text = {0};
  text_format(&text, "... Further events are only counted until the next command%s.",
              story->is_of_trial     ? " or day"
              : story->lines.is_live ? " that changes something"
                                     : "; --show prints all");
  story_tell(story, STORY_PLAIN, &text);
  story->is_cut_short = true;
}

void story_end_chapter(struct story *story) {
  story_tell_left_out(story, true);
  string_list_free(&story->followed);
  story->is_cut_short = false;
  story->chapter_start = story->lines.count;
}
