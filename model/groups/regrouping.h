#ifndef MODEL_GROUPS_REGROUPING_H
#define MODEL_GROUPS_REGROUPING_H
/* ChangeClusterResourceGroup: a resource goes to another group of the same owner, and with it
 * everything it depends on and that depends on it (sdk-api changeclusterresourcegroup). */
#include "model/state/effects.h"

bool regrouping_apply(struct cluster *cluster, const struct event *event, struct effects *effects);

/* The same without the checks. */
void regrouping_move(struct cluster *cluster, uint32_t index, uint32_t to, struct effects *effects);

/* A group under another operation keeps its members. */
bool regrouping_is_busy(const struct cluster *cluster, uint32_t index);

#endif
