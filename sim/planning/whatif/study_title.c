#include "sim/planning/whatif/study_title.h"
#include "sim/planning/whatif/verdict.h"
#include "sim/scenario/language/other_release.h"
#include "sim/scenario/language/transcript.h"
#include "sim/text/characters.h"
#include <string.h>

enum { ARMS_IN_TITLE = 4 };

/* Adds the words of a comment, which ends at `end`, with one space between them. */
static void add_comment_words(const char *at, const char *end, struct text *paragraph) {
  for (at += strspn(at, "# \t\r"); at < end; at += strspn(at, " \t\r")) {
    size_t length = strcspn(at, " \t\r\n");
    text_add(paragraph, paragraph->used > 0 ? " " : "");
    text_add_n(paragraph, at, length);
    at += length;
  }
}

static bool names_writer(const char *line) {
  return utf8_after_prefix(line, SCENARIO_WRITTEN_BY, true) != NULL ||
         utf8_after_prefix(line, TRANSCRIPT_SAVED_BY, true) != NULL;
}

void study_title_of_comment(const struct study *study, struct text *title) {
  struct text paragraph = {0};
  const char *line = study->file.bytes;
  for (line += strspn(line, " \t\r"); *line == '#' || *line == '\n';
       line += strspn(line, " \t\r")) {
    const char *end = line + strcspn(line, "\n");
    size_t before = paragraph.used;
    if (!names_writer(line))
      add_comment_words(line, end, &paragraph);
    if (paragraph.used == before && strchr(text_get(&paragraph), '?') != NULL)
      break;
    if (paragraph.used == before)
      text_clear(&paragraph);
    line = end + (*end == '\n');
  }
  const char *words = text_get(&paragraph), *mark = strrchr(words, '?');
  if (mark != NULL)
    text_add_n(title, words, (size_t)(mark + 1 - words));
  title->failed |= paragraph.failed;
  text_free(&paragraph);
}

void study_title(const struct study *study, struct text *title) {
  struct string_list arms = {0};
  size_t before = title->used;
  study_title_of_comment(study, title);
  if (title->used > before)
    return;
  if (study->arm_count == 1) {
    text_add(title, "How much downtime do the VMs have?");
    return;
  }
  for (size_t arm = 0; arm < study->arm_count; arm++)
    verdict_add(&arms, "\"%s\"", study_arm_label(study, arm));
  text_add(title, "How do ");
  wording_names(title, &arms, ARMS_IN_TITLE);
  text_add(title, " compare?");
  title->failed |= arms.items.failed;
  string_list_free(&arms);
}
