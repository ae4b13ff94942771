#ifndef SIM_PLANNING_CALIBRATE_COUNTER_SAMPLES_H
#define SIM_PLANNING_CALIBRATE_COUNTER_SAMPLES_H
/* Samples of the counters "Hyper-V VM Live Migration", and the migrations they show. */
#include "sim/planning/calibrate/measured_file.h"
#include "sim/scenario/language/name_index.h"

enum counter_kind {
  COUNTER_OTHER,
  COUNTER_PASS,     /* the number of the pass over the memory */
  COUNTER_DIRTY,    /* pages to send in this pass */
  COUNTER_BLACKOUT, /* 1 while the guest is stopped */
  COUNTER_PLAIN,    /* uncompressed bytes sent so far */
  COUNTER_PACKED,   /* bytes handed to the compressor, so far */
  COUNTER_PLAIN_RATE,
  COUNTER_PACKED_RATE,
  COUNTER_KINDS
};

struct counter_sample {
  double at;
  size_t row;
  double value[COUNTER_KINDS]; /* UNKNOWN where it was not recorded */
};

/* The samples of one VM, in file order. */
struct counter_series {
  char machine[MEASURED_NAME_ROOM], host[MEASURED_NAME_ROOM];
  char *key; /* both names, for the index */
  struct counter_sample *items;
  size_t count;
};

struct counter_samples {
  struct counter_series *series;
  size_t count;
  struct name_index keys; /* begins as name_index_exact() */
  bool failed;            /* see measurements_problem() */
};

struct counter {
  enum counter_kind kind;
  size_t series;
};

/* Identifies a counter by its path, \\HOST\Hyper-V VM Live Migration(VM:...)\COUNTER. */
struct counter counter_samples_find(struct counter_samples *samples, const char *path);

/* The kind of a counter's English name, or of its property in CIM, which is never translated. */
enum counter_kind counter_kind_named(const char *name);
struct counter counter_samples_of(struct counter_samples *samples, enum counter_kind kind,
                                  const char *host, const char *instance);

void counter_samples_add(struct counter_samples *samples, struct counter counter, double at,
                         size_t row, double value);

/* Adds the migrations found in the samples to the file's measurements. */
void counter_samples_measure(struct counter_samples *samples, struct measured_file *file);
void counter_samples_free(struct counter_samples *samples);

#endif
