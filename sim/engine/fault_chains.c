#include "sim/engine/fault_chains.h"
#include <string.h>

/* The link that leads to the place, or would do so. */
static uint32_t *link_to_fault(struct engine *engine, uint32_t place) {
  uint32_t *link = &engine->fault_chains[engine->faults[place].event.subject % ENGINE_FAULT_CHAINS];
  while (*link != 0 && *link - 1 < place)
    link = &engine->faults[*link - 1].next_in_chain;
  return link;
}

void fault_chains_add(struct engine *engine, uint32_t place) {
  uint32_t *link = link_to_fault(engine, place);
  assert(*link != place + 1);
  engine->faults[place].next_in_chain = *link;
  *link = place + 1;
}

void fault_chains_remove(struct engine *engine, uint32_t place) {
  uint32_t *link = link_to_fault(engine, place);
  assert(*link == place + 1);
  *link = engine->faults[place].next_in_chain;
}

void fault_chains_rebuild(struct engine *engine) {
  memset(engine->fault_chains, 0, sizeof engine->fault_chains);
  for (uint32_t place = engine->fault_count; place-- > 0;)
    fault_chains_add(engine, place);
}
