/* `defaults RELEASE`: stored files have this line.  It changes nothing. */
#include "sim/scenario/language/other_release.h"
#include "sim/scenario/language/program_version.h"
#include "sim/scenario/language/scenario_state.h"

bool command_defaults(struct scenario *scenario, const struct words *words) {
  char release[RELEASE_NAME_SIZE];
  if (words->count != 2)
    return scenario_expected(scenario, words, words->count < 2 ? 1 : 2, "one release, such as 0.2");
  const struct word *name = &words->word[1];
  if (!release_of_defaults(name->text, release))
    return scenario_bad(scenario, name->column,
                        "'%s': expected a release of wsfcsim from " UNNAMED_RELEASE " to %s",
                        name->text, program_release());
  if (scenario->file == NULL) /* whoever runs a file gives one note for all of its lines */
    (void)other_release_note(release, &scenario->note);
  return true;
}
