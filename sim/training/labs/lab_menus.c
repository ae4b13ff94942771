#include "sim/training/labs/lab_menus.h"
#include "sim/training/labs/lab_attempt.h"
#include "sim/training/labs/lab_rules.h"

bool lab_attempt_offers(const void *attempt, const char *line) {
  char error[LAB_ERROR_SIZE];
  return attempt == NULL || lab_permits(lab_attempt_lab(attempt), line, error);
}
