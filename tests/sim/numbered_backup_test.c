/* A backup gets the next number, and never replaces a file. */
#define _POSIX_C_SOURCE 200809L
#include "sim/text/numbered_backup.h"
#include <criterion/criterion.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

static void put(const char *path, const char *content) {
  FILE *file = fopen(path, "w");
  cr_assert(file != NULL && fputs(content, file) >= 0 && fclose(file) == 0);
}

static void expect_backup(const char *path, const char *name, off_t size) {
  struct text backup = {0};
  struct stat found;
  cr_assert_eq(numbered_backup_make(path, &backup), 0);
  cr_expect_str_eq(text_get(&backup), name);
  cr_expect(stat(path, &found) == 0 && found.st_size == size);
  cr_expect(stat(name, &found) == 0 && found.st_size == size);
  text_free(&backup);
}

Test(numbered_backup, the_number_is_one_above_the_highest) {
  static const char *const others[] = {
      "a.~9~", "a.~50", "a.~60~x", "a.~~", "ab.~70~", "b.~80~", "a.~99999999999999999999999~"};
  static const char *const made[] = {"a", "a.~1~", "a.~2~", "a.~10~"};
  char folder[] = "numbered-backup-XXXXXX";
  struct text backup = {0};
  cr_assert(mkdtemp(folder) != NULL && chdir(folder) == 0);
  cr_expect_eq(numbered_backup_make("a", &backup), ENOENT);
  cr_expect_eq(numbered_backup_make("missing/a", &backup), ENOENT);
  cr_expect_str_empty(text_get(&backup));
  put("a", "old");
  expect_backup("a", "a.~1~", 3);
  expect_backup("./a", "./a.~2~", 3);
  for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
    put(others[i], "");
  expect_backup("a", "a.~10~", 3);
  for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
    cr_expect_eq(remove(others[i]), 0);
  for (size_t i = 0; i < sizeof made / sizeof made[0]; i++)
    cr_expect_eq(remove(made[i]), 0);
  cr_expect(chdir("..") == 0 && rmdir(folder) == 0, "an unexpected file is left");
  text_free(&backup);
}
