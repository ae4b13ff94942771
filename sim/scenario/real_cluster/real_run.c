#include "sim/scenario/real_cluster/real_run.h"
#include "sim/scenario/real_cluster/destructive_changes.h"
#include <string.h>

static bool is_change(struct scenario *scenario, const struct scenario_command *command) {
  return real_cluster_reach(scenario, command->text) == REACH_CHANGES;
}

/* Whether the opening's New-Cluster gives the cluster this name. Without one, the scenario is
 * taken to be written for the library's default cluster. --map does not count: it would turn any
 * cluster into the scenario's own. */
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
  run->record->guard.allows_destructive = named != NULL || scenario->backend.start != NULL ||
                                          is_written_for(run->written, opening, cluster);
  scenario->backend = run->record->guarded;
  return true;
}

enum real_cluster_fit real_run_begin(struct real_run *run, struct scenario *scenario,
                                     const struct scenario_file *file, size_t first, size_t *line) {
  const struct scenario_options *options = scenario->options;
  for (size_t i = first; i < file->count && !run->changes; i++) {
    run->changes = is_change(scenario, &file->commands[i]);
    *line = file->commands[i].line;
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
      *line = command->line;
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

bool real_run_was_permitted(const struct real_run *run, struct scenario *scenario) {
  const struct change_guard *guard = run->record != NULL ? &run->record->guard : NULL;
  if (guard == NULL || guard->refusal == NULL)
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
