#include "tools/command/whatif/study_folder.h"
#include "sim/whatif/results_database.h"
#include "sim/whatif/shard.h"
#include "sim/whatif/summary.h"
#include "tools/command/common/write_file.h"
#include "tools/command/subcommands.h"
#include "tools/command/whatif/study_page.h"
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

enum { ERROR_ROOM = 600 };

static int write_bytes(const char *folder, const char *name, const void *bytes, size_t size) {
  char path[STUDY_PATH_ROOM];
  int length = snprintf(path, sizeof path, "%s/%s", folder, name);
  if (length < 0 || (size_t)length >= sizeof path)
    return complain("whatif: %s/%s: the name is too long", folder, name);
  return write_file(path, bytes, size)
             ? EXIT_AS_EXPECTED
             : complain("whatif: %s: cannot be written: %s", path, strerror(errno));
}

/* Frees the text. */
static int write_text(const char *folder, const char *name, struct text *text) {
  int end = text->failed ? complain("whatif: %s: out of memory", name)
                         : write_bytes(folder, name, text_get(text), text->used);
  text_free(text);
  return end;
}

/* 0, or why there is no folder of this name. */
static int make_folder(const char *path) {
  uv_fs_t request;
  int result = uv_fs_mkdir(NULL, &request, path, 0777, NULL);
  uv_fs_req_cleanup(&request);
  if (result != UV_EEXIST)
    return result;
  result = uv_fs_stat(NULL, &request, path, NULL);
  if (result == 0 && (request.statbuf.st_mode & 0170000) != 0040000)
    result = UV_ENOTDIR;
  uv_fs_req_cleanup(&request);
  return result;
}

/* With the folders that it is in. */
int study_folder_make(const char *path) {
  char above[STUDY_PATH_ROOM];
  for (const char *slash = strchr(path, '/'); slash != NULL; slash = strchr(slash + 1, '/'))
    if (slash > path && (size_t)(slash - path) < sizeof above) {
      snprintf(above, sizeof above, "%.*s", (int)(slash - path), path);
      (void)make_folder(above);
    }
  int result = make_folder(path);
  return result == 0 ? EXIT_AS_EXPECTED
                     : complain("whatif: %s: cannot be created: %s", path, uv_strerror(result));
}

/* --- results --- */

static int write_tables(const char *folder, const struct findings *findings) {
  struct text trials = {0}, outages = {0};
  study_result_csv(&findings->asked, &trials);
  outage_list_csv_header(&outages);
  outage_list_csv(&findings->asked.losses, findings->study, &outages);
  outage_list_csv(&findings->asked.outages, findings->study, &outages);
  int end = write_text(folder, "trials.csv", &trials), other = EXIT_AS_EXPECTED;
  if (end == EXIT_AS_EXPECTED)
    other = write_text(folder, "outages.csv", &outages);
  text_free(&outages);
  return end != EXIT_AS_EXPECTED ? end : other;
}

static int write_database(const char *folder, const struct findings *findings) {
  char error[ERROR_ROOM];
  size_t size = 0;
  unsigned char *bytes =
      results_database_make(findings, WSFCSIM_VERSION, &size, error, sizeof error);
  int end = bytes != NULL ? write_bytes(folder, "results.db", bytes, size)
                          : complain("whatif: results.db: %s", error);
  free(bytes);
  return end;
}

/* The numbers stand in a script of the page: nothing in them may end it. */
static void add_data(struct text *page, const char *json) {
  for (size_t plain = strcspn(json, "<"); *json != '\0'; plain = strcspn(json, "<")) {
    text_add_n(page, json, plain);
    json += plain;
    if (*json == '<')
      text_add(page, "\\u003c");
    json += *json == '<';
  }
}

static int write_report(const char *folder, const struct findings *findings) {
  struct text data = {0}, page = {0};
  if (!summary_write_for_report(findings, WSFCSIM_VERSION, &data))
    page.failed = true;
  text_add_n(&page, (const char *)study_page_head, study_page_head_size);
  add_data(&page, text_get(&data));
  text_add_n(&page, (const char *)study_page_tail, study_page_tail_size);
  text_free(&data);
  return write_text(folder, "report.html", &page);
}

int study_folder_write(const char *folder, const struct findings *findings) {
  struct text summary = {0};
  int end = write_tables(folder, findings);
  if (!summary_write(findings, WSFCSIM_VERSION, &summary))
    summary.failed = true;
  if (end == EXIT_AS_EXPECTED)
    end = write_text(folder, "summary.json", &summary);
  text_free(&summary);
  if (end == EXIT_AS_EXPECTED)
    end = write_database(folder, findings);
  return end == EXIT_AS_EXPECTED && findings->asked.trials > 0 ? write_report(folder, findings)
                                                               : end;
}

/* --- parts --- */

int study_folder_write_part(const char *folder, const struct findings *findings,
                            const struct study_trials *trials) {
  int end = EXIT_AS_EXPECTED;
  for (size_t i = 0; shard_files[i] != NULL && end == EXIT_AS_EXPECTED; i++) {
    struct text text = {0};
    shard_write(i, findings, trials, WSFCSIM_VERSION, &text);
    end = write_text(folder, shard_files[i], &text);
  }
  return end;
}

int study_folder_make_temporary(char *path) {
  char pattern[STUDY_PATH_ROOM + 32];
  size_t size = STUDY_PATH_ROOM;
  uv_fs_t request;
  if (uv_os_tmpdir(path, &size) != 0)
    return complain("whatif: there is no folder for temporary files");
  snprintf(pattern, sizeof pattern, "%s/wsfcsim-XXXXXX", path);
  int made = uv_fs_mkdtemp(NULL, &request, pattern, NULL);
  snprintf(path, STUDY_PATH_ROOM, "%s", made == 0 ? request.path : "");
  uv_fs_req_cleanup(&request);
  return made == 0 ? EXIT_AS_EXPECTED
                   : complain("whatif: %s: cannot be created: %s", pattern, uv_strerror(made));
}

void study_folder_remove(const char *folder) {
  uv_fs_t request;
  (void)uv_fs_rmdir(NULL, &request, folder, NULL);
  uv_fs_req_cleanup(&request);
}

void study_folder_remove_part(const char *folder) {
  char path[STUDY_PATH_ROOM + 64];
  uv_fs_t request;
  for (size_t i = 0; shard_files[i] != NULL; i++) {
    snprintf(path, sizeof path, "%s/%s", folder, shard_files[i]);
    (void)uv_fs_unlink(NULL, &request, path, NULL);
    uv_fs_req_cleanup(&request);
  }
  study_folder_remove(folder);
}
