#ifndef TESTS_GAPS_MEET_GAP_H
#define TESTS_GAPS_MEET_GAP_H
/* Meets the gap of one row of kinds.txt, which the environment names, and ignores the answer. */
#include <clusapi.h>
#include <stdlib.h>
#include <string.h>
#include <wsfcsim.h>

static inline void meet_gap(void) {
  const char *line = getenv("GAP_LINE"), *kind = getenv("GAP_KIND"), *name = getenv("GAP_NAME");
  HCLUSTER cluster = OpenCluster(NULL);
  if (kind == NULL || line == NULL)
    return;
  if (strcmp(kind, "function") == 0)
    (void)BackupClusterDatabase(cluster, u"C:\\backup");
  else if (strcmp(line, "-") == 0)
    WsfcsimNoteGap(kind, name, NULL);
  else
    WsfcsimFree(WsfcsimCommand(line));
}

#endif
