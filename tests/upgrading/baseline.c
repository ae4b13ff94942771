/* Prints the values that stored data relies on without containing them, as a cluster with the
 * defaults of 0.2.0 has them.  baseline.sh compares them with what 0.2.0 printed. */
#include "model/hardware/item.h"
#include "model/properties/property_number.h"
#include "model/state/release_defaults.h"
#include "sim/store/store_rows.h"
#include <inttypes.h>
#include <stdio.h>

static void print_settings(const struct engine *engine) {
  for (unsigned i = 0; i < TIMING_COUNT; i++)
    printf("timing %s %" PRIu64 "\n", timing_name((enum timing)i), engine->timings[i]);
  for (unsigned i = 0; i < SWITCH_COUNT; i++)
    printf("switch %u %s %s\n", i, cluster_switch_name((enum model_switch)i),
           cluster_switch_value((enum model_switch)i, engine->cluster->switches[i]));
}

static void print_columns(void) {
  for (unsigned table = 0; table < STORE_TABLE_COUNT; table++) {
    const struct state_field *columns[STORE_COLUMNS_MAX];
    uint32_t count = store_table_columns((enum store_table)table, columns);
    for (uint32_t i = 0; i < count; i++)
      printf("column %s %s %" PRId64 "\n", store_table_shape((enum store_table)table)->name,
             columns[i]->column, (int64_t)columns[i]->initial);
  }
}

/* A number is printed again only where a functional level changes it. */
static void print_properties(struct cluster *cluster) {
  for (unsigned i = 0; i < SCHEMA_COUNT; i++) {
    const struct property_schema *row = property_schema_at((enum property_row)i);
    uint64_t before = 0;
    printf("property %" PRIu32 " '%s'", row->number, property_default_text(cluster, row));
    for (unsigned level = 0; level < LEVEL_COUNT; level++) {
      cluster->level = (enum functional_level)level;
      uint64_t number = property_default_number(cluster, row);
      if (level == 0 || number != before)
        printf(" %s: %" PRIu64, functional_level(cluster->level)->name, number);
      before = number;
    }
    printf("\n");
  }
}

static void print_hardware(void) {
  for (uint32_t i = 0; i < item_count(); i++) {
    const struct item_definition *item = item_definition(item_at(i));
    printf("hardware %u %" PRIu64 " '%s'\n", (unsigned)item_at(i), item->initial,
           item->type == ITEM_TEXT && item->text != NULL ? item->text : "");
  }
}

int main(void) {
  struct engine *engine = engine_create(&(struct cluster_settings){
      .limits = {1, 1, 1, 1, 1, 0, 0, 0}, .defaults_given = true, .defaults = DEFAULTS_0_2});
  if (engine == NULL)
    return 1;
  print_settings(engine);
  print_columns();
  print_properties(engine->cluster);
  print_hardware();
  engine_destroy(engine);
  return 0;
}
