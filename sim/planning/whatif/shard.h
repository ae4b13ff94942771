#ifndef SIM_PLANNING_WHATIF_SHARD_H
#define SIM_PLANNING_WHATIF_SHARD_H
/* Shards: parts of a study that run in separate processes.  Each is a folder with the study, its
 * trials and a manifest (shard.txt).  Merging all shards gives the same results as a single run. */
#include "sim/planning/whatif/findings.h"

/* The manifest comes last, because it marks the folder as a complete shard. */
enum shard_file {
  SHARD_STUDY,
  SHARD_TRIALS,
  SHARD_GUESSES,
  SHARD_OUTAGES,
  SHARD_FAILURES,
  SHARD_MANIFEST,
  SHARD_FILE_COUNT
};

extern const char *const shard_files[SHARD_FILE_COUNT];

/* Appends the content of a file.  Only the manifest uses `trials` and `version`.  SHARD_FAILURES
 * has no content, and is not written, unless a trial failed. */
void shard_write(enum shard_file file, const struct findings *findings,
                 const struct study_trials *trials, const char *version, struct text *text);

/* The number, from 1, of the shard in a folder; 0 if the folder holds none. */
size_t shard_number_in(const char *folder);

/* Merges the folders.  Every shard must be present once, complete, and from the same version,
 * rules, study and seed; with `partial`, trials may be missing.  Otherwise returns false and sets
 * `error`.  In both cases free `findings`, then `study`. */
bool shard_merge(const char *const *folders, size_t count, bool partial, struct study *study,
                 struct findings *findings, char *error, size_t room);

#endif
