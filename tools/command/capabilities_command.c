/* wsfcsim capabilities: what is modelled, and what answers "not modelled". */
#include "model/control/control.h"
#include "model/control/control_codes.h"
#include "sim/engine/engine.h"
#include "sim/scenario/scenario.h"
#include "sim/text/json_writer.h"
#include "tools/command/common/options.h"
#include "tools/command/subcommands.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const struct {
  const char *what, *answer;
} not_modelled[] = {
#define NOT_MODELLED(what, answer) {what, answer},
#include "tools/command/not_modelled.def"
#undef NOT_MODELLED
};

enum { NOT_MODELLED_COUNT = sizeof not_modelled / sizeof not_modelled[0] };

/* One section of the answer: items with a text each, in both forms. */
struct section {
  struct text *out;
  bool json;
};

static struct section begin(struct text *out, bool json, const char *key, const char *title) {
  if (json)
    json_begin_array(out, key);
  else
    text_format(out, "\n%s\n", title);
  return (struct section){.out = out, .json = json};
}

static void end(struct section *section) {
  if (section->json)
    json_end_array(section->out);
}

/* An item with up to three named texts; a NULL one is left out. */
static void item(struct section *section, const char *const names[3], const char *const texts[3]) {
  if (section->json) {
    json_begin_object(section->out, NULL);
    for (int i = 0; i < 3 && names[i] != NULL; i++)
      json_put_string(section->out, names[i], texts[i]);
    json_end_object(section->out);
  } else {
    text_format(section->out, "  %s", texts[0]);
    for (int i = 1; i < 3 && names[i] != NULL; i++)
      if (texts[i][0] != '\0')
        text_format(section->out, "%s%s", i == 1 ? ": " : "; ", texts[i]);
    text_add(section->out, "\n");
  }
}

static void list_levels(struct text *out, bool json) {
  struct section section = begin(out, json, "levels", "Functional levels");
  for (unsigned i = 0; i < LEVEL_COUNT; i++)
    item(&section, (const char *const[3]){"name"},
         (const char *const[3]){functional_level((enum functional_level)i)->name});
  end(&section);
}

static void list_world_commands(struct text *out, bool json) {
  struct section section = begin(out, json, "world_commands", "Simulation commands");
  for (size_t i = 0; i < scenario_word_count(); i++) {
    struct scenario_word word = scenario_word_at(i);
    if (!word.cmdlet)
      item(&section, (const char *const[3]){"name", "help"},
           (const char *const[3]){word.name, word.help});
  }
  end(&section);
}

/* A cmdlet's parameters, those that are modelled or those that are not, with blanks between. */
static void parameters(struct text *text, const char *cmdlet, bool modelled) {
  text_clear(text);
  for (size_t i = 0; i < scenario_parameter_count(); i++) {
    struct scenario_parameter parameter = scenario_parameter_at(i);
    if (strcmp(parameter.cmdlet, cmdlet) == 0 && parameter.modelled == modelled)
      text_format(text, "%s-%s", text->used > 0 ? " " : "", parameter.name);
  }
}

static void list_cmdlets(struct text *out, bool json) {
  struct section section = begin(out, json, "cmdlets", "Cmdlets");
  struct text modelled = {0}, others = {0};
  for (size_t i = 0; i < scenario_word_count(); i++) {
    struct scenario_word word = scenario_word_at(i);
    if (!word.cmdlet)
      continue;
    parameters(&modelled, word.name, true);
    parameters(&others, word.name, false);
    if (!json && others.used > 0) {
      char *list = text_copy(&others);
      text_clear(&others);
      text_format(&others, "not modelled: %s", list == NULL ? "" : list);
      free(list);
    }
    item(&section, (const char *const[3]){"name", "modelled", "not_modelled"},
         (const char *const[3]){word.name, text_get(&modelled), text_get(&others)});
  }
  text_free(&modelled);
  text_free(&others);
  end(&section);
}

static void list_control_codes(struct text *out, bool json) {
  struct section section = begin(out, json, "control_codes", "Modelled control codes");
  size_t modelled = 0, numbered = 0;
  for (size_t i = 0; i < control_code_count(); i++) {
    const struct control_code *code = control_code_at(i);
    numbered += code->object[0] != '\0';
    if (code->object[0] == '\0' || control_fate(code) != CONTROL_MODELLED)
      continue;
    modelled++;
    item(&section, (const char *const[3]){"name"}, (const char *const[3]){code->name});
  }
  end(&section);
  if (json) {
    json_put_number(out, "control_codes_numbered", numbered);
    json_put_number(out, "control_codes_modelled", modelled);
  } else {
    text_format(out,
                "  %zu of %zu; the others return 120 if they belong to the object and its type, "
                "otherwise 1\n",
                modelled, numbered);
  }
}

static void list_choices(struct text *out, bool json) {
  struct section section =
      begin(out, json, "switches", "Switches (the first value is the default)");
  for (unsigned i = 0; i < SWITCH_COUNT; i++)
    item(&section, (const char *const[3]){"name", "default", "other"},
         (const char *const[3]){cluster_switch_name((enum model_switch)i),
                                cluster_switch_value((enum model_switch)i, 0),
                                cluster_switch_value((enum model_switch)i, 1)});
  end(&section);
  section = begin(out, json, "durations", "Timings");
  for (unsigned i = 0; i < TIMING_COUNT; i++)
    item(&section, (const char *const[3]){"name"},
         (const char *const[3]){timing_name((enum timing)i)});
  end(&section);
}

static void list_not_modelled(struct text *out, bool json) {
  struct section section = begin(out, json, "not_modelled", "Not modelled yet, and the answer");
  for (size_t i = 0; i < NOT_MODELLED_COUNT; i++)
    item(&section, (const char *const[3]){"what", "answer"},
         (const char *const[3]){not_modelled[i].what, not_modelled[i].answer});
  end(&section);
}

static int capabilities_command(const struct command_line *line) {
  bool json = false;
  struct text out = {0};
  int result = command_line_store(line, &json);
  if (result != EXIT_AS_EXPECTED)
    return result;
  if (json) {
    json_begin_object(&out, NULL);
    json_put_string(&out, "version", WSFCSIM_VERSION);
    json_put_number(&out, "language", SCENARIO_LANGUAGE);
  } else {
    text_format(&out, "wsfcsim %s, version %d of the scenario language\n", WSFCSIM_VERSION,
                SCENARIO_LANGUAGE);
  }
  list_levels(&out, json);
  list_world_commands(&out, json);
  list_cmdlets(&out, json);
  list_control_codes(&out, json);
  list_choices(&out, json);
  list_not_modelled(&out, json);
  if (json) {
    struct text compact = out;
    out = (struct text){0};
    json_end_object(&compact);
    json_lay_out(&compact, 1, &out);
    text_free(&compact);
  }
  bool ok = !out.failed;
  fputs(ok ? text_get(&out) : "", stdout);
  text_free(&out);
  return ok ? EXIT_AS_EXPECTED : complain("capabilities: out of memory");
}

static const struct command_option option_table[] = {
    {"--json", .read = option_flag, .help = "Prints JSON."}, {0}};

const struct subcommand capabilities_subcommand = {
    .name = "capabilities",
    .summary = "List what is modelled and what is not",
    .usages = {"[--json]"},
    .description = "Lists the functional levels, commands, cmdlets, control codes and switches of "
                   "this version, and what it does not model.",
    .groups = {{"Options", option_table, 0}},
    .examples = {{"capabilities", "Prints the lists."},
                 {"capabilities --json", "Lets a test suite find out which of its tests can run."}},
    .operands = OPERANDS_NONE,
    .run = capabilities_command};
