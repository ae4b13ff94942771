#ifndef MODEL_MACHINES_STAGED_FAILURE_H
#define MODEL_MACHINES_STAGED_FAILURE_H
/* A fault that makes live migrations fail in their set-up, with an error code of the user's.  It
 * stands for causes outside the model, such as missing rights. */
#include "model/machines/migration_cause.h"
#include "model/state/failure_cause.h"

#define STAGED_FAILURE_CLAUSE "a simulated fault stopped the set-up of the migration"

/* A Win32 error, or an HRESULT or NTSTATUS that reports a failure. */
static inline bool staged_failure_code_is_valid(uint64_t code) {
  return (code > 0 && code <= UINT16_MAX) || (code > INT32_MAX && code <= UINT32_MAX);
}

static inline bool migration_cause_is_staged(uint32_t cause) {
  return cause == LOG_ID_MIGRATION_STAGED_FOR_VM || cause == LOG_ID_MIGRATION_STAGED_FOR_HOST;
}

/* The event sets such a failure, and does not remove one. */
static inline bool event_stages_failure(const struct event *event) {
  return (event->kind == EVENT_FAIL_MIGRATIONS_OF || event->kind == EVENT_FAIL_MIGRATIONS_TO) &&
         event->value != 0;
}

/* The event log keeps the code in an entry's cause.  These two convert between them. */
static inline uint32_t staged_failure_log_cause(uint32_t code) {
  return code > INT32_MAX ? code : CAUSES_STAGED + code;
}

static inline uint32_t staged_failure_logged_code(uint32_t cause) {
  return cause > INT32_MAX ? cause : cause - CAUSES_STAGED;
}

/* Copies the code to a migration whose cause is staged, so that it outlasts the fault. */
void staged_failure_record(struct cluster *cluster, uint32_t vm);

/* The handler of FAIL_MIGRATIONS_OF and FAIL_MIGRATIONS_TO. */
bool staged_failure_set(struct cluster *cluster, const struct event *event,
                        struct effects *effects);

#endif
