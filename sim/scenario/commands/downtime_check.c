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

void downtime_check_lay_out(struct course_sight *sight, struct sight_memory *memory) {
  bool is_pattern = sight->guests.is_pattern;
  uint32_t room = is_pattern ? sight_memory_room(memory, OBJECT_VM) : sight->guests.end;
  sight->guests.guest = sight_memory_take(memory, room, sizeof *sight->guests.guest);
  if (!is_pattern && sight->guests.guest != NULL && room > 0)
    sight->guests.guest->is_selected = true;
}

/* A pattern selects the VMs that run at the time of the task, or without one all that match. */
void downtime_check_select(struct course_sight *sight, const struct world *world) {
  const struct cluster *cluster = world_view(world, 0);
  for (uint32_t i = 0; i < cluster->count[OBJECT_VM]; i++) {
    if (!check_selects(cluster, OBJECT_VM, i, sight->guests.name) ||
        (!sight->guests.from_start && is_down(world, i, &(bool){false})))
      continue;
    struct watched_guest *guest = &sight->guests.guest[i];
    sight->guests.end = i + 1;
    *guest = (struct watched_guest){
        .is_selected = true, .index = i, .uses = cluster_uses(cluster, OBJECT_VM, i)};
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

static void add_downtime(struct watched_guest *guest, uint64_t until) {
  guest->total += guest->down ? until - guest->since : 0;
  guest->since = until;
}

static void look_at_guest(struct course_sight *sight, struct watched_guest *guest,
                          const struct world *world) {
  add_downtime(guest, world_now(world));
  uint32_t index = find_guest(sight, guest, world_view(world, 0));
  bool is_up = !is_down(world, index, &guest->boot_counts);
  guest->has_run = guest->has_run || is_up;
  guest->down = !is_up && (guest->has_run || !sight->guests.from_start);
  guest->is_awaited = false;
  if (sight->guests.from_start && index != CLUSTER_NONE)
    outage_forecast_follow(sight, guest, world, index);
  guest->rest = guest->down ? outage_forecast_least(world, index) : 0;
}

void downtime_check_step(void *context, struct scenario *past) {
  struct course_sight *sight = context;
  struct touched_objects touched;
  if (sight->guests.is_pattern && !sight->guests.begun && !sight->guests.from_start)
    downtime_check_select(sight, past->world);
  touched_objects_clear(&touched);
  outage_forecast_add_touched(sight, past->world, &touched);
  for (uint32_t at = 0, i = 0; touched_objects_next(&touched, sight->guests.end, &at, &i);)
    if (sight->guests.guest[i].is_selected)
      look_at_guest(sight, &sight->guests.guest[i], past->world);
  sight->guests.are_current = touched.is_all;
  sight->guests.begun = true;
  sight->guests.since = world_now(past->world);
}

/* Brings the guests that the last step has not touched to the time of that step.  The rest of a
 * guest that starts has become shorter by then, and that of any other guest is as it is now. */
void downtime_check_catch_up(void *context, struct scenario *past) {
  struct course_sight *sight = context;
  for (uint32_t i = 0; !sight->guests.are_current && i < sight->guests.end; i++) {
    struct watched_guest *guest = &sight->guests.guest[i];
    if (!guest->down)
      continue;
    uint32_t index = find_guest(sight, guest, world_view(past->world, 0));
    uint64_t passed = sight->guests.since - guest->since;
    uint64_t least = outage_forecast_least(past->world, index);
    guest->rest = guest->rest > least + passed ? guest->rest - passed : least;
    add_downtime(guest, sight->guests.since);
    guest->is_awaited = sight->guests.from_start && index != CLUSTER_NONE &&
                        guest_is_wanted(world_view_of_machine(past->world, index), index);
  }
  sight->guests.are_current = true;
}

bool downtime_check_begin(struct scenario *scenario, const struct words *words,
                          struct course_sight *sight) {
  const struct word *name = &words->word[2];
  uint32_t index = 0;
  if (!scenario_need_world(scenario))
    return false;
  sight->guests.name = name->text;
  sight->guests.is_pattern = check_is_pattern(scenario, OBJECT_VM, name);
  sight->guests.end = sight->guests.is_pattern ? 0 : 1;
  sight->guests.watch.kind = OBJECT_VM;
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
  for (size_t i = 0; i < sight->guests.end; i++) {
    const struct watched_guest *guest = &sight->guests.guest[i];
    if (!guest->is_selected)
      continue;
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
