#ifndef MODEL_COMPAT_HOST_USAGE_CALLS_H
#define MODEL_COMPAT_HOST_USAGE_CALLS_H
/* For <model/host_usage.h>: host_usage_count() was released with and without the argument `add`. */
#include "model/placement/host_usage.h"

#define HOST_USAGE_FOURTH(a, b, c, fourth, ...) fourth
#define host_usage_count(...)                                                                      \
  HOST_USAGE_FOURTH(__VA_ARGS__, host_usage_adjust, host_usage_count, 0)(__VA_ARGS__)

#endif
