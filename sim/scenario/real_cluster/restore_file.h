#ifndef SIM_SCENARIO_REAL_CLUSTER_RESTORE_FILE_H
#define SIM_SCENARIO_REAL_CLUSTER_RESTORE_FILE_H
/* The text of a restore file, from which a later command can undo the changes of a run.
 *
 *   wsfcsim restore file 1
 *   section before        the whole cluster before the run
 *   object 3 Mail         the kind is a CLUSTER_CONTROL_OBJECT
 *   fact OWNER            a row of object_facts.def, followed by its items
 *   item HV02
 *   common 0e000000...    a property list
 *   section seen          the objects that the run changed, as it last read them
 *   section journal       struct change_journal
 *   checksum 0123456789abcdef
 *
 * Control characters and % are written as %XX. Every later version must read this format. */
#include "sim/scenario/real_cluster/change_journal.h"
#include "sim/scenario/real_cluster/cluster_snapshot.h"

#define RESTORE_FILE_PREFIX "wsfcsim restore file "

/* A file consists of these four parts, in this order. */
void restore_file_add_before(const struct cluster_snapshot *before, struct text *text);
void restore_file_add_seen(const struct cluster_snapshot *seen, struct text *text);
void restore_file_add_journal(const struct change_journal *journal, struct text *text);
void restore_file_add_checksum(struct text *text);

struct restore_file {
  struct cluster_snapshot before, seen;
  struct change_journal journal;
};

/* Returns false and sets `error` unless the file is complete and unchanged. Call
 * restore_file_free() in either case. */
bool restore_file_parse(const char *path, const char *bytes, size_t size, struct restore_file *file,
                        char *error, size_t room);
void restore_file_free(struct restore_file *file);

#endif
