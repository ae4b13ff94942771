#ifndef SIM_ENGINE_UNMET_FAULTS_H
#define SIM_ENGINE_UNMET_FAULTS_H
/* Faults that were injected, but have had no effect so far.  A test that passes without its fault
 * has shown nothing.  Only checks ask for this, so it is no part of the digest or the database. */
#include "model/state/effects.h"

struct engine;

enum unmet_reason {
  UNMET_AWAITS_PHASE,
  UNMET_AWAITS_TIME,
  UNMET_AWAITS_MIGRATION, /* a staged failure that no live migration has met */
  UNMET_REFUSED,          /* its time came, and the model refused it */
};

struct unmet_fault {
  uint32_t number; /* faults are numbered from 1 as they are injected; 0: it is from a database */
  enum unmet_reason reason;
  struct event event;
  uint32_t vm;                   /* with UNMET_AWAITS_PHASE */
  enum vm_migration_phase phase; /* the same */
  uint64_t at;                   /* when it is due, or was refused */
  bool is_random;                /* it has mean= */
};

enum { UNMET_LISTED_MAX = 64 };

/* The unmet faults that have left the queue. */
struct unmet_faults {
  uint32_t numbered;   /* faults so far */
  uint32_t random_met; /* how often a fault with mean= has happened; it may wrap around */
  uint32_t count;
  uint32_t unlisted; /* those for which `listed` had no space */
  struct unmet_fault listed[UNMET_LISTED_MAX];
};

/* Call this after the model has accepted an event from outside that stages a migration failure. */
void unmet_faults_note_staging(struct engine *engine, const struct event *event, uint32_t number);

/* Call this after the timer of a queued fault has run. */
void unmet_faults_note_timer(struct engine *engine, uint32_t fault, const struct event *event,
                             bool legal);

/* Call this when a VM's live migration has entered another phase. */
void unmet_faults_note_phase(struct engine *engine, uint32_t vm);

/* Finds the next unmet fault.  `*position` must be 0 at first.  Returns false after the last. */
bool unmet_faults_next(const struct engine *engine, uint32_t *position, struct unmet_fault *found);

#endif
