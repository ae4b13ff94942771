/* Planners' files: what their columns and numbers mean. */
#include "sim/estate/columns.h"
#include "sim/estate/estate.h"
#include "sim/estate/planner_json.h"
#include "sim/estate/sizes.h"
#include "tests/support/test.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const struct estate_options usual = {.bandwidth = "10Gbit"};

/* An estate of one host and what stands in `machines`; false with its error. */
static bool take(struct estate *estate, const char *machines,
                 const struct estate_options *options) {
  static const char hosts[] = "{\"Host\": \"HV01.example.com\", \"MemoryGB\": 512}";
  struct planner_file *files = calloc(2, sizeof *files);
  struct text error = {0};
  cr_assert_not_null(files);
  cr_assert(planner_json_parse("hosts.json", hosts, strlen(hosts), &files[0], &error));
  cr_assert(planner_json_parse("vms.json", machines, strlen(machines), &files[1], &error), "%s",
            text_get(&error));
  return estate_take(estate, files, 2, options);
}

Test(estate, headers_and_their_units) {
  static const struct {
    const char *header, *before;
    enum size_unit unit;
  } rows[] = {{"MemoryGB", "Memory", UNIT_GIB},
              {"Start RAM(GB)", "Start RAM", UNIT_GIB},
              {"*Memory (In MB)", "*Memory", UNIT_MIB},
              {"Provisioned MiB", "Provisioned", UNIT_MIB},
              {"MemoryAssigned(M)", "MemoryAssigned", UNIT_MIB},
              {"vMem [TB]", "vMem", UNIT_TIB},
              {"Memory in GB", "Memory", UNIT_GIB},
              {"MemoryAssigned", "MemoryAssigned", UNIT_NONE},
              {"System", "System", UNIT_NONE}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    size_t before = 0;
    check_row(i, size_unit_at_end(rows[i].header, &before) == rows[i].unit);
    check_row(i, before == strlen(rows[i].before));
    check_row(i, strncmp(rows[i].header, rows[i].before, before) == 0);
  }
}

Test(estate, sizes_of_one_machine) {
  static const struct {
    const char *column, *value;
    uint64_t mib; /* 0: it is refused */
    const char *why;
  } rows[] = {{"MemoryAssigned", "8589934592", 8192, NULL},
              {"MemoryAssigned", "8", 8192, NULL}, /* somebody divided by 1GB */
              {"MemoryAssigned", "\"7.5\"", 7680, NULL},
              {"Memory (MB)", "8192", 8192, NULL},
              {"Memory (MB)", "\"8,192\"", 8192, NULL},
              {"Memory (MB)", "\"8\u00A0192\"", 8192, NULL},
              {"Memory (MB)", "\" 8192 \"", 8192, NULL},
              {"MemoryGB", "0.5", 512, NULL},
              {"MemoryGB", "\"7,5\"", 7680, NULL},
              {"Memory", "\"8 GB\"", 8192, NULL},
              {"Memory", "8192", 8192, NULL}, /* 8 TiB are none */
              {"MemoryAssigned", "\"8.589934592E+09\"", 8192, NULL},
              {"MemoryAssigned", "\"8.59E+09\"", 0, "expected a size"}, /* digits are lost */
              {"Memory", "512", 0, "may be in MiB or in GiB"},
              {"MemoryGB", "8589934592", 0, "the memory size is too large"},
              {"Memory", "\"much\"", 0, "expected a size"},
              {"Memory", "\"1,23,456\"", 0, "expected a size"},
              {"Memory", "null", 0, "expected the VM's memory"}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    char json[200];
    struct estate estate;
    (void)snprintf(json, sizeof json, "[{\"VM\": \"web1\", \"Host\": \"HV01\", \"%s\": %s}]",
                   rows[i].column, rows[i].value);
    bool ok = take(&estate, json, &usual);
    cr_assert_eq(ok, rows[i].mib > 0, "row %zu: %s", i, text_get(&estate.error));
    if (ok)
      cr_assert_eq(estate.machines[0].memory >> 20, rows[i].mib, "row %zu: %llu MiB", i,
                   (unsigned long long)(estate.machines[0].memory >> 20));
    else
      cr_assert_not_null(strstr(text_get(&estate.error), rows[i].why), "row %zu: %s", i,
                         text_get(&estate.error));
    estate_free(&estate);
  }
}

Test(estate, whole_numbers_and_percentages) {
  static const struct {
    const char *text;
    int64_t count, percent; /* -1: it is none */
  } rows[] = {{"4", 4, 4},
              {"4.0", 4, 4},
              {"3.000", 3000, 3},
              {"3,000", 3000, -1},
              {"3.000E+03", 3000, -1},
              {"62.5", -1, 62},
              {"62,5 %", -1, 62},
              {"100%", -1, 100},
              {"100.5", -1, -1},
              {"n/a", -1, -1},
              {"", -1, -1}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    uint64_t count = 0, percent = 0;
    check_row(i, count_read(rows[i].text, &count) == (rows[i].count >= 0));
    check_row(i, rows[i].count < 0 || count == (uint64_t)rows[i].count);
    check_row(i, percent_read(rows[i].text, &percent) == (rows[i].percent >= 0));
    check_row(i, rows[i].percent < 0 || percent == (uint64_t)rows[i].percent);
  }
}

Test(estate, what_is_wrong_is_named) {
  static const struct {
    const char *json, *sentence;
  } rows[] = {
      {"[{\"VM\": \"a\", \"Host\": \"HV01\", \"MemoryGB\": 1},"
       " {\"VM\": \"A\", \"Host\": \"HV01\", \"MemoryGB\": 1}]",
       "vms.json, VM 2, VM 'A': duplicate VM name"},
      {"[{\"VM\": \"a\", \"Host\": \"HV02\", \"MemoryGB\": 1}]",
       "vms.json, VM 1, Host 'HV02': this host is not in the host files"},
      {"[{\"VM\": \"a\", \"Host\": \"HV01\", \"MemoryGB\": 1, \"State\": \"Busy\"}]",
       "vms.json, VM 1, State 'Busy': expected a state"},
      {"[{\"VM\": \"a\", \"Host\": \"HV01\", \"MemoryGB\": 300},"
       " {\"VM\": \"b\", \"Host\": \"HV01\", \"MemoryGB\": 300}]",
       "vms.json, VM 2: b does not fit on HV01; the VMs need 600 GiB and the hosts have 512 GiB: 1 "
       "VM cannot start"},
      {"[{\"VM\": \"a\", \"Host\": \"HV01\", \"MemoryGB\": 1}, {\"VM\": \"Total\", \"MemoryGB\": "
       "1}]",
       "vms.json, VM 2, Host '': expected the VM's host"},
      {"[{\"Name\": \"a\", \"MemoryGB\": 1}]", "vms.json: expected a name column (VM or Host)"},
      {"[{\"VM\": \"a\", \"Host\": \"HV01\", \"MemoryGB\": 1, \"Cluster\": \"A\"},"
       " {\"VM\": \"b\", \"Host\": \"HV01\", \"MemoryGB\": 1, \"Cluster\": \"B\"}]",
       "vms.json, VM 2, Cluster 'B': the previous rows belong to cluster A"},
  };
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct estate estate;
    check_row(i, !take(&estate, rows[i].json, &usual));
    cr_assert_not_null(strstr(text_get(&estate.error), rows[i].sentence), "row %zu: %s", i,
                       text_get(&estate.error));
    estate_free(&estate);
  }
}

Test(estate, machines_without_a_host_or_without_room) {
  static const char machines[] = "[{\"VM\": \"a\", \"MemoryGB\": 300}, {\"VM\": \"b\","
                                 " \"MemoryGB\": 300}, {\"VM\": \"c\", \"MemoryGB\": 200}]";
  const struct estate_options anyway = {.bandwidth = "10Gbit", .anyway = true};
  struct estate estate;
  cr_assert(take(&estate, machines, &anyway));
  cr_assert_eq(estate.machines[0].power, MACHINE_RUNNING);
  cr_assert_eq(estate.machines[1].power, MACHINE_OFF);
  cr_assert_eq(estate.machines[2].power, MACHINE_RUNNING);
  cr_assert_eq(estate.hosts[0].taken, UINT64_C(500) << 30);
  struct text scenario = {0};
  cr_assert(estate_write_scenario(&estate, &scenario), "%s", text_get(&estate.error));
  cr_assert_not_null(strstr(text_get(&scenario), "vm b on HV01 memory=300GiB"));
  cr_assert_not_null(strstr(text_get(&scenario), "b    HV01      Offline"));
  text_free(&scenario);
  estate_free(&estate);
}
