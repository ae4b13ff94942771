#include "sim/scenario/run_notes.h"
#include "sim/scenario/commands/fault_check.h"
#include "sim/scenario/commands/scenario_command.h"
#include "sim/scenario/scenario.h"
#include "sim/text/growing_array.h"
#include <stdio.h>
#include <string.h>

static void begin_note(struct run_notes *notes, const struct scenario_command *command) {
  if (command == NULL)
    text_format(notes->lines, "%s: note: ", notes->path);
  else
    text_format(notes->lines, "%s:%zu: note: ", command->path != NULL ? command->path : notes->path,
                command->line);
}

static void remember_fault_line(struct run_notes *notes, const struct scenario_command *command,
                                uint32_t last_number) {
  uint32_t before = notes->fault_count > 0 ? notes->faults[notes->fault_count - 1].last_number : 0;
  if (last_number == before)
    return;
  struct fault_line *grown = array_with_one_more(notes->faults, notes->fault_count, sizeof *grown);
  if (grown == NULL) {
    notes->lines->failed = true;
    return;
  }
  notes->faults = grown;
  grown[notes->fault_count++] = (struct fault_line){command, last_number};
}

/* Several assertions in a row get the same note only once. */
static void note_assertion(struct run_notes *notes, const struct scenario *scenario,
                           const struct scenario_command *command) {
  const char *note = text_get(&scenario->note);
  if (strcmp(note, text_get(&notes->last_of_assertion)) == 0 ||
      (note[0] == '\0' && scenario_line_effect(command->text) != LINE_CHANGES))
    return;
  if (note[0] != '\0') {
    begin_note(notes, command);
    text_format(notes->lines, "%s\n", note);
  }
  text_clear(&notes->last_of_assertion);
  text_add(&notes->last_of_assertion, note);
}

bool run_refusal_is_unjudged(const struct scenario *scenario,
                             const struct scenario_command *command) {
  return (scenario->refused || scenario->error_status != WIN32_SUCCESS) &&
         scenario->options->elsewhere == NULL && !scenario_output_is_compared(command);
}

void run_notes_after_command(struct run_notes *notes, const struct scenario *scenario,
                             const struct scenario_command *command) {
  const char *output = text_get(&scenario->output);
  if (scenario->world != NULL)
    remember_fault_line(notes, command, world_faults_numbered(scenario->world));
  note_assertion(notes, scenario, command);
  if (run_refusal_is_unjudged(scenario, command)) {
    begin_note(notes, command);
    text_format(notes->lines, "this line was refused: %.*s\n", (int)strcspn(output, "\n"), output);
  }
}

/* Returns NULL for a fault from the database of a run that is continued. */
static const struct scenario_command *line_of_fault(const struct run_notes *notes,
                                                    uint32_t number) {
  for (size_t i = 0; number > 0 && i < notes->fault_count; i++)
    if (number <= notes->faults[i].last_number)
      return notes->faults[i].command;
  return NULL;
}

static void record_fault(const struct run_notes *notes, const struct scenario_command *command,
                         const struct world *world, const struct unmet_fault *fault,
                         struct gap_record *failures) {
  char place[GAP_TEXT_ROOM] = "";
  if (command != NULL)
    snprintf(place, sizeof place, "%s:%zu", command->path != NULL ? command->path : notes->path,
             command->line);
  fault_check_record(world, fault, place, failures);
}

void run_notes_end(struct run_notes *notes, const struct world *world,
                   struct gap_record *failures) {
  const struct scenario_command *last = NULL;
  struct unmet_fault fault;
  for (uint32_t position = 0; world != NULL && world_next_unmet_fault(world, &position, &fault);) {
    const struct scenario_command *command = line_of_fault(notes, fault.number);
    if (command != NULL && command == last) /* a name with wildcards makes many faults */
      continue;
    last = command;
    if (failures != NULL && !fault.is_random) {
      record_fault(notes, command, world, &fault, failures);
      continue;
    }
    begin_note(notes, command);
    fault_check_describe(world, &fault, notes->lines);
    text_add(notes->lines, "\n");
  }
  free(notes->faults);
  text_free(&notes->last_of_assertion);
}
