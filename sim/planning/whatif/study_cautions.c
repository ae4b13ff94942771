#include "sim/planning/whatif/study_cautions.h"
#include "sim/planning/whatif/arm_world.h"
#include "sim/planning/whatif/questions/capacity.h"
#include "sim/planning/whatif/verdict.h"
#include <stdlib.h>
#include <string.h>

enum { CAUTION_VMS_NAMED = 12, CAUTION_SETTINGS_NAMED = 4, CAUTION_ERROR_SIZE = 600 };

/* The arms that lack an omitted VM. */
enum absence { ABSENT_NOWHERE, ABSENT_IN_SOME_ARMS, ABSENT_IN_ALL_ARMS };

bool study_omission_is_void(const struct study_omission *omission, const struct cluster *cluster) {
  uint32_t vm = cluster_find(cluster, OBJECT_VM, omission->name);
  return vm != CLUSTER_NONE && capacity_vm_runs(cluster, vm);
}

/* For each omission, counts the arms that begin with its VM running.  An arm that cannot be built,
 * as in a merge without the database, runs none. */
static void count_running_arms(const struct study *study, size_t *running) {
  char error[CAUTION_ERROR_SIZE];
  struct world *common = NULL;
  if (!arm_world_common(study, &common, error, sizeof error))
    return;
  for (size_t arm = 0; arm < study->arm_count; arm++) {
    struct arm_world *own = NULL;
    const struct world *world = common;
    if (study->arms[arm].layout.count > 0) {
      own = arm_world_open(study, common, arm, error, sizeof error);
      world = own != NULL ? arm_world_watch(own)->world : NULL;
    }
    for (size_t i = 0; world != NULL && i < study->omission_count; i++)
      running[i] += study_omission_is_void(&study->omissions[i], world_cluster(world));
    arm_world_close(own);
  }
  world_destroy(common);
}

static enum absence absence_of(const struct study *study, size_t running_arms) {
  return running_arms == 0                 ? ABSENT_IN_ALL_ARMS
         : running_arms < study->arm_count ? ABSENT_IN_SOME_ARMS
                                           : ABSENT_NOWHERE;
}

/* Names the VMs with this absence among the omissions from `first` on that have its reason.
 * Returns the next omission. */
static size_t say_absent(const struct study *study, const size_t *running, size_t first,
                         enum absence absence, struct string_list *sentences) {
  const char *reason = study->omissions[first].reason;
  struct string_list names = {0};
  struct text sentence = {0};
  size_t end = first;
  for (; end < study->omission_count && strcmp(study->omissions[end].reason, reason) == 0; end++)
    if (absence_of(study, running[end]) == absence)
      string_list_add(&names, study->omissions[end].name);
  size_t count = wording_list_length(&names);
  if (count > 0 || names.items.failed) {
    text_format(&sentence, "%s %s left out%s (%s): ", wording_count(count, "VM").text,
                count == 1 ? "is" : "are", absence == ABSENT_IN_SOME_ARMS ? " of some arms" : "",
                reason);
    wording_names(&sentence, &names, CAUTION_VMS_NAMED);
    text_add(&sentence, ".");
    verdict_take(sentences, &sentence);
  }
  string_list_free(&names);
  return end;
}

static void say_omissions(const struct study *study, struct string_list *sentences) {
  size_t *running = calloc(study->omission_count, sizeof *running);
  if (running == NULL) {
    sentences->items.failed = true;
    return;
  }
  count_running_arms(study, running);
  for (enum absence absence = ABSENT_IN_ALL_ARMS; absence > ABSENT_NOWHERE; absence--)
    for (size_t i = 0; i < study->omission_count;)
      i = say_absent(study, running, i, absence, sentences);
  free(running);
}

/* Adds a sentence for each open doubt, or else for each of the other doubts. */
static void say_doubts(const struct study *study, bool open, struct string_list *sentences) {
  struct text sentence = {0};
  for (size_t i = 0; i < study->doubt_count; i++) {
    if ((study->doubts[i].kind == DOUBT_OPEN) != open)
      continue;
    text_clear(&sentence);
    text_format(&sentence, "%s%s.", open ? "the results are not checked: " : "",
                study->doubts[i].clause);
    wording_add_once(sentences, text_get(&sentence));
    sentences->items.failed = sentences->items.failed || sentence.failed;
  }
  text_free(&sentence);
}

void study_cautions_print_open(const struct study *study, const char *before, struct text *text) {
  struct string_list sentences = {0};
  say_doubts(study, true, &sentences);
  for (const char *one = NULL; (one = string_list_next(&sentences, one)) != NULL;)
    text_format(text, "%s%s\n", before, one);
  text->failed = text->failed || sentences.items.failed;
  string_list_free(&sentences);
}

void study_cautions_find(const struct study *study, struct string_list *sentences) {
  say_doubts(study, true, sentences);
  if (study->omission_count > 0)
    say_omissions(study, sentences);
  say_doubts(study, false, sentences);
  if (study->busy_processors > 0)
    verdict_add(
        sentences,
        "the processor load in the files is not simulated: %s logical processors were busy.",
        wording_figure((double)study->busy_processors / 0x1p32, 1).text);
}

void study_cautions_name_ignored(struct difference_set settings, struct text *clause) {
  struct string_list names = {0};
  char name[DIFFERENCE_NAME_SIZE];
  bool is_one = settings.count == 1;
  assert(settings.count > 0);
  while (settings.count > 0)
    string_list_add(&names, difference_name(difference_set_take(&settings), name));
  text_add(clause, "the simulation ignores ");
  wording_names(clause, &names, CAUTION_SETTINGS_NAMED);
  text_format(clause, ", which %s set and can change the answer", is_one ? "is" : "are");
  string_list_free(&names);
}
