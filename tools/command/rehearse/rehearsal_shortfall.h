#ifndef TOOLS_COMMAND_REHEARSE_REHEARSAL_SHORTFALL_H
#define TOOLS_COMMAND_REHEARSE_REHEARSAL_SHORTFALL_H
/* The evidence that a rehearsal without a finding may lack, and the options that accept that
 * (docs/testing/rehearsal.md, "What a pass needs"). `gaps` are those of all runs. */
#include "tools/command/rehearse/rehearsal_runs.h"
#include "tools/command/rehearse/rehearsal_stage.h"

struct rehearsal_shortfall {
  bool was_cut_short[REHEARSAL_RUN_COUNT];
  bool lacks_faketime; /* in a run that was cut short */
  bool lacks_fault;    /* set by the owner: none could be tried */
};

/* Takes a run without a finding. Returns whether it was cut short, or met a gap that fails. */
bool rehearsal_shortfall_note_run(struct rehearsal_shortfall *shortfall,
                                  const struct rehearse_settings *settings, enum rehearsal_run run,
                                  const struct rehearsal_outcome *outcome);

/* Appends the sentence "Not judged: ...". Returns false, and appends nothing, if nothing lacks. */
bool rehearsal_shortfall_add_reasons(const struct rehearsal_shortfall *shortfall,
                                     const struct rehearse_settings *settings,
                                     const struct gap_record *gaps, struct text *text);

/* Appends further lines: how to get the evidence, and the command that passes without it. */
void rehearsal_shortfall_add_remedy(const struct rehearsal_shortfall *shortfall,
                                    const struct rehearse_settings *settings,
                                    const struct gap_record *gaps, struct text *text);

#endif
