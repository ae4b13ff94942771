#include "sim/planning/calibrate/migration_replay.h"
#include "sim/requests/world.h"
#include "sim/scenario/session.h"
#include <stdio.h>
#include <string.h>

enum { ROOM_FOR_OWN_GROUPS = 16 }; /* the cluster's core groups */

/* Runs every line of a text. */
static bool run_lines(struct session *session, struct text *lines) {
  bool good = !lines->failed;
  char *line = lines->bytes;
  while (good && line != NULL && *line != '\0') {
    char *end = strchr(line, '\n');
    *end = '\0';
    struct session_answer answer = session_run(session, line, false);
    good = answer.ok && !answer.refused;
    line = end + 1;
  }
  text_clear(lines);
  return good;
}

static void lay_out(const struct calibration *calibration, struct calibrated_machine machine,
                    struct text *lines) {
  text_format(lines, "level 2019\nhost A memory=100000TiB idle-cores=%u\nhost B memory=100000TiB\n",
              calibration_idle_cores(calibration));
  calibration_print_world(calibration, lines);
  snprintf(machine.name, sizeof machine.name, "V");
  calibration_print_machine(&machine, "A", lines);
  text_add(lines, "New-Cluster -Name C -Node A,B\nAdd-ClusterVirtualMachineRole -VMName V\n"
                  "Move-ClusterVirtualMachineRole -Name V -Node B -Wait 0\n");
}

/* Returns whether the migration has ended, and records its duration. */
static bool take_result(const struct session *session, struct replayed *one) {
  struct migration_report report;
  world_report_migration(session_world(session), 0, &report);
  one->total = (double)(report.ended_at - report.requested_at) / 1e6;
  one->blackout = (double)(report.resumed_at - report.stopped_at) / 1e6;
  return report.ended_at != 0 && report.resumed_at != 0;
}

bool replay(const struct calibration *calibration, struct replayed *one) {
  uint32_t own = ROOM_FOR_OWN_GROUPS;
  struct cluster_limits limits = {.nodes = 2,
                                  .networks = 1,
                                  .groups = 1 + own,
                                  .resources = 2 + 2 * own,
                                  .vms = 1,
                                  .properties = 2 * own};
  struct scenario_options options = {.limits = &limits};
  char error[512];
  struct text lines = {0};
  struct session *session = session_open(&options, error, sizeof error);
  bool good = session != NULL;
  lay_out(calibration, one->machine, &lines);
  good = good && run_lines(session, &lines);
  for (int hours = 0; good && !take_result(session, one); hours++) {
    text_add(&lines, "advance 1h\n");
    good = hours < 1000 && run_lines(session, &lines);
  }
  if (session != NULL)
    session_close(session);
  text_free(&lines);
  return good;
}
