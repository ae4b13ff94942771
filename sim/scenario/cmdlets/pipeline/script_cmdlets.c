/* Import-Module and Start-Sleep, the PowerShell cmdlets that cluster scripts commonly use. */
#include "sim/scenario/cmdlets/cmdlet.h"
#include "sim/scenario/reading/scenario_wait.h"

void cmdlet_import_module(struct cmdlet *cmdlet) {
  static const char *const modules[] = {"FailoverClusters", "Hyper-V", "ClusterAwareUpdating",
                                        "PSWindowsUpdate"};
  const char *name = cmdlet_value(cmdlet, "Name");
  for (size_t i = 0; i < sizeof modules / sizeof modules[0]; i++)
    if (object_name_is(name, modules[i]))
      return;
  cmdlet_error(
      cmdlet, WIN32_SUCCESS,
      "There is no module '%s' here; FailoverClusters and Hyper-V are part of the language.", name);
}

void cmdlet_start_sleep(struct cmdlet *cmdlet) {
  const struct cmdlet_parameter *seconds = cmdlet_argument(cmdlet, "Seconds");
  const struct cmdlet_parameter *milliseconds = cmdlet_argument(cmdlet, "Milliseconds");
  struct scenario *scenario = cmdlet->scenario;
  bool met = false;
  if ((seconds == NULL) == (milliseconds == NULL)) {
    (void)scenario_bad(scenario, cmdlet->column, "%s: expected -Seconds or -Milliseconds",
                       cmdlet->name);
    return;
  }
  uint64_t most = WORLD_TIME_MAX / 1000000;
  uint64_t number = seconds != NULL ? seconds->number : milliseconds->number;
  uint64_t duration = (number < most ? number : most) * (seconds != NULL ? 1000000 : 1000);
  (void)scenario_wait(scenario, scenario->started_at + duration, NULL, NULL, &met);
}
