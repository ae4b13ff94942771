#include "sim/engine/kept_cautions.h"
#include "model/state/digest.h"
#include <assert.h>
#include <stdlib.h>
#include <string.h>

bool kept_cautions_reserve(struct kept_cautions *cautions, size_t size) {
  if (size <= cautions->capacity)
    return true;
  size_t capacity = size > 2 * cautions->capacity ? size : 2 * cautions->capacity;
  char *lines = realloc(cautions->lines, capacity);
  if (lines == NULL)
    return false;
  cautions->lines = lines;
  cautions->capacity = capacity;
  return true;
}

bool kept_cautions_add(struct kept_cautions *cautions, const char *line) {
  size_t size = strlen(line) + 1;
  if (!kept_cautions_reserve(cautions, cautions->size + size))
    return false;
  memcpy(cautions->lines + cautions->size, line, size);
  cautions->digest = digest_text(cautions->size == 0 ? DIGEST_START : cautions->digest, line);
  cautions->size += size;
  return true;
}

void kept_cautions_copy(struct kept_cautions *to, const struct kept_cautions *from) {
  assert(from->size <= to->capacity);
  /* Each trial of a study begins with a copy, and nearly always has these lines already. */
  if (from->size > 0 && (to->size != from->size || to->digest != from->digest))
    memcpy(to->lines, from->lines, from->size);
  to->size = from->size;
  to->digest = from->digest;
}

void kept_cautions_free(struct kept_cautions *cautions) {
  free(cautions->lines);
  *cautions = (struct kept_cautions){0};
}
