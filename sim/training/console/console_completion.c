/* The text is unfinished, so the parser cannot read it.  A scan finds the command in which it ends,
 * and follows the type of what variables, parentheses and pipelines yield. */
#include "sim/training/console/console_completion.h"
#include "model/state/object_name.h"
#include "sim/scenario/cmdlets/parameter_table.h"
#include "sim/scenario/commands/scenario_command.h"
#include "sim/training/console/command_list.h"
#include "sim/training/console/console.h"
#include "sim/training/console/console_help.h"
#include "sim/training/console/module_catalog.h"
#include "sim/training/console/result_objects.h"
#include <stdio.h>
#include <string.h>

#define NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"

/* What is known about a value: the value itself, its type, or the cmdlet that returns it. */
struct subject {
  struct ps_value value;
  const char *type, *cmdlet;
};

/* The text up to a bracket that is still open, or a string in double quotes. */
struct frame {
  char opener;
  const char *command;          /* where the present element of the pipeline begins */
  struct subject input, output; /* of that element */
  struct subject current;       /* $_ */
};

struct scan {
  struct console *console;
  struct completion *completion;
  struct frame frames[PS_NESTING_MAX];
  size_t depth;
  const char *word; /* what the candidates replace */
  /* The text ends in a variable's name, in a member's name, or elsewhere. */
  enum { IN_COMMAND, IN_VARIABLE, IN_MEMBER } place;
  struct subject owner;    /* of the member */
  struct subject compared; /* the last value that was scanned */
};

static void copy_word(char word[LISTED_WORD_SIZE], const char *from, size_t length) {
  (void)snprintf(word, LISTED_WORD_SIZE, "%.*s",
                 (int)(length < LISTED_WORD_SIZE ? length : LISTED_WORD_SIZE - 1), from);
}

static void offer_completion(struct scan *scan, const char *prefix, const char *name) {
  char candidate[2 * LISTED_WORD_SIZE];
  (void)snprintf(candidate, sizeof candidate, "%s%s", prefix, name);
  completion_offer(scan->completion, scan->word, candidate);
}

/* --- subjects --- */

static struct subject completed_subject_of(struct ps_value value) {
  return (struct subject){.value = value, .type = ps_describe(ps_item(value, 0)).type_name};
}

static struct module_class class_of(const struct subject *subject) {
  char name[2 * LISTED_WORD_SIZE];
  const char *type = subject->type != NULL ? subject->type : "";
  (void)snprintf(name, sizeof name, "%.*s", (int)strcspn(type, "["), type);
  return module_class_find(name);
}

/* The modules' tables lack the classes of some cmdlets.  One of their objects stands in. */
static struct ps_value sample_of(const struct scan *scan, const struct subject *subject) {
  const char *cmdlet = subject->cmdlet;
  if (cmdlet == NULL || class_of(subject).count > 0 || strncmp(cmdlet, "Get-", 4) != 0 ||
      strcmp(cmdlet, "Get-ClusterLog") == 0 || scenario_line_effect(cmdlet) != LINE_READS)
    return ps_item(subject->value, 0);
  return ps_item(result_objects_read(scan->console, cmdlet), 0);
}

static struct subject member_of(const struct scan *scan, const struct subject *owner,
                                const char *name) {
  struct ps_value value = ps_null();
  (void)ps_get(sample_of(scan, owner), name, &value);
  struct subject member = completed_subject_of(value);
  const struct module_property *property = module_property_find(class_of(owner), name);
  if (property != NULL)
    member.type = property->type;
  return member;
}

static void offer_properties(struct scan *scan, const struct subject *subject) {
  struct module_class of = class_of(subject);
  struct ps_value sample = sample_of(scan, subject);
  for (size_t i = 0; i < of.count; i++)
    if (strcmp(of.properties[i].known, "no") != 0)
      offer_completion(scan, "", of.properties[i].name);
  for (size_t i = 0; ps_entry_at(sample, i) != NULL; i++)
    if (!ps_entry_at(sample, i)->is_column && ps_entry_at(sample, i)->key.type == PS_STRING)
      offer_completion(scan, "", ps_chars(ps_entry_at(sample, i)->key));
}

static void offer_values(struct scan *scan, const struct subject *subject) {
  char name[LISTED_WORD_SIZE];
  const struct ps_enumeration *enumeration =
      subject->value.type == PS_ENUM ? subject->value.enumeration
      : subject->type != NULL        ? module_enumeration_find(subject->type)
                                     : NULL;
  for (const char *at = enumeration != NULL ? enumeration->names : ""; *at != '\0';) {
    copy_word(name, at, strcspn(at, "=,"));
    offer_completion(scan, "", name);
    at += strcspn(at, ",");
    at += *at == ',';
  }
}

/* --- scanning --- */

static struct frame *top(struct scan *scan) {
  return &scan->frames[scan->depth];
}

/* Finds the cmdlet that an element of a pipeline begins with. */
static bool command_at(const char *at, struct listed_command *command) {
  char name[LISTED_WORD_SIZE];
  copy_word(name, at, strcspn(at, " \t\n{}()|;"));
  return command_list_find(name, command);
}

/* The language's own cmdlets mostly pass on the objects that they get. */
static struct subject completed_output_of(const struct frame *frame) {
  struct listed_command command;
  if (!command_at(frame->command + strspn(frame->command, " \t\n"), &command))
    return frame->output;
  if (command.usage == NULL)
    return frame->input;
  const struct module_cmdlet *real = module_cmdlet_find(command.name);
  return (struct subject){.type = real != NULL ? real->output : NULL, .cmdlet = command.name};
}

static void begin_command(struct scan *scan, const char *at, struct subject input) {
  top(scan)->command = at;
  top(scan)->input = input;
  top(scan)->output = (struct subject){0};
}

static void open_frame(struct scan *scan, const char *at) {
  if (scan->depth + 1 == PS_NESTING_MAX)
    return;
  const struct frame *outer = top(scan);
  bool has_input = outer->input.type != NULL || outer->input.cmdlet != NULL ||
                   outer->input.value.type != PS_NULL;
  scan->frames[++scan->depth] =
      (struct frame){.opener = *at,
                     .command = at + 1,
                     .current = *at == '{' && has_input ? outer->input : outer->current};
}

/* Follows ".Name" and "[0]" after a value.  Returns where they end. */
static const char *scan_members(struct scan *scan, const char *at, struct subject subject) {
  char name[LISTED_WORD_SIZE];
  for (;;) {
    size_t length = *at == '\0' ? 0 : strspn(at + 1, *at == '.' ? NAME_CHARACTERS : "-0123456789");
    if (*at == '[' && at[1 + length] == ']') {
      at += length + 2;
      continue;
    }
    if (*at != '.')
      break;
    if (at[1 + length] == '\0') {
      scan->place = IN_MEMBER;
      scan->owner = subject;
      scan->word = at + 1;
      return at + 1 + length;
    }
    copy_word(name, at + 1, length);
    subject = member_of(scan, &subject, name);
    at += 1 + length;
  }
  scan->compared = top(scan)->output = subject;
  return at;
}

static const char *scan_variable(struct scan *scan, const char *at) {
  char name[LISTED_WORD_SIZE];
  struct ps_value value = ps_null();
  size_t length = strspn(at + 1, NAME_CHARACTERS);
  if (at[1 + length] == '\0') {
    scan->place = IN_VARIABLE;
    scan->word = at;
    return at + 1 + length;
  }
  copy_word(name, at + 1, length);
  (void)ps_get(ps_variables(console_language(scan->console)), name, &value);
  bool is_current = strcmp(name, "_") == 0 || object_name_is(name, "PSItem");
  return scan_members(scan, at + 1 + length,
                      is_current ? top(scan)->current : completed_subject_of(value));
}

static const char *close_frame(struct scan *scan, const char *at) {
  struct subject result = completed_output_of(top(scan));
  scan->depth -= scan->depth > 0;
  return *at == ')' && top(scan)->opener != '"' ? scan_members(scan, at + 1, result) : at + 1;
}

/* Scans one character or token, and returns where it ends. */
static const char *scan_token(struct scan *scan, const char *at) {
  bool in_string = top(scan)->opener == '"';
  if (*at == '`')
    return at + 1 + (at[1] != '\0');
  if (*at == '$' && at[1] != '(')
    return scan_variable(scan, at);
  if (*at == '$') {
    open_frame(scan, at + 1);
    return at + 2;
  }
  if (in_string)
    return *at == '"' ? close_frame(scan, at) : at + 1;
  if (*at == '\'')
    return strchr(at + 1, '\'') != NULL ? strchr(at + 1, '\'') + 1 : at + strlen(at);
  if (*at == ')' || *at == '}')
    return close_frame(scan, at);
  if (*at == '(' || *at == '{' || *at == '"')
    open_frame(scan, at);
  const char *command = top(scan)->command + strspn(top(scan)->command, " \t\n");
  if (*at == '|')
    begin_command(scan, at + 1, completed_output_of(top(scan)));
  else if (*at == ';' || (*at == '\n' && command < at) || (*at == '=' && *command == '$'))
    begin_command(scan, at + 1, (struct subject){0});
  else if (*command == '$' && strncmp(at, " in ", 4) == 0)
    begin_command(scan, at + 3, (struct subject){0});
  return at + 1;
}

/* --- candidates --- */

static void offer_variables(struct scan *scan) {
  static const char *const automatic[] = {"_", "false", "null", "true"};
  struct ps_value variables = ps_variables(console_language(scan->console));
  for (size_t i = 0; i < sizeof automatic / sizeof automatic[0]; i++)
    offer_completion(scan, "$", automatic[i]);
  for (size_t i = 0; ps_entry_at(variables, i) != NULL; i++)
    offer_completion(scan, "$", ps_chars(ps_entry_at(variables, i)->key));
}

/* Copies the word before `*end`, and moves `*end` to its beginning. */
static void take_word_before(const char *begin, const char **end, char word[LISTED_WORD_SIZE]) {
  const char *stop = *end;
  while (stop > begin && strchr(" \t\n`", stop[-1]) != NULL)
    stop--;
  for (*end = stop; *end > begin && strchr(" \t\n", (*end)[-1]) == NULL;)
    (*end)--;
  copy_word(word, *end, (size_t)(stop - *end));
}

/* A usage lists the values of a parameter as in "-MigrationType Live|Quick". */
static void offer_choices(struct scan *scan, const struct listed_command *command,
                          const char *typed) {
  char key[LISTED_WORD_SIZE + 2], choice[LISTED_WORD_SIZE];
  const char *parameter = scenario_parameter_meant(command->name, typed);
  (void)snprintf(key, sizeof key, "-%s ", parameter != NULL ? parameter : "");
  const char *at = strstr(command->usage, key);
  if (at == NULL)
    return;
  at += strlen(key);
  const char *end = at + strcspn(at, " ]");
  if (memchr(at, '|', (size_t)(end - at)) == NULL)
    return;
  for (; at < end; at += strcspn(at, "| ]") + 1) {
    copy_word(choice, at, strcspn(at, "| ]"));
    if (strpbrk(choice, "abcdefghijklmnopqrstuvwxyz") != NULL) /* NAME stands for any name */
      offer_completion(scan, "", choice);
  }
}

static bool is_comparison(const char *word) {
  return object_name_is(word, "-eq") || object_name_is(word, "-ne");
}

static void offer_for_builtin(struct scan *scan, const struct listed_command *command,
                              const char *previous, const char *property) {
  char parameter[LISTED_WORD_SIZE];
  const struct subject *input = &top(scan)->input;
  if (scan->word[0] == '-') {
    for (const char *at = command->parameters; command_list_word(&at, parameter);) {
      parameter[strcspn(parameter, "=")] = '\0';
      offer_completion(scan, "-", parameter);
    }
  } else if (is_comparison(previous)) {
    struct subject compared = member_of(scan, input, property);
    offer_values(scan, &compared);
  } else if (strstr(command->parameters, "Property=") != NULL ||
             strcmp(command->name, "ForEach-Object") == 0) {
    offer_properties(scan, input);
  }
}

static void offer_parameters(struct scan *scan, const char *cmdlet) {
  for (size_t i = 0; i < scenario_parameter_count(); i++) {
    struct scenario_parameter parameter = scenario_parameter_at(i);
    if (strcmp(parameter.cmdlet, cmdlet) == 0 && command_list_takes(&parameter))
      offer_completion(scan, "-", parameter.name);
  }
}

static void offer_cmdlets(struct scan *scan) {
  struct listed_command command;
  for (size_t position = 0; command_list_next(&position, &command);)
    offer_completion(scan, "", command.name);
}

static void complete_command(struct scan *scan, const char *text, console_name_finder *find_names,
                             void *context) {
  char previous[LISTED_WORD_SIZE], property[LISTED_WORD_SIZE];
  struct listed_command command;
  struct completion *completion = scan->completion;
  scan->depth -= top(scan)->opener == '"';
  const char *begin = top(scan)->command + strspn(top(scan)->command, " \t\n");
  for (scan->word = begin + strlen(begin);
       scan->word > begin && strchr(" \t\n,'\"", scan->word[-1]) == NULL;)
    scan->word--;
  const char *before = scan->word - (scan->word > begin && strchr("'\"", scan->word[-1]) != NULL);
  take_word_before(begin, &before, previous);
  take_word_before(begin, &before, property);
  bool is_known = scan->word > begin && command_at(begin, &command);
  bool names_cmdlet =
      scan->word == begin || (is_known && scan->word[0] != '-' && console_help_has(command.name));
  if (is_known && command.usage == NULL && !names_cmdlet)
    offer_for_builtin(scan, &command, previous, property);
  else if (is_known && command.usage != NULL && previous[0] == '-')
    offer_choices(scan, &command, previous + 1);
  else if (!is_known && is_comparison(previous))
    offer_values(scan, &scan->compared);
  if (completion->count > 0)
    return;
  const char *line = names_cmdlet ? scan->word : begin;
  find_names(context, line, completion);
  if (names_cmdlet)
    offer_cmdlets(scan);
  else if (is_known && command.usage != NULL && scan->word[0] == '-')
    offer_parameters(scan, command.name);
  else
    scan->word = completion->from <= strlen(line) ? line + completion->from : text + strlen(text);
}

void console_complete(struct console *console, const char *text, console_name_finder *find_names,
                      void *context, struct completion *completion) {
  struct scan scan = {.console = console, .completion = completion, .frames = {{.command = text}}};
  completion->count = completion->common = 0;
  for (const char *at = text; *at != '\0';)
    at = scan_token(&scan, at);
  if (scan.place == IN_VARIABLE)
    offer_variables(&scan);
  else if (scan.place == IN_MEMBER)
    offer_properties(&scan, &scan.owner);
  else
    complete_command(&scan, text, find_names, context);
  if (scan.place == IN_MEMBER && scan.owner.value.type == PS_ARRAY)
    offer_completion(&scan, "", "Count");
  completion->from = (size_t)(scan.word - text);
  completion_sort(completion);
}
