#include "tools/command/shell/saved_session.h"
#include "sim/scenario/language/scenario_file.h"
#include "sim/scenario/language/transcript.h"
#include "sim/text/whole_file.h"
#include "tools/command/common/saved_scenario.h"
#include <stdlib.h>
#include <string.h>

/* What this process last saved under each path. */
static struct last_save {
  struct last_save *next;
  char path[FILE_PATH_SIZE];
  struct text content;
} * last_saves;

/* Returns NULL if memory runs out, which only costs a needless backup. */
static struct last_save *last_save_of(const char *resolved) {
  struct last_save *save = last_saves;
  while (save != NULL && strcmp(save->path, resolved) != 0)
    save = save->next;
  if (save == NULL && (save = calloc(1, sizeof *save)) != NULL) {
    (void)snprintf(save->path, sizeof save->path, "%s", resolved);
    save->next = last_saves;
    last_saves = save;
  }
  return save;
}

static bool is_as_last_saved(const struct last_save *save) {
  char problem[WHOLE_FILE_PROBLEM_ROOM];
  size_t size = 0;
  if (save == NULL || save->content.used == 0)
    return false;
  char *bytes = whole_file_inspect(save->path, SCENARIO_BYTES_MAX, &size, problem);
  bool is_same =
      bytes != NULL && size == save->content.used && memcmp(bytes, save->content.bytes, size) == 0;
  free(bytes);
  return is_same;
}

bool saved_session_write(const char *path, const struct text *content, struct text *backup,
                         char error[OUTPUT_ERROR_SIZE]) {
  const struct output_kind kind = {.name = "a session that 'save' wrote",
                                   .marker = "\n" TRANSCRIPT_SAVED_BY,
                                   .recognize = scenario_output.recognize,
                                   .onto_scenario = ONTO_SCENARIO_OF_KIND};
  const struct output_file file = {path, &kind, content};
  struct output_target target;
  if (!output_check(path, &kind, &target, error))
    return false;
  struct last_save *save = target.path[0] != '\0' ? last_save_of(target.path) : NULL;
  bool ok = is_as_last_saved(save) ? output_write(path, &kind, content, error)
                                   : output_write_with_backup(&file, backup, error);
  if (ok && save != NULL) {
    text_clear(&save->content);
    text_add(&save->content, text_get(content));
  }
  return ok;
}
