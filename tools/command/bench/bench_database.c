#include "tools/command/bench/bench_database.h"
#include "tools/command/subcommands.h"
#include <stdio.h>
#include <uv.h>

void bench_remove_database(const char *path) {
  static const char *const endings[] = {"", "-wal", "-shm", "-owner", "-journal"};
  for (size_t i = 0; i < sizeof endings / sizeof endings[0]; i++) {
    char name[BENCH_PATH_SIZE + 16];
    snprintf(name, sizeof name, "%s%s", path, endings[i]);
    (void)remove(name);
  }
}

bool bench_make_folder(char folder[BENCH_PATH_SIZE]) {
  uv_fs_t request;
  int result = uv_fs_mkdtemp(NULL, &request, "wsfcsim-bench-XXXXXX", NULL);
  snprintf(folder, BENCH_PATH_SIZE, "%s", result == 0 ? request.path : "");
  uv_fs_req_cleanup(&request);
  return result == 0 ||
         complain("bench: cannot create a temporary folder: %s", uv_strerror(result)) == 0;
}

void bench_remove_folder(const char *folder) {
  uv_fs_t request;
  (void)uv_fs_rmdir(NULL, &request, folder, NULL);
  uv_fs_req_cleanup(&request);
}
