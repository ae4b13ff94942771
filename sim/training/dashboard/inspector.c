#include "sim/training/dashboard/inspector.h"
#include "model/nodes/node.h"
#include "model/storage/pool.h"
#include "sim/text/json_writer.h"
#include "sim/training/dashboard/inspection_sheet.h"
#include <string.h>

static const struct {
  const char *name;
  enum object_kind kind;
} kinds[] = {{"cluster", OBJECT_CLUSTER}, {"node", OBJECT_NODE},       {"role", OBJECT_GROUP},
             {"vm", OBJECT_VM},           {"network", OBJECT_NETWORK}, {"volume", OBJECT_RESOURCE}};

/* Returns false if the page does not show the object as this kind. */
static bool inspect(struct inspection *sheet, enum object_kind kind, uint32_t index) {
  const struct cluster *cluster = sheet->cluster;
  struct workload workload;
  if (kind == OBJECT_CLUSTER && cluster->created)
    inspect_cluster(sheet);
  else if (kind == OBJECT_NODE)
    inspect_node(sheet, index);
  else if (kind == OBJECT_NETWORK)
    inspect_network(sheet, index);
  else if (kind == OBJECT_GROUP && workload_of_group(cluster, index, &workload))
    inspect_role(sheet, workload);
  else if (kind == OBJECT_VM && workload_of_vm(cluster, index, &workload))
    inspect_vm(sheet, index);
  else if (kind == OBJECT_RESOURCE && cluster_resource(cluster, index)->type == TYPE_PHYSICAL_DISK)
    inspect_volume(sheet, index);
  else
    return false;
  return true;
}

/* Returns the object's name, or NULL if there is no such object.  There is one cluster and one
 * pool, so they are found by any name, also after a change of it. */
static const char *inspect_named(struct inspection *sheet, const char *kind, const char *name) {
  const struct cluster *cluster = sheet->cluster;
  if (strcmp(kind, "pool") == 0 && pool_exists(cluster)) {
    inspect_pool(sheet);
    return hardware_text(cluster, pool_device(cluster), HW_POOL_NAME);
  }
  size_t row = 0;
  while (row < sizeof kinds / sizeof kinds[0] && strcmp(kinds[row].name, kind) != 0)
    row++;
  if (row == sizeof kinds / sizeof kinds[0])
    return NULL;
  uint32_t index = row == 0 ? 0 : cluster_find(cluster, kinds[row].kind, name);
  return index != CLUSTER_NONE && inspect(sheet, kinds[row].kind, index)
             ? cluster_name(cluster, kinds[row].kind, index)
             : NULL;
}

void inspector_put(const struct world *world, const struct dashboard_query *query,
                   struct text *json) {
  const char *kind = query->inspect_kind;
  const struct cluster *cluster = world_view(world, 0);
  struct inspection sheet = {
      .world = world, .cluster = cluster, .query = query, .runs = nodes_taking_part(cluster) != 0};
  const char *found = inspect_named(&sheet, kind, query->inspect_name);
  if (found != NULL) {
    inspection_end(&sheet);
    json_begin_object(json, "inspection");
    json_put_string(json, "kind", kind);
    json_put_string(json, "name", found);
    json_put_string(json, "type", sheet.type);
    status_put(json, "status", sheet.status);
    if (sheet.explanation.used > 0)
      status_put(json, "explanation",
                 (struct status){text_get(&sheet.explanation), sheet.explanation_tone});
    json->failed |= sheet.explanation.failed;
    json_put_sequence(json, "sections", &sheet.sections);
    json_put_sequence(json, "actions", &sheet.actions);
    json_put_sequence(json, "dialogs", &sheet.dialogs);
    if (sheet.migration.used > 0 || sheet.migration.failed)
      json_put_value(json, "migration", &sheet.migration);
    json_end_object(json);
  }
  if (sheet.has_form)
    form_put(world, sheet.form, query->form, json);
  inspection_free(&sheet);
}
