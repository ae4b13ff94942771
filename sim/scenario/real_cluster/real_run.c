#include "sim/scenario/real_cluster/real_run.h"
#include "sim/scenario/real_cluster/destructive_changes.h"
#include <string.h>

static bool is_change(struct scenario *scenario, const struct scenario_command *command) {
  return real_cluster_reach(scenario, command->text) == REACH_CHANGES;
}

/* Whether the opening's New-Cluster gives the cluster this name. Without one, the scenario is
 * taken to be written for the library's default cluster. --map does not count. */
static bool is_written_for(const struct scenario_file *file, size_t opening, const char *cluster) {
  struct words words;
  size_t column = 0;
  for (size_t i = 0; i < opening; i++) {
    if (words_split(file->commands[i].text, &words, &column) != NULL || words.count < 2 ||
        !object_name_is(words.word[0].text, "New-Cluster"))
      continue;
    for (size_t w = 1; w + 1 < words.count; w++)
      if (object_name_is(words.word[w].text, "-Name") ||
          object_name_is(words.word[w].text, "-Name:"))
        return object_name_is(words.word[w + 1].text, cluster);
    return object_name_is(words.word[1].text, cluster);
  }
  return object_name_is(cluster, "LAB");
}

/* The library's default cluster is LAB, with NODE1, NODE2 and the VM SQL01 (default_cluster.h). A
 * database or a server can hold another cluster of that name. */
static bool is_default_lab(const struct cluster_snapshot *cluster) {
  for (size_t i = 1; i < cluster->count; i++) {
    const struct snapshot_object *object = &cluster->objects[i];
    if (object->kind == CONTROL_OBJECT_NODE
            ? !object_name_is(object->name, "NODE1") && !object_name_is(object->name, "NODE2")
            : snapshot_fact_has(object, FACT_TYPE, "Virtual Machine") &&
                  !object_name_is(object->name, "Virtual Machine SQL01"))
      return false;
  }
  return snapshot_fact_has(&cluster->objects[0], FACT_NAME, "LAB");
}

/* Only a simulated cluster can be the scenario's own. A name proves nothing: `capture` writes that
 * of a real cluster into a scenario, and anybody can call a cluster LAB. */
static bool is_scenarios_own(const struct real_run *run, const struct scenario *scenario,
                             size_t opening) {
  const struct real_run_options *library = scenario->options->real_run;
  if (scenario->backend.start != NULL)
    return true;
  return library != NULL && library->is_simulator &&
         (library->is_scenario_of_library ||
          (is_default_lab(&run->record->before) && is_written_for(run->written, opening, "LAB")));
}

/* What a command does that the run has no permission for, or NULL. */
static const char *lacks_permission(const struct real_run *run,
                                    const struct scenario_command *command) {
  return run->record->guard.allows_destructive
             ? NULL
             : destructive_command(&run->record->before, command->text);
}

static bool not_permitted(const struct real_run *run, struct scenario *scenario, const char *what) {
  return scenario_bad(scenario, 1, "this command %s; --allow-destructive %s permits it", what,
                      AS_SHELL(change_record_cluster(run->record)));
}

static bool begin_record(struct real_run *run, struct scenario *scenario, size_t opening) {
  const char *named = scenario->options->allow_destructive;
  char error[sizeof scenario->error];
  run->record = change_record_begin(&scenario->backend, error, sizeof error);
  if (run->record == NULL)
    return scenario_bad(scenario, 1, "%s; nothing was changed", error);
  const char *cluster = change_record_cluster(run->record);
  if (named != NULL && !object_name_is(named, cluster))
    return scenario_bad(scenario, 1,
                        "--allow-destructive names '%s', but the cluster is '%s'; nothing was "
                        "changed",
                        named, cluster);
  if (!run->record->may_write && !scenario->options->dry_run)
    return scenario_bad(scenario, 1, "this account may only read the cluster; nothing was changed");
  run->record->guard.allows_destructive = named != NULL || is_scenarios_own(run, scenario, opening);
  if (scenario->options->real_run != NULL)
    run->record->point.store = scenario->options->real_run->restore_store;
  scenario->backend = run->record->guarded;
  return true;
}

enum real_cluster_fit real_run_begin(struct real_run *run, struct scenario *scenario,
                                     const struct scenario_file *file, size_t first,
                                     const struct scenario_command **place) {
  const struct scenario_options *options = scenario->options;
  for (size_t i = first; i < file->count && !run->changes; i++) {
    run->changes = is_change(scenario, &file->commands[i]);
    *place = &file->commands[i];
  }
  /* Without --allow-changes only a simulator's cluster gets here, which is built anew each time. */
  if (!run->changes || (!options->allow_changes && !options->dry_run))
    return REAL_CLUSTER_FITS;
  if (!begin_record(run, scenario, first))
    return REAL_CLUSTER_UNUSABLE;
  for (size_t i = first; i < file->count && !options->dry_run; i++) {
    const struct scenario_command *command = &file->commands[i];
    const char *what = is_change(scenario, command) ? lacks_permission(run, command) : NULL;
    if (what != NULL) {
      *place = command;
      (void)not_permitted(run, scenario, what);
      return REAL_CLUSTER_UNFIT;
    }
  }
  return REAL_CLUSTER_FITS;
}

void real_run_list_commands(struct real_run *run, struct scenario *scenario, const char *path,
                            const struct scenario_file *file, size_t first, struct text *list) {
  run->changed = run->changes;
  if (!run->changes) {
    text_format(list, "%s only reads the cluster\n", path);
    return;
  }
  text_format(list, "%s would change the cluster %s:\n", path, change_record_cluster(run->record));
  for (size_t i = first; i < file->count; i++) {
    const struct scenario_command *command = &file->commands[i];
    if (!is_change(scenario, command))
      continue;
    text_format(list, "  %s:%zu: %s\n", command->path != NULL ? command->path : path, command->line,
                command->text);
    const char *what = destructive_command(&run->record->before, command->text);
    if (what != NULL && run->record->guard.allows_destructive) {
      text_format(list, "    destructive: this command %s\n", what);
    } else if (what != NULL) {
      (void)not_permitted(run, scenario, what);
      text_format(list, "    destructive: %s\n", scenario->error);
    }
  }
}

bool real_run_after_command(const struct real_run *run, struct scenario *scenario) {
  if (run->record == NULL)
    return true;
  const struct change_guard *guard = &run->record->guard;
  if (guard->refused_as_unrecorded)
    return scenario_bad(scenario, 1,
                        "this command was stopped, because its change cannot be recorded: %s",
                        run->record->point.error);
  change_record_step(run->record);
  if (guard->refusal == NULL)
    return true;
  if (guard->refused_as_destructive)
    return not_permitted(run, scenario, guard->refusal);
  return scenario_bad(scenario, 1, "this command %s; the run may change only %s", guard->refusal,
                      change_record_cluster(run->record));
}

void real_run_end(struct real_run *run, const struct scenario_options *options, const char *path,
                  struct text *list) {
  struct change_lists lists;
  if (run->record == NULL)
    return;
  change_record_end(run->record, options->restore, &lists);
  change_lists_write(&lists, path, options->restore, list);
  run->not_restored = lists.remaining.used > 0;
  run->changed = run->changed || lists.accepted || lists.made.used > 0 || run->not_restored;
  change_lists_free(&lists);
  change_record_free(run->record);
  run->record = NULL;
}
