#ifndef SIM_SCENARIO_HELP_TOPICS_H
#define SIM_SCENARIO_HELP_TOPICS_H
/* The examples and sub-topics of commands such as `check` and `fault`, from help_topics.def. */
#include "sim/scenario/commands/command_table.h"
#include "sim/text/text.h"

/* Returns the name of the command's topic number `index`, or NULL after the last one.  The first
 * name is "", for `help COMMAND` itself.  Most commands have no topics. */
const char *help_topic_name(const char *command, size_t index);

/* Appends a topic, or else the terms that begin with the word `name`.  Returns false if the command
 * has neither. */
bool help_topic_add(struct text *out, const struct scenario_word *command, const char *name);

#endif
