/* Planners' files: what their columns and numbers mean. */
#include "model/hardware/automatic_action.h"
#include "sim/planning/import/cell_words.h"
#include "sim/planning/import/estate.h"
#include "sim/planning/import/planner_json.h"
#include "sim/planning/import/sizes.h"
#include "sim/planning/tables/header.h"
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

Test(estate, headers_match_by_their_words) {
  enum { KIB = 1 << 10, MIB = 1 << 20, GIB = 1 << 30, DIFFERS = -1 };
  static const struct {
    const char *header, *pattern;
    int64_t unit;
  } rows[] = {{"MemoryGB", "memory", GIB},
              {"Start RAM(GB)", "memory startup", GIB},
              {"*Memory (In MB)", "memory", MIB},
              {"MemoryAssigned(M)", "memory assigned", MIB},
              {"assigned_mem [KiB]", "vm? memory assigned", KIB},
              {"GB RAM", "memory", GIB},
              {"M\u00E9moire (Go)", "memory", GIB},
              {"VM Memory in bytes", "vm? memory", 1},
              {"Number of CPUs", "cpu count", 0},
              {"MemoryAssigned", "memory assigned", 0},
              {"MemoryAssigned", "memory", DIFFERS},
              {"Memory", "memory assigned", DIFFERS},
              {"Memory Memory", "memory", DIFFERS},
              {"Memory MB GB", "memory", DIFFERS},
              {"Memory usage %", "memory", DIFFERS},
              {"Video Ram KB", "memory", DIFFERS},
              {"", "memory", DIFFERS}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    const struct header header = header_parse(rows[i].header);
    struct header_match match = header_match(&header, rows[i].pattern, HEADER_BYTES);
    check_row(i, (match.quality == HEADER_DIFFERS ? DIFFERS : (int64_t)match.unit) == rows[i].unit);
  }
}

/* A word with a capital letter, an accent or punctuation in the table could never be found. */
Test(estate, every_listed_word_is_found_with_its_value) {
  static const struct {
    enum word_kind kind;
    uint64_t value;
    const char *words;
  } rows[] = {
#define WORDS(kind, value, words) {WORD_##kind, value, words},
#include "sim/planning/import/cell_words.def"
#undef WORDS
  };
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
    for (const char *p = rows[i].words; *p != '\0'; p += strspn(p, " ")) {
      char word[HEADER_SIZE];
      uint64_t value = UINT64_MAX;
      p += snprintf(word, sizeof word, "%.*s", (int)strcspn(p, " "), p);
      cr_assert(cell_word_find(rows[i].kind, word, &value) && value == rows[i].value, "%s", word);
    }
}

Test(estate, sizing_needs_no_hosts_and_takes_all_clusters) {
  static const char machines[] =
      "[{\"VM\": \"a\", \"Host\": \"x\", \"Cluster\": \"A\", \"MemoryGB\": 900, \"CPUs\": 96},"
      " {\"VM\": \"b\", \"Host\": \"y\", \"Cluster\": \"B\", \"MemoryGB\": 900}]";
  const struct estate_options sizing = {.bandwidth = "10Gbit", .vms_only = true};
  struct estate estate;
  struct text scenario = {0};
  cr_assert(take(&estate, machines, &sizing), "%s", text_get(&estate.error));
  cr_assert_eq(estate.largest_host.memory, UINT64_C(512) << 30);
  cr_assert_eq(estate.hosts[0].taken, UINT64_C(1800) << 30);
  cr_assert(estate_write_scenario(&estate, &scenario), "%s", text_get(&estate.error));
  text_free(&scenario);
  estate_free(&estate);
}

Test(estate, machines_that_are_left_out_or_turned_off_are_listed) {
  static const char machines[] =
      "[{\"VM\": \"a\", \"MemoryGB\": 600}, {\"VM\": \"b\", \"State\": 3},"
      " {\"VM\": \"d\"},"
      " {\"VM\": \"c\", \"MemoryGB\": 1}]";
  const struct estate_options anyway = {.bandwidth = "10Gbit", .anyway = true};
  struct estate estate;
  cr_assert(take(&estate, machines, &anyway), "%s", text_get(&estate.error));
  cr_assert_str_eq(string_list_next(&estate.turned_off, NULL), "a");
  cr_assert_str_eq(string_list_next(&estate.left_out, NULL), "b");
  cr_assert_str_eq(string_list_next(&estate.left_out_running, NULL), "d");
  cr_assert_eq(estate.machine_count, 2);
  estate_free(&estate);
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
              {"MemoryAssigned", "\"8.59E+09\"", 8192, NULL},
              {"MemoryAssigned", "\"1,28849E+10\"", 12288, NULL},
              {"MemoryAssigned", "\"9E+09\"", 0, "expected a size"}, /* too few digits */
              {"Memory", "\"8G\"", 8192, NULL},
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
              {"3,000", 3000, 3},
              {"3.000E+03", 3000, -1},
              {"62.5", -1, 62},
              {"62,5 %", -1, 62},
              {"100%", -1, 100},
              {"100.5", -1, -1},
              {"n/a", -1, -1},
              {"", -1, -1}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    uint64_t count = 0;
    double percent = 0;
    check_row(i, count_read(rows[i].text, &count) == (rows[i].count >= 0));
    check_row(i, rows[i].count < 0 || count == (uint64_t)rows[i].count);
    check_row(i, percent_read(rows[i].text, 100, &percent) == (rows[i].percent >= 0));
    check_row(i, rows[i].percent < 0 || (uint64_t)percent == (uint64_t)rows[i].percent);
  }
}

Test(estate, what_is_wrong_is_named) {
  static const struct {
    const char *json, *sentence;
  } rows[] = {
      {"[{\"VM\": \"a\", \"Host\": \"HV02\", \"MemoryGB\": 1}]",
       "vms.json, VM 1, Host 'HV02': this host is not in the host files"},
      {"[{\"VM\": \"a\", \"Host\": \"HV01\", \"MemoryGB\": 1, \"State\": \"Busy\"}]",
       "vms.json, VM 1, State 'Busy': expected a state"},
      {"[{\"VM\": \"a\", \"Host\": \"HV01\", \"MemoryGB\": 300},"
       " {\"VM\": \"b\", \"Host\": \"HV01\", \"MemoryGB\": 300}]",
       "vms.json, VM 2: b does not fit on HV01; the VMs need 600 GiB and the hosts have 512 GiB: 1 "
       "VM cannot start"},
      {"[{\"VM\": \"a\", \"Host\": \"HV01\", \"MemoryGB\": 1}, {\"VM\": \"b\", \"MemoryGB\": "
       "1}]",
       "vms.json, VM 2, Host '': expected the VM's host"},
      {"[{\"Name\": \"a\", \"DiskGB\": 1}]", "vms.json: expected a name column (VM or Host)"},
      {"[{\"VM\": \"a\", \"Host\": \"HV01\", \"MemoryGB\": 1, \"Cluster\": \"A\"},"
       " {\"VM\": \"b\", \"Host\": \"HV01\", \"MemoryGB\": 1, \"Cluster\": \"B\"}]",
       "with --place\n  A (1 VM)\n  B (1 VM)"},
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
