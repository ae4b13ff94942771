#ifndef SIM_TESTING_VERIFY_SCRATCH_ROLE_H
#define SIM_TESTING_VERIFY_SCRATCH_ROLE_H
/* The role that the kit creates for its checks. It exists as long as the kit changes things, and
 * its private properties say where the test VM belongs, so a later run can clean up after a killed
 * one. */
#include "sim/testing/verify/kit.h"

#define SCRATCH_ROLE "wsfcsim-verify-scratch"

/* How long a resource or a move of the role may take: more than the default PendingTimeout. */
#define SCRATCH_WITHIN (200 * KIT_SECOND)

/* Creates the role. `vm` and `node` may be NULL. Returns a Win32 status. */
uint32_t scratch_create(struct kit *kit, const char *vm, const char *node);

/* Gives the role three new resources, on a node that is up. Skips the check if that fails. */
bool scratch_fill(struct kit *kit);

/* Deletes the kit's resources in the role, whatever their state. */
void scratch_empty(struct kit *kit);

/* Brings a resource online as a preparation: the check is skipped if that fails. */
bool scratch_start(struct kit *kit, int resource);

/* Sets a dependency expression in which A, B and C stand for the resources: "[A] or [B]". */
uint32_t scratch_depend(struct kit *kit, int resource, const char *expression);

/* What a killed run left. */
struct scratch_leftover {
  bool found;
  char foreign[NAME_BYTES_MAX]; /* a resource in the role that is not the kit's, or "" */
  char vm[NAME_BYTES_MAX], node[NAME_BYTES_MAX];
};
struct scratch_leftover scratch_find_leftover(struct kit *kit);

/* Deletes the role with the kit's resources. Returns a Win32 status. */
uint32_t scratch_delete(struct kit *kit);

#endif
