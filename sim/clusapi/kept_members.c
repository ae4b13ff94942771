#include "sim/clusapi/kept_members.h"
#include <assert.h>
#include <stdlib.h>
#include <string.h>

struct member {
  uint32_t type, state;
  size_t texts[KEPT_TEXTS]; /* where they begin; 0: none */
};

struct kept_members {
  uint32_t count, room;
  struct member *members;
  size_t size, text_room;
  char *texts; /* each with its NUL; an empty one first */
};

/* Grows an array for `needed` more items. On failure, returns NULL and leaves it unchanged. */
static void *grown(void *array, size_t used, size_t needed, size_t *room, size_t size) {
  if (used + needed <= *room)
    return array;
  size_t larger = 2 * (used + needed) + 16;
  void *place = realloc(array, larger * size);
  if (place != NULL)
    *room = larger;
  return place;
}

static bool add_bytes(struct kept_members *members, const char *text, size_t size) {
  char *texts = grown(members->texts, members->size, size, &members->text_room, 1);
  if (texts == NULL)
    return false;
  members->texts = texts;
  memcpy(texts + members->size, text, size);
  members->size += size;
  return true;
}

struct kept_members *kept_members_create(void) {
  struct kept_members *members = calloc(1, sizeof *members);
  if (members != NULL && add_bytes(members, "", 1))
    return members;
  kept_members_free(members);
  return NULL;
}

void kept_members_free(struct kept_members *members) {
  if (members == NULL)
    return;
  free(members->members);
  free(members->texts);
  free(members);
}

bool kept_members_add(struct kept_members *members, uint32_t type, uint32_t state) {
  size_t room = members->room;
  struct member *larger = grown(members->members, members->count, 1, &room, sizeof *larger);
  if (larger == NULL)
    return false;
  members->members = larger;
  members->room = (uint32_t)room;
  larger[members->count++] = (struct member){.type = type, .state = state};
  return true;
}

bool kept_members_add_text(struct kept_members *members, enum kept_text kind, const char *text) {
  assert(members->count > 0 && kind < KEPT_TEXTS);
  members->members[members->count - 1].texts[kind] = members->size;
  return add_bytes(members, text, strlen(text) + 1);
}

uint32_t kept_members_count(const struct kept_members *members) {
  return members->count;
}

static const struct member *member_at(const struct kept_members *members, uint32_t index) {
  assert(index < members->count);
  return &members->members[index];
}

uint32_t kept_members_type(const struct kept_members *members, uint32_t index) {
  return member_at(members, index)->type;
}

uint32_t kept_members_state(const struct kept_members *members, uint32_t index) {
  return member_at(members, index)->state;
}

const char *kept_members_text(const struct kept_members *members, uint32_t index,
                              enum kept_text kind) {
  return members->texts + member_at(members, index)->texts[kind];
}
