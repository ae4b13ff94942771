/* Properties and group sets in a capture. */
#include "model/properties/property_schema.h"
#include "sim/scenario/real_cluster/capture_state.h"
#include <stdlib.h>
#include <string.h>

/* Set by other means, or no setting: what an object is, what it does, who may. */
static const char *const left_out[] = {
    "Name",
    "PersistentState",
    "CCFEpoch",
    "VmId",
    "AutoMetric", /* the twin has the metrics themselves, because it lacks the real speeds */
    "Security Descriptor",
    "Security",
    "ResourceSpecificData1",
    "ResourceSpecificData2",
    "ClusterUpgradeVersion",
    "WitnessDynamicWeight",
    "MigrationState"};

static bool is_left_out(const char *name) {
  for (size_t i = 0; i < sizeof left_out / sizeof left_out[0]; i++)
    if (object_name_equal(name, left_out[i]))
      return true;
  return false;
}

/* The item of this name in a list; false where there is none. */
static bool find_item(const struct object_answer *list, const char *name,
                      struct property_item *item) {
  struct property_cursor cursor;
  uint32_t status = property_cursor_begin(list->bytes, list->size, &cursor);
  while (status == WIN32_SUCCESS && cursor.left > 0) {
    status = property_cursor_next(&cursor, item);
    if (status == WIN32_SUCCESS &&
        object_name_equal(property_documented_name(item->name), property_documented_name(name)))
      return true;
  }
  return false;
}

static void add_string(const char *string, void *list) {
  string_list_add(list, string);
}

/* A value as the language writes it; false where it has no such form. */
static bool write_value(const struct property_item *item, struct text *text) {
  uint32_t number = 0;
  uint64_t large = 0;
  if (property_item_dword(item, &number) || property_item_ularge_integer(item, &large)) {
    object_value_text(item, text);
    return true;
  }
  struct text value = {0};
  struct string_list strings = {0};
  if (item->syntax == PROPERTY_SYNTAX_MULTI_SZ) {
    object_each_text(item, add_string, &strings);
    quoting_add_strings(text, &strings);
  } else {
    object_value_text(item, &value);
    quoting_add(text, text_get(&value), QUOTE_STRING);
  }
  string_list_free(&strings);
  text_free(&value);
  return item->syntax == PROPERTY_SYNTAX_MULTI_SZ || item->syntax == PROPERTY_SYNTAX_SZ;
}

struct class_list {
  struct capture *capture;
  struct text aliases;
};

static void add_class(const char *name, void *context) {
  struct class_list *list = context;
  text_format(&list->aliases, "%s%s", list->aliases.used > 0 ? "," : "",
              AS_STRING(capture_alias(&list->capture->aliases, ALIAS_OF_CLASS, name)));
}

/* An anonymized capture has only numbers of properties that the twin knows, and the anti-affinity
 * classes, because they decide where roles run. */
static bool is_withheld(struct capture *capture, const char *name, const struct property_item *item,
                        bool is_known) {
  struct class_list classes = {.capture = capture};
  if (!capture->aliases.wanted)
    return false;
  if (object_name_equal(item->name, "AntiAffinityClassNames") && is_known &&
      item->syntax == PROPERTY_SYNTAX_MULTI_SZ)
    object_each_text(item, add_class, &classes);
  if (classes.aliases.used > 0)
    capture_line(capture, "(Get-ClusterGroup %s).AntiAffinityClassNames = %s", name,
                 text_get(&classes.aliases));
  text_free(&classes.aliases);
  return !is_known ||
         (item->syntax != PROPERTY_SYNTAX_DWORD && item->syntax != PROPERTY_SYNTAX_ULARGE_INTEGER);
}

static void set(struct capture *capture, const char *giver, const char *name, bool is_private,
                const struct property_item *item, bool is_known) {
  struct text value = {0};
  const char *space = name[0] != '\0' ? " " : "";
  if (!write_value(item, &value) || strchr(text_get(&value) + 1, '\n') != NULL)
    text_format(capture->text, "# left out: %s of %s, whose format is not supported\n", item->name,
                giver);
  else if (!capture->assumed->with_secrets && capture_may_be_secret(item, is_known))
    text_format(capture->text, "# left out: %.*s of %s%s%s, which can hold a secret\n",
                (int)strcspn(item->name, "\r\n"), item->name, giver, space, name);
  else if (is_private)
    capture_line(capture, "%s%s%s | Set-ClusterParameter -Name %s -Value %s%s", giver, space, name,
                 AS_NAME(item->name), text_get(&value), is_known ? "" : " -Create");
  else
    capture_line(capture, "(%s%s%s).%s = %s", giver, space, name,
                 property_documented_name(item->name), text_get(&value));
  text_free(&value);
}

static void compare(struct capture *capture, const struct object_name *object, const char *giver,
                    bool is_private) {
  static struct object_answer real, twin;
  struct property_cursor cursor;
  struct property_item item, other;
  uint32_t number = 0;
  char name[QUOTED_SIZE] = "";
  struct object_name alias = *object;
  if (object->name != NULL) {
    alias.name = object->object == CONTROL_OBJECT_RESOURCE_TYPE
                     ? capture_type_name(capture, object->name)
                     : capture_alias(&capture->aliases, object->object, object->name);
    (void)quoting_write(alias.name, QUOTE_PATTERN, name);
  }
  if (object_writable_list(&capture->real, capture->cluster, object, is_private, &real) !=
          WIN32_SUCCESS ||
      object_writable_list(&capture->twin, capture->twin_cluster, &alias, is_private, &twin) !=
          WIN32_SUCCESS)
    return;
  uint32_t status = property_cursor_begin(real.bytes, real.size, &cursor);
  while (status == WIN32_SUCCESS && cursor.left > 0 && !capture->failed) {
    status = property_cursor_next(&cursor, &item);
    if (status != WIN32_SUCCESS || is_left_out(item.name))
      continue;
    if (property_item_dword(&item, &number) &&
        stated_properties_add(&capture->stated, &alias, is_private, item.name, number))
      continue;
    bool known = find_item(&twin, item.name, &other);
    bool same = known && other.syntax == item.syntax && other.size == item.size &&
                memcmp(other.data, item.data, item.size) == 0;
    if (!same && !is_withheld(capture, name, &item, known))
      set(capture, giver, name, is_private, &item, known);
  }
}

static void capture_properties(struct capture *capture, const struct object_name *object,
                               const char *giver) {
  compare(capture, object, giver, false);
  compare(capture, object, giver, true);
}

/* --- properties --- */

#define PROPERTIES_OF(function, kind, giver)                                                       \
  static bool function(struct scenario *scenario, HCLUSTER cluster, const char *name,              \
                       void *context) {                                                            \
    (void)scenario;                                                                                \
    (void)cluster;                                                                                 \
    capture_properties(context, &(struct object_name){kind, name}, giver);                         \
    return true;                                                                                   \
  }
PROPERTIES_OF(put_properties_of_node, CONTROL_OBJECT_NODE, "Get-ClusterNode")
PROPERTIES_OF(put_properties_of_network, CONTROL_OBJECT_NETWORK, "Get-ClusterNetwork")
PROPERTIES_OF(put_properties_of_group, CONTROL_OBJECT_GROUP, "Get-ClusterGroup")
PROPERTIES_OF(put_properties_of_resource, CONTROL_OBJECT_RESOURCE, "Get-ClusterResource")

/* Types that are left out are not asked: their resource DLLs may not be installed. */
static bool put_properties_of_type(struct scenario *scenario, HCLUSTER cluster, const char *name,
                                   void *context) {
  (void)scenario;
  (void)cluster;
  if (capture_has_resource_type(context, name))
    capture_properties(context, &(struct object_name){CONTROL_OBJECT_RESOURCE_TYPE, name},
                       "Get-ClusterResourceType");
  return true;
}

static void put_stated_line(void *capture, const char *line) {
  capture_line(capture, "%s", line);
}

void capture_settings(struct capture *capture) {
  capture->stated = (struct stated_properties){
      .twin = &capture->twin, .text = capture->text, .put = put_stated_line, .context = capture};
  capture_properties(capture, &(struct object_name){CONTROL_OBJECT_CLUSTER, NULL}, "Get-Cluster");
  capture_each(capture, CLUSTER_ENUM_RESTYPE, put_properties_of_type);
  capture_each(capture, CLUSTER_ENUM_NODE, put_properties_of_node);
  capture_each(capture, CLUSTER_ENUM_NETWORK, put_properties_of_network);
  capture_each(capture, CLUSTER_ENUM_GROUP, put_properties_of_group);
  capture_each(capture, CLUSTER_ENUM_RESOURCE, put_properties_of_resource);
  stated_properties_write(&capture->stated);
}

/* --- group sets --- */

struct set_list {
  struct capture *capture;
  const char *set;
  const char *format; /* of the line for one name */
};

static void put_in_set(const char *name, void *context) {
  const struct set_list *list = context;
  struct capture *capture = list->capture;
  bool is_provider = strstr(list->format, "Dependency") != NULL;
  capture_line(capture, "%s -Name %s %s %s", list->format, TWIN_WORD(capture, GROUPSET, list->set),
               is_provider ? "-Provider" : "-Group",
               is_provider ? TWIN_WORD(capture, GROUPSET, name) : TWIN_WORD(capture, GROUP, name));
}

static void put_list_of_set(struct capture *capture, const char *set, uint32_t code,
                            const char *cmdlet) {
  struct object_answer bytes = {0};
  const struct object_name object = {CONTROL_OBJECT_GROUPSET, set};
  struct set_list list = {capture, set, cmdlet};
  struct property_item names;
  if (object_texts(&capture->real, capture->cluster, &object, code, &bytes, &names) ==
      WIN32_SUCCESS)
    object_each_text(&names, put_in_set, &list);
  free(bytes.bytes);
}

static void put_set(struct capture *capture, const char *name) {
  static const char *const settings[] = {"StartupCount", "StartupDelay", "IsGlobal"};
  static const char *const triggers[] = {"Delay", "Delay", "Online", "OsHeartbeat",
                                         "ApplicationReady"};
  const struct object_name object = {CONTROL_OBJECT_GROUPSET, name};
  const char *quoted = TWIN_WORD(capture, GROUPSET, name);
  uint64_t real = 0;
  capture_line(capture, "New-ClusterGroupSet -Name %s", quoted);
  if (object_number(&capture->real, capture->cluster, &object, false, "StartupSetting", &real) ==
      WIN32_SUCCESS)
    capture_line(capture, "Set-ClusterGroupSet -Name %s -StartupSetting %s", quoted,
                 triggers[real <= 4 ? real : 0]);
  for (size_t i = 0; i < sizeof settings / sizeof settings[0]; i++)
    if (object_number(&capture->real, capture->cluster, &object, false, settings[i], &real) ==
        WIN32_SUCCESS)
      capture_line(capture, "Set-ClusterGroupSet -Name %s -%s %llu", quoted, settings[i],
                   (unsigned long long)real);
  put_list_of_set(capture, name, CLUSCTL_GROUPSET_GET_GROUPS, "Add-ClusterGroupToSet");
}

static bool put_set_and_groups(struct scenario *scenario, HCLUSTER cluster, const char *name,
                               void *context) {
  (void)scenario;
  (void)cluster;
  put_set(context, name);
  return true;
}

static bool put_providers(struct scenario *scenario, HCLUSTER cluster, const char *name,
                          void *context) {
  (void)scenario;
  (void)cluster;
  put_list_of_set(context, name, CLUSCTL_GROUPSET_GET_PROVIDER_GROUPSETS,
                  "Add-ClusterGroupSetDependency");
  return true;
}

/* Sets first, then what waits for what: a provider must be there. */
void capture_group_sets(struct capture *capture) {
  if (capture->real.level < LEVEL_WS2016)
    return;
  reader_group_sets(&capture->real, capture->cluster, put_set_and_groups, capture);
  reader_group_sets(&capture->real, capture->cluster, put_providers, capture);
}
