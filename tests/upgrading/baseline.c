/* Prints the values that a database of a format relies on without containing them, as they are
 * after its conversion.  baseline.sh compares them with the records.  Usage: baseline FORMAT */
#include "model/hardware/item.h"
#include "model/properties/property_field.h"
#include "model/properties/property_number.h"
#include "sim/engine/timed_properties.h"
#include "sim/store/store_rows.h"
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

static void print_columns(void) {
  for (unsigned table = 0; table < STORE_TABLE_COUNT; table++) {
    const struct state_field *columns[STORE_COLUMNS_MAX];
    uint32_t count = store_table_columns((enum store_table)table, columns);
    for (uint32_t i = 0; i < count; i++)
      printf("column %s %s %" PRId64 "\n", store_table_shape((enum store_table)table)->name,
             columns[i]->column, (int64_t)columns[i]->initial);
  }
}

static uint64_t unset_number(long format, const struct cluster *cluster, enum property_row row) {
#define OLD_TEXT(last, id, text)
#define OLD_NUMBER(last, id, value)                                                                \
  if (format <= (last) && row == SCHEMA_##id)                                                      \
    return (value);
#include "sim/store/old_defaults.def"
#undef OLD_NUMBER
#undef OLD_TEXT
  return property_default_number(cluster, property_schema_at(row));
}

static const char *unset_text(long format, const struct cluster *cluster, enum property_row row) {
#define OLD_NUMBER(last, id, value)
#define OLD_TEXT(last, id, text)                                                                   \
  if (format <= (last) && row == SCHEMA_##id)                                                      \
    return (text);
#include "sim/store/old_defaults.def"
#undef OLD_NUMBER
#undef OLD_TEXT
  return property_default_text(cluster, property_schema_at(row));
}

/* A number is printed again only where a functional level changes it. */
static void print_property(long format, struct engine *engine, enum property_row row) {
  struct cluster *cluster = engine->cluster;
  uint64_t before = 0;
  printf("property %" PRIu32, property_schema_at(row)->number);
  if (property_field_exists(row) || engine_timed_property(engine, row, UINT64_MAX) != UINT64_MAX) {
    printf(" stored\n");
    return;
  }
  printf(" '%s'", unset_text(format, cluster, row));
  for (unsigned level = 0; level < LEVEL_COUNT; level++) {
    cluster->level = (enum functional_level)level;
    uint64_t number = unset_number(format, cluster, row);
    if (level == 0 || number != before)
      printf(" %s: %" PRIu64, functional_level(cluster->level)->name, number);
    before = number;
  }
  printf("\n");
}

static void print_hardware(void) {
  for (uint32_t i = 0; i < item_count(); i++) {
    const struct item_definition *item = item_definition(item_at(i));
    printf("hardware %u %" PRIu64 " '%s'\n", (unsigned)item_at(i), item->initial,
           item->type == ITEM_TEXT && item->text != NULL ? item->text : "");
  }
}

int main(int count, char **arguments) {
  struct engine *engine =
      engine_create(&(struct cluster_settings){.limits = {1, 1, 1, 1, 1, 0, 0, 0}});
  if (engine == NULL || count != 2)
    return 2;
  print_columns();
  for (unsigned row = 0; row < SCHEMA_COUNT; row++)
    print_property(strtol(arguments[1], NULL, 10), engine, (enum property_row)row);
  print_hardware();
  engine_destroy(engine);
  return 0;
}
