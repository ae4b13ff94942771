#include "tools/command/common/gap_options.h"
#include "sim/text/environment.h"
#include "tools/command/common/options.h"
#include "tools/command/subcommands.h"
#include <stdlib.h>
#include <uv.h>

static bool add_pattern(const struct command_option *option, const char *text, void *field) {
  (void)option;
  text_format(field, "%s;", text);
  return text[0] != '\0';
}

const struct command_option gap_option_table[] = {
    {"--allow-gap", "PATTERN", add_pattern, OPTION_FIELD(struct gap_options, allowed, struct text),
     .expected = "the name of a gap, which may contain * and ?",
     .help = "Accepts these gaps. A gap is something that is not modelled, and a test that meets "
             "one fails. The option can be repeated."},
    {"--strict", OPTION_FLAG(struct gap_options, strict),
     .help = "Also fails for a stored setting on which no result depends, such as a VLAN, and "
             "for the gaps of a session at a prompt or a lab."},
    {0}};

const struct command_option stand_in_option_table[] = {
    {"--stand-ins", OPTION_NONEMPTY_TEXT("FILE", struct gap_options, stand_ins),
     .expected = "a file",
     .help = "Runs this PowerShell file at the start of every runspace, to fill gaps."},
    {"--write-stand-ins", OPTION_NONEMPTY_TEXT("FILE", struct gap_options, stand_ins_to_write),
     .expected = "a file",
     .help = "Writes a new file with a line to fill in for each gap of the run."},
    {0}};

struct gap_policy gap_options_policy(const struct gap_options *options) {
  struct gap_policy policy =
      gap_policy_of(options->strict ? "1" : environment_value(GAP_STRICT_VARIABLE),
                    environment_value(GAP_ALLOW_VARIABLE));
  policy.prints_note = policy.prints_note || options->prints_note;
  policy.not_found = options->not_found;
  policy.has_options = true;
  policy.excuses_set_up = options->excuses_set_up;
  policy.has_advised = options->has_advised;
  if (options->only_lists || (options->is_client && gap_server_judges()))
    gap_policy_only_list(&policy);
  return policy;
}

int gap_options_export(struct gap_options *options) {
  const char *inherited = environment_value(GAP_ALLOW_VARIABLE);
  bool is_given = options->allowed.used > 0 || options->allowed.failed;
  text_add(&options->allowed, inherited != NULL ? inherited : "");
  bool ok = !is_given || (!options->allowed.failed &&
                          uv_os_setenv(GAP_ALLOW_VARIABLE, text_get(&options->allowed)) == 0);
  text_free(&options->allowed);
  if (ok && !options->is_client && gap_options_policy(options).prints_note)
    ok = uv_os_setenv(GAP_NOTE_VARIABLE, "1") == 0;
  if (ok && options->strict)
    ok = uv_os_setenv(GAP_STRICT_JUDGE_VARIABLE, "1") == 0;
  return ok ? EXIT_AS_EXPECTED : complain("out of memory");
}

int gap_options_export_with_stand_ins(struct gap_options *options) {
  if (gap_options_export(options) != EXIT_AS_EXPECTED ||
      !stand_in_file_find(options->stand_ins, options->stand_ins_path) ||
      (options->stand_ins_to_write != NULL && !stand_in_file_is_new(options->stand_ins_to_write)))
    return EXIT_UNUSABLE;
  bool ok = options->stand_ins_path[0] == '\0' ||
            uv_os_setenv(GAP_STAND_INS_VARIABLE, options->stand_ins_path) == 0;
  return ok ? EXIT_AS_EXPECTED : complain("out of memory");
}

int gap_options_conclude(const struct gap_options *options, const struct gap_record *record,
                         int status) {
  const struct gap_policy policy = gap_options_policy(options);
  if (options->failures != NULL)
    gap_policy_list_failures(&policy, record, options->failures);
  if (options->is_client)
    gap_summary_print_as_client(&policy, record);
  else
    gap_summary_print(&policy, record);
  if (options->runs_script && status != EXIT_AS_EXPECTED && record->count > 0 &&
      policy.rule != GAPS_ARE_LISTED && options->stand_ins_to_write == NULL)
    (void)complain("the script itself has failed, perhaps for lack of an answer. --allow-gap "
                   "supplies none.\nTo supply the answers, fill in the file that --write-stand-ins "
                   "FILE drafts, and give it to --stand-ins.");
  if (options->stand_ins_to_write != NULL &&
      !stand_in_file_write(options->stand_ins_to_write, record))
    return EXIT_UNUSABLE;
  return status == EXIT_AS_EXPECTED && gap_policy_fails(&policy, record) ? GAP_EXIT_CODE : status;
}
