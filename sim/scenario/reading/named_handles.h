#ifndef SIM_SCENARIO_READING_NAMED_HANDLES_H
#define SIM_SCENARIO_READING_NAMED_HANDLES_H
/* The ClusAPI handles of one request, opened by name and closed together.  `status` is the first
 * failure.  After it nothing more is opened or called, so the caller checks only once, at the end.
 */
#include "sim/scenario/language/scenario_state.h"

struct handles {
  const struct clusapi_table *api;
  HCLUSTER cluster;
  uint32_t status;
  bool only_reads;
  uint8_t count, kinds[NODES_MAX + 1];
  void *open[NODES_MAX + 1];
};

static inline struct handles handles_of(const struct scenario *scenario, HCLUSTER cluster) {
  return (struct handles){.api = scenario->backend.api, .cluster = cluster};
}

/* These open objects with whatever access the account has.  OpenClusterGroup and its siblings ask
 * for GENERIC_ALL (sdk-api nf-clusapi-openclustergroupex), which an account that may only read
 * lacks. */
static inline struct handles handles_to_read(const struct scenario *scenario, HCLUSTER cluster) {
  return (struct handles){.api = scenario->backend.api, .cluster = cluster, .only_reads = true};
}

/* These return NULL on failure.  handles_adopt() takes the result of a function that creates an
 * object. */
void *handles_open(struct handles *handles, enum control_object kind, const char *name);
void *handles_adopt(struct handles *handles, enum control_object kind, void *handle);
HGROUP handles_new_group(struct handles *handles, const char *name, CLUSGROUP_TYPE type);

/* The same with a type that the cmdlet has chosen, and not its user.  At the level 2008 R2 that is
 * no gap, and on a real cluster the group gets no type. */
HGROUP handles_new_role(const struct scenario *scenario, struct handles *handles, const char *name,
                        CLUSGROUP_TYPE type);

HRESOURCE handles_new_resource(struct handles *handles, HGROUP group, const char *name,
                               const char *type, DWORD flags);

/* Calls a function of ClusAPI that returns a status, unless something has failed. */
#define HANDLES_CALL(handles, call)                                                                \
  ((handles).status = (handles).status == WIN32_SUCCESS ? (handles).api->call : (handles).status)

/* Returns `status`, except that a request that was accepted counts as a success. */
uint32_t handles_close(struct handles *handles);

/* --- whole requests --- */

uint32_t handles_ask_group(const struct scenario *scenario, HCLUSTER cluster, const char *name,
                           DWORD(WINAPI *request)(HGROUP));
uint32_t handles_ask_resource(const struct scenario *scenario, HCLUSTER cluster, const char *name,
                              DWORD(WINAPI *request)(HRESOURCE));
uint32_t handles_move_resource(const struct scenario *scenario, HCLUSTER cluster, const char *name,
                               const char *group);
uint32_t handles_set_dependency(const struct scenario *scenario, HCLUSTER cluster, const char *name,
                                const char *expression);
uint32_t handles_rename(const struct scenario *scenario, HCLUSTER cluster, enum control_object kind,
                        const char *name, const char *new_name);

#endif
