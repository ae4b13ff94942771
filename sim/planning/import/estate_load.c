/* Adds up the processor load that the files state.  It is not simulated, but can refute a verdict.
 */
#include "model/hardware/item.h"
#include "sim/planning/import/host_names.h"
#include "sim/planning/import/host_rows.h"
#include "sim/planning/tables/header.h"

/* VMware measures a load against the base frequency, so turbo frequencies give more than 100 %. */
enum { LOAD_PERCENT_MAX = 200 };

/* The speed of a logical processor, relative to one of the largest host, which new hosts are like.
 * Two threads share their core. */
static double speed_of(const struct estate *estate, const struct estate_host *host) {
  const struct estate_host *like = &estate->largest_host;
  double speed = 1;
  if (host->megahertz > 0 && like->megahertz > 0)
    speed = (double)host->megahertz / (double)like->megahertz;
  if (host->cores > 0 && like->cores > 0 && like->processors != ESTATE_UNSAID)
    speed *= (double)(host->cores * like->processors) / (double)(like->cores * host->processors);
  return speed;
}

/* Returns false if the cell is neither empty nor a load. */
static bool read_load(const struct estate_row *row, double *percent) {
  bool is_share = estate_has(row, FIELD_LOAD_SHARE);
  const struct cell value = estate_text(row, is_share ? FIELD_LOAD_SHARE : FIELD_LOAD);
  bool ok = percent_read(value.text, is_share ? 100 : LOAD_PERCENT_MAX, percent);
  *percent *= is_share ? 100 : 1;
  return ok || value.text[0] == '\0';
}

/* Today's hosts count as they are simulated, so percentages compare even without their cores. */
static struct estate_host host_as_simulated(const struct estate *estate,
                                            const struct listed_host *listed) {
  size_t index =
      estate->options->vms_only ? NAME_INDEX_NONE : estate_find_host(estate, listed->host.listed);
  struct estate_host host = index == NAME_INDEX_NONE ? listed->host : estate->hosts[index];
  if (index == NAME_INDEX_NONE && host.processors == ESTATE_UNSAID)
    host.processors = 0;
  if (host.processors == ESTATE_UNSAID)
    host.processors = item_definition(HW_HOST_PROCESSORS)->initial;
  return host;
}

/* Hyper-V's CPUUsage is a share of the host; other tools give a share of the VM's processors. */
static uint64_t processors_for_usage(const struct estate_row *vm) {
  const struct planner_file *file = vm->source->file;
  if (vm->reading->estate->hypervisor != NULL || !estate_has(vm, FIELD_LOAD) ||
      !header_contains(planner_header(file, vm->source->columns.field[FIELD_LOAD].column),
                       "^cpuusage"))
    return 0;
  const struct cell host = estate_text(vm, FIELD_HOST);
  for (size_t i = 0; i < vm->reading->host_count; i++) {
    const struct listed_host *listed = &vm->reading->hosts[i];
    if (listed->row.source->columns.rows == ROWS_HOSTS &&
        host_name_matches(listed->host.listed, host.text))
      return host_as_simulated(vm->reading->estate, listed).processors;
  }
  return 0;
}

void estate_add_vm_load(struct estate_load *load, double percent, uint64_t processors,
                        uint64_t host_processors) {
  bool is_known = processors > 0 && processors != ESTATE_UNSAID;
  load->by_own_share += percent / 100 * (is_known ? (double)processors : 1);
  load->by_host_share += percent / 100 * (double)host_processors;
  load->host_percent += percent;
  /* No VM uses more of its host than its own processors, apart from rounding. */
  if (percent > 0 &&
      (host_processors == 0 ||
       (is_known && (percent - 1) / 100 * (double)host_processors > (double)processors)))
    load->is_own_share = true;
}

void estate_take_load(struct estate_reading *reading) {
  struct estate *estate = reading->estate;
  double percent = 0;
  for (size_t i = 0; i < reading->host_count; i++) {
    const struct estate_row row = reading->hosts[i].row;
    if (row.source->columns.rows != ROWS_HOSTS)
      continue;
    const struct estate_host host = host_as_simulated(estate, &reading->hosts[i]);
    uint64_t used = estate_optional_number(&row, FIELD_USED_MHZ);
    uint64_t total = estate_optional_number(&row, FIELD_TOTAL_MHZ);
    total = total > 0 ? total : host.cores * host.megahertz;
    if (used > 0 && total > 0)
      percent = 100 * (double)used / (double)total;
    else if (!read_load(&row, &percent))
      estate->guesses[GUESSED_HOST_LOAD]++;
    percent = percent < LOAD_PERCENT_MAX ? percent : LOAD_PERCENT_MAX;
    if (host.processors > 0)
      estate->load.of_hosts += percent / 100 * (double)host.processors * speed_of(estate, &host);
    estate->load.hosts++;
  }
  for (size_t i = 0; i < estate->machine_count; i++) {
    const struct estate_machine *machine = &estate->machines[i];
    const struct estate_row row = {reading, &reading->sources[machine->file], machine->row};
    if (machine->power == MACHINE_RUNNING && read_load(&row, &percent) && percent > 0)
      estate_add_vm_load(&estate->load, percent, machine->processors, processors_for_usage(&row));
  }
}

void estate_write_load(const struct estate *estate, uint64_t growth, struct text *study) {
  const struct estate_load *load = &estate->load;
  const struct estate_options *options = estate->options;
  bool is_own_share = load->is_own_share || load->host_percent > 100 * (double)load->hosts;
  bool knows_hosts = options->vms_only ? options->host_processors > 0 ||
                                             estate->largest_host.processors != ESTATE_UNSAID
                                       : estate->processors_known;
  double busy = load->of_hosts;
  if (busy <= 0 && knows_hosts)
    busy = is_own_share ? load->by_own_share : load->by_host_share;
  if (busy <= 0 || busy > INT32_MAX / 2) /* no host has such numbers, and a study refuses them */
    return;
  text_format(study, "processor-load %.3f", busy);
  for (size_t i = 0; load->of_hosts > 0 && !options->vms_only && i < estate->host_count; i++)
    text_format(study, "%s%.3f", i == 0 ? " speeds=" : ",", speed_of(estate, &estate->hosts[i]));
  if (growth > 0)
    text_format(study, " growth=%.2f%%", 100 * (double)growth / (double)(UINT64_C(1) << 32));
  text_add(study, "\n");
}
