#include "sim/requests/world_cautions.h"
#include "sim/requests/world_state.h"
#include <string.h>

static bool append_caution(struct world *world, const void *line) {
  return kept_cautions_add(&world->engine->cautions, line);
}

bool world_add_caution(struct world *world, const char *line) {
  size_t size = strlen(line) + 1;
  struct kept_cautions *cautions = &world->engine->cautions;
  /* The history must not log a change that then fails. */
  return kept_cautions_reserve(cautions, cautions->size + size) &&
         world_do(world, append_caution, line, size);
}

bool world_read_cautions(const char *path, char **lines, size_t *size, char *error, size_t room) {
  struct kept_cautions cautions = {0};
  bool ok = store_read_cautions(path, &cautions, error, room);
  if (!ok)
    kept_cautions_free(&cautions);
  *lines = cautions.lines;
  *size = cautions.size;
  return ok;
}
