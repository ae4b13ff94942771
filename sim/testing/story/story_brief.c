#include "sim/testing/story/story_brief.h"
#include "model/state/node_set.h"
#include "sim/testing/story/story_lines.h"
#include <inttypes.h>
#include <string.h>

static bool are_of_one_kind(const struct brief_warning *a, const struct brief_warning *b) {
  return a->id == b->id && a->is_of_volume == b->is_of_volume &&
         (a->id != LOG_ID_COUNT || a->rule == b->rule);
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

/* The reader asks why VMs went down.  Lost quorum and what happened to a VM say that best. */
static unsigned weigh_warning(const struct shown_event *event) {
  const char *kind = event->object_kind != NULL ? event->object_kind : "";
  if (event->cause[0] == '\0')
    return 0;
  if (event->entry != NULL && event->entry->id == LOG_ID_QUORUM_LOST)
    return 4;
  if (strcmp(kind, "vm") == 0 ||
      (strcmp(kind, "role") == 0 &&
       (event->entry == NULL || event_log_subject(event->entry->id) != OBJECT_GROUP)))
    return 3;
  return strcmp(kind, "node") == 0 ? 2 : 1;
}

/* A repeat goes first, and then the lightest warning.  The first warning says how the trouble began
 * and the last ones how it ended, so among equals the earliest after the first goes. */
static void shorten_brief(struct story_brief *brief) {
  size_t least = brief->count - 1;
  for (size_t i = brief->count; i-- > 1;) {
    for (size_t earlier = 0; earlier < i; earlier++)
      if (are_of_one_kind(&brief->warnings[earlier], &brief->warnings[i])) {
        fold_warning(brief, i, &brief->warnings[earlier].alike);
        return;
      }
    if (brief->warnings[i].weight <= brief->warnings[least].weight)
      least = i;
  }
  if (brief->warnings[least].id != LOG_ID_COUNT)
    brief->is_left_out[brief->warnings[least].id] = true;
  fold_warning(brief, least, &brief->left_out);
}

static void word_warning(struct brief_warning *warning, const struct shown_event *event) {
  text_clear(&warning->object);
  text_clear(&warning->text);
  text_clear(&warning->cause);
  text_add(&warning->object, event->object_kind != NULL ? event->object_name : "");
  text_add(&warning->text, event->text);
  text_add(&warning->cause, event->cause);
  warning->nodes = node_set_count(event->nodes);
}

/* Returns the warning that can stand for `added`, or NULL. */
static struct brief_warning *find_alike(struct story_brief *brief,
                                        const struct brief_warning *added, const char *object) {
  for (struct brief_warning *other = brief->warnings; other < brief->warnings + brief->count;
       other++)
    if (are_of_one_kind(other, added) &&
        (other->time == added->time || strcmp(text_get(&other->object), object) == 0))
      return other;
  return NULL;
}

void story_brief_add(struct story_brief *brief, uint64_t time, const struct shown_event *event) {
  struct brief_warning added = {.time = time,
                                .id = event->entry != NULL ? event->entry->id : LOG_ID_COUNT,
                                .rule = event->rule,
                                .is_of_volume = event->object_kind != NULL &&
                                                strcmp(event->object_kind, "volume") == 0,
                                .weight = weigh_warning(event)};
  if (event->level == LOG_INFORMATION)
    return;
  struct brief_warning *alike =
      find_alike(brief, &added, event->object_kind != NULL ? event->object_name : "");
  if (alike != NULL) {
    alike->alike++;
    /* A node that is cut off logs that all others were removed.  The majority's view is told. */
    if (alike->time == time && node_set_count(event->nodes) > alike->nodes)
      word_warning(alike, event);
  } else if (added.id != LOG_ID_COUNT && brief->is_left_out[added.id]) {
    brief->left_out++;
  } else {
    word_warning(&added, event);
    brief->warnings[brief->count++] = added;
  }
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
