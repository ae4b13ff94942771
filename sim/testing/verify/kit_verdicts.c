#include "sim/testing/verify/kit.h"
#include <stdarg.h>
#include <stdio.h>

__attribute__((format(printf, 3, 0))) static void
decide(struct kit *kit, enum verify_outcome outcome, const char *format, va_list arguments) {
  if (kit->decided)
    return;
  kit->decided = true;
  kit->check->outcome = outcome;
  vsnprintf(kit->check->detail, sizeof kit->check->detail, format, arguments);
}

bool kit_skip(struct kit *kit, const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  decide(kit, VERIFY_NOT_RUN, format, arguments);
  va_end(arguments);
  return false;
}

bool kit_expect(struct kit *kit, bool holds, const char *format, ...) {
  va_list arguments;
  kit->compared = true;
  va_start(arguments, format);
  if (!holds)
    decide(kit, VERIFY_DIFFERS, format, arguments);
  va_end(arguments);
  return holds;
}

bool kit_expect_status(struct kit *kit, const char *call, uint32_t got, uint32_t wanted) {
  return kit_expect(kit, got == wanted, "%s returned %s (%u); expected %s (%u)", call,
                    win32_status_name(got), got, win32_status_name(wanted), wanted);
}

bool kit_expect_accepted(struct kit *kit, const char *call, uint32_t got) {
  return kit_expect_status(kit, call, got, got == WIN32_IO_PENDING ? got : (uint32_t)WIN32_SUCCESS);
}

bool kit_expect_invalid_input(struct kit *kit, const char *call, uint32_t got) {
  return kit_expect_status(kit, call, got,
                           got == WIN32_INVALID_PARAMETER ? got : (uint32_t)WIN32_INVALID_DATA);
}

bool kit_expect_number(struct kit *kit, const char *what, uint64_t got, uint64_t wanted) {
  if (got == UINT64_MAX)
    return kit_expect(kit, false, "%s cannot be read", what);
  return kit_expect(kit, got == wanted, "%s is %llu; expected %llu", what, (unsigned long long)got,
                    (unsigned long long)wanted);
}

bool kit_expect_name(struct kit *kit, const char *what, const char *got, const char *wanted) {
  return kit_expect(kit, object_name_is(got, wanted), "%s is '%s'; expected '%s'", what, got,
                    wanted);
}

bool kit_observe(struct kit *kit, enum model_switch which, const char *what, uint64_t got,
                 uint64_t first, uint64_t second) {
  if (got == first || got == second)
    kit->result->switches[which] = cluster_switch_value(which, got == second);
  return kit_expect(kit, got == first || got == second, "%s is %lld; expected %llu or %llu", what,
                    (long long)got, (unsigned long long)first, (unsigned long long)second);
}

bool kit_prepared(struct kit *kit, const char *step, uint32_t status) {
  return status == WIN32_SUCCESS || status == WIN32_IO_PENDING ||
         status == WIN32_RESOURCE_PROPERTIES_STORED ||
         kit_skip(kit, "%s failed: %s (%u)", step, win32_status_name(status), status);
}
