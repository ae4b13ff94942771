/* The main() of Criterion runs this test, although clusapi::win32 is linked first. */
#include <windows.h>

#include <clusapi.h>
#include <criterion/criterion.h>

Test(criterion_main, opens_the_cluster) {
  HCLUSTER cluster = OpenCluster(NULL);
  cr_assert(cluster != NULL);
  cr_assert(CloseCluster(cluster));
}
