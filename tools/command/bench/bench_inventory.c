/* Whether importing the collector's inventory takes ten times as long for ten times the VMs. */
#include "sim/planning/import/inventory/inventory_import.h"
#include "tools/command/bench/bench.h"
#include "tools/command/subcommands.h"
#include <stdlib.h>

enum { NODES = 16 };

static void write_inventory(uint32_t count, struct text *out) {
  text_add(out, "{\"format\":\"wsfcsim-inventory\",\"version\":1,"
                "\"cluster\":{\"name\":\"LAB\",\"functionalLevel\":11},\"nodes\":[");
  for (uint32_t i = 0; i < NODES; i++)
    text_format(out, "%s{\"name\":\"HV%u\",\"memory\":4398046511104}", i > 0 ? "," : "", i);
  text_add(out, "],\"vms\":[");
  for (uint32_t i = 0; i < count; i++)
    text_format(out,
                "%s{\"name\":\"VM%u\",\"id\":\"%u\",\"host\":\"HV%u\",\"state\":\"Running\","
                "\"memoryAssigned\":4294967296,\"processors\":4}",
                i > 0 ? "," : "", i, i, i % NODES);
  text_add(out, "],\"roles\":[");
  for (uint32_t i = 0; i < count; i++)
    text_format(
        out,
        "%s{\"name\":\"Role%u\",\"type\":\"VirtualMachine\",\"properties\":{\"Priority\":3000}}",
        i > 0 ? "," : "", i);
  text_add(out, "],\"resources\":[");
  for (uint32_t i = 0; i < count; i++)
    text_format(out,
                "%s{\"name\":\"Resource%u\",\"type\":\"Virtual "
                "Machine\",\"role\":\"Role%u\",\"vm\":\"%u\"}",
                i > 0 ? "," : "", i, i, i);
  text_add(out, "]}");
}

/* VMs a second; 0 with a message on standard error. */
static double import_inventory(uint32_t count) {
  static const struct estate_options options = {.bandwidth = "10Gbit"};
  struct estate *estate = calloc(1, sizeof *estate);
  struct text json = {0};
  if (estate == NULL) {
    (void)complain("bench: out of memory");
    return 0;
  }
  estate->options = &options;
  write_inventory(count, &json);
  double began = bench_clock();
  struct inventory *file = inventory_parse("inventory", text_get(&json), json.used, &estate->error);
  bool ok = file != NULL && inventory_import_file(estate, file, "inventory");
  double took = bench_clock() - began;
  if (!ok)
    (void)complain("bench: %s", text_get(&estate->error));
  inventory_close(file);
  text_free(&json);
  estate_free(estate);
  free(estate);
  return ok ? count / took : 0;
}

bool bench_inventory(uint32_t many, uint32_t few, struct bench_sample *sample) {
  sample->yardstick = import_inventory(few);
  sample->value = import_inventory(many);
  return sample->yardstick > 0 && sample->value > 0;
}
