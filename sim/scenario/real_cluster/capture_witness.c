/* Captures the quorum configuration. The witness resource has been captured already. */
#include "sim/scenario/reading/unread.h"
#include "sim/scenario/real_cluster/capture_state.h"
#include <string.h>

static void take_path(const struct property_item *item, void *context) {
  if (object_name_is(item->name, "SharePath") || object_name_is(item->name, "AccountName"))
    object_value_text(item, context);
}

void capture_witness(struct capture *capture) {
  WCHAR wide[SCENARIO_NAME_UNITS], folder[SCENARIO_NAME_UNITS];
  DWORD units = SCENARIO_NAME_UNITS, folder_units = SCENARIO_NAME_UNITS, type = 0;
  char name[NAME_BYTES_MAX] = "";
  struct resource_reading reading;
  struct text share = {0}, path = {0};
  if (unread_status(&capture->real,
                    capture->real.backend.api->GetClusterQuorumResource(
                        capture->cluster, wide, &units, folder, &folder_units, &type),
                    "witness", NULL) == WIN32_SUCCESS)
    scenario_narrow(wide, name);
  if (name[0] == '\0' ||
      reader_resource(&capture->real, capture->cluster, name, &reading) != WIN32_SUCCESS)
    return;
  (void)object_properties(&capture->real, capture->cluster,
                          &(struct object_name){CONTROL_OBJECT_RESOURCE, name}, true, take_path,
                          &share);
  if (capture->aliases.wanted && share.used > 0) {
    text_clear(&share);
    text_add(&share,
             strcmp(reading.type, "Cloud Witness") == 0 ? "witness" : "\\\\witness\\quorum");
  }
  if (strcmp(reading.type, "Physical Disk") == 0) {
    capture_line(capture, "Set-ClusterQuorum %s %s",
                 type == CLUS_LEGACY_QUORUM ? "-DiskOnly" : "-DiskWitness",
                 TWIN_WORD(capture, RESOURCE, name));
  } else if (strcmp(reading.type, "Cloud Witness") == 0 && share.used > 0) {
    quoting_add(&path, text_get(&share), QUOTE_STRING);
    capture_line(capture, "Set-ClusterQuorum -CloudWitness -AccountName %s -AccessKey secret",
                 text_get(&path));
  } else if (share.used > 0) {
    quoting_add(&path, text_get(&share), QUOTE_STRING);
    capture_line(capture, "Set-ClusterQuorum -FileShareWitness %s", text_get(&path));
  } else {
    text_format(capture->text, "# left out: the witness %s\n", TWIN_NAME(capture, RESOURCE, name));
  }
  text_free(&share);
  text_free(&path);
}
