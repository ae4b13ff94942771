#ifndef MODEL_UPDATING_HOST_UPDATES_H
#define MODEL_UPDATING_HOST_UPDATES_H
/* Updates that a client installs on one host, outside an updating run. */
#include "model/state/effects.h"

/* The handler of INSTALL_UPDATES, which is the end of an installation. */
bool host_updates_install(struct cluster *cluster, const struct event *event,
                          struct effects *effects);

#endif
