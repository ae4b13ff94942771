#ifndef TESTS_GUARANTEES_GUARANTEE_H
#define TESTS_GUARANTEES_GUARANTEE_H
/* The rows of guarantees.def, and how a check reports on one. */
#include "model/state/cluster.h"

struct run;

enum guarantee {
#define GUARANTEE(id, name, where) GUARANTEE_##id,
#include "tests/guarantees/guarantees.def"
#undef GUARANTEE
  GUARANTEE_COUNT
};

const char *guarantee_name(enum guarantee guarantee);

/* False for a guarantee that only generated cases check. */
bool guarantee_is_in_sessions(enum guarantee guarantee);

/* The guarantees describe the default value of each switch. */
bool guarantees_apply(const struct cluster *cluster);

/* Notes that the session has met the guarantee's conditions, and fails the session unless `holds`.
 * The problem and the object make the failure's message. */
void guarantee_check(struct run *run, enum guarantee guarantee, bool holds, const char *problem,
                     enum object_kind kind, uint32_t index);

/* Runs a line that is written like the arguments of printf().  Returns false if it is refused. */
bool guarantee_say(struct run *run, const char *format, ...) __attribute__((format(printf, 2, 3)));

#endif
