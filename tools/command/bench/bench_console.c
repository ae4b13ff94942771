/* Measurements of loops in the console, in processor time. */
#include "sim/training/console/session_console.h"
#include "tools/command/bench/bench.h"
#include "tools/command/subcommands.h"
#include <stdio.h>

enum { HOSTS = 8, TEXT_SIZE = 512 };

/* It reads each VM after a change, finds its role, and changes that. */
static const char loop[] =
    "Get-VM | ? State -eq Running | % { $g = $_ | Get-ClusterGroup; $g.Description = \"$($_.Name) "
    "on $($g.OwnerNode.Name), $($_.Uptime)\" }";

static bool measure(uint32_t vms, double *rate) {
  char text[TEXT_SIZE];
  struct session_console console = {.session = NULL};
  struct session *session =
      session_open(&(struct scenario_options){.limits = NULL}, text, sizeof text);
  (void)snprintf(text, sizeof text,
                 "1..%d | %% { host \"N$_\" memory=2048GiB }; network LAN bandwidth=10Gbit\n"
                 "New-Cluster LAB -Node (1..%d | %% { \"N$_\" }) | Out-Null\n"
                 "1..%u | %% { vm \"V$_\" on \"N$($_ %% %d + 1)\" memory=1GiB }\n"
                 "Get-VM | Add-ClusterVirtualMachineRole | Out-Null",
                 HOSTS, HOSTS, vms, HOSTS);
  bool ok = session != NULL && session_console_open(&console, session) &&
            session_console_run(&console, text);
  double began = bench_processor_time(), done = 0;
  while (ok && (done == 0 || bench_processor_time() - began < bench_duration())) {
    ok = session_console_run(&console, loop) && !console_was_refused(console.console);
    done += vms;
  }
  *rate = done / (bench_processor_time() - began);
  if (!ok)
    (void)complain("bench: the console failed: %s%s", text_get(&console.errors),
                   text_get(&console.output));
  session_console_close(&console);
  session_close(session);
  return ok;
}

bool bench_console_loop(uint32_t vms, uint32_t unused, struct bench_sample *sample) {
  (void)unused;
  vms = bench_duration() < 0.1 ? vms / 10 : vms; /* --quick */
  return measure(vms / 10, &sample->yardstick) && measure(vms, &sample->value);
}
