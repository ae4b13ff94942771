#ifndef SIM_TRAINING_LABS_LAB_NAMES_H
#define SIM_TRAINING_LABS_LAB_NAMES_H
/* Checks find their objects by name, so a trainee could meet one by giving that name to another
 * object.  These functions remember which objects the names meant at the task. */
#include "model/state/cluster.h"
#include "sim/scenario/language/words.h"

enum { LAB_NAMES_PROBLEM_SIZE = 400 };

struct named_object;

/* Initialize it with {0}. */
struct lab_names {
  struct named_object *objects;
  size_t count;
};

/* Adds the roles, resources, VMs and networks that a check names.  Returns false if out of
 * memory. */
bool lab_names_add(struct lab_names *names, const struct cluster *cluster,
                   const struct words *check);
void lab_names_free(struct lab_names *names);

/* Whether one of the objects still exists while another has its name.  If so, sets `problem`. */
bool lab_names_are_exchanged(const struct lab_names *names, const struct cluster *cluster,
                             char problem[LAB_NAMES_PROBLEM_SIZE]);

/* Whether a check cannot find its object, because it has another name or something unlike it has
 * taken its place.  If so, sets `problem`. */
bool lab_names_are_lost(const struct lab_names *names, const struct cluster *cluster,
                        char problem[LAB_NAMES_PROBLEM_SIZE]);

#endif
