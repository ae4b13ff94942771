#include "tools/command/run/explain/story_brief.h"
#include "tools/command/run/explain/story_lines.h"
#include <inttypes.h>
#include <string.h>

static bool are_of_one_kind(const struct brief_warning *a, const struct brief_warning *b) {
  return a->id == b->id && (a->id != LOG_ID_COUNT || a->rule == b->rule);
}

static size_t count_brief_lines(const struct story_brief *brief) {
  size_t lines = brief->left_out > 0;
  for (size_t i = 0; i < brief->count; i++)
    lines += brief->warnings[i].cause.used > 0 ? 2 : 1;
  return lines;
}

/* Removes a warning, and adds it and those that it stands for to `count`. */
static void fold_warning(struct story_brief *brief, size_t index, uint64_t *count) {
  struct brief_warning *warning = &brief->warnings[index];
  *count += 1 + warning->alike;
  text_free(&warning->object);
  text_free(&warning->text);
  text_free(&warning->cause);
  memmove(warning, warning + 1, (--brief->count - index) * sizeof *warning);
}

/* A repeat goes first, and then a warning without a cause.  The first warnings say how the trouble
 * began and the last ones how it ended, so otherwise the one in the middle goes. */
static void shorten_brief(struct story_brief *brief) {
  size_t least = brief->count / 2;
  for (size_t i = brief->count; i-- > 1;) {
    for (size_t earlier = 0; earlier < i; earlier++)
      if (are_of_one_kind(&brief->warnings[earlier], &brief->warnings[i])) {
        fold_warning(brief, i, &brief->warnings[earlier].alike);
        return;
      }
    if (brief->warnings[i].cause.used == 0 && i + 1 < brief->count)
      least = i;
  }
  fold_warning(brief, least, &brief->left_out);
}

void story_brief_add(struct story_brief *brief, uint64_t time, const struct shown_event *event) {
  struct brief_warning added = {.time = time,
                                .id = event->entry != NULL ? event->entry->id : LOG_ID_COUNT,
                                .rule = event->rule};
  const char *object = event->object_kind != NULL ? event->object_name : "";
  if (event->level == LOG_INFORMATION)
    return;
  for (struct brief_warning *other = brief->warnings; other < brief->warnings + brief->count;
       other++)
    if (are_of_one_kind(other, &added) &&
        (other->time == time || strcmp(text_get(&other->object), object) == 0)) {
      other->alike++;
      return;
    }
  text_add(&added.object, object);
  text_add(&added.text, event->text);
  text_add(&added.cause, event->cause);
  brief->warnings[brief->count++] = added;
  while (count_brief_lines(brief) > BRIEF_LINES_MAX)
    shorten_brief(brief);
}

static void take_brief_line(struct string_list *lines, struct text *line) {
  string_list_add(lines, text_get(line));
  lines->items.failed |= line->failed;
  text_free(line);
}

void story_brief_take_lines(struct story_brief *brief, struct string_list *lines) {
  struct text line = {0};
  for (uint64_t taken = 0; brief->count > 0; fold_warning(brief, 0, &taken)) {
    const struct brief_warning *warning = &brief->warnings[0];
    lines->items.failed |= warning->text.failed || warning->cause.failed;
    if (warning->time >= STORY_DAY)
      text_format(&line, "%" PRIu64 " d ", warning->time / STORY_DAY);
    story_add_clock(&line, warning->time, false);
    int margin = (int)line.used;
    text_format(&line, "  %s", text_get(&warning->text));
    if (warning->alike > 0)
      text_format(&line, " (%" PRIu64 " more like this)", warning->alike);
    take_brief_line(lines, &line);
    if (warning->cause.used == 0)
      continue;
    text_format(&line, "%*s  Why: %s", margin, "", text_get(&warning->cause));
    take_brief_line(lines, &line);
  }
  if (brief->left_out == 0)
    return;
  text_format(&line, "Warnings that are left out: %" PRIu64 ". --replay 0 tells the whole story.",
              brief->left_out);
  take_brief_line(lines, &line);
}
