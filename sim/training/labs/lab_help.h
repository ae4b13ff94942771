#ifndef SIM_TRAINING_LABS_LAB_HELP_H
#define SIM_TRAINING_LABS_LAB_HELP_H
/* The help that a submission states: what the trainee saw before the lab was first solved, in any
 * attempt. */
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct lab_help {
  size_t hints;
  bool solution_shown;
};

struct counted_help {
  struct lab_help help;
  bool is_final; /* the lab has been solved */
};

struct counted_help counted_help_join(struct counted_help earlier, struct counted_help later);

/* The help in each lab that one trainee has started.  Initialize it with {0}. */
struct help_list {
  struct listed_help *items;
  size_t count;
};

/* Joins `later` to the help of the lab with this digest, and returns the result.  If memory runs
 * out, the list does not keep it. */
struct counted_help help_list_join(struct help_list *list, uint64_t digest,
                                   struct counted_help later);
void help_list_free(struct help_list *list);

#endif
