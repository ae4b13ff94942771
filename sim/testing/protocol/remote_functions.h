#ifndef SIM_TESTING_PROTOCOL_REMOTE_FUNCTIONS_H
#define SIM_TESTING_PROTOCOL_REMOTE_FUNCTIONS_H
/* The functions of ClusAPI as data, so that one encoder and one decoder serve all of them. */
#include "sim/clusapi/clusapi_table.h"
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* The letters of call_shapes.def.  Every pointer may be NULL. */
enum remote_shape {
  SHAPE_VALUE = 'v',      /* 32 bits */
  SHAPE_WIDE_VALUE = 'q', /* 64 bits */
  SHAPE_FILTER = 'F',     /* NOTIFY_FILTER_AND_TYPE, by value */
  SHAPE_HANDLE = 'h',
  SHAPE_IGNORED = 'x', /* a pointer that the simulation never follows; the server passes NULL */
  /* Inputs */
  SHAPE_TEXT = 't',
  SHAPE_INPUT = 'i',      /* bytes; the next parameter is their number */
  SHAPE_FILTERS = 'A',    /* an array; the next parameter is its length */
  SHAPE_NODES = 'L',      /* an array of handles; the previous parameter is its length */
  SHAPE_GROUP_INFO = 'g', /* CLUSTER_CREATE_GROUP_INFO */
  SHAPE_CONFIG = 'C',     /* CREATE_CLUSTER_CONFIG */
  /* Outputs of a fixed size */
  SHAPE_SIZE = 'n', /* in: the size of the buffer before it; out: the size of its content */
  SHAPE_OUT_VALUE = 'd',
  SHAPE_OUT_WIDE_VALUE = 'Q',
  SHAPE_OUT_FILTER = 'f',
  SHAPE_OUT_HANDLE = 'H',
  SHAPE_RETURNED = 'r',     /* the number of bytes in SHAPE_OUTPUT */
  SHAPE_VERSION_INFO = 'V', /* CLUSTERVERSIONINFO, whose first member is an input */
  SHAPE_BATCH_COMMAND = 'B',
  SHAPE_READ_COMMAND = 'R',
  /* Buffers.  The first is followed by a value and SHAPE_RETURNED, the others by SHAPE_SIZE. */
  SHAPE_OUTPUT = 'o',
  SHAPE_OUT_TEXT = 'w',
  SHAPE_OUT_BYTES = 'b',
  SHAPE_ITEM = '1', /* CLUSTER_ENUM_ITEM, with pointers into the same buffer */
  SHAPE_GROUP_ITEM = '2',
  SHAPE_RESOURCE_ITEM = '3',
};

enum remote_function_id {
#define FUNCTION(failure, result, name, parameters, arguments) REMOTE_##name,
#include "sim/clusapi/clusapi_functions.def"
#undef FUNCTION
  REMOTE_FUNCTION_COUNT
};

/* The first column of clusapi_functions.def. */
enum remote_result {
  RESULT_STATUS,
  RESULT_WAIT,
  RESULT_BLOCK,
  RESULT_END,
  RESULT_HANDLE,
  RESULT_BOOLEAN,
  RESULT_CLOSE,
  RESULT_COUNT,
  RESULT_STATE
};

static inline bool remote_result_waits(enum remote_result result) {
  return result == RESULT_WAIT || result == RESULT_BLOCK;
}

static inline bool remote_result_closes(enum remote_result result) {
  return result == RESULT_CLOSE || result == RESULT_END;
}

enum { REMOTE_ARGUMENTS_MAX = 14, REMOTE_TEXT_UNITS_MAX = 32768, REMOTE_BUFFER_MAX = 16 << 20 };

/* An argument or a result.  Smaller types are copied to its first bytes. */
union remote_value {
  NOTIFY_FILTER_AND_TYPE filter; /* the largest member comes first, so that {0} clears all */
  uint32_t number;
  uint64_t wide;
  void *pointer;
};

struct remote_function {
  enum remote_function_id id;
  const char *name, *shapes;
  const char *parameters; /* "(hGroup, hDestinationNode)" */
  enum remote_result result;
  bool changes;
  union remote_value (*invoke)(const struct clusapi_table *api, const union remote_value *values);
};

struct remote_function remote_function(enum remote_function_id id);

/* Changes with the frames and with any function's position or shape. */
uint32_t remote_version(void);

/* The size of an output of a fixed size, else 0. */
size_t remote_fixed_size(char shape);

/* How many of its first bytes are an input. */
size_t remote_fixed_input(char shape);

/* The pointers within an item of an Ex enumeration.  A size precedes each. */
struct remote_item_layout {
  size_t size, count;
  size_t pointers[6], sizes[6];
};

/* Returns NULL for other shapes. */
const struct remote_item_layout *remote_item_layout(char shape);

/* Handles travel as 32 bits. */
uint32_t remote_handle_number(const void *handle);
void *remote_handle_of(uint32_t number);

/* REMOTE_EACH(macro, (a, b)) is macro(a) macro(b). */
#define REMOTE_EACH(macro, list) REMOTE_EACH_OF(macro, REMOTE_UNWRAP list)
#define REMOTE_UNWRAP(...)       __VA_ARGS__
#define REMOTE_EACH_OF(m, ...)                                                                     \
  REMOTE_PICK(__VA_ARGS__, 14, 13, 12, 11, 10, 9, 8, 7, 6, 5, 4, 3, 2, 1, 0)(m, __VA_ARGS__)
#define REMOTE_PICK(a, b, c, d, e, f, g, h, i, j, k, l, m, n, count, ...) REMOTE_EACH_##count
#define REMOTE_EACH_1(m, a)                                               m(a)
#define REMOTE_EACH_2(m, a, ...)                                          m(a) REMOTE_EACH_1(m, __VA_ARGS__)
#define REMOTE_EACH_3(m, a, ...)                                          m(a) REMOTE_EACH_2(m, __VA_ARGS__)
#define REMOTE_EACH_4(m, a, ...)                                          m(a) REMOTE_EACH_3(m, __VA_ARGS__)
#define REMOTE_EACH_5(m, a, ...)                                          m(a) REMOTE_EACH_4(m, __VA_ARGS__)
#define REMOTE_EACH_6(m, a, ...)                                          m(a) REMOTE_EACH_5(m, __VA_ARGS__)
#define REMOTE_EACH_7(m, a, ...)                                          m(a) REMOTE_EACH_6(m, __VA_ARGS__)
#define REMOTE_EACH_8(m, a, ...)                                          m(a) REMOTE_EACH_7(m, __VA_ARGS__)
#define REMOTE_EACH_9(m, a, ...)                                          m(a) REMOTE_EACH_8(m, __VA_ARGS__)
#define REMOTE_EACH_10(m, a, ...)                                         m(a) REMOTE_EACH_9(m, __VA_ARGS__)
#define REMOTE_EACH_11(m, a, ...)                                         m(a) REMOTE_EACH_10(m, __VA_ARGS__)
#define REMOTE_EACH_12(m, a, ...)                                         m(a) REMOTE_EACH_11(m, __VA_ARGS__)
#define REMOTE_EACH_13(m, a, ...)                                         m(a) REMOTE_EACH_12(m, __VA_ARGS__)
#define REMOTE_EACH_14(m, a, ...)                                         m(a) REMOTE_EACH_13(m, __VA_ARGS__)

#endif
