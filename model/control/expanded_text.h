#ifndef MODEL_CONTROL_EXPANDED_TEXT_H
#define MODEL_CONTROL_EXPANDED_TEXT_H
/* Expands environment variables as a cluster node would: "%SystemRoot%\x" becomes "C:\Windows\x".
 * Unknown variables are left unchanged. */
#include "model/state/cluster.h"

/* No variable's value is more than three times as long as its name in the text. */
enum { EXPANDED_TEXT_MAX = 3 * PROPERTY_VALUE_MAX };

/* `text` is NUL-terminated UTF-16LE of at most PROPERTY_VALUE_MAX bytes. Returns the number of
 * bytes written. */
uint32_t expanded_text(const uint8_t *text, uint32_t size, uint8_t out[EXPANDED_TEXT_MAX]);

#endif
