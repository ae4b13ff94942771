/* Any bytes as a submission and as a course submission. Each lab is refused with a message, or
 * replayed in a small lab. */
#include "sim/training/labs/course_submission.h"
#include "sim/training/labs/lab_replay.h"
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* Repeated faults reach the limit of steps, which takes longer than a fuzzer waits. */
static bool is_slow(const struct submission *submission) {
  for (size_t i = 0; i < submission->count; i++)
    if (strstr(submission->commands[i].text, "every=") != NULL ||
        strstr(submission->commands[i].text, "mean=") != NULL)
      return true;
  return submission->end > UINT64_C(86400000000);
}

static void replay(struct submission *submission) {
  static const char text[] =
      "host A memory=8GiB\nhost B memory=8GiB\nnetwork LAN bandwidth=10Gbit\n"
      "vm V on A memory=1GiB\nNew-Cluster L -Node A,B\nAdd-ClusterVirtualMachineRole V\n"
      "task \"Move V.\"\ncheck group V OwnerNode B\ncheck downtime V below 2s\n"
      "check never node A State Down\ncheck commands without \"-Drain\"\n"
      "check never moved resource *\ncheck never changed group V,Cl* Priority\n"
      "check never turned-off vm V\ncheck never unlocked vm *\ncheck never removed node A,B\n"
      "check never node * NodeWeight 0\npermit shares \\\\fs\\w*\npermit faults host *\n"
      "permit faults service A,B\npermit faults partition A B cut\npermit faults link * B\n"
      "permit faults vm V\npermit faults resource\npermit faults network\npermit faults storage\n";
  char error[LAB_ERROR_SIZE];
  struct lab *lab = lab_parse("move", text, strlen(text), error);
  if (lab == NULL)
    abort();
  submission->digest = lab->digest;
  struct lab_verdict verdict = lab_replay(lab, submission);
  if ((verdict.result == LAB_SOLVED) != (verdict.details.used == 0))
    abort();
  lab_verdict_free(&verdict);
  lab_free(lab);
}

/* No lab may be missing without a message. Only the first is replayed, to keep the fuzzer fast. */
static void read_course(const char *bytes, size_t size) {
  char error[LAB_ERROR_SIZE];
  struct course_reader reader;
  struct submission submission;
  bool is_course = course_reader_open(&reader, bytes, size);
  while (is_course && course_reader_next(&reader, &submission, error)) {
    if (error[0] == '\0' && reader.found == 1 && !is_slow(&submission))
      replay(&submission);
    submission_free(&submission);
  }
  if (is_course && reader.problem[0] == '\0' &&
      (reader.found == 0 || reader.found != reader.announced || reader.trainee[0] == '\0'))
    abort();
  course_reader_close(&reader);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
  char error[LAB_ERROR_SIZE] = "";
  struct submission submission;
  bool ok = submission_parse((const char *)data, size, &submission, error);
  if (ok != (error[0] == '\0'))
    abort();
  if (ok && !is_slow(&submission))
    replay(&submission);
  submission_free(&submission);
  read_course((const char *)data, size);
  return 0;
}
