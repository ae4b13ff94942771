/* wsfcsim import: converts inventory files to a scenario. */
#include "sim/planning/import/estate_option.h"
#include "sim/scenario/language/caution_lines.h"
#include "sim/scenario/language/default_pool.h"
#include "tools/command/common/command_line.h"
#include "tools/command/common/options.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/subcommands.h"
#include <stdio.h>
#include <stdlib.h>

/* A question about the scenario gets the cautions of a question about the files. */
static bool write_cautions(const struct estate *estate, struct text *scenario) {
  struct text lines = {0};
  estate_write_cautions(estate, &lines);
  if (estate->pool_assumed)
    caution_write_doubt(DEFAULT_POOL_DOUBT, "", &lines);
  estate_write_load(estate, 0, &lines);
  if (lines.used > 0)
    text_format(scenario, CAUTIONS_COMMENT "%s\n", text_get(&lines));
  bool ok = !lines.failed && !scenario->failed;
  text_free(&lines);
  return ok;
}

static int import(const char *const *paths, size_t count, const struct estate_options *options) {
  struct estate *estate = calloc(1, sizeof *estate);
  struct text scenario = {0};
  if (estate == NULL)
    return complain("import: out of memory");
  bool ok = estate_read(estate, paths, count, options);
  print_text(stderr, text_get(&estate->notes));
  ok = ok && estate_write_scenario(estate, &scenario) && write_cautions(estate, &scenario);
  int result = EXIT_AS_EXPECTED;
  if (ok)
    print_text(stdout, text_get(&scenario));
  else
    result =
        complain("import: %s", estate->error.used > 0 ? text_get(&estate->error) : "out of memory");
  text_free(&scenario);
  estate_free(estate);
  free(estate);
  return result;
}

static int import_command(const struct command_line *line) {
  struct estate_options options = ESTATE_OPTIONS_USUAL;
  int result = command_line_store(line, &options);
  if (result != EXIT_AS_EXPECTED)
    return result;
  if (line->operand_count == 0)
    return complain("import: expected files, such as vms.csv hosts.csv");
  return import(line->operands, line->operand_count, &options);
}

const struct subcommand import_subcommand = {
    .name = "import",
    .summary = "Turn an inventory of hosts and VMs into a scenario",
    .usages = {"FILE... [OPTIONS]"},
    .description = "Reads hosts and VMs from Excel workbooks, CSV and JSON files and prints a "
                   "scenario that builds "
                   "them. It understands exports of Get-VM, Get-VMHost, Get-ClusterGroup, SCVMM, "
                   "RVTools and Azure Migrate.",
    .groups = {{"Options", estate_option_table, 0}},
    .examples = {{"import vms.csv hosts.csv >cluster.scn",
                  "Imports the exports of Get-VM and Get-VMHost."},
                 {"import rvtools.xlsx --cluster Prod --reserve 16GiB >cluster.scn",
                  "Imports one cluster of an RVTools export."}},
    .operands = OPERANDS_FILES,
    .run = import_command};
