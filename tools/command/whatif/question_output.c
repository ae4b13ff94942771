#include "tools/command/whatif/question_output.h"
#include "sim/planning/planner/planning_question.h"
#include "sim/planning/whatif/answer.h"
#include "sim/scenario/language/caution_lines.h"
#include "sim/scenario/language/words.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/subcommands.h"
#include "tools/command/whatif/study_folder.h"
#include "tools/command/whatif/study_progress.h"
#include <string.h>

/* A shard, a printed study and a replay are about one cluster, so there a repeated name is an
 * error. */
static int refuse_question(struct question_cluster *cluster, const struct short_question *question,
                           struct study_order *order) {
  if (!cluster->name_is_repeated || order->shards > 0 || order->replays || question->print)
    return complain("whatif: %s", text_get(&cluster->error));
  string_list_free(&order->namesakes);
  order->namesakes = cluster->clusters;
  cluster->clusters = (struct string_list){0};
  return EXIT_UNUSABLE;
}

int question_output_study(const struct short_question *question, struct study_order *order,
                          struct study *study) {
  struct question_cluster cluster;
  *study = (struct study){0};
  bool ok = question_cluster_read(&cluster, question) && question_cluster_study(&cluster, study);
  text_add(&order->notes, text_get(&cluster.notes));
  if (order->shards == 0)
    print_text(stderr, text_get(&cluster.notes));
  if (ok && question->print)
    print_text(stdout, text_get(&cluster.study));
  int end = ok ? EXIT_AS_EXPECTED : refuse_question(&cluster, question, order);
  question_cluster_free(&cluster);
  return end;
}

/* The printed scenario keeps the cautions of the input.  A file that it includes has its own.
 * The question has its own line `processor-load`, with its growth and for its hosts. */
static void print_cautions(const struct planning *planning, const char *printed) {
  const struct scenario_file *file = &planning->study.file;
  const char *comment = CAUTIONS_COMMENT;
  struct words words;
  for (size_t i = 0; i < file->count; i++) {
    const struct scenario_command *line = &file->commands[i];
    if ((words_begin(line->text, "doubt", &words) || words_begin(line->text, "omitted", &words) ||
         (line->path == NULL && words_begin(line->text, "processor-load", &words))) &&
        (planning->planned.replaces ||
         (line->path == NULL && strstr(printed, line->text) == NULL))) {
      print_format(stdout, "%s%s\n", comment, line->text);
      comment = "";
    }
  }
}

static int print_cluster(const struct planning *planning) {
  if (!planning->planned.exists)
    return complain("whatif: --study: there is no cluster to print. %s",
                    text_get(&planning->verdict.headline));
  if (!planning->planned.replaces)
    print_text(stdout, text_get(&planning->cluster->commands));
  print_text(stdout, text_get(&planning->planned.commands));
  print_cautions(planning, text_get(&planning->cluster->commands));
  return EXIT_AS_EXPECTED;
}

int question_output_check(const struct verdict *verdict) {
  enum verdict_mark mark = verdict_mark(verdict);
  return mark == MARK_PROBLEM       ? EXIT_DIFFERENCE
         : mark == MARK_NOT_CHECKED ? EXIT_PARTIAL
                                    : EXIT_AS_EXPECTED;
}

static int report(const struct findings *findings, const struct study_order *order) {
  struct text answer = {0};
  int end = answer_print(findings, &answer) ? EXIT_AS_EXPECTED : complain("whatif: out of memory");
  if (end == EXIT_AS_EXPECTED)
    print_text(stdout, text_get(&answer));
  if (end == EXIT_AS_EXPECTED && order->out != NULL)
    end = study_folder_write(order, findings);
  text_free(&answer);
  return end == EXIT_AS_EXPECTED && order->check ? question_output_check(findings->verdict) : end;
}

int question_output_search(const struct short_question *question, struct study_order *order) {
  struct question_cluster cluster;
  struct planning planning = {.asked = question, .cluster = &cluster};
  if (order->trials > 0 || order->precision > 0 || order->shards > 0 || order->replays)
    return complain("whatif: --size, --headroom and --mobility run no trials: they exclude "
                    "--trials, --precision, --shard and --replay");
  if (order->out != NULL && study_folder_check(order->out, 0) != EXIT_AS_EXPECTED)
    return EXIT_UNUSABLE;
  bool ok = question_cluster_read(&cluster, question) &&
            planning_question_answer(&planning, order->seed, study_progress_is_stopped);
  text_add(&order->notes, text_get(&cluster.notes));
  print_text(stderr, text_get(&cluster.notes));
  int end = study_progress_is_stopped(NULL) ? EXIT_STOPPED
            : !ok                           ? refuse_question(&cluster, question, order)
            : question->print               ? print_cluster(&planning)
                                            : report(&planning.findings, order);
  planning_question_free(&planning);
  question_cluster_free(&cluster);
  return end;
}
