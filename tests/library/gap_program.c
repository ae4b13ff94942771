/* A ClusAPI program that uses what is not modelled, ignores the errors, and prints its record.
 * Usage: gap_program EXIT_CODE */
#include <clusapi.h>
#include <stdio.h>
#include <stdlib.h>
#include <wsfcsim.h>

static void say_goodbye(void) {
  puts("the exit handler ran");
}

static void run(const char *line) {
  WsfcsimFree(WsfcsimCommand(line));
}

int main(int count, char **arguments) {
  DWORD size = 0;
  if (count != 2 || atexit(say_goodbye) != 0)
    return 2;
  WsfcsimNoteGap("command", "Get-Erased", NULL);
  run("clear gaps");
  HCLUSTER cluster = OpenCluster(NULL);
  for (int i = 0; i < 2; i++)
    if (BackupClusterDatabase(cluster, u"C:\\backup") != ERROR_CALL_NOT_IMPLEMENTED ||
        GetLastError() != ERROR_CALL_NOT_IMPLEMENTED)
      return 2;
  (void)ClusterControl(cluster, NULL, CLUSCTL_CLUSTER_GET_CLUSDB_TIMESTAMP, NULL, 0, NULL, 0,
                       &size);
  (void)CloseCluster(cluster);
  run("Get-VMVideo SQL01");
  run("Suspend-ClusterNode NODE1");
  run("undo"); /* on a server, this replays the earlier lines */
  WsfcsimNoteGap("value", "a\tb", "my.c:7");
  WsfcsimFree(WsfcsimOpen(NULL, NULL, NULL));
  char *gaps = WsfcsimGaps();
  puts(gaps != NULL ? gaps : "");
  WsfcsimFree(gaps);
  return (int)strtol(arguments[1], NULL, 10);
}
