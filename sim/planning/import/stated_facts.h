#ifndef SIM_PLANNING_IMPORT_STATED_FACTS_H
#define SIM_PLANNING_IMPORT_STATED_FACTS_H
/* What the rows about one VM, host or role state, and in which cells.  Rows that agree are joined,
 * and give the same facts in any order.  Internal to sim/planning/import. */
#include "sim/planning/import/estate_rows.h"

enum { STATED_FACTS_MAX = 16 }; /* a VM has the most */

struct stated_fact {
  enum estate_field field;
  uint64_t value;
  struct estate_cell cell;
};

struct stated_facts {
  size_t count;
  struct stated_fact items[STATED_FACTS_MAX];
};

/* Two cells that cannot both be right. */
struct contradiction {
  struct estate_cell cell, other;
};

/* These add nothing for the value ESTATE_UNSAID.  The field must not have a fact yet. */
void facts_add(struct stated_facts *facts, const struct estate_row *row, enum estate_field field,
               uint64_t value);
void facts_add_cell(struct stated_facts *facts, struct estate_cell cell, enum estate_field field,
                    uint64_t value);

/* Returns NULL if nothing is stated. */
const struct stated_fact *facts_find(const struct stated_facts *facts, enum estate_field field);
uint64_t facts_value(const struct stated_facts *facts, enum estate_field field, uint64_t otherwise);

/* Returns false if the facts agree. */
bool facts_contradict(const struct stated_facts *facts, const struct stated_facts *others,
                      struct contradiction *found);

/* Which of two sizes that differ only by rounding is the careful one. */
enum rounding { ROUNDING_UP, ROUNDING_DOWN };

void facts_join(struct stated_facts *facts, const struct stated_facts *others,
                enum rounding rounding);

/* Whether two sizes can be one that was rounded differently, as 255.9 GiB and 256 GiB. */
bool facts_sizes_agree(uint64_t size, uint64_t other);

#endif
