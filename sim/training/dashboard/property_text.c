#include "sim/training/dashboard/property_text.h"
#include "model/control/object_property.h"
#include "model/resources/resource_types.h"
#include "sim/scenario/language/quoting.h"

const struct property_meaning *property_text_meaning(enum property_row row,
                                                     const struct property_meaning *after) {
  static const struct property_meaning meanings[] = {
#define MEANS(row, number, words) {SCHEMA_##row, false, number, words},
#define UNIT(row, unit)           {SCHEMA_##row, true, 0, unit},
#include "sim/training/dashboard/property_meanings.def"
#undef MEANS
#undef UNIT
  };
  for (size_t i = after == NULL ? 0 : (size_t)(after - meanings) + 1;
       i < sizeof meanings / sizeof meanings[0]; i++)
    if (meanings[i].row == row)
      return &meanings[i];
  return NULL;
}

bool property_text_strings(const struct property_item *item, struct string_list *strings) {
  char string[NAME_BYTES_MAX];
  for (uint32_t at = 0; at + 2 <= item->size && (item->data[at] | item->data[at + 1]) != 0;
       at += object_text_size(item->data + at, item->size - at)) {
    if (!object_name_from_utf16le(item->data + at, item->size - at, string, sizeof string))
      return false;
    string_list_add(strings, string);
  }
  return true;
}

void property_text_read(const struct cluster *cluster, struct property_holder holder,
                        enum property_row row, char text[NAME_BYTES_MAX]) {
  struct property_value value;
  property_value_of_row(&(struct property_reader){.cluster = cluster, .holder = holder},
                        property_schema_at(row), &value);
  if (!object_name_from_utf16le(value.data, value.size, text, NAME_BYTES_MAX))
    text[0] = '\0';
}

static const struct {
  const char *cmdlet;
  enum object_kind kind;
} getters[] = {[CONTROL_OBJECT_RESOURCE] = {"Get-ClusterResource", OBJECT_RESOURCE},
               [CONTROL_OBJECT_RESOURCE_TYPE] = {"Get-ClusterResourceType", OBJECT_KIND_COUNT},
               [CONTROL_OBJECT_GROUP] = {"Get-ClusterGroup", OBJECT_GROUP},
               [CONTROL_OBJECT_NODE] = {"Get-ClusterNode", OBJECT_NODE},
               [CONTROL_OBJECT_NETWORK] = {"Get-ClusterNetwork", OBJECT_NETWORK},
               [CONTROL_OBJECT_CLUSTER] = {"Get-Cluster", OBJECT_CLUSTER}};

const char *property_text_holder(const struct cluster *cluster, struct property_holder holder) {
  return holder.object == CONTROL_OBJECT_RESOURCE_TYPE
             ? cluster_type_name(cluster, (enum resource_type)holder.index)
             : cluster_name(cluster, getters[holder.object].kind, holder.index);
}

void property_text_setter(const struct cluster *cluster, struct property_holder holder,
                          const struct property_schema *schema, struct text *line) {
  bool is_private = schema->scope == SCOPE_PRIVATE;
  text_format(line, "%s%s", is_private ? "" : "(", getters[holder.object].cmdlet);
  if (holder.object != CONTROL_OBJECT_CLUSTER)
    text_format(line, " %s", AS_PATTERN(property_text_holder(cluster, holder)));
  if (is_private)
    text_format(line, " | Set-ClusterParameter -Name %s -Value ", schema->name);
  else
    text_format(line, ").%s = ", schema->name);
}
