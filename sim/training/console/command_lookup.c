#include "sim/training/console/command_lookup.h"
#include "model/state/object_name.h"
#include "sim/text/characters.h"
#include "sim/text/suggestion.h"
#include "sim/training/console/console_help.h"
#include "sim/training/console/console_state.h"
#include "sim/training/console/language/ps_members.h"
#include "sim/training/console/module_catalog.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* `dir` is Get-ChildItem as Windows has it.  The scenario cmdlet of that name lists all files. */
static const char *const aliases[][2] = {
    {"Get-ChildItem", "dir"},
    {"gci", "dir"},
    {"ls", "dir"},
    {"gc", "Get-Content"},
    {"cat", "Get-Content"},
    {"type", "Get-Content"},
    {"gsv", "Get-Service"},
    {"sasv", "Start-Service"},
    {"spsv", "Stop-Service"},
    {"sleep", "Start-Sleep"},
    {"tnc", "Test-NetConnection"},
    {"ipmo", "Import-Module"},
    {"copy", "Copy-Item"},
    {"cp", "Copy-Item"},
    {"cpi", "Copy-Item"},
    {"mv", "Move-Item"},
    {"mi", "Move-Item"},
    {"ren", "Rename-Item"},
    {"rni", "Rename-Item"},
    {"ni", "New-Item"},
    {"md", "mkdir"},
    {"rmdir", "Remove-Item"},
    {"del", "Remove-Item"},
    {"rm", "Remove-Item"},
    {"ri", "Remove-Item"},
};

const struct scenario_word *command_lookup(const char *typed) {
  const struct scenario_word *word = NULL;
  for (size_t i = 0; word == NULL && i < sizeof aliases / sizeof aliases[0]; i++)
    if (object_name_is(typed, aliases[i][0]))
      word = scenario_word_find(aliases[i][1]);
  if (word == NULL)
    word = scenario_word_find(typed);
  const struct module_cmdlet *known = word == NULL ? module_cmdlet_find(typed) : NULL;
  return known != NULL ? scenario_word_find(known->name) : word;
}

/* --- the console's own --- */

static bool has_no_arguments(struct console *console, const struct ps_request *request,
                             const char *advice) {
  char message[PS_MESSAGE_SIZE];
  (void)snprintf(message, sizeof message, "the console takes no arguments here%s", advice);
  if (request->argument_count > 0 || request->is_piped)
    ps_fail(console->language, PS_ENDS_TEXT, message);
  return request->argument_count == 0 && !request->is_piped;
}

static void run_hostname(struct console *console, const struct ps_request *request) {
  if (has_no_arguments(console, request, ""))
    ps_output(console->language,
              ps_string(console->heap, request->place != NULL
                                           ? request->place
                                           : remote_block_this_computer(console)));
}

/* Returns the value of -Format if it is the only argument, and else $null. */
static struct ps_value date_format(struct console *console, const struct ps_request *request) {
  const struct ps_argument *first = request->arguments;
  if (request->argument_count == 0 || request->is_piped || first->name == NULL ||
      utf8_after_prefix("Format", first->name, false) == NULL ||
      request->argument_count != (first->has_value ? 1 : 2))
    return ps_null();
  const struct ps_argument *last = first + request->argument_count - 1;
  return last->has_value ? ps_to_string(console->heap, last->value) : ps_null();
}

static void run_get_date(struct console *console, const struct ps_request *request) {
  struct world_line answer = {.ok = false};
  struct ps_value format = date_format(console, request);
  char *fraction = NULL;
  if (format.type == PS_NULL &&
      !has_no_arguments(console, request,
                        " but -Format; write [datetime]'2025-01-31 22:00' for another date"))
    return;
  console->host.read(console->host.context, "show time", &answer);
  int64_t time = strtoll(text_get(&answer.output), &fraction, 10) * 1000000;
  time += *fraction == '.' ? strtoll(fraction + 1, NULL, 10) : 0;
  ps_output(console->language, format.type == PS_NULL ? ps_date(time)
                                                      : ps_call_method(console->heap, ps_date(time),
                                                                       "ToString", &format, 1));
  world_line_free(&answer);
}

static void run_clear_host(struct console *console, const struct ps_request *request) {
  ps_write(console->language, "");
  if (has_no_arguments(console, request, "") && console->host.clear != NULL)
    console->host.clear(console->host.context);
}

static void run_help(struct console *console, const struct ps_request *request) {
  console_help_run(console->language, request);
}

console_command *command_lookup_own(const char *name) {
  static const struct {
    const char *name;
    console_command *run;
  } commands[] = {{"Invoke-Command", remote_block_serve},
                  {"icm", remote_block_serve},
                  {"hostname", run_hostname},
                  {"Get-Date", run_get_date},
                  {"Clear-Host", run_clear_host},
                  {"cls", run_clear_host}};
  for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++)
    if (object_name_is(name, commands[i].name))
      return commands[i].run;
  return console_help_has(name) ? run_help : NULL;
}

/* --- refusals --- */

static bool has_verb(const char *cmdlet, const char *typed) {
  char verb[32], begin[32];
  int length = (int)strcspn(typed, "-") + 1;
  (void)snprintf(verb, sizeof verb, "%.*s", length, typed);
  (void)snprintf(begin, sizeof begin, "%.*s", length, cmdlet);
  return object_name_is(verb, begin);
}

static bool has_real_verb(const char *typed) {
  for (const struct module_cmdlet *row = module_cmdlets; row->name != NULL; row++)
    if (has_verb(row->name, typed))
      return true;
  return false;
}

/* Another verb makes another cmdlet: Get-Volume is no misspelling of New-Volume. */
static const char *probably_meant(const char *typed) {
  struct suggestion similar = {.typed = typed};
  bool keeps_verb = has_real_verb(typed);
  const struct ps_builtin *builtin = NULL;
  for (size_t i = 0; i < scenario_word_count(); i++) {
    struct scenario_word word = scenario_word_at(i);
    if (word.cmdlet && (!keeps_verb || has_verb(word.name, typed)))
      suggestion_consider(&similar, word.name);
  }
  for (size_t i = 0; (builtin = ps_builtin_at(i)) != NULL; i++)
    if (!keeps_verb || has_verb(builtin->name, typed))
      suggestion_consider(&similar, builtin->name);
  return similar.best;
}

/* Commands of Windows that the console lacks, and what to type instead. */
static const char *advice_for(const char *name) {
  static const char *const rows[][2] = {
      {"Export-Csv epcsv Import-Csv ipcsv ConvertTo-Csv ConvertTo-Json ConvertTo-Html Out-File "
       "Set-Content Add-Content",
       "it has no files of your own; 'wsfcsim powershell' has them"},
      {"Out-GridView ogv Format-Wide fw more", "use Format-Table"},
      {"Enter-PSSession etsn Exit-PSSession New-PSSession nsn", "use Invoke-Command HOST { ... }"},
      {"Tee-Object tee Read-Host", "assign the value to a variable"},
      {"Measure-Command", "subtract two results of Get-Date"},
      {"Compare-Object compare diff", "use Where-Object with -in or -notin"},
      {"Get-EventLog", "use Get-WinEvent"},
      {"findstr", "use Out-String -Stream | Select-String"},
      {"ping", "use Test-Connection"},
      {"ipconfig", "use Get-NetIPAddress"},
      {"cd Set-Location pwd Get-Location", "write full paths"}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
    if (utf8_is_listed(name, rows[i][0]))
      return rows[i][1];
  return NULL;
}

static void explain(const struct console *console, const char *name, struct text *refusal) {
  const char *list = console->host.list_command != NULL ? console->host.list_command : "help";
  const struct module_cmdlet *known = module_cmdlet_find(name);
  bool is_cmdlet = strchr(name, '-') != NULL;
  const char *meant = known == NULL && is_cmdlet ? probably_meant(name) : NULL;
  for (const char *const *own = console->host.own_words; own != NULL && *own != NULL; own++)
    if (strcmp(name, *own) == 0) {
      text_format(refusal, "'%s' must stand at the beginning of a line of its own", name);
      return;
    }
  if (is_cmdlet)
    console->host.note_gap(console->host.context, "command", name);
  if (advice_for(name) != NULL)
    text_format(refusal, "the console does not have '%s'; %s", name, advice_for(name));
  else if (known != NULL && known->is_in_modules)
    text_format(refusal, "the console does not have the cmdlet '%s'; 'wsfcsim powershell' has it",
                known->name);
  else if (known != NULL)
    text_format(refusal, "the cmdlet '%s' is not modelled yet", known->name);
  else if (meant != NULL)
    text_format(refusal, "the cmdlet '%s' is not modelled yet, or misspelled; did you mean '%s'?",
                name, meant);
  else if (is_cmdlet)
    text_format(refusal, "the cmdlet '%s' is not modelled yet; '%s' lists the modelled ones", name,
                list);
  else
    text_format(refusal, "unknown command '%s'; '%s' lists the commands", name, list);
}

enum ps_intake command_lookup_intake(void *context, const char *name, struct text *refusal) {
  static const char *const take_all[] = {"Test-Cluster", "Set-ClusterOwnerNode", "Invoke-CauRun",
                                         "Remove-VMScsiController"};
  const struct scenario_word *word = command_lookup(name);
  if (word == NULL && command_lookup_own(name) == NULL) {
    explain(context, name, refusal);
    return PS_REFUSED;
  }
  for (size_t i = 0; word != NULL && i < sizeof take_all / sizeof take_all[0]; i++)
    if (strcmp(word->name, take_all[i]) == 0)
      return PS_ALL_OBJECTS;
  return PS_EACH_OBJECT;
}
