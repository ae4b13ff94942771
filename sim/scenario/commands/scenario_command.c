/* One command line: the table of words, and the way to a handler. */
#include "sim/scenario/commands/scenario_command.h"
#include "sim/requests/resource_hint.h"
#include "sim/requests/world_history.h"
#include "sim/scenario/cmdlets/cmdlet.h"
#include "sim/scenario/cmdlets/hyperv/hardware_cmdlet.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/cmdlets/parameter_catalog.h"
#include "sim/scenario/cmdlets/piped_keys.h"
#include "sim/scenario/cmdlets/pipeline/object_cmdlets.h"
#include "sim/scenario/commands/command_table.h"
#include "sim/scenario/commands/course_check.h"
#include "sim/scenario/commands/fault_check.h"
#include "sim/scenario/commands/gap_commands.h"
#include "sim/scenario/commands/lab_commands.h"
#include "sim/scenario/commands/mistaken_words.h"
#include "sim/scenario/language/caution_lines.h"
#include "sim/scenario/language/interrupted_line.h"
#include "sim/scenario/language/object_list.h"
#include "sim/scenario/language/scenario_gaps.h"
#include "sim/scenario/language/scenario_host.h"
#include "sim/scenario/reading/property_reading.h"
#include "sim/scenario/reading/read_only_codes.h"
#include "sim/scenario/reading/unread.h"
#include "sim/text/characters.h"
#include "sim/text/suggestion.h"
#include <stdio.h>
#include <string.h>

/* "fault none | host NODE crash|return | ..." */
static const char fault_usage[] = "fault none"
#define FAULT(kind, names, word, quantity, event, argument, repair) " | " kind " " names " " word
#define OR(kind, word, quantity, event, argument, repair)           "|" word
#include "model/state/fault.def"
#undef FAULT
#undef OR
                                  "   [[in DURATION] [every=DURATION | mean=DURATION [shape=N]]"
                                  " [for=DURATION [spread=N]] | when VM enters PHASE"
                                  " [after DURATION]]";

static const struct {
  struct scenario_word word;
  enum command_reach reach;
  scenario_handler *handler;
  cmdlet_handler *cmdlet;
} table[] = {
#define COMMAND(word, handler, reach, usage, help)                                                 \
  {{word, usage, help, false}, REACH_##reach, handler, NULL},
#include "sim/scenario/language/commands.def"
#undef COMMAND
#define CMDLET(word, handler, reach, usage, help)                                                  \
  {{word, usage, help, true}, REACH_##reach, NULL, handler},
#include "sim/scenario/cmdlets/cmdlets.def"
#undef CMDLET
};

enum { TABLE_COUNT = sizeof table / sizeof table[0] };

size_t scenario_word_count(void) {
  return TABLE_COUNT;
}

struct scenario_word scenario_word_at(size_t index) {
  assert(index < TABLE_COUNT);
  return table[index].word;
}

bool scenario_word_is_typed(size_t index) {
  assert(index < TABLE_COUNT);
  return table[index].handler != command_study && table[index].handler != command_caution &&
         table[index].handler != command_include && !lab_line_is_text(table[index].word.name);
}

/* --- one command --- */

/* PowerShell does not mind case; our own words do.  The cmdlets are in the catalogue's order. */
static size_t find_exactly(const char *name) {
  size_t i = 0;
  for (; !table[i].word.cmdlet; i++)
    if (strcmp(table[i].word.name, name) == 0)
      return i;
  const struct catalog_cmdlet *listed = catalog_cmdlet_find(name);
  return listed->name[0] == '\0' ? TABLE_COUNT : i + (size_t)(listed - &catalog_cmdlets[1]);
}

static size_t find(const char *name) {
  size_t row = find_exactly(name);
  const char *aliased = row == TABLE_COUNT ? object_cmdlet_name(name) : NULL;
  return aliased != NULL ? find_exactly(aliased) : row;
}

const struct scenario_word *scenario_word_find(const char *name) {
  size_t i = find(name);
  return i < TABLE_COUNT ? &table[i].word : NULL;
}

/* "(Get-ClusterGroup NAME).PROPERTY" is one of PowerShell's expressions, not a cmdlet. */
static bool is_expression(const struct word *word) {
  char begin[6];
  snprintf(begin, sizeof begin, "%s", word->text);
  return object_name_is(begin, "(Get-");
}

/* What scripts take from PowerShell itself: variables, script blocks, statements, and cmdlets that
 * work on any object.  A name that ends in a dash begins several. */
static bool is_powershells(const struct word *word) {
  static const char *const names[] = {
      "%",      "foreach", "group",  "measure",  "fw",      "if",         "while",    "for",
      "do",     "try",     "return", "param",    "echo",    "function",   "ForEach-", "Select-",
      "Group-", "Format-", "Out-",   "Measure-", "Export-", "ConvertTo-", "Write-",   "Invoke-"};
  if (word->quoted || word->text[0] == '\0')
    return false;
  for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
    char begin[16];
    size_t length = strlen(names[i]);
    bool several = names[i][length - 1] == '-';
    snprintf(begin, sizeof begin, "%.*s", (int)length, word->text);
    if (object_name_is(several ? begin : word->text, names[i]))
      return true;
  }
  bool constant = object_name_is(word->text, "$true") || object_name_is(word->text, "$false");
  return (word->text[0] == '$' && !constant) || word->text[0] == '{';
}

static bool powershells(struct scenario *scenario, const struct word *word) {
  return scenario_bad(scenario, word->column,
                      "'%s' needs PowerShell: the scenario language has no variables, script "
                      "blocks, statements or functions",
                      word->text);
}

/* The simulator's command that a word probably means, or NULL. */
static const char *own_word_meant(const char *typed) {
  static const char *const synonyms[][2] = {{"assert", "check"},
                                            {"expect", "check"},
                                            {"verify", "check"},
                                            {"wait", "advance"},
                                            {"sleep", "advance"}};
  struct suggestion similar = {.typed = typed};
  for (size_t i = 0; i < sizeof synonyms / sizeof synonyms[0]; i++)
    if (object_name_is(typed, synonyms[i][0]))
      return synonyms[i][1];
  for (size_t i = 0; !table[i].word.cmdlet; i++)
    if (scenario_word_is_typed(i))
      suggestion_consider(&similar, table[i].word.name);
  return similar.best;
}

static bool no_command(struct scenario *scenario, const struct word *word) {
  const struct scenario_host *host = scenario->options->host;
  const char *list =
      host != NULL && host->list_command != NULL ? host->list_command : "wsfcsim help commands";
  if (strchr(word->text, '-') != NULL)
    scenario_note_gap(scenario, "command", "%s", word->text);
  if (is_powershells(word))
    return powershells(scenario, word);
  struct suggestion similar = {.typed = word->text};
  for (size_t i = 0; strchr(word->text, '-') != NULL && i < scenario_word_count(); i++)
    if (scenario_word_at(i).cmdlet)
      suggestion_consider(&similar, scenario_word_at(i).name);
  if (similar.best != NULL)
    return scenario_bad(scenario, word->column,
                        "the cmdlet '%s' is not modelled yet, or misspelled; did you mean '%s'?",
                        word->text, similar.best);
  if (strstr(word->text, "-Cluster") != NULL || strstr(word->text, "-VM") != NULL)
    return scenario_bad(scenario, word->column,
                        "the cmdlet '%s' is not modelled yet; '%s' lists the modelled ones",
                        word->text, list);
  const char *meant = own_word_meant(word->text);
  if (meant != NULL)
    return scenario_bad(scenario, word->column, "unknown command '%s'; did you mean '%s'%s?",
                        word->text, meant,
                        object_name_is(word->text, "wait") ? ", or 'await' for a condition" : "");
  return scenario_bad(scenario, word->column, "unknown command '%s'; '%s' lists the commands",
                      word->text, list);
}

/* What would otherwise be stored or looked up as if it were a text. */
static bool are_values(struct scenario *scenario, const struct words *words) {
  for (size_t i = 0; i < words->count; i++) {
    const struct word *word = &words->word[i];
    if (!object_text_is_utf8(word->text))
      return scenario_bad(scenario, word->column, "expected well-formed UTF-8");
    /* The documented way to eject a DVD. */
    bool ejects =
        i > 0 && object_name_is(word->text, "$null") && object_name_is(word[-1].text, "-Path");
    if ((word->text[0] == '$' && !ejects && is_powershells(word)) ||
        (i > 0 && !word->quoted && is_expression(word)))
      return powershells(scenario, word);
  }
  return true;
}

/* Those that only a simulated world carries out work on hosts, where no cluster may run. */
static bool run_cmdlet(struct scenario *scenario, const struct words *words, size_t row) {
  struct cmdlet cmdlet;
  struct table rows = {0};
  if (cmdlet_begin(&cmdlet, scenario, words, table[row].reach == REACH_WORLD)) {
    scenario->rows = cmdlet.turns > 1 ? &rows : NULL;
    do {
      if (scenario->world != NULL)
        world_history_begin_object(scenario->world);
      scenario_name_class(scenario,
                          cmdlet.listed->output[0] != '\0' ? cmdlet.listed->output : NULL);
      scenario->result.has_failed = false;
      if (cmdlet_vm_is_on_named_host(&cmdlet))
        table[row].cmdlet(&cmdlet);
    } while (cmdlet_next(&cmdlet));
    scenario->rows = NULL;
    scenario->turn = 0;
    scenario_print_table(scenario, &rows);
    if (scenario->pipeline.collects)
      cmdlet_add_common_properties(&cmdlet);
  }
  return cmdlet_end(&cmdlet);
}

/* The properties of a VM are no properties of ClusAPI, so they come from the objects of Get-VM. */
static bool is_vm_expression(const struct word *word) {
  const char *rest = utf8_after_prefix(word->text, "(Get-VM", false);
  return rest != NULL && (*rest == '\0' || *rest == ')');
}

static bool print_vm_property(struct scenario *scenario, const struct words *words) {
  const char *property = NULL;
  const struct words *command = cmdlet_property_command(scenario, words, &property);
  if (command == NULL)
    return false;
  scenario->pipeline.collects = true;
  bool ok = run_cmdlet(scenario, command, find("Get-VM"));
  scenario->pipeline.collects = false;
  return ok &&
         object_cmdlets_print_property(scenario, property, words->word[words->count - 1].column);
}

static bool dispatch(struct scenario *scenario, const struct words *words) {
  if (is_expression(&words->word[0]) && is_vm_expression(&words->word[0]))
    return are_values(scenario, words) && print_vm_property(scenario, words);
  if (is_expression(&words->word[0]))
    return are_values(scenario, words) && cmdlet_property(scenario, words);
  size_t row = find(words->word[0].text);
  if (row == TABLE_COUNT)
    return no_command(scenario, &words->word[0]);
  return table[row].word.cmdlet ? are_values(scenario, words) && run_cmdlet(scenario, words, row)
                                : table[row].handler(scenario, words);
}

/* Takes the words up to the next pipe; returns where it stands. */
static size_t segment(const struct words *words, size_t from, struct words *part) {
  size_t i = from;
  part->count = 0;
  part->says_still = words->says_still;
  while (i < words->count && (words->word[i].quoted || strcmp(words->word[i].text, "|") != 0))
    part->word[part->count++] = words->word[i++];
  return i;
}

static bool is_cmdlet(const struct word *word, const char *name) {
  return object_name_is(word->text, name);
}

/* The Get cmdlets hand their objects to cmdlets that take such objects.  Returns the class of
 * the objects, or NULL after an error; `pipe` stands before the one that is to take them. */
static const struct catalog_class *giver_for(struct scenario *scenario, const struct word *from,
                                             const struct word *pipe) {
  const struct word *into = pipe + 1;
  bool parameters =
      is_cmdlet(into, "Get-ClusterParameter") || is_cmdlet(into, "Set-ClusterParameter");
  for (const struct catalog_class *of = catalog_classes; of->name != NULL; of++)
    if (of->piping == PIPING_NAMES && is_cmdlet(from, of->getter) &&
        ((parameters && of->piped != PIPELINE_MACHINES && of->piped != PIPELINE_DISKS &&
          of->piped != PIPELINE_STORAGE) ||
         cmdlet_takes_objects(into->text, of->piped)))
      return of;
  scenario_note_gap(scenario, "feature", "%s | %s", from->text, into->text);
  if (is_powershells(into))
    (void)powershells(scenario, into);
  else
    (void)scenario_bad(scenario, pipe->column, "piping %s into %s is not modelled yet", from->text,
                       into->text);
  return NULL;
}

static bool is_object_cmdlet(const struct word *word) {
  return object_cmdlet_name(word->text) != NULL;
}

/* Whether a run that was stopped cannot go on in the middle of the line.  Some cmdlets make several
 * requests with waits between them; and the same commands may find other objects once the last one
 * has begun: those of a node leave it, and what is removed is none of them. */
static bool happens_as_a_whole(const struct words *words) {
  size_t commands = 0;
  const struct word *last = &words->word[0];
  for (size_t i = 0; i + 1 < words->count; i++)
    if (!words->word[i].quoted && strcmp(words->word[i].text, "|") == 0) {
      last = is_object_cmdlet(&words->word[i + 1]) ? last : &words->word[i + 1];
      commands++;
    }
  size_t row = find(last->text);
  bool changes =
      row < TABLE_COUNT && table[row].reach != REACH_READS && table[row].reach != REACH_SHOWN;
  char verb[8];
  snprintf(verb, sizeof verb, "%s", last->text);
  return object_name_is(last->text, "Set-ClusterQuorum") ||
         object_name_is(last->text, "Add-ClusterSharedVolume") ||
         (changes && (commands > 1 || (commands == 1 && (object_name_is(verb, "Remove-") ||
                                                         piped_keys_find(words->word[0].text,
                                                                         last->text) != NULL))));
}

static bool are_whole(struct scenario *scenario, const struct word *pipe) {
  return !scenario->pipeline.objects->selected ||
         scenario_bad(scenario, pipe->column, "selected properties cannot be piped into %s",
                      pipe[1].text);
}

/* Runs the command after words->word[pipe] for each object that was collected. */
static bool run_with_keys(struct scenario *scenario, const struct catalog_class *of,
                          const struct words *words, size_t pipe) {
  const struct object_list *list = scenario->pipeline.objects;
  struct words command;
  size_t end = segment(words, pipe + 1, &command), typed = command.count;
  if (end < words->count) {
    scenario_note_gap(scenario, "feature", "piping the result of %s", command.word[0].text);
    return scenario_bad(scenario, words->word[end].column,
                        "piping the result of %s is not modelled yet", command.word[0].text);
  }
  scenario->pipeline.collects = scenario->pipeline.fed = scenario->pipeline.open = false;
  bool ok = are_whole(scenario, &words->word[pipe]);
  for (size_t i = 0; ok && i < list->count; i++) {
    command.count = typed;
    ok = piped_keys_add(scenario, of, &list->objects[i], &command) && dispatch(scenario, &command);
  }
  return ok;
}

/* What Where-Object and the like have left goes to a cmdlet that takes objects by their names. */
static bool hand_on_objects(struct scenario *scenario, const struct catalog_class *giver,
                            const struct word *pipe) {
  struct object_list *list = scenario->pipeline.objects;
  if (!are_whole(scenario, pipe))
    return false;
  const char *key = catalog_class_has_keys(giver) ? giver->keys[0].property : "Name";
  for (size_t i = 0; i < list->count; i++) {
    const struct object_property *name = listed_object_find(&list->objects[i], key);
    if (name != NULL && !cmdlet_hand_on(scenario, giver->piped, name->text))
      return false;
  }
  scenario->output.failed = scenario->output.failed || list->failed;
  object_list_free(list);
  return true;
}

static bool makes_objects(struct scenario *scenario, const struct word *source,
                          const struct word *pipe) {
  size_t row = find(source->text);
  if (is_expression(source))
    return powershells(scenario, pipe + 1);
  return row == TABLE_COUNT || table[row].word.cmdlet ||
         scenario_bad(scenario, pipe->column, "%s prints text, not objects", source->text);
}

static bool run_object_cmdlet(struct scenario *scenario, struct words *part) {
  for (size_t i = 1; i < part->count; i++)
    if (!part->word[i].quoted && part->word[i].text[0] == '{')
      return scenario_bad(scenario, part->word[i].column,
                          "a script block needs PowerShell; here, write Where-Object State -eq "
                          "Online");
  part->word[0].text = object_cmdlet_name(part->word[0].text);
  if (!dispatch(scenario, part))
    return false;
  if (!scenario->pipeline.continues)
    object_cmdlets_print(scenario);
  return true;
}

static bool run_commands(struct scenario *scenario, const struct words *words, size_t line_length) {
  struct pipeline *pipeline = &scenario->pipeline;
  const struct word *source = &words->word[0]; /* the command that made the objects */
  struct words part;
  for (size_t at = 0;;) {
    size_t end = segment(words, at, &part);
    if (part.count == 0)
      return scenario_bad(scenario, end < words->count ? words->word[end].column : line_length + 1,
                          "expected a command before and after |");
    const struct word *pipe = end + 1 < words->count ? &words->word[end] : NULL;
    const struct catalog_class *giver = NULL;
    bool filters = is_object_cmdlet(&part.word[0]);
    bool is_filtered = pipe != NULL && is_object_cmdlet(pipe + 1);
    source = filters ? source : &words->word[at];
    const struct catalog_class *keyed =
        pipe != NULL ? piped_keys_find(source->text, pipe[1].text) : NULL;
    pipeline->continues = end < words->count;
    pipeline->open = pipeline->continues && !is_filtered && keyed == NULL;
    pipeline->collects = (is_filtered || keyed != NULL) && !filters;
    pipeline->fed = at > 0;
    pipeline->now = 1 - pipeline->now;
    name_list_free(&scenario_handed_on(scenario)->list);
    if (is_filtered && !makes_objects(scenario, source, pipe))
      return false;
    if (pipe != NULL && !is_filtered && keyed == NULL &&
        (giver = giver_for(scenario, source, pipe)) == NULL)
      return false;
    if (at > 0 && !filters && scenario_given(scenario)->list.count == 0)
      return true; /* there is nothing to do it with */
    if (!(filters ? run_object_cmdlet(scenario, &part) : dispatch(scenario, &part)))
      return false;
    if (keyed != NULL)
      return run_with_keys(scenario, keyed, words, end);
    if (filters && giver != NULL && !hand_on_objects(scenario, giver, pipe))
      return false;
    if (end == words->count)
      return true;
    at = end + 1;
  }
}

/* A line that is not empty can still have no word: ";", or a blank from a web page. */
static bool split_command(struct scenario *scenario, const char *line, struct words *words) {
  size_t column = 1;
  const char *problem = words_split(line, words, &column);
  if (words_is_limit(problem))
    scenario_note_gap(scenario, "feature", "a command of more than 64 words or 2048 characters");
  if (problem != NULL)
    return scenario_bad(scenario, column, "%s", problem);
  return words->count > 0 || scenario_bad(scenario, 1, "expected a command");
}

/* As in PowerShell, errors and warnings are not a part of the result.  The simulator's own commands
 * print nothing else if they fail. */
static bool run_and_drop_result(struct scenario *scenario, const struct words *words,
                                size_t line_length) {
  struct text errors = {.bytes = NULL};
  scenario->errors = &errors;
  bool ok = run_commands(scenario, words, line_length);
  scenario->errors = NULL;
  if (errors.used > 0 ||
      !(scenario->failed || scenario->refused || scenario->error_status != WIN32_SUCCESS)) {
    text_clear(&scenario->output);
    text_add(&scenario->output, text_get(&errors));
  }
  scenario->output.failed = scenario->output.failed || errors.failed;
  text_free(&errors);
  if (scenario->answer != NULL) {
    text_clear(&scenario->answer->values);
    text_clear(&scenario->answer->types);
    text_clear(&scenario->answer->objects);
  }
  return ok;
}

static bool run_pipeline(struct scenario *scenario, const char *line) {
  struct object_list objects = {0};
  struct words words;
  if (!split_command(scenario, line, &words))
    return false;
  scenario_keep_together(scenario, scenario->interrupts || happens_as_a_whole(&words));
  scenario->pipeline.objects = &objects;
  bool ok =
      (words.drops_result ? run_and_drop_result : run_commands)(scenario, &words, strlen(line));
  scenario->output.failed = scenario->output.failed || objects.failed || objects.shown.items.failed;
  scenario->pipeline.objects = NULL;
  scenario->pipeline.collects = false;
  object_list_free(&objects);
  return ok;
}

/* A valid prefix is removed before the line is split, so only a wrong one arrives here. */
bool command_interrupt(struct scenario *scenario, const struct words *words) {
  return scenario_bad(scenario, words->word[0].column,
                      "expected interrupt after DURATION COMMAND, once, at the start of the line");
}

static bool run_line(struct scenario *scenario, const char *line) {
  uint64_t after = 0;
  const char *command = interrupted_line_parse(line, &after);
  scenario->interrupts = command != line;
  scenario->interrupted = false;
  scenario->interrupt_at = after + (scenario->world == NULL ? 0 : world_now(scenario->world));
  bool ok = run_pipeline(scenario, command);
  if (scenario->error[0] != '\0' && scenario->error_column > 0) {
    scenario->error_column += (size_t)(command - line);
    mistaken_word_suggest(scenario, line);
  }
  if (!scenario->interrupted)
    return ok;
  scenario->stopped = false;
  return scenario->error[0] == '\0';
}

bool scenario_execute(struct scenario *scenario, const char *line) {
  scenario->error[0] = '\0';
  resource_hint[0] = resource_hint_missing[0] = '\0';
  text_clear(&scenario->note);
  scenario->refused = scenario->failed = scenario->stopped = false;
  scenario->is_unproved = scenario->has_looked_ahead = false;
  scenario->error_status = WIN32_SUCCESS;
  scenario->pipeline.cluster[0] = 0;
  scenario->result = (struct result_type){.count = 0};
  if (scenario->world != NULL)
    world_history_begin_line(scenario->world);
  bool ok = gap_command_run(line, &scenario->gaps, &scenario->output, scenario->answer) ||
            run_line(scenario, line);
  scenario_note_differences(scenario);
  if (scenario->world != NULL) {
    world_history_end_line(scenario->world);
    world_look_from(scenario->world, CLUSTER_NONE);
  }
  if (!scenario->stopped)
    scenario_keep_together(scenario, false);
  unread_print(scenario, "not read: ", &scenario->output);
  text_trim_lines(&scenario->output); /* blanks at their ends are nobody's meaning */
  return ok;
}

/* --- on a cluster that is not simulated here --- */

static bool code_changes(const char *text) {
  uint64_t number = 0;
  const struct control_code *code = control_code_by_name(text);
  if (code != NULL)
    number = code->value;
  else if (!quantity_parse(text, QUANTITY_COUNT, &number))
    return false; /* no code: a mistake that is found when it is run */
  return !control_code_is_read_only((uint32_t)number);
}

/* An = anywhere behind ").", with blanks around it or not; one before that is part of a name. */
static bool assigns(const struct words *words) {
  const char *behind = NULL;
  for (size_t i = 0; i < words->count; i++) {
    if (behind != NULL || words->word[i].member > 0)
      behind = words->word[i].text + (behind != NULL ? 0 : words->word[i].member);
    if (behind != NULL && strchr(behind, '=') != NULL)
      return true;
  }
  return false;
}

/* On a real cluster, `check` and `await` judge only the present value of one named object. */
static bool is_judged_through_clusapi(const struct words *words) {
  return !words_is(words, 1, "quiet") && !words_is(words, 1, "settled") &&
         !words_is(words, 1, "repaired") && !is_course_check(words) && !is_fault_check(words) &&
         !property_reading_needs_world(words) &&
         (words->count < 3 || !name_pattern_is(words->word[2].text));
}

static enum command_reach reach_of(const struct words *words) {
  const struct word *first = &words->word[0];
  if (is_vm_expression(first))
    return table[find("Get-VM")].reach;
  if (is_expression(first))
    return assigns(words) ? REACH_CHANGES : REACH_READS;
  size_t row = find(first->text);
  if (table[row].handler == command_check || table[row].handler == command_await)
    return is_judged_through_clusapi(words) ? REACH_READS : REACH_WORLD;
  bool reads = table[row].handler == command_control && words->count >= 3 &&
               !code_changes(words->word[2].text);
  return reads ? REACH_READS : table[row].reach;
}

bool scenario_always_needs_world(const char *name) {
  size_t row = find(name);
  return row < TABLE_COUNT && table[row].reach == REACH_WORLD;
}

bool scenario_reach(struct scenario *scenario, const char *line, enum command_reach *reach) {
  struct words words, part;
  const char *command = scenario_line_command(line);
  *reach = command != line ? REACH_WORLD : REACH_SETTING;
  if (!split_command(scenario, command, &words))
    return false;
  if (gap_command_of(line) != GAP_COMMAND_NONE) {
    *reach = REACH_SHOWN;
    return true;
  }
  for (size_t at = 0; at < words.count;) {
    size_t end = segment(&words, at, &part);
    if (part.count > 0 && find(part.word[0].text) == TABLE_COUNT && !is_expression(&part.word[0]))
      return no_command(scenario, &part.word[0]);
    enum command_reach its = part.count == 0 ? REACH_SETTING : reach_of(&part);
    /* A real cluster leaves out what is only shown, but it must not leave out a change. */
    if (*reach == REACH_SHOWN && part.count > 0 && (its == REACH_SETTING || its == REACH_CHANGES))
      its = REACH_WORLD;
    *reach = its > *reach ? its : *reach;
    at = end + 1;
  }
  return true;
}

/* Whether the line is this cmdlet, with a parameter whose name begins so. */
static bool is_cmdlet_with(const struct words *words, const char *cmdlet, const char *prefix) {
  for (size_t i = 1; is_cmdlet(&words->word[0], cmdlet) && i < words->count; i++) {
    char begin[sizeof "-WaitFor"];
    assert(strlen(prefix) < sizeof begin);
    snprintf(begin, sizeof begin, "%.*s", (int)strlen(prefix), words->word[i].text);
    if (object_name_is(begin, prefix))
      return true;
  }
  return false;
}

static enum line_effect effect_of(const struct words *words) {
  const struct word *first = &words->word[0];
  char verb[5];
  if (find(first->text) == TABLE_COUNT && !is_expression(first))
    return LINE_READS; /* the line stops here with an error */
  if (words_is(words, 0, "await") || is_cmdlet_with(words, "Get-CauRun", "-WaitFor"))
    return LINE_AWAITS;
  if (is_cmdlet_with(words, "Get-WindowsUpdate", "-In") ||
      is_cmdlet_with(words, "Get-WUList", "-In") || is_cmdlet(first, "Get-WUInstall") ||
      is_cmdlet_with(words, "Get-WURebootStatus", "-A"))
    return LINE_CHANGES; /* -Install and -AutoReboot, however they are abbreviated */
  if (words_is(words, 0, "advance") || is_cmdlet(first, "Start-Sleep"))
    return LINE_SLEEPS;
  if (words_is(words, 0, "properties") || caution_kind_of(words) != CAUTION_NONE)
    return LINE_CHANGES; /* only a real cluster skips them */
  if (words_is(words, 0, "check"))
    return LINE_READS;
  enum command_reach reach = reach_of(words);
  snprintf(verb, sizeof verb, "%s", first->text);
  bool reads = reach == REACH_READS || reach == REACH_SHOWN || reach == REACH_SILENT;
  return reads || object_name_is(verb, "Get-") || is_vm_expression(first) ? LINE_READS
                                                                          : LINE_CHANGES;
}

enum line_effect scenario_line_effect(const char *line) {
  struct words words, part;
  size_t column = 1;
  enum line_effect effect = LINE_READS;
  if (words_split(scenario_line_command(line), &words, &column) != NULL)
    return effect;
  for (size_t at = 0; at < words.count; at++) {
    at = segment(&words, at, &part);
    enum line_effect its = part.count == 0 ? LINE_READS : effect_of(&part);
    effect = its > effect ? its : effect;
  }
  return effect;
}
