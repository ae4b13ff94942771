#include "sim/scenario/real_cluster/real_cluster.h"
#include "sim/scenario/reading/cluster_reader.h"
#include "sim/scenario/reading/object_access.h"
#include "sim/scenario/reading/unread.h"
#include <stdio.h>
#include <string.h>

/* --- the file --- */

/* A witness belongs to how a cluster is made. */
static bool sets_witness(const char *command) {
  struct words words;
  return words_begin(command, "Set-ClusterQuorum", &words);
}

/* Commands up to the first that reads or changes. */
static size_t opening(struct scenario *scenario, const struct scenario_file *file) {
  size_t count = 0;
  for (enum command_reach reach = REACH_SETTING; count < file->count; count++)
    if (!scenario_reach(scenario, file->commands[count].text, &reach) ||
        (reach > REACH_SILENT && !sets_witness(file->commands[count].text)))
      break;
  return count;
}

/* The first words of a command, for a sentence. */
static int first_word(const char *command) {
  size_t length = strcspn(command, " ");
  return (int)(length < 40 ? length : 40);
}

/* A cluster that a loaded simulator makes for the scenario is nobody else's. */
static bool may_change(const struct scenario *scenario) {
  return scenario->options->allow_changes || scenario->options->dry_run ||
         scenario->backend.start != NULL;
}

static enum real_cluster_fit fits(struct scenario *scenario, const struct scenario_command *line,
                                  bool opens) {
  enum command_reach reach = REACH_SETTING;
  const char *command = line->text;
  if (!scenario_reach(scenario, command, &reach))
    return REAL_CLUSTER_UNUSABLE;
  const char *why = reach == REACH_WORLD ? "requires a simulated cluster"
                    : reach == REACH_SHOWN && line->expected[0] != '\0'
                        ? "has an expected output, which only a simulated cluster can show"
                    : reach == REACH_SETTING && !opens ? "is a setting after the opening"
                    : reach == REACH_CHANGES && !opens && !may_change(scenario)
                        ? "changes the cluster; --allow-changes permits it"
                        : NULL;
  if (why == NULL)
    return REAL_CLUSTER_FITS;
  char name[64];
  (void)snprintf(name, sizeof name, "%.*s", first_word(command), command);
  /* The cause can be an argument, as in await settled, or a later command of a pipeline. */
  bool has_other_uses = reach == REACH_WORLD && !scenario_always_needs_world(name);
  (void)scenario_bad(scenario, 1, "%s%s %s", has_other_uses ? "this use of " : "", name, why);
  return REAL_CLUSTER_UNFIT;
}

enum command_reach real_cluster_reach(struct scenario *scenario, const char *command) {
  enum command_reach reach = REACH_SETTING;
  bool is_command = scenario_reach(scenario, command, &reach);
  assert(is_command);
  (void)is_command;
  return reach;
}

/* Returns the first command that would be left out, or NULL if any command would be sent. */
static const struct scenario_command *
first_of_only_left_out(struct scenario *scenario, const struct scenario_file *file, size_t first) {
  const struct scenario_command *left_out = NULL;
  for (size_t i = first; i < file->count; i++) {
    enum command_reach reach = real_cluster_reach(scenario, file->commands[i].text);
    if (reach == REACH_READS || reach == REACH_CHANGES)
      return NULL;
    if (reach == REACH_SHOWN && left_out == NULL)
      left_out = &file->commands[i];
  }
  return left_out;
}

/* --- the cluster --- */

bool real_cluster_is_unreachable(uint32_t status) {
  enum { SERVER_TOO_BUSY = 1723, CALL_FAILED_AND_DID_NOT_EXECUTE = 1727 };
  return status == WIN32_RPC_S_SERVER_UNAVAILABLE || status == WIN32_RPC_S_CALL_FAILED ||
         status == WIN32_EPT_S_NOT_REGISTERED || status == SERVER_TOO_BUSY ||
         status == CALL_FAILED_AND_DID_NOT_EXECUTE;
}

static const char *advice_for_opening(const struct scenario *scenario, uint32_t status) {
  if (status == WIN32_ACCESS_DENIED)
    return "; run wsfcsim as an administrator of the cluster, in an elevated window";
  if (status != WIN32_EPT_S_NOT_REGISTERED)
    return "";
  return scenario->backend.name != NULL
             ? "; check that the Cluster service runs there"
             : "; run wsfcsim on a node whose Cluster service runs, or use --cluster";
}

HCLUSTER real_cluster_open(struct scenario *scenario) {
  uint32_t status = WIN32_SUCCESS;
  HCLUSTER cluster = reader_open(scenario, &status);
  if (cluster == NULL)
    (void)scenario_bad(scenario, 1, "the cluster cannot be opened: %s (%u)%s",
                       win32_status_name(status), status, advice_for_opening(scenario, status));
  return cluster;
}

/* A loaded simulator becomes the opening's cluster. */
static bool start(struct scenario *scenario, const struct scenario_file *file, size_t count) {
  struct text lines = {0};
  for (size_t i = 0; i < count; i++)
    text_format(&lines, "%s\n", file->commands[i].text);
  uint32_t status =
      lines.failed ? (uint32_t)WIN32_NOT_ENOUGH_MEMORY : scenario->backend.start(text_get(&lines));
  text_free(&lines);
  return status == WIN32_SUCCESS ||
         scenario_bad(scenario, 1, "the simulator does not accept the opening: %s (%u)",
                      win32_status_name(status), status);
}

/* ClusterFunctionalLevel; before 2016, which has none, every node has the cluster's version, whose
 * high half is the release's number (clusapi.h NTnn_MAJOR_VERSION). */
static uint32_t release_of(struct scenario *scenario, HCLUSTER cluster) {
  const struct object_name whole = {CONTROL_OBJECT_CLUSTER, NULL};
  CLUSTERVERSIONINFO version = {.dwVersionInfoSize = sizeof version};
  WCHAR name[SCENARIO_NAME_UNITS];
  DWORD units = SCENARIO_NAME_UNITS;
  uint64_t level = 0;
  if (object_number(scenario, cluster, &whole, false, "ClusterFunctionalLevel", &level) ==
      WIN32_SUCCESS)
    return (uint32_t)level;
  (void)unread_status(scenario,
                      scenario->backend.api->GetClusterInformation(cluster, name, &units, &version),
                      "cluster", NULL);
  return version.dwClusterHighestVersion >> 16;
}

static const uint32_t releases[LEVEL_COUNT] = {
#define WINDOWS_VERSION(id, version, upgrade, major, minor, build) [LEVEL_##id] = version,
#include "model/properties/windows_version.def"
#undef WINDOWS_VERSION
};

bool real_cluster_is_before(struct scenario *scenario, HCLUSTER cluster,
                            enum functional_level level) {
  uint32_t release = release_of(scenario, cluster);
  return release != 0 && release < releases[level];
}

bool real_cluster_take_level(struct scenario *scenario, HCLUSTER cluster) {
  uint32_t release = release_of(scenario, cluster);
  for (int i = 0; i < LEVEL_COUNT; i++)
    if (releases[i] == release) {
      scenario->level = (enum functional_level)i;
      return true;
    }
  return false;
}

static enum real_cluster_fit meets(struct scenario *scenario, HCLUSTER cluster,
                                   const struct scenario_file *file, size_t count,
                                   const struct scenario_command **place) {
  struct words words;
  size_t column = 1;
  (void)real_cluster_take_level(scenario, cluster);
  for (size_t i = 0; i < count; i++) {
    const char *problem = words_split(file->commands[i].text, &words, &column);
    assert(problem == NULL);
    (void)problem;
    *place = &file->commands[i];
    bool met = cluster_requirement_met(scenario, cluster, file, &words);
    if (scenario->unread.used > 0) { /* then the cluster may have it all the same */
      (void)scenario_bad(scenario, 1, "the cluster cannot be read: %.*s",
                         (int)strcspn(text_get(&scenario->unread), "\n"),
                         text_get(&scenario->unread));
      return REAL_CLUSTER_UNUSABLE;
    }
    if (!met)
      return REAL_CLUSTER_UNFIT;
  }
  return REAL_CLUSTER_FITS;
}

enum real_cluster_fit real_cluster_prepare(struct scenario *scenario,
                                           const struct scenario_file *file, size_t *first,
                                           const struct scenario_command **place) {
  *first = opening(scenario, file);
  for (size_t i = 0; i < file->count; i++) {
    enum real_cluster_fit fit = fits(scenario, &file->commands[i], i < *first);
    *place = &file->commands[i];
    if (fit != REAL_CLUSTER_FITS)
      return fit;
  }
  *place = first_of_only_left_out(scenario, file, *first);
  if (*place != NULL) {
    (void)scenario_bad(
        scenario, 1,
        "%.*s requires a simulated cluster, and the scenario has nothing else to compare",
        first_word((*place)->text), (*place)->text);
    return REAL_CLUSTER_UNFIT;
  }
  *place = &file->commands[0];
  if (scenario->backend.start != NULL && !start(scenario, file, *first))
    return REAL_CLUSTER_UNUSABLE;
  HCLUSTER cluster = real_cluster_open(scenario);
  if (cluster == NULL)
    return REAL_CLUSTER_UNUSABLE;
  enum real_cluster_fit fit = meets(scenario, cluster, file, *first, place);
  (void)scenario->backend.api->CloseCluster(cluster);
  return fit;
}
