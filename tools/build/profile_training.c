/* The training workload for profile-guided optimisation (profiled_simulation.sh): VMs migrate,
 * nodes are drained, and hosts crash and return. It reads no clock, so every build gets the same
 * profile. For the last days the VMs have devices; the compiler would otherwise take every look at
 * a device for a rare case. A second cluster is large and nearly full, so that load balancing and
 * long sweeps are trained too. A third has Storage Spaces Direct, and in a fourth a network adapter
 * keeps failing. */
#include "model/hardware/disk_file.h"
#include "model/hardware/hardware_edit.h"
#include "model/state/digest.h"
#include "model/storage/pool_volume.h"
#include "sim/engine/engine.h"
#include <stdio.h>
#include <stdlib.h>

enum {
  HOSTS = 16,
  SLOTS = 4,
  MACHINES = 8 * HOSTS,
  MACHINES_WHEN_FULL = 128 * HOSTS,
  DAYS = 48,
  DAYS_WITH_DEVICES = 16,
  MOVES_A_DAY = 1000,
  SECOND = 1000000
};

/* Rejected events are part of the workload. */
static uint32_t apply(struct engine *engine, struct event event) {
  struct effects effects;
  (void)engine_apply(engine, &event, &effects);
  return effects.created;
}

/* Without these events the profile would silently be that of another workload. */
static uint32_t require(struct engine *engine, struct event event) {
  struct effects effects;
  if (!engine_apply(engine, &event, &effects) ||
      (effects.status != WIN32_SUCCESS && effects.status != WIN32_IO_PENDING)) {
    fprintf(stderr, "profile training: event %u was refused with %u\n", (unsigned)event.kind,
            (unsigned)effects.status);
    exit(EXIT_FAILURE);
  }
  return effects.created;
}

static void pass(struct engine *engine, uint64_t microseconds) {
  uint64_t until = engine->now + microseconds, next = 0;
  while (engine_next_time(engine, &next) && next <= until)
    engine_run_next(engine);
  engine_advance_clock(engine, until);
}

static void add_hosts(struct engine *engine, uint64_t gibibytes) {
  char name[16];
  for (uint32_t host = 0; host < HOSTS; host++) {
    snprintf(name, sizeof name, "NODE%u", (unsigned)host);
    apply(engine, (struct event){.kind = EVENT_DEFINE_HOST,
                                 .argument = SLOTS,
                                 .value = gibibytes << 30,
                                 .name = name});
    apply(engine, (struct event){.kind = host == 0 ? EVENT_CREATE_CLUSTER : EVENT_ADD_NODE,
                                 .subject = host,
                                 .name = "LAB"});
    engine->idle_cores[host] = WORLD_IDLE_CORES;
  }
  apply(engine, (struct event){.kind = EVENT_DEFINE_NETWORK, .name = "LAN"});
  engine_set_bandwidth(engine, 0, UINT64_C(10000000000));
}

static void add_machine(struct engine *engine, uint32_t vm) {
  uint64_t memory = (uint64_t)(2 + vm % 7) << 30;
  char name[32];
  snprintf(name, sizeof name, "VM%u", (unsigned)vm);
  apply(engine, (struct event){.kind = EVENT_DEFINE_VM,
                               .subject = vm % HOSTS,
                               .argument = 1,
                               .value = memory,
                               .name = name});
  engine->guests[vm] =
      (struct guest_memory){.used = memory, .noise = vm % 8 == 0 ? FIXED_ONE / 10 : 0};
  guest_memory_constant_rate(&engine->guests[vm], (uint64_t)(1 + vm % 5) * 40000000);
  uint32_t group = apply(engine, (struct event){.kind = EVENT_CREATE_GROUP,
                                                .subject = vm % HOSTS,
                                                .argument = GROUP_TYPE_VIRTUAL_MACHINE,
                                                .name = name});
  for (uint32_t type = 0; type < MACHINE_TYPES; type++) {
    snprintf(name, sizeof name, "VM%u %u", (unsigned)vm, (unsigned)type);
    uint32_t resource =
        apply(engine,
              (struct event){
                  .kind = EVENT_CREATE_RESOURCE, .subject = group, .argument = type, .name = name});
    apply(engine, (struct event){.kind = EVENT_SET_VM_ID, .subject = resource, .argument = vm});
  }
  apply(engine, (struct event){.kind = EVENT_ONLINE_GROUP, .subject = group});
}

/* Creates a resource in a group of its own. */
static uint32_t add_resource(struct engine *engine, uint32_t host, uint32_t type,
                             const char *name) {
  uint32_t group = require(engine, (struct event){.kind = EVENT_CREATE_GROUP,
                                                  .subject = host,
                                                  .argument = GROUP_TYPE_UNKNOWN,
                                                  .name = name});
  return require(
      engine, (struct event){
                  .kind = EVENT_CREATE_RESOURCE, .subject = group, .argument = type, .name = name});
}

static void share_disk(struct engine *engine, uint32_t disk) {
  require(engine, (struct event){.kind = EVENT_ONLINE_GROUP,
                                 .subject = cluster_resource(engine->cluster, disk)->group});
  pass(engine, UINT64_C(60) * SECOND);
  require(engine, (struct event){.kind = EVENT_ADD_SHARED_VOLUME, .subject = disk});
}

/* An external switch on each host; two disks and a connected adapter in each VM. */
static void add_devices(struct engine *engine) {
  static struct hardware_edit edit;
  uint32_t disk = add_resource(engine, 0, TYPE_PHYSICAL_DISK, "Disk");
  share_disk(engine, disk);
  hardware_edit_begin(&edit, CLUSTER_NONE);
  for (uint32_t host = 0; host < HOSTS; host++) {
    uint32_t device = hardware_edit_add(&edit, hardware_of_host(host), HW_SWITCH);
    hardware_edit_set_text(&edit, device, HW_SWITCH_NAME, "Guests");
    hardware_edit_set(&edit, device, HW_SWITCH_UPLINKS, 1);
  }
  require(engine, hardware_edit_event(&edit));
  for (uint32_t vm = 0; vm < MACHINES; vm++) {
    hardware_edit_begin(&edit, vm);
    edit.defines = true;
    uint32_t adapter = hardware_edit_add(&edit, hardware_of_vm(vm), HW_ADAPTER);
    hardware_edit_set_text(&edit, adapter, HW_ADAPTER_SWITCH, "Guests");
    for (uint32_t slot = 0; slot < 2; slot++) {
      char path[64];
      snprintf(path, sizeof path, "C:\\ClusterStorage\\Volume1\\%u.vhdx",
               (unsigned)(2 * vm + slot));
      uint32_t file = hardware_edit_add(&edit, HARDWARE_CLUSTER, HW_DISK_FILE);
      hardware_edit_set_text(&edit, file, HW_DISK_FILE_PATH, path);
      hardware_edit_set(&edit, file, HW_DISK_FILE_VOLUME, file_volume_of_disk(disk, 0));
      uint32_t drive = hardware_edit_add(&edit, hardware_of_vm(vm), HW_DRIVE);
      hardware_edit_set(&edit, drive, HW_DRIVE_SLOT, slot);
      hardware_edit_set(&edit, drive, HW_DRIVE_FILE, file);
    }
    require(engine, hardware_edit_event(&edit));
  }
}

static void live_a_day(struct engine *engine, uint32_t day) {
  static const enum event_kind of_hosts[] = {EVENT_DRAIN_NODE, EVENT_RESUME_NODE,
                                             EVENT_HOST_CRASHED, EVENT_HOST_RETURNED};
  engine_set_performance(engine, day % 4 == 0 ? WORLD_COMPRESSION : WORLD_TCP);
  for (uint32_t move = 0; move < MOVES_A_DAY; move++) {
    uint64_t drawn = digest_number(day, move);
    apply(engine,
          (struct event){.kind = move % 4 == 0 ? EVENT_MOVE_GROUP_LIVE : EVENT_START_MIGRATION,
                         .subject = (uint32_t)(drawn % MACHINES),
                         .argument = (uint32_t)(drawn / MACHINES % HOSTS)});
    pass(engine, SECOND / 2);
  }
  for (uint32_t i = 0; i < 16; i++) {
    apply(engine, (struct event){.kind = of_hosts[i % 4],
                                 .subject = (day + i / 2) % HOSTS,
                                 .argument = CLUSTER_NONE});
    pass(engine, UINT64_C(3600) * SECOND);
  }
}

static struct engine *make_cluster(uint64_t gibibytes_per_host, uint32_t machines) {
  struct engine *engine = engine_create(&(struct cluster_settings){
      .limits = cluster_limits_windows(), .level = LEVEL_WS2019, .seed = 1});
  if (engine == NULL)
    exit(EXIT_FAILURE);
  add_hosts(engine, gibibytes_per_host);
  for (uint32_t vm = 0; vm < machines; vm++)
    add_machine(engine, vm);
  return engine;
}

/* One volume for each host, as Microsoft recommends. */
static struct engine *make_cluster_with_pool(void) {
  struct engine *engine = make_cluster(512, MACHINES);
  uint32_t pool = add_resource(engine, 0, TYPE_STORAGE_POOL, "Pool");
  require(engine, (struct event){.kind = EVENT_ENABLE_POOL, .subject = pool, .name = "Pool"});
  for (uint32_t host = 0; host < HOSTS; host++) {
    char name[16];
    snprintf(name, sizeof name, "Volume%u", (unsigned)host);
    uint32_t disk = add_resource(engine, host, TYPE_PHYSICAL_DISK, name);
    require(engine, (struct event){.kind = EVENT_CREATE_POOL_VOLUME,
                                   .subject = disk,
                                   .argument = resiliency_default(engine->cluster),
                                   .value = UINT64_C(1) << 40,
                                   .name = name});
    share_disk(engine, disk);
    for (uint32_t vm = host; vm < MACHINES; vm += HOSTS)
      require(engine,
              (struct event){.kind = EVENT_HOLD_ON_VOLUME, .subject = vm, .argument = disk});
  }
  return engine;
}

static void crash_hosts(struct engine *engine, uint32_t count) {
  engine_leave_unreported(engine);
  for (uint32_t i = 0; i < 2 * count; i++) {
    pass(engine, UINT64_C(4) * 3600 * SECOND);
    apply(engine, (struct event){.kind = i % 2 == 0 ? EVENT_HOST_CRASHED : EVENT_HOST_RETURNED,
                                 .subject = i / 2 % HOSTS});
  }
  engine_destroy(engine);
}

/* A second network keeps the node in the cluster. */
static void disturb_network(struct engine *engine) {
  uint32_t network = require(engine, (struct event){.kind = EVENT_DEFINE_NETWORK, .name = "Spare"});
  const struct event fault = {.kind = EVENT_INTERFACE_DOWN, .subject = network};
  const struct world_recurrence again = {
      .delay = SECOND, .every = UINT64_C(10) * SECOND, .lasts = SECOND};
  if (!engine_queue_fault_again(engine, &fault, &again))
    exit(EXIT_FAILURE);
  pass(engine, UINT64_C(48) * 3600 * SECOND);
  engine_destroy(engine);
}

int main(void) {
  disturb_network(make_cluster(512, HOSTS));
  crash_hosts(make_cluster(720, MACHINES_WHEN_FULL), 6);
  crash_hosts(make_cluster_with_pool(), 16 * HOSTS);
  struct engine *engine = make_cluster(512, MACHINES);
  for (uint32_t day = 0; day < DAYS + DAYS_WITH_DEVICES; day++) {
    if (day == DAYS)
      add_devices(engine);
    if (day == DAYS / 3) /* as scenarios run, then as the trials of a study do */
      engine_leave_unreported(engine);
    live_a_day(engine, day);
  }
  engine_destroy(engine);
  return 0;
}
