#include "sim/scenario/real_cluster/twin_line.h"
#include "sim/scenario/commands/scenario_command.h"
#include <string.h>

enum twin_outcome twin_line(struct scenario *twin, const char *line, struct text *text) {
  text_clear(&twin->output);
  twin->issued = false;
  twin->started_at = twin->world == NULL ? 0 : world_now(twin->world);
  if (strlen(line) > WORDS_TEXT_MAX / 2) {
    text_format(text, "# left out, because it is too long for a line: %.60s...\n", line);
    return TWIN_TOO_LONG;
  }
  if (!scenario_execute(twin, line))
    return TWIN_INVALID;
  const char *output = text_get(&twin->output);
  if (twin->refused) {
    text_format(text, "# refused: %s\n#   %.*s\n", line, (int)strcspn(output, "\n"), output);
    return TWIN_REFUSED;
  }
  text_format(text, "%s\n", line);
  if (output[0] != '\0')
    text_format(text, "----\n%s\n", output);
  return TWIN_DONE;
}
