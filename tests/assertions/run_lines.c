/* Runs its arguments as lines of the scenario language, and exits with 1 at the first that fails.
 *   run_lines status LINE...   through WsfcsimRun()
 *   run_lines json LINE...     through WsfcsimCommand(), whose members must agree with each other
 *   run_lines all LINE...      prints each answer of WsfcsimCommand(), and continues after a
 * failure
 */
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <wsfcsim.h>

static int run_for_status(const char *line) {
  DWORD status = WsfcsimRun(line);
  if ((status == 0) != (WsfcsimReason()[0] == '\0'))
    return 2;
  if (status != 0)
    printf("%u %s\n", (unsigned)status, WsfcsimReason());
  return status != 0;
}

static int run_for_json(const char *line) {
  char *answer = WsfcsimCommand(line);
  if (answer == NULL)
    return 2;
  bool succeeded = strstr(answer, "\"failed\":false,\"succeeded\":true") != NULL;
  bool failed = strstr(answer, "\"failed\":true,\"succeeded\":false") != NULL &&
                strstr(answer, "\"refused\":false") != NULL;
  puts(answer);
  WsfcsimFree(answer);
  if (succeeded)
    return 0;
  return failed ? 1 : 2;
}

int main(int count, char **arguments) {
  int end = count > 2 ? 0 : 2;
  for (int i = 2; i < count && end == 0; i++) {
    if (strcmp(arguments[1], "all") == 0)
      (void)run_for_json(arguments[i]);
    else
      end = strcmp(arguments[1], "json") == 0 ? run_for_json(arguments[i])
                                              : run_for_status(arguments[i]);
  }
  return end;
}
