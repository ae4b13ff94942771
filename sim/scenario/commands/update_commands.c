/* The commands "updates" and "upgrade": what Windows Update offers a host, and its release. */
#include "sim/requests/world_hardware.h"
#include "sim/scenario/commands/hardware_options.h"

bool command_updates(struct scenario *scenario, const struct words *words) {
  static const char usage[] =
      "updates HOST|* COUNT [no-restart], or updates HOST|* restart-pending";
  struct hardware_edit edit;
  uint32_t node = 0;
  uint64_t count = 0;
  bool is_pending = words_is(words, 2, "restart-pending");
  bool restarts = is_pending || !words_is(words, 3, "no-restart");
  size_t length = restarts ? 3 : 4;
  if (words->count != length)
    return scenario_expected(scenario, words, words->count < length ? words->count : length, usage);
  bool all = words_is(words, 1, "*");
  if (all ? !scenario_need_world(scenario)
          : !scenario_find(scenario, &words->word[1], OBJECT_NODE, &node))
    return false;
  if (!is_pending && (!quantity_parse(words->word[2].text, QUANTITY_COUNT, &count) ||
                      !item_accepts(HW_HOST_UPDATES, count)))
    return scenario_expected(scenario, words, 2,
                             "a number of updates from 0 to 1000, or restart-pending");
  hardware_edit_begin(&edit, CLUSTER_NONE);
  uint32_t end = all ? world_cluster(scenario->world)->count[OBJECT_NODE] : node + 1;
  for (; node < end; node++) {
    if (is_pending) {
      hardware_edit_set(&edit, hardware_of_host(node), HW_HOST_RESTART_PENDING, true);
      continue;
    }
    hardware_edit_set(&edit, hardware_of_host(node), HW_HOST_UPDATES, count);
    hardware_edit_set(&edit, hardware_of_host(node), HW_HOST_UPDATES_RESTART, restarts);
  }
  return hardware_options_apply(scenario, words, &edit);
}

/* The state of the cluster decides, so a refusal is output and the scenario continues. */
static void print_refusal(struct scenario *scenario, const char *host, uint32_t status) {
  const char *level = functional_level(world_cluster(scenario->world)->level)->name;
  scenario->refused = true;
  text_format(&scenario->output, "%s was not upgraded: ", host);
  if (status == WIN32_CLUSTER_INCOMPATIBLE_VERSIONS)
    text_format(&scenario->output, "a cluster at level %s cannot have a node with this release\n",
                level);
  else if (status == WIN32_CLUSTER_NODE_NOT_PAUSED)
    text_add(&scenario->output, "drain or evict the node first\n");
  else if (status == WIN32_INVALID_STATE)
    text_add(&scenario->output, "virtual machines are running on it\n");
  else
    text_format(&scenario->output, "%s\n", scenario_reason(scenario, status));
}

bool command_upgrade(struct scenario *scenario, const struct words *words) {
  struct event event = {.kind = EVENT_UPGRADE_HOST};
  enum functional_level release = LEVEL_COUNT;
  if (words->count != 3)
    return scenario_expected(scenario, words, words->count < 3 ? words->count : 3,
                             "upgrade HOST os=RELEASE");
  if (!scenario_find(scenario, &words->word[1], OBJECT_NODE, &event.subject))
    return false;
  if (scenario_value(&words->word[2], "os") == NULL)
    return scenario_expected(scenario, words, 2, "os=RELEASE");
  if (!hardware_option_release(scenario, &words->word[2], &release))
    return false;
  event.argument = release;
  uint32_t status = world_happens(scenario->world, &event);
  if (status != WIN32_SUCCESS)
    print_refusal(scenario, words->word[1].text, status);
  return true;
}
