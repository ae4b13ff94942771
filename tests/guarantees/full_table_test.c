/* When the table of devices and settings is full, a request is refused and changes nothing, and
 * what was accepted goes on as it would with any amount of space. */
#include "model/hardware/hardware_edit.h"
#include "model/state/digest.h"
#include "sim/requests/world_hardware.h"
#include "sim/requests/world_state.h"
#include "tests/guarantees/played_lines.h"

static const char *const setup[] = {
    "level 2022",
    "network Net bandwidth=25Gbit",
    "host N0 memory=64GiB pool-drives=2",
    "host N1 memory=64GiB pool-drives=2",
    "host N2 memory=64GiB pool-drives=2",
    "host N3 memory=64GiB pool-drives=2",
    "New-VMSwitch Lan -SwitchType Private -ComputerName N0",
    "New-Cluster -Name C -Node N0,N1,N2",
    "New-VM Old 1GB -NewVHDPath D:\\old.vhdx -NewVHDSizeBytes 9GB -ComputerName N0"};

/* Each request builds on those before it. */
static const char *const requests[] = {
    "Enable-ClusterS2D",
    "New-Volume Data -Size 50GB",
    "New-Volume Logs -Size 50GB",
    "New-Volume Backups -Size 50GB",
    "New-Volume Images -Size 50GB",
    "Add-ClusterNode N3",
    "host N4 memory=64GiB vendor=AMD features=2",
    "New-VM New 1GB -NewVHDPath E:\\new.vhdx -NewVHDSizeBytes 9GB -ComputerName N4",
    "Set-VM New -AutomaticStartAction Start -DynamicMemory -MemoryMaximumBytes 4GB",
    "Add-VMNetworkAdapter Old -SwitchName Lan",
    "Checkpoint-VM Old -SnapshotName Before",
    "Move-VMStorage Old -DestinationStoragePath C:\\ClusterStorage\\Data\\Old -AsJob",
    "fault port N1 blocked"};

/* These make the rules write rows, and need none for themselves. */
static const char *const consequences[] = {"Start-VM Old",
                                           "Start-VM New",
                                           "advance 1h",
                                           "fault drive N1 1 fail",
                                           "fault drive N2 1 lost",
                                           "fault host N4 crash for=5min",
                                           "advance 1min",
                                           "Get-StorageJob",
                                           "advance 1d",
                                           "fault host N2 crash",
                                           "advance 10min",
                                           "Remove-ClusterNode N2 -Force",
                                           "Add-ClusterNode N2",
                                           "fault host N2 return",
                                           "Add-ClusterNode N2",
                                           "Get-VM -ComputerName N0",
                                           "Get-VMNetworkAdapter Old",
                                           "Get-VMHardDiskDrive Old",
                                           "Get-VirtualDisk",
                                           "advance 1h"};

#define COUNT_OF(array) (sizeof(array) / sizeof(array)[0])

/* Adds devices that no rule reads, until requests have only `spare` rows left. */
static void fill(struct played *played, uint32_t spare) {
  static struct hardware_edit edit;
  struct world *world = played->scenario->world;
  for (uint32_t step = 64; step > 0; step /= 2)
    while (hardware_has_space(world_cluster(world), spare + step, 0)) {
      hardware_edit_begin(&edit, CLUSTER_NONE);
      for (uint32_t i = 0; i < step; i++)
        (void)hardware_edit_add(&edit, hardware_of_host(0), HW_COUNTER);
      played_expect(played, world_edit_hardware(world, &edit, NULL) == WIN32_SUCCESS, "it fits");
    }
  text_format(&played->lines, "# requests have %u rows left\n", (unsigned)spare);
}

static struct played before_request(size_t request) {
  struct played played = played_begin();
  for (size_t i = 0; i < COUNT_OF(setup); i++)
    PLAY(&played, "%s", setup[i]);
  for (size_t i = 0; i < request; i++)
    PLAY(&played, "%s", requests[i]);
  return played;
}

/* Writes their output to `output`. */
static void play_consequences(struct played *played, bool stays_full, struct text *output) {
  for (size_t i = 0; i < COUNT_OF(consequences); i++) {
    if (stays_full)
      fill(played, 0);
    (void)played_is_accepted(played, "%s", consequences[i]);
    text_format(output, "%s\n%s", consequences[i], text_get(&played->scenario->output));
    played_expect(played, hardware_has_free_slots(world_cluster(played->scenario->world), 1, 0),
                  "the rules have not used up their reserve");
  }
}

/* Returns whether the request was accepted. */
static bool try_with(size_t request, uint32_t spare, const struct text *usual) {
  struct played played = before_request(request);
  struct text output = {0};
  fill(&played, spare);
  uint64_t before = digest_cluster(world_cluster(played.scenario->world));
  bool accepted = played_is_accepted(&played, "%s", requests[request]);
  if (accepted) {
    played_expect(&played, spare > 0, "a full table refuses the request");
    play_consequences(&played, true, &output);
    cr_expect_str_eq(text_get(&output), text_get(usual), "after %s:\n%s\nexpected:\n%s",
                     requests[request], text_get(&output), text_get(usual));
  } else if (played.scenario->refused) { /* an invalid line ends a scenario, or is taken back */
    played_expect(&played, digest_cluster(world_cluster(played.scenario->world)) == before,
                  "a refused request has changed nothing");
  }
  text_free(&output);
  played_end(&played);
  return accepted;
}

Test(full_table, a_request_is_all_or_nothing) {
  for (size_t request = 0; request < COUNT_OF(requests); request++) {
    struct played roomy = before_request(request + 1);
    struct text usual = {0};
    play_consequences(&roomy, false, &usual);
    played_end(&roomy);
    for (uint32_t spare = 0; !try_with(request, spare, &usual); spare++)
      cr_assert_lt(spare, 200, "%s never fits", requests[request]);
    text_free(&usual);
  }
}

/* A stored database can have such a table.  The rules lose values then, but they must go on. */
Test(full_table, the_rules_go_on_without_their_reserve) {
  for (size_t requested = 0; requested <= COUNT_OF(requests); requested++) {
    struct played played = before_request(requested);
    struct cluster *cluster = played.scenario->world->engine->cluster;
    fill(&played, 0);
    while (hardware_has_free_slots(cluster, 1, 0))
      (void)hardware_add(cluster, hardware_of_host(0), HW_COUNTER, &(struct effects){0});
    for (size_t i = 0; i < COUNT_OF(consequences); i++)
      (void)played_is_accepted(&played, "%s", consequences[i]);
    played_end(&played);
  }
}
