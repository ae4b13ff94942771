#ifndef SIM_SCENARIO_COMMANDS_HOST_FILES_H
#define SIM_SCENARIO_COMMANDS_HOST_FILES_H
/* The folders and files that a simulated host sees: those of the model, and the cluster logs that
 * the commands so far have written.  No real file is ever opened.
 *
 * The logs are not stored.  They are made again by repeating the commands up to the last
 * Get-ClusterLog, so undo, a continued run and a replay all find the same files. */
#include "sim/scenario/cmdlets/hyperv/disk_file_edit.h"

struct host_file {
  char *path;
  bool is_folder;
  uint64_t length;
  char *text;       /* of a log, in UTF-8; otherwise NULL */
  uint64_t written; /* of a log */
  size_t order;     /* the later of two files with the same path has replaced the earlier */
};

struct host_files {
  struct cmdlet *cmdlet;
  /* What was asked for.  If its last part has wildcards, `wanted` is the folder and `pattern` that
   * part; otherwise `pattern` is NULL. */
  struct file_name wanted;
  const char *pattern;
  /* `wanted` and everything below it, sorted: in each folder the folders come first. */
  struct host_file *files;
  size_t count;
  bool failed;
};

/* Finds what is at or below a path on the host of -ComputerName.  Returns false after an error.
 * Call host_files_free() in either case. */
bool host_files_find(struct host_files *files, struct cmdlet *cmdlet, const char *path);

/* The same, if `cmdlet` and `wanted` are set already. */
bool host_files_collect(struct host_files *files);

/* Whether the path names this file: it is the file, or its wildcards match it. */
bool host_files_name(const struct host_files *files, const struct host_file *file);

/* Whether the file is directly in the folder `wanted`. */
bool host_files_is_child(const struct host_files *files, const struct host_file *file);

/* Reports that `wanted` does not exist. */
void host_files_report_missing(const struct host_files *files);

void host_files_free(struct host_files *files);

#endif
