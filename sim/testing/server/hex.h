#ifndef SIM_TESTING_SERVER_HEX_H
#define SIM_TESTING_SERVER_HEX_H
/* Bytes as pairs of lower-case hexadecimal digits.  Both functions append. */
#include "sim/text/text.h"

void hex_write(const void *bytes, size_t size, struct text *hex);

/* Returns false if the text is anything else. */
bool hex_read(const char *hex, struct text *bytes);

#endif
