#include "sim/clusapi/cluster_handles.h"
#include "sim/clusapi/kept_members.h"
#include <assert.h>
#include <stddef.h>
#include <stdlib.h>

enum { SLOT_BITS = 20, SLOTS_MAX = 1 << SLOT_BITS, GENERATION_MASK = 0x7FF };

/* One client must not use up the slots of the others. */
enum { CLIENT_HANDLES_MAX = SLOTS_MAX / 16 };

static struct slot {
  enum handle_kind kind;
  bool read_only;
  struct clusapi_client *client;
  struct handle_target target;
  uint32_t generation, next_free;
  struct kept_members *kept; /* or NULL */
} * slots;

static uint32_t slot_count, slot_room, first_free = UINT32_MAX;
static struct cluster_handles_call call;
static struct clusapi_client *served;

void cluster_handles_serve(struct clusapi_client *client) {
  served = client;
}

struct clusapi_client *cluster_handles_client(void) {
  return served;
}

static void *handle_of(uint32_t index) {
  return (void *)(uintptr_t)((slots[index].generation << SLOT_BITS) | (index + 1));
}

void *cluster_handles_next(uint32_t *position) {
  for (; *position < slot_count; ++*position)
    if (slots[*position].kind != HANDLE_FREE && slots[*position].client == served)
      return handle_of((*position)++);
  return NULL;
}

void cluster_handles_begin(void) {
  call = (struct cluster_handles_call){.opened = NULL};
}

struct cluster_handles_call cluster_handles_of_call(void) {
  return call;
}

static bool grow(void) {
  uint32_t room = slot_room == 0 ? 64 : slot_room * 2;
  if (room > SLOTS_MAX - 1)
    return false;
  struct slot *grown = realloc(slots, room * sizeof *slots);
  if (grown == NULL)
    return false;
  slots = grown;
  slot_room = room;
  return true;
}

bool cluster_handles_have_room(void) {
  if (served != NULL && served->handle_count == CLIENT_HANDLES_MAX)
    return false;
  return first_free != UINT32_MAX || slot_count < slot_room || grow();
}

void *cluster_handle_open(enum handle_kind kind, struct handle_target target, bool read_only) {
  assert(kind != HANDLE_FREE);
  if (!cluster_handles_have_room())
    return NULL;
  uint32_t index = first_free;
  if (index != UINT32_MAX) {
    first_free = slots[index].next_free;
  } else {
    index = slot_count++;
    slots[index].generation = 0;
  }
  struct slot *slot = &slots[index];
  slot->kind = kind;
  slot->target = target;
  slot->read_only = read_only;
  slot->kept = NULL;
  slot->client = served;
  if (served != NULL)
    served->handle_count++;
  slot->generation = (slot->generation + 1) & GENERATION_MASK;
  call.opened = handle_of(index);
  call.kind = kind;
  return call.opened;
}

static struct slot *find_any(const void *handle) {
  uintptr_t value = (uintptr_t)handle;
  uintptr_t index = (value & (SLOTS_MAX - 1)) - 1;
  if (value > INT32_MAX || index >= slot_count)
    return NULL;
  struct slot *slot = &slots[index];
  bool same = slot->client == served && slot->generation == value >> SLOT_BITS;
  return same ? slot : NULL;
}

static struct slot *find(const void *handle, enum handle_kind kind) {
  struct slot *slot = find_any(handle);
  return slot != NULL && slot->kind == kind ? slot : NULL;
}

enum handle_kind cluster_handle_kind(const void *handle) {
  const struct slot *slot = find_any(handle);
  return slot != NULL ? slot->kind : HANDLE_FREE;
}

bool cluster_handle_read_only(const void *handle, enum handle_kind kind) {
  const struct slot *slot = find(handle, kind);
  assert(slot != NULL);
  return slot->read_only;
}

void cluster_handle_keep(const void *handle, enum handle_kind kind, struct kept_members *members) {
  struct slot *slot = find(handle, kind);
  assert(slot != NULL && slot->kept == NULL);
  slot->kept = members;
}

const struct kept_members *cluster_handle_kept(const void *handle, enum handle_kind kind) {
  const struct slot *slot = find(handle, kind);
  assert(slot != NULL);
  return slot->kept;
}

void cluster_handle_restrict(const void *handle, enum handle_kind kind) {
  struct slot *slot = find(handle, kind);
  assert(slot != NULL);
  slot->read_only = true;
}

bool cluster_handle_resolve(const void *handle, enum handle_kind kind,
                            struct handle_target *target) {
  assert(target != NULL && kind != HANDLE_FREE);
  const struct slot *slot = find(handle, kind);
  if (slot == NULL)
    return false;
  *target = slot->target;
  return true;
}

bool cluster_handle_close(const void *handle, enum handle_kind kind) {
  struct slot *slot = find(handle, kind);
  assert(kind != HANDLE_FREE);
  if (slot == NULL)
    return false;
  if (handle == call.opened)
    call.opened = NULL;
  if (served != NULL)
    served->handle_count--;
  slot->kind = HANDLE_FREE;
  kept_members_free(slot->kept);
  slot->kept = NULL;
  slot->next_free = first_free;
  first_free = (uint32_t)(slot - slots);
  return true;
}

void cluster_handle_close_all(void) {
  for (uint32_t i = 0; i < slot_count; i++)
    kept_members_free(slots[i].kept);
  free(slots);
  slots = NULL;
  slot_count = slot_room = 0;
  first_free = UINT32_MAX;
  cluster_handles_begin();
}
