#ifndef TESTS_SUPPORT_UNRESTRICTED_LAB_H
#define TESTS_SUPPORT_UNRESTRICTED_LAB_H
/* A lab whose session refuses no command, as for a program that uses the library.  There the grade
 * has to find what is forbidden.  Undo does not reach the attempt. */
#include "sim/training/labs/lab_session.h"

static inline const char *unrestricted_objection(void *attempt, const char *line) {
  (void)attempt;
  (void)line;
  return NULL;
}

static inline void unrestricted_hear(void *attempt, const char *line) {
  lab_attempt_hear(attempt, line);
}

static inline void unrestricted_observe(void *attempt) {
  lab_attempt_observe(attempt);
}

static inline void unrestricted_keep_nothing(void *attempt, enum session_point point) {
  (void)attempt;
  (void)point;
}

static inline struct lab_session *unrestricted_lab_start(struct session *session, struct lab *lab,
                                                         char error[LAB_ERROR_SIZE]) {
  struct lab_session *started = lab_session_start(session, lab, error);
  if (started == NULL)
    return NULL;
  const struct session_observer observer = {
      lab_session_attempt(started), unrestricted_objection,    unrestricted_hear,
      unrestricted_observe,         unrestricted_keep_nothing, unrestricted_keep_nothing};
  if (session_observe(session, &observer))
    return started;
  lab_session_end(started);
  return NULL;
}

#endif
