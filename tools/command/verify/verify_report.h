#ifndef TOOLS_COMMAND_VERIFY_VERIFY_REPORT_H
#define TOOLS_COMMAND_VERIFY_VERIFY_REPORT_H
/* The result of the conformance kit as a page and as a JUnit report. */
#include "sim/testing/verify/verify.h"
#include "sim/text/output_guard.h"

/* "agrees", "differs", "not run". */
const char *verify_outcome_word(enum verify_outcome outcome);

/* Appends a line of the scenario language for each switch that was observed. */
void verify_switch_lines(const struct verify_result *result, struct text *text);

/* Before the kit runs, creates the folder and removes earlier reports. Returns false and sets
 * `error`. */
bool verify_report_prepare(const char *folder, char error[OUTPUT_ERROR_SIZE]);

/* Writes verify.json, report.html and junit.xml, all or none; only the first if no check was run.
 * `library` says what was tested. */
bool verify_report_write(const struct verify_result *result, const char *library,
                         const char *folder, char error[OUTPUT_ERROR_SIZE]);

#endif
