/* Measures what-if trials: simulated years of a cluster with random crashes. */
#include "sim/planning/whatif/arm_world.h"
#include "sim/planning/whatif/findings.h"
#include "sim/planning/whatif/results_database.h"
#include "sim/planning/whatif/summary.h"
#include "tools/command/bench/bench.h"
#include "tools/command/common/saved_scenario.h"
#include "tools/command/subcommands.h"
#include "tools/command/whatif/study_folder.h"
#include "tools/command/whatif/study_jobs.h"
#include <stdio.h>
#include <stdlib.h>

enum { STUDY_ERROR_SIZE = 1024 };

struct cluster_size {
  unsigned hosts, machines;
  unsigned volumes; /* of Storage Spaces Direct, which hold the machines */
};

static const struct cluster_size usual = {16, 400, 0};

static const char year_of_crashes[] =
    "\ntrial\nfault host * crash mean=365d for=4h spread=1.0\noperator after=1h\nhorizon 365d\n";

static void write_volumes(struct cluster_size size, struct text *text) {
  if (size.volumes == 0)
    return;
  text_add(text, "\nEnable-ClusterS2D");
  for (unsigned i = 0; i < size.volumes; i++)
    text_format(text, "\nNew-Volume V%u -Size 4TB", i);
  for (unsigned i = 0; i < size.machines; i++)
    text_format(text, "\nvolume \"Cluster Virtual Disk (V%u)\" holds VM%u", i % size.volumes, i);
}

/* Machines of 4 to 64 GiB on hosts that they fill to so many percent. */
static void write_study(struct cluster_size size, unsigned percent, struct text *text) {
  static const unsigned sizes[] = {4, 4, 8, 8, 8, 8, 8, 16, 16, 32}; /* GiB */
  unsigned long all = 0, taken[NODES_MAX] = {0};
  for (unsigned i = 0; i < size.machines; i++)
    all += sizes[i % 10];
  text_add(text, "network LM bandwidth=10Gbit\n");
  for (unsigned i = 0; i < size.hosts; i++)
    text_format(text, "host HV%u memory=%luGiB\n", i, all * 100 / percent / size.hosts);
  for (unsigned i = 0; i < size.machines; i++) {
    unsigned least = 0;
    for (unsigned host = 1; host < size.hosts; host++)
      least = taken[host] < taken[least] ? host : least;
    taken[least] += sizes[i % 10];
    text_format(text, "vm VM%u on HV%u memory=%uGiB load=light\n", i, least, sizes[i % 10]);
  }
  text_add(text, "New-Cluster -Name LAB -Node HV0");
  for (unsigned i = 1; i < size.hosts; i++)
    text_format(text, ",HV%u", i);
  for (unsigned i = 0; i < size.machines; i++)
    text_format(text, "\nAdd-ClusterVirtualMachineRole -VMName VM%u", i);
  write_volumes(size, text);
  text_add(text, year_of_crashes);
}

/* Frees the text. */
static bool take_study(struct text *text, struct study *study) {
  char error[STUDY_ERROR_SIZE] = "out of memory";
  bool ok = !text->failed && study_take("a measured study", text, study, error, sizeof error);
  text_free(text);
  if (!ok)
    (void)complain("bench: %s", error);
  return ok;
}

static bool make_study(struct cluster_size size, unsigned percent, struct study *study) {
  struct text text = {0};
  write_study(size, percent, &text);
  return take_study(&text, study);
}

/* Trials a second of processor time; 0 with a sentence on standard error. */
static double try_years(const struct study *study, double *copies) {
  char error[STUDY_ERROR_SIZE];
  struct outcome outcome;
  struct world *common = NULL;
  struct arm_world *arm = NULL;
  bool ok = arm_world_common(study, &common, error, sizeof error) &&
            (arm = arm_world_open(study, common, 0, error, sizeof error)) != NULL;
  unsigned trials = 0, copied = 0;
  double began = bench_processor_time(), took = 0;
  while (ok && (took < bench_duration() || trials < 4)) {
    ok = arm_world_try(arm, ++trials, &outcome, error, sizeof error);
    took = bench_processor_time() - began;
  }
  struct world *copy = ok && copies != NULL ? world_copy(common) : NULL;
  began = bench_processor_time();
  for (double past = 0; copy != NULL && past < bench_duration() / 4;
       past = bench_processor_time() - began) {
    world_restore(copy, common);
    *copies = ++copied / (bench_processor_time() - began + 1e-9);
  }
  world_destroy(copy);
  arm_world_close(arm);
  world_destroy(common);
  if (!ok)
    (void)complain("bench: %s", error);
  return ok ? trials / took : 0;
}

bool bench_years(uint32_t percent, uint32_t other, struct bench_sample *sample) {
  struct study full = {0}, rest = {0};
  if (make_study(usual, percent, &full) && make_study(usual, other, &rest)) {
    sample->value = try_years(&full, NULL);
    sample->yardstick = try_years(&rest, NULL);
  }
  study_free(&full);
  study_free(&rest);
  return sample->value > 0 && sample->yardstick > 0;
}

bool bench_pool_years(uint32_t percent, uint32_t volumes, struct bench_sample *sample) {
  struct study with = {0}, without = {0};
  if (make_study((struct cluster_size){usual.hosts, usual.machines, volumes}, percent, &with) &&
      make_study(usual, percent, &without)) {
    sample->value = try_years(&with, NULL);
    sample->yardstick = try_years(&without, NULL);
  }
  study_free(&with);
  study_free(&without);
  return sample->value > 0 && sample->yardstick > 0;
}

bool bench_large_years(uint32_t hosts, uint32_t machines, struct bench_sample *sample) {
  struct study large = {0}, small = {0};
  if (bench_duration() < 0.1) { /* --quick */
    hosts /= 4;
    machines /= 4;
  }
  if (make_study((struct cluster_size){hosts, machines, 0}, 90, &large) &&
      make_study(usual, 90, &small)) {
    sample->value = try_years(&large, NULL);
    sample->yardstick = try_years(&small, NULL);
  }
  study_free(&large);
  study_free(&small);
  return sample->value > 0 && sample->yardstick > 0;
}

/* Each host has room for one more VM.  HV0 is lost for good, and `stranded` of its VMs fit nowhere.
 */
static double try_stranded_years(uint32_t hosts, uint32_t stranded) {
  struct text text = {0};
  struct study study = {0};
  unsigned each = hosts - 1 + stranded;
  text_add(&text, "network LM bandwidth=10Gbit\n");
  for (unsigned i = 0; i < hosts; i++)
    text_format(&text, "host HV%u memory=%uGiB\n", i, 16 * (each + 1) + 8);
  for (unsigned i = 0; i < hosts * each; i++)
    text_format(&text, "vm VM%u on HV%u memory=16GiB\n", i, i % hosts);
  text_add(&text, "New-Cluster -Name LAB -Node HV0");
  for (unsigned i = 1; i < hosts; i++)
    text_format(&text, ",HV%u", i);
  text_add(&text, "\nGet-VM | Add-ClusterVirtualMachineRole\nfault host HV0 crash");
  text_add(&text, year_of_crashes);
  double rate = take_study(&text, &study) ? try_years(&study, NULL) : 0;
  study_free(&study);
  return rate;
}

bool bench_stranded_years(uint32_t hosts, uint32_t stranded, struct bench_sample *sample) {
  sample->yardstick = try_stranded_years(hosts, stranded / 10);
  sample->value = try_stranded_years(hosts, stranded);
  return sample->value > 0 && sample->yardstick > 0;
}

bool bench_world_copies(uint32_t percent, uint32_t unused, struct bench_sample *sample) {
  struct study study = {0};
  (void)unused;
  if (make_study(usual, percent, &study))
    sample->yardstick = try_years(&study, &sample->value);
  study_free(&study);
  return sample->value > 0 && sample->yardstick > 0;
}

/* --quick: too few to judge by. */
static uint32_t trials_for(uint32_t trials) {
  return bench_duration() < 0.1 ? trials / 20 : trials;
}

/* --- results --- */

static bool write_results(const struct findings *findings) {
  char error[STUDY_ERROR_SIZE];
  struct text text = {0};
  size_t size = 0;
  unsigned char *database =
      results_database_make(findings, WSFCSIM_VERSION, &size, error, sizeof error);
  study_result_csv(&findings->asked, &text);
  bool ok = database != NULL && summary_write(findings, WSFCSIM_VERSION, &text) &&
            summary_write_for_report(findings, WSFCSIM_VERSION, "bench", &text);
  free(database);
  text_free(&text);
  return ok;
}

/* Trials whose results are written in a second, and that run in one. */
bool bench_results(uint32_t percent, uint32_t trials, struct bench_sample *sample) {
  struct study study = {0};
  struct findings findings;
  char error[STUDY_ERROR_SIZE] = "out of memory";
  trials = trials_for(trials);
  if (!make_study(usual, percent, &study))
    return false;
  double began = bench_processor_time();
  bool ok =
      findings_open(&findings, &study, 1, false) &&
      findings_run(&findings, &(struct study_trials){trials, 1, 0, 1}, NULL, error, sizeof error);
  double ran = bench_processor_time();
  ok = ok && write_results(&findings);
  sample->yardstick = trials / (ran - began);
  sample->value = trials / (bench_processor_time() - ran + 1e-9);
  findings_free(&findings);
  study_free(&study);
  return ok || complain("bench: %s", error) == EXIT_AS_EXPECTED;
}

/* --- processes --- */

/* Trials a second of the wall clock. */
static double run_jobs(const char *folder, char *study, size_t jobs, size_t trials) {
  double began = bench_clock();
  struct study_jobs_end end = study_jobs_run(&(struct study_jobs){.arguments = &study,
                                                                  .argument_count = 1,
                                                                  .trials = trials,
                                                                  .seed = 1,
                                                                  .no_guesses = true,
                                                                  .jobs = jobs,
                                                                  .folder = folder});
  double took = bench_clock() - began;
  for (size_t i = 1; i <= jobs; i++) {
    char part[STUDY_PATH_ROOM + 32];
    snprintf(part, sizeof part, "%s/%zu", folder, i);
    study_folder_remove_part(part);
  }
  return end.stopped || end.died || end.refused ? 0 : (double)trials / took;
}

bool bench_jobs(uint32_t jobs, uint32_t trials, struct bench_sample *sample) {
  char folder[STUDY_PATH_ROOM], path[STUDY_PATH_ROOM + 32];
  struct text text = {0};
  trials = trials_for(trials);
  if (study_folder_make_temporary(folder) != EXIT_AS_EXPECTED)
    return false;
  snprintf(path, sizeof path, "%s/measured.scn", folder);
  write_study(usual, 90, &text);
  char error[OUTPUT_ERROR_SIZE];
  if (output_write(path, &scenario_output, &text, error)) {
    sample->yardstick = run_jobs(folder, path, 1, trials);
    sample->value = run_jobs(folder, path, jobs, trials);
  }
  text_free(&text);
  (void)remove(path);
  study_folder_remove(folder);
  return sample->value > 0 && sample->yardstick > 0;
}
