#ifndef SIM_TESTING_VERIFY_TEST_VM_H
#define SIM_TESTING_VERIFY_TEST_VM_H
/* The VM that the owner lends to the kit. */
#include "sim/testing/verify/kit.h"

/* Opens the role and its Virtual Machine resource. Returns false and sets the result's error if
 * there is none. */
bool test_vm_open(struct kit *kit, const char *role);
void test_vm_close(struct kit *kit);

/* Waits until it does not migrate, starts it, and chooses a destination; or skips the check. */
bool test_vm_prepare(struct kit *kit);

/* Returns it to its node and starts it. Returns whether it runs there. */
bool test_vm_put_back(struct kit *kit, const char *node);

#endif
