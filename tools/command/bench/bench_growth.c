/* Whole scenarios whose cost could grow faster than their size, each against a tenth of it. */
#include "sim/scenario/scenario.h"
#include "tools/command/bench/bench.h"
#include "tools/command/subcommands.h"

enum { GROWTH_HOSTS = 16, GROWTH_FEW_VMS = 100, GROWTH_DISK_FILES = 1000, GROWTH_ERROR_SIZE = 512 };

typedef void growth_writer(uint32_t size, struct text *text);

void bench_write_cluster(uint32_t vms, struct text *text) {
  text_add(text, "network LAN bandwidth=10Gbit\n");
  for (unsigned host = 0; host < GROWTH_HOSTS; host++)
    text_format(text, "host H%u memory=4TiB\n", host);
  for (unsigned vm = 0; vm < vms; vm++)
    text_format(text, "vm v%u on H%u memory=4GiB\n", vm, vm % GROWTH_HOSTS);
  text_add(text, "New-Cluster -Name LAB -Node H0");
  for (unsigned host = 1; host < GROWTH_HOSTS; host++)
    text_format(text, ",H%u", host);
  text_add(text, " | Out-Null\n");
  for (unsigned vm = 0; vm < vms; vm++)
    text_format(text, "Add-ClusterVirtualMachineRole -VMName v%u | Out-Null\n", vm);
}

static void write_growth_drain(uint32_t vms, struct text *text) {
  bench_write_cluster(vms, text);
  text_add(text, "Suspend-ClusterNode H0 -Drain -Wait | Out-Null\n");
}

static void write_never(uint32_t vms, struct text *text) {
  write_growth_drain(vms, text);
  text_add(text, "check never role * State Failed\n");
}

static void write_downtime(uint32_t vms, struct text *text) {
  write_growth_drain(vms, text);
  text_add(text, "check downtime * below 10s\n");
}

static void write_final_checks(uint32_t vms, struct text *text) {
  write_growth_drain(vms, text);
  for (unsigned vm = 0; vm < vms; vm++)
    text_format(text, "check downtime v%u below 10s\n", vm);
}

static void write_checked_moves(uint32_t moves, struct text *text) {
  bench_write_cluster(GROWTH_FEW_VMS, text);
  for (unsigned i = 0; i < moves; i++) {
    unsigned vm = i % GROWTH_FEW_VMS;
    text_format(text, "Move-ClusterVirtualMachineRole v%u -Node H%u | Out-Null\n", vm,
                (vm + 1 + i / GROWTH_FEW_VMS) % GROWTH_HOSTS);
    text_format(text, "check downtime v%u below 1h\n", vm);
  }
}

static void write_overlapping_faults(uint32_t faults, struct text *text) {
  bench_write_cluster(GROWTH_FEW_VMS, text);
  for (unsigned i = 0; i < faults; i++)
    text_format(text, "fault storage H%u slow=%u mean=1d for=6h\n", i % 4, 2 + i % 7);
  text_add(text, "advance 30d\n");
}

static void write_faults_of_all(uint32_t vms, struct text *text) {
  bench_write_cluster(vms, text);
  text_add(text, "fault vm * hangs mean=30d for=1h\nadvance 30d\n");
}

static void write_pipelines(uint32_t vms, struct text *text) {
  bench_write_cluster(vms, text);
  text_add(text, "Get-ClusterGroup v* | Get-VM | Get-ClusterGroup | Out-Null\n"
                 "Get-ClusterGroup v* | Stop-ClusterGroup | Out-Null\n");
}

static void write_disk_files(uint32_t volumes, struct text *text) {
  assert(volumes > 0);
  bench_write_cluster(0, text);
  for (unsigned disk = 1; disk <= volumes; disk++)
    text_format(text, "disk %u size=40TiB\n", disk);
  text_add(text, "Get-ClusterAvailableDisk | Add-ClusterDisk | Out-Null\n");
  for (unsigned disk = 1; disk <= volumes; disk++)
    text_format(text, "Add-ClusterSharedVolume \"Cluster Disk %u\" | Out-Null\n", disk);
  for (unsigned i = 0; i < GROWTH_DISK_FILES; i++)
    text_format(text, "New-VHD C:\\ClusterStorage\\Volume%u\\f%u.vhdx -SizeBytes 40GB | Out-Null\n",
                i % volumes + 1, i);
}

/* Returns the size divided by the processor time, or 0 with a message on standard error. */
static double run_grown(growth_writer *write, uint32_t size) {
  static const struct scenario_options in_memory = {.database = NULL};
  char error[GROWTH_ERROR_SIZE] = "out of memory";
  struct text text = {.bytes = NULL};
  struct scenario_file file;
  write(size, &text);
  bool is_read = !text.failed && scenario_file_parse("measured.scn", text_get(&text), text.used,
                                                     &file, error, sizeof error);
  text_free(&text);
  if (!is_read) {
    (void)complain("bench: %s", error);
    return 0;
  }
  double began = bench_processor_time(), took = 0, done = 0;
  bool ok = true;
  while (ok && took < bench_duration()) {
    struct scenario_result result = scenario_run("measured.scn", &file, &in_memory);
    ok = result.end == SCENARIO_AS_EXPECTED;
    if (!ok)
      (void)complain("bench: %s", text_get(&result.report));
    scenario_result_free(&result);
    done += size;
    took = bench_processor_time() - began;
  }
  scenario_file_free(&file);
  return ok ? done / took : 0;
}

bool bench_growth(uint32_t shape, uint32_t size, struct bench_sample *sample) {
  static growth_writer *const writers[] = {[GROWTH_NEVER] = write_never,
                                           [GROWTH_DOWNTIME] = write_downtime,
                                           [GROWTH_FINAL_CHECKS] = write_final_checks,
                                           [GROWTH_CHECKED_MOVES] = write_checked_moves,
                                           [GROWTH_OVERLAPS] = write_overlapping_faults,
                                           [GROWTH_FAULTS_OF_ALL] = write_faults_of_all,
                                           [GROWTH_PIPELINES] = write_pipelines};
  size = bench_duration() < 0.1 ? size / 50 : size; /* --quick */
  sample->yardstick = run_grown(writers[shape], size / 10);
  sample->value = run_grown(writers[shape], size);
  return sample->yardstick > 0 && sample->value > 0;
}

bool bench_disk_files(uint32_t volumes, uint32_t fewer, struct bench_sample *sample) {
  sample->yardstick = run_grown(write_disk_files, fewer) / fewer * GROWTH_DISK_FILES;
  sample->value = run_grown(write_disk_files, volumes) / volumes * GROWTH_DISK_FILES;
  return sample->yardstick > 0 && sample->value > 0;
}
