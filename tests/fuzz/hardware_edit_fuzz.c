/* Any bytes as a hardware edit: it is refused and changes nothing, or it leaves valid rows. */
#include "model/hardware/hardware_edit.h"
#include "model/invariant.h"
#include "model/state/digest.h"
#include "tests/support/full_lab.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
  struct cluster *cluster = full_lab(LEVEL_WS2022), *scratch = malloc(cluster->size);
  struct event event = {.kind = EVENT_EDIT_VM_HARDWARE, .list = data, .list_size = size};
  struct effects effects;
  for (int round = 0; round < 2; round++) { /* the second one finds the rows of the first */
    uint64_t before = digest_cluster(cluster);
    bool applied = model_step(cluster, &event, &effects);
    if (applied ? !hardware_rows_are_valid(cluster) : digest_cluster(cluster) != before)
      abort();
    invariant_check_all(cluster, scratch);
  }
  free(scratch);
  free(cluster);
  return 0;
}
