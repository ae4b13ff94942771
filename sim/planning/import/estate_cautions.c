/* Writes what the files leave out or leave open, as the cautions of a verdict. */
#include "sim/planning/import/estate_rows.h"
#include "sim/scenario/language/caution_lines.h"

/* A VM stops being left out when one of its name runs, so a namesake needs another name. */
static void write_left_out(const struct name_index *kept, const char *name, bool off,
                           struct text *study) {
  struct text unique = {0};
  bool is_taken = name_index_find(kept, name) != NAME_INDEX_NONE;
  text_format(&unique, "%s%s", name, is_taken ? " (another VM)" : "");
  caution_write_omitted(
      text_get(&unique),
      off ? "off, and the files give no memory size" : "the files give no memory size", off, study);
  study->failed = study->failed || unique.failed;
  text_free(&unique);
}

static void write_omissions(const struct estate *estate, struct text *study) {
  const struct string_list *running = &estate->left_out_running;
  struct name_index kept = {0}; /* estate->machine_names does not survive sorting */
  for (size_t i = 0; estate->left_out.items.used > 0 && i < estate->machine_count; i++)
    study->failed = !name_index_add(&kept, estate->machines[i].name, i) || study->failed;
  for (const char *name = NULL; (name = string_list_next(&estate->turned_off, name)) != NULL;)
    caution_write_omitted(name, "turned off for lack of capacity", false, study);
  for (const char *name = NULL; (name = string_list_next(running, name)) != NULL;)
    write_left_out(&kept, name, false, study);
  for (const char *name = NULL; (name = string_list_next(&estate->left_out, name)) != NULL;)
    if (!estate_lists_name(running, name))
      write_left_out(&kept, name, true, study);
  name_index_free(&kept);
}

static void write_limits_of_lists(const struct estate *estate, struct text *study) {
  bool wide = false;
  for (size_t i = 0; i < estate->machine_count; i++)
    wide = wide || estate->machines[i].processors != ESTATE_UNSAID;
  if (estate->hypervisor != NULL)
    text_format(
        study,
        "doubt \"the VMs run on %s, and are judged as if they ran on Hyper-V%s\" converted\n",
        estate->hypervisor, estate->agents > 0 ? ", without vSphere's agent VMs" : "");
  bool counts = wide && estate->processors_known;
  if (!estate->options->vms_only)
    text_format(study, "doubt \"the files allow only memory%s to be checked\" %s\n",
                !counts                ? ""
                : estate->models_known ? " and processors"
                                       : " and processor counts",
                !counts                ? "memory"
                : estate->models_known ? "models"
                                       : "counts");
}

void estate_write_cautions(const struct estate *estate, struct text *study) {
  write_omissions(estate, study);
  estate_write_guesses(estate, study);
  if (estate->scenario.used == 0)
    write_limits_of_lists(estate, study);
}
