/* Runs scenario lines, makes one call that starts or cancels a migration, and prints its status.
 * Usage: migration_call LINES start|cancel|move OBJECT NODE ACCESS FLAGS INPUT
 * NODE is hHostNode, or the destination of a move.  Any ACCESS makes the handle read-only.  INPUT
 * is the input buffer in hexadecimal digits.  An empty argument stands for NULL. */
#include <assert.h>
#include <clusapi.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <wsfcsim.h>

enum { LINES = 1, CALL, OBJECT, NODE, ACCESS, FLAGS, INPUT, ARGUMENT_COUNT };

/* The result is valid until the next call. */
static const WCHAR *widen(const char *text) {
  static WCHAR wide[128];
  assert(strlen(text) < sizeof wide / sizeof wide[0]);
  for (size_t i = 0; i <= strlen(text); i++)
    wide[i] = (WCHAR)text[i];
  return wide;
}

int main(int count, char **arguments) {
  assert(count == ARGUMENT_COUNT);
  DWORD size = (DWORD)strlen(arguments[INPUT]) / 2;
  BYTE *input = size > 0 ? malloc(size) : NULL; /* exactly, so that ASan sees a read beyond it */
  for (size_t i = 0; i < size; i++) {
    const char digits[] = {arguments[INPUT][2 * i], arguments[INPUT][2 * i + 1], '\0'};
    input[i] = (BYTE)strtoul(digits, NULL, 16);
  }
  DWORD access = arguments[ACCESS][0] != '\0' ? GENERIC_READ : GENERIC_ALL;
  HCLUSTER cluster = OpenCluster(NULL);
  HNODE node = arguments[NODE][0] != '\0' ? OpenClusterNode(cluster, widen(arguments[NODE])) : NULL;
  HGROUP group = OpenClusterGroupEx(cluster, widen(arguments[OBJECT]), access, NULL);
  HRESOURCE resource = OpenClusterResourceEx(cluster, widen(arguments[OBJECT]), access, NULL);
  DWORD code = strcmp(arguments[CALL], "start") == 0 ? CLUSCTL_RESOURCE_VM_START_MIGRATION
                                                     : CLUSCTL_RESOURCE_VM_CANCEL_MIGRATION;
  DWORD flags = (DWORD)strtoul(arguments[FLAGS], NULL, 0);
  DWORD status = WsfcsimRun(arguments[LINES]);
  if (resource == NULL) /* the lines may have created it */
    resource = OpenClusterResourceEx(cluster, widen(arguments[OBJECT]), access, NULL);
  if (status != ERROR_SUCCESS)
    printf("%s\n", WsfcsimReason());
  else if (strcmp(arguments[CALL], "move") == 0)
    printf("%u\n", (unsigned)MoveClusterGroupEx(group, node, flags, input, size));
  else
    printf("%u\n",
           (unsigned)ClusterResourceControl(resource, node, code, input, size, NULL, 0, NULL));
  free(input);
  return status != ERROR_SUCCESS;
}
