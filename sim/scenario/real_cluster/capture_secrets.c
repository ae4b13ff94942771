/* Decides which texts a capture may contain.  Like the collector, it takes only the texts that it
 * knows to be names, IDs, addresses or paths.  Any other text can hold a password or a key. */
#include "sim/scenario/real_cluster/capture_state.h"

static bool is_public_text(const char *name) {
  static const char *const properties[] = {
      /* names */
      "AccountName", "AdapterName", "Aliases", "AntiAffinityClassNames", "DnsName", "DumpServices",
      "EnabledEventLogs", "ExcludeNetworks", "Network", "PreferredSite", "ServiceName", "ShareName",
      "SharedVolumeCompatibleFilters", "SharedVolumeIncompatibleFilters", "TunnelType", "Type",
      /* IDs */
      "AdminExtensions", "DependsOnSharedVolumes", "DiskGuid", "DiskIdGuid", "FaultDomainId",
      "MigrationExcludeNetworks", "MigrationNetworkOrder", "RDID",
      /* addresses */
      "Address", "MulticastAddress", "MulticastAddressRangeLower", "MulticastAddressRangeUpper",
      "SubnetMask",
      /* paths */
      "BackupPath", "ClusterDriverDirectory", "ConfigStoreRootPath", "CurrentDirectory",
      "DatabasePath", "DatabaseStorage", "DefaultSpoolDirectory", "DiskPath", "Drive",
      "LogFilePath", "Path", "SharePath", "VmStoreRootPath"};
  for (size_t i = 0; i < sizeof properties / sizeof properties[0]; i++)
    if (object_name_equal(name, properties[i]))
      return true;
  return false;
}

/* A vendor's property can have the name of one of Windows, and another meaning. */
bool capture_may_be_secret(const struct property_item *item, bool is_known) {
  if (item->syntax == PROPERTY_SYNTAX_DWORD || item->syntax == PROPERTY_SYNTAX_ULARGE_INTEGER)
    return false;
  return !is_known || !is_public_text(item->name);
}
