#ifndef SIM_WHATIF_STUDY_H
#define SIM_WHATIF_STUDY_H
/* A study: a scenario with arms that differ, and trials of what happens to each.
 *
 *   include estate.scn
 *   arm "16 hosts"
 *   arm "17 hosts"
 *   host HV17 memory=288GiB
 *   Add-ClusterNode -Name HV17
 *   trial
 *   fault host * crash mean=365d for=4h
 *   horizon 365d
 *
 * What stands before the first arm holds for all of them.  "trial" is what each trial does in the
 * arms above it that have no trial yet. */
#include "sim/scenario/language/scenario_file.h"
#include "sim/text/text.h"
#include "sim/whatif/guess.h"
#include "sim/whatif/measure.h"

/* Commands of the study's file: from `first` on, `count` of them. */
struct study_part {
  size_t first, count;
};

struct study_arm {
  char *name;
  struct study_part layout, trial;
  bool has_trial;
  struct guess guess; /* of an arm that only asks what another guess would change */
};

/* What nobody told: "time to boot a machine", "30 s", "default". */
struct study_assumption {
  char *what, *value, *source;
};

struct study {
  char *path;
  struct scenario_file file;
  const struct study *of;   /* whose file, path and assumptions these are; NULL: its own */
  char *database;           /* with the cluster that all arms begin with; NULL: none */
  struct study_part common; /* the layout of all arms */
  struct study_arm *arms;
  size_t arm_count;
  uint64_t horizon; /* of a trial; 0: it ends with its last command */
  uint64_t above;   /* outages longer than that are counted */
  enum measure measures[MEASURE_COUNT];
  size_t measure_count;
  struct study_assumption *assumptions;
  size_t assumption_count;
  uint64_t operator_after; /* 0: nobody starts what has failed */
  bool random;             /* trials differ */
};

/* False with a sentence ("FILE:3: ...") where the file cannot be read or is no study. */
bool study_read(const char *path, struct study *study, char *error, size_t room);

/* The same from a text, as if it stood in a file of this name. */
bool study_take(const char *path, const struct text *text, struct study *study, char *error,
                size_t room);
void study_free(struct study *study);

/* The name of an arm in printed text: "baseline" if the study declares no arms. */
const char *study_arm_label(const struct study *study, size_t arm);

/* The study as one file: what it includes stands in it. */
void study_write(const struct study *study, struct text *text);

/* Words that hold for the study, and that no trial carries out: horizon, measure, ... */
bool study_is_setting(const char *line);

#endif
