/* Losses that get no trial of their own are judged by the proof, which knows only memory. */
#include "sim/planning/whatif/questions/survival.h"
#include "tests/support/test.h"

Test(lost_volumes, are_not_proved_to_be_survived) {
  static const struct {
    uint64_t hosts;
    enum survival survival;
    unsigned obstacle;
  } rows[] = {{0x06, SURVIVAL_PROVED, OBSTACLE_NONE}, {0x0E, SURVIVAL_NEVER, OBSTACLE_COPIES}};
  struct text scenario = {0};
  char error[SANDBOX_ERROR_SIZE];
  struct sandbox sandbox;
  struct survival_test test;
  text_add(&scenario, "level 2022\n");
  for (int i = 1; i <= 7; i++)
    text_format(&scenario, "host H%d memory=64GiB\n", i);
  text_add(&scenario, "New-Cluster -Name LAB -Node H1,H2,H3,H4,H5,H6,H7\n"
                      "Enable-ClusterS2D\nNew-Volume Data -Size 1TB\nadvance 10min\n");
  struct world *world = sandbox_build(text_get(&scenario), error);
  cr_assert(world != NULL, "%s", error);
  cr_assert(sandbox_open(&sandbox, world, NULL));
  survival_open(&test, &sandbox, world);
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct loss loss = survival_judge_quickly(&test, rows[i].hosts);
    cr_expect(loss.survival == rows[i].survival && loss.obstacle == rows[i].obstacle, "row %zu", i);
  }
  survival_close(&test);
  sandbox_close(&sandbox);
  world_destroy(world);
  text_free(&scenario);
}
