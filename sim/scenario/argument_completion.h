#ifndef SIM_SCENARIO_ARGUMENT_COMPLETION_H
#define SIM_SCENARIO_ARGUMENT_COMPLETION_H
/* The words that can come next in a line of `fault`, `check` or `await`. */
#include "model/state/cluster.h"
#include "sim/scenario/language/words.h"

/* A name or a value may need quotes.  A word of the language does not. */
typedef void argument_offer(void *context, const char *text, bool is_name);

/* Offers each word that can follow `typed`, which has the command and its finished arguments.  A
 * word can be offered twice.  `cluster` may be NULL.  Returns false for any other command. */
bool argument_completion_find(const struct words *typed, const struct cluster *cluster,
                              argument_offer *offer, void *context);

#endif
