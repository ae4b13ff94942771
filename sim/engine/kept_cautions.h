#ifndef SIM_ENGINE_KEPT_CAUTIONS_H
#define SIM_ENGINE_KEPT_CAUTIONS_H
/* The lines `omitted`, `doubt` and `processor-load` that a cluster was built with.  The simulation
 * never reads them, so they change no digest of a world.  They belong to the engine in order to
 * follow it into copies, checkpoints and databases. */
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct kept_cautions {
  char *lines; /* each with its NUL */
  size_t size, capacity;
  uint64_t digest; /* of the lines; 0 if there are none */
};

/* These two return false if memory runs out.  The cautions then keep their lines. */
bool kept_cautions_reserve(struct kept_cautions *cautions, size_t size);
bool kept_cautions_add(struct kept_cautions *cautions, const char *line);

/* Call kept_cautions_reserve(to, from->size) first. */
void kept_cautions_copy(struct kept_cautions *to, const struct kept_cautions *from);

void kept_cautions_free(struct kept_cautions *cautions);

#endif
