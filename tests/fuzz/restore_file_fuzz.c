/* Any bytes as a restore file, with and without the right checksum. A file is refused with a
 * message or accepted; an accepted one can be judged, and written and read again. */
#include "sim/scenario/real_cluster/later_changes.h"
#include "sim/scenario/real_cluster/restore_file.h"
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static bool parse(const struct text *text, struct restore_file *file) {
  char error[256] = "";
  bool ok = restore_file_parse("f", text_get(text), text->used, file, error, sizeof error);
  if (ok != (error[0] == '\0'))
    abort();
  return ok;
}

static void write_and_read_again(const struct restore_file *file) {
  struct restore_file again;
  struct text text = {0};
  restore_file_add_before(&file->before, &text);
  restore_file_add_seen(&file->seen, &text);
  restore_file_add_journal(&file->journal, &text);
  restore_file_add_checksum(&text);
  if (!parse(&text, &again) || again.before.count != file->before.count ||
      again.seen.count != file->seen.count)
    abort();
  restore_file_free(&again);
  text_free(&text);
}

/* The section "seen" plays the cluster as it is now. */
static void judge(struct restore_file *file) {
  struct later_changes later = {0};
  struct text text = {0};
  struct cluster_changes changes =
      later_changes_find(&later, &file->before, &file->seen, &file->journal);
  for (size_t i = 0; i < changes.count; i++) {
    (void)later_changes_destructive(&file->before, &changes.items[i]);
    cluster_change_describe(&changes.items[i], &text);
  }
  (void)later_changes_other_cluster(&file->before, &file->journal, &file->before);
  cluster_changes_free(&changes);
  later_changes_free(&later);
  text_free(&text);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
  struct text text = {0};
  text_add_n(&text, size > 0 ? (const char *)data : "", size);
  for (int pass = 0; pass < 2; pass++) {
    struct restore_file file;
    if (parse(&text, &file)) {
      write_and_read_again(&file);
      judge(&file);
    }
    restore_file_free(&file);
    restore_file_add_checksum(&text);
  }
  text_free(&text);
  return 0;
}
