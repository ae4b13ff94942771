/* The studies that short questions stand for. */
#include "sim/planning/whatif/question.h"
#include "sim/planning/whatif/questions/loss_sets.h"
#include "sim/planning/whatif/study_result.h"
#include "sim/planning/whatif/wording.h"
#include "sim/requests/requests.h"
#include "tests/support/test.h"
#include <string.h>

#define LAYOUT                                                                                     \
  "host HV01 memory=64GiB\nhost \"HV 2\" memory=32GiB\nnetwork LM bandwidth=10Gbit\n"              \
  "vm SQL01 on HV01 memory=16GiB\nNew-Cluster -Name LAB -Node HV01,\"HV 2\"\n"                     \
  "Add-ClusterVirtualMachineRole -VMName SQL01\n"

static struct world *two_hosts(void) {
  struct world *world = world_create(
      &(struct world_settings){.level = LEVEL_WS2022, .limits = cluster_limits_windows()});
  const char *const nodes[] = {"HV01", "HV 2"};
  cr_assert_not_null(world);
  cr_assert_eq(world_define_host(world, &(struct world_host){"HV01", UINT64_C(64) << 30, 0}), 0);
  cr_assert_eq(world_define_host(world, &(struct world_host){"HV 2", UINT64_C(32) << 30, 0}), 0);
  cr_assert_eq(
      world_define_network(world, &(struct world_network){.name = "LM", .bandwidth = 10000000000}),
      0);
  struct session session = {.world = world, .node = CLUSTER_NONE, .all_access = true};
  cr_assert_eq(
      request_create_cluster(
          &session, &(struct request_cluster){.name = "LAB", .node_count = 2, .nodes = nodes}),
      0);
  return world;
}

/* Each study runs, and has the arms that were asked for. */
Test(question, studies) {
  static const struct {
    struct question question;
    size_t arms;
    const char *first;
    uint64_t outages, drains;
  } rows[] = {{{.lose = "each"}, 2, "HV 2 lost", 0, 0},
              {{.lose = "HV01"}, 1, "HV01 lost", 1, 0},
              {{.lose = "HV 2"}, 1, "HV 2 lost", 0, 0},
              {{.lose = "any:2"}, 1, "HV 2+HV01 lost", 1, 0},
              {{.lose = "HV01", .hosts = "+0,+1"}, 2, "2 hosts, HV01 lost", 1, 0},
              {{.patch = true, .reboot = "10min"}, 1, "as it is", 2, 1},
              {{.patch = true, .reboot = "1h", .network = "1Gbit,10Gbit"}, 2, "1Gbit", 2, 1},
              {{.patch = true, .parallel = "1,2,4"}, 3, "1 at a time", 2, 1},
              {{.patch = true, .network = "1Gbit,10Gbit", .parallel = "1,2"},
               4,
               "1Gbit, 1 at a time",
               2,
               1},
              {{.year = true, .hosts = "+0,+2"}, 2, "2 hosts", 0, 0}};
  struct world *world = two_hosts();
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct text text = {0};
    struct study study;
    struct study_result result;
    char error[1024] = "";
    text_add(&text, LAYOUT);
    check_row(i, question_write(&rows[i].question, world, &text, error, sizeof error));
    check_row(i, strstr(text_get(&text), "performance=") == NULL);
    cr_assert(study_take("question", &text, &study, error, sizeof error), "row %zu: %s", i, error);
    check_row(i, study.arm_count == rows[i].arms);
    check_row(i, strcmp(study.arms[0].name, rows[i].first) == 0);
    check_row(i, study.random == rows[i].question.year);
    cr_assert(
        study_run(&study, &(struct study_trials){1, 1, 0, 1}, NULL, &result, error, sizeof error),
        "row %zu: %s", i, error);
    const struct outcome *outcome = study_outcome(&result, 0, 0);
    check_row(i, rows[i].question.year || outcome->outages == rows[i].outages);
    check_row(i, outcome->drains == rows[i].drains && outcome->refused == 0);
    study_result_free(&result);
    study_free(&study);
    text_free(&text);
  }
  world_destroy(world);
}

Test(question, what_is_not_there) {
  static const struct {
    struct question question;
    const char *says;
  } rows[] = {{{.lose = "HV01,HV09"}, "no host 'HV09'"},
              {{.patch = true, .reboot = "10min", .network = "fast"}, "'fast': expected a network"},
              {{.patch = true, .parallel = "1,many"}, "'many': expected 1 to 1024"},
              {{.year = true, .hosts = "1"}, "'1': expected +0"},
              {{.year = true, .hosts = "+63"}, "+0 to +62"},
              {{.patch = true, .hosts = "-2"}, "down to -1"},
              {{.lose = "any:3"}, "expected any:1 to any:2"},
              {{.lose = "HV01+hv01"}, "'hv01' is given twice"},
              {{.lose = "HV01+HV 2,HV 2+HV01"}, "is given twice"},
              {{.lose = "HV01+"}, "no host ''"},
              {{.lose = "site:Paris"}, "no site 'Paris'"}};
  struct world *world = two_hosts();
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct text text = {0};
    char error[1024] = "";
    check_row(i, !question_write(&rows[i].question, world, &text, error, sizeof error));
    cr_assert(strstr(error, rows[i].says) != NULL, "row %zu: %s", i, error);
    text_free(&text);
  }
  world_destroy(world);
}

Test(question, combinations) {
  cr_assert_eq(loss_sets_combinations(16, 2), 120);
  cr_assert_eq(loss_sets_combinations(2, 3), 0);
  cr_assert_eq(loss_sets_combinations(64, 32), UINT64_C(1832624140942590534));
}
