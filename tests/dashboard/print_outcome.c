/* Runs the lines of its standard input, and prints what the lab page says of a role's last live
 * migration: the word of its panel, and on a second line the Result of its properties.
 * Usage: print_outcome ROLE <LINES */
#include "tests/dashboard/watched_scenario.h"
#include "tests/support/small_limits.h"
#include <stdio.h>
#include <string.h>

int main(int argc, char **argv) {
  static struct watched lab;
  char line[1024];
  if (argc != 2)
    return 2;
  watched_open(&lab, &small_limits);
  while (fgets(line, sizeof line, stdin) != NULL) {
    line[strcspn(line, "\n")] = '\0';
    if (!watched_run(&lab, line)) {
      (void)fprintf(stderr, "%s: %s\n", line, lab.scenario->error);
      return 2;
    }
  }
  json_t *snapshot = watched_read(&lab, "role", argv[1]);
  const json_t *inspection = json_object_get(snapshot, "inspection");
  const json_t *section =
      last_with(json_object_get(inspection, "sections"), "title", "Last live migration");
  printf("%s\n%s\n", text_in(json_object_get(inspection, "migration"), "phase", "text"),
         text_at(last_with(json_object_get(section, "properties"), "name", "Result"), "value"));
  json_decref(snapshot);
  watched_close(&lab);
  return 0;
}
