/* For <model/dependency.h>.  member_mask.h explains why the guard is that of the current header. */
#ifndef MODEL_RESOURCES_DEPENDENCY_H
#include "model/compat/member_mask.h"
#include "model/resources/dependency.h"

static inline uint32_t dependency_providers_mask(const struct cluster *cluster, uint32_t resource) {
  return member_mask_of(dependency_providers(cluster, resource));
}

static inline uint32_t dependency_all_providers_mask(const struct cluster *cluster,
                                                     uint32_t resource) {
  return member_mask_of(dependency_all_providers(cluster, resource));
}

static inline uint32_t dependency_dependents_mask(const struct cluster *cluster,
                                                  uint32_t resource) {
  return member_mask_of(dependency_dependents(cluster, resource));
}

static inline uint32_t dependency_all_dependents_mask(const struct cluster *cluster,
                                                      uint32_t resource) {
  return member_mask_of(dependency_all_dependents(cluster, resource));
}

static inline uint32_t dependency_in_need_mask(const struct cluster *cluster, uint32_t resource) {
  return member_mask_of(dependency_in_need(cluster, resource));
}

static inline uint32_t dependency_in_state_mask(const struct cluster *cluster, uint32_t group,
                                                bool (*is)(enum resource_state state)) {
  return member_mask_of(dependency_in_state(cluster, group, is));
}

static inline bool dependency_holds_mask(const struct cluster *cluster, uint32_t resource,
                                         uint32_t online) {
  return dependency_holds(cluster, resource, member_mask_to_set(online));
}

#define dependency_providers      dependency_providers_mask
#define dependency_all_providers  dependency_all_providers_mask
#define dependency_dependents     dependency_dependents_mask
#define dependency_all_dependents dependency_all_dependents_mask
#define dependency_in_need        dependency_in_need_mask
#define dependency_in_state       dependency_in_state_mask
#define dependency_holds          dependency_holds_mask

#endif
