/* Help and completion, in a console with a cluster. */
#include "sim/requests/world.h"
#include "sim/scenario/commands/command_table.h"
#include "sim/training/console/command_list.h"
#include "sim/training/console/console_completion.h"
#include "sim/training/console/session_console.h"
#include "tests/support/test.h"
#include <string.h>

static struct session *session;
static struct session_console console;

static const char *type(const char *text) {
  (void)session_console_run(&console, text);
  return text_get(&console.output);
}

static void open_console(void) {
  char error[256];
  session = session_open(&(struct scenario_options){0}, error, sizeof error);
  cr_assert_not_null(session, "%s", error);
  cr_assert(session_console_open(&console, session));
  type("host HV01 memory=64GiB\nhost HV02 memory=64GiB\nhost HV03 memory=64GiB\n"
       "host HV04 memory=64GiB\nnetwork Management bandwidth=10Gbit address=10.0.10.0/24\n"
       "disk 1 size=1TiB gpt\nvm WEB01 on HV01 memory=1GiB\nvm APP01 on HV02 memory=1GiB\n"
       "New-Cluster -Name HVC01 -Node HV01,HV02,HV03\nAdd-ClusterVirtualMachineRole WEB01\n"
       "$g = Get-ClusterGroup WEB01; $nodes = Get-ClusterNode; $table = @{ Colour = 1 }");
  cr_assert_str_empty(text_get(&console.errors), "%s", text_get(&console.errors));
}

static void close_console(void) {
  session_console_close(&console);
  session_close(session);
}

TestSuite(console_help, .init = open_console, .fini = close_console);

Test(console_help, answers) {
  static const struct {
    const char *text, *has, *lacks;
  } rows[] = {
      {"Get-Help", "Get-Command *PART*", "SYNTAX"},
      {"Get-Help set-clusterquorum", "Configures or removes", "EXAMPLES"},
      {"Set-ClusterQuorum -?", "-FileShareWitness", "PARAMETERS"},
      {"help Set-ClusterQuorum -Ex", "Set-ClusterQuorum -NoWitness\n", "DESCRIPTION"},
      {"Get-Help -Full -Name Set-ClusterQuorum", "-ContainerName VALUE   (not mod", "REMARKS"},
      {"Get-Help Suspend-ClusterNode -Parameter Dr*", "-Drain\n", "-Wait"},
      {"help Suspend-ClusterNode", "Not modelled yet: -RetryDrainOnFailure", "-WhatIf"},
      {"Get-Help ft", "Format-Table", "Format-List"},
      {"Get-Help *Quorum", "Get-ClusterQuorum", "SYNTAX"},
      {"Get-Help quorum", "Set-ClusterQuorum", "SYNTAX"},
      {"Get-Help advance", "advance DURATION", "SYNTAX"},
      {"Get-Command *affinity*", "New-ClusterAffinityRule", "Get-VM"},
      {"Get-Command -Module Hyper-V -Verb Start,Stop", "Stop-VM", "ClusterNode"},
      {"(gcm -Noun ClusterNode -Verb Su*).Name", "Suspend-ClusterNode\n", "Get-"},
      {"(Get-Command Get-PhysicalDisk).Source", "Storage\n", "Get-"},
      {"(Get-Command Add-ClusterDisk).Source", "FailoverClusters\n", "Storage"},
      {"Get-Command Measure-Object -Syntax", "[-Sum]", "Cmdlet"},
  };
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    const char *output = type(rows[i].text);
    cr_expect(strstr(output, rows[i].has) != NULL && strstr(output, rows[i].lacks) == NULL &&
                  console.errors.used == 0,
              "%s: %s%s", rows[i].text, output, text_get(&console.errors));
  }
}

Test(console_help, errors) {
  static const char *const rows[][2] = {
      {"Get-Help Get-Nothing", "unknown command 'Get-Nothing'"},
      {"Get-Command Get-Nothing", "unknown command 'Get-Nothing'"},
      {"Get-Help Enable-VMReplication", "exists in Windows"},
      {"Get-Help Get-VM -Online", "-Online"},
      {"Get-Command -Noun", "needs a value"},
      {"Get-Help Get-VM Stop-VM", "twice"},
  };
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    cr_expect_str_empty(type(rows[i][0]), "%s", rows[i][0]);
    cr_expect(strstr(text_get(&console.errors), rows[i][1]) != NULL, "%s: %s", rows[i][0],
              text_get(&console.errors));
  }
}

/* The cluster may refuse an example, but the console must understand it. */
Test(console_help, examples_are_valid) {
  static const char *const rows[][2] = {
#define EXAMPLE(cmdlet, line) {cmdlet, line},
#include "sim/training/console/help_examples.def"
#undef EXAMPLE
  };
  cr_assert(session_snapshot(session, "start").ok);
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    type(rows[i][1]);
    cr_expect_str_empty(text_get(&console.errors), "%s: %s", rows[i][1], text_get(&console.errors));
    cr_expect(scenario_word_find(rows[i][0]) != NULL && strstr(rows[i][1], rows[i][0]) != NULL);
    cr_assert(session_restore(session, "start").ok);
  }
}

Test(console_help, every_cmdlet_is_listed_once) {
  struct listed_command command, found;
  for (size_t position = 0; command_list_next(&position, &command);)
    cr_expect(command_list_find(command.name, &found) && found.help == command.help, "%s",
              command.name);
}

static void find_names(void *context, const char *line, struct completion *completion) {
  completion_find(line, world_cluster(session_world(context)), NULL, completion);
}

Test(console_help, completion) {
  /* The text, the part that is replaced, and the candidates. */
  static const char *const rows[][3] = {
      {"Get-ClusterNode | ft Na", "Na", "Name"},
      {"Get-VM | sort Name | select Name,Upt", "Upt", "Uptime"},
      {"Get-ClusterGroup|? OwnerN", "OwnerN", "OwnerNode"},
      {"Get-ClusterNode | ? State -eq Pa", "Pa", "Paused"},
      {"Get-ClusterNode | ? { $_.State -ne 'Do", "Do", "Down"},
      {"Get-ClusterGroup | ? { $_.Sta", "Sta", "State StatusInformation"},
      {"Get-ClusterGroup | % { \"$($_.OwnerNode.NodeW", "NodeW", "NodeWeight"},
      {"Get-ClusterNode |\n  % {\n $_.NodeW", "NodeW", "NodeWeight"},
      {"$nodes | ft NodeW", "NodeW", "NodeWeight"},
      {"(Get-Cluster).Same", "Same", "SameSubnetDelay SameSubnetThreshold"},
      {"(Get-ClusterNetwork | ? Name -eq 'a)b').Ro", "Ro", "Role"},
      {"Get-NetAdapter | ft LinkS", "LinkS", "LinkSpeed"},
      {"$g.Pri", "Pri", "Priority"},
      {"$nodes[0].NodeW", "NodeW", "NodeWeight"},
      {"$nodes.Cou", "Cou", "Count"},
      {"$table.c", "c", "Colour"},
      {"$unset.", "", ""},
      {"Get-ClusterNode $no", "$no", "$nodes"},
      {"Move-ClusterVirtualMachineRole WEB01 -MigrationType ", "",
       "Live Quick Shutdown ShutdownForce TurnOff"},
      {"Resume-ClusterNode HV01 -Failback I", "I", "Immediate"},
      {"$x = Get-ClusterGroup W", "W", "WEB01"},
      {"foreach ($n in Get-ClusterNode HV02", "HV02", "HV02"},
      {"Get-VM; Get-ClusterGroup \"Cluster G", "\"Cluster G", "\"Cluster Group\""},
      {"Get-VM | Measure-O", "Measure-O", "Measure-Object"},
      {"Stop-VM WEB01 -Wh", "-Wh", "-WhatIf"},
      {"Get-VM | sort -Desc", "-Desc", "-Descending"},
      {"Get-Help Get-Mem", "Get-Mem", "Get-Member"},
      {"fault host HV01 cra", "cra", "crash"},
  };
  static struct completion completion;
  uint64_t digest = world_digest(session_world(session));
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    console_complete(console.console, rows[i][0], find_names, session, &completion);
    struct text printed = {0};
    for (size_t k = 0; k < completion.count; k++)
      text_format(&printed, "%s%s", k > 0 ? " " : "", completion.candidates[k]);
    cr_expect_str_eq(text_get(&printed), rows[i][2], "%s: %s", rows[i][0], text_get(&printed));
    cr_expect_str_eq(rows[i][0] + completion.from, rows[i][1], "%s", rows[i][0]);
    text_free(&printed);
  }
  cr_assert_eq(world_digest(session_world(session)), digest);
}
