#include "sim/training/console/command_list.h"
#include "model/state/object_name.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/commands/command_table.h"
#include "sim/training/console/language/ps_session.h"
#include "sim/training/console/module_catalog.h"
#include "sim/training/console/module_steps.h"
#include <stdio.h>
#include <string.h>

static const struct ps_builtin own_cmdlets[] = {
    {"Get-Help", "help man", "Name= Examples Detailed Full Parameter=",
     "Explains a cmdlet. With wildcards, it lists the cmdlets whose names match.",
     "Get-Help Set-ClusterQuorum -Examples"},
    {"Get-Command", "gcm", "Name= Module= Verb= Noun= Syntax",
     "Lists the cmdlets that the console runs. Windows has more.",
     "Get-Command -Module FailoverClusters -Noun *Affinity*"},
    {"Invoke-Command", "icm", "ComputerName= ScriptBlock= ArgumentList=",
     "Runs a script block on other hosts. It reads your variables as $using:NAME.",
     "Invoke-Command HV02 { Get-VM }"},
    {"Clear-Host", "cls", "", "Clears the screen.", "Clear-Host"},
    {"Get-Date", "", "Format=", "Returns the simulated date and time.",
     "(Get-Date).AddMinutes(-5)"},
};

enum { OWN_COUNT = sizeof own_cmdlets / sizeof own_cmdlets[0] };

/* The first row that matches counts. */
static const struct {
  const char *patterns, *module;
} modules[] = {
    {"*-Cau*", "ClusterAwareUpdating"},
    {"*-Cluster* *-NodeToGroup*", "FailoverClusters"},
    {"*-VM* *-VHD*", "Hyper-V"},
    {"*-Storage* *-HealthFault *Disk *-Volume *-Partition *-Resiliency*", "Storage"},
    {"*-NetAdapter*", "NetAdapter"},
    {"*-NetIP* Test-NetConnection", "NetTCPIP"},
    {"*-WindowsFeature", "ServerManager"},
    {"*-WindowsUpdate Get-WU*", "PSWindowsUpdate"},
    {"*-WinEvent *-Counter", "Microsoft.PowerShell.Diagnostics"},
    {"*-Service *-Computer *-Item *-ChildItem *-Content Test-Path Test-Connection mkdir",
     "Microsoft.PowerShell.Management"},
    {"Where-Object ForEach-Object *-Command Get-Help Out-Null Out-Host *-Module Clear-Host",
     "Microsoft.PowerShell.Core"},
};

bool command_list_word(const char **words, char word[LISTED_WORD_SIZE]) {
  *words += strspn(*words, " ");
  size_t length = strcspn(*words, " ");
  (void)snprintf(word, LISTED_WORD_SIZE, "%.*s", (int)length, *words);
  *words += length;
  return length > 0;
}

bool command_list_takes(const struct scenario_parameter *parameter) {
  static const char *const handled[] = {"WhatIf", "AsJob",      "Passthru",     "InputObject",
                                        "VM",     "Credential", "ThrottleLimit"};
  for (size_t i = 0; i < sizeof handled / sizeof handled[0]; i++)
    if (object_name_is(parameter->name, handled[i]))
      return true;
  return parameter->modelled || module_steps_take(parameter->cmdlet, parameter->name);
}

const char *command_list_module(const char *name) {
  for (size_t i = 0; i < sizeof modules / sizeof modules[0]; i++)
    if (name_pattern_matches_any(modules[i].patterns, name))
      return modules[i].module;
  return "Microsoft.PowerShell.Utility";
}

static struct listed_command of_builtin(const struct ps_builtin *builtin) {
  return (struct listed_command){.name = builtin->name,
                                 .help = builtin->summary,
                                 .aliases = builtin->aliases,
                                 .parameters = builtin->parameters,
                                 .example = builtin->example};
}

/* The positions count the own cmdlets, the scenario's words, and then the built-in commands. */
bool command_list_next(size_t *position, struct listed_command *command) {
  if (*position < OWN_COUNT) {
    *command = of_builtin(&own_cmdlets[(*position)++]);
    return true;
  }
  while (*position - OWN_COUNT < scenario_word_count()) {
    struct scenario_word word = scenario_word_at((*position)++ - OWN_COUNT);
    /* The console runs `dir` for Get-ChildItem. */
    if (!word.cmdlet || ps_builtin_find(word.name) != NULL ||
        strcmp(word.name, "Get-ChildItem") == 0)
      continue;
    const struct module_cmdlet *real = module_cmdlet_find(word.name);
    if (real != NULL && !object_name_is(real->name, word.name) &&
        scenario_word_find(real->name) != NULL)
      continue; /* an alias */
    bool is_dir = strcmp(word.name, "dir") == 0;
    *command = (struct listed_command){.name = is_dir ? "Get-ChildItem" : word.name,
                                       .help = word.help,
                                       .aliases = is_dir         ? "dir gci ls"
                                                  : real != NULL ? real->alias
                                                                 : "",
                                       .usage = word.usage};
    return true;
  }
  const struct ps_builtin *builtin =
      ps_builtin_at((*position)++ - OWN_COUNT - scenario_word_count());
  if (builtin != NULL)
    *command = of_builtin(builtin);
  return builtin != NULL;
}

bool command_list_find(const char *name, struct listed_command *command) {
  char alias[LISTED_WORD_SIZE];
  for (size_t position = 0; command_list_next(&position, command);) {
    if (object_name_is(command->name, name))
      return true;
    for (const char *at = command->aliases; command_list_word(&at, alias);)
      if (object_name_is(alias, name))
        return true;
  }
  return false;
}
