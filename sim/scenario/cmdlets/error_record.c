#include "sim/scenario/cmdlets/error_record.h"
#include "sim/scenario/cmdlets/name_pattern.h"
#include "sim/scenario/language/powershell_table.h"
#include "sim/scenario/language/quantity.h"

enum { PATTERNS_MAX = 2 };

/* clang-format off */
#define CMDLETS(...)      {__VA_ARGS__}
/* clang-format on */
#define ALL_CMDLETS       CMDLETS("*")
#define FAILOVER_CLUSTERS CMDLETS("*-Cluster*")
#define HYPER_V           CMDLETS("*-VM*", "*-VHD*")
#define WIN32_ANY         UINT32_MAX

static const struct {
  const char *cmdlets[PATTERNS_MAX];
  uint32_t status;
  const char *id, *category;
} rows[] = {
#define ERROR_RECORD(cmdlets, status, id, category) {cmdlets, WIN32_##status, id, category},
#include "sim/scenario/cmdlets/error_record.def"
#undef ERROR_RECORD
};

static bool is_among(const char *cmdlet, const char *const patterns[PATTERNS_MAX]) {
  for (size_t i = 0; i < PATTERNS_MAX && patterns[i] != NULL; i++)
    if (name_pattern_matches(patterns[i], cmdlet))
      return true;
  return false;
}

struct error_record error_record_of(const char *cmdlet, uint32_t status) {
  static const char *const hyper_v[PATTERNS_MAX] = HYPER_V;
  struct error_record record = {.exception = "ClusterCmdletException"};
  if (is_among(cmdlet, hyper_v))
    record.exception = "VirtualizationException";
  for (size_t i = 0; i < sizeof rows / sizeof rows[0] && record.id == NULL; i++)
    if ((rows[i].status == status || rows[i].status == WIN32_ANY) &&
        is_among(cmdlet, rows[i].cmdlets)) {
      record.id = rows[i].id;
      record.category = rows[i].category;
    }
  return record;
}

bool error_record_show(struct scenario *scenario, const struct words *words) {
  uint64_t status = 0;
  if (words->count < 3 || object_name_check(words->word[2].text, RESOURCE_NAME_UNITS_MAX) != NULL)
    return scenario_expected(scenario, words, 2, "the name of a cmdlet");
  if (words->count < 4 || !quantity_parse(words->word[3].text, QUANTITY_COUNT, &status) ||
      status > UINT32_MAX)
    return scenario_expected(scenario, words, 3, "a Win32 status, such as 5013");
  if (words->count > 4)
    return scenario_expected(scenario, words, 4, "the end of the line");
  const char *cmdlet = words->word[2].text;
  struct error_record record = error_record_of(cmdlet, (uint32_t)status);
  bool has_row = record.id != NULL;
  scenario_print_list(scenario,
                      MEMBERS(member_text("Id", has_row ? record.id : cmdlet),
                              member_text("Category", has_row ? record.category : "NotSpecified"),
                              member_text("Exception", record.exception)));
  return true;
}
