#include "sim/testing/protocol/remote_handles.h"
#include "sim/testing/protocol/port_event.h"
#include "sim/text/growing_array.h"
#include <stdbool.h>
#include <stdlib.h>

/* Like local handles, these fit a positive 32-bit integer. */
enum { SLOT_BITS = 20, SLOTS_MAX = 1 << SLOT_BITS, GENERATION_MASK = 0x7FF };

struct remote_memory {
  struct remote_memory *next;
  uint64_t content[];
};

static struct remote_handle *slots;
static uint32_t slot_count, first_free = UINT32_MAX;

static bool grow(void) {
  struct remote_handle *grown =
      slot_count < SLOTS_MAX / 2 ? array_with_one_more(slots, slot_count, sizeof *grown) : NULL;
  if (grown == NULL)
    return false;
  slots = grown;
  return true;
}

static void *handle_of_slot(uint32_t index) {
  return (void *)(uintptr_t)(slots[index].generation << SLOT_BITS | (index + 1));
}

void *remote_handle_open(uint32_t number, uint64_t lease) {
  uint32_t index = first_free, generation = 1;
  if (index != UINT32_MAX) {
    first_free = slots[index].next_free;
    generation = (slots[index].generation + 1) & GENERATION_MASK;
  } else if (grow()) {
    index = slot_count++;
  } else {
    return NULL;
  }
  slots[index] = (struct remote_handle){.number = number, .lease = lease, .generation = generation};
  return handle_of_slot(index);
}

void *remote_handle_of_event(const void *event) {
  for (uint32_t i = 0; i < slot_count; i++)
    if (slots[i].event != NULL && port_event_handle(slots[i].event) == event)
      return handle_of_slot(i);
  return NULL;
}

struct remote_handle *remote_handle_find(const void *handle) {
  uintptr_t value = (uintptr_t)handle, index = (value & (SLOTS_MAX - 1)) - 1;
  bool open = index < slot_count && slots[index].number != 0 &&
              slots[index].generation == value >> SLOT_BITS;
  return open ? &slots[index] : NULL;
}

void *remote_handle_allocate(struct remote_handle *handle, size_t size) {
  struct remote_memory *memory = malloc(sizeof *memory + size);
  if (memory == NULL)
    return NULL;
  memory->next = handle->memory;
  handle->memory = memory;
  return memory->content;
}

void remote_handle_close(struct remote_handle *handle) {
  while (handle->memory != NULL) {
    struct remote_memory *next = handle->memory->next;
    free(handle->memory);
    handle->memory = next;
  }
  handle->number = 0;
  handle->event = NULL;
  handle->next_free = first_free;
  first_free = (uint32_t)(handle - slots);
}

void remote_handles_forget_events(void) {
  for (uint32_t i = 0; i < slot_count; i++)
    slots[i].event = NULL;
}
