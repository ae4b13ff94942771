/* Types every line of the given scenarios into the console.  Each must be accepted, lead to the
 * same world as in the scenario, and print the same unless PowerShell prints it differently.  With
 * -v as the first argument, those other differences are shown, too. */
#include "sim/requests/world.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/language/scenario_file.h"
#include "sim/scenario/language/scenario_host.h"
#include "sim/training/console/session_console.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct result {
  bool ok;
  uint64_t digest;
  char *output;
};

static bool verbose;
static size_t typed_lines, compared_outputs;

static const char *drop_file(void *context, const char *path, const struct text *content) {
  (void)context;
  (void)path;
  (void)content;
  return NULL;
}

static enum world_run wait_for(void *context, struct world *world, uint64_t deadline,
                               world_condition *condition, void *condition_context) {
  (void)context;
  return world_run(world, deadline, condition, condition_context);
}

static struct session *open_session(void) {
  static const struct scenario_host host = {.wait = wait_for, .give_file = drop_file};
  char error[512];
  struct session *session =
      session_open(&(struct scenario_options){.host = &host}, error, sizeof error);
  if (session == NULL)
    abort();
  return session;
}

static uint64_t digest_of(const struct session *session) {
  return session_world(session) != NULL ? world_digest(session_world(session)) : 0;
}

/* What -AsInPowerShell does for Stop-VM or New-Cluster would change the rest of the scenario, so
 * the switch is removed where the console has added it. */
static void type(struct session_console *console, const char *text) {
  static const char added[] = " -AsInPowerShell";
  enum console_step step = CONSOLE_BUSY;
  session_console_begin(console, text);
  while ((step = console_step(console->console)) != CONSOLE_DONE && step != CONSOLE_FAILED) {
    if (step != CONSOLE_LINE)
      continue;
    char *found = strstr(console_line(console->console)->text, added);
    if (found != NULL && strstr(text, added) == NULL)
      memset(found, ' ', strlen(added));
    session_console_run_line(console);
  }
}

/* Expressions give values and not their text, Select-Object and the like know more properties,
 * Get-ChildItem lists one folder, Select-String names files by their path, and a VM that is off
 * already is only worth a warning. */
static bool prints_differently(const char *text, const char *output) {
  return text[0] == '(' || strchr(text, '|') != NULL || strstr(text, "Get-ChildItem") != NULL ||
         strstr(text, "Select-String") != NULL ||
         strstr(output, "already in the specified state") != NULL;
}

/* The console shows the results of these cmdlets as the modules do, which is not as a scenario
 * does. tests/powershell/agreement.Tests.ps1 compares them. */
static bool has_another_view(const char *text, const char *scenario_output) {
  char cmdlet[64];
  (void)snprintf(cmdlet, sizeof cmdlet, "%.*s", (int)strcspn(text, " "), text);
  return name_pattern_matches_any(
             "*-VHD *-VM*Drive *-VMHost *-VMNetworkAdapter *-VMSwitch* *-Volume "
             "Get-VM*Controller Get-VMIntegrationService Get-VMProcessor "
             "Get-VMSnapshot Checkpoint-VM Get-Service Get-StorageScaleUnit "
             "Get-StorageFaultDomain Get-VirtualDisk Invoke-CauScan "
             "Add-ClusterNode Get-ClusterSharedVolume Remove-ClusterSharedVolume",
             cmdlet) ||
         strstr(text, " -Passthru") != NULL || strstr(text, " -CimSession") != NULL ||
         strstr(scenario_output, " QuorumType\n") != NULL;
}

/* The console puts an empty line between a message and a table.  After a request that has failed,
 * only a scenario prints the object. */
static bool is_same_output(const char *output, const char *scenario_output) {
  bool has_error = strstr(output, " : ") != NULL;
  for (; *output != '\0'; output++)
    if (*output == *scenario_output)
      scenario_output++;
    else if (*output != '\n')
      return false;
  return *scenario_output == '\0' ||
         (has_error && scenario_output[-1] == '\n' && strstr(scenario_output, " : ") == NULL);
}

/* A scenario takes piped VMs in the order of their creation, and PowerShell as they come.  The
 * others are in "Differences from scenarios" of docs/fidelity/scenarios.md. */
static bool has_another_effect(const char *text, const char *scenario_output) {
  return strstr(text, "| Get-VM | Stop-VM") != NULL ||
         (strncmp(text, "Move-VM ", strlen("Move-VM ")) == 0 &&
          strstr(scenario_output, "was not started on the source") != NULL);
}

static bool check_line(struct session_console *console, const char *path,
                       const struct scenario_command *command, const struct result *plain) {
  type(console, command->text);
  const char *output = text_get(&console->output);
  bool may_differ =
      prints_differently(command->text, output) || has_another_view(command->text, plain->output);
  bool is_same = is_same_output(output, plain->output);
  const char *problem = console->errors.used > 0                       ? text_get(&console->errors)
                        : digest_of(console->session) != plain->digest ? "another world\n"
                        : !is_same && !may_differ                      ? "another output\n"
                                                                       : NULL;
  typed_lines++;
  compared_outputs += !may_differ;
  if (problem != NULL || (verbose && !is_same))
    printf("%s:%zu: %s\n%sin a scenario:\n%sin the console:\n%s\n",
           command->path != NULL ? command->path : path, command->line, command->text,
           problem != NULL ? problem : "", plain->output, output);
  return problem == NULL;
}

static bool check_file(const char *path, const struct scenario_file *file) {
  struct result *results = calloc(file->count + 1, sizeof *results);
  struct session *session = open_session();
  struct session_console console;
  if (results == NULL)
    abort();
  for (size_t i = 0; i < file->count && (i == 0 || results[i - 1].ok); i++) {
    struct session_answer answer = session_run(session, file->commands[i].text, false);
    results[i] = (struct result){answer.ok, digest_of(session), text_duplicate(answer.output)};
  }
  session_close(session);
  session = open_session();
  bool ok = session_console_open(&console, session);
  for (size_t i = 0;
       ok && results[i].ok && !has_another_effect(file->commands[i].text, results[i].output); i++)
    ok = check_line(&console, path, &file->commands[i], &results[i]);
  session_console_close(&console);
  session_close(session);
  for (size_t i = 0; i < file->count; i++)
    free(results[i].output);
  free(results);
  return ok;
}

int main(int count, char **paths) {
  int failed = 0;
  verbose = count > 1 && strcmp(paths[1], "-v") == 0;
  for (int i = 1 + verbose; i < count; i++) {
    struct scenario_file file;
    char error[512];
    bool is_read = scenario_file_read(paths[i], &file, error, sizeof error);
    if (!is_read)
      puts(error);
    failed += !is_read || !check_file(paths[i], &file);
    scenario_file_free(&file);
  }
  printf("%zu lines, %zu outputs compared, %d scenarios failed\n", typed_lines, compared_outputs,
         failed);
  return failed > 0 || compared_outputs == 0;
}
