/* Lines of the scenario language through libclusapi.so, and another cluster for the process. */
#include <assert.h>
#include <clusapi.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>
#include <wsfcsim.h>

static int problems;

static void look(const char *what, char *answer, const char *part) {
  if (answer == NULL || strstr(answer, part) == NULL) {
    printf("%s: expected %s in\n  %s\n", what, part, answer == NULL ? "NULL" : answer);
    problems++;
  }
  WsfcsimFree(answer);
}

static void run(const char *line, const char *part) {
  look(line, WsfcsimCommand(line), part);
}

static void expect(const char *what, int holds) {
  if (!holds) {
    printf("%s\n", what);
    problems++;
  }
}

static const char *file(const char *name, const char *content) {
  FILE *stream = fopen(name, "w");
  assert(stream != NULL);
  assert(fputs(content, stream) >= 0 && fclose(stream) == 0);
  return name;
}

static void typed_answers(void) {
  run("Get-VM SQL01", "\"IsClustered\":true,\"MemoryStartup\":4294967296,");
  run("Get-VM SQL01", "\"IsClustered\":\"True\",\"MemoryStartup\":\"4294967296\",");
  run("Get-VM SQL01", "\"ParentSnapshotName\":null");
  run("Get-VM X", "\"id\":\"InvalidParameter\",\"category\":\"InvalidArgument\",\"exception\":"
                  "\"VirtualizationException\"}]");
  run("Get-VM X -ErrorAction Ignore", "\"errors\":[]");
  run("Get-ClusterNode X,NODE1",
      "\"values\":[{\"Name\":\"NODE1\",\"State\":\"Up\",\"Type\":\"Node\"}],\"errors\":[{"
      "\"message\":\"The node 'X' could not be read.\",\"status\":5042,");
  run("Add-ClusterGroup 'Web, \"east\" {'", "\"refused\":false");
  run("New-ClusterGroupSet 01 -Group 'Web, \"east\" {',SQL01",
      "{\"Name\":\"01\",\"GroupNames\":[\"SQL01\",\"Web, \\\"east\\\" {\"],\"ProviderNames\":[],");
  run("Get-ClusterGroupSet", "\"IsGlobal\":false,\"StartupDelay\":20}");
  run("Test-Cluster -Include Network", "\"notices\":[\"Network - ");
  run("Suspend-ClusterNode NODE1,NODE2",
      "\"values\":[{\"Name\":\"NODE1\",\"State\":\"Paused\",\"Type\":\"Node\"},{\"Name\":\"NODE2\","
      "\"State\":\"Paused\",\"Type\":\"Node\"}],");
  look("a fresh cluster", WsfcsimOpen(NULL, NULL, NULL), "\"ok\":true");
}

/* What a line does, ClusAPI sees, and the other way round. */
static void lines_and_calls(void) {
  HCLUSTER cluster = OpenCluster(NULL);
  HNODE node = OpenClusterNode(cluster, TEXT("NODE1"));
  run("Get-VM", "\"objects\":[{\"Name\":\"SQL01\",\"State\":\"Running\",");
  run("Suspend-ClusterNode NODE1", "\"refused\":false");
  expect("a line paused the node", GetClusterNodeState(node) == ClusterNodePaused);
  expect("a call resumed it", ResumeClusterNode(node) == 0);
  run("Get-ClusterNode NODE1", "{\"Name\":\"NODE1\",\"State\":\"Up\",\"Type\":\"Node\"}");
  run("Get-ClusterNode NODE9", "\"refused\":true,\"output\":\"Get-ClusterNode : ");
  run("fault host NODE9 crash",
      "{\"ok\":false,\"error\":\"there is no host 'NODE9'\",\"column\":12");
  run("nonsense \"\\", "\"ok\":false");
  run("", "{\"ok\":true,\"time\":");
  run("# a comment", "\"output\":\"\",\"objects\":[],");
  look("no line", WsfcsimCommand(NULL), "\"status\":87}");
  run("check never vm SQL01 VmState 3", "\"failed\":false,\"succeeded\":true");
  run("check never node NODE1 State Paused", "\"failed\":true,\"succeeded\":false");
  run("check commands without Stop-VM", "known only in a scenario or a shell");
  /* Setup takes 3 seconds: half a line changes nothing. */
  run("timing setup=9s nonsense=1s", "\"ok\":false");
  run("move SQL01 node=NODE2", "ERROR_IO_PENDING (997)");
  run("advance 4s", "\"ok\":true");
  run("show migration SQL01", ": data transfer\\n");
  expect("handles outlive a wrong line", CloseClusterNode(node) && CloseCluster(cluster));
}

static const char *const small = "host A memory=8GiB\nNew-Cluster -Name OTHER -Node A\n";

static void other_clusters(void) {
  const char *scenario = file("scenario_lines.scn", small), *bad = file("wrong.scn", "host\n");
  const char *database = "scenario_lines.db";
  (void)unlink(database);
  look("a wrong scenario", WsfcsimOpen(bad, NULL, NULL), "\"error\":\"wrong.scn:1: ");
  look("no such scenario", WsfcsimOpen("missing.scn", NULL, NULL), "missing.scn");
  look("a wrong clock", WsfcsimOpen(NULL, NULL, "fast"), "the clock: expected slept");
  run("Get-Cluster", "{\"Name\":\"LAB\"}"); /* it goes on */
  look("a scenario", WsfcsimOpen(scenario, NULL, "virtual"), "\"ok\":true");
  run("Get-Cluster", "{\"Name\":\"OTHER\"}");
  look("a new database", WsfcsimOpen(scenario, database, NULL), "\"ok\":true");
  run("Suspend-ClusterNode A", "\"ok\":true");
  look("the lab", WsfcsimOpen(NULL, NULL, NULL), "\"ok\":true");
  run("Get-Cluster", "{\"Name\":\"LAB\"}");
  look("the database again", WsfcsimOpen(NULL, database, NULL), "\"ok\":true");
  run("Get-ClusterNode", "\"State\":\"Paused\"");
  look("the same one", WsfcsimOpen(NULL, database, NULL), "\"ok\":true");
  run("Get-ClusterNode", "\"State\":\"Paused\"");
}

/* What the checks of a lab say of the way, they have seen themselves. */
static void exercises(void) {
  const char *lab = file("lab.scn", "host A memory=8GiB\nhost B memory=8GiB\n"
                                    "network LAN bandwidth=10Gbit\nvm SQL01 on A memory=1GiB\n"
                                    "New-Cluster -Name L -Node A,B\n"
                                    "Add-ClusterVirtualMachineRole -VMName SQL01\n"
                                    "task \"Pause A.\"\nhint \"Suspend-ClusterNode\"\n"
                                    "Suspend-ClusterNode A\n"
                                    "check node A State Paused\ncheck ever node A State Paused\n"
                                    "check never node B State Paused\n"
                                    "check downtime SQL01 below 1s\n"
                                    "check commands without \"-Drain\"\ncheck within 1h\n");
  run("grade", "grade: no lab is active; start one with 'lab FILE'");
  run("lab", "\"ok\":false");
  run("lab missing.scn", "missing.scn");
  run("lab scenario_lines.scn", "scenario_lines.scn is not a lab: it has no task");
  run("lab lab.scn", "\"output\":\"Pause A.\\n\"");
  run("grade", "4 of 6 checks are met\\n");
  run("hint", "\"output\":\"Suspend-ClusterNode\\n\"");
  run("hint", "no more hints");
  HCLUSTER cluster = OpenCluster(NULL);
  HNODE node = OpenClusterNode(cluster, TEXT("A"));
  expect("a call pauses the node", PauseClusterNode(node) == 0);
  run("grade", "6 of 6 checks are met: lab solved");
  run("# Suspend-ClusterNode A -drain", "\"ok\":true");
  run("grade", "not met: check commands without \\\"-Drain\\\" (Suspend-ClusterNode A -drain)");
  run("Suspend-VM SQL01 nonsense", "\"ok\":false");
  run("Suspend-VM SQL01", "\"ok\":true");
  run("advance 2h", "\"ok\":true");
  run("grade", "not met: check within 1h (it took 7200.");
  run("grade", "{\"Check\":\"check downtime SQL01 below 1s\",\"Met\":\"False\",\"Found\":\"SQL01 "
               "did not run for 7");
  expect("the handles are closed", CloseClusterNode(node) && CloseCluster(cluster));
  look("the lab is over", WsfcsimOpen(lab, NULL, NULL), "\"ok\":true");
  run("hint", "no lab is active");
}

static BOOL WINAPI count_down(void *context, const char *progress) {
  int *left = context;
  expect("the progress names the role", strstr(progress, "Moving SQL01: ") == progress);
  run("show time", "\"ok\":true");
  run("Suspend-VM SQL01 nonsense", "\"ok\":false"); /* taking this back must not undo the move */
  look("a replacement during a wait", WsfcsimOpen(NULL, NULL, NULL), "\"status\":170");
  return --*left > 0;
}

static void callbacks(void) {
  int left = 2;
  look("the small lab", WsfcsimOpen(NULL, NULL, "virtual"), "\"ok\":true");
  run("advance 1min", "\"ok\":true");
  look("an abandoned wait",
       WsfcsimCommandEx("Move-ClusterVirtualMachineRole SQL01 NODE2", count_down, &left),
       "the wait was abandoned");
  run("Get-ClusterGroup SQL01", "\"OwnerNode\":\"NODE1\"");
  look("a sleep", WsfcsimCommandEx("advance 5min", count_down, &left), "\"ok\":true");
  expect("only the move has called back", left == 0);
  run("Get-ClusterGroup SQL01", "\"OwnerNode\":\"NODE2\"");
  left = 1000;
  look("a whole wait",
       WsfcsimCommandEx("Move-ClusterVirtualMachineRole SQL01 NODE1", count_down, &left),
       "\"OwnerNode\":\"NODE1\"");
  expect("it has called back several times", left < 998);
}

int main(void) {
  char said[4];
  FILE *errors = freopen("scenario_lines.stderr", "w+", stderr);
  assert(errors != NULL);
  typed_answers();
  lines_and_calls();
  other_clusters();
  callbacks();
  exercises();
  rewind(errors);
  expect("nothing is said on stderr", fread(said, 1, sizeof said, errors) == 0);
  return problems != 0;
}
