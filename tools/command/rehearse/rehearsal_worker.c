#include "tools/command/rehearse/rehearsal_worker.h"

#ifndef _WIN32
#include "sim/pace/pace.h"
#include "tools/command/subcommands.h"
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <sys/wait.h>
#include <unistd.h>

static const int numbers[] = {SIGINT, SIGTERM, SIGHUP};
static pid_t parent_of_worker, worker;

static void pass_to_worker(int number) {
  (void)kill(worker, number);
}

static int await_worker(void) {
  const struct sigaction passing = {.sa_handler = pass_to_worker};
  int status = 0;
  for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++)
    (void)sigaction(numbers[i], &passing, NULL);
  while (waitpid(worker, &status, 0) < 0)
    if (errno != EINTR)
      return EXIT_UNUSABLE;
  if (WIFSIGNALED(status)) {
    (void)signal(WTERMSIG(status), SIG_DFL);
    (void)raise(WTERMSIG(status));
  }
  return WIFEXITED(status) ? WEXITSTATUS(status) : EXIT_UNUSABLE;
}

void rehearsal_worker_defer_signals(bool defers) {
  sigset_t set;
  (void)sigemptyset(&set);
  for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++)
    (void)sigaddset(&set, numbers[i]);
  (void)sigprocmask(defers ? SIG_BLOCK : SIG_UNBLOCK, &set, NULL);
}

int rehearsal_worker_fork(void) {
  pid_t parent = getpid();
  (void)fflush(NULL);
  pid_t child = fork();
  if (child == 0)
    parent_of_worker = parent;
  return child;
}

bool rehearsal_worker_begin(void) {
  (void)signal(SIGCHLD, SIG_DFL); /* if it were ignored, the worker's exit code would be lost */
  worker = rehearsal_worker_fork();
  if (worker > 0)
    _exit(await_worker());
  rehearsal_worker_defer_signals(true);
  /* A program such as timeout kills a whole process group. */
  return worker == 0 && setsid() > 0;
}

bool rehearsal_worker_is_orphan(void) {
  return getppid() != parent_of_worker;
}

bool rehearsal_worker_is_interrupted(void) {
  sigset_t pending;
  (void)sigpending(&pending);
  for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++)
    if (sigismember(&pending, numbers[i]) == 1 &&
        (numbers[i] != SIGHUP || !pace_hang_up_is_ignored()))
      return true;
  return rehearsal_worker_is_orphan();
}
#endif
