#ifndef TOOLS_COMMAND_RUN_REPORT_H
#define TOOLS_COMMAND_RUN_REPORT_H
/* What came of each scenario, for CI systems: JUnit's XML and the Test Anything Protocol. */
#include "sim/scenario/scenario.h"
#include "sim/text/output_file.h"

struct report_case {
  char *path, *text; /* text: differences or why it is unusable; "" when as expected */
  enum scenario_end end;
  size_t commands;
  double seconds; /* of wall time */
  size_t message; /* where the line of `text` begins that sums a failure up */
};

struct report {
  struct report_case *cases;
  size_t count;
  const char *library; /* the ClusAPI that was tested, or NULL */
  bool shows_passed;   /* the text of a passed case is its output */
};

/* Adds copies; false when memory is short. */
bool report_add(struct report *report, const char *path, enum scenario_end end, const char *text,
                size_t commands, double seconds);

/* A testsuite per folder, a testcase per scenario: a difference is a failure, an unusable file an
 * error.  Returns false and sets `error` if it cannot be written. */
bool report_write_junit(const struct report *report, const char *path,
                        char error[OUTPUT_ERROR_SIZE]);
void report_put_junit(const struct report *report, struct text *out);
extern const struct output_kind report_junit_output;

/* Replaces an earlier report with one whose only test, `name`, was stopped.  Returns false and sets
 * `error` if the earlier report is still there. */
bool report_withdraw_junit(const char *path, const char *name, char error[OUTPUT_ERROR_SIZE]);

/* One line of the Test Anything Protocol, and its diagnostics. */
void report_print_tap(size_t number, const struct report_case *result);

void report_free(struct report *report);

#endif
