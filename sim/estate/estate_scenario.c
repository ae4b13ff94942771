/* Writes an estate as a scenario, with the expected output of its commands. */
#include "sim/estate/estate.h"
#include "sim/estate/sizes.h"
#include "sim/scenario/language/words.h"
#include "sim/scenario/scenario.h"
#include <string.h>

/* Inventories do not contain memory write rates, so a light database load is assumed.  The
 * amount of distinct memory written within a time t grows with t to the power of 0.65. */
#define LIGHT_DIRTY_CURVE "100ms:11MiB,1s:48MiB,10s:213MiB,100s:951MiB"

static void put_processors(uint64_t processors, struct text *out) {
  if (processors != ESTATE_UNSAID)
    text_format(out, " # %llu processor%s", (unsigned long long)processors,
                processors == 1 ? "" : "s");
  text_add(out, "\n");
}

static void put_host(const struct estate_host *host, struct text *out) {
  char quoted[WORDS_QUOTED_ROOM];
  text_format(out, "host %s memory=", words_quoted(host->name, quoted));
  size_write(host->memory, out);
  if (host->slots != ESTATE_UNSAID && host->slots > 0)
    text_format(out, " slots=%llu", (unsigned long long)host->slots);
  put_processors(host->processors, out);
}

static void put_machine(const struct estate *estate, const struct estate_machine *machine,
                        struct text *out) {
  char quoted[WORDS_QUOTED_ROOM];
  text_format(out, "vm %s", words_quoted(machine->name, quoted));
  text_format(out, " on %s memory=", words_quoted(estate->hosts[machine->host].name, quoted));
  size_write(machine->memory, out);
  if (machine->demand > 0 && machine->demand < machine->memory) {
    text_add(out, " used=");
    size_write(machine->demand, out);
  }
  text_add(out, " dirty-curve=" LIGHT_DIRTY_CURVE);
  if (machine->power == MACHINE_OFF)
    text_add(out, " off");
  put_processors(machine->processors, out);
}

static void put_cluster(const struct estate *estate, struct text *out) {
  char quoted[WORDS_QUOTED_ROOM];
  text_format(out, "New-Cluster -Name %s -Node ",
              words_quoted(estate->cluster[0] == '\0' ? "CLUSTER" : estate->cluster, quoted));
  for (size_t i = 0; i < estate->host_count; i++)
    text_format(out, "%s%s", i > 0 ? "," : "", words_quoted(estate->hosts[i].name, quoted));
  text_add(out, "\nSet-ClusterQuorum -FileShareWitness \\\\witness\\quorum\n");
}

/* Writes a role, with the properties that differ from the Windows defaults. */
static void put_role(const struct estate_machine *machine, struct text *out) {
  char quoted[WORDS_QUOTED_ROOM];
  const struct {
    const char *name;
    uint64_t value, usual;
  } properties[] = {
      {"Priority", machine->priority, 2000},
      {"AutoFailbackType", machine->failback, 0},
      {"FailoverThreshold", machine->threshold, UINT32_MAX},
      {"FailoverPeriod", machine->period, 6},
  };
  (void)words_quoted(machine->name, quoted);
  text_format(out, "Add-ClusterVirtualMachineRole -VMName %s\n", quoted);
  for (size_t i = 0; i < sizeof properties / sizeof properties[0]; i++)
    if (properties[i].value != ESTATE_UNSAID && properties[i].value != properties[i].usual)
      text_format(out, "(Get-ClusterGroup %s).%s = %llu\n", quoted, properties[i].name,
                  (unsigned long long)properties[i].value);
}

/* Returns the last component of a path. */
static const char *file_name(const char *path) {
  const char *name = path;
  for (; *path != '\0'; path++)
    if (*path == '/' || *path == '\\')
      name = path + 1;
  return name;
}

static void put_all(const struct estate *estate, struct text *out) {
  char quoted[WORDS_QUOTED_ROOM];
  text_add(out, "# Imported from");
  for (size_t i = 0; i < estate->file_count; i++)
    text_format(out, "%s %s", i > 0 ? "," : "", file_name(estate->files[i].path));
  text_format(out,
              ".\n"
              "# Not in the files, and therefore assumed: a witness, a %s live migration network,\n"
              "# and the memory write rate of the VMs (dirty-curve).\n"
              "level 2022\n",
              estate->options->bandwidth);
  for (size_t i = 0; i < estate->host_count; i++)
    put_host(&estate->hosts[i], out);
  text_format(out, "network \"Live Migration\" bandwidth=%s\n", estate->options->bandwidth);
  for (size_t i = 0; i < estate->machine_count; i++)
    put_machine(estate, &estate->machines[i], out);
  put_cluster(estate, out);
  for (size_t i = 0; i < estate->machine_count; i++)
    if (estate->machines[i].clustered)
      put_role(&estate->machines[i], out);
  for (size_t i = 0; i < estate->machine_count; i++)
    if (estate->machines[i].power == MACHINE_PAUSED)
      text_format(out, "Suspend-VM -Name %s\n", words_quoted(estate->machines[i].name, quoted));
}

/* Runs the scenario once to record the expected output. */
bool estate_write_scenario(struct estate *estate, struct text *scenario) {
  const struct scenario_options options = {0};
  struct text lines = {0};
  struct scenario_file file = {0};
  char error[600] = "out of memory";
  put_all(estate, &lines);
  bool ok = !lines.failed && scenario_file_parse("the imported scenario", text_get(&lines),
                                                 lines.used, &file, error, sizeof error);
  if (ok) {
    struct scenario_result result = scenario_run("the imported scenario", &file, &options);
    ok = result.end == SCENARIO_DIFFERS;
    if (ok) {
      scenario_file_rewrite(&file, (const char *const *)result.outputs, scenario);
      text_add(scenario, "\n"); /* so that commands can be added after the last output */
    } else {
      text_add(&estate->error, text_get(&result.report));
    }
    scenario_result_free(&result);
  } else {
    text_add(&estate->error, error);
  }
  scenario_file_free(&file);
  text_free(&lines);
  return ok && !scenario->failed;
}
