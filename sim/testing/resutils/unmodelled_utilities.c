/* What libresutils.so exports and does not do: it says so.  Nothing here reads the arguments; that
 * is sound where the caller clears them away, as on every 64-bit system.  So resapi.h, which has
 * their prototypes, is not included. */
#include "model/state/status.h"
#include "sim/testing/resutils/local_memory.h"

void WINAPI WsfcsimNoteGap(const char *kind, const char *name, const char *place);
#ifndef _WIN32
void WINAPI SetLastError(DWORD status);
#endif

static void refuse(const char *function) {
  WsfcsimNoteGap("function", function, NULL);
  SetLastError(WIN32_CALL_NOT_IMPLEMENTED);
}

#define ANSWER(name, type, value)                                                                  \
  type WINAPI name(void);                                                                          \
  type WINAPI name(void) {                                                                         \
    refuse(#name);                                                                                 \
    return value;                                                                                  \
  }
#define UNMODELLED(name, kind, why) UNMODELLED_##kind(name)
#define UNMODELLED_STATUS(name)     ANSWER(name, DWORD, WIN32_CALL_NOT_IMPLEMENTED)
#define UNMODELLED_UNKNOWN(name)    ANSWER(name, DWORD, WIN32_CALL_NOT_IMPLEMENTED)
#define UNMODELLED_HANDLE(name)     ANSWER(name, LPVOID, NULL)
#define UNMODELLED_BOOLEAN(name)    ANSWER(name, BOOL, 0)
#define UNMODELLED_STATE(name)      ANSWER(name, LONG, -1)
#define UNMODELLED_NOTHING(name)                                                                   \
  void WINAPI name(void);                                                                          \
  void WINAPI name(void) {                                                                         \
    refuse(#name);                                                                                 \
  }
#include "sim/testing/resutils/unmodelled_utilities.def"
#undef UNMODELLED
