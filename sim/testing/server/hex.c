#include "sim/testing/server/hex.h"
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

static const char digits[] = "0123456789abcdef";

void hex_write(const void *bytes, size_t size, struct text *hex) {
  for (size_t i = 0; i < size; i++) {
    uint8_t byte = ((const uint8_t *)bytes)[i];
    text_add_n(hex, (const char[]){digits[byte >> 4], digits[byte & 15]}, 2);
  }
}

bool hex_read(const char *hex, struct text *bytes) {
  if (hex[strspn(hex, digits)] != '\0' || strlen(hex) % 2 != 0)
    return false;
  for (; *hex != '\0'; hex += 2) {
    char byte = (char)strtoul((const char[]){hex[0], hex[1], '\0'}, NULL, 16);
    text_add_n(bytes, &byte, 1);
  }
  return true;
}
