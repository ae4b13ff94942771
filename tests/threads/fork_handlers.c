/* A program protects its own mutex across fork(), and a thread calls the library under that mutex.
 * Usage: fork_handlers LIBRARY before-loading|before-call|after-call */
#include <dlfcn.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

enum { FORKS = 10, LIMIT_SECONDS = 60 };

static pthread_mutex_t own = PTHREAD_MUTEX_INITIALIZER;
static atomic_bool has_mutex, is_forking, is_over;
static atomic_uint forks_done, failures;
static uint32_t (*run)(const char *line);
static void (*note_gap)(const char *kind, const char *name, const char *place);

static void pause_briefly(void) {
  nanosleep(&(struct timespec){.tv_nsec = 2000000}, NULL);
}

static void call_library(void) {
  failures += run("check node NODE1 State Up") != 0;
  note_gap("command", "own", NULL); /* the gaps have a lock of their own */
}

static void take(void) {
  is_forking = true;
  pthread_mutex_lock(&own);
  call_library();
}

static void give(void) {
  is_forking = false;
  pthread_mutex_unlock(&own);
}

/* Each call begins while a fork waits for the mutex. */
static void *call_under_mutex(void *unused) {
  for (unsigned i = 0; i < FORKS; i++) {
    pthread_mutex_lock(&own);
    has_mutex = true;
    while (!is_forking)
      pause_briefly();
    call_library();
    has_mutex = false;
    pthread_mutex_unlock(&own);
    while (forks_done == i)
      pause_briefly();
  }
  return unused;
}

static void *call_without_pause(void *unused) {
  while (!is_over)
    call_library();
  return unused;
}

static void fork_and_call(void) {
  int status = -1;
  while (!has_mutex)
    pause_briefly();
  pid_t child = fork();
  if (child == 0) {
    alarm(LIMIT_SECONDS);
    call_library();
    _exit(failures > 0);
  }
  failures += child < 0 || waitpid(child, &status, 0) != child || status != 0;
  forks_done++;
}

static bool register_if(const char *moment, const char *wanted) {
  return strcmp(moment, wanted) == 0 && pthread_atfork(take, give, give) == 0;
}

int main(int count, char **arguments) {
  pthread_t caller, busy;
  if (count != 3)
    return 2;
  alarm(LIMIT_SECONDS);
  bool is_early = register_if(arguments[2], "before-loading");
  void *library = dlopen(arguments[1], RTLD_NOW);
  if (library == NULL)
    return 2;
  *(void **)&run = dlsym(library, "WsfcsimRun");
  *(void **)&note_gap = dlsym(library, "WsfcsimNoteGap");
  (void)register_if(arguments[2], "before-call");
  call_library();
  (void)register_if(arguments[2], "after-call");
  pthread_create(&caller, NULL, call_under_mutex, NULL);
  if (!is_early) /* a stuck fork does not keep its calls out */
    pthread_create(&busy, NULL, call_without_pause, NULL);
  for (unsigned i = 0; i < FORKS; i++)
    fork_and_call();
  is_over = true;
  pthread_join(caller, NULL);
  if (!is_early)
    pthread_join(busy, NULL);
  return failures > 0;
}
