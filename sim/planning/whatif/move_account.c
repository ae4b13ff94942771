#include "sim/planning/whatif/move_account.h"
#include "model/properties/property_number.h"
#include "model/state/fixed_point.h"
#include "sim/planning/whatif/outage.h"
#include "sim/planning/whatif/verdict.h"
#include "sim/requests/world_hardware.h"
#include "sim/scenario/reading/migration_figures.h"
#include "sim/scenario/reading/migration_reason.h"
#include "sim/text/amount_text.h"

enum { MOVES_NAMED = 3 };

static const struct {
  size_t column;
  const char *noun;
} setbacks[SETBACKS] = {{offsetof(struct outcome, migrations_failed), "failed live migration"},
                        {offsetof(struct outcome, drains_failed), "failed drain"},
                        {offsetof(struct outcome, moves_failed), "failed move"},
                        {offsetof(struct outcome, moves_refused), "refused move"},
                        {offsetof(struct outcome, migrations_unfinished), "unfinished migration"},
                        {offsetof(struct outcome, drains_unfinished), "unfinished drain"}};

void move_count_setback(struct outcome *outcome, struct move_account *account,
                        enum move_setback setback, const char *name) {
  ++*(uint64_t *)((char *)outcome + setbacks[setback].column);
  if (account != NULL)
    wording_add_once(&account->names[setback], name);
}

const char *move_option_name(uint64_t option) {
  static const char *const names[] = {"TCP/IP", "compression", "SMB"};
  assert(option <= OPTION_OF_SMB);
  return names[option];
}

/* The rate changes whenever another migration on the same network begins or ends. */
static uint64_t average_rate(const struct watched_migration *watched) {
  const struct migration_report *report = &watched->report;
  uint64_t length =
      migration_round_end(watched, report->round_count - 1) - report->rounds[0].started_at;
  return report->outcome == MIGRATION_OUTCOME_SUCCEEDED && length > 0
             ? fixed_point_multiply_divide(report->bytes, 1000000, length)
             : migration_send_rate(watched);
}

static void explain_migration(const struct world *world, uint32_t vm,
                              const struct watched_migration *watched, struct text *text) {
  const struct cluster *cluster = world_cluster(world);
  const struct migration_report *report = &watched->report;
  uint64_t option = world_host_performance(world, report->source);
  text_clear(text);
  text_format(text, "The live migration of %s %s %s. ", cluster_name(cluster, OBJECT_VM, vm),
              report->outcome == MIGRATION_OUTCOME_SUCCEEDED ? "took"
              : report->outcome == MIGRATION_OUTCOME_RUNNING ? "was still running after"
                                                             : "failed after",
              wording_duration(watched->until - report->requested_at).text);
  if (report->round_count > 0)
    text_format(text, "It sent %s at %s over %s, with %s. ", amount_of_bytes(report->bytes).text,
                amount_of_rate(average_rate(watched)).text,
                cluster_name(cluster, OBJECT_NETWORK, report->network), move_option_name(option));
  if (report->round_count > 0 && option == OPTION_OF_SMB &&
      property_in_force(cluster, SCHEMA_CLUSTER_SET_SMBBANDWIDTH_LIMIT) != 0)
    text_format(text, "SMBBandwidthLimitFactor allows %g %% of the host's bandwidth. ",
                (double)property_in_force(cluster, SCHEMA_CLUSTER_SMBBANDWIDTH_LIMIT_FACTOR) / 100);
  migration_reason_add(world, vm, text);
}

void move_count_migration(struct outcome *outcome, struct move_account *account,
                          const struct world *world, uint32_t vm) {
  struct watched_migration watched;
  const struct migration_report *report = &watched.report;
  migration_watch(world, vm, &watched);
  uint64_t time = watched.until - report->requested_at;
  uint64_t blackout = report->resumed_at != 0 ? report->resumed_at - report->stopped_at : 0;
  bool succeeded = report->outcome == MIGRATION_OUTCOME_SUCCEEDED;
  outcome->migrations += succeeded;
  outcome->uncompressed += report->round_count > 0 &&
                           world_cluster(world)->level >= LEVEL_WS2012R2 &&
                           world_host_performance(world, report->source) == OPTION_OF_TCP;
  if (!succeeded)
    move_count_setback(outcome, account,
                       report->outcome == MIGRATION_OUTCOME_RUNNING ? SETBACK_UNFINISHED_MIGRATION
                                                                    : SETBACK_FAILED_MIGRATION,
                       cluster_name(world_cluster(world), OBJECT_VM, vm));
  /* Another attempt is explained only while none has succeeded. */
  if (account != NULL && (succeeded ? time > outcome->longest_migration
                                    : outcome->migrations == 0 && time >= account->longest_time)) {
    explain_migration(world, vm, &watched, &account->longest);
    account->longest_time = time;
  }
  if (account != NULL && blackout > HARMLESS_BLACKOUT && blackout > account->blackout_time) {
    explain_migration(world, vm, &watched, &account->blackout);
    account->blackout_time = blackout;
  }
  if (succeeded && time > outcome->longest_migration)
    outcome->longest_migration = time;
}

bool move_has_more_setbacks(const struct outcome *a, const struct outcome *b) {
  for (enum move_setback i = 0; i < SETBACKS; i++)
    if (outcome_column(a, setbacks[i].column) > outcome_column(b, setbacks[i].column))
      return true;
  return false;
}

bool move_has_other_setbacks(const struct move_account *a, const struct move_account *b) {
  for (enum move_setback i = 0; i < SETBACKS; i++)
    for (const char *name = NULL; (name = string_list_next(&a->names[i], name)) != NULL;)
      if (!wording_list_has(&b->names[i], name))
        return true;
  return false;
}

bool move_say_setbacks(const struct outcome *outcome, const struct move_account *account,
                       enum move_setback first, const char *before, struct text *text) {
  struct string_list clauses = {0};
  for (enum move_setback i = first; i < SETBACKS; i++) {
    struct text clause = {0};
    uint64_t count = outcome_column(outcome, setbacks[i].column);
    if (count == 0)
      continue;
    text_add(&clause, wording_count(count, setbacks[i].noun).text);
    if (account != NULL && account->names[i].items.used > 0) {
      text_add(&clause, " (");
      wording_names(&clause, &account->names[i], MOVES_NAMED);
      text_add(&clause, ")");
    }
    verdict_take(&clauses, &clause);
  }
  bool has_any = clauses.items.used > 0;
  text_add(text, has_any ? before : "");
  wording_names(text, &clauses, SETBACKS);
  string_list_free(&clauses);
  return has_any;
}

void move_account_reasons(const struct move_account *account, struct string_list *reasons) {
  if (account->longest.used > 0)
    wording_add_once(reasons, text_get(&account->longest));
  if (account->blackout.used > 0)
    wording_add_once(reasons, text_get(&account->blackout));
}

void move_account_free(struct move_account *account) {
  for (enum move_setback i = 0; i < SETBACKS; i++)
    string_list_free(&account->names[i]);
  text_free(&account->longest);
  text_free(&account->blackout);
  *account = (struct move_account){0};
}
