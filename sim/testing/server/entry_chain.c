#include "sim/testing/server/entry_chain.h"
#include <assert.h>
#include <stdlib.h>
#include <string.h>

static struct chained_entry *use_entry(struct chained_entry *chained) {
  if (chained != NULL)
    chained->users++;
  return chained;
}

static void release_entry(struct chained_entry *chained) {
  while (chained != NULL && --chained->users == 0) {
    struct chained_entry *previous = chained->previous;
    free(chained);
    chained = previous;
  }
}

/* Makes `*link` point to a copy of the entry, which follows `previous`. */
static bool link_copy(struct chained_entry **link, const struct journal_entry *entry,
                      struct chained_entry *previous) {
  struct chained_entry *copy = malloc(sizeof *copy + entry->size + 1);
  if (copy == NULL)
    return false;
  *copy = (struct chained_entry){.previous = use_entry(previous), .users = 1, .entry = *entry};
  if (entry->size > 0)
    memcpy(copy->text, entry->text, entry->size);
  copy->text[entry->size] = '\0';
  copy->entry.text = copy->text;
  copy->entry.lab = NULL;
  release_entry(*link);
  *link = copy;
  return true;
}

/* The copy becomes a second user of the entry before it, so that one is copied next. */
static bool unshare_entry(struct chained_entry **link) {
  return (*link)->users == 1 || link_copy(link, &(*link)->entry, (*link)->previous);
}

bool entry_chain_add(struct entry_chain *chain, const struct journal_entry *entry) {
  return link_copy(&chain->last, entry, chain->last);
}

struct entry_chain entry_chain_share(const struct entry_chain *chain) {
  return (struct entry_chain){use_entry(chain->last)};
}

const struct chained_entry *entry_chain_find(const struct entry_chain *chain, uint64_t number) {
  const struct chained_entry *chained = chain->last;
  while (chained != NULL && chained->entry.number > number)
    chained = chained->previous;
  return chained;
}

struct chained_entry *entry_chain_own(struct entry_chain *chain, uint64_t number) {
  for (struct chained_entry **link = &chain->last;; link = &(*link)->previous) {
    assert(*link != NULL && (*link)->entry.number >= number);
    if (!unshare_entry(link))
      return NULL;
    if ((*link)->entry.number == number)
      return *link;
  }
}

void entry_chain_drop_from(struct entry_chain *chain, uint64_t number) {
  struct chained_entry *last = chain->last;
  while (chain->last != NULL && chain->last->entry.number >= number)
    chain->last = chain->last->previous;
  (void)use_entry(chain->last);
  release_entry(last);
}

bool entry_chain_drop_before(struct entry_chain *chain, uint64_t number) {
  struct chained_entry **link = &chain->last;
  for (; *link != NULL && (*link)->entry.number >= number; link = &(*link)->previous)
    if (!unshare_entry(link))
      return false;
  release_entry(*link);
  *link = NULL;
  return true;
}
