#include "sim/planning/import/stated_facts.h"
#include <assert.h>

void facts_add_cell(struct stated_facts *facts, struct estate_cell cell, enum estate_field field,
                    uint64_t value) {
  if (value == ESTATE_UNSAID)
    return;
  assert(facts->count < STATED_FACTS_MAX);
  facts->items[facts->count++] = (struct stated_fact){field, value, cell};
}

void facts_add(struct stated_facts *facts, const struct estate_row *row, enum estate_field field,
               uint64_t value) {
  facts_add_cell(facts, estate_cell_of(row, field), field, value);
}

const struct stated_fact *facts_find(const struct stated_facts *facts, enum estate_field field) {
  for (size_t i = 0; i < facts->count; i++)
    if (facts->items[i].field == field)
      return &facts->items[i];
  return NULL;
}

uint64_t facts_value(const struct stated_facts *facts, enum estate_field field,
                     uint64_t otherwise) {
  const struct stated_fact *fact = facts_find(facts, field);
  return fact != NULL ? fact->value : otherwise;
}

/* A host reports up to 2 % less than is installed, and one decimal of GiB is 52 MiB off at most.
 * Nobody has rounded two different numbers of whole GiB from one size. */
bool facts_sizes_agree(uint64_t size, uint64_t other) {
  const uint64_t mib = UINT64_C(1) << 20, gib = UINT64_C(1) << 30;
  uint64_t larger = size > other ? size : other, smaller = size > other ? other : size;
  if (smaller == 0 || (size % gib == 0 && other % gib == 0))
    return size == other;
  return larger - smaller <= larger / 50 || larger - smaller <= 52 * mib;
}

bool facts_contradict(const struct stated_facts *facts, const struct stated_facts *others,
                      struct contradiction *found) {
  for (const struct stated_fact *fact = facts->items; fact < facts->items + facts->count; fact++) {
    const struct stated_fact *other = facts_find(others, fact->field);
    bool is_size = estate_field_is_size(fact->field);
    if (other == NULL ||
        (is_size ? facts_sizes_agree(fact->value, other->value) : fact->value == other->value))
      continue;
    *found = (struct contradiction){fact->cell, other->cell};
    return true;
  }
  return false;
}

void facts_join(struct stated_facts *facts, const struct stated_facts *others,
                enum rounding rounding) {
  for (const struct stated_fact *other = others->items; other < others->items + others->count;
       other++) {
    const struct stated_fact *fact = facts_find(facts, other->field);
    if (fact == NULL)
      facts_add_cell(facts, other->cell, other->field, other->value);
    else if (rounding == ROUNDING_UP ? other->value > fact->value : other->value < fact->value)
      facts->items[fact - facts->items] = *other;
  }
}
