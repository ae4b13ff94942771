/* Gets a cluster, and exits with 0 if that works and LINE succeeds.
 *   set_up_program call [LINE]   from the environment, with a call of ClusAPI
 *   set_up_program open FILE     through WsfcsimOpen()
 *   set_up_program start TEXT    through WsfcsimStart()
 */
#include <clusapi.h>
#include <stdio.h>
#include <string.h>
#include <wsfcsim.h>

/* Exported for the Win32 backend, and declared in no installed header. */
DWORD WINAPI WsfcsimStart(const char *scenario);

int main(int argc, char **argv) {
  if (argc < 2)
    return 2;
  if (argc == 3 && strcmp(argv[1], "open") == 0) {
    char *answer = WsfcsimOpen(argv[2], NULL, NULL);
    puts(answer != NULL ? answer : "");
    WsfcsimFree(answer);
    return 0;
  }
  if (argc == 3 && strcmp(argv[1], "start") == 0)
    return WsfcsimStart(argv[2]) == 0 && OpenCluster(NULL) != NULL ? 0 : 2;
  if (OpenCluster(NULL) == NULL)
    return 2;
  return argc == 2 || WsfcsimRun(argv[2]) == 0 ? 0 : 2;
}
