#ifndef SIM_CLUSAPI_REGISTRY_NOTIFICATIONS_H
#define SIM_CLUSAPI_REGISTRY_NOTIFICATIONS_H
/* Translates object notifications into registry notifications. Each object is a key of the cluster
 * database, and its properties are the key's values (sim/clusapi/registry_view.h). */
#include "model/reports/notification.h"
#include "sim/clusapi/clusapi_table.h"

struct registry_told {
  DWORD change;              /* CLUSTER_CHANGE_REGISTRY_NAME or _VALUE */
  char path[NAME_BYTES_MAX]; /* of the key, from the root on */
  const char *value;         /* the name of the value that changed, or "" */
};

/* Returns false if the notification affects no key. */
bool registry_told_by(const struct notification *notification, struct registry_told *told);

/* Whether a watcher of `key` is notified. It sees the key's values and the creation and deletion of
 * direct subkeys; with `subtree`, every change below the key (docs/fidelity.md "registry"). */
bool registry_heard_at(const char *key, bool subtree, const struct registry_told *told);

#endif
