#ifndef TESTS_SIMULATION_TEMPLATE_H
#define TESTS_SIMULATION_TEMPLATE_H
/* A template is one or more lines of the scenario language with random parts:
 *
 *   {a|b|}         one of the alternatives, which can be empty or nested
 *   <node>, <vm>   the name of an existing object; template.c lists the selectors
 *   <new>          a number that the session has not used yet, for the name of a new object
 *   <hosts>        all hosts, separated by commas
 *   <other_hosts>  all hosts except the one that was named last
 *   <switch>       NAME=VALUE for a row of switches.def
 *   <duration>     a term of terms.def
 *
 * Within a template, a selector or <new> keeps its value; with a digit, as in <node2>, it has a
 * different one. Each line runs before the next is expanded, so it can create objects for the next.
 * The template ends early if a selector finds no object.
 *
 * Half of the selections prefer the group that was named last, its resources, its VM and its owner,
 * so that operations often collide. */
#include "tests/simulation/run.h"

void template_run(struct run *run, const char *pattern);

/* Runs the template with <each> as the name of the given object. */
void template_run_for(struct run *run, const char *pattern, enum object_kind kind, uint32_t index);

#endif
