#include "sim/scenario/commands/outage_forecast.h"
#include "model/machines/virtual_machine.h"
#include "sim/requests/world_providers.h"

/* Recurring faults never let a world become idle, so a forecast ends after 30 days. */
#define LONGEST_FORECAST (UINT64_C(30) * 24 * 3600 * 1000000)

/* Without this, a lab would be solved in the moment that a VM is Online after a restart. */
uint64_t outage_forecast_least(const struct world *world, uint32_t index) {
  if (index == CLUSTER_NONE)
    return 0;
  const struct cluster *side = world_view_of_machine(world, index);
  const struct vm *vm = cluster_vm(side, index);
  bool off = !virtual_machine_has_guest(vm->state) || vm->state == VM_STOPPING;
  bool saved = vm->state == VM_SAVING || vm->state == VM_SUSPENDED;
  bool starts = vm->booting || vm->state == VM_STARTING;
  if (!(off || saved || starts))
    return 0;
  uint64_t needed = world_timing(world, off || vm->booting ? "boot" : "restore");
  uint64_t done = off || saved ? 0 : world_uptime(world, index);
  return done < needed ? needed - done : 0;
}

void outage_forecast_follow(const struct course_sight *sight, struct watched_guest *guest,
                            const struct world *world, uint32_t index) {
  const struct cluster *side = world_view_of_machine(world, index);
  if (!sight->guests.begun)
    guest->standing = guest_standing_at_beginning(side, index);
  guest->down = guest_has_outage(side, index, &guest->standing);
  guest->index = index;
  guest->is_awaited = guest->down && guest_is_wanted(side, index);
  guest->has_run = guest->standing.counts;
}

/* The guest that will reach the limit first, or NULL. */
static struct watched_guest *most_urgent_guest(struct course_sight *sight) {
  struct watched_guest *found = NULL;
  for (size_t i = 0; i < sight->guests.end; i++) {
    struct watched_guest *guest = &sight->guests.guest[i];
    if (guest->is_awaited && (found == NULL || guest->total > found->total))
      found = guest;
  }
  return found;
}

void outage_forecast_add_touched(struct course_sight *sight, const struct world *world,
                                 struct touched_objects *touched) {
  if (sight->guests.is_pattern)
    touched_objects_add(touched, world, &sight->guests.watch);
  else
    touched->is_all = true;
}

struct forecast {
  struct course_sight *sight;
  struct world *future;
  struct touched_objects touched; /* since the end of the last instant */
};

static void hear_future_step(void *context, const struct record *record) {
  struct forecast *forecast = context;
  (void)record;
  outage_forecast_add_touched(forecast->sight, forecast->future, &forecast->touched);
}

static bool take_returned_guests(const struct world *future, void *context) {
  struct forecast *forecast = context;
  struct course_sight *sight = forecast->sight;
  bool has_returned = false;
  for (uint32_t at = 0, i = 0;
       touched_objects_next(&forecast->touched, sight->guests.end, &at, &i);) {
    struct watched_guest *guest = &sight->guests.guest[i];
    if (!guest->is_awaited || guest_has_outage(world_view_of_machine(future, guest->index),
                                               guest->index, &guest->standing))
      continue;
    guest->is_awaited = false;
    guest->rest = world_now(future) - sight->guests.since;
    has_returned = true;
  }
  touched_objects_clear(&forecast->touched);
  return has_returned;
}

/* Returns false if no guest returns before `guest` has failed the check. */
static bool await_a_return(struct forecast *forecast, uint64_t end, struct watched_guest *guest) {
  const struct course_sight *sight = forecast->sight;
  struct world *future = forecast->future;
  uint64_t since = sight->guests.since;
  uint64_t allowed = sight->limit > guest->total ? sight->limit - guest->total : 0;
  allowed = allowed < end - since ? allowed : end - since;
  if (since + allowed > world_now(future) &&
      world_run(future, since + allowed, take_returned_guests, forecast) == WORLD_MET)
    return true;
  guest->stays_down = true;
  guest->rest = allowed > guest->rest ? allowed : guest->rest;
  return false;
}

bool outage_forecast(struct scenario *scenario, struct course_sight *sight) {
  const struct scenario_host *host = scenario->options->host;
  struct watched_guest *guest = most_urgent_guest(sight);
  if (guest == NULL || scenario->has_operator)
    return true;
  struct world *future = world_copy(scenario->world);
  if (future == NULL)
    return scenario_bad(scenario, 0, "out of memory");
  assert(sight->guests.since <= world_now(future));
  world_leave_unreported(future);
  if (host != NULL && host->has_dlls)
    world_simulate_pending_calls(future);
  uint64_t end = world_now(future) + LONGEST_FORECAST;
  end = end < WORLD_TIME_MAX ? end : WORLD_TIME_MAX;
  struct forecast forecast = {.sight = sight, .future = future, .touched.is_all = true};
  world_watch(future, &(struct world_watcher){.context = &forecast, .on_record = hear_future_step});
  while (guest != NULL && await_a_return(&forecast, end, guest))
    guest = most_urgent_guest(sight);
  world_destroy(future);
  scenario->has_looked_ahead = true;
  return true;
}

void outage_forecast_note_absence(struct scenario *scenario, const struct course_sight *sight) {
  const struct cluster *cluster = world_view(scenario->world, 0);
  if (!scenario->has_operator || course_is_of_lab(scenario))
    return;
  for (size_t i = 0; i < sight->guests.end && scenario->note.used == 0; i++)
    if (sight->guests.guest[i].is_awaited)
      text_format(&scenario->note,
                  "this holds, but %s is still down; with the line `operator`, the check does not "
                  "look ahead",
                  cluster_name(cluster, OBJECT_VM, sight->guests.guest[i].index));
}
