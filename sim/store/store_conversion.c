#include "sim/store/store_conversion.h"
#include "model/derived.h"
#include "model/machines/memory_file.h"
#include "model/machines/virtual_machine.h"
#include "model/placement/default_owner.h"
#include "model/properties/property_number.h"
#include "model/state/retired_switch.h"
#include "model/state/snapshot.h"
#include "model/storage/pool_repair.h"
#include "model/views/configuration.h"
#include "model/views/shared_world.h"
#include "sim/engine/engine_scratch.h"
#include "sim/engine/view_blocks.h"
#include "sim/store/old_defaults.h"
#include "sim/store/store_format.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The corrections of format 2 that changed stored values, by their numbers. */
enum { CORRECTED_TIMINGS = 34, CORRECTED_DEFAULT_OWNER = 54, CORRECTED_POOL_STATES = 71 };

/* --- before loading --- */

static bool take_retired_switches(struct store *store, struct conversion *conversion) {
  for (unsigned i = 0; i < SWITCHES_RETIRED; i++) {
    char name[64], sql[128];
    int64_t value = 0;
    snprintf(name, sizeof name, "switch.%s", retired_switches[i].name);
    (void)store_setting(store->db, name, &value);
    conversion->retired_hash += store_hash_switch(retired_switches[i].name, (uint64_t)value);
    conversion->earlier_sides |= (uint32_t)(value == 0) << i;
    snprintf(sql, sizeof sql, "DELETE FROM setting WHERE name = '%s'", name);
    if (sqlite3_exec(store->db, sql, NULL, NULL, NULL) != SQLITE_OK)
      return false;
  }
  return true;
}

/* Every view has as many slots of properties and of resources as the first. */
static bool raise_limit(struct store *store, const struct conversion *conversion) {
  char sql[200];
  int64_t room = 0;
  if (!old_defaults_room(store->db, conversion->defaults, &room))
    return false;
  snprintf(sql, sizeof sql,
           "UPDATE setting SET value = max(value, (SELECT count(*) FROM property) + %lld)"
           " WHERE name = 'limit.properties'",
           (long long)room);
  return sqlite3_exec(store->db, sql, NULL, NULL, NULL) == SQLITE_OK;
}

bool store_conversion_begin(struct store *store, struct conversion *conversion) {
  conversion->defaults = conversion->format;
  if (conversion->format == STORE_FORMAT)
    return true;
  if (conversion->format <= 2) {
    (void)store_query_number(store->db, "SELECT defaults FROM cluster", &conversion->rules);
    conversion->defaults = conversion->rules == 0 ? 1 : conversion->format;
    if (!take_retired_switches(store, conversion))
      return false;
  }
  return raise_limit(store, conversion);
}

static bool had_earlier_side(const struct conversion *conversion, const char *name) {
  for (unsigned i = 0; i < SWITCHES_RETIRED; i++)
    if (strcmp(retired_switches[i].name, name) == 0)
      return (conversion->earlier_sides >> i & 1) != 0;
  assert(false && "a retired switch");
  return false;
}

/* --- what all views share, from format 2 --- */

/* These three had today's default as their second value. */
static void convert_switches(struct engine *engine) {
  uint8_t *switches = engine->views[0].cluster->switches;
  switches[SWITCH_RETRY_ON_FAILURE] ^= 1;
  switches[SWITCH_LIVE_PASS] ^= 1;
  switches[SWITCH_NODE_RELEASES] ^= 1;
  for (uint32_t view = 1; view < engine->view_count; view++)
    memcpy(engine->views[view].cluster->switches, switches, SWITCH_COUNT);
}

/* Before these two timings existed, the timing `online` stood for them, as 0 says. */
static void convert_timings(struct store *store) {
  int64_t value = 0;
  if (!store_setting(store->db, "timing.address-online", &value))
    store->engine->timings[TIMING_ADDRESS_ONLINE] = 0;
  if (!store_setting(store->db, "timing.name-online", &value))
    store->engine->timings[TIMING_NAME_ONLINE] = 0;
}

/* Only the side that has a VM knows its state. */
static void convert_memory_files(struct engine *engine) {
  for (uint32_t i = 0; i < engine->cluster->count[OBJECT_VM]; i++) {
    const struct cluster *side = engine->views[view_blocks_of_machine(engine, i)].cluster;
    bool has_file = virtual_machine_has_guest(cluster_vm(side, i)->state);
    for (uint32_t view = 0; view < engine->view_count; view++) {
      struct vm *vm = cluster_vm(engine->views[view].cluster, i);
      vm->memory_file = has_file ? MEMORY_FILE_UNCOUNTED : MEMORY_FILE_NONE;
      vm->freed_file = 0;
    }
  }
}

/* The first view comes last, because the database shows its account. */
static void convert_pool(struct engine *engine) {
  for (uint32_t view = engine->view_count; view-- > 0;) {
    struct cluster *cluster = engine->views[view].cluster;
    pool_repair_show_states(cluster, &(struct effects){.status = WIN32_SUCCESS});
    for (uint32_t other = 0; other < engine->view_count; other++)
      if (other != view)
        cluster_copy_hardware(engine->views[other].cluster, cluster);
  }
}

static void convert_world_of_format_2(struct store *store, const struct conversion *conversion) {
  convert_switches(store->engine);
  if (conversion->rules < CORRECTED_TIMINGS)
    convert_timings(store);
  if (had_earlier_side(conversion, "memory-file"))
    convert_memory_files(store->engine);
  if (conversion->rules < CORRECTED_POOL_STATES && pool_exists(store->engine->cluster))
    convert_pool(store->engine);
}

/* --- each view and each copy --- */

/* DefaultOwner was only a stored value, and is shown from its field. */
static void convert_default_owners(struct cluster *cluster) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_GROUP]; i++) {
    struct property_holder group = {CONTROL_OBJECT_GROUP, i};
    if (!cluster_group(cluster, i)->deleted &&
        stored_property_find(cluster, group, false, "DefaultOwner") != CLUSTER_NONE)
      default_owner_set(cluster, i,
                        (uint32_t)property_configured(cluster, group, SCHEMA_GROUP_DEFAULT_OWNER));
  }
}

static void convert_cluster(struct cluster *cluster, const struct conversion *conversion) {
  cluster->format_2_rules = 0;
  old_defaults_store(cluster, conversion->defaults);
  if (had_earlier_side(conversion, "object-properties"))
    old_defaults_store_number(cluster, SCHEMA_CLUSTER_SHUTDOWN_TIMEOUT_IN_MINUTES, 20);
  if (conversion->format <= 2 && conversion->rules < CORRECTED_DEFAULT_OWNER)
    convert_default_owners(cluster);
}

/* Leaves the converted configuration in `cluster`. */
static bool convert_copy(struct cluster *cluster, const struct configuration_copy *copy,
                         const struct conversion *conversion, struct configuration_copies *to) {
  if (!snapshot_read(cluster, copy->bytes, copy->size) || !cluster_derive_members(cluster))
    assert(false && "the copy was checked when it was loaded");
  configuration_alone(cluster);
  convert_cluster(cluster, conversion);
  struct configuration_copy heading = *copy;
  heading.size = snapshot_write(cluster, NULL, 0);
  uint8_t *bytes = malloc(heading.size);
  if (bytes == NULL)
    return false;
  (void)snapshot_write(cluster, bytes, heading.size);
  bool added = configuration_copies_add(to, &heading, bytes);
  free(bytes);
  return added;
}

/* No copy may have more slots than the views, so the first view follows each. */
static bool convert_copies(struct engine *engine, const struct conversion *conversion) {
  struct configuration_copies converted = {.made = engine->copies.made};
  for (uint32_t i = 0; i < engine->copies.count; i++) {
    struct cluster *scratch = engine_scratch_take();
    cluster_copy(scratch, engine->cluster); /* snapshot_read() needs the limits */
    bool added = convert_copy(scratch, engine->copies.copy[i], conversion, &converted);
    if (added)
      shared_world_follow_numbers(engine->cluster, scratch);
    engine_scratch_release();
    if (!added) {
      configuration_copies_free(&converted);
      return false;
    }
  }
  configuration_copies_free(&engine->copies);
  engine->copies = converted;
  return true;
}

const char *store_convert(struct store *store, const struct conversion *conversion) {
  struct engine *engine = store->engine;
  assert(engine->view == 0 && conversion->format < STORE_FORMAT);
  if (conversion->format <= 2)
    convert_world_of_format_2(store, conversion);
  for (uint32_t view = 0; view < engine->view_count; view++)
    convert_cluster(engine->views[view].cluster, conversion);
  if (!convert_copies(engine, conversion))
    return "out of memory";
  for (uint32_t view = 1; view < engine->view_count; view++)
    shared_world_follow_numbers(engine->cluster, engine->views[view].cluster);
  for (uint32_t view = 1; view < engine->view_count; view++)
    shared_world_follow_numbers(engine->views[view].cluster, engine->cluster);
  store_touch_all(store);
  store_touch_sides(store);
  return NULL;
}

void store_conversion_tell(const struct conversion *conversion, const char *path) {
  const struct retired_switch *first = NULL;
  unsigned count = 0;
  for (unsigned i = 0; i < SWITCHES_RETIRED; i++)
    if ((conversion->earlier_sides >> i & 1) != 0 && count++ == 0)
      first = &retired_switches[i];
  if (first == NULL)
    return;
  fprintf(stderr, "wsfcsim: %s: note: the cluster continues without the retired switch %s=%s", path,
          first->name, first->earlier_value);
  if (count > 1)
    fprintf(stderr, " and %u more (docs/upgrading.md)", count - 1);
  fputc('\n', stderr);
}
