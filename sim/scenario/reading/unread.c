#include "sim/scenario/reading/unread.h"
#include "sim/scenario/reading/missing_function.h"
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

static bool is_missing_object(uint32_t status) {
  switch (status) {
  case WIN32_RESOURCE_NOT_FOUND:
  case WIN32_GROUP_NOT_FOUND:
  case WIN32_CLUSTER_NODE_NOT_FOUND:
  case WIN32_CLUSTER_NETWORK_NOT_FOUND:
  case WIN32_CLUSTER_NETINTERFACE_NOT_FOUND:
  case WIN32_GROUPSET_NOT_FOUND:
  case WIN32_CLUSTER_RESOURCE_TYPE_NOT_FOUND:
  case WIN32_NOT_FOUND:
    return true;
  default:
    return false;
  }
}

/* An older release of Windows knows neither every code nor every function. */
bool unread_is_answer(const struct scenario *scenario, uint32_t status) {
  return status == WIN32_SUCCESS || status == WIN32_INVALID_FUNCTION ||
         is_missing_function(status) || (is_missing_object(status) && !scenario->reads_listed);
}

void unread_note(struct scenario *scenario, const char *format, ...) {
  char note[3 * NAME_BYTES_MAX];
  va_list arguments;
  if (scenario->options->elsewhere == NULL)
    return; /* a simulated cluster leaves nothing out */
  va_start(arguments, format);
  int length = vsnprintf(note, sizeof note - 1, format, arguments);
  va_end(arguments);
  assert(length > 0);
  (void)length;
  memcpy(note + strlen(note), "\n", 2);
  if (strstr(text_get(&scenario->unread), note) == NULL)
    text_add(&scenario->unread, note);
}

uint32_t unread_status(struct scenario *scenario, uint32_t status, const char *kind,
                       const char *name) {
  if (!unread_is_answer(scenario, status))
    unread_note(scenario, "%s%s%s: %s (%u)", kind, name != NULL ? " " : "",
                name != NULL ? name : "", win32_status_name(status), status);
  return status;
}

void unread_print(struct scenario *scenario, const char *begin, struct text *text) {
  const char *notes = text_get(&scenario->unread);
  while (*notes != '\0') {
    size_t length = strcspn(notes, "\n") + 1;
    text_format(text, "%s%.*s", begin, (int)length, notes);
    notes += length;
  }
  text_clear(&scenario->unread);
}
