#include "sim/scenario/commands/downtime_check.h"
#include "model/state/object_name.h"
#include "sim/scenario/commands/outage_forecast.h"
#include <stdio.h>
#include <string.h>

/* Saving, restoring, booting and the blackout of a live migration all count as downtime. */
static bool is_down(const struct world *world, uint32_t index, bool *boot_counts) {
  if (index == CLUSTER_NONE)
    return true;
  return !guest_counts_as_up(cluster_vm(world_view_of_machine(world, index), index), boot_counts);
}

/* A pattern selects the VMs that run at the time of the task, or without one all that match. */
void downtime_check_select(struct course_sight *sight, const struct world *world) {
  const struct cluster *cluster = world_view(world, 0);
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    if (sight->guests.count == WATCHED_GUESTS_MAX ||
        !check_selects(cluster, OBJECT_VM, i, sight->guests.name) ||
        (!sight->guests.from_start && is_down(world, i, &(bool){false})))
      continue;
    struct watched_guest *guest = &sight->guests.guest[sight->guests.count++];
    *guest = (struct watched_guest){.index = i, .uses = cluster_uses(cluster, OBJECT_VM, i)};
    snprintf(guest->name, sizeof guest->name, "%s", cluster_name(cluster, OBJECT_VM, i));
    for (size_t end = strlen(guest->name); end > 0 && !object_text_is_utf8(guest->name);)
      guest->name[--end] = '\0';
  }
}

/* Returns CLUSTER_NONE for a VM that was removed. */
static uint32_t find_guest(struct course_sight *sight, const struct watched_guest *guest,
                           const struct cluster *cluster) {
  if (!sight->guests.is_pattern)
    return check_follow_name(&sight->guests.named, cluster, OBJECT_VM, sight->guests.name);
  return check_object_exists(cluster, OBJECT_VM, guest->index, guest->uses) ? guest->index
                                                                            : CLUSTER_NONE;
}

void downtime_check_step(void *context, struct scenario *past) {
  struct course_sight *sight = context;
  uint64_t now = world_now(past->world);
  if (sight->guests.is_pattern && !sight->guests.begun && !sight->guests.from_start)
    downtime_check_select(sight, past->world);
  for (size_t i = 0; i < sight->guests.count; i++) {
    struct watched_guest *guest = &sight->guests.guest[i];
    guest->total += guest->down ? now - sight->guests.since : 0;
    uint32_t index = find_guest(sight, guest, world_view(past->world, 0));
    bool is_up = !is_down(past->world, index, &guest->boot_counts);
    guest->has_run = guest->has_run || is_up;
    guest->down = !is_up && (guest->has_run || !sight->guests.from_start);
    guest->is_awaited = false;
    if (sight->guests.from_start && index != CLUSTER_NONE)
      outage_forecast_follow(sight, guest, past->world, index);
    guest->rest = guest->down ? outage_forecast_least(past->world, index) : 0;
  }
  sight->guests.begun = true;
  sight->guests.since = now;
}

bool downtime_check_begin(struct scenario *scenario, const struct words *words,
                          struct course_sight *sight) {
  const struct word *name = &words->word[2];
  uint32_t index = 0;
  if (!scenario_need_world(scenario))
    return false;
  sight->guests.name = name->text;
  sight->guests.is_pattern = check_is_pattern(scenario, OBJECT_VM, name);
  sight->guests.count = sight->guests.is_pattern ? 0 : 1;
  return (sight->guests.is_pattern
              ? check_pattern_matches(scenario, OBJECT_VM, name, true, &index)
              : scenario_find(scenario, name, OBJECT_VM, &index) || scenario->reads_ahead) &&
         check_read_duration(scenario, &words->word[4], &sight->limit);
}

/* Reports the VM with the longest downtime. */
void downtime_check_end(const struct course_sight *sight, const struct world *world,
                        uint64_t lasted, struct text *output) {
  const char *name = sight->guests.name;
  uint64_t longest = 0;
  bool foreseen = false, has_run = false;
  (void)lasted;
  for (size_t i = 0; i < sight->guests.count; i++) {
    const struct watched_guest *guest = &sight->guests.guest[i];
    has_run = has_run || guest->has_run;
    uint64_t total = guest->total + (guest->down ? world_now(world) - sight->guests.since : 0);
    bool will_exceed =
        total < sight->limit && (guest->stays_down || guest->total + guest->rest >= sight->limit);
    if (will_exceed)
      total = guest->total + guest->rest;
    if (total <= longest || (total < sight->limit && !will_exceed))
      continue;
    name = sight->guests.is_pattern ? guest->name : name;
    longest = total;
    foreseen = will_exceed;
  }
  if (sight->guests.from_start && !has_run) {
    text_format(output, "check failed: %s has never run\n", name);
  } else if (longest >= sight->limit || foreseen) {
    text_format(output, "check failed: %s %s ", name,
                foreseen ? "will be down for at least" : "did not run for");
    check_print_time(output, longest, sight->rounds_times);
    text_add(output, longest < sight->limit ? "; the check looks 30 days ahead\n" : "\n");
  }
}
