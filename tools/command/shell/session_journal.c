#include "tools/command/shell/session_journal.h"
#include "sim/scenario/language/quoting.h"
#include "tools/command/common/file_lock.h"
#include "tools/command/common/terminal_text.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

/* A session's file is session-N.scn; session-N.lock beside it is locked as long as the session
 * lasts, however it ends. */
enum { SESSIONS_MAX = 100 };

struct session_journal {
  char path[JOURNAL_PATH_ROOM], lock[JOURNAL_PATH_ROOM];
  int descriptor;
};

static bool file_in_folder(char path[JOURNAL_PATH_ROOM], int number, const char *ending) {
  char name[64];
  snprintf(name, sizeof name, "session-%d.%s", number, ending);
  return state_path(number == 0 ? ending : name, path) && state_make_folders(path);
}

bool session_journal_history(char path[JOURNAL_PATH_ROOM]) {
  return file_in_folder(path, 0, "history");
}

static bool exists(const char *path) {
  uv_fs_t request;
  int result = uv_fs_stat(NULL, &request, path, NULL);
  uv_fs_req_cleanup(&request);
  return result == 0;
}

void session_journal_tell(void) {
  for (int number = 1; number <= SESSIONS_MAX; number++) {
    char path[JOURNAL_PATH_ROOM], lock[JOURNAL_PATH_ROOM];
    if (!file_in_folder(path, number, "scn") || !file_in_folder(lock, number, "lock") ||
        !exists(path))
      continue;
    int descriptor = file_lock(lock, 0600);
    if (descriptor < 0)
      continue; /* it still goes on, in another shell */
    print_format(stdout,
                 "A session was interrupted; to continue it, run: wsfcsim shell %s\n"
                 "Delete the file if you no longer need it.\n",
                 AS_SHELL(path));
    (void)remove(lock);
    file_unlock(descriptor);
  }
}

struct session_journal *session_journal_open(const char **path) {
  struct session_journal *journal = calloc(1, sizeof *journal);
  *path = NULL;
  for (int number = 1; journal != NULL && number <= SESSIONS_MAX; number++) {
    if (!file_in_folder(journal->path, number, "scn") ||
        !file_in_folder(journal->lock, number, "lock"))
      break;
    if (exists(journal->path))
      continue;
    journal->descriptor = file_lock(journal->lock, 0600);
    if (journal->descriptor < 0)
      continue;
    *path = journal->path;
    return journal;
  }
  free(journal);
  return NULL;
}

bool session_journal_used(const struct session_journal *journal) {
  return journal != NULL && exists(journal->path);
}

void session_journal_close(struct session_journal *journal, bool cut_off) {
  if (journal == NULL)
    return;
  if (!cut_off)
    (void)remove(journal->path);
  (void)remove(journal->lock);
  file_unlock(journal->descriptor);
  free(journal);
}
