#ifndef SIM_SCENARIO_GAP_SUMMARY_H
#define SIM_SCENARIO_GAP_SUMMARY_H
/* What a process says about its gaps when it ends. */
#include "sim/scenario/gap_policy.h"

/* A file to which libclusapi appends its gaps, for the program that prints the summary. */
#define GAP_FILE_VARIABLE "WSFCSIM_GAP_FILE"
/* The address of the server, for the command of 'wsfcsim serve'. That server judges the gaps. */
#define GAP_SERVER_VARIABLE "WSFCSIM_GAP_SERVER"
/* Set if that server's summary also has MIGRATION_CODE_NOTE, so that its clients leave it out. */
#define GAP_NOTE_VARIABLE "WSFCSIM_GAP_NOTE"
/* Set if the process that judges the run has --strict, so that the tests of its command fail with
 * it. */
#define GAP_STRICT_JUDGE_VARIABLE "WSFCSIM_GAP_STRICT"
/* The user's PowerShell file that fills gaps. */
#define GAP_STAND_INS_VARIABLE "WSFCSIM_STAND_INS"

/* The PowerShell modules set this for the processes that their session starts. */
#define GAP_SESSION_VARIABLE "WSFCSIM_SESSION"
/* "a job" or "another process" completes the name of the gap if such a process has its own cluster.
 */
#define GAP_OF_SESSION "the session's cluster in "

#define MIGRATION_CODE_NOTE                                                                        \
  "According to MS-CMRP, only Windows Server 2008 R2 has VM_START_MIGRATION and "                  \
  "VM_CANCEL_MIGRATION. On later servers, use MoveClusterGroupEx. To test that, add the line "     \
  "'switch vm-migration-codes=invalid-function' to the scenario."

/* Appends a line for each gap that fails the run. */
void gap_policy_list_failures(const struct gap_policy *policy, const struct gap_record *record,
                              struct text *lines);

/* Appends the pattern for --allow-gap that accepts this gap. */
void gap_summary_add_pattern(const struct gap *gap, struct text *out);

/* Appends why this entry fails a test of Criterion or Pester, without a line end. */
void gap_summary_add_failure(const struct gap *entry, struct text *out);

/* Appends the list of gaps, why they fail the run, and what would accept them. */
void gap_summary_write(const struct gap_policy *policy, const struct gap_record *record,
                       struct text *out);

/* Prints that on stderr. */
void gap_summary_print(const struct gap_policy *policy, const struct gap_record *record);

/* Whether this process is a client of a server that prints the summary and judges the run. */
bool gap_server_judges(void);

/* Prints the summary of a client. If its server judges, this only says why strict mode fails. */
void gap_summary_print_as_client(const struct gap_policy *policy, const struct gap_record *record);

/* Adds the gaps of the file that GAP_FILE_VARIABLE names. Returns false if it cannot be read. */
bool gap_file_read(const char *path, struct gap_record *record);

#endif
