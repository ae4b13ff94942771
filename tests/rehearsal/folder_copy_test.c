/* What the sandbox of a rehearsal copies. It needs no bubblewrap, unlike sandbox.sh. */
#include "tools/command/rehearse/folder_copy.h"
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

static void add_file(const char *path) {
  FILE *file = fopen(path, "w");
  cr_assert_not_null(file, "%s", path);
  cr_assert_eq(fclose(file), 0);
}

static uint64_t count_files(bool is_shallow) {
  const struct string_list none = {0};
  struct folder_copy copy = {.is_shallow = is_shallow, .left_out = &none};
  cr_assert_eq(folder_copy(&copy, ".", NULL), 0);
  return copy.files;
}

Test(folder_copy, leaves_out_git_and_takes_other_hidden_files) {
  char folder[] = WSFCSIM_WORK "/folder_copy.XXXXXX";
  cr_assert(mkdtemp(folder) != NULL && chdir(folder) == 0);
  add_file("script.ps1");
  add_file(".settings");
  cr_assert_eq(mkdir(".git", 0700), 0);
  add_file(".git/HEAD");
  cr_expect_eq(count_files(false), 2);
  cr_expect_eq(count_files(true), 1);
}
