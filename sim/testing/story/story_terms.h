#ifndef SIM_TESTING_STORY_STORY_TERMS_H
#define SIM_TESTING_STORY_STORY_TERMS_H
/* What the terms in events and states mean, for readers who are new to failover clusters. */
#include "model/reports/event_log.h"

/* Each returns a constant, or NULL if nothing needs an explanation. */
const char *story_term_of_event(const struct cluster *cluster, const struct logged *entry);
const char *story_term_of_quorum(const struct cluster *cluster);
const char *story_term_of_node(const struct cluster *cluster, uint32_t node);

#endif
