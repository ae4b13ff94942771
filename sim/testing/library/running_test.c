#include "sim/testing/library/running_test.h"
#include "sim/clusapi/sdk/win32_types.h"
#include "sim/scenario/gap_summary.h"
#include "sim/text/environment.h"
#include <stdatomic.h>
#include <string.h>
#include <uv.h>

/* `is_gap` is false for a mistake of the test, which `clear gaps` does not erase.  A NULL `message`
 * erases the test's gaps. */
typedef void test_failer(const char *message, BOOL is_gap);

static test_failer *fail_pester_test;

/* Only for the PowerShell modules. */
void WINAPI WsfcsimFailTestsWith(test_failer *failer);
void WINAPI WsfcsimFailTestsWith(test_failer *failer) {
  fail_pester_test = failer;
}

/* The library does not link Criterion, so this is NULL unless the program has loaded it. */
static void *symbol_of_program(const char *name) {
  void *address = NULL;
#ifndef _WIN32
  uv_lib_t program;
  if (uv_dlopen(NULL, &program) == 0 && uv_dlsym(&program, name, &address) != 0)
    address = NULL;
  uv_dlclose(&program);
#else
  (void)name;
#endif
  return address;
}

bool running_test_is_criterions(void) {
  void *const *test = symbol_of_program("criterion_current_test");
  return test != NULL && *test != NULL;
}

/* Each test has a process of its own.  One failure is enough, and the exit lists all gaps. */
static void fail_criterion_test(const char *message) {
  static atomic_bool has_failed;
  struct { /* struct criterion_assert_stats */
    const char *message;
    bool passed;
    unsigned line;
    const char *file;
    void *next;
  } failure = {.message = message, .file = "wsfcsim"};
  void (*send)(void *failure) = NULL;
  if (atomic_exchange(&has_failed, true) || !running_test_is_criterions())
    return;
  void *address = symbol_of_program("criterion_send_assert");
  memcpy(&send, &address, sizeof send);
  if (send != NULL)
    send(&failure);
}

void running_test_fail(const struct gap_record *record) {
  struct text message = {.bytes = NULL};
  bool is_gap = record->count > 0;
  if (!is_gap && (record->errors == NULL || record->errors->count == 0))
    return;
  const struct gap *entry = is_gap ? record->gaps : record->errors->gaps;
  /* An unmet fault is found after its test, and a rehearsal has a verdict of its own. */
  if (strcmp(entry->kind, GAP_UNMET_FAULT) == 0 || environment_value("WSFCSIM_REHEARSAL") != NULL)
    return;
  gap_summary_add_failure(entry, &message);
  if (fail_pester_test != NULL)
    fail_pester_test(text_get(&message), is_gap);
  else
    fail_criterion_test(text_get(&message));
  text_free(&message);
}

void running_test_forget_gaps(void) {
  if (fail_pester_test != NULL)
    fail_pester_test(NULL, TRUE);
}
