#include "sim/clusapi/registry_batches.h"
#include "sim/clusapi/client_pool.h"
#include <stdlib.h>
#include <string.h>

/* --- lists of commands --- */

/* Names longer than any that exists are cut, and stay too long. */
static WCHAR *copy_text(LPCWSTR text) {
  size_t units = 0;
  while (units < CLUSAPI_TEXT_UNITS_MAX && text[units] != 0)
    units++;
  WCHAR *copy = malloc((units + 1) * sizeof *copy);
  if (copy != NULL) {
    memcpy(copy, text, units * sizeof *copy);
    copy[units] = 0;
  }
  return copy;
}

static void free_command(struct registry_command *command) {
  free(command->data);
  free(command->key);
  free(command->name);
}

bool registry_commands_add(struct registry_commands *commands,
                           const struct registry_command *command) {
  if (commands->count == commands->room) {
    uint32_t room = commands->room == 0 ? 8 : 2 * commands->room;
    struct registry_command *grown = realloc(commands->items, room * sizeof *grown);
    if (grown == NULL)
      return false;
    commands->items = grown;
    commands->room = room;
  }
  struct registry_command *added = &commands->items[commands->count];
  bool has_data = command->data != NULL && command->size > 0;
  *added = *command;
  added->data = has_data ? malloc(command->size) : NULL;
  added->key = command->key == NULL ? NULL : copy_text(command->key);
  added->name = command->name == NULL ? NULL : copy_text(command->name);
  if ((has_data && added->data == NULL) || (command->key != NULL && added->key == NULL) ||
      (command->name != NULL && added->name == NULL)) {
    free_command(added);
    return false;
  }
  if (has_data)
    memcpy(added->data, command->data, command->size);
  commands->count++;
  return true;
}

void registry_commands_free(struct registry_commands *commands) {
  for (uint32_t i = 0; i < commands->count; i++)
    free_command(&commands->items[i]);
  free(commands->items);
  *commands = (struct registry_commands){.items = NULL};
}

/* --- handles --- */

enum { BATCHES_MAX = 1024 };
static struct client_pool batches = {.object_size = sizeof(struct registry_batch),
                                     .client_limit = BATCHES_MAX};

void clusapi_close_batches(void) {
  for (uint32_t i = 0; i < batches.count; i++) {
    struct registry_batch *batch = client_pool_at(&batches, i);
    if (batch != NULL)
      registry_commands_free(&batch->commands);
  }
  client_pool_free(&batches);
}

void *clusapi_open_batch(enum handle_kind kind, struct registry_batch **batch) {
  uint32_t place = 0;
  struct registry_batch *taken = client_pool_take(&batches, &place);
  void *handle = taken == NULL ? NULL : clusapi_open_handle(kind, place);
  if (handle != NULL)
    *batch = taken;
  else if (taken != NULL)
    client_pool_release(&batches, place);
  return handle;
}

struct registry_batch *clusapi_batch(const void *handle, enum handle_kind kind) {
  uint32_t place = 0;
  return clusapi_resolve(handle, kind, &place) ? client_pool_at(&batches, place) : NULL;
}

DWORD clusapi_close_batch(const void *handle, enum handle_kind kind) {
  uint32_t place = 0;
  if (!clusapi_resolve(handle, kind, &place))
    return clusapi_fail(WIN32_INVALID_HANDLE);
  struct registry_batch *batch = client_pool_at(&batches, place);
  registry_commands_free(&batch->commands);
  client_pool_release(&batches, place);
  (void)clusapi_close_handle(handle, kind);
  return clusapi_fail(WIN32_SUCCESS);
}

const struct registry_command *registry_batch_next(struct registry_batch *batch) {
  return batch->next < batch->commands.count ? &batch->commands.items[batch->next++] : NULL;
}
