#include <uv.h> /* on Windows it must precede the other headers of the system */

#include "model/state/object_name.h"
#include "sim/testing/library/call_observer.h"
#include "sim/testing/resource_host/call_checker.h"
#include "sim/testing/resource_host/server_pipe.h"
#include "sim/testing/resutils/resapi.h"
#include <string.h>

#define BIT(request)  (1u << (request))
#define WORKER_THREAD BIT(DLL_MESSAGE_KINDS)
#define ENTRY_POINTS  (WORKER_THREAD - 1)

static const struct rule {
  unsigned forbidden_in;
  const char *text;
} rules[] = {
#define RULE(number, forbidden_in, text) [number] = {forbidden_in, text},
#include "sim/testing/resource_host/forbidden_calls.def"
};

static const struct row {
  const char *function, *code_name;
  uint32_t rule, code;
} rows[] = {
#define CALL(rule, function)       {#function, NULL, rule, 0},
#define CODE(rule, function, code) {#function, #code, rule, code},
#include "sim/testing/resource_host/forbidden_calls.def"
};

/* The last request.  A worker thread is not told which resource it works for. */
static struct {
  uv_mutex_t lock;
  enum dll_message_kind request;
  char name[NAME_BYTES_MAX];
} last;

static _Thread_local bool is_in_entry_point;

void call_checker_enter(enum dll_message_kind request, const char *name) {
  uv_mutex_lock(&last.lock);
  last.request = request;
  snprintf(last.name, sizeof last.name, "%s", name);
  uv_mutex_unlock(&last.lock);
  is_in_entry_point = true;
}

void call_checker_leave(void) {
  is_in_entry_point = false;
}

/* A function's forms with Ex or ForceSync have the same rule. */
static bool matches(const struct row *row, const char *function, uint32_t code) {
  size_t length = strlen(row->function);
  if (strncmp(function, row->function, length) != 0 ||
      (row->code_name != NULL && row->code != code))
    return false;
  const char *rest = function + length;
  return *rest == '\0' || strcmp(rest, "Ex") == 0 || strcmp(rest, "ForceSync") == 0;
}

static void WINAPI check(const char *function, uint32_t code) {
  const struct row *row = rows, *end = rows + sizeof rows / sizeof rows[0];
  struct dll_message message = {.kind = DLL_VIOLATION};
  while (row < end && !matches(row, function, code))
    row++;
  if (row == end)
    return;
  uv_mutex_lock(&last.lock);
  if ((rules[row->rule].forbidden_in & (is_in_entry_point ? BIT(last.request) : WORKER_THREAD)) !=
      0)
    text_format(&message.text, "%s: %s: %s%s called %s%s%s, which breaks rule %u: %s",
                host_node_name(), last.name, is_in_entry_point ? "" : "a worker thread after ",
                dll_entry_point(last.request), function, row->code_name != NULL ? " with " : "",
                row->code_name != NULL ? row->code_name : "", row->rule, rules[row->rule].text);
  uv_mutex_unlock(&last.lock);
  if (message.text.used > 0 || message.text.failed)
    server_pipe_send(&message);
}

void call_checker_begin(void) {
  if (uv_mutex_init(&last.lock) != 0)
    host_give_up("out of memory");
  WsfcsimObserveCalls(check);
}
