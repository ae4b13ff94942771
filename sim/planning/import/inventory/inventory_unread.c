#include "sim/planning/import/inventory/inventory_unread.h"
#include <string.h>

/* Counts the problems with this part of a node.  The cluster's own have the node "", and the part
 * NULL stands for all. */
static size_t count_problems(const struct inventory *file, const char *node, const char *part) {
  size_t count = 0;
  for (size_t i = 0; i < inventory_count(file, "problems"); i++) {
    const struct inventory *problem = inventory_item(file, "problems", i);
    count += object_name_equal(inventory_text(problem, "node"), node) &&
             (part == NULL || strcmp(inventory_text(problem, "part"), part) == 0);
  }
  return count;
}

void inventory_doubt_unread(struct estate *estate, const struct inventory *file) {
  size_t nodes = inventory_count(file, "nodes"), unread = 0;
  size_t objects = count_problems(file, "", NULL);
  for (size_t i = 0; i < nodes; i++) {
    const struct inventory *node = inventory_item(file, "nodes", i);
    const char *name = inventory_text(node, "name");
    unread += inventory_number(node, "memory") == 0 || count_problems(file, name, "the VMs") > 0;
    objects += count_problems(file, name, "a VM");
  }
  if (unread > 0)
    estate_guess_about(estate, GUESSED_UNREAD_NODES, "%zu of the %zu nodes %s", unread, nodes,
                       unread == 1 ? "was" : "were");
  estate->guesses[GUESSED_UNREAD_PARTS] = objects;
}
