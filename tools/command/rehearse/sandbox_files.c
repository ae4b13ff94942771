#include "tools/command/rehearse/sandbox_files.h"

#ifdef __linux__
#include "sim/text/characters.h"
#include "sim/text/file_identity.h"
#include "sim/text/growing_array.h"
#include "sim/whatif/wording.h"
#include "tools/command/common/folder_listing.h"
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

/* HostFolders.cs keeps the hosts' drives in a folder with this prefix and six more characters. */
#define DRIVES_PREFIX "/tmp/wsfcsim-"

enum { DRIVES_SUFFIX_LENGTH = 6, NAMED_FILES_MAX = 3 };

static bool has_drives(const char *folder) {
  const char *suffix = utf8_after_prefix(folder, DRIVES_PREFIX, true);
  return suffix != NULL && strlen(suffix) == DRIVES_SUFFIX_LENGTH && strchr(suffix, '/') == NULL;
}

static void add_file(struct sandbox_files *files, const char *path, struct timespec changed) {
  struct sandbox_file *grown = array_with_one_more(files->files, files->count, sizeof *grown);
  char *kept = grown != NULL ? strdup(path) : NULL;
  if (grown != NULL)
    files->files = grown;
  if (kept != NULL)
    files->files[files->count++] = (struct sandbox_file){kept, changed};
  files->failed = files->failed || kept == NULL;
}

/* NOLINTNEXTLINE(misc-no-recursion): the length of a path bounds it */
void sandbox_files_add(struct sandbox_files *files, const char *folder, const char *seen,
                       const struct sandbox_exceptions *exceptions) {
  struct string_list entries = {0};
  struct text path = {0};
  struct stat status;
  if (has_drives(seen) || strcmp(seen, exceptions->folder) == 0)
    return;
  (void)folder_list(folder, &entries);
  for (const char *one = NULL; (one = string_list_next(&entries, one)) != NULL;) {
    text_clear(&path);
    text_format(&path, "%s/%s", seen, strrchr(one, '/') + 1);
    if (lstat(one, &status) != 0)
      continue;
    if (S_ISDIR(status.st_mode))
      sandbox_files_add(files, one, text_get(&path), exceptions);
    else if ((S_ISREG(status.st_mode) || S_ISLNK(status.st_mode)) &&
             !wording_list_has(exceptions->files, text_get(&path)))
      add_file(files, text_get(&path), status.st_ctim);
  }
  files->failed = files->failed || path.failed || entries.items.failed;
  text_free(&path);
  string_list_free(&entries);
}

static int compare_paths(const void *left, const void *right) {
  const struct sandbox_file *a = left, *b = right;
  return strcmp(a->path, b->path);
}

static void sort_by_path(struct sandbox_files *files) {
  if (files->count > 0)
    qsort(files->files, files->count, sizeof *files->files, compare_paths);
}

static const struct sandbox_file *find_path(const struct sandbox_files *files,
                                            const struct sandbox_file *file) {
  return files->count > 0 ? bsearch(file, files->files, files->count, sizeof *file, compare_paths)
                          : NULL;
}

static void tell_change(struct text *lines, const char *verb, const struct string_list *paths,
                        const char *result) {
  size_t count = wording_list_length(paths);
  if (count == 0)
    return;
  text_format(lines, "wsfcsim: the script %s %s in the sandbox (", verb,
              wording_count(count, "file").text);
  wording_names(lines, paths, NAMED_FILES_MAX);
  text_format(lines, "). %s\n", result);
}

void sandbox_files_compare(struct sandbox_files *before, struct sandbox_files *after,
                           struct text *lines) {
  struct string_list removed = {0}, written = {0};
  if (before->failed || after->failed) {
    text_add(lines, "wsfcsim: out of memory; the changes in the sandbox cannot be listed\n");
    return;
  }
  sort_by_path(before);
  sort_by_path(after);
  for (size_t i = 0; i < before->count; i++)
    if (find_path(after, &before->files[i]) == NULL)
      string_list_add(&removed, before->files[i].path);
  for (size_t i = 0; i < after->count; i++) {
    const struct sandbox_file *now = &after->files[i], *earlier = find_path(before, now);
    if (earlier == NULL || earlier->changed.tv_sec != now->changed.tv_sec ||
        earlier->changed.tv_nsec != now->changed.tv_nsec)
      string_list_add(&written, now->path);
  }
  tell_change(lines, "removed", &removed, "Your own files are unchanged.");
  tell_change(lines, "wrote", &written,
              wording_list_length(&written) == 1 ? "That is thrown away."
                                                 : "They are thrown away.");
  string_list_free(&removed);
  string_list_free(&written);
}

void sandbox_files_free(struct sandbox_files *files) {
  while (files->count > 0)
    free(files->files[--files->count].path);
  free(files->files);
}
#endif
