#include "tools/command/sandbox/sandbox_init.h"

#ifdef __linux__
#include "tools/command/subcommands.h"
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

static void report_byte(bool reports, int value) {
  if (reports && write(SANDBOX_REPORT_DESCRIPTOR, &(char){(char)value}, 1) != 1)
    (void)complain("the sandbox has lost its caller");
}

int sandbox_init_main(char **arguments) {
  bool reports = strcmp(arguments[0], "reporting") == 0;
  int status = 0;
  (void)fcntl(SANDBOX_REPORT_DESCRIPTOR, F_SETFD, FD_CLOEXEC);
  pid_t command = fork();
  if (command == 0) {
    (void)signal(SIGXFSZ, SIG_DFL); /* main() ignores it */
    (void)execvp(arguments[1], arguments + 1);
    int error = errno;
    (void)complain("%s cannot be started: %s", arguments[1], strerror(error));
    _exit(error == ENOENT ? EXIT_NOT_FOUND : EXIT_NOT_EXECUTABLE);
  }
  if (command < 0)
    return complain("no further process can be started");
  report_byte(reports, 0);
  for (pid_t ended = 0; ended != command;) /* orphans end here too */
    if ((ended = wait(&status)) < 0 && errno != EINTR)
      return EXIT_UNUSABLE;
  if (!WIFSIGNALED(status))
    return WEXITSTATUS(status);
  report_byte(reports, WTERMSIG(status));
  return SIGNAL_EXIT_CODE + WTERMSIG(status);
}
#endif
