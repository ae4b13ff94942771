#ifndef SIM_TESTING_EXPLORE_VISITED_SET_H
#define SIM_TESTING_EXPLORE_VISITED_SET_H
/* A hash set of the 64-bit digests of visited states. */
#include <stdbool.h>
#include <stdint.h>

struct visited_set {
  uint64_t *slots; /* 0: free */
  uint64_t mask, used;
};

enum visit { VISIT_NEW, VISIT_AGAIN, VISIT_OUT_OF_MEMORY };

/* The digest is not 0. */
enum visit visited_set_add(struct visited_set *set, uint64_t digest);
void visited_set_free(struct visited_set *set);

#endif
