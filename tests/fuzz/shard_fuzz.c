#define _POSIX_C_SOURCE 200809L /* mkdtemp, unlink */
/* Any bytes as the tables and manifest of a what-if shard: it is merged, or refused with a reason.
 * Form feeds separate the files, which follow the study in the order of enum shard_file. */
#include "sim/planning/whatif/shard.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

enum { PATH_SIZE = 64 };

/* The manifests of the corpus contain the digest of this text. */
static const char study_text[] = "host HV memory=64GiB\n"
                                 "network LAN bandwidth=10Gbit\n"
                                 "vm APP on HV memory=1GiB\n"
                                 "New-Cluster -Name LAB -Node HV\n"
                                 "Add-ClusterVirtualMachineRole -VMName APP\n"
                                 "trial\n"
                                 "fault host HV crash mean=3d for=1h\n"
                                 "horizon 7d\n";

static void write_file(const char *path, const void *bytes, size_t size) {
  FILE *file = fopen(path, "wb");
  if (file == NULL || fwrite(bytes, 1, size, file) != size || fclose(file) != 0)
    abort();
}

static void merge(const char *folder) {
  struct study study;
  struct findings findings;
  char error[1024] = "";
  if (!shard_merge(&folder, 1, false, &study, &findings, error, sizeof error) && error[0] == '\0')
    abort();
  findings_free(&findings);
  study_free(&study);
}

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size) {
  char folder[] = "/tmp/wsfcsim-fuzz-XXXXXX", paths[SHARD_FILE_COUNT][PATH_SIZE];
  if (mkdtemp(folder) == NULL)
    abort();
  for (size_t i = 0; i < SHARD_FILE_COUNT; i++)
    snprintf(paths[i], PATH_SIZE, "%s/%s", folder, shard_files[i]);
  write_file(paths[SHARD_STUDY], study_text, sizeof study_text - 1);
  for (size_t i = SHARD_TRIALS, at = 0; i < SHARD_FILE_COUNT && at < size; i++) {
    const uint8_t *end = memchr(bytes + at, '\f', size - at);
    size_t length = end == NULL ? size - at : (size_t)(end - bytes) - at;
    write_file(paths[i], bytes + at, length);
    at += length + 1;
  }
  (void)shard_number_in(folder);
  merge(folder);
  for (size_t i = 0; i < SHARD_FILE_COUNT; i++)
    (void)unlink(paths[i]);
  (void)rmdir(folder);
  return 0;
}
