/* The quorum resource through ClusAPI. */
#include "model/properties/property_list.h"
#include "tests/support/clusapi_lab.h"
#include "tests/support/test.h"
#include <string.h>

static const char *quorum(DWORD *type) {
  static char text[200];
  WCHAR name[64], path[64];
  DWORD name_units = 64, path_units = 64;
  size_t length = 0;
  cr_assert_eq(
      backend.api->GetClusterQuorumResource(cluster, name, &name_units, path, &path_units, type),
      0);
  for (size_t i = 0; name[i] != 0; i++)
    text[length++] = (char)name[i];
  text[length++] = '|';
  for (size_t i = 0; path[i] != 0; i++)
    text[length++] = (char)path[i];
  text[length] = '\0';
  return text;
}

static void take_disk(HRESOURCE quorum_disk, uint32_t signature) {
  uint8_t list[128];
  struct property_writer writer = property_writer_begin(list, sizeof list);
  property_writer_dword(&writer, "DiskSignature", signature);
  cr_assert(property_writer_end(&writer));
  cr_assert_eq(backend.api->ClusterResourceControl(quorum_disk, NULL,
                                                   CLUSCTL_RESOURCE_SET_PRIVATE_PROPERTIES, list,
                                                   (DWORD)writer.needed, NULL, 0, NULL),
               0);
}

/* sdk-api setclusterquorumresource, MS-CMRP ApiSetQuorumResource. */
Test(witness, of_a_program, .init = clusapi_lab_open, .fini = clusapi_lab_close) {
  const struct clusapi_table *api = backend.api;
  DWORD type = 7;
  struct disk disk = {
      .number = 1, .id = {.signature = 17}, .size = UINT64_C(1) << 30, .partition_count = 1};
  disk.partitions[0].letter = 'Q';
  cr_assert_eq(world_define_disk(world, &disk), 0);
  HGROUP core = api->OpenClusterGroup(cluster, wide("Cluster Group"));
  HGROUP storage = api->OpenClusterGroup(cluster, wide("Available Storage"));
  HRESOURCE quorum_disk = api->CreateClusterResource(storage, wide("Q"), wide("Physical Disk"), 0);
  cr_assert(core != NULL && quorum_disk != NULL);
  take_disk(quorum_disk, disk.id.signature);
  cr_assert_eq(api->SetClusterQuorumResource((HRESOURCE)(void *)group, NULL, CLUS_HYBRID_QUORUM),
               6);
  cr_assert_eq(api->SetClusterQuorumResource(resource, NULL, CLUS_HYBRID_QUORUM), 5021);
  cr_assert_eq(api->SetClusterQuorumResource(quorum_disk, NULL, CLUS_LEGACY_QUORUM), 5004);
  cr_assert_eq(api->SetClusterQuorumResource(quorum_disk, NULL, 4096), 87);
  cr_assert_eq(api->SetClusterQuorumResource(quorum_disk, NULL, CLUS_HYBRID_QUORUM), 5004);
  cr_assert_eq(api->OnlineClusterResource(quorum_disk), 997);
  world_run(world, 2000000, NULL, NULL);
  cr_assert_eq(api->SetClusterQuorumResource(quorum_disk, NULL, CLUS_HYBRID_QUORUM), 5928);
  cr_assert_eq(api->ChangeClusterResourceGroup(quorum_disk, core), 0);
  cr_assert_eq(api->SetClusterQuorumResource(quorum_disk, NULL, CLUS_NODE_MAJORITY_QUORUM), 87,
               "it is no witness");
  cr_assert_str_eq(quorum(&type), "|");
  cr_assert_eq(type, CLUS_NODE_MAJORITY_QUORUM);
  cr_assert_eq(api->SetClusterQuorumResourceEx(quorum_disk, NULL, CLUS_HYBRID_QUORUM, NULL), 0);
  cr_assert_eq(api->SetClusterQuorumResource(quorum_disk, NULL, CLUS_HYBRID_QUORUM), 0, "again");
  cr_assert_str_eq(quorum(&type), "Q|Q:\\Cluster\\");
  cr_assert_eq(type, CLUS_HYBRID_QUORUM);
  cr_assert_eq(api->SetClusterQuorumResource(quorum_disk, NULL, CLUS_LEGACY_QUORUM), 0);
  cr_assert_str_eq(quorum(&type), "Q|Q:\\Cluster\\");
  cr_assert_eq(type, CLUS_LEGACY_QUORUM);
  cr_assert_eq(api->ChangeClusterResourceGroup(quorum_disk, storage), 5928);
  cr_assert_eq(api->SetClusterQuorumResource(quorum_disk, NULL, CLUS_NODE_MAJORITY_QUORUM), 0);
  cr_assert_eq(api->ChangeClusterResourceGroup(quorum_disk, group), 0);
  cr_assert_eq(api->SetClusterQuorumResource(quorum_disk, NULL, CLUS_HYBRID_QUORUM), 0);
  cr_assert_eq(api->DestroyClusterGroup(group), 5026, "it holds the witness");
}
