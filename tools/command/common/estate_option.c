#include "tools/command/common/estate_option.h"
#include "sim/scenario/language/quantity.h"
#include "tools/command/subcommands.h"
#include <string.h>

int estate_option_take(const char *command, struct estate_options *options, const char *option,
                       const char *value, int *used) {
  uint64_t number = 0;
  *used = 1;
  if (strcmp(option, "--place") == 0) {
    options->place = true;
  } else if (strcmp(option, "--anyway") == 0) {
    options->anyway = true;
  } else if (strcmp(option, "--host-memory") == 0) {
    *used = 2;
    if (value == NULL || !quantity_parse(value, QUANTITY_BYTES, &options->host_memory) ||
        options->host_memory == 0)
      return complain("%s: --host-memory: expected %s", command, quantity_expected(QUANTITY_BYTES));
  } else if (strcmp(option, "--bandwidth") == 0) {
    *used = 2;
    if (value == NULL || !quantity_parse(value, QUANTITY_BIT_RATE, &number) || number == 0)
      return complain("%s: --bandwidth: expected %s", command,
                      quantity_expected(QUANTITY_BIT_RATE));
    options->bandwidth = value;
  } else {
    *used = 0;
  }
  return EXIT_AS_EXPECTED;
}
