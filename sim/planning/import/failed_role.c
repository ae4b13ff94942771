#include "sim/planning/import/failed_role.h"
#include "sim/scenario/language/quoting.h"

/* A paused node refuses the start, so the first line says that the VM is meant to run.
 * The start fails if no host has the memory, and the cluster then tries again when a node joins.
 * Otherwise the role has failed for a reason that is not in the files, and a fault stands for it.
 * That fault is delayed, because an immediate one is an error for a resource that has failed. */
void failed_role_write(const char *role, const char *resource, uint64_t restart_action,
                       struct string_list *lines) {
  string_list_format(lines, "(Get-ClusterResource %s).PersistentState = 1", AS_PATTERN(resource));
  string_list_format(lines,
                     "Start-ClusterGroup -Name %s -Wait 0 -ErrorAction SilentlyContinue | Out-Null",
                     AS_NAME(role));
  string_list_add(lines, ESTATE_SETTLE);
  string_list_format(lines, "(Get-ClusterResource %s).RestartAction = 0", AS_PATTERN(resource));
  string_list_format(lines, "fault resource %s fail in 1s", AS_NAME(resource));
  string_list_add(lines, "advance 2s");
  string_list_format(lines, "(Get-ClusterResource %s).RestartAction = %llu", AS_PATTERN(resource),
                     (unsigned long long)restart_action);
}
