/* wsfcsim import: files that planners have as a scenario. */
#include "tools/command/common/estate_option.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/subcommands.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static int import(const char *const *paths, size_t count, const struct estate_options *options) {
  struct estate *estate = calloc(1, sizeof *estate);
  struct text scenario = {0};
  if (estate == NULL)
    return complain("import: out of memory");
  bool ok = estate_read(estate, paths, count, options);
  print_text(stderr, text_get(&estate->notes));
  ok = ok && estate_write_scenario(estate, &scenario);
  int result = EXIT_AS_EXPECTED;
  if (ok)
    fputs(text_get(&scenario), stdout);
  else
    result =
        complain("import: %s", estate->error.used > 0 ? text_get(&estate->error) : "out of memory");
  text_free(&scenario);
  estate_free(estate);
  free(estate);
  return result;
}

int import_command(int count, char **arguments) {
  struct estate_options options = ESTATE_OPTIONS_USUAL;
  const char **paths = calloc((size_t)count + 1, sizeof *paths);
  size_t files = 0;
  int result = EXIT_AS_EXPECTED;
  if (paths == NULL)
    return complain("import: out of memory");
  for (int i = 0, used = 0; i < count && result == EXIT_AS_EXPECTED; i += used) {
    result = estate_option_take("import", &options, arguments[i],
                                i + 1 < count ? arguments[i + 1] : NULL, &used);
    if (used > 0)
      continue;
    used = 1;
    if (strncmp(arguments[i], "--", 2) == 0)
      result = complain("import: unknown option '%s'", arguments[i]);
    else
      paths[files++] = arguments[i];
  }
  if (result == EXIT_AS_EXPECTED && files == 0)
    result = complain("import: expected files, such as vms.csv hosts.csv");
  if (result == EXIT_AS_EXPECTED)
    result = import(paths, files, &options);
  free(paths);
  return result;
}
