/* A ClusAPI program that meets a gap and succeeds. With the name of a file, it leaves a line in
 * that file's buffer, and ends while another thread waits for a line from a pipe. */
#include "tests/gaps/meet_gap.h"
#include <pthread.h>
#include <stdio.h>
#include <unistd.h>

static void *read_orders(void *stream) {
  char line[80];
  while (fgets(line, sizeof line, stream) != NULL)
    continue;
  return NULL;
}

static int start_reader(void) {
  pthread_t thread;
  int ends[2];
  FILE *orders = pipe(ends) == 0 ? fdopen(ends[0], "r") : NULL;
  if (orders == NULL || pthread_create(&thread, NULL, read_orders, orders) != 0)
    return 2;
  while (ftrylockfile(orders) == 0) { /* until the thread is in fgets() */
    funlockfile(orders);
    (void)usleep(1000);
  }
  return 0;
}

int main(int count, char **arguments) {
  meet_gap();
  if (count < 2)
    return 0;
  FILE *log = fopen(arguments[1], "w");
  return log != NULL && fputs("the last line\n", log) >= 0 ? start_reader() : 2;
}
