#include "model/machines/vm_migration_checks.h"
#include "model/machines/vm_migration.h"
#include "model/machines/vm_move.h"
#include "model/placement/affinity_rule.h"
#include "model/placement/anti_affinity.h"
#include "model/placement/placement.h"
#include "model/resources/locked_mode.h"
#include "model/resources/resource.h"

#define CHECK_ROW(kind, name, routes, status, basis, condition, reason)                            \
  if ((rows & (kind)) != 0 && (call->route & (routes)) != 0 && (condition))                        \
    return (struct migration_verdict){WIN32_##status, reason};
#define ARGUMENT_CHECK(...) CHECK_ROW(ARGUMENT_ROWS, __VA_ARGS__)
#define STATE_CHECK(...)    CHECK_ROW(STATE_ROWS, __VA_ARGS__)
#define CAUSE_ONLY(...)     CHECK_ROW(CAUSE_ROWS, __VA_ARGS__)

struct migration_verdict vm_migration_check(const struct cluster *cluster,
                                            const struct migration_call *call, unsigned rows) {
#include "model/machines/vm_migration_checks.def"
  return (struct migration_verdict){0};
}

FLATTENED struct migration_verdict vm_migration_check_state(const struct cluster *cluster,
                                                            enum migration_route route, uint32_t vm,
                                                            uint32_t node) {
  const struct migration_call call = {
      .route = route, .vm_index = vm, .vm = cluster_vm(cluster, vm), .destination = node};
  return vm_migration_check(cluster, &call, STATE_ROWS);
}
