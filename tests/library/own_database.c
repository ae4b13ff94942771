/* A program that handles the files of its own database, lab.db, between two changes.
 * Usage: own_database copy|query|fork COMMAND.  The command runs before the second change. */
#include <dlfcn.h>
#include <fcntl.h>
#include <signal.h>
#include <sqlite3.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <wsfcsim.h>

static void *own_sqlite;

#define CALL(name, ...) ((__typeof__(name) *)find(#name))(__VA_ARGS__)

static void (*find(const char *name))(void) {
  void (*function)(void) = NULL;
  void *address = dlsym(own_sqlite, name);
  memcpy(&function, &address, sizeof function);
  return function;
}

/* Closing the files is the part of a copy that releases POSIX locks. */
static bool copy(void) {
  static const char *const files[] = {"lab.db", "lab.db-wal", "lab.db-shm", "lab.db-owner"};
  for (size_t i = 0; i < sizeof files / sizeof files[0]; i++)
    if (close(open(files[i], O_RDONLY)) != 0)
      return false;
  return true;
}

/* A new namespace gives a second copy of SQLite, which knows nothing of the library's locks. */
static bool query(void) {
  sqlite3 *db = NULL;
  own_sqlite = dlmopen(LM_ID_NEWLM, "libsqlite3.so.0", RTLD_NOW);
  return own_sqlite != NULL && CALL(sqlite3_open, "lab.db", &db) == SQLITE_OK &&
         CALL(sqlite3_exec, db, "SELECT * FROM v_vm", NULL, NULL, NULL) == SQLITE_OK &&
         CALL(sqlite3_close, db) == SQLITE_OK;
}

/* The child lives until its standard input ends. */
static bool fork_and_die(void) {
  int started[2];
  pid_t child = pipe(started) == 0 ? fork() : -1;
  if (child == 0)
    _exit(close(started[1]) != 0 || getchar() != EOF);
  return child > 0 && close(started[1]) == 0 && read(started[0], &(char){0}, 1) == 0 &&
         raise(SIGKILL) == 0;
}

/* A reader that finds this byte unlocked truncates the file, which the owner has mapped. */
static bool index_is_in_use(void) {
  struct flock lock = {.l_type = F_WRLCK, .l_whence = SEEK_SET, .l_start = 128, .l_len = 1};
  return fcntl(open("lab.db-shm", O_RDWR), F_OFD_GETLK, &lock) == 0 && lock.l_type == F_RDLCK;
}

int main(int count, char **arguments) {
  if (count != 3 || WsfcsimRun("Add-ClusterGroup First") != 0)
    return 2;
  const char *action = arguments[1];
  if (!(strcmp(action, "copy") == 0    ? copy()
        : strcmp(action, "query") == 0 ? query()
                                       : fork_and_die()))
    return 3;
  if (!index_is_in_use())
    return 4;
  (void)!system(arguments[2]); /* NOLINT(cert-env33-c): the test gives the command */
  return WsfcsimRun("Add-ClusterGroup Second") != 0;
}
