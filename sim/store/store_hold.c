/* Backs SQLite's locks up with locks of the open file description (docs/decisions/0005).
 *
 * SQLite uses POSIX locks.  A process loses those when any of its code closes the file, and they do
 * not exclude a second copy of SQLite in the process ("How To Corrupt An SQLite Database File",
 * 2.2).  Linux's OFD locks have neither fault, and conflict with POSIX locks. */
#define _GNU_SOURCE       /* F_OFD_SETLK */
#define _FILE_OFFSET_BITS 64
#include "sim/store/store_state.h"

#ifdef __linux__
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <unistd.h>

/* SQLite's os.h and os_unix.c give the bytes that a reader locks.  It never locks OWNER_BYTE. */
enum { SHARED_FIRST = 0x40000002, SHARED_SIZE = 510, SHM_IN_USE_BYTE = 128 };
enum { OWNER_BYTE = SHARED_FIRST + SHARED_SIZE };

static struct store *holders;
static pthread_mutex_t holders_mutex = PTHREAD_MUTEX_INITIALIZER;

/* A forked process shares the locks through its descriptors, and would keep them after its parent
 * is killed.  The list is valid at every moment, so a fork need not wait for the mutex. */
static void close_in_forked(void) {
  for (; holders != NULL; holders = holders->next_holder)
    while (holders->hold_count > 0)
      (void)close(holders->holds[--holders->hold_count]);
  (void)pthread_mutex_init(&holders_mutex, NULL);
}

__attribute__((constructor)) static void watch_forks(void) {
  (void)pthread_atfork(NULL, NULL, close_in_forked);
}

/* Returns false only if somebody else has a lock.  If the file system has no OFD locks, those of
 * SQLite must do. */
static bool set_lock(int file, short type, off_t first, off_t size) {
  struct flock lock = {.l_type = type, .l_whence = SEEK_SET, .l_start = first, .l_len = size};
  return fcntl(file, F_OFD_SETLK, &lock) == 0 || (errno != EAGAIN && errno != EACCES);
}

bool store_hold(struct store *store, const char *path, enum store_hold hold) {
  int file = open(path, O_RDWR | O_CLOEXEC);
  if (file < 0)
    return true;
  assert(store->hold_count < STORE_HOLDS_MAX);
  store->holds[store->hold_count++] = file;
  if (store->hold_count == 1) {
    (void)pthread_mutex_lock(&holders_mutex);
    store->next_holder = holders;
    holders = store;
    (void)pthread_mutex_unlock(&holders_mutex);
  }
  if (hold == HOLD_AS_READER)
    return set_lock(file, F_RDLCK, SHARED_FIRST, SHARED_SIZE);
  if (hold == HOLD_SHM_AS_READER)
    return set_lock(file, F_RDLCK, SHM_IN_USE_BYTE, 1);
  for (int waited = 0; !set_lock(file, F_WRLCK, OWNER_BYTE, 1); waited += STORE_LOOK_MS) {
    if (waited >= STORE_OWNER_WAIT_MS)
      return false;
    (void)sqlite3_sleep(STORE_LOOK_MS);
  }
  return true;
}

void store_release_reader_holds(struct store *store) {
  for (size_t i = 0; i < store->hold_count; i++)
    (void)set_lock(store->holds[i], F_UNLCK, 0, OWNER_BYTE);
}

void store_release_holds(struct store *store) {
  (void)pthread_mutex_lock(&holders_mutex);
  for (struct store **link = &holders; *link != NULL; link = &(*link)->next_holder)
    if (*link == store) {
      *link = store->next_holder;
      break;
    }
  (void)pthread_mutex_unlock(&holders_mutex);
  while (store->hold_count > 0) {
    int file = store->holds[--store->hold_count];
    (void)set_lock(file, F_UNLCK, 0, 0); /* a process that is being spawned may have a copy */
    (void)close(file);
  }
}
#else
/* On Windows, SQLite's locks belong to a handle already. */
bool store_hold(struct store *store, const char *path, enum store_hold hold) {
  (void)store, (void)path, (void)hold;
  return true;
}

void store_release_reader_holds(struct store *store) {
  (void)store;
}

void store_release_holds(struct store *store) {
  (void)store;
}
#endif
