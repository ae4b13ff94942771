/* A forked process is a new client of the same cluster, and leaves its parent's handles alone. */
#include <clusapi.h>
#include <sys/wait.h>
#include <unistd.h>

int main(void) {
  int status = -1;
  HCLUSTER cluster = OpenCluster(NULL);
  pid_t child = fork();
  if (child == 0) {
    int refused = OpenClusterGroup(cluster, u"SQL01") == NULL && GetLastError() == 1722;
    _exit(refused && CloseCluster(cluster) &&
                  CreateClusterGroup(OpenCluster(NULL), u"Child") != NULL
              ? 0
              : 1);
  }
  if (child < 0 || waitpid(child, &status, 0) != child || status != 0)
    return 1;
  return OpenClusterGroup(cluster, u"Child") != NULL ? 0 : 2;
}
