#include "sim/testing/real_library/real_assertion.h"
#include "sim/backends/loaded_clusapi.h"
#include "sim/scenario/commands/scenario_command.h"
#include "sim/scenario/reading/cluster_reader.h"
#include "sim/testing/library/wsfcsim.h"
#include "sim/text/environment.h"
#include <stdio.h>
#include <stdlib.h>
#include <uv.h>

#define CLUSTER_VARIABLE "WSFCSIM_CLUSTER"

/* The scenario language has static buffers, so it runs in one thread at a time. */
static uv_mutex_t language_lock;
static struct backend loaded;      /* `api` is NULL until ClusAPI has been found */
static struct clusapi_table table; /* that of `loaded`, with a wait that releases the lock */

static void create_language_lock(void) {
  if (uv_mutex_init(&language_lock) != 0)
    abort();
}

/* Lets other threads assert while an `await` waits. */
static DWORD WINAPI notify_without_lock(HCHANGE port, DWORD_PTR *key, LPDWORD filter, LPWSTR name,
                                        LPDWORD units, DWORD milliseconds) {
  uv_mutex_unlock(&language_lock);
  DWORD status = loaded.api->GetClusterNotify(port, key, filter, name, units, milliseconds);
  uv_mutex_lock(&language_lock);
  return status;
}

/* Each of the next functions returns a status, and puts its reason into the scenario's error. */

static uint32_t screen_line(struct scenario *scenario, const char *line) {
  enum command_reach reach = REACH_WORLD;
  struct words words;
  if (!scenario_reach(scenario, line, &reach))
    return WSFCSIM_INVALID_LINE;
  bool is_assertion = words_begin(line, "check", &words) || words_begin(line, "await", &words);
  if (is_assertion && reach == REACH_READS)
    return WIN32_SUCCESS;
  (void)scenario_bad(scenario, 1, "this line requires a simulated cluster; on a real one, %s",
                     is_assertion ? "check and await judge only a present value that ClusAPI "
                                    "reports for one named object"
                                  : "only check and await run");
  return WSFCSIM_NEEDS_SIMULATION;
}

static uint32_t choose_cluster(struct scenario *scenario, WCHAR name[SCENARIO_NAME_UNITS]) {
  const char *given = environment_value(CLUSTER_VARIABLE);
  if (loaded.api == NULL) {
    if (!win32_backend_find_loaded(&loaded, scenario->error, sizeof scenario->error))
      return ERROR_MOD_NOT_FOUND;
    table = *loaded.api;
    table.GetClusterNotify = notify_without_lock;
  }
  if (!scenario_wide(given != NULL ? given : "", name)) {
    (void)scenario_bad(scenario, 0, CLUSTER_VARIABLE ": expected the name of a cluster or a node");
    return WIN32_INVALID_PARAMETER;
  }
  scenario->backend = (struct backend){.api = &table, .name = name[0] != 0 ? name : NULL};
  return WIN32_SUCCESS;
}

/* The backend takes a cluster that cannot be opened for a wrong value, and ignores the name in
 * `check cluster NAME`.  A test must be able to tell both from its verdict. */
static uint32_t confirm_cluster(struct scenario *scenario, const char *line) {
  struct words words;
  char name[NAME_BYTES_MAX] = "";
  uint32_t status = WIN32_SUCCESS;
  bool names_cluster = words_split(line, &words, &(size_t){0}) == NULL && words.count > 2 &&
                       words_is(&words, 1, "cluster");
  if (!scenario->failed && !names_cluster)
    return WIN32_SUCCESS;
  HCLUSTER cluster = reader_open(scenario, &status);
  if (cluster != NULL) {
    status = reader_cluster_name(scenario, cluster, name);
    (void)table.CloseCluster(cluster);
  }
  if (status != WIN32_SUCCESS) {
    (void)scenario_bad(scenario, 0,
                       "the cluster cannot be opened: %s (%u); run the test on a node, or name the "
                       "cluster in " CLUSTER_VARIABLE,
                       win32_status_name(status), status);
  } else if (names_cluster && !object_name_is(words.word[2].text, name)) {
    (void)scenario_bad(scenario, words.word[2].column, "the cluster is '%s', not '%s'", name,
                       words.word[2].text);
    status = WSFCSIM_INVALID_LINE;
  }
  return status;
}

static uint32_t judge_line(struct scenario *scenario, const char *line) {
  WCHAR name[SCENARIO_NAME_UNITS];
  uint32_t status = screen_line(scenario, line);
  if (status == WIN32_SUCCESS)
    status = choose_cluster(scenario, name);
  if (status == WIN32_SUCCESS)
    status =
        scenario_execute(scenario, line) ? confirm_cluster(scenario, line) : WSFCSIM_INVALID_LINE;
  scenario->backend.name = NULL;
  return status;
}

static uint32_t answer_line(uint32_t (*step)(struct scenario *, const char *), const char *line,
                            struct world_line *answer) {
  static const struct scenario_options options = {.elsewhere = &loaded};
  static uv_once_t once = UV_ONCE_INIT;
  *answer = (struct world_line){.ok = words_are_absent(line)};
  if (answer->ok)
    return WIN32_SUCCESS;
  struct scenario *scenario = scenario_new(&options);
  if (scenario == NULL) {
    (void)snprintf(answer->error, sizeof answer->error, "out of memory");
    return WIN32_NOT_ENOUGH_MEMORY;
  }
  uv_once(&once, create_language_lock);
  uv_mutex_lock(&language_lock);
  uint32_t status = step(scenario, line);
  uv_mutex_unlock(&language_lock);
  answer->ok = status == WIN32_SUCCESS;
  answer->failed = answer->ok && scenario->failed;
  answer->column = scenario->error_column;
  (void)snprintf(answer->error, sizeof answer->error, "%s", scenario->error);
  text_add(&answer->output, text_get(&scenario->output));
  scenario_free(scenario);
  return answer->failed ? WSFCSIM_ASSERTION_FAILED : status;
}

uint32_t real_assertion_screen(const char *line, struct world_line *answer) {
  return answer_line(screen_line, line, answer);
}

uint32_t real_assertion_judge(const char *line, struct world_line *answer) {
  return answer_line(judge_line, line, answer);
}
