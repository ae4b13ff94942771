/* "What to do" lists a command once, even if the remedies of several questions have it. */
#include "sim/planning/planner/cluster_report.h"
#include "tests/support/test.h"

#define FOR_LOSS     "To keep the VMs running after a failure, move., \tA, \tB,  It lasts., "
#define FOR_PATCHING "To patch without downtime, move., "

static void advise(struct report_answer *answer, const char *commands) {
  answer->verdict.negative = true;
  verdict_action(&answer->verdict, ACTION_COMMANDS, "move");
  verdict_commands(&answer->verdict, commands);
  verdict_explain(&answer->verdict, "It lasts.");
}

Test(repeated_actions, are_listed_once) {
  static const struct {
    const char *commands, *listed;
  } rows[] = {{"A\nB", " The steps for that are listed above."},
              {"B", " The steps for that are listed above."},
              {"A\nC", "\tC,  That also needs 1 of the commands further above.,  It lasts."},
              {"C\nD\nC", "\tC, \tD, \tC,  It lasts."}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    struct cluster_report report = {0};
    struct string_list lines = {0};
    struct text listed = {0}, expected = {0};
    for (size_t k = 0; k < QUESTION_COUNT; k++)
      report.answers[k].state = ANSWER_FOUND;
    advise(&report.answers[QUESTION_LOSE], "A\nB");
    advise(&report.answers[QUESTION_PATCH], rows[i].commands);
    cluster_report_actions(&report, &lines);
    string_list_join(&lines, &listed);
    text_format(&expected, FOR_LOSS FOR_PATCHING "%s", rows[i].listed);
    cr_assert_str_eq(text_get(&listed), text_get(&expected));
    text_free(&listed);
    text_free(&expected);
    string_list_free(&lines);
    cluster_report_free(&report);
  }
}
