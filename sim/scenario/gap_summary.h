#ifndef SIM_SCENARIO_GAP_SUMMARY_H
#define SIM_SCENARIO_GAP_SUMMARY_H
/* What a process says about its gaps when it ends, and whether strict mode fails it. */
#include "sim/scenario/language/gap_record.h"
#include "sim/text/string_list.h"

#define GAP_STRICT_VARIABLE "WSFCSIM_STRICT"
#define GAP_ALLOW_VARIABLE  "WSFCSIM_ALLOW_GAP"
/* A file to which libclusapi appends its gaps, for the program that prints the summary. */
#define GAP_FILE_VARIABLE "WSFCSIM_GAP_FILE"
/* The address of the server, for the command of 'wsfcsim serve'. That server prints the summary. */
#define GAP_SERVER_VARIABLE "WSFCSIM_GAP_SERVER"
/* Set if that server's summary also has MIGRATION_CODE_NOTE, so that its clients leave it out. */
#define GAP_NOTE_VARIABLE "WSFCSIM_GAP_NOTE"
/* The user's PowerShell file that fills gaps. */
#define GAP_STAND_INS_VARIABLE "WSFCSIM_STAND_INS"

#define MIGRATION_CODE_NOTE                                                                        \
  "According to MS-CMRP, only Windows Server 2008 R2 has VM_START_MIGRATION and "                  \
  "VM_CANCEL_MIGRATION. On later servers, use MoveClusterGroupEx. To test that, add the line "     \
  "'switch vm-migration-codes=invalid-function' to the scenario."

enum { GAP_EXIT_CODE = 1 };

struct gap_policy {
  bool strict;
  bool prints_note;    /* MIGRATION_CODE_NOTE, which fails nothing */
  const char *allowed; /* patterns with * and ?, separated by semicolons; may be NULL */
  const struct string_list *not_found; /* commands that Windows lacks too; may be NULL */
};

/* The policy for these values of the two variables. Either may be NULL. */
struct gap_policy gap_policy_of(const char *strict, const char *allowed);

/* Whether a pattern of the policy allows a gap of this kind and name. */
bool gap_policy_allows(const struct gap_policy *policy, const char *kind, const char *name);

/* Whether the policy is strict and the record has a gap that no pattern allows. */
bool gap_policy_fails(const struct gap_policy *policy, const struct gap_record *record);

/* Appends a line for each gap that fails the run. */
void gap_policy_list_failures(const struct gap_policy *policy, const struct gap_record *record,
                              struct text *lines);

/* Prints MIGRATION_CODE_NOTE on stderr if the policy and the record call for it, and says whether.
 */
bool gap_summary_print_note(const struct gap_policy *policy, const struct gap_record *record);

/* Prints the summary on stderr, unless the record is empty. */
void gap_summary_print(const struct gap_policy *policy, const struct gap_record *record);

/* The same for a client. If its server prints the summary, this only says why the run fails. */
void gap_summary_print_as_client(const struct gap_policy *policy, const struct gap_record *record);

/* Adds the gaps of the file that GAP_FILE_VARIABLE names. Returns false if it cannot be read. */
bool gap_file_read(const char *path, struct gap_record *record);

#endif
