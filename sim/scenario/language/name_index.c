#include "sim/scenario/language/name_index.h"
#include "model/state/object_name.h"
#include <assert.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

static bool has_same_bytes(const char *a, const char *b) {
  return strcmp(a, b) == 0;
}

struct name_index name_index_exact(void) {
  return (struct name_index){.equal = has_same_bytes};
}

/* Returns the slot that holds the name, or the free slot where it belongs. */
static struct indexed_name *place_of(const struct name_index *index, const char *name) {
  bool (*equal)(const char *, const char *) =
      index->equal != NULL ? index->equal : object_name_equal;
  size_t place = object_name_hash(name) % index->room;
  while (index->places[place].name != NULL && !equal(index->places[place].name, name))
    place = (place + 1) % index->room;
  return &index->places[place];
}

static bool grow(struct name_index *index) {
  struct name_index grown = {.count = index->count,
                             .equal = index->equal,
                             .room = index->room == 0 ? 64 : index->room * 2};
  grown.places = calloc(grown.room, sizeof *grown.places);
  if (grown.places == NULL)
    return false;
  for (size_t i = 0; i < index->room; i++)
    if (index->places[i].name != NULL)
      *place_of(&grown, index->places[i].name) = index->places[i];
  free(index->places);
  *index = grown;
  return true;
}

bool name_index_add(struct name_index *index, const char *name, size_t object) {
  assert(index != NULL && name != NULL);
  if (index->count * 2 >= index->room && !grow(index))
    return false;
  struct indexed_name *place = place_of(index, name);
  index->count += place->name == NULL;
  *place = (struct indexed_name){name, object};
  return true;
}

size_t name_index_find(const struct name_index *index, const char *name) {
  const struct indexed_name *place = index->count == 0 ? NULL : place_of(index, name);
  return place == NULL || place->name == NULL ? NAME_INDEX_NONE : place->object;
}

void name_index_free(struct name_index *index) {
  free(index->places);
  *index = (struct name_index){0};
}
