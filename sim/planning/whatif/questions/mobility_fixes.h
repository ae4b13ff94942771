#ifndef SIM_PLANNING_WHATIF_QUESTIONS_MOBILITY_FIXES_H
#define SIM_PLANNING_WHATIF_QUESTIONS_MOBILITY_FIXES_H
/* The commands that remove an obstacle to live migration (docs/model/migration-failures.md). */
#include "model/state/cluster.h"
#include "sim/text/string_list.h"

/* One reason why a VM cannot live-migrate to some hosts. */
struct blocked_vm {
  uint32_t vm;
  unsigned obstacle;  /* see obstacle.h */
  uint32_t device;    /* the adapter or drive at fault, or CLUSTER_NONE */
  const char *detail; /* its switch or file, or "" */
  uint64_t hosts;
};

/* Each item is the fix for one VM or host, and may have several lines. */
struct mobility_fixes {
  struct string_list printed;
  struct string_list simulated; /* the same in the scenario language */
  /* The VMs that get the same fix, until mobility_fixes_finish() prints it. */
  struct string_list vms, separate; /* their names, and the commands for each VM alone */
  struct text shared;               /* the commands for the VM $_ of a pipeline */
  uint64_t hosts;
};

void mobility_fix(const struct cluster *cluster, const struct blocked_vm *blocked,
                  struct mobility_fixes *fixes);

/* Completes `printed`, with one pipeline if several VMs get the same fix. */
void mobility_fixes_finish(const struct cluster *cluster, struct mobility_fixes *fixes);

/* A sentence that introduces the commands, or replaces them where there are none. */
const char *mobility_fix_text(unsigned obstacle);

/* Appends the command that gives a host a virtual switch like `device`. */
void mobility_write_switch(const struct cluster *cluster, uint32_t device, const char *host,
                           struct text *commands);

#endif
