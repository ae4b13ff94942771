/* Any bytes as the value of --lose: it is refused, or gives different sets of existing hosts. */
#include "model/state/node_set.h"
#include "sim/planning/whatif/questions/loss_sets.h"
#include "sim/planning/whatif/questions/sandbox.h"
#include "sim/planning/whatif/wording.h"
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static const struct cluster *lab(void) {
  static struct world *world;
  char error[SANDBOX_ERROR_SIZE];
  if (world == NULL)
    world = sandbox_build("level 2022\nhost A memory=8GiB\nhost B memory=8GiB\nhost C memory=8GiB\n"
                          "host A+B memory=8GiB\nnetwork LM bandwidth=1Gbit\n"
                          "New-Cluster -Name LAB -Node A,B,C,A+B\n"
                          "New-ClusterFaultDomain -Name S -Type Site\n"
                          "New-ClusterFaultDomain -Name R -Type Rack\n"
                          "Set-ClusterFaultDomain -Name B,C -Parent S\n",
                          error);
  if (world == NULL)
    abort();
  return world_cluster(world);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
  static struct loss_sets sets;
  struct string_list labels = {0};
  char *text = calloc(size + 1, 1), error[200] = "";
  if (text == NULL)
    return 0;
  memcpy(text, data, size);
  bool ok = loss_sets_parse(&sets, lab(), text, &labels, error, sizeof error);
  if (ok ? wording_list_length(&labels) != sets.count : error[0] == '\0')
    abort();
  for (size_t i = 0; ok && i < sets.count; i++) {
    if (sets.hosts[i] == 0 || (sets.hosts[i] & ~node_set_all(lab())) != 0)
      abort();
    for (size_t k = 0; k < i; k++)
      if (sets.hosts[k] == sets.hosts[i])
        abort();
  }
  string_list_free(&labels);
  free(text);
  return 0;
}
