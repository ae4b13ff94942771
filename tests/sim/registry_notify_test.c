/* What notification ports tell of the cluster database and of resource types (sdk-api
 * registerclusternotify, createclusternotifyportv2; MS-CMRP 3.1.4.2.62). */
#include "tests/support/clusapi_lab.h"
#include "tests/support/test.h"
#include <stdio.h>
#include <string.h>

enum { NUMBER = 4, NAME = 0x10, VALUE = 0x40, SUBTREE = 0x80 };

static HCHANGE const none = (HCHANGE)INVALID_HANDLE_VALUE;
static HKEY root, backup, jobs;

static HKEY make(HKEY base, const char *path) {
  HKEY key = NULL;
  cr_assert_eq(backend.api->ClusterRegCreateKey(base, wide(path), 0, GENERIC_ALL, NULL, &key, NULL),
               0);
  return key;
}

static void set(HKEY key, const char *name, uint32_t number) {
  cr_assert_eq(backend.api->ClusterRegSetValue(key, wide(name), NUMBER, (const BYTE *)&number, 4),
               0);
}

static void open_lab(void) {
  clusapi_lab_open();
  root = backend.api->GetClusterKey(cluster, GENERIC_ALL);
  backup = make(root, "Backup");
  jobs = make(backup, "Jobs");
}

/* "change key name" of all that is told now, in both interfaces a line each. */
static const char *heard(HCHANGE port, bool second) {
  static char text[1024];
  WCHAR name[160];
  size_t at = 0;
  text[0] = '\0';
  for (;;) {
    DWORD units = 160, change = 0;
    DWORD_PTR key = 0;
    NOTIFY_FILTER_AND_TYPE type = {0, 0};
    DWORD status = second
                       ? backend.api->GetClusterNotifyV2(port, &key, &type, NULL, NULL, NULL, NULL,
                                                         NULL, NULL, name, &units, NULL, NULL, 0)
                       : backend.api->GetClusterNotify(port, &key, &change, name, &units, 0);
    if (status != 0) {
      cr_assert_eq(status, WAIT_TIMEOUT);
      return text;
    }
    at += (size_t)(second ? snprintf(text + at, sizeof text - at, "%u/%x %u ", type.dwObjectType,
                                     (unsigned)type.FilterFlags, (unsigned)key)
                          : snprintf(text + at, sizeof text - at, "%x %u ", (unsigned)change,
                                     (unsigned)key));
    for (DWORD i = 0; i < units; i++)
      text[at++] = (char)name[i];
    text[at++] = '\n';
    text[at] = '\0';
  }
}

/* The same changes, heard at three places. */
static void change_much(void) {
  set(backup, "Last", 7);
  set(jobs, "Count", 1);
  set(jobs, "Count", 2);
  HKEY made = make(jobs, "Full");
  set(root, "Site", 3);
  cr_assert_eq(backend.api->ClusterRegDeleteValue(jobs, wide("Count")), 0);
  cr_assert_eq(backend.api->ClusterRegDeleteKey(jobs, wide("Full")), 0);
  cr_assert_eq(backend.api->ClusterRegCloseKey(made), 0);
}

Test(registry_notify, a_key_with_and_without_what_is_below, .init = open_lab,
     .fini = clusapi_lab_close) {
  static const struct {
    HKEY *key;
    DWORD changes;
    const char *told;
  } rows[] = {
      {&backup, VALUE, "40 5 Backup\n"},
      {&backup, NAME | VALUE, "40 5 Backup\n"},
      {&jobs, NAME, "10 5 Backup\\Jobs\\Full\n10 5 Backup\\Jobs\\Full\n"},
      {&backup, VALUE | SUBTREE,
       "40 5 Backup\n40 5 Backup\\Jobs\n40 5 Backup\\Jobs\n40 5 Backup\\Jobs\n"},
      {&backup, NAME | SUBTREE, "10 5 Backup\\Jobs\\Full\n10 5 Backup\\Jobs\\Full\n"},
      {&backup, SUBTREE, ""},
      {&root, VALUE, "40 5 \n"},
  };
  HCHANGE ports[sizeof rows / sizeof rows[0]];
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    ports[i] = backend.api->CreateClusterNotifyPort(none, (HCLUSTER)INVALID_HANDLE_VALUE, 0, 0);
    check_row(i,
              backend.api->RegisterClusterNotify(ports[i], rows[i].changes, *rows[i].key, 5) == 0);
  }
  change_much();
  for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
    const char *told = heard(ports[i], false);
    cr_assert_str_eq(told, rows[i].told, "row %zu: %s", i, told);
  }
}

/* sdk-api createclusternotifyport: without SUBTREE of the root alone; the second interface too. */
Test(registry_notify, a_whole_cluster, .init = open_lab, .fini = clusapi_lab_close) {
  const struct clusapi_table *api = backend.api;
  HCHANGE top = api->CreateClusterNotifyPort(none, cluster, NAME | VALUE, 1);
  HCHANGE all = api->CreateClusterNotifyPort(none, cluster, VALUE | SUBTREE, 2);
  NOTIFY_FILTER_AND_TYPE filter = {CLUSTER_OBJECT_TYPE_REGISTRY,
                                   CLUSTER_CHANGE_REGISTRY_VALUE_V2 |
                                       CLUSTER_CHANGE_REGISTRY_SUBTREE_V2};
  HCHANGE second = api->CreateClusterNotifyPortV2(none, cluster, &filter, 1, 3);
  filter.FilterFlags = CLUSTER_CHANGE_REGISTRY_NAME_V2 | CLUSTER_CHANGE_REGISTRY_HANDLE_CLOSE_V2;
  cr_assert_eq(api->RegisterClusterNotifyV2(second, filter, jobs, 4), 0);
  set(jobs, "Count", 1);
  set(root, "Site", 3);
  HKEY more = make(root, "More");
  make(jobs, "Full");
  cr_assert_eq(api->ClusterRegCloseKey(jobs), 0);
  cr_assert_eq(api->ClusterRegCloseKey(more), 0);
  cr_assert_str_eq(heard(top, false), "40 1 \n10 1 More\n");
  cr_assert_str_eq(heard(all, false), "40 2 Backup\\Jobs\n40 2 \n");
  cr_assert_str_eq(heard(second, true), "8/8 3 Backup\\Jobs\n8/8 3 \n8/2 4 Backup\\Jobs\\Full\n"
                                        "8/10 4 \n");
}

/* Properties are values of their object's key, and objects come and go as keys. */
Test(registry_notify, objects_are_keys, .init = open_lab, .fini = clusapi_lab_close) {
  const struct clusapi_table *api = backend.api;
  HKEY of_group = api->GetClusterGroupKey(group, GENERIC_ALL), groups = NULL;
  HCHANGE port = api->CreateClusterNotifyPort(none, (HCLUSTER)INVALID_HANDLE_VALUE, 0, 0);
  cr_assert_eq(api->ClusterRegOpenKey(root, wide("Groups"), GENERIC_READ, &groups), 0);
  cr_assert_eq(api->RegisterClusterNotify(port, VALUE, of_group, 1), 0);
  cr_assert_eq(api->RegisterClusterNotify(port, NAME, groups, 2), 0);
  cr_assert_eq(api->RegisterClusterNotify(port, CLUSTER_CHANGE_GROUP_STATE, of_group, 2), 87);
  set(of_group, "Priority", 1000);
  const char *told = heard(port, false);
  cr_assert(strncmp(told, "40 1 Groups\\", 12) == 0 && strchr(told, '\n')[1] == '\0', "%s", told);
  HGROUP made = api->CreateClusterGroup(cluster, wide("A"));
  told = heard(port, false);
  cr_assert(strncmp(told, "10 2 Groups\\", 12) == 0 && strchr(told, '\n')[1] == '\0', "%s", told);
  cr_assert_eq(api->DeleteClusterGroup(made), 0);
  cr_assert_eq(strncmp(heard(port, false), "10 2 Groups\\", 12), 0);
}

/* What a call without effect does, and what is refused, nobody hears. */
Test(registry_notify, nothing_happened, .init = open_lab, .fini = clusapi_lab_close) {
  const struct clusapi_table *api = backend.api;
  HCHANGE port = api->CreateClusterNotifyPort(none, cluster, NAME | VALUE | SUBTREE, 1);
  make(root, "Backup");
  cr_assert_eq(api->ClusterRegDeleteKey(root, wide("Backup")), 5);
  cr_assert_eq(api->ClusterRegDeleteValue(root, wide("Site")), 2);
  cr_assert_str_eq(heard(port, false), "");
  cr_assert_eq(api->RegisterClusterNotify(port, VALUE, group, 1), 87);
  cr_assert_eq(api->ClusterRegDeleteKey(backup, wide("Jobs")), 0);
  cr_assert_eq(api->RegisterClusterNotify(port, VALUE, jobs, 1), 2, "the key is gone");
}

Test(registry_notify, resource_types, .init = open_lab, .fini = clusapi_lab_close) {
  const struct clusapi_table *api = backend.api;
  DWORD interval = 9000;
  NOTIFY_FILTER_AND_TYPE filters[] = {
      {CLUSTER_OBJECT_TYPE_CLUSTER, CLUSTER_CHANGE_CLUSTER_RESOURCE_TYPE_ADDED_V2},
      {CLUSTER_OBJECT_TYPE_RESOURCE_TYPE, CLUSTER_CHANGE_RESOURCE_TYPE_ALL_V2}};
  HCHANGE first = api->CreateClusterNotifyPort(none, cluster,
                                               CLUSTER_CHANGE_RESOURCE_TYPE_ADDED |
                                                   CLUSTER_CHANGE_RESOURCE_TYPE_DELETED |
                                                   CLUSTER_CHANGE_RESOURCE_TYPE_PROPERTY,
                                               1);
  HCHANGE second = api->CreateClusterNotifyPortV2(none, cluster, filters, 2, 2);
  HCHANGE one = api->CreateClusterNotifyPortV2(none, cluster, NULL, 0, 0);
  cr_assert_eq(api->CreateClusterResourceType(cluster, wide("My DB"), wide("My Database"),
                                              wide("my.dll"), 5000, 60000),
               0);
  cr_assert_eq(api->RegisterClusterResourceTypeNotifyV2(
                   one, cluster, CLUSTER_CHANGE_RESOURCE_TYPE_ALL_V2, wide("my db"), 3),
               0);
  cr_assert_eq(api->RegisterClusterResourceTypeNotifyV2(
                   one, cluster, CLUSTER_CHANGE_RESOURCE_TYPE_ALL_V2, wide("Other"), 3),
               5078);
  set(api->GetClusterResourceTypeKey(cluster, wide("My DB"), GENERIC_ALL), "IsAlivePollInterval",
      interval);
  set(api->GetClusterResourceTypeKey(cluster, wide("Generic Service"), GENERIC_ALL),
      "IsAlivePollInterval", interval);
  cr_assert_str_eq(heard(first, false), "20000 1 My DB\n40000 1 My DB\n40000 1 Generic Service\n");
  cr_assert_str_eq(heard(second, true), "1/40 2 My DB\n4/2 2 My DB\n4/2 2 Generic Service\n");
  cr_assert_str_eq(heard(one, true), "4/2 3 My DB\n");
  cr_assert_eq(api->DeleteClusterResourceType(cluster, wide("My DB")), 0);
  cr_assert_str_eq(heard(first, false), "10000 1 My DB\n");
  cr_assert_str_eq(heard(second, true), "4/1 2 My DB\n");
  cr_assert_str_eq(heard(one, true), "4/1 3 My DB\n");
}
