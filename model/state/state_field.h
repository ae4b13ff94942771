#ifndef MODEL_STATE_STATE_FIELD_H
#define MODEL_STATE_STATE_FIELD_H
/* Run-time descriptions of the fields in fields.def, for code that iterates over all of them. */
#include "model/state/cluster.h"
#include <string.h>

struct state_field {
  const char *column; /* database column; NULL if rebuilt from other rows */
  uint64_t initial;
  uint64_t most;   /* the largest number its type holds */
  uint16_t offset; /* in its struct */
  uint8_t size;    /* bytes: 1, 4 or 8 */
  bool of_host;    /* a node field that is in struct host */
  bool derived;    /* left out of the digest */
};

/* The fields of an object by their numbers, in order and without a gap. */
struct state_fields {
  const struct state_field *fields;
  uint32_t count;
  uint32_t always; /* fields below this number are always digested; others unless initial */
};

const struct state_fields *state_fields(enum object_kind kind);

/* The struct of a new object of this kind, with its initial values. */
const void *state_initial(enum object_kind kind);

const struct host *state_initial_host(void);

/* The struct that contains the field. For a node this is struct node or struct host. */
void *state_object(const struct cluster *cluster, enum object_kind kind, uint32_t index,
                   const struct state_field *field);

uint64_t state_field_read(const void *object, const struct state_field *field);

/* The structs of one object, looked up once for code that reads all its fields. */
struct state_structs {
  const unsigned char *of[2]; /* by state_field.of_host */
};

struct state_structs state_structs(const struct cluster *cluster, enum object_kind kind,
                                   uint32_t index);

static inline uint64_t state_structs_read(const struct state_structs *structs,
                                          const struct state_field *field) {
  const unsigned char *place = structs->of[field->of_host] + field->offset;
  uint32_t word = 0;
  uint64_t number = 0;
  if (field->size == 1)
    return *place;
  if (field->size == sizeof word) {
    memcpy(&word, place, sizeof word);
    return word;
  }
  assert(field->size == sizeof number);
  memcpy(&number, place, sizeof number);
  return number;
}

/* `number` must not exceed field->most. */
void state_field_write(void *object, const struct state_field *field, uint64_t number);

/* Initialisers of a struct state_field for a struct member. */
#define STATE_FIELD_MOST(type, member)                                                             \
  _Generic(((type *)0)->member, bool : 1, uint8_t                                                  \
           : UINT8_MAX, int64_t                                                                    \
           : UINT64_MAX, uint64_t                                                                  \
           : UINT64_MAX, default                                                                   \
           : UINT32_MAX)
#define STATE_FIELD(struct_type, member, column_name, initial_number)                              \
  .column = (column_name), .initial = (initial_number),                                            \
  .most = STATE_FIELD_MOST(struct_type, member), .offset = offsetof(struct_type, member),          \
  .size = sizeof(((struct_type *)0)->member)

#endif
