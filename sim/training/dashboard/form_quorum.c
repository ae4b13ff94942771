/* The form for the witness and the votes of the nodes. */
#include "model/properties/property_number.h"
#include "model/state/node_set.h"
#include "sim/text/amount_text.h"
#include "sim/training/dashboard/form.h"
#include "sim/training/dashboard/form_objects.h"
#include "sim/training/dashboard/property_text.h"
#include <string.h>

enum witness { NO_WITNESS, DISK_WITNESS, FILE_SHARE_WITNESS, CLOUD_WITNESS, DISK_ONLY };

static enum witness present_witness(const struct cluster *cluster) {
  if (cluster->witness == CLUSTER_NONE)
    return NO_WITNESS;
  enum resource_type type = cluster_resource(cluster, cluster->witness)->type;
  return cluster->disk_only                ? DISK_ONLY
         : type == TYPE_PHYSICAL_DISK      ? DISK_WITNESS
         : type == TYPE_FILE_SHARE_WITNESS ? FILE_SHARE_WITNESS
                                           : CLOUD_WITNESS;
}

/* A private property of the witness, or "" if the cluster is to get another kind of witness. */
static const char *witness_text(const struct cluster *cluster, bool same_kind,
                                enum property_row row, char text[NAME_BYTES_MAX]) {
  text[0] = '\0';
  if (same_kind)
    property_text_read(cluster, (struct property_holder){CONTROL_OBJECT_RESOURCE, cluster->witness},
                       row, text);
  return text;
}

static void add_disk(struct form *form, bool same_kind, const char *parameter) {
  const struct cluster *cluster = form->cluster;
  for (uint32_t i = 0; i < cluster->count[OBJECT_RESOURCE]; i++) {
    struct disk disk;
    bool is_witness =
        i == cluster->witness && cluster_resource(cluster, i)->type == TYPE_PHYSICAL_DISK;
    if (!is_witness && !form_disk_is_unassigned(cluster, i))
      continue;
    disk_of_resource(cluster, i, &disk);
    form_option(form, i, is_witness, "%s (%s)", cluster_name(cluster, OBJECT_RESOURCE, i),
                amount_of_bytes(disk.size).text);
  }
  uint32_t chosen = form_choice(form, "disk", "Disk");
  if (chosen == CLUSTER_NONE)
    form_help(form, "Add a disk to Available Storage first.");
  else if (!same_kind || chosen != cluster->witness)
    form_command(form, "Set-ClusterQuorum -%s %s", parameter,
                 AS_NAME(cluster_name(cluster, OBJECT_RESOURCE, chosen)));
}

static void add_file_share(struct form *form, bool same_kind) {
  char present[NAME_BYTES_MAX];
  const char *path = form_required_text(
      form, "share", "File share path",
      witness_text(form->cluster, same_kind, SCHEMA_FILE_SHARE_WITNESS_SHARE_PATH, present));
  form_help(form, "The form is \\\\SERVER\\SHARE.");
  if (!same_kind || strcmp(path, present) != 0)
    form_command(form, "Set-ClusterQuorum -FileShareWitness %s", AS_NAME(path));
}

static void add_cloud(struct form *form, bool same_kind) {
  char present[NAME_BYTES_MAX];
  const char *account = form_required_text(
      form, "account", "Azure storage account name",
      witness_text(form->cluster, same_kind, SCHEMA_CLOUD_WITNESS_ACCOUNT_NAME, present));
  const char *key = form_text(form, "key", "Azure storage account key", "");
  form_help(form, "Do not enter a real key: the command is saved with your work.");
  bool changed = !same_kind || strcmp(account, present) != 0;
  if (changed && key[0] == '\0')
    form_problem(form, "Enter a value.");
  if (changed || key[0] != '\0')
    form_command(form, "Set-ClusterQuorum -CloudWitness -AccountName %s -AccessKey %s",
                 AS_NAME(account), AS_NAME(key));
}

static void add_witness(struct form *form) {
  enum witness present = present_witness(form->cluster);
  form_option(form, NO_WITNESS, present == NO_WITNESS, "No witness");
  form_option(form, DISK_WITNESS, present == DISK_WITNESS, "Disk witness");
  form_option(form, FILE_SHARE_WITNESS, present == FILE_SHARE_WITNESS, "File share witness");
  if (form->cluster->level >= LEVEL_WS2016)
    form_option(form, CLOUD_WITNESS, present == CLOUD_WITNESS, "Cloud witness");
  form_option(form, DISK_ONLY, present == DISK_ONLY, "Disk only, without votes for the nodes");
  uint32_t kind = form_choice(form, "witness", "Witness");
  if (kind == DISK_WITNESS || kind == DISK_ONLY)
    add_disk(form, kind == present, kind == DISK_ONLY ? "DiskOnly" : "DiskWitness");
  else if (kind == FILE_SHARE_WITNESS)
    add_file_share(form, kind == present);
  else if (kind == CLOUD_WITNESS)
    add_cloud(form, kind == present);
  else if (kind != present)
    form_command(form, "Set-ClusterQuorum -NoWitness");
}

static void set_votes(struct form *form, uint64_t nodes, unsigned weight) {
  for (; nodes != 0; nodes &= nodes - 1)
    form_command(form, "(Get-ClusterNode %s).NodeWeight = %u",
                 AS_PATTERN(cluster_name(form->cluster, OBJECT_NODE, node_set_first(nodes))),
                 weight);
}

void form_quorum(struct form *form) {
  const struct cluster *cluster = form->cluster;
  uint64_t members = form_members(cluster), present = 0, wanted = 0;
  form_title(form, "Configure cluster quorum");
  add_witness(form);
  if (!property_schema_exists_in(cluster, property_schema_at(SCHEMA_NODE_NODE_WEIGHT)))
    return;
  for (uint32_t node = 0; node < cluster->count[OBJECT_NODE]; node++)
    if (property_configured(cluster, (struct property_holder){CONTROL_OBJECT_NODE, node},
                            SCHEMA_NODE_NODE_WEIGHT) != 0)
      present |= node_set_of(node) & members;
  form_node_options(form, members, present);
  struct form_selection voters = form_list(form, "votes", "Nodes that have a vote");
  for (size_t i = 0; i < voters.count; i++)
    wanted |= node_set_of(voters.values[i]);
  /* Votes are given before others are taken, so that some node has one at all times. */
  set_votes(form, wanted & ~present, 1);
  set_votes(form, present & ~wanted, 0);
}
