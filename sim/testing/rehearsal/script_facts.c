#include "sim/testing/rehearsal/script_facts.h"
#include "sim/planning/whatif/wording.h"
#include "sim/text/characters.h"
#include <string.h>

/* A loop can ask or send without end. The keys of questions must also fit into a variable. */
enum { FACT_BYTES_MAX = 1 << 16 };

static const char *const fact_words[FACT_COUNT] = {[FACT_ANSWERED] = "answered",
                                                   [FACT_KNOWN] = "known",
                                                   [FACT_ASKS] = "asks",
                                                   [FACT_PATTERN] = "pattern",
                                                   [FACT_REAL_CMDLET] = "real-cmdlet",
                                                   [FACT_SENT] = "sent",
                                                   [FACT_UNSENT] = "unsent",
                                                   [FACT_NO_CLUSTER] = "no-cluster",
                                                   [FACT_NO_HOST] = "no-host",
                                                   [FACT_HOST] = "host",
                                                   [FACT_NOT_FOUND] = "not-found",
                                                   [FACT_REAL_CLOCK] = "real-clock",
                                                   [FACT_ACT] = "act",
                                                   [FACT_ERROR] = "error",
                                                   [FACT_TASK_PROBLEM] = "task-problem",
                                                   [FACT_LOCAL_CLUSTER] = "local-cluster",
                                                   [FACT_COMPARES_OWN_NAME] = "compares-own-name",
                                                   [FACT_RESTART_QUESTION] = "restart-question"};

const char *script_fact_text(const char *line, const char *word) {
  size_t length = strlen(word);
  return line[0] == '#' && strncmp(line + 1, word, length) == 0 && line[length + 1] == ' '
             ? line + length + 2
             : NULL;
}

void script_facts_add(struct script_facts *facts, enum script_fact fact, const char *text) {
  if (facts->lists[fact].items.used + strlen(text) < FACT_BYTES_MAX)
    wording_add_once(&facts->lists[fact], text);
}

void script_facts_hear(struct script_facts *facts, const char *line) {
  if (utf8_after_prefix(line, "Get-WURebootStatus", true) != NULL)
    facts->reads_pending_restart = true;
  if (utf8_after_prefix(line, "Get-StorageJob", false) != NULL ||
      utf8_after_prefix(line, "Get-VirtualDisk", false) != NULL)
    facts->reads_spaces_direct = true;
  if (script_fact_text(line, "goes") != NULL) /* "#goes on": a pipe had the answer */
    for (size_t i = FACT_ASKS; i <= FACT_REAL_CMDLET; i++)
      text_clear(&facts->lists[i].items);
  for (size_t i = 0; i < FACT_COUNT; i++) {
    const char *text = fact_words[i] != NULL ? script_fact_text(line, fact_words[i]) : NULL;
    if (text != NULL)
      script_facts_add(facts, (enum script_fact)i, text);
  }
}

const char *script_facts_first(const struct script_facts *facts, enum script_fact fact) {
  return string_list_next(&facts->lists[fact], NULL);
}

void script_facts_free(struct script_facts *facts) {
  for (size_t i = 0; i < FACT_COUNT; i++)
    string_list_free(&facts->lists[i]);
}

/* `at` follows an escape character. The forms are those of ECMA-48. */
static const char *skip_escape_sequence(const char *at) {
  if (*at == ']') { /* a title or a link, which ends with a bell or another sequence */
    at += strcspn(at, "\a\033\n");
    return at + (*at == '\a');
  }
  char last_parameter = *at == '[' ? '?' : '/';
  at += *at == '[';
  while (*at >= ' ' && *at <= last_parameter)
    at++;
  return at + (*at >= '0' && *at <= '~');
}

void script_output_add_plain(struct text *text, const char *output) {
  for (const char *at = output; *at != '\0';) {
    size_t length = strcspn(at, "\033\r");
    text_add_n(text, at, length);
    at += length;
    if (*at != '\0')
      at = *at == '\r' ? at + 1 : skip_escape_sequence(at + 1);
  }
}
