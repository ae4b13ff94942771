#include "sim/engine/configuration_copies.h"
#include "model/state/digest.h"
#include "model/state/snapshot.h"
#include "model/views/configuration.h"
#include "sim/engine/engine_scratch.h"
#include <stdlib.h>
#include <string.h>

static struct configuration_copy *append(struct configuration_copies *copies,
                                         const struct configuration_copy *heading) {
  assert(copies->count < CONFIGURATION_COPIES_MAX);
  struct configuration_copy *copy = malloc(sizeof *copy + heading->size);
  if (copy == NULL)
    return NULL;
  *copy = *heading;
  return copies->copy[copies->count++] = copy;
}

static void seal(struct configuration_copy *copy) {
  uint64_t heading = digest_number(digest_number(DIGEST_START, copy->number), copy->last);
  copy->digest = digest_bytes(heading, copy->bytes, copy->size);
}

/* Usually enough for a snapshot, which then need not be measured before it is written. */
static size_t likely_size(const struct cluster *cluster) {
  size_t objects = 0;
  for (int kind = 0; kind < OBJECT_KIND_COUNT; kind++)
    objects += cluster->count[kind];
  return 256 + 64 * objects;
}

static uint32_t make_copy(struct configuration_copies *copies, const struct cluster *cluster,
                          struct cluster *scratch, bool last) {
  cluster_copy(scratch, cluster);
  configuration_alone(scratch);
  struct configuration_copy heading = {.number = copies->made + 1,
                                       .epoch = cluster->epoch,
                                       .last = last,
                                       .size = likely_size(scratch)};
  for (;;) {
    struct configuration_copy *copy = append(copies, &heading);
    if (copy == NULL)
      return 0;
    heading.size = snapshot_write(scratch, copy->bytes, copy->size);
    if (heading.size <= copy->size) {
      copy->size = heading.size;
      seal(copy);
      return ++copies->made;
    }
    free(copies->copy[--copies->count]);
  }
}

uint32_t configuration_copies_make(struct configuration_copies *copies,
                                   const struct cluster *cluster, bool last) {
  uint32_t number = make_copy(copies, cluster, engine_scratch_take(), last);
  engine_scratch_release();
  return number;
}

bool configuration_copies_add(struct configuration_copies *copies,
                              const struct configuration_copy *heading, const uint8_t *bytes) {
  struct configuration_copy *copy = append(copies, heading);
  if (copy == NULL)
    return false;
  memcpy(copy->bytes, bytes, copy->size);
  seal(copy);
  return true;
}

const struct configuration_copy *
configuration_copies_find(const struct configuration_copies *copies, uint32_t number) {
  for (uint32_t i = 0; i < copies->count; i++)
    if (copies->copy[i]->number == number)
      return copies->copy[i];
  return NULL;
}

const struct configuration_copy *
configuration_copies_last_of(const struct configuration_copies *copies, uint32_t epoch) {
  for (uint32_t i = copies->count; i > 0; i--)
    if (copies->copy[i - 1]->last && copies->copy[i - 1]->epoch == epoch)
      return copies->copy[i - 1];
  return NULL;
}

static bool is_kept(uint32_t number, const struct cluster *const views[], uint32_t count) {
  for (uint32_t i = 0; i < count; i++)
    for (uint32_t node = 0; node < views[i]->count[OBJECT_NODE]; node++)
      if (cluster_node(views[i], node)->copy == number)
        return true;
  return false;
}

void configuration_copies_prune(struct configuration_copies *copies,
                                const struct cluster *const views[], uint32_t count) {
  uint32_t kept = 0;
  for (uint32_t i = 0; i < copies->count; i++)
    if (is_kept(copies->copy[i]->number, views, count))
      copies->copy[kept++] = copies->copy[i];
    else
      free(copies->copy[i]);
  copies->count = kept;
}

bool configuration_copies_copy(struct configuration_copies *to,
                               const struct configuration_copies *from) {
  if (to->count == 0 && from->count == 0) { /* as in nearly every trial */
    to->made = from->made;
    return true;
  }
  struct configuration_copies copies = {.made = from->made};
  for (uint32_t i = 0; i < from->count; i++) {
    struct configuration_copy *copy = append(&copies, from->copy[i]);
    if (copy == NULL) {
      configuration_copies_free(&copies);
      return false;
    }
    memcpy(copy->bytes, from->copy[i]->bytes, copy->size);
  }
  configuration_copies_free(to);
  *to = copies;
  return true;
}

void configuration_copies_free(struct configuration_copies *copies) {
  while (copies->count > 0)
    free(copies->copy[--copies->count]);
}
