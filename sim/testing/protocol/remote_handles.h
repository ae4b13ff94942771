#ifndef SIM_TESTING_PROTOCOL_REMOTE_HANDLES_H
#define SIM_TESTING_PROTOCOL_REMOTE_HANDLES_H
/* The handles that a client gives to its program.  They are not the server's own numbers, which a
 * restarted server gives out again for other objects.  Hold remote_lock() for these functions. */
#include <stddef.h>
#include <stdint.h>

struct remote_handle {
  uint32_t number; /* at the server; 0: the slot is free */
  uint64_t lease;
  struct port_event *event; /* of a notification port, or NULL */
  struct remote_memory *memory;
  uint32_t generation, next_free;
};

/* Returns NULL if memory runs out. */
void *remote_handle_open(uint32_t number, uint64_t lease);

/* Returns NULL unless the handle is open.  The result is valid until the next one is opened. */
struct remote_handle *remote_handle_find(const void *handle);

/* Returns the port whose event has this handle, or NULL. */
void *remote_handle_of_event(const void *event);

/* Returns memory that is freed when the handle is closed, or NULL. */
void *remote_handle_allocate(struct remote_handle *handle, size_t size);
void remote_handle_close(struct remote_handle *handle);

/* In a forked process: the threads of the events stayed behind. */
void remote_handles_forget_events(void);

#endif
