#include "sim/scenario/real_cluster/change_journal.h"
#include <stdio.h>
#include <stdlib.h>

struct journal_entry *journal_find(const struct change_journal *journal, enum control_object kind,
                                   const char *name) {
  for (size_t i = 0; i < journal->count; i++) {
    struct journal_entry *entry = &journal->entries[i];
    if (entry->kind == kind && !entry->deleted && object_name_equal(entry->name, name))
      return entry;
  }
  return NULL;
}

struct journal_entry *journal_find_original(const struct change_journal *journal,
                                            enum control_object kind, const char *name) {
  for (size_t i = 0; i < journal->count; i++) {
    struct journal_entry *entry = &journal->entries[i];
    if (entry->kind == kind && !entry->created && object_name_equal(entry->original, name))
      return entry;
  }
  return NULL;
}

struct journal_entry *journal_touch(struct change_journal *journal, enum control_object kind,
                                    const char *name) {
  struct journal_entry *entry = journal_find(journal, kind, name);
  if (entry != NULL)
    return entry;
  if (journal->count == journal->room) {
    size_t room = journal->room == 0 ? 16 : 2 * journal->room;
    struct journal_entry *grown = realloc(journal->entries, room * sizeof *grown);
    if (grown == NULL)
      return NULL;
    journal->entries = grown;
    journal->room = room;
  }
  entry = &journal->entries[journal->count++];
  *entry = (struct journal_entry){.kind = kind};
  snprintf(entry->name, sizeof entry->name, "%s", name);
  snprintf(entry->original, sizeof entry->original, "%s", name);
  return entry;
}

void journal_free(struct change_journal *journal) {
  free(journal->entries);
  string_list_free(&journal->lasting);
  *journal = (struct change_journal){0};
}
