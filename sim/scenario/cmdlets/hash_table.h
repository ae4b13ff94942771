#ifndef SIM_SCENARIO_CMDLETS_HASH_TABLE_H
#define SIM_SCENARIO_CMDLETS_HASH_TABLE_H
/* The value of a parameter that is a hash table: @{Address='10.0.0.9';Network='LAN 1'}. */
#include "sim/scenario/cmdlets/cmdlet.h"

enum { HASH_PAIRS_MAX = 64, HASH_TEXT_ROOM = 4096 };

struct hash_table {
  size_t count;
  struct hash_pair {
    char *name, *value; /* a list's values have commas between them */
  } pairs[HASH_PAIRS_MAX];
  char text[HASH_TEXT_ROOM];
};

/* Returns false if the value is not a hash table or has too many pairs. */
bool hash_table_read(const struct cmdlet_parameter *parameter, struct hash_table *table);

#endif
