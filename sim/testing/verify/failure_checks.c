/* The failure policy, on resource A of the scratch role. */
#include "sim/testing/verify/scratch_role.h"

enum { DO_NOT_RESTART, RESTART, RESTART_AND_FAIL_OVER };

/* A resource that has not been restarted after this time is taken to stay Failed. */
#define RESTART_WITHIN (5 * KIT_SECOND)

static bool set(struct kit *kit, const char *property, uint32_t value) {
  return kit_prepared(kit, property,
                      kit_set_number(kit, &kit->resources[KIT_A], false, property, value));
}

static bool start_with_policy(struct kit *kit, uint32_t action, uint32_t threshold) {
  return set(kit, "RestartAction", action) && set(kit, "RestartThreshold", threshold) &&
         scratch_start(kit, KIT_A);
}

/* Returns whether the resource is online again. *ok becomes false if it could not be failed. */
static bool fail_and_watch(struct kit *kit, bool *ok) {
  const struct kit_object *a = &kit->resources[KIT_A];
  *ok = *ok &&
        kit_expect_accepted(kit, "FailClusterResource", kit->api->FailClusterResource(a->handle));
  if (!*ok)
    return false;
  (void)kit_await_state(kit, a, ClusterResourceFailed, RESTART_WITHIN);
  bool online = kit_await_state(kit, a, ClusterResourceOnline, RESTART_WITHIN);
  return online || (kit_state(kit, a, NULL) == ClusterResourceOnlinePending &&
                    kit_await_state(kit, a, ClusterResourceOnline, SCRATCH_WITHIN));
}

/* As a preparation; other checks compare these steps. */
static bool fail_until_given_up(struct kit *kit, uint32_t restarts) {
  bool ok = true;
  for (uint32_t i = 0; i <= restarts; i++)
    if (fail_and_watch(kit, &ok) != (i < restarts))
      return kit_skip(kit, "the resource did not fail and restart as its policy says");
  return ok;
}

void check_no_restart(struct kit *kit, uint32_t unused) {
  bool ok = start_with_policy(kit, DO_NOT_RESTART, 1);
  (void)unused;
  (void)fail_and_watch(kit, &ok);
  if (ok && kit_expect_state(kit, &kit->resources[KIT_A], ClusterResourceFailed))
    (void)kit_expect_state(kit, &kit->role, ClusterGroupFailed);
}

void check_offline_after_failure(struct kit *kit, uint32_t unused) {
  const struct kit_object *a = &kit->resources[KIT_A];
  (void)unused;
  if (!start_with_policy(kit, DO_NOT_RESTART, 1) || !fail_until_given_up(kit, 0) ||
      !kit_expect_accepted(kit, "OfflineClusterResource",
                           kit->api->OfflineClusterResource(a->handle)))
    return;
  (void)kit_await_state(kit, a, ClusterResourceOffline, RESTART_WITHIN);
  (void)kit_expect_state(kit, a, ClusterResourceOffline);
}

void check_restart(struct kit *kit, uint32_t unused) {
  bool ok = start_with_policy(kit, RESTART_AND_FAIL_OVER, 2);
  (void)unused;
  for (int failure = 1; ok && failure <= 2; failure++) {
    bool restarted = fail_and_watch(kit, &ok);
    ok = ok &&
         kit_expect(kit, restarted, "the resource was not restarted after failure %d of 2",
                    failure) &&
         kit_expect_owner(kit, &kit->role, kit->source->name);
  }
}

void check_threshold(struct kit *kit, uint32_t unused) {
  bool ok = start_with_policy(kit, RESTART, 1);
  (void)unused;
  if (!fail_and_watch(kit, &ok)) {
    (void)kit_skip(kit, "the resource was not restarted after its first failure");
    return;
  }
  (void)fail_and_watch(kit, &ok);
  if (ok && kit_expect_state(kit, &kit->resources[KIT_A], ClusterResourceFailed))
    (void)kit_expect_owner(kit, &kit->role, kit->source->name);
}

void check_failover(struct kit *kit, uint32_t unused) {
  const struct kit_object *a = &kit->resources[KIT_A];
  (void)unused;
  if (kit_has_destination(kit) &&
      kit_prepared(kit, "FailoverThreshold",
                   kit_set_number(kit, &kit->role, false, "FailoverThreshold", 10)) &&
      start_with_policy(kit, RESTART_AND_FAIL_OVER, 0) &&
      kit_expect_accepted(kit, "FailClusterResource", kit->api->FailClusterResource(a->handle)))
    (void)kit_expect(kit, kit_await_arrival(kit, a, ClusterResourceOnline, SCRATCH_WITHIN),
                     "the resource did not come online on another node");
}

/* Two failures must fit into RestartPeriod, and RetryPeriodOnFailure cannot be shorter. */
void check_retry(struct kit *kit, uint32_t unused) {
  enum { PERIOD_MS = 30000 };
  (void)unused;
  if (set(kit, "RestartPeriod", PERIOD_MS) && set(kit, "RetryPeriodOnFailure", PERIOD_MS) &&
      start_with_policy(kit, RESTART, 1) && fail_until_given_up(kit, 1))
    (void)kit_expect(kit,
                     kit_await_state(kit, &kit->resources[KIT_A], ClusterResourceOnline,
                                     UINT64_C(3000) * PERIOD_MS),
                     "the resource was not started within three times RetryPeriodOnFailure");
}
