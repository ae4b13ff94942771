/* What our PowerShell modules accept, the scenario language accepts too, and so does the console.
 * Each difference has a row here, and a row that is no longer a difference fails the test. */
#include "model/state/object_name.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/cmdlets/parameter_table.h"
#include "sim/scenario/commands/command_table.h"
#include "sim/scenario/session.h"
#include "tests/support/test.h"
#include <stdio.h>
#include <string.h>

enum { FIELDS_MAX = 12, LINE_SIZE = 1024 };

static const char *const modules[] = {"FailoverClusters", "Hyper-V", "ClusterAwareUpdating"};

struct row {
  char line[LINE_SIZE];
  char *field[FIELDS_MAX];
  size_t count;
};

static bool read_row(FILE *file, struct row *row) {
  bool quoted = false;
  if (fgets(row->line, sizeof row->line, file) == NULL)
    return false;
  row->line[strcspn(row->line, "\r\n")] = '\0';
  row->field[0] = row->line;
  row->count = 1;
  for (char *at = row->line; *at != '\0' && row->count < FIELDS_MAX; at++) {
    quoted = quoted != (*at == '"');
    if (*at == ',' && !quoted) {
      *at = '\0';
      row->field[row->count++] = at + 1;
    }
  }
  return true;
}

/* Opens a table of a module, after its heading. */
static FILE *open_table(const char *module, const char *table) {
  char path[LINE_SIZE];
  struct row heading;
  (void)snprintf(path, sizeof path, WSFCSIM_SOURCE "/clients/powershell/data/%s/%s.csv", module,
                 table);
  FILE *file = fopen(path, "r");
  cr_assert(file != NULL && read_row(file, &heading), "%s cannot be read", path);
  return file;
}

/* Columns of parameters.csv, classes.csv and cmdlets.csv. */
enum { TYPE = 2, ALIASES = 7, MODELLED = 8, KNOWN = 3, HANDLER = 5 };

static bool is_refused(const char *cell) {
  return strncmp(cell, "no", 2) == 0;
}

/* --- known differences --- */

struct difference {
  const char *pattern;
  bool seen;
};

static void expect_listed(struct difference *differences, const char *name) {
  bool listed = false;
  for (; differences->pattern != NULL; differences++)
    if (name_pattern_matches(differences->pattern, name))
      listed = differences->seen = true;
  cr_expect(listed, "only the modules have %s", name);
}

static void expect_all_seen(const struct difference *differences) {
  for (; differences->pattern != NULL; differences++)
    cr_expect(differences->seen, "%s is no difference: remove its row", differences->pattern);
}

/* --- the tests --- */

Test(module_parity, cmdlets) {
  struct difference differences[] = {{.pattern = "*-ClusterCheckpoint"},
                                     {.pattern = "*-ClusterFaultDomainXML"},
                                     {.pattern = "Get-ClusterGroupSetDependency"},
                                     {.pattern = "Export-CauReport"},
                                     {.pattern = NULL}};
  struct row row;
  for (size_t i = 0; i < sizeof modules / sizeof modules[0]; i++) {
    FILE *file = open_table(modules[i], "cmdlets");
    while (read_row(file, &row)) {
      const char *handler = row.field[HANDLER];
      /* Those of absent features only ever return nothing. */
      if (handler[0] != '\0' && strcmp(handler, "AbsentFeatures.Get") != 0 &&
          scenario_word_find(row.field[0]) == NULL)
        expect_listed(differences, row.field[0]);
    }
    (void)fclose(file);
  }
  expect_all_seen(differences);
}

static bool accepts(const char *cmdlet, const char *typed) {
  const char *name = scenario_parameter_meant(cmdlet, typed);
  for (size_t i = 0; name != NULL && i < scenario_parameter_count(); i++) {
    struct scenario_parameter parameter = scenario_parameter_at(i);
    if (parameter.name == name && strcmp(parameter.cmdlet, cmdlet) == 0)
      return parameter.modelled;
  }
  return false;
}

/* PowerShell's own, and those that take an object, which the console turns into names. */
static bool is_of_console(const struct row *row) {
  static const char *const names[] = {"AsJob",    "Confirm",       "InputObject",
                                      "Passthru", "ThrottleLimit", "WhatIf"};
  for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
    if (object_name_is(row->field[1], names[i]))
      return true;
  return strncmp(row->field[1], "VM", 2) == 0 && strncmp(row->field[TYPE], "string", 6) != 0 &&
         strcmp(row->field[TYPE], "guid") != 0;
}

static void expect_aliases(const char *cmdlet, const char *parameter, char *aliases) {
  for (char *alias = strtok(aliases, ";"); alias != NULL; alias = strtok(NULL, ";")) {
    const char *meant = scenario_parameter_meant(cmdlet, alias);
    cr_expect(meant != NULL && meant == scenario_parameter_meant(cmdlet, parameter),
              "%s -%s is no alias of -%s", cmdlet, alias, parameter);
  }
}

Test(module_parity, parameters) {
  struct difference differences[] = {{.pattern = "* -*Credential"},
                                     {.pattern = "*-VM -CompatibilityReport"},
                                     {.pattern = "Clear-ClusterNode -Cluster"},
                                     {.pattern = "Get-Cluster -Domain"},
                                     {.pattern = "Get-ClusterOwnerNode -ResourceType"},
                                     {.pattern = "Get-ClusterResourceDependency -Guid"},
                                     {.pattern = "Get-VHD -DiskNumber"},
                                     {.pattern = "Get-VMNetworkAdapter -All"},
                                     {.pattern = "Get-VMSnapshot -*Of"},
                                     {.pattern = "Get-VMSnapshot -Id"},
                                     {.pattern = "Get-VMSnapshot -SnapshotType"},
                                     {.pattern = "Reset-ClusterVMMonitoredState -Wait"},
                                     {.pattern = "Set-VMFirmware -FirstBootDevice"},
                                     {.pattern = "Set-VMFirmware -SecureBootTemplateId"},
                                     {.pattern = "Test-Cluster -ReportName"},
                                     {.pattern = NULL}};
  struct row row;
  char name[LINE_SIZE];
  for (size_t i = 0; i < sizeof modules / sizeof modules[0]; i++) {
    FILE *file = open_table(modules[i], "parameters");
    while (read_row(file, &row)) {
      if (scenario_word_find(row.field[0]) == NULL || is_refused(row.field[MODELLED]) ||
          is_of_console(&row))
        continue;
      (void)snprintf(name, sizeof name, "%s -%s", row.field[0], row.field[1]);
      if (accepts(row.field[0], row.field[1]))
        expect_aliases(row.field[0], row.field[1], row.field[ALIASES]);
      else
        expect_listed(differences, name);
    }
    (void)fclose(file);
  }
  expect_all_seen(differences);
}

static struct session *open_cluster(void) {
  static const struct scenario_options options = {.database = NULL};
  static const char *const lines[] = {"level 2025",
                                      "host N1 memory=8GiB",
                                      "network LAN bandwidth=1Gbit",
                                      "disk 1 size=1GiB",
                                      "New-Cluster LAB -Node N1",
                                      "Get-ClusterAvailableDisk | Add-ClusterDisk",
                                      "Add-ClusterSharedVolume 'Cluster Disk 1'"};
  char error[LINE_SIZE];
  struct session *session = session_open(&options, error, sizeof error);
  cr_assert_not_null(session, "%s", error);
  for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++)
    cr_assert(session_run(session, lines[i], false).ok, "%s", lines[i]);
  return session;
}

Test(module_parity, properties_of_cluster_objects) {
  static const char *const classes[] = {
      "Cluster",     "ClusterGroup",        "ClusterNetwork",  "ClusterNetworkInterface",
      "ClusterNode", "ClusterResourceType", "ClusterResource", "ClusterSharedVolume"};
  struct difference differences[] = {{.pattern = NULL}};
  struct session *session = open_cluster();
  FILE *file = open_table("FailoverClusters", "classes");
  struct row row;
  char line[LINE_SIZE];
  while (read_row(file, &row))
    for (size_t i = 0; i < sizeof classes / sizeof classes[0]; i++) {
      if (strcmp(row.field[0], classes[i]) != 0 || is_refused(row.field[KNOWN]))
        continue;
      (void)snprintf(line, sizeof line, "(Get-%s).%s", classes[i], row.field[1]);
      struct session_answer answer = session_run(session, line, false);
      if (!answer.ok || answer.refused)
        expect_listed(differences, line);
    }
  (void)fclose(file);
  session_close(session);
  expect_all_seen(differences);
}
