/* The console: keys, Ctrl+C, and the encoding of the output, which is UTF-8 whatever is asked for.
 */
#include "sim/testing/windows_shim/conio.h"
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <termios.h>
#include <unistd.h>

/* --- keys --- */

/* A key as it is pressed; the next character where the input is no terminal. */
int _getch(void) {
  struct termios before, raw;
  unsigned char key;
  bool is_terminal = tcgetattr(STDIN_FILENO, &before) == 0;
  (void)fflush(stdout);
  if (is_terminal) {
    raw = before;
    raw.c_lflag &= ~(tcflag_t)(ICANON | ECHO);
    tcsetattr(STDIN_FILENO, TCSANOW, &raw);
  }
  ssize_t count = read(STDIN_FILENO, &key, 1);
  if (is_terminal)
    tcsetattr(STDIN_FILENO, TCSANOW, &before);
  return count == 1 ? key : EOF;
}

int _kbhit(void) {
  struct pollfd input = {.fd = STDIN_FILENO, .events = POLLIN};
  return poll(&input, 1, 0) > 0;
}

int _setmode(int descriptor, int mode) {
  (void)descriptor;
  return mode;
}

/* --- Ctrl+C --- */

static PHANDLER_ROUTINE handler;

static void *await_interrupts(void *context) {
  const sigset_t *interrupts = context;
  for (int number = 0; sigwait(interrupts, &number) == 0;) {
    PHANDLER_ROUTINE routine = __atomic_load_n(&handler, __ATOMIC_ACQUIRE);
    if (routine == NULL || !routine(CTRL_C_EVENT))
      _exit(128 + number);
  }
  return NULL;
}

/* Ctrl+C still terminates the program if a thread started before this call receives it. */
BOOL WINAPI SetConsoleCtrlHandler(PHANDLER_ROUTINE routine, BOOL add) {
  static sigset_t interrupts;
  static bool awaited;
  pthread_t thread;
  __atomic_store_n(&handler, add ? routine : NULL, __ATOMIC_RELEASE);
  if (awaited)
    return TRUE;
  sigemptyset(&interrupts);
  sigaddset(&interrupts, SIGINT);
  pthread_sigmask(SIG_BLOCK, &interrupts, NULL);
  awaited = pthread_create(&thread, NULL, await_interrupts, &interrupts) == 0;
  if (awaited)
    pthread_detach(thread);
  return awaited;
}
