#ifndef SIM_TRAINING_CONSOLE_CMDLET_CALL_H
#define SIM_TRAINING_CONSOLE_CMDLET_CALL_H
/* Serves a request of the language with lines of the scenario language.  A cmdlet takes its
 * targets one by one.  Where our PowerShell modules do more than the scenario cmdlet, such as move
 * the role of a VM, that is a line of its own. */
#include "sim/scenario/world_line.h"
#include "sim/training/console/cmdlet_binding.h"

struct cmdlet_call;

/* One of the things that are done for each target.  Returns true if it has written a line to run.
 */
typedef bool call_step(struct console *console, struct cmdlet_call *call, struct text *line);

struct cmdlet_call {
  const struct ps_request *request;
  const char *name;        /* of the cmdlet; NULL for an assignment or a command of the simulator */
  struct binding binding;  /* empty without a name */
  call_step *const *steps; /* they end with NULL */
  size_t turn, turns, step;
  struct ps_value target;   /* the one that has its turn, or $null */
  struct ps_value before;   /* for -Passthru: its group sets or the like, before the cmdlet ran */
  bool is_done, has_failed; /* either leaves out the target's other steps */
  bool is_prepared; /* an earlier step for this target has found that the later ones apply */
  bool acts;        /* the open line is the cmdlet itself, and not one that accompanies it */
  bool is_as_in_powershell; /* its line gets -AsInPowerShell */
};

/* The step that runs the cmdlet itself, or says what it would do. */
call_step cmdlet_call_act;

void cmdlet_call_begin(struct console *console, const struct ps_request *request);

/* Writes the next line.  Returns false if the request is served. */
bool cmdlet_call_next(struct console *console, struct text *line);

/* Takes the answer of that line, which was valid. */
void cmdlet_call_take(struct console *console, const struct world_line *answer);

/* Like ps_fail(), for an error that is the cluster's and not the user's. */
void cmdlet_call_refuse(struct console *console, enum ps_reach reach, const char *message);

#endif
