/* Cmdlets that act on groups, resources, nodes and virtual machines, and wait for the outcome. */
#include "model/placement/affinity_rule.h"
#include "model/reports/describe.h"
#include "sim/scenario/cmdlets/cluster/redirected_access.h"
#include "sim/scenario/cmdlets/cmdlet_waiting.h"
#include <string.h>

/* --- online and offline --- */

/* Reports a refusal, or waits until the object has `settled`, unless that is NULL.  Returns whether
 * to go on. */
static bool conclude(struct cmdlet *cmdlet, uint32_t status, world_condition *settled) {
  const char *name = cmdlet_value(cmdlet, "Name");
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "The request for '%s' was refused.", name);
  return status == WIN32_SUCCESS &&
         (settled == NULL || !cmdlet_waits(cmdlet) || cmdlet_wait(cmdlet, settled, name));
}

/* -IgnoreLocked has the same flag in all requests, but -IgnoreAffinityRule has not. */
static DWORD request_flags(const struct cmdlet *cmdlet, DWORD ignored_rules) {
  enum { IGNORE_LOCKED = 1 };
  return (cmdlet_argument(cmdlet, "IgnoreLocked") != NULL ? (DWORD)IGNORE_LOCKED : 0) |
         (cmdlet_argument(cmdlet, "IgnoreAffinityRule") != NULL ? ignored_rules : 0);
}

static void switch_group(struct cmdlet *cmdlet, bool online) {
  struct handles handles = handles_of(cmdlet->scenario, cmdlet->cluster);
  const char *name = cmdlet_value(cmdlet, "Name");
  DWORD flags = request_flags(cmdlet, GROUP_ONLINE_IGNORE_AFFINITY_RULE);
  if (!cmdlet->scenario->issued) {
    HGROUP group = handles_open(&handles, CONTROL_OBJECT_GROUP, name);
    if (flags == 0) /* older versions of Windows lack the functions with Ex */
      (void)(online ? HANDLES_CALL(handles, OnlineClusterGroup(group, NULL))
                    : HANDLES_CALL(handles, OfflineClusterGroup(group)));
    else
      (void)(online ? HANDLES_CALL(handles, OnlineClusterGroupEx(group, NULL, flags, NULL, 0))
                    : HANDLES_CALL(handles, OfflineClusterGroupEx(group, flags, NULL, 0)));
  }
  if (!conclude(cmdlet, handles_close(&handles), cmdlet_group_settled))
    return;
  if (online)
    cmdlet_report_failed_start(cmdlet, name);
  reader_print_group(cmdlet->scenario, cmdlet->cluster, name);
}

void cmdlet_start_group(struct cmdlet *cmdlet) {
  switch_group(cmdlet, true);
}

void cmdlet_stop_group(struct cmdlet *cmdlet) {
  switch_group(cmdlet, false);
}

static void switch_resource(struct cmdlet *cmdlet, bool online) {
  struct handles handles = handles_of(cmdlet->scenario, cmdlet->cluster);
  const char *name = cmdlet_value(cmdlet, "Name");
  DWORD flags = request_flags(cmdlet, CLUSAPI_RESOURCE_ONLINE_IGNORE_AFFINITY_RULE);
  if (!cmdlet->scenario->issued) {
    HRESOURCE resource = handles_open(&handles, CONTROL_OBJECT_RESOURCE, name);
    if (flags == 0) /* older versions of Windows lack the functions with Ex */
      (void)(online ? HANDLES_CALL(handles, OnlineClusterResource(resource))
                    : HANDLES_CALL(handles, OfflineClusterResource(resource)));
    else
      (void)(online ? HANDLES_CALL(handles, OnlineClusterResourceEx(resource, flags, NULL, 0))
                    : HANDLES_CALL(handles, OfflineClusterResourceEx(resource, flags, NULL, 0)));
  }
  if (!conclude(cmdlet, handles_close(&handles), cmdlet_resource_settled))
    return;
  if (online)
    cmdlet_report_failed_resource(cmdlet, name);
  reader_print_resource(cmdlet->scenario, cmdlet->cluster, name);
}

void cmdlet_start_resource(struct cmdlet *cmdlet) {
  switch_resource(cmdlet, true);
}

void cmdlet_stop_resource(struct cmdlet *cmdlet) {
  switch_resource(cmdlet, false);
}

/* --- maintenance and failures --- */

/* CLUS_MAINTENANCE_MODE_INFO is 1 or 0. */
static void set_maintenance(struct cmdlet *cmdlet, DWORD mode) {
  struct handles handles = handles_of(cmdlet->scenario, cmdlet->cluster);
  HRESOURCE resource =
      handles_open(&handles, CONTROL_OBJECT_RESOURCE, cmdlet_value(cmdlet, "Name"));
  HANDLES_CALL(handles,
               ClusterResourceControl(resource, NULL, CLUSCTL_RESOURCE_SET_MAINTENANCE_MODE, &mode,
                                      sizeof mode, NULL, 0, NULL));
  if (conclude(cmdlet, handles_close(&handles), NULL))
    reader_print_resource(cmdlet->scenario, cmdlet->cluster, cmdlet_value(cmdlet, "Name"));
}

void cmdlet_suspend_resource(struct cmdlet *cmdlet) {
  if (cmdlet_argument(cmdlet, "RedirectedAccess") != NULL)
    redirected_access_turn(cmdlet, true);
  else
    set_maintenance(cmdlet, 1);
}

void cmdlet_resume_resource(struct cmdlet *cmdlet) {
  if (redirected_access_is_on(cmdlet))
    redirected_access_turn(cmdlet, false);
  else
    set_maintenance(cmdlet, 0);
}

void cmdlet_test_resource_failure(struct cmdlet *cmdlet) {
  const char *name = cmdlet_value(cmdlet, "Name");
  uint32_t status = handles_ask_resource(cmdlet->scenario, cmdlet->cluster, name,
                                         cmdlet->api->FailClusterResource);
  if (conclude(cmdlet, status, NULL))
    reader_print_resource(cmdlet->scenario, cmdlet->cluster, name);
}

void cmdlet_reset_vm_monitored_state(struct cmdlet *cmdlet) {
  struct world *world = cmdlet->scenario->world;
  const char *name = cmdlet_value(cmdlet, "VirtualMachine");
  uint32_t vm = cluster_find(world_cluster(world), OBJECT_VM, name);
  uint32_t status =
      vm == CLUSTER_NONE
          ? (uint32_t)WIN32_RESOURCE_NOT_FOUND
          : world_happens(world, &(struct event){.kind = EVENT_APPLICATION_RESET, .subject = vm});
  if (status != WIN32_SUCCESS)
    cmdlet_error(cmdlet, status, "The clustered virtual machine '%s' could not be reset.", name);
}
