#ifndef MODEL_MACHINES_VM_MIGRATION_CHECKS_H
#define MODEL_MACHINES_VM_MIGRATION_CHECKS_H
/* What the rows of vm_migration_checks.def read and return.  This header is not installed. */
#include "model/state/cluster.h"

enum migration_route {
  ON_START = 1,  /* VM_START_MIGRATION */
  ON_CANCEL = 2, /* VM_CANCEL_MIGRATION */
  ON_MOVE_VM = 4,
  ON_GROUP_MOVE = 8,
  ON_EVERY_MOVE = ON_START | ON_MOVE_VM | ON_GROUP_MOVE,
};

/* The values of the switches that the rows read, in the order of model/state/switches.def. */
enum { VM_MIGRATION_CODES_ACCEPT, VM_MIGRATION_CODES_INVALID_FUNCTION };
enum { START_WHILE_MIGRATING_BUSY, START_WHILE_MIGRATING_INVALID_STATE };
enum { START_WITHOUT_SLOT_FAILURE, START_WITHOUT_SLOT_BUSY };
enum { START_TO_OWNER_INVALID_PARAMETER, START_TO_OWNER_SUCCESS };

enum migration_rows { ARGUMENT_ROWS = 1, STATE_ROWS = 2, CAUSE_ROWS = 4 };

struct migration_call {
  enum migration_route route;
  uint32_t vm_index;
  const struct vm *vm;  /* NULL if the code was sent to an object without a VM */
  uint32_t destination; /* CLUSTER_NONE if the code names no host */
  /* Only a control code has the rest, so a STATE_CHECK must not read it. */
  uint32_t host_node; /* hHostNode, or CLUSTER_NONE */
  bool is_sent_to_vm_resource, is_sent_away_from_owner, has_all_access, input_is_name;
};

struct migration_verdict {
  uint32_t status;
  const char *reason; /* NULL if no row holds; the status is then 0 */
};

/* Returns the first row that holds.  `rows` is a set of enum migration_rows. */
struct migration_verdict vm_migration_check(const struct cluster *cluster,
                                            const struct migration_call *call, unsigned rows);
/* The same for STATE_ROWS.  The move queue asks often, so this has no code of the other rows. */
struct migration_verdict vm_migration_check_state(const struct cluster *cluster,
                                                  enum migration_route route, uint32_t vm,
                                                  uint32_t node);

#endif
