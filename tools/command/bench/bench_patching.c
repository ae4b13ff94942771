/* Measures whatif --patch on a cluster whose VMs are kept apart, against one without classes. */
#include "sim/planning/planner/question_cluster.h"
#include "tools/command/bench/bench.h"
#include "tools/command/subcommands.h"

static bool answer_patching(struct question_cluster *cluster) {
  static const struct study_trials one = {.count = 1, .seed = 1, .shards = 1};
  char error[SANDBOX_ERROR_SIZE] = "";
  struct study study = {0};
  struct findings findings = {0};
  struct verdict verdict = {0};
  bool ok = question_cluster_build(cluster) && question_cluster_study(cluster, &study) &&
            findings_open(&findings, &study, one.seed, false) &&
            findings_run(&findings, &one, NULL, error, sizeof error) &&
            inquiry_judge(&findings, NULL, &verdict, error);
  if (!ok)
    (void)complain("bench: no verdict on patching: %s%s", text_get(&cluster->error), error);
  verdict_free(&verdict);
  findings_free(&findings);
  study_free(&study);
  return ok;
}

/* Returns the answers per second of processor time, or 0 with a message on standard error. */
static double time_patching(uint32_t vms, uint32_t class_size) {
  struct question_cluster cluster = {.question.patch = true};
  bench_write_cluster(vms, &cluster.commands);
  for (unsigned vm = 0; class_size > 0 && vm < vms; vm++)
    text_format(&cluster.commands, "(Get-ClusterGroup v%u).AntiAffinityClassNames = \"c%u\"\n", vm,
                vm / class_size);
  double began = bench_processor_time();
  bool ok = answer_patching(&cluster);
  double took = bench_processor_time() - began;
  question_cluster_free(&cluster);
  return ok ? 1 / (took + 1e-9) : 0;
}

bool bench_patching(uint32_t vms, uint32_t class_size, struct bench_sample *sample) {
  vms = bench_duration() < 0.1 ? vms / 20 : vms; /* --quick */
  sample->yardstick = time_patching(vms, 0);
  sample->value = time_patching(vms, class_size);
  return sample->yardstick > 0 && sample->value > 0;
}
