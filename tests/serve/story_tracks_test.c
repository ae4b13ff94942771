/* The tracks of a story without a chart, which must not grow with its length. */
#include "sim/testing/story/vm_tracks.h"
#include "tests/serve/server_with_clients.h"

/* The cluster's core group stands for any role without a VM. */
static void add_mark(struct vm_tracks *tracks, uint64_t time, enum mark_state state) {
  const struct mark mark = {
      .time = time, .kind = OBJECT_GROUP, .name = "G", .state = state, .text = ""};
  vm_tracks_add(tracks, server_world(server), &mark);
}

Test(vm_tracks, forgetting_spans_changes_no_outage) {
  static const enum mark_state states[] = {MARK_UP, MARK_PAUSED, MARK_BLACKOUT, MARK_DOWN};
  struct vm_tracks whole = {0}, recent = {0};
  uint64_t time = 0, outages = 0;
  begin(TWO_NODES, "paused");
  for (uint64_t i = 0, seed = 1; i < 2000; i++) {
    seed = seed * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
    time += (seed >> 40) % 3;
    add_mark(&whole, time, states[seed >> 62]);
    add_mark(&recent, time, states[seed >> 62]);
    uint64_t outage = vm_track_outage_before(whole.all[0], time);
    cr_assert_eq(vm_track_outage_before(recent.all[0], time), outage);
    outages += outage > 0;
    vm_tracks_end_moment(&whole, false);
    vm_tracks_end_moment(&recent, true);
  }
  cr_expect(outages > 50 && whole.all[0]->span_count > 500 && recent.all[0]->span_count < 20);
  vm_tracks_free(&whole);
  vm_tracks_free(&recent);
  end();
}

Test(vm_tracks, the_tracks_of_removed_roles_are_forgotten) {
  struct vm_tracks tracks = {0};
  uint64_t most = 2 * ((uint64_t)small_limits.vms + small_limits.groups);
  begin(TWO_NODES, "paused");
  for (uint64_t time = 0; time < 6 * most; time++) {
    add_mark(&tracks, time, time % 2 == 0 ? MARK_UP : MARK_REMOVED);
    vm_tracks_end_moment(&tracks, true);
  }
  cr_expect_leq(tracks.count, most);
  cr_expect_eq(tracks.of_group[0], tracks.all[tracks.count - 1]);
  vm_tracks_free(&tracks);
  end();
}
