#include "sim/scenario/completion.h"
#include "sim/scenario/argument_completion.h"
#include "sim/scenario/cmdlets/cmdlet.h"
#include "sim/scenario/cmdlets/parameter_lookup.h"
#include "sim/scenario/language/quoting.h"
#include "sim/scenario/scenario.h"
#include "sim/text/characters.h"
#include "sim/text/json_writer.h"
#include "sim/text/text.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The line's last command, behind the last pipe, as far as it matters here. */
struct typed {
  char command[64];   /* "" while the command itself is typed */
  char parameter[64]; /* the -Parameter just before the last word; "" where there is none */
  const char *last;   /* the word that is typed; it may be empty */
  const char *start;  /* where that word begins, or the list whose last item it is */
  bool quoted;        /* it began with a quote, which `last` is without */
};

/* Case does not matter: people type names in lower case. */
static bool begins(const char *text, const char *prefix) {
  return utf8_after_prefix(text, prefix, false) != NULL;
}

static void take(char out[64], const char *from, size_t length) {
  snprintf(out, 64, "%.*s", length < 63 ? (int)length : 63, from);
}

static void look_at(const char *line, struct typed *typed, size_t *from) {
  *typed = (struct typed){.last = line};
  for (const char *p = line; *p != '\0';) {
    p += strspn(p, " \t");
    const char *start = p;
    const char *item = p; /* the last one of a list */
    char open = '\0';     /* the quote that is open */
    for (; *p != '\0' && (open != '\0' || (*p != ' ' && *p != '\t')); p++)
      if (*p == open)
        open = '\0';
      else if (open == '\0' && *p == ',')
        item = p + 1;
      else if (open == '\0' && (*p == '"' || (*p == '\'' && *item == '\'')))
        open = *p;
    if (*p == '\0') { /* nothing behind it: it is being typed */
      typed->quoted = *item == '"' || *item == '\'';
      typed->last = item + typed->quoted;
      typed->start = start;
      *from = (size_t)(item - line);
      return;
    }
    size_t length = (size_t)(p - start);
    if (length == 1 && *start == '|')
      *typed = (struct typed){.last = p};
    else if (typed->command[0] == '\0')
      take(typed->command, start, length);
    else if (*start == '-')
      take(typed->parameter, start + 1, length - 1);
    else if (p[-1] != ',')
      typed->parameter[0] = '\0';
  }
  *from = strlen(line);
  typed->last = typed->start = line + *from;
}

static void add_text(struct completion *completion, const char *text) {
  if (completion->count == 0) {
    completion->common = strlen(text);
  } else {
    size_t k = 0;
    while (k < completion->common && text[k] == completion->candidates[0][k])
      k++;
    k = utf8_character_start(completion->candidates[0], k);
    completion->common = k < completion->common ? k : completion->common;
  }
  if (completion->count < COMPLETIONS_MAX)
    snprintf(completion->candidates[completion->count++], sizeof completion->candidates[0], "%s",
             text);
}

void completion_offer(struct completion *completion, const char *typed, const char *candidate) {
  if (begins(candidate, typed))
    add_text(completion, candidate);
}

/* Adds a word of the language. */
static void add(struct completion *completion, const struct typed *typed, const char *word) {
  if (begins(word, typed->last))
    add_text(completion, typed->quoted ? AS_STRING(word) : word);
}

static void add_name(struct completion *completion, const struct typed *typed, const char *name,
                     enum quoting how) {
  char buffer[QUOTED_SIZE];
  const char *word = quoting_write(name, how, buffer);
  if (typed->quoted && strcmp(word, name) == 0)
    word = quoting_write(name, QUOTE_STRING, buffer);
  /* An earlier completion may have left the beginning of the name with its escapes. */
  if (begins(name, typed->last) || (typed->quoted && begins(word + 1, typed->last)))
    add_text(completion, word);
}

static void add_names(struct completion *completion, const struct typed *typed,
                      const struct cluster *cluster, enum object_kind kind, enum quoting how) {
  for (uint32_t i = 0; cluster != NULL && i < cluster->count[kind]; i++)
    if (!cluster_is_deleted(cluster, kind, i))
      add_name(completion, typed, cluster_name(cluster, kind, i), how);
}

struct argument_receiver {
  struct completion *completion;
  const struct typed *typed;
};

static void add_argument(void *context, const char *text, bool is_name) {
  const struct argument_receiver *receiver = context;
  if (is_name)
    add_name(receiver->completion, receiver->typed, text, QUOTE_NAME);
  else
    add(receiver->completion, receiver->typed, text);
}

/* Returns false unless the command has forms that say what is valid at each place. */
static bool add_arguments(struct completion *completion, const struct typed *typed,
                          const char *line, const struct cluster *cluster) {
  char finished[WORDS_TEXT_MAX];
  struct words words;
  (void)snprintf(finished, sizeof finished, "%.*s", (int)(typed->start - line), line);
  return words_split(finished, &words, &(size_t){0}) == NULL &&
         argument_completion_find(&words, cluster, add_argument,
                                  &(struct argument_receiver){completion, typed});
}

static void add_commands(struct completion *completion, const struct typed *typed,
                         const char *const *more) {
  for (size_t i = 0; i < scenario_word_count(); i++)
    add(completion, typed, scenario_word_at(i).name);
  for (; more != NULL && *more != NULL; more++)
    add(completion, typed, *more);
}

static bool same(const char *a, const char *b) {
  return begins(a, b) && begins(b, a);
}

/* A cmdlet's parameters, or the names the parameter before the word takes. */
static void add_for_cmdlet(struct completion *completion, const struct typed *typed,
                           const struct cluster *cluster) {
  const char *before =
      typed->parameter[0] != '\0' ? typed->parameter : parameter_at_position(typed->command, 0);
  for (size_t i = 0; i < scenario_parameter_count(); i++) {
    struct scenario_parameter parameter = scenario_parameter_at(i);
    char text[80];
    if (!same(parameter.cmdlet, typed->command) || !parameter.modelled)
      continue;
    snprintf(text, sizeof text, "-%s", parameter.name);
    if (typed->last[0] == '-' && !typed->quoted)
      add(completion, typed, text);
    else if (before != NULL && same(parameter.name, before) && parameter.names != OBJECT_KIND_COUNT)
      add_names(completion, typed, cluster, parameter.names,
                cmdlet_takes_patterns(parameter.cmdlet, parameter.name) ? QUOTE_PATTERN
                                                                        : QUOTE_NAME);
  }
}

/* The lower-case words of a command's usage: memory=, excluded, vm ... */
static void add_usage(struct completion *completion, const struct typed *typed, const char *usage) {
  for (const char *p = usage + strcspn(usage, " "); *p != '\0';) {
    size_t length = strspn(p, "abcdefghijklmnopqrstuvwxyz-");
    if (length == 0) {
      p++;
      continue;
    }
    char word[64];
    bool key = p[length] == '=';
    take(word, p, length + key);
    bool whole = strchr(" [|", p[-1]) != NULL && strchr(" ]|=", p[length]) != NULL;
    if (length > 1 && (whole || p[length] == '\0'))
      add(completion, typed, word);
    p += length + key;
    p += key ? strcspn(p, " ]|") : 0; /* its value is no word of the language */
  }
}

static int by_text(const void *a, const void *b) {
  return strcmp(a, b);
}

void completion_sort(struct completion *completion) {
  size_t kept = 0;
  qsort(completion->candidates, completion->count, sizeof completion->candidates[0], by_text);
  for (size_t i = 0; i < completion->count; i++)
    if (kept == 0 || strcmp(completion->candidates[kept - 1], completion->candidates[i]) != 0)
      memmove(completion->candidates[kept++], completion->candidates[i],
              sizeof completion->candidates[0]);
  completion->count = kept;
}

void completion_find(const char *line, const struct cluster *cluster, const char *const *more,
                     struct completion *completion) {
  struct typed typed;
  assert(line != NULL);
  completion->count = completion->common = 0;
  look_at(line, &typed, &completion->from);
  const struct scenario_word *word = scenario_word_find(typed.command);
  if (typed.command[0] == '\0' || same(typed.command, "help")) {
    add_commands(completion, &typed, more);
  } else if (word != NULL && word->cmdlet) {
    add_for_cmdlet(completion, &typed, cluster);
  } else if (word != NULL && !add_arguments(completion, &typed, line, cluster)) {
    add_usage(completion, &typed, word->usage);
    for (int kind = OBJECT_NODE; kind < OBJECT_HARDWARE; kind++)
      add_names(completion, &typed, cluster, (enum object_kind)kind, QUOTE_NAME);
  }
  completion_sort(completion);
}

void completion_put_json(const struct completion *completion, struct text *json) {
  json_put_number(json, "from", completion->from);
  json_begin_array(json, "candidates");
  for (size_t i = 0; i < completion->count; i++)
    json_put_string(json, NULL, completion->candidates[i]);
  json_end_array(json);
}
