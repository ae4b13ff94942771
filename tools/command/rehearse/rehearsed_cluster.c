#include "tools/command/rehearse/rehearsed_cluster.h"
#include "sim/planning/whatif/study_cautions.h"
#include "sim/scenario/language/saved_lines.h"
#include "sim/scenario/world_line.h"
#include "sim/testing/rehearsal/rehearsal_cluster.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/rehearse/rehearsal_advice.h"
#include <stdio.h>
#include <string.h>

#define RESTART_PENDING_LINE "updates * restart-pending"

enum { STUDY_ERROR_SIZE = 1024 };

/* --- building it --- */

static const char *first_name(const char *given, const struct text *wanted, const char *usual) {
  if (given != NULL)
    return given;
  return wanted->used > 0 ? text_get(wanted) : usual;
}

static bool build_built_in(struct question_cluster *cluster,
                           const struct rehearse_settings *settings, struct text *sentence) {
  const struct estate_options *estate = &settings->asked.estate;
  const struct rehearsal_cluster wanted = {
      .name = first_name(estate->clusters.count > 0 ? estate->clusters.name[0] : NULL,
                         &settings->wanted_cluster, REHEARSAL_USUAL_NAME),
      .nodes = first_name(settings->nodes, &settings->wanted_nodes, REHEARSAL_USUAL_NODES),
      .spaces_direct = estate->storage != NULL ? object_name_is(estate->storage, "s2d")
                                               : settings->storage == STORAGE_SPACES_DIRECT};
  *cluster = (struct question_cluster){0};
  saved_lines_name_writer(&cluster->commands);
  rehearsal_cluster_write(&wanted, &cluster->commands, sentence);
  cluster->is_rehearsal = true;
  bool ok = question_cluster_build(cluster);
  if (settings->restart_pending)
    text_add(&cluster->commands, RESTART_PENDING_LINE "\n");
  if (ok)
    return true;
  struct text error = cluster->error;
  const char *reason = strstr(text_get(&error), ": "); /* the line before it is in no file */
  cluster->error = (struct text){0};
  text_format(&cluster->error, "the built-in cluster cannot have these names: %s",
              reason != NULL ? reason + strlen(": ") : text_get(&error));
  text_free(&error);
  return false;
}

static bool apply_option(struct question_cluster *cluster, const char *option, const char *line) {
  struct world_line answer;
  world_line_run(cluster->world, line, &answer);
  bool ok = answer.ok && !answer.refused;
  if (!ok)
    text_format(&cluster->error, "%s: %s", option,
                answer.ok ? text_get(&answer.output) : answer.error);
  world_line_free(&answer);
  return ok;
}

static bool add_management_computer(struct rehearse_settings *settings,
                                    struct question_cluster *cluster) {
  const struct cluster *hosts = world_cluster(cluster->world);
  char *name = settings->management_computer;
  char line[sizeof "host  memory=16GiB" + sizeof settings->management_computer];
  (void)snprintf(name, sizeof settings->management_computer, "MGMT");
  for (unsigned i = 2; cluster_find(hosts, OBJECT_NODE, name) != CLUSTER_NONE ||
                       object_name_is(cluster_name(hosts, OBJECT_CLUSTER, 0), name);
       i++)
    (void)snprintf(name, sizeof settings->management_computer, "MGMT%u", i);
  (void)snprintf(line, sizeof line, "host %s memory=16GiB", name);
  return apply_option(cluster, "--management-computer", line);
}

/* An open doubt is only a warning, because a rehearsal judges the command and not the cluster. */
static bool build_from_files(struct question_cluster *cluster, const struct short_question *asked) {
  struct study study;
  struct text lines = {0};
  char error[STUDY_ERROR_SIZE];
  if (!question_cluster_read(cluster, asked))
    return false;
  text_format(&lines, "%s%shorizon 1h\n", text_get(&cluster->commands),
              text_get(&cluster->settings));
  bool ok = study_take("the cluster", &lines, &study, error, sizeof error);
  if (ok)
    study_cautions_print_open(&study, "warning: ", &cluster->notes);
  else
    text_add(&cluster->error, error);
  study_free(&study);
  text_free(&lines);
  return ok;
}

bool rehearsed_cluster_build(struct rehearse_settings *settings, struct question_cluster *cluster,
                             struct text *sentence) {
  if (settings->asked.file_count == 0 ? !build_built_in(cluster, settings, sentence)
                                      : !build_from_files(cluster, &settings->asked))
    return false;
  const char *problem = rehearsal_examine(cluster->world, &cluster->notes);
  if (problem != NULL)
    text_add(&cluster->error, problem);
  return problem == NULL &&
         (!settings->restart_pending ||
          apply_option(cluster, "--restart-pending", RESTART_PENDING_LINE)) &&
         (!settings->from_outside || add_management_computer(settings, cluster));
}

/* --- adapting it to the command --- */

/* A script may name one node after the other, so that list can grow. The other two options change
 * what the script does, so a repetition with them is safe only in the sandbox. */
static bool adopt_option(struct rehearse_settings *settings, const char *option,
                         const struct text *value) {
  bool is_confined = settings->confinement.chosen != CONFINEMENT_NONE;
  if (strcmp(option, "--cluster") == 0 && settings->asked.estate.clusters.count == 0 &&
      settings->wanted_cluster.used == 0)
    settings->wanted_cluster = *value;
  else if (strcmp(option, "--nodes") == 0 && settings->nodes == NULL &&
           strcmp(text_get(value), text_get(&settings->wanted_nodes)) != 0)
    settings->wanted_nodes = *value;
  else if (strcmp(option, "--restart-pending") == 0 && is_confined)
    settings->restart_pending = true;
  else if (strcmp(option, "--management-computer") == 0 && is_confined)
    settings->from_outside = true;
  else
    return false;
  return true;
}

bool rehearsed_cluster_adapt(struct rehearse_settings *settings, struct question_cluster *cluster,
                             const struct rehearsal_outcome *healthy) {
  struct rehearse_settings next_settings = *settings;
  struct question_cluster next = {0};
  struct text value = {0};
  struct text purpose = {0};
  struct text sentence = {0};
  const char *option = rehearsal_choose_next_option(settings, healthy, &value, &purpose);
  bool is_adapted = option != NULL && !value.failed &&
                    adopt_option(&next_settings, option, &value) &&
                    rehearsed_cluster_build(&next_settings, &next, &sentence);
  if (is_adapted) {
    print_format(stdout,
                 "The command seems to need %s%s%s, so the healthy run is repeated with that.\n",
                 option, value.used > 0 ? " " : "", text_get(&value));
    if (next_settings.wanted_nodes.bytes != settings->wanted_nodes.bytes)
      text_free(&settings->wanted_nodes);
    *settings = next_settings; /* which now owns `value` */
    question_cluster_free(cluster);
    *cluster = next;
  } else {
    text_free(&value);
    question_cluster_free(&next);
  }
  text_free(&purpose);
  text_free(&sentence);
  return is_adapted;
}

bool rehearsed_cluster_choose_storage(struct rehearse_settings *settings,
                                      struct question_cluster *cluster,
                                      enum chosen_storage storage) {
  struct rehearse_settings next_settings = *settings;
  struct question_cluster next = {0};
  struct text sentence = {0};
  next_settings.storage = storage;
  bool is_built = settings->asked.file_count == 0 && settings->asked.estate.storage == NULL &&
                  rehearsed_cluster_build(&next_settings, &next, &sentence);
  question_cluster_free(is_built ? cluster : &next);
  text_free(&sentence);
  if (!is_built)
    return false;
  *settings = next_settings;
  *cluster = next;
  print_text(
      stdout,
      storage == STORAGE_SPACES_DIRECT
          ? "The command looks at Storage Spaces Direct, so the healthy run is repeated with "
            "--storage s2d.\n"
          : "It cannot be judged there, so the healthy run is repeated with --storage shared.\n");
  return true;
}
