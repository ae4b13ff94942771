/* Any bytes as the collector's inventory: it is imported, or refused with a reason. */
#include "sim/planning/import/inventory/inventory_import.h"
#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size) {
  static const struct estate_options options = {.bandwidth = "10Gbit"};
  struct estate *estate = calloc(1, sizeof *estate);
  if (estate == NULL)
    abort();
  estate->options = &options;
  struct inventory *file = inventory_parse("fuzz.json", (const char *)bytes, size, &estate->error);
  bool imported = file != NULL && inventory_import_file(estate, file, "fuzz.json");
  if (imported ? estate->scenario.used == 0 : estate->error.used == 0)
    abort();
  inventory_close(file);
  estate_free(estate);
  free(estate);
  return 0;
}
