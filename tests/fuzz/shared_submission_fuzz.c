/* Any bytes as the commands of a submission from a server: a verdict, never a crash. */
#include "sim/testing/server/shared_submission.h"
#include <assert.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

static const char lab_text[] =
    "host A memory=8GiB\nhost B memory=8GiB\nnetwork N bandwidth=10Gbit\n"
    "New-Cluster -Name C -Node A,B\nvm V on A memory=1GiB\n"
    "Add-ClusterVirtualMachineRole -VMName V\ntask \"Move V.\"\n"
    "check group V OwnerNode B\ncheck commands without Quick\n";

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size) {
  char error[LAB_ERROR_SIZE];
  struct submission submission;
  struct lab *lab = lab_parse("move", lab_text, strlen(lab_text), error);
  assert(lab != NULL);
  if (submission_parse((const char *)bytes, size, &submission, error) &&
      shared_submission_is(&submission)) {
    submission.digest = lab->digest;
    struct lab_verdict verdict = shared_submission_replay(lab, &submission);
    assert((verdict.result == LAB_SOLVED) == (verdict.details.used == 0));
    lab_verdict_free(&verdict);
  }
  submission_free(&submission);
  lab_free(lab);
  return 0;
}
