/* Offline requests that say how the VM is to stop (MS-CMRP 3.1.4.2.130 and 3.1.4.2.135). */
#include "model/groups/group_move.h"
#include "tests/support/small_lab.h"
#include "tests/support/test.h"

static uint32_t stop(struct cluster *c, enum offline_action action) {
  return lab_do(c, EVENT_OFFLINE_GROUP, 0, 0, GROUP_MOVE_ACTION(action));
}

Test(requested_stop, each_action_reaches_the_vm) {
  static const struct {
    enum offline_action action;
    enum vm_state state;
    uint32_t status;
  } rows[] = {{OFFLINE_TURN_OFF, VM_DISABLED, WIN32_SUCCESS},
              {OFFLINE_SAVE, VM_SAVING, WIN32_IO_PENDING},
              {OFFLINE_SHUT_DOWN, VM_STOPPING, WIN32_IO_PENDING},
              {OFFLINE_SHUT_DOWN_FORCED, VM_STOPPING, WIN32_IO_PENDING}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
    for (unsigned way = 0; way < 3; way++) {
      struct cluster *c = lab();
      const struct vm *vm = cluster_vm(c, 0);
      const uint32_t subjects[] = {vm->group, vm->resource, vm->configuration};
      enum event_kind kind = way == 0 ? EVENT_OFFLINE_GROUP : EVENT_OFFLINE_RESOURCE;
      lab_do(c, EVENT_SET_OFFLINE_ACTION, 0, (rows[i].action + 2) % 4, 0);
      check_row(i, lab_do(c, kind, subjects[way], 0, GROUP_MOVE_ACTION(rows[i].action)) ==
                       rows[i].status);
      check_row(i, vm->state == rows[i].state);
      free(c);
    }
}

Test(requested_stop, the_action_holds_for_one_request) {
  struct cluster *c = lab();
  cr_assert_eq(stop(c, OFFLINE_TURN_OFF), WIN32_SUCCESS);
  cr_assert_eq(stop(c, OFFLINE_TURN_OFF), WIN32_SUCCESS, "the VM is off already");
  lab_do(c, EVENT_ONLINE_GROUP, 0, 0, 0);
  lab_do(c, EVENT_GUEST_STARTED, 0, 0, 0);
  cr_assert_eq(lab_do(c, EVENT_OFFLINE_GROUP, 0, 0, 0), WIN32_IO_PENDING);
  cr_assert_eq(cluster_vm(c, 0)->state, VM_SAVING);
  free(c);
}

Test(requested_stop, a_refused_request_leaves_no_action) {
  struct cluster *c = lab();
  lab_do(c, EVENT_LOCK_RESOURCE, cluster_vm(c, 0)->resource, 1, 0);
  cr_assert_eq(stop(c, OFFLINE_TURN_OFF), WIN32_CLUSTER_RESOURCE_LOCKED_STATUS);
  lab_do(c, EVENT_LOCK_RESOURCE, cluster_vm(c, 0)->resource, 0, 0);
  cr_assert_eq(lab_do(c, EVENT_OFFLINE_GROUP, 0, 0, 0), WIN32_IO_PENDING);
  cr_assert_eq(cluster_vm(c, 0)->state, VM_SAVING);
  free(c);
}

/* A paused guest cannot shut down. */
Test(requested_stop, the_requested_action_decides_whether_the_vm_can_stop) {
  struct cluster *c = lab();
  lab_do(c, EVENT_GUEST_PAUSE, 0, 0, 0);
  lab_do(c, EVENT_GUEST_PAUSED, 0, 0, 0);
  cr_assert_eq(stop(c, OFFLINE_SHUT_DOWN), WIN32_INVALID_STATE);
  lab_do(c, EVENT_SET_OFFLINE_ACTION, 0, OFFLINE_SHUT_DOWN, 0);
  cr_assert_eq(stop(c, OFFLINE_SAVE), WIN32_IO_PENDING);
  cr_assert_eq(cluster_vm(c, 0)->state, VM_SAVING);
  free(c);
}
