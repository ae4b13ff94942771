#include "sim/testing/server/line_thread.h"
#include <stdlib.h>
#include <uv.h>

/* Commands are written for the stack of a main thread. */
enum { STACK_SIZE = 8 << 20 };

struct line_thread {
  uv_thread_t thread;
  uv_sem_t resumed, paused;
  void (*body)(void *context);
  void *context;
  bool ended;
};

static void run(void *argument) {
  struct line_thread *thread = argument;
  uv_sem_wait(&thread->resumed);
  thread->body(thread->context);
  thread->ended = true;
  uv_sem_post(&thread->paused);
}

struct line_thread *line_thread_create(void (*body)(void *context), void *context) {
  const uv_thread_options_t options = {.flags = UV_THREAD_HAS_STACK_SIZE, .stack_size = STACK_SIZE};
  struct line_thread *thread = malloc(sizeof *thread);
  if (thread == NULL)
    return NULL;
  *thread = (struct line_thread){.body = body, .context = context};
  if (uv_sem_init(&thread->resumed, 0) == 0) {
    if (uv_sem_init(&thread->paused, 0) == 0) {
      if (uv_thread_create_ex(&thread->thread, &options, run, thread) == 0)
        return thread;
      uv_sem_destroy(&thread->paused);
    }
    uv_sem_destroy(&thread->resumed);
  }
  free(thread);
  return NULL;
}

bool line_thread_resume(struct line_thread *thread) {
  uv_sem_post(&thread->resumed);
  uv_sem_wait(&thread->paused);
  if (!thread->ended)
    return true;
  (void)uv_thread_join(&thread->thread);
  uv_sem_destroy(&thread->resumed);
  uv_sem_destroy(&thread->paused);
  free(thread);
  return false;
}

void line_thread_pause(struct line_thread *thread) {
  uv_sem_post(&thread->paused);
  uv_sem_wait(&thread->resumed);
}
