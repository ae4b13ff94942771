/* ClusAPI of the simulated cluster: changes of the registry that are made together or not at all
 * (sdk-api clusterregcreatebatch; MS-CMRP 3.1.4.2.112 ApiExecuteBatch). */
#include "sim/clusapi/registry_batches.h"
#include "sim/requests/world_differences.h"

LONG WINAPI simulated_ClusterRegCreateBatch(HKEY handle, HREGBATCH *opened) {
  struct registry_key key;
  struct registry_batch *batch = NULL;
  if (opened == NULL || handle == NULL)
    return (LONG)clusapi_fail(WIN32_INVALID_PARAMETER);
  *opened = NULL;
  DWORD status = clusapi_key(handle, &key);
  if (status == WIN32_SUCCESS)
    *opened = clusapi_open_batch(HANDLE_BATCH, &batch);
  if (batch != NULL)
    batch->key = key;
  else if (status == WIN32_SUCCESS)
    status = ERROR_OUTOFMEMORY;
  return (LONG)clusapi_fail(status);
}

LONG WINAPI simulated_ClusterRegBatchAddCommand(HREGBATCH handle, CLUSTER_REG_COMMAND kind,
                                                LPCWSTR name, DWORD type, const void *data,
                                                DWORD size) {
  struct registry_batch *batch = clusapi_batch(handle, HANDLE_BATCH);
  const struct registry_command command = {
      .kind = kind, .type = type, .size = size, .data = (BYTE *)data, .name = (WCHAR *)name};
  if (batch == NULL)
    return (LONG)clusapi_fail(WIN32_INVALID_HANDLE);
  if (kind >= CLUSREG_CONDITION_EXISTS && kind <= CLUSREG_CONDITION_KEY_NOT_EXISTS)
    world_meet_difference(clusapi_session.world, DIFFERENCE_BATCH_CONDITION);
  if (kind < CLUSREG_SET_VALUE || kind > CLUSREG_DELETE_VALUE)
    return (LONG)clusapi_fail(WIN32_INVALID_FUNCTION);
  return (LONG)clusapi_fail(registry_commands_add(&batch->commands, &command)
                                ? (DWORD)WIN32_SUCCESS
                                : (DWORD)ERROR_OUTOFMEMORY);
}

/* --- execution --- */

/* Deleting a missing key or value succeeds. */
static DWORD deleted(DWORD status) {
  return status == WIN32_FILE_NOT_FOUND ? (DWORD)WIN32_SUCCESS : status;
}

/* Values belong to the key that was made or opened last: none after one was deleted. */
struct course {
  const struct registry_key *base;
  struct registry_key current;
  bool has_current, tells; /* notify the ports */
};

/* Reports the old value before the new one (MS-CMRP 3.1.4.2.114). */
static bool tell_value(const struct registry_command *command, const char *name,
                       const struct registry_key *key) {
  struct registry_value old;
  const struct registry_value new = {
      .type = command->type, .data = command->data, .size = command->size};
  struct batch_told told = {CLUSREG_VALUE_DELETED, key->path, command->name, &old};
  bool was_there = registry_value_named(key, name, &old) == WIN32_SUCCESS;
  if (was_there && !batch_ports_hear(&told))
    return false;
  told.kind = command->kind;
  told.value = command->kind == CLUSREG_SET_VALUE ? &new : was_there ? &old : NULL;
  return batch_ports_hear(&told);
}

static DWORD execute_key(const struct registry_command *command, const char *name,
                         struct course *course) {
  struct registry_key key;
  DWORD status = registry_open(course->base, name, &key);
  const struct batch_told told = {command->kind, key.path, NULL, NULL};
  course->has_current = command->kind == CLUSREG_CREATE_KEY;
  if (status != WIN32_SUCCESS && status != WIN32_FILE_NOT_FOUND)
    return status;
  if (course->tells && !batch_ports_hear(&told))
    return ERROR_OUTOFMEMORY;
  if (command->kind == CLUSREG_DELETE_KEY)
    return deleted(status == WIN32_SUCCESS ? registry_delete_tree(&key) : status);
  if (status == WIN32_FILE_NOT_FOUND)
    status = registry_create(course->base, name, &key);
  course->current = key;
  return status;
}

static DWORD execute(const struct registry_command *command, struct course *course) {
  char name[NAME_BYTES_MAX];
  bool is_key = command->kind == CLUSREG_CREATE_KEY || command->kind == CLUSREG_DELETE_KEY;
  if (!registry_read_name(command->name, name) || (is_key ? name[0] == '\0' : !course->has_current))
    return WIN32_INVALID_PARAMETER;
  if (is_key)
    return execute_key(command, name, course);
  if (course->tells && !tell_value(command, name, &course->current))
    return ERROR_OUTOFMEMORY;
  return command->kind == CLUSREG_SET_VALUE
             ? registry_set_value(&course->current, name, command->type, command->data,
                                  command->size)
             : deleted(registry_delete_value(&course->current, name));
}

/* Executes commands until one fails, and stores its index in *number. */
static DWORD execute_all(const struct registry_batch *batch, bool tells, INT *number) {
  struct course course = {
      .base = &batch->key, .current = batch->key, .has_current = true, .tells = tells};
  DWORD status = WIN32_SUCCESS;
  for (uint32_t i = 0; i < batch->commands.count && status == WIN32_SUCCESS; i++) {
    *number = (INT)i;
    status = execute(&batch->commands.items[i], &course);
    if (status == WIN32_RESOURCE_PROPERTIES_STORED) /* a success, which must not undo the batch */
      status = WIN32_SUCCESS;
  }
  return status;
}

/* Runs the batch on a copy of the world, so that a failure has no effect. Notifications are
 * buffered now, while running out of memory can still fail the batch. */
static DWORD rehearse(const struct registry_batch *batch, INT *number) {
  struct world *world = clusapi_session.world, *copy = world_copy(world);
  if (copy == NULL)
    return ERROR_OUTOFMEMORY;
  world_look_from(copy, world_standpoint(world));
  clusapi_session.world = copy;
  DWORD status = execute_all(batch, true, number);
  clusapi_session.world = world;
  world_destroy(copy);
  return status;
}

LONG WINAPI simulated_ClusterRegCloseBatch(HREGBATCH handle, BOOL commit, INT *failed) {
  struct registry_batch *batch = clusapi_batch(handle, HANDLE_BATCH);
  INT number = -1;
  if (batch == NULL)
    return (LONG)clusapi_fail(WIN32_INVALID_HANDLE);
  DWORD status = commit ? registry_reopen(&batch->key) : (DWORD)WIN32_SUCCESS;
  if (commit && status == WIN32_SUCCESS)
    status = rehearse(batch, &number);
  if (commit && status == WIN32_SUCCESS)
    status = execute_all(batch, false, &number);
  batch_ports_end(commit && status == WIN32_SUCCESS);
  if (failed != NULL && status != WIN32_SUCCESS)
    *failed = number;
  (void)clusapi_close_batch(handle, HANDLE_BATCH);
  return (LONG)clusapi_fail(status);
}

LONG WINAPI simulated_ClusterRegCloseBatchEx(HREGBATCH handle, DWORD flags, INT *failed) {
  return simulated_ClusterRegCloseBatch(handle, flags != 0, failed);
}
