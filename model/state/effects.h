#ifndef MODEL_STATE_EFFECTS_H
#define MODEL_STATE_EFFECTS_H
/* The input and output of a step: an event, and its effects (changes, orders, log entries and
 * follow-up events). */
#include "model/state/cluster.h"
#include "model/state/status.h"

enum event_kind {
#define EVENT(row, name, subject, handler) EVENT_##name = row,
#include "model/state/event.def"
#undef EVENT
#define EVENT(...) +1
  EVENT_KIND_COUNT = 0
#include "model/state/event.def"
#undef EVENT
};

struct event {
  enum event_kind kind;
  uint32_t subject;    /* index of the kind's subject; 0 for the cluster */
  uint32_t argument;   /* second object or small number, see event.def */
  uint64_t value;      /* amount, see event.def */
  const char *name;    /* new object's name, borrowed for the step; NULL elsewhere */
  const uint8_t *list; /* property list, borrowed for the step; NULL elsewhere */
  size_t list_size;
};

/* Identifies a changed value for the timeline, notifications and the database. */
enum property {
#define PROPERTY(row, id, kind, name, form) PROPERTY_##id = row,
#include "model/state/property.def"
#undef PROPERTY
#define PROPERTY(...) +1
  PROPERTY_COUNT = 0
#include "model/state/property.def"
#undef PROPERTY
};

struct change {
  enum property property;
  uint32_t subject;
  uint64_t before, after; /* for a non-numeric property: its digest, or 0 if unset */
  uint32_t which;         /* of an object's common or private property: see property_which(); 0
                             elsewhere */
};

/* What the world must now do; its completion comes back as an event. */
enum order_kind {
#define ORDER(name, subject, carrier) ORDER_##name,
#include "model/state/order.def"
#undef ORDER
  ORDER_KIND_COUNT
};

struct order {
  enum order_kind kind;
  uint32_t subject;
};

/* What nodes write into their event log (model/reports/event_log.h). */
enum log_id {
#define LOG(row, id, number, channel, level, subject, writer, text) LOG_ID_##id = row,
#include "model/state/event_log.def"
#undef LOG
#define LOG(...) +1
  LOG_ID_COUNT = 0
#include "model/state/event_log.def"
#undef LOG
};

struct logged {
  enum log_id id;
  uint32_t subject;
  uint64_t writers;       /* bit per node that logs it */
  uint32_t from, to;      /* nodes or states, see event_log.def */
  uint32_t after_changes; /* of the step's changes, how many came before it */
  uint32_t cause;         /* of a failure (failure_cause.h); 0: none */
};

/* The limit that made a request fail (model/state/limit.h). */
enum limit {
  LIMIT_NONE,
#define LIMIT(id, status, number, before, after) LIMIT_##id,
#include "model/state/limit.def"
  LIMIT_COUNT
};

/* Bounds proved by the walk of the small world and asserted at every step. */
enum {
  CHANGES_MAX = 8 * RESOURCES_PER_GROUP_MAX, /* a request may concern every member of a group */
  ORDERS_MAX = 3 * RESOURCES_PER_GROUP_MAX,
  FOLLOW_UPS_MAX = 10,
  LOGS_MAX = RESOURCES_PER_GROUP_MAX + 8, /* an entry for each member, and some for the group */
};

struct effects {
  uint32_t status;  /* Win32 status of a request; 0 for everything else */
  enum limit limit; /* the limit that was exceeded, or LIMIT_NONE */
  enum object_kind
      created_kind; /* what a DEFINE or CREATE event made; OBJECT_KIND_COUNT: nothing */
  uint32_t created;
  uint32_t tied_vm; /* VM that gained or lost a resource (not in `changes`), or CLUSTER_NONE */
  uint32_t migration_row; /* 1 + the row of vm_migration.def that was taken; 0: none */
  uint32_t change_count, order_count, follow_up_count, log_count;
  struct event follow_ups[FOLLOW_UPS_MAX]; /* to run at the same instant, before anything else */
  struct order orders[ORDERS_MAX];
  struct logged logs[LOGS_MAX];       /* log entries that do not follow from `changes` */
  struct change changes[CHANGES_MAX]; /* the largest comes last: little of it is used */
};

/* "MigrationState" and the kind of object that has it. */
const char *property_name(enum property property);
extern const uint8_t property_owners[PROPERTY_COUNT];
static inline enum object_kind property_owner(enum property property) {
  assert((unsigned)property < PROPERTY_COUNT);
  return (enum object_kind)property_owners[property];
}

const char *order_name(enum order_kind kind);

/* --- for the model's own files --- */

/* Rejects the event: sets the status and returns false. */
bool effects_refuse(struct effects *effects, uint32_t status);
/* The same with the limit's own status. */
bool effects_refuse_beyond(struct effects *effects, enum limit limit);
/* Records a change. Inline because the value is often unchanged. */
static inline void effects_change_of(struct effects *effects, enum property property,
                                     uint32_t subject, uint32_t which, uint64_t before,
                                     uint64_t after) {
  assert((unsigned)property < PROPERTY_COUNT);
  if (before == after)
    return;
  assert(effects->change_count < CHANGES_MAX);
  effects->changes[effects->change_count++] = (struct change){
      .property = property, .subject = subject, .which = which, .before = before, .after = after};
}
static inline void effects_change(struct effects *effects, enum property property, uint32_t subject,
                                  uint64_t before, uint64_t after) {
  effects_change_of(effects, property, subject, 0, before, after);
}
void effects_log(struct effects *effects, enum log_id id, uint32_t subject, uint32_t from,
                 uint32_t to);
void effects_log_failure(struct effects *effects, enum log_id id, uint32_t subject, uint32_t from,
                         uint32_t to, uint32_t cause);
static inline void effects_order(struct effects *effects, enum order_kind kind, uint32_t subject) {
  assert(effects->order_count < ORDERS_MAX);
  assert((unsigned)kind < ORDER_KIND_COUNT);
  effects->orders[effects->order_count++] = (struct order){.kind = kind, .subject = subject};
}
void effects_follow_up(struct effects *effects, enum event_kind kind, uint32_t subject,
                       uint32_t argument);
void effects_follow_up_with(struct effects *effects, enum event_kind kind, uint32_t subject,
                            uint32_t argument, uint64_t value);

#endif
