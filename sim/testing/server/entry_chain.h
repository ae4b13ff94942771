#ifndef SIM_TESTING_SERVER_ENTRY_CHAIN_H
#define SIM_TESTING_SERVER_ENTRY_CHAIN_H
/* The journal's entries that a server keeps in memory, from the latest back to the earliest.  A
 * snapshot shares them with the server.  A shared entry is copied before it is changed. */
#include "sim/testing/server/journal_entry.h"

struct chained_entry {
  struct chained_entry *previous; /* it has a lower number; NULL for the earliest */
  size_t users;
  struct journal_entry entry;
  char text[]; /* the entry's */
};

/* Initialize it with {0}. */
struct entry_chain {
  struct chained_entry *last;
};

/* Adds a copy.  Returns false if memory runs out. */
bool entry_chain_add(struct entry_chain *chain, const struct journal_entry *entry);

/* Returns a second chain with the same entries, at no cost. */
struct entry_chain entry_chain_share(const struct entry_chain *chain);

/* Returns the last entry whose number is at most `number`, or NULL. */
const struct chained_entry *entry_chain_find(const struct entry_chain *chain, uint64_t number);

/* Returns an entry of the chain in a form that may be changed, or NULL if memory runs out. */
struct chained_entry *entry_chain_own(struct entry_chain *chain, uint64_t number);

/* Drops the entries from this number on.  With 0 the chain is freed. */
void entry_chain_drop_from(struct entry_chain *chain, uint64_t number);

/* Drops the entries before this number.  Returns false if memory runs out. */
bool entry_chain_drop_before(struct entry_chain *chain, uint64_t number);

#endif
