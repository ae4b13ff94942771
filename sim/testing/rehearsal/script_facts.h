#ifndef SIM_TESTING_REHEARSAL_SCRIPT_FACTS_H
#define SIM_TESTING_REHEARSAL_SCRIPT_FACTS_H
/* What a rehearsal learns about a script beyond the steps of the cluster. The PowerShell modules
 * send each fact as a comment, "#WORD TEXT" (clients/powershell/source/Rehearsal). */
#include "sim/text/string_list.h"

enum script_fact {
  FACT_ANSWERED,    /* a question with its answer */
  FACT_KNOWN,       /* the key by which the other runs recognize such a question */
  FACT_ASKS,        /* a question that gets no answer */
  FACT_PATTERN,     /* one for --answer, if --yes has no answer to that question */
  FACT_REAL_CMDLET, /* the one whose confirmation that question is */
  FACT_SENT,        /* a mail or a web request */
  FACT_UNSENT,
  FACT_NO_CLUSTER, /* a name that the script asked for in vain */
  FACT_NO_HOST,
  FACT_HOST,           /* one that it asked for, in vain or not */
  FACT_NO_VM,          /* the last that it asked for in vain; no module sends this one */
  FACT_NOT_FOUND,      /* a command that Windows does not have either */
  FACT_UNEXCUSED,      /* the same, unless --allow-gap accepts it; no module sends this one */
  FACT_REAL_CLOCK,     /* an expression that reads it */
  FACT_ACT,            /* an acting command in its text, as "restart patch.ps1:4" */
  FACT_ERROR,          /* one that it has displayed, after its place */
  FACT_TASK_PROBLEM,   /* a sentence about a task that did not run, or has failed */
  FACT_UNSTARTED_TASK, /* the place of a task whose script did not start; no module sends this one
                        */
  FACT_LOCAL_CLUSTER,  /* a cmdlet on the management computer that names no cluster */
  FACT_COMPARES_OWN_NAME, /* as a script does that refuses to run on a node */
  FACT_RESTART_QUESTION,  /* the place at which PSWindowsUpdate would ask whether to restart */
  FACT_COUNT
};

struct script_facts {
  struct string_list lists[FACT_COUNT]; /* without repetitions */
  bool reads_pending_restart, reads_spaces_direct;
};

/* Returns what follows "#WORD " in the line, or NULL. */
const char *script_fact_text(const char *line, const char *word);

/* Takes any request's line. */
void script_facts_hear(struct script_facts *facts, const char *line);

void script_facts_add(struct script_facts *facts, enum script_fact fact, const char *text);

/* Returns the first fact of a kind, or NULL. */
const char *script_facts_first(const struct script_facts *facts, enum script_fact fact);

void script_facts_free(struct script_facts *facts);

/* Appends a command's output without its colours and other escape sequences. */
void script_output_add_plain(struct text *text, const char *output);

#endif
