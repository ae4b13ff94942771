#include "sim/planning/import/failed_role.h"
#include "sim/scenario/language/quoting.h"

static void add_role_line(struct text *line, struct string_list *lines) {
  string_list_add(lines, text_get(line));
  lines->items.failed = lines->items.failed || line->failed;
  text_clear(line);
}

/* A paused node refuses the start, so the first line says that the VM is meant to run.
 * The start fails if no host has the memory, and the cluster then tries again when a node joins.
 * Otherwise the role has failed for a reason that is not in the files, and a fault stands for it.
 * That fault is delayed, because an immediate one is an error for a resource that has failed. */
void failed_role_write(const char *role, const char *resource, uint64_t restart_action,
                       struct string_list *lines) {
  struct text line = {0};
  text_format(&line, "(Get-ClusterResource %s).PersistentState = 1", AS_PATTERN(resource));
  add_role_line(&line, lines);
  text_format(&line, "Start-ClusterGroup -Name %s -Wait 0 -ErrorAction SilentlyContinue | Out-Null",
              AS_NAME(role));
  add_role_line(&line, lines);
  string_list_add(lines, ESTATE_SETTLE);
  text_format(&line, "(Get-ClusterResource %s).RestartAction = 0", AS_PATTERN(resource));
  add_role_line(&line, lines);
  text_format(&line, "fault resource %s fail in 1s", AS_NAME(resource));
  add_role_line(&line, lines);
  string_list_add(lines, "advance 2s");
  text_format(&line, "(Get-ClusterResource %s).RestartAction = %llu", AS_PATTERN(resource),
              (unsigned long long)restart_action);
  add_role_line(&line, lines);
  text_free(&line);
}
