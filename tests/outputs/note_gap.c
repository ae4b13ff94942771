/* Records a difference from Windows, as the PowerShell modules do.  Usage: note_gap PLACE NAME */
#include <clusapi.h>
#include <wsfcsim.h>

int main(int count, char **arguments) {
  HCLUSTER cluster = count == 3 ? OpenCluster(NULL) : NULL;
  if (cluster == NULL)
    return 2;
  WsfcsimNoteGap("behaviour", arguments[2], arguments[1]);
  return CloseCluster(cluster) ? 0 : 2;
}
