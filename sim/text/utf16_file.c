#include "sim/text/utf16_file.h"
#include <assert.h>
#include <stdint.h>
#include <stdlib.h>

enum { HIGH_SURROGATE = 0xD800, LOW_SURROGATE = 0xDC00, SURROGATES_END = 0xE000 };

bool utf16_file_is(const char *bytes, size_t size) {
  const uint8_t *p = (const uint8_t *)bytes;
  return size >= 2 && ((p[0] == 0xFF && p[1] == 0xFE) || (p[0] == 0xFE && p[1] == 0xFF));
}

size_t utf8_put(char *out, uint32_t c) {
  static const uint8_t lead[] = {0, 0, 0xC0, 0xE0, 0xF0};
  size_t size = c < 0x80 ? 1 : c < 0x800 ? 2 : c < 0x10000 ? 3 : 4;
  for (size_t i = size; i-- > 1; c >>= 6)
    out[i] = (char)(0x80 | (c & 0x3F));
  out[0] = (char)(size == 1 ? c : lead[size] | c);
  return size;
}

char *utf16_file_text(const char *bytes, size_t size, size_t *length) {
  const uint8_t *p = (const uint8_t *)bytes;
  assert(utf16_file_is(bytes, size));
  size_t low = p[0] == 0xFF ? 0 : 1; /* where a unit's low byte stands */
  char *text = malloc(size * 3 / 2 + 4);
  size_t used = 0;
  for (size_t i = 2; text != NULL && i + 1 < size; i += 2) {
    if (p[i + 1 - low] == 0 && p[i + low] < 0x80) { /* most are */
      text[used++] = (char)p[i + low];
      continue;
    }
    uint32_t c = p[i + low] | (uint32_t)p[i + 1 - low] << 8, next = 0;
    if (i + 3 < size)
      next = p[i + 2 + low] | (uint32_t)p[i + 3 - low] << 8;
    if (c >= HIGH_SURROGATE && c < LOW_SURROGATE && next >= LOW_SURROGATE &&
        next < SURROGATES_END) {
      c = 0x10000 + ((c - HIGH_SURROGATE) << 10) + (next - LOW_SURROGATE);
      i += 2;
    } else if (c >= HIGH_SURROGATE && c < SURROGATES_END) {
      c = 0xFFFD;
    }
    used += utf8_put(text + used, c);
  }
  if (text != NULL)
    text[used] = '\0';
  *length = used;
  return text;
}
