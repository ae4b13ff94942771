#include "sim/testing/library/counted_calls.h"
#include "model/control/control_codes.h"
#include "model/state/status.h"
#include "sim/testing/library/asserted_lines.h"
#include "sim/testing/library/library_cluster.h"
#include "sim/testing/library/wsfcsim.h"
#include "sim/text/suggestion.h"
#include "sim/text/text.h"

enum { CACHE_SLOTS = 509 }; /* a prime, so that all fields of a code count */

struct call_tally counted_functions[COUNTED_FUNCTIONS];

static struct code_tally {
  uint32_t code;
  struct call_tally tally;
} codes[] = {
#define CODE(name, object, global, modify, user, type, function, access, for_type, server, status, \
             value)                                                                                \
  {.code = value},
#define NUMBERLESS(name, status)
#include "model/control/control_codes.def"
};

static const struct {
  const char *name;
  enum counted_function counts_as;
} functions[] = {
#define FUNCTION(failure, result, name, parameters, arguments)  {#name, COUNTED_##name},
#define WITH_REASON(result, name, parameters, other, arguments) {#name, COUNTED_##other},
#define UNMODELLED(name, kind, why)                             {#name, COUNTED_##name},
#include "sim/clusapi/clusapi_functions.def"
#include "sim/testing/library/functions_with_reasons.def"
#include "sim/testing/library/unmodelled_functions.def"
};

/* All names of a number share the tally of its first row.  NULL for a number without a name.  A
 * search in every call would add a tenth to its cost, so results are cached. */
static ALWAYS_INLINE struct call_tally *tally_of_code(uint32_t code) {
  static struct code_tally *_Atomic cache[CACHE_SLOTS];
  struct code_tally *row = cache[code % CACHE_SLOTS];
  if (row == NULL || row->code != code) {
    size_t names = 0;
    const struct control_code *first = control_code_find(code, &names);
    if (first == NULL)
      return NULL;
    cache[code % CACHE_SLOTS] = row = &codes[first - control_code_at(0)];
  }
  return &row->tally;
}

uint32_t counted_code(uint32_t code) {
  struct call_tally *tally = tally_of_code(code);
  return tally != NULL ? call_tally_add(tally) : (uint32_t)WIN32_SUCCESS;
}

/* Returns NULL for an unknown name, and sets WsfcsimReason(). */
static struct call_tally *tally_by_name(const char *name) {
  struct suggestion similar = {.typed = name};
  for (size_t i = 0; i < sizeof functions / sizeof functions[0]; i++) {
    if (object_name_is(name, functions[i].name))
      return &counted_functions[functions[i].counts_as];
    suggestion_consider(&similar, functions[i].name);
  }
  const struct control_code *code = control_code_by_name(name);
  if (code != NULL && code->value != 0)
    return tally_of_code(code->value);
  for (size_t i = 0; i < control_code_count(); i++)
    suggestion_consider(&similar, control_code_at(i)->name);
  struct text why = {.bytes = NULL};
  text_format(&why, "'%s' is neither a function of ClusAPI nor the full name of a control code",
              name);
  if (similar.best != NULL)
    text_format(&why, "; did you mean %s?", similar.best);
  asserted_lines_set_reason(text_get(&why));
  text_free(&why);
  return NULL;
}

/* A test that ignores the result would otherwise pass without the failure that it is about. */
static DWORD refuse_to_stage(void) {
  struct text warning = {.bytes = NULL};
  text_format(&warning, "WsfcsimFailCalls() has staged nothing: %s", WsfcsimReason());
  library_tell(text_get(&warning));
  text_free(&warning);
  return WIN32_INVALID_PARAMETER;
}

DWORD WINAPI WsfcsimFailCalls(const char *name, DWORD count, DWORD status) {
  asserted_lines_set_reason("");
  struct call_tally *tally = tally_by_name(name != NULL ? name : "");
  if (tally == NULL)
    return refuse_to_stage();
  if (count > 0 && status == WIN32_SUCCESS) {
    asserted_lines_set_reason("a call cannot fail with the status 0");
    return refuse_to_stage();
  }
  atomic_store(&tally->staged, count * CALL_TALLY_ONE_FAILURE + status);
  return WIN32_SUCCESS;
}

LONGLONG WINAPI WsfcsimCallCount(const char *name) {
  asserted_lines_set_reason("");
  struct call_tally *tally = tally_by_name(name != NULL ? name : "");
  return tally != NULL ? (LONGLONG)atomic_load(&tally->calls) : -1;
}
