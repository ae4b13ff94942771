/* Writes the report of PowerShell's Test-Cluster through the same guard as all other outputs. */
#include "sim/testing/library/wsfcsim.h"
#include "sim/text/output_file.h"

#define REPORT_HEAD "<!DOCTYPE html>\n<meta charset=\"utf-8\">\n<title>Validation Report</title>\n"

BOOL WINAPI WsfcsimWriteValidationReport(const char *path, const char *body, char *reason,
                                         DWORD reason_size) {
  static const struct output_kind kind = {.name = "a validation report of wsfcsim",
                                          .prefix = REPORT_HEAD};
  char error[OUTPUT_ERROR_SIZE] = "expected a path and a report";
  struct text page = {0};
  bool ok = path != NULL && body != NULL;
  if (ok) {
    text_add(&page, REPORT_HEAD);
    text_add(&page, body);
    ok = output_write(path, &kind, &page, error);
  }
  text_free(&page);
  if (!ok && reason != NULL)
    (void)snprintf(reason, reason_size, "%s", output_error_reason(error));
  return ok;
}
