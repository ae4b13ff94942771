#ifndef SIM_TEXT_JSON_ERROR_H
#define SIM_TEXT_JSON_ERROR_H
/* When memory runs out, jansson reports either nothing or a syntax error where it stopped.  These
 * functions tell that from a damaged file. */
#include <errno.h>
#include <stdbool.h>

/* Call it just before json_loadb(). */
static inline void json_error_reset(void) {
  errno = 0;
}

/* Call it just after json_loadb() has failed, with the text of its error. */
static inline bool json_error_is_memory(const char *text) {
  return errno == ENOMEM || text[0] == '\0';
}

#endif
