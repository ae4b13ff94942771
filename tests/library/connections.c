/* Names that OpenCluster accepts, kinds of enumerations, and the two kinds of handles.
 * Runs on connections.scn; connections.tests.cmake checks the warning. */
#include <clusapi.h>
#include <stdio.h>

static unsigned failures;

static void expect(const char *what, size_t row, DWORD found, DWORD expected) {
  if (found == expected)
    return;
  printf("%s, row %u: %u instead of %u\n", what, (unsigned)row, (unsigned)found,
         (unsigned)expected);
  failures++;
}

static void check_names(void) {
  static const struct {
    LPCWSTR name;
    DWORD status;
  } rows[] = {{TEXT("lab.example.com"), ERROR_SUCCESS},
              {TEXT("B.example.com."), ERROR_SUCCESS},
              {TEXT("192.0.2.20"), ERROR_SUCCESS},
              {TEXT("127.0.0.1"), ERROR_SUCCESS},
              {TEXT("192.0.2.2"), RPC_S_SERVER_UNAVAILABLE},
              {TEXT("LAB.0.2.20"), RPC_S_SERVER_UNAVAILABLE},
              {TEXT("LAB..com"), RPC_S_SERVER_UNAVAILABLE},
              {TEXT(".example.com"), RPC_S_SERVER_UNAVAILABLE},
              {TEXT("SPARE.example.com"), RPC_S_SERVER_UNAVAILABLE}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
    expect("OpenCluster", i, OpenCluster(rows[i].name) != NULL ? ERROR_SUCCESS : GetLastError(),
           rows[i].status);
  DWORD state = 0;
  expect("GetNodeClusterState", 0, GetNodeClusterState(TEXT("SPARE.example.com"), &state),
         ERROR_SUCCESS);
  expect("GetNodeClusterState", 1, state, ClusterStateNotConfigured);
  /* The empty name may stand for the spare host, too. */
  expect("GetNodeClusterState", 2, GetNodeClusterState(TEXT(""), &state),
         ERROR_CLUSTER_NODE_NOT_FOUND);
}

static void check_enumerations(HCLUSTER cluster) {
  static const DWORD rows[][2] = {
      {CLUSTER_ENUM_SHARED_VOLUME_GROUP, 1},
      {CLUSTER_ENUM_SHARED_VOLUME_RESOURCE, 1},
      {(DWORD)CLUSTER_ENUM_INTERNAL_NETWORK, 1},
      {CLUSTER_ENUM_NODE | CLUSTER_ENUM_SHARED_VOLUME_GROUP | CLUSTER_ENUM_SHARED_VOLUME_RESOURCE,
       4}};
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    expect("ClusterOpenEnum", i, ClusterGetEnumCount(ClusterOpenEnum(cluster, rows[i][0])),
           rows[i][1]);
    expect("ClusterOpenEnumEx", i,
           ClusterGetEnumCountEx(ClusterOpenEnumEx(cluster, rows[i][0], NULL)), rows[i][1]);
  }
  static const DWORD of_type[][2] = {
      {0x100, 0}, {0x4, 0}, {0x100 | CLUSTER_RESOURCE_TYPE_ENUM_NODES, 2}};
  for (size_t i = 0; i < sizeof of_type / sizeof of_type[0]; i++) {
    HRESTYPEENUM items = ClusterResourceTypeOpenEnum(cluster, TEXT("IP Address"), of_type[i][0]);
    expect("ClusterResourceTypeOpenEnum", i, items != NULL, 1);
    expect("ClusterResourceTypeGetEnumCount", i, ClusterResourceTypeGetEnumCount(items),
           of_type[i][1]);
  }
}

/* Only AddClusterResourceNode is given handles of both kinds. */
static void check_handles(HCLUSTER local, HCLUSTER remote) {
  const HCLUSTER clusters[] = {local, remote};
  for (size_t i = 0; i < 2; i++) {
    HRESOURCE resource = OpenClusterResource(clusters[i], TEXT("Service"));
    HNODE same = OpenClusterNode(clusters[i], TEXT("B"));
    HNODE other = OpenClusterNode(clusters[1 - i], TEXT("B"));
    expect("handles of one kind", i, RemoveClusterResourceNode(resource, same), ERROR_SUCCESS);
    expect("handles of both kinds", i, AddClusterResourceNode(resource, other), ERROR_SUCCESS);
  }
}

int main(void) {
  HCLUSTER local = OpenCluster(NULL);
  check_names();
  check_enumerations(local);
  check_handles(local, OpenCluster(TEXT("LAB")));
  printf("%u failures\n", failures);
  return failures != 0;
}
