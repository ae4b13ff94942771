/* Stores the settings that the views v_quorum and v_vote need. A missing setting means 0. */
#include "model/quorum/quorum.h"
#include "sim/store/store_format.h"
#include "sim/store/store_state.h"

static const char *const names[STORE_VOTE_SETTINGS] = {"votes.enforced", "votes.weighted",
                                                       "votes.nodes", "votes.witness"};

void store_write_votes(struct store *store) {
  const struct cluster *cluster = store->engine->cluster;
  struct votes votes = quorum_votes(cluster);
  const int64_t numbers[STORE_VOTE_SETTINGS] = {quorum_is_enforced(cluster),
                                                (int64_t)quorum_weighted_nodes(cluster),
                                                (int64_t)votes.nodes, votes.witness};
  for (unsigned i = 0; i < STORE_VOTE_SETTINGS; i++) {
    if (numbers[i] != store->kept_votes[i])
      store_write_setting(store, names[i], numbers[i]);
    store->kept_votes[i] = numbers[i];
  }
}

void store_read_votes(struct store *store) {
  for (unsigned i = 0; i < STORE_VOTE_SETTINGS; i++)
    if (!store_setting(store->db, names[i], &store->kept_votes[i]))
      store->kept_votes[i] = 0;
}
