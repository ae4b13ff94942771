#ifndef TOOLS_COMMAND_VERIFY_VERIFY_SUMMARY_H
#define TOOLS_COMMAND_VERIFY_VERIFY_SUMMARY_H
/* The main results of the conformance kit, for people and for programs. */
#include "sim/testing/verify/verify.h"
#include "sim/text/output_guard.h"

extern const struct output_kind verify_summary_output;

/* Appends a sentence that says how the cluster answered START_MIGRATION, or why it was not asked.
 */
void verify_start_sentence(const struct verify_result *result, struct text *text);

/* Appends the content of verify.json (docs/testing/real-cluster.md). */
void verify_summary_json(const struct verify_result *result, struct text *text);

#endif
