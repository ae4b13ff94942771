/* Values of the cluster database that are read together, and ports that tell of batches (sdk-api
 * clusterregcreatereadbatch, clusterregcreatebatchnotifyport; MS-CMRP 3.1.4.2.114). */
#include "sim/clusapi/simulated_clusapi.h"
#include "tests/support/clusapi_lab.h"
#include "tests/support/test.h"
#include <stdio.h>
#include <string.h>

enum { SZ = 1, NUMBER = 4 };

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

static void put_text(char *text, size_t size, LPCWSTR wide_text) {
  size_t at = 0;
  for (; wide_text != NULL && wide_text[at] != 0 && at + 1 < size; at++)
    text[at] = (char)wide_text[at];
  text[at] = '\0';
}

/* --- reads --- */

Test(registry_batches, values_are_read_together, .init = open_lab, .fini = clusapi_lab_close) {
  const struct clusapi_table *api = backend.api;
  static const struct {
    const char *key, *name;
    CLUSTER_REG_COMMAND result;
    DWORD type, number; /* or the error */
  } rows[] = {
      {"", "Last", CLUSREG_READ_VALUE, NUMBER, 7},
      {NULL, "LAST", CLUSREG_READ_VALUE, NUMBER, 7},
      {"Jobs", "Missing", CLUSREG_READ_ERROR, 2, 0},
      {"Jobs", "Count", CLUSREG_READ_VALUE, NUMBER, 3},
      {"Nowhere", "Count", CLUSREG_READ_ERROR, 2, 0},
      {"Jobs", NULL, CLUSREG_READ_VALUE, NUMBER, 9},
      {"\\Jobs", "Count", CLUSREG_READ_ERROR, 87, 0},
  };
  enum { ROWS = sizeof rows / sizeof rows[0] };
  HREGREADBATCH batch = NULL;
  HREGREADBATCHREPLY reply = NULL;
  CLUSTER_READ_BATCH_COMMAND read;
  set(backup, "Last", 7);
  set(jobs, "Count", 2);
  set(jobs, "", 9);
  cr_assert_eq(api->ClusterRegCreateReadBatch(backup, &batch), 0);
  for (size_t i = 0; i < ROWS; i++)
    check_row(i, api->ClusterRegReadBatchAddCommand(
                     batch, rows[i].key == NULL ? NULL : wide(rows[i].key),
                     rows[i].name == NULL ? NULL : wide(rows[i].name)) == 0);
  set(jobs, "Count", 3); /* before the batch is carried out */
  cr_assert_eq(api->ClusterRegCloseReadBatch(batch, &reply), 0);
  set(jobs, "Count", 4);
  for (size_t i = 0; i < ROWS; i++) {
    char key[20], name[20];
    check_row(i, api->ClusterRegReadBatchReplyNextCommand(reply, &read) == 0);
    check_row(i, read.Command == rows[i].result && read.dwOptions == rows[i].type);
    if (read.Command == CLUSREG_READ_VALUE)
      check_row(i, read.cbData == 4 && memcmp(read.lpData, &rows[i].number, 4) == 0);
    else
      check_row(i, read.cbData == 0 && read.lpData == NULL);
    put_text(key, sizeof key, read.wzSubkeyName);
    put_text(name, sizeof name, read.wzValueName);
    check_row(i, strcmp(key, rows[i].key == NULL ? "" : rows[i].key) == 0);
    check_row(i, strcmp(name, rows[i].name == NULL ? "" : rows[i].name) == 0);
  }
  cr_assert_eq(api->ClusterRegReadBatchReplyNextCommand(reply, &read), 259);
  cr_assert_eq(api->ClusterRegCloseReadBatchReply(reply), 0);
  cr_assert_eq(api->ClusterRegCloseReadBatchReply(reply), 6);
  cr_assert_eq(api->ClusterRegCloseReadBatch(batch, &reply), 6);
}

/* --- notifications --- */

static HREGBATCHPORT open_port(HKEY key) {
  HREGBATCHPORT port = NULL;
  cr_assert_eq(backend.api->ClusterRegCreateBatchNotifyPort(key, &port), 0);
  return port;
}

/* A line for each command that is told, a "." for the end of each notification. */
static const char *heard(HREGBATCHPORT port) {
  static const char *const names[] = {"?",      "set",      "create", "delete key",
                                      "delete", "security", "was"};
  static char text[1024];
  size_t at = 0;
  text[0] = '\0';
  for (;;) {
    HREGBATCHNOTIFICATION notification = NULL;
    CLUSTER_BATCH_COMMAND command;
    LONG status = backend.api->ClusterRegGetBatchNotification(port, &notification);
    if (status != 0) {
      cr_assert_eq(status, WAIT_TIMEOUT);
      return text;
    }
    while (backend.api->ClusterRegBatchReadCommand(notification, &command) == 0) {
      char name[40];
      put_text(name, sizeof name, command.wzName);
      cr_assert_lt(command.Command, 7);
      at += (size_t)snprintf(text + at, sizeof text - at, "%s '%s'", names[command.Command], name);
      if (command.lpData != NULL)
        at += (size_t)snprintf(text + at, sizeof text - at, " %u:%u", command.dwOptions,
                               command.lpData[0]);
      at += (size_t)snprintf(text + at, sizeof text - at, "\n");
    }
    cr_assert_eq(backend.api->ClusterRegBatchCloseNotification(notification), 0);
    at += (size_t)snprintf(text + at, sizeof text - at, ".\n");
  }
}

struct step {
  const char *name;
  CLUSTER_REG_COMMAND command;
  DWORD number;
};

static LONG do_batch(HKEY key, const struct step *steps, size_t count) {
  HREGBATCH batch = NULL;
  cr_assert_eq(backend.api->ClusterRegCreateBatch(key, &batch), 0);
  for (size_t i = 0; i < count; i++) {
    bool sets = steps[i].command == CLUSREG_SET_VALUE;
    cr_assert_eq(backend.api->ClusterRegBatchAddCommand(
                     batch, steps[i].command, wide(steps[i].name), sets ? NUMBER : 0,
                     sets ? &steps[i].number : NULL, sets ? 4 : 0),
                 0);
  }
  return backend.api->ClusterRegCloseBatch(batch, true, NULL);
}

/* The example of MS-CMRP 3.1.4.2.114: what a value was precedes what becomes of it. */
Test(registry_batches, earlier_values_are_told, .init = open_lab, .fini = clusapi_lab_close) {
  static const struct step steps[] = {{"NotifyTest", CLUSREG_DELETE_VALUE, 0},
                                      {"NotifyTest", CLUSREG_SET_VALUE, 1},
                                      {"NotifyTest", CLUSREG_SET_VALUE, 2},
                                      {"NotifyTest", CLUSREG_DELETE_VALUE, 0}};
  HREGBATCHPORT port = open_port(backup);
  cr_assert_eq(do_batch(backup, steps, 4), 0);
  cr_assert_str_eq(heard(port), "delete 'NotifyTest'\n"
                                "set 'NotifyTest' 4:1\n"
                                "was 'NotifyTest' 4:1\n"
                                "set 'NotifyTest' 4:2\n"
                                "was 'NotifyTest' 4:2\n"
                                "delete 'NotifyTest' 4:2\n"
                                ".\n");
}

/* Each port hears of its key and of what is below it, by names that begin there. */
Test(registry_batches, each_port_has_its_key, .init = open_lab, .fini = clusapi_lab_close) {
  static const struct step first[] = {{"Last", CLUSREG_SET_VALUE, 1},
                                      {"Jobs", CLUSREG_CREATE_KEY, 0},
                                      {"Count", CLUSREG_SET_VALUE, 2},
                                      {"Jobs\\Full", CLUSREG_CREATE_KEY, 0},
                                      {"Size", CLUSREG_SET_VALUE, 3}};
  static const struct step second[] = {{"Backup", CLUSREG_DELETE_KEY, 0}};
  HREGBATCHPORT at_backup = open_port(backup), at_jobs = open_port(jobs),
                elsewhere = open_port(make(root, "Other"));
  cr_assert_eq(do_batch(backup, first, 5), 0);
  cr_assert_eq(do_batch(root, second, 1), 0);
  cr_assert_str_eq(heard(at_backup), "set 'Last' 4:1\n"
                                     "create 'Jobs'\n"
                                     "set 'Count' 4:2\n"
                                     "create 'Jobs\\Full'\n"
                                     "set 'Size' 4:3\n"
                                     ".\n"
                                     "delete key ''\n"
                                     ".\n");
  cr_assert_str_eq(heard(at_jobs), "create ''\n"
                                   "set 'Count' 4:2\n"
                                   "create 'Full'\n"
                                   "set 'Size' 4:3\n"
                                   ".\n"
                                   "delete key ''\n"
                                   ".\n");
  cr_assert_str_eq(heard(elsewhere), "");
}

/* Only batches are told (sdk-api clusterreggetbatchnotification), and only those that were done. */
Test(registry_batches, what_is_not_told, .init = open_lab, .fini = clusapi_lab_close) {
  const struct clusapi_table *api = backend.api;
  static const struct step fails[] = {
      {"Last", CLUSREG_SET_VALUE, 1}, {"Jobs", CLUSREG_DELETE_KEY, 0}, {"X", CLUSREG_SET_VALUE, 1}};
  static const struct step works[] = {{"Last", CLUSREG_SET_VALUE, 2}};
  HREGBATCHPORT port = open_port(root);
  HREGBATCHNOTIFICATION notification = NULL;
  CLUSTER_BATCH_COMMAND command;
  set(backup, "Last", 7);
  cr_assert_eq(do_batch(backup, fails, 3), 87);
  cr_assert_str_eq(heard(port), "");
  cr_assert_eq(do_batch(backup, works, 1), 0);
  cr_assert_str_eq(heard(port), "create 'Backup'\nwas 'Last' 4:7\nset 'Last' 4:2\n.\n");
  cr_assert_eq(do_batch(backup, works, 1), 0);
  cr_assert_eq(api->ClusterRegGetBatchNotification(port, &notification), 0);
  cr_assert_eq(api->ClusterRegCloseBatchNotifyPort(port), 0);
  cr_assert_eq(api->ClusterRegBatchReadCommand(notification, &command), 0, "it outlives the port");
  cr_assert_eq(api->ClusterRegGetBatchNotification(port, &notification), 6);
  cr_assert_eq(api->ClusterRegCloseBatchNotifyPort(port), 6);
  cr_assert_eq(api->ClusterRegCreateBatchNotifyPort((HKEY)(void *)group, &port), 6);
}

/* A call that could not be stored has done nothing: what it told is untold, what it took is there
 * again. */
Test(registry_batches, calls_are_taken_back, .init = open_lab, .fini = clusapi_lab_close) {
  static const struct step steps[] = {{"Last", CLUSREG_SET_VALUE, 1}};
  HREGBATCHNOTIFICATION notification = NULL;
  HREGBATCHPORT port = open_port(backup);
  simulated_clusapi_begin_call();
  cr_assert_eq(do_batch(backup, steps, 1), 0);
  simulated_clusapi_begin_call();
  cr_assert_eq(backend.api->ClusterRegGetBatchNotification(port, &notification), 0);
  simulated_clusapi_take_back();
  cr_assert_eq(backend.api->ClusterRegBatchCloseNotification(notification), 6);
  cr_assert_str_eq(heard(port), "set 'Last' 4:1\n.\n");
  simulated_clusapi_begin_call();
  cr_assert_eq(do_batch(backup, steps, 1), 0);
  simulated_clusapi_take_back();
  cr_assert_str_eq(heard(port), "");
}

static void expect_no_key_from(const char *path) {
  HKEY key = NULL;
  DWORD subkeys = 1;
  cr_expect_eq(backend.api->ClusterRegCreateKey(jobs, wide(path), 0, GENERIC_ALL, NULL, &key, NULL),
               ERROR_NOT_ENOUGH_MEMORY);
  cr_expect_null(key);
  cr_expect_eq(
      backend.api->ClusterRegQueryInfoKey(jobs, &subkeys, NULL, NULL, NULL, NULL, NULL, NULL), 0);
  cr_expect_eq(subkeys, 0);
}

/* The lab has room for 16 keys and values. */
Test(registry_batches, a_path_is_created_whole_or_not_at_all, .init = open_lab,
     .fini = clusapi_lab_close) {
  expect_no_key_from("a\\b\\c\\d\\e\\f\\g\\h\\i\\j\\k\\l\\m\\n\\o");
  while (backend.api->GetClusterKey(cluster, GENERIC_ALL) != NULL)
    continue;
  expect_no_key_from("a");
}
