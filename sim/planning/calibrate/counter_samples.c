#include "sim/planning/calibrate/counter_samples.h"
#include "sim/text/characters.h"
#include "sim/text/growing_array.h"
#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const double COUNTER_PAGE = 4096;

/* A gap of this many seconds between samples is treated as a clock change. */
static const double CLOCK_JUMP = 600;

/* --- which counter it is --- */

static const char *const names[COUNTER_KINDS] = {
    [COUNTER_PASS] = "transfer pass: number",
    [COUNTER_DIRTY] = "transfer pass: dirty page count",
    [COUNTER_BLACKOUT] = "transfer pass: is blackout",
    [COUNTER_PLAIN] = "memory walker: uncompressed bytes sent",
    [COUNTER_PACKED] = "memory walker: bytes sent for compression",
    [COUNTER_PLAIN_RATE] = "memory walker: uncompressed bytes sent/sec",
    [COUNTER_PACKED_RATE] = "memory walker: bytes sent for compression/sec",
};

static size_t series_of(struct counter_samples *samples, const char *machine, const char *host) {
  char key[3 * MEASURED_NAME_ROOM];
  snprintf(key, sizeof key, "%zu %s%s", strlen(machine), machine, host);
  size_t known = name_index_find(&samples->keys, key);
  if (known != NAME_INDEX_NONE)
    return known;
  struct counter_series *grown =
      array_with_one_more(samples->series, samples->count, sizeof *grown);
  samples->failed = samples->failed || grown == NULL;
  if (grown == NULL)
    return 0;
  samples->series = grown;
  struct counter_series *series = &samples->series[samples->count];
  *series = (struct counter_series){.key = text_duplicate(key)};
  if (series->key == NULL || !name_index_add(&samples->keys, series->key, samples->count))
    samples->failed = true;
  snprintf(series->machine, sizeof series->machine, "%s", machine);
  snprintf(series->host, sizeof series->host, "%s", host);
  return samples->count++;
}

/* CIM's name of a counter has only the letters, and "Persec" for "/sec". */
static bool is_cim_name(const char *text, const char *name) {
  for (; *name != '\0'; name++) {
    if (*name == '/' && utf8_after_prefix(text, "per", false) != NULL)
      text += strlen("per");
    else if (islower((unsigned char)*name) && tolower((unsigned char)*text++) != *name)
      return false;
  }
  return *text == '\0';
}

enum counter_kind counter_kind_named(const char *name) {
  for (size_t i = 1; name[0] != '\0' && i < COUNTER_KINDS; i++)
    if (utf8_same_name(name, names[i]) || is_cim_name(name, names[i]))
      return (enum counter_kind)i;
  return COUNTER_OTHER;
}

struct counter counter_samples_of(struct counter_samples *samples, enum counter_kind kind,
                                  const char *host, const char *instance) {
  char machine[MEASURED_NAME_ROOM];
  struct counter counter = {kind, 0};
  snprintf(machine, sizeof machine, "%s", instance);
  char *colon = strrchr(machine, ':'); /* SQL01:VM Live Migration */
  if (colon != NULL)
    *colon = '\0';
  if (kind != COUNTER_OTHER)
    counter.series = series_of(samples, machine, host);
  return samples->failed ? (struct counter){COUNTER_OTHER, 0} : counter;
}

struct counter counter_samples_find(struct counter_samples *samples, const char *path) {
  char instance[MEASURED_NAME_ROOM], host[MEASURED_NAME_ROOM] = "";
  if (strncmp(path, "\\\\", 2) == 0) {
    size_t length = strcspn(path + 2, "\\");
    snprintf(host, sizeof host, "%.*s", (int)length, path + 2);
    path += 2 + length;
  }
  const char *start = utf8_after_prefix(path, "\\hyper-v vm live migration(", false);
  const char *end = start != NULL ? strstr(start, ")\\") : NULL;
  if (end == NULL)
    return (struct counter){COUNTER_OTHER, 0};
  snprintf(instance, sizeof instance, "%.*s", (int)(end - start), start);
  return counter_samples_of(samples, counter_kind_named(end + 2), host, instance);
}

void counter_samples_add(struct counter_samples *samples, struct counter counter, double at,
                         size_t row, double value) {
  if (value < 0) /* the VM is not migrating */
    return;
  struct counter_series *series = &samples->series[counter.series];
  if (series->count == 0 || series->items[series->count - 1].at != at) {
    struct counter_sample *grown = array_with_one_more(series->items, series->count, sizeof *grown);
    samples->failed = samples->failed || grown == NULL;
    if (grown == NULL)
      return;
    series->items = grown;
    struct counter_sample *sample = &series->items[series->count++];
    *sample = (struct counter_sample){.at = at, .row = row};
    for (size_t i = 0; i < COUNTER_KINDS; i++)
      sample->value[i] = UNKNOWN;
  }
  series->items[series->count - 1].value[counter.kind] = value;
}

void counter_samples_free(struct counter_samples *samples) {
  for (size_t i = 0; i < samples->count; i++) {
    free(samples->series[i].items);
    free(samples->series[i].key);
  }
  name_index_free(&samples->keys);
  free(samples->series);
  *samples = (struct counter_samples){0};
}

/* --- from samples to migrations --- */

static double known(double value) {
  return value > 0 ? value : 0;
}

static bool blacked_out(const struct counter_sample *sample) {
  return sample->value[COUNTER_BLACKOUT] > 0;
}

/* The bytes sent so far.  If only rates were recorded, their integral is in COUNTER_PLAIN. */
static double sent(const struct counter_sample *sample) {
  return known(sample->value[COUNTER_PLAIN]) + known(sample->value[COUNTER_PACKED]);
}

static void add_up_rates(struct counter_series *series) {
  double total = 0;
  for (size_t i = 0; i < series->count; i++) {
    struct counter_sample *one = &series->items[i];
    if (one->value[COUNTER_PLAIN] >= 0 || one->value[COUNTER_PACKED] >= 0)
      return;
    bool begins = i == 0 || one->value[COUNTER_PASS] < one[-1].value[COUNTER_PASS];
    double rate = known(one->value[COUNTER_PLAIN_RATE]) + known(one->value[COUNTER_PACKED_RATE]);
    total = begins ? 0 : total + rate * (one->at - one[-1].at);
    one->value[COUNTER_PLAIN] = total;
  }
}

/* The passes of one migration: what each had to send, in bytes, and the last one while the guest
 * ran. */
struct passes {
  double bytes[MEASURED_WINDOWS_MAX + 1];
  unsigned live;
};

/* Whether the dirty page count falls during a pass, instead of showing the total of the pass. */
static bool counts_down(const struct counter_sample *samples, size_t count) {
  for (size_t i = 1; i < count; i++)
    if (samples[i].value[COUNTER_PASS] == samples[i - 1].value[COUNTER_PASS] &&
        samples[i].value[COUNTER_DIRTY] < samples[i - 1].value[COUNTER_DIRTY])
      return true;
  return false;
}

/* Interpolates the bytes sent at the end of the first pass. */
static double first_pass(const struct counter_sample *samples, size_t count) {
  size_t i = 1;
  while (i < count && samples[i].value[COUNTER_PASS] <= 1)
    i++;
  return i < count ? (sent(&samples[i - 1]) + sent(&samples[i])) / 2 : sent(&samples[count - 1]);
}

static struct passes passes_of(const struct counter_sample *samples, size_t count) {
  struct passes passes = {.live = 1};
  bool down = counts_down(samples, count);
  double before = 0, end = 0; /* of this pass, in bytes sent since the beginning */
  for (size_t i = 0; i < count && !blacked_out(&samples[i]); i++) {
    double number = samples[i].value[COUNTER_PASS];
    unsigned pass = number >= 1 && number <= (double)MEASURED_WINDOWS_MAX ? (unsigned)number : 1;
    double left = known(samples[i].value[COUNTER_DIRTY]) * COUNTER_PAGE;
    if (pass > passes.live)
      before = end;
    end = down && left > 0 ? sent(&samples[i]) + left : before + left;
    passes.live = pass > passes.live ? pass : passes.live;
    passes.bytes[pass] = fmax(passes.bytes[pass], end - before);
  }
  if (!down || passes.bytes[1] == 0)
    passes.bytes[1] = first_pass(samples, count);
  return passes;
}

static bool is_compressed(const struct counter_sample *samples, size_t count) {
  const double *last = samples[count - 1].value;
  double more = 0;
  if (last[COUNTER_PACKED] >= 0)
    return last[COUNTER_PACKED] > known(last[COUNTER_PLAIN]);
  for (size_t i = 0; i < count; i++)
    more +=
        known(samples[i].value[COUNTER_PACKED_RATE]) - known(samples[i].value[COUNTER_PLAIN_RATE]);
  return more > 0;
}

static void measure_samples(struct measurement *one, const struct counter_sample *samples,
                            size_t count) {
  struct passes passes = passes_of(samples, count);
  size_t live = 0;
  while (live < count && !blacked_out(&samples[live]))
    live++;
  const struct counter_sample *last = &samples[live > 1 ? live - 1 : count - 1];
  double copied = 0;
  one->rate = (sent(last) - sent(samples)) / (last->at - samples->at);
  one->used = passes.bytes[1];
  one->passes = passes.live;
  one->compressed = is_compressed(samples, count);
  one->ended_at = samples[count - 1].at;
  for (unsigned pass = 1; pass <= passes.live; pass++) {
    double next = passes.bytes[pass + 1];
    copied += passes.bytes[pass];
    if (passes.bytes[pass] > 0 && pass < passes.live && next > 0)
      one->windows[one->window_count++] =
          (struct dirty_window){passes.bytes[pass] / one->rate, next};
  }
  one->copy = copied / one->rate;
  for (size_t i = live; i < count; i++)
    one->rest = fmax(one->rest, known(samples[i].value[COUNTER_DIRTY]) * COUNTER_PAGE);
  if (one->rest > 0 && passes.bytes[passes.live] > 0 && one->window_count < MEASURED_WINDOWS_MAX)
    one->windows[one->window_count++] =
        (struct dirty_window){passes.bytes[passes.live] / one->rate, one->rest};
}

/* Finds the start of the next migration, where the bytes sent or the pass number drop. */
static size_t end_of_run(const struct counter_series *series, size_t from) {
  size_t i = from + 1;
  while (i < series->count &&
         series->items[i].value[COUNTER_PASS] >= series->items[i - 1].value[COUNTER_PASS] &&
         sent(&series->items[i]) >= sent(&series->items[i - 1]))
    i++;
  return i;
}

/* Returns NULL, or why the samples are unusable; `at` then receives the offending sample. */
static const char *problem_of(const struct counter_sample *samples, size_t count, size_t *at) {
  for (size_t i = 1; i < count; i++) {
    *at = i;
    if (samples[i].at < samples[i - 1].at)
      return "the time goes backwards here (a clock change, or the end of daylight saving time)";
    if (samples[i].at - samples[i - 1].at > CLOCK_JUMP)
      return "the time jumps here (a change of clock or time zone, or the start of daylight saving "
             "time)";
    if (samples[i].at - samples[i - 1].at > 10 &&
        samples[i].value[COUNTER_PASS] > samples[i - 1].value[COUNTER_PASS] + 1)
      return "values are missing before this line, including whole passes";
  }
  *at = 0;
  if (samples[0].value[COUNTER_PASS] < 0)
    return "\"Transfer Pass: Number\" was not recorded";
  if (count < 2 || sent(&samples[count - 1]) <= sent(&samples[0]))
    return "too few samples to determine the transfer rate; record \"Memory Walker: Uncompressed "
           "Bytes Sent\" and \"... Bytes Sent for Compression\" once per second";
  if (samples[0].value[COUNTER_PASS] > 1)
    return "its first pass was not recorded, so the memory in use is unknown";
  return NULL;
}

static void note(struct measured_file *file, const struct counter_series *series,
                 const struct counter_sample *sample, const char *what, const char *consequence) {
  text_format(&file->measurements->notes, "%s:%zu: %s: %s; %s\n", file->path,
              file->sheet.rows[sample->row].line, series->machine, what, consequence);
}

/* A total that is missing for a while would look like the beginning of another migration. */
static void drop_incomplete(struct counter_series *series, struct measured_file *file) {
  static const enum counter_kind needed[] = {COUNTER_PASS, COUNTER_PLAIN, COUNTER_PACKED};
  size_t kept = 0;
  for (size_t i = 0; i < series->count; i++) {
    bool lacks = false;
    for (size_t k = 0; kept > 0 && k < sizeof needed / sizeof needed[0]; k++)
      lacks = lacks || (series->items[i].value[needed[k]] < 0 &&
                        series->items[kept - 1].value[needed[k]] >= 0);
    if (lacks)
      note(file, series, &series->items[i], "a counter has no value", "this sample is not used");
    else
      series->items[kept++] = series->items[i];
  }
  series->count = kept;
}

/* Notes the gaps in a migration that is still usable. */
static void note_gaps(struct measured_file *file, const struct counter_series *series,
                      const struct counter_sample *run, size_t count) {
  double usual = INFINITY;
  for (size_t i = 1; i < count; i++)
    usual = fmin(usual, fmax(run[i].at - run[i - 1].at, 1));
  for (size_t i = 1; i < count; i++)
    if (run[i].at - run[i - 1].at > 2.5 * usual)
      note(file, series, &run[i], "values are missing before this line",
           "a constant transfer rate is assumed");
  if (run[count - 1].row + 1 == file->sheet.row_count &&
      run[count - 1].value[COUNTER_BLACKOUT] == 0)
    note(file, series, &run[count - 1], "the file ends before the blackout",
         "later passes may be missing");
}

/* Counters that exist while nothing is copied. */
static bool is_idle(const struct counter_sample *sample) {
  return sample->value[COUNTER_PASS] == 0 && sent(sample) == 0;
}

void counter_samples_measure(struct counter_samples *samples, struct measured_file *file) {
  for (size_t s = 0; s < samples->count && !samples->failed; s++) {
    struct counter_series *series = &samples->series[s];
    drop_incomplete(series, file);
    add_up_rates(series);
    for (size_t from = 0, to = 0; from < series->count; from = to) {
      size_t at = 0;
      to = from + 1;
      if (is_idle(&series->items[from]))
        continue;
      to = end_of_run(series, from);
      const struct counter_sample *run = &series->items[from];
      const char *problem = problem_of(run, to - from, &at);
      size_t line = file->sheet.rows[run[at].row].line;
      if (problem != NULL) {
        note(file, series, &run[at], problem, "skipped");
        continue;
      }
      struct measurement *one =
          measurements_add(file->measurements, file->path, line, series->machine);
      samples->failed = one == NULL;
      if (one == NULL)
        return;
      snprintf(one->host, sizeof one->host, "%s", series->host);
      measure_samples(one, run, to - from);
      note_gaps(file, series, run, to - from);
    }
  }
}
