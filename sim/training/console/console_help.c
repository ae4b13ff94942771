#include "sim/training/console/console_help.h"
#include "model/state/object_name.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/cmdlets/parameter_table.h"
#include "sim/scenario/command_help.h"
#include "sim/scenario/commands/command_table.h"
#include "sim/scenario/help_topics.h"
#include "sim/scenario/language/words.h"
#include "sim/text/help_text.h"
#include "sim/training/console/command_list.h"
#include "sim/training/console/module_catalog.h"
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { INDENT = 4, PARAMETERS_MAX = 5 };

/* The parameters in the order of command_list.c. */
enum { HELP_NAME, HELP_EXAMPLES, HELP_DETAILED, HELP_FULL, HELP_PARAMETER };
enum { COMMAND_NAME, COMMAND_MODULE, COMMAND_VERB, COMMAND_NOUN, COMMAND_SYNTAX };

static const struct {
  const char *cmdlet, *line;
} examples[] = {
#define EXAMPLE(cmdlet, line) {cmdlet, line},
#include "sim/training/console/help_examples.def"
#undef EXAMPLE
};

static const char overview[] =
    "The console takes everyday PowerShell: cmdlets and pipelines, variables,\n"
    "expressions, script blocks, foreach, if and while. It refuses the rest by name.\n\n"
    "    Get-Help NAME [-Examples] [-Full]   explains a cmdlet; so does NAME -?\n"
    "    Get-Command *PART*                  lists the cmdlets whose names match\n"
    "    ... | Get-Member                    lists the properties of objects\n"
    "    help                                also lists the commands of the simulator\n";

static bool fail_help(struct ps_session *session, enum ps_reach reach, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

static bool fail_help(struct ps_session *session, enum ps_reach reach, const char *format, ...) {
  char message[PS_MESSAGE_SIZE];
  va_list arguments;
  va_start(arguments, format);
  (void)vsnprintf(message, sizeof message, format, arguments);
  va_end(arguments);
  ps_fail(session, reach, message);
  return false;
}

/* --- arguments --- */

/* Returns the position of the only parameter that begins with `typed`, or PARAMETERS_MAX. */
static size_t find_parameter(const char *parameters, const char *typed, bool *takes_value) {
  char word[LISTED_WORD_SIZE], pattern[LISTED_WORD_SIZE];
  size_t found = PARAMETERS_MAX, matches = 0;
  (void)snprintf(pattern, sizeof pattern, "%.60s*", typed);
  for (size_t i = 0; command_list_word(&parameters, word); i++)
    if (name_pattern_matches(pattern, word)) {
      found = i;
      matches++;
      *takes_value = strchr(word, '=') != NULL;
    }
  return matches == 1 ? found : PARAMETERS_MAX;
}

/* A parameter that is not given stays $null.  The first one needs no name. */
static bool bind_arguments(struct ps_session *session, const struct ps_request *request,
                           const char *parameters, struct ps_value values[PARAMETERS_MAX]) {
  for (size_t i = 0; i < request->argument_count; i++) {
    const struct ps_argument *argument = &request->arguments[i];
    const char *name = argument->name;
    bool takes_value = true;
    size_t position = name == NULL ? 0 : find_parameter(parameters, name, &takes_value);
    if (position == PARAMETERS_MAX)
      return fail_help(session, PS_ENDS_TEXT,
                       "-%s is not one parameter that the console knows for %s", name,
                       request->name);
    if (takes_value && !argument->has_value) {
      if (++i == request->argument_count || request->arguments[i].name != NULL)
        return fail_help(session, PS_ENDS_STATEMENT, "-%s needs a value", name);
      argument++;
    }
    if (values[position].type != PS_NULL)
      return fail_help(session, PS_ENDS_STATEMENT, "a parameter is specified twice");
    values[position] = argument->has_value ? argument->value : ps_bool(true);
  }
  return !request->is_piped ||
         fail_help(session, PS_ENDS_TEXT, "the console cannot pipe objects to %s", request->name);
}

/* Without patterns, every name matches. */
static bool matches_any(struct ps_heap *heap, struct ps_value patterns, const char *name) {
  for (size_t i = 0; i < ps_count(patterns); i++)
    if (name_pattern_matches(ps_chars(ps_to_string(heap, ps_item(patterns, i))), name))
      return true;
  return patterns.type == PS_NULL;
}

/* --- the text about one cmdlet --- */

static void add_section(struct text *text, const char *heading, const char *body) {
  text_format(text, "%s\n%*s", heading, INDENT, "");
  help_text_wrap(text, body, INDENT, INDENT);
  text_add(text, "\n");
}

static void write_syntax(const struct listed_command *command, struct text *syntax) {
  char word[LISTED_WORD_SIZE];
  text_add(syntax, command->usage != NULL ? command->usage : command->name);
  for (const char *at = command->parameters; at != NULL && command_list_word(&at, word);)
    text_format(syntax, " [-%.*s%s]", (int)strcspn(word, "="), word,
                strchr(word, '=') != NULL ? " VALUE" : "");
}

static void add_examples(struct text *text, const struct listed_command *command) {
  text_add(text, "EXAMPLES\n");
  size_t before = text->used;
  if (command->example != NULL)
    text_format(text, "    %s\n", command->example);
  for (size_t i = 0; i < sizeof examples / sizeof examples[0]; i++)
    if (strcmp(examples[i].cmdlet, command->name) == 0)
      text_format(text, "    %s\n", examples[i].line);
  text_add(text, text->used == before ? "    There is none. See the syntax above.\n\n" : "\n");
}

static void add_parameters(struct text *text, struct ps_heap *heap,
                           const struct listed_command *command, struct ps_value patterns) {
  char word[LISTED_WORD_SIZE];
  text_add(text, "PARAMETERS\n");
  size_t before = text->used;
  for (const char *at = command->parameters; at != NULL && command_list_word(&at, word);) {
    bool takes_value = strchr(word, '=') != NULL;
    word[strcspn(word, "=")] = '\0';
    if (matches_any(heap, patterns, word))
      text_format(text, "    -%s%s\n", word, takes_value ? " VALUE" : "");
  }
  for (size_t i = 0; command->usage != NULL && i < scenario_parameter_count(); i++) {
    struct scenario_parameter parameter = scenario_parameter_at(i);
    if (strcmp(parameter.cmdlet, command->name) == 0 && matches_any(heap, patterns, parameter.name))
      text_format(text, "    -%s%s%s\n", parameter.name, parameter.flag ? "" : " VALUE",
                  command_list_takes(&parameter) ? "" : "   (not modelled yet)");
  }
  text_add(text, text->used == before ? "    There is none.\n\n" : "\n");
}

static void add_remarks(struct text *text, const char *name) {
  struct text missing = {0};
  for (size_t i = 0; i < scenario_parameter_count(); i++) {
    struct scenario_parameter parameter = scenario_parameter_at(i);
    if (strcmp(parameter.cmdlet, name) == 0 && !command_list_takes(&parameter))
      text_format(&missing, "%s -%s", missing.used == 0 ? "Not modelled yet:" : ",",
                  parameter.name);
  }
  text_format(text, "REMARKS\n%*s", missing.used > 0 ? INDENT : 0, "");
  if (missing.used > 0)
    help_text_wrap(text, text_get(&missing), INDENT, INDENT);
  text_format(text, "    For more, type: Get-Help %s -Examples, or -Full\n", name);
  text->failed = text->failed || missing.failed;
  text_free(&missing);
}

static void explain_topic(struct text *text, struct ps_heap *heap,
                          const struct listed_command *command,
                          const struct ps_value values[PARAMETERS_MAX]) {
  struct text syntax = {0};
  bool is_full = ps_is_true(values[HELP_FULL]) || ps_is_true(values[HELP_DETAILED]);
  bool wants_examples = ps_is_true(values[HELP_EXAMPLES]);
  if (values[HELP_PARAMETER].type != PS_NULL) {
    add_parameters(text, heap, command, values[HELP_PARAMETER]);
    return;
  }
  write_syntax(command, &syntax);
  add_section(text, "NAME", command->name);
  add_section(text, "SYNTAX", text_get(&syntax));
  if (is_full || !wants_examples)
    add_section(text, "DESCRIPTION", command->help);
  if (command->aliases[0] != '\0' && !wants_examples)
    add_section(text, "ALIASES", command->aliases);
  if (is_full)
    add_parameters(text, heap, command, ps_null());
  if (is_full || wants_examples)
    add_examples(text, command);
  else
    add_remarks(text, command->name);
  text->failed = text->failed || syntax.failed;
  text_free(&syntax);
}

/* One string for each line, so that Select-String can search them.  Frees the text. */
static void output_lines(struct ps_session *session, struct text *text) {
  if (text->failed)
    (void)fail_help(session, PS_ENDS_TEXT, "out of memory");
  for (size_t at = 0; !text->failed && at < text->used;) {
    char *line = text->bytes + at;
    size_t length = strcspn(line, "\n");
    line[length] = '\0';
    ps_output(session, ps_string(ps_session_heap(session), line));
    at += length + 1;
  }
  text_free(text);
}

/* --- lists of cmdlets --- */

static int by_name(const void *a, const void *b) {
  return strcmp(((const struct listed_command *)a)->name, ((const struct listed_command *)b)->name);
}

static bool is_selected(struct ps_heap *heap, const struct listed_command *command,
                        const struct ps_value filters[PARAMETERS_MAX]) {
  char verb[LISTED_WORD_SIZE], alias[LISTED_WORD_SIZE];
  const char *name = command->name, *dash = name + strcspn(name, "-");
  bool is_named = matches_any(heap, filters[COMMAND_NAME], name);
  for (const char *at = command->aliases; !is_named && command_list_word(&at, alias);)
    for (size_t i = 0; i < ps_count(filters[COMMAND_NAME]); i++)
      is_named = is_named || object_name_is(alias, ps_chars(ps_item(filters[COMMAND_NAME], i)));
  (void)snprintf(verb, sizeof verb, "%.*s", (int)(dash - name), name);
  return is_named && matches_any(heap, filters[COMMAND_MODULE], command_list_module(name)) &&
         matches_any(heap, filters[COMMAND_VERB], verb) &&
         matches_any(heap, filters[COMMAND_NOUN], dash + (*dash != '\0'));
}

/* Returns the cmdlets in the order of their names, or NULL after an error.  The caller frees them.
 */
static struct listed_command *select_commands(struct ps_session *session,
                                              const struct ps_value filters[PARAMETERS_MAX],
                                              size_t *count) {
  struct listed_command command;
  size_t position = 0;
  while (command_list_next(&position, &command))
    continue;
  struct listed_command *selected = calloc(position + 1, sizeof *selected);
  *count = 0;
  if (selected == NULL) {
    (void)fail_help(session, PS_ENDS_TEXT, "out of memory");
    return NULL;
  }
  for (position = 0; command_list_next(&position, &command);)
    if (is_selected(ps_session_heap(session), &command, filters))
      selected[(*count)++] = command;
  qsort(selected, *count, sizeof *selected, by_name);
  return selected;
}

static void output_command(struct ps_session *session, const struct listed_command *command,
                           const char *type_name, const char *view) {
  struct ps_heap *heap = ps_session_heap(session);
  char synopsis[PS_MESSAGE_SIZE];
  const char *name = command->name, *module = command_list_module(name);
  (void)snprintf(synopsis, sizeof synopsis, "%.*s", help_text_summary(command->help),
                 command->help);
  struct ps_value object =
      ps_object(heap, &(struct ps_description){
                          .type_name = type_name, .identity = name, .text = name, .view = view});
  ps_put(heap, object, "CommandType", ps_string(heap, "Cmdlet"));
  ps_put(heap, object, "Name", ps_string(heap, name));
  ps_put(heap, object, "Source", ps_string(heap, module));
  ps_put(heap, object, "ModuleName", ps_string(heap, module));
  ps_put(heap, object, "Synopsis", ps_string(heap, synopsis));
  char verb[LISTED_WORD_SIZE];
  size_t length = strcspn(name, "-");
  (void)snprintf(verb, sizeof verb, "%.*s", (int)length, name);
  ps_put(heap, object, "Verb", ps_string(heap, verb));
  ps_put(heap, object, "Noun", ps_string(heap, name + length + (name[length] != '\0')));
  ps_output(session, object);
}

static void fail_unknown(struct ps_session *session, const char *name) {
  const struct module_cmdlet *real = module_cmdlet_find(name);
  if (real != NULL)
    (void)fail_help(session, PS_ENDS_NOTHING,
                    "%s exists in Windows, but the console does not run it", real->name);
  else
    (void)fail_help(session, PS_ENDS_NOTHING, "unknown command '%s'; Get-Command lists the cmdlets",
                    name);
}

/* --- the cmdlets --- */

/* As in PowerShell, a word that is no cmdlet's name finds the names that contain it. */
static void search_help(struct ps_session *session, const char *name, struct text *text,
                        const struct ps_value values[PARAMETERS_MAX]) {
  struct ps_heap *heap = ps_session_heap(session);
  char pattern[PS_MESSAGE_SIZE];
  const char *any = name_pattern_is(name) ? "" : "*";
  size_t count = 0;
  (void)snprintf(pattern, sizeof pattern, "%s%.1000s%s", any, name, any);
  const struct ps_value filters[PARAMETERS_MAX] = {[COMMAND_NAME] = ps_string(heap, pattern)};
  struct listed_command *found = select_commands(session, filters, &count);
  if (found == NULL)
    return;
  if (count == 0)
    fail_unknown(session, name);
  if (count == 1)
    explain_topic(text, heap, found, values);
  for (size_t i = 0; count > 1 && i < count; i++)
    output_command(session, &found[i], "HelpInfoShort", "Name,Synopsis");
  free(found);
}

static void get_help(struct ps_session *session, const struct ps_value values[PARAMETERS_MAX]) {
  struct ps_heap *heap = ps_session_heap(session);
  const char *name = ps_chars(ps_to_string(heap, values[HELP_NAME]));
  struct listed_command command;
  struct text text = {0};
  if (name[0] == '\0')
    text_add(&text, overview);
  else if (command_list_find(name, &command))
    explain_topic(&text, heap, &command, values);
  else if (module_cmdlet_find(name) != NULL)
    fail_unknown(session, name);
  else if (!command_help_explain(&(struct own_commands){0}, name, &text))
    search_help(session, name, &text, values);
  output_lines(session, &text);
}

static void get_command(struct ps_session *session, const struct ps_value values[PARAMETERS_MAX]) {
  struct listed_command command;
  struct text syntax = {0};
  size_t count = 0;
  struct listed_command *found = select_commands(session, values, &count);
  for (size_t i = 0; found != NULL && i < count; i++)
    if (ps_is_true(values[COMMAND_SYNTAX])) {
      write_syntax(&found[i], &syntax);
      text_add(&syntax, "\n");
    } else {
      output_command(session, &found[i], "System.Management.Automation.CmdletInfo",
                     "CommandType,Name,Source");
    }
  free(found);
  output_lines(session, &syntax);
  for (size_t i = 0; i < ps_count(values[COMMAND_NAME]); i++) {
    const char *name =
        ps_chars(ps_to_string(ps_session_heap(session), ps_item(values[COMMAND_NAME], i)));
    if (!name_pattern_is(name) && !command_list_find(name, &command))
      fail_unknown(session, name);
  }
}

bool console_help_takes(const struct words *words, const char *const *own_words) {
  if (words->count < 2)
    return false;
  const char *name = words->word[1].text;
  if (words->count > 2)
    return help_topic_name(name, 0) == NULL || words->word[2].text[0] == '-' || words->count > 3;
  if (strcmp(name, COMMAND_HELP_ALL) == 0)
    return false;
  for (; *own_words != NULL; own_words++)
    if (strcmp(*own_words, name) == 0)
      return false;
  const struct scenario_word *word = scenario_word_find(name);
  return word == NULL || word->cmdlet;
}

bool console_help_has(const char *name) {
  static const char *const names[] = {"Get-Help", "help", "man", "Get-Command", "gcm"};
  for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
    if (object_name_is(names[i], name))
      return true;
  return false;
}

void console_help_run(struct ps_session *session, const struct ps_request *request) {
  struct ps_value values[PARAMETERS_MAX] = {{0}};
  struct listed_command command;
  if (!command_list_find(request->name, &command) ||
      !bind_arguments(session, request, command.parameters, values))
    return;
  if (strcmp(command.name, "Get-Help") == 0)
    get_help(session, values);
  else
    get_command(session, values);
}
