#ifndef SIM_SCENARIO_GAP_POLICY_H
#define SIM_SCENARIO_GAP_POLICY_H
/* Decides which gaps fail a run (docs/gaps.md). */
#include "sim/scenario/language/gap_record.h"
#include "sim/text/string_list.h"

#define GAP_STRICT_VARIABLE "WSFCSIM_STRICT"
#define GAP_ALLOW_VARIABLE  "WSFCSIM_ALLOW_GAP"

enum { GAP_EXIT_CODE = 1 };

enum gap_rule {
  GAPS_ARE_LISTED,
  GAPS_FAIL,      /* except harmless settings, and uses that are excused */
  GAPS_ARE_STRICT /* these fail too */
};

struct gap_policy {
  enum gap_rule rule;
  bool prints_note;    /* MIGRATION_CODE_NOTE, which fails nothing */
  bool has_options;    /* the user can give --allow-gap, and need not set the variable */
  bool has_advised;    /* the caller has printed the --allow-gap options already */
  bool excuses_set_up; /* a use is excused only if its line builds the cluster */
  const char *allowed; /* patterns with * and ?, separated by semicolons; may be NULL */
  const struct string_list *not_found; /* commands that Windows lacks too; may be NULL */
};

/* The policy for these values of the two variables. Either may be NULL. */
struct gap_policy gap_policy_of(const char *strict, const char *allowed);

/* For a session that is no test, such as a lab. A strict policy stays as it is. */
void gap_policy_only_list(struct gap_policy *policy);

/* Whether a pattern of the policy allows a gap of this kind and name. */
bool gap_policy_allows(const struct gap_policy *policy, const char *kind, const char *name);

/* Whether this entry of a record, or of its errors, fails the run. */
bool gap_policy_fails_entry(const struct gap_policy *policy, const struct gap *entry);

/* Whether any entry does. */
bool gap_policy_fails(const struct gap_policy *policy, const struct gap_record *record);

/* Excuses the uses in the record that the user has accepted with this policy. */
void gap_policy_excuse(const struct gap_policy *policy, struct gap_record *record);

#endif
