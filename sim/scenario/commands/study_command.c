/* The commands that mean something only in a study or a scenario file. */
#include "sim/requests/world_cautions.h"
#include "sim/scenario/language/caution_lines.h"
#include "sim/scenario/language/scenario_state.h"

bool command_study(struct scenario *scenario, const struct words *words) {
  return scenario_bad(scenario, words->word[0].column,
                      "'%s' belongs to a study: 'wsfcsim whatif FILE' runs it",
                      words->word[0].text);
}

/* The words after the users' texts have been parsed, so they need no quotes. */
static void write_caution(const struct words *words, enum caution_kind kind, struct text *line) {
  size_t texts = kind == CAUTION_OMITTED ? 2 : kind == CAUTION_DOUBT ? 1 : 0;
  text_add(line, words->word[0].text);
  for (size_t i = 1; i < words->count; i++) {
    text_add(line, " ");
    if (i <= texts)
      quoting_add(line, words->word[i].text, QUOTE_STRING);
    else
      text_add(line, words->word[i].text);
  }
}

/* The line must not create the world, because `level` and `seed` may follow it. */
static bool keep_caution(struct scenario *scenario, const char *line) {
  if (scenario->world != NULL)
    return world_add_caution(scenario->world, line);
  string_list_add(&scenario->early_cautions, line);
  return !scenario->early_cautions.items.failed;
}

/* `import` and `capture` write these lines for whatif.  The world keeps them for its database. */
bool command_caution(struct scenario *scenario, const struct words *words) {
  struct caution_line caution;
  struct text line = {0};
  const char *problem = caution_parse(words, &caution);
  if (problem != NULL)
    return scenario_bad(scenario, words->word[0].column, "%s", problem);
  write_caution(words, caution.kind, &line);
  bool ok = !line.failed && keep_caution(scenario, text_get(&line));
  text_free(&line);
  return ok || scenario_bad(scenario, 0, "out of memory");
}

bool command_include(struct scenario *scenario, const struct words *words) {
  return scenario_bad(scenario, words->word[0].column,
                      "include is only possible in a scenario file");
}
