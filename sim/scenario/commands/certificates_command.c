/* The command "certificates", which stands for Export-PfxCertificate and Import-PfxCertificate. */
#include "model/state/node_set.h"
#include "sim/scenario/commands/hardware_options.h"
#include "sim/scenario/language/scenario_state.h"

bool command_certificates(struct scenario *scenario, const struct words *words) {
  uint32_t from = 0, to = 0;
  if (words->count != 4 || !words_is(words, 2, "to"))
    return scenario_expected(scenario, words, 1, "HOST to HOST");
  if (!scenario_find(scenario, &words->word[1], OBJECT_NODE, &from) ||
      !scenario_find(scenario, &words->word[3], OBJECT_NODE, &to))
    return false;
  const struct cluster *cluster = world_cluster(scenario->world);
  uint64_t copied =
      node_set_of(from) | hardware_number(cluster, hardware_of_host(from), HW_HOST_CERTIFICATES);
  struct hardware_edit edit;
  hardware_edit_begin(&edit, CLUSTER_NONE);
  hardware_edit_set(&edit, hardware_of_host(to), HW_HOST_CERTIFICATES,
                    copied | hardware_number(cluster, hardware_of_host(to), HW_HOST_CERTIFICATES));
  return hardware_options_apply(scenario, words, &edit);
}
