#ifndef SIM_TRAINING_CONSOLE_LANGUAGE_PS_HEAP_H
#define SIM_TRAINING_CONSOLE_LANGUAGE_PS_HEAP_H
/* The memory of values and syntax trees, with a mark-and-sweep collector.  The heap also holds the
 * fault and the work of the current step, because every operation has it at hand. */
#include "sim/training/console/language/ps_session.h"

enum ps_cell_kind { PS_CELL_BYTES, PS_CELL_LIST, PS_CELL_MAP, PS_CELL_NODE };

struct ps_cell {
  struct ps_cell *next, *next_marked;
  size_t size; /* with the arrays that it owns */
  enum ps_cell_kind kind;
  bool is_marked;
};

struct ps_bytes {
  struct ps_cell cell;
  size_t length;
  _Alignas(int64_t) char bytes[];
};

struct ps_list {
  struct ps_cell cell;
  struct ps_value *items;
  size_t count, room;
  bool is_collection;
};

/* A hash table or an object. */
struct ps_map {
  struct ps_cell cell;
  struct ps_entry *entries;
  uint32_t *slots; /* 2 * room of them, each 0 or an entry's index + 1; NULL while it is small */
  size_t count, room;
  struct ps_value type_name, identity, text, view; /* see struct ps_description */
  bool view_is_list, view_is_text;
  bool is_hosted;  /* the host reads and sets its members */
  bool is_ordered; /* [ordered]@{} */
  bool is_partial; /* PowerShell gives it more properties, so reading another one is refused */
};

/* A node of a syntax tree; ps_syntax.h describes the kinds.  A script block's value is its node. */
struct ps_node {
  struct ps_cell cell;
  int kind, detail;
  uint32_t line, column, height;
  bool is_grouped; /* it stood in parentheses */
  struct ps_value value;
  struct ps_node *first, *last, *next;
};

enum { PS_SHARED_NAMES = 512 };

struct ps_heap {
  const struct ps_host *host;
  struct ps_cell *cells, *marked;
  size_t size, size_in_use; /* now, and after the last collection */
  size_t work;              /* of this step, in characters */
  enum ps_reach fault;      /* 0 if there is none */
  char message[PS_MESSAGE_SIZE];
  struct ps_value names[PS_SHARED_NAMES]; /* recent names, which objects share */
};

/* Returns zeroed memory, or NULL after a fault. */
void *ps_allocate(struct ps_heap *heap, enum ps_cell_kind kind, size_t size);

/* Like realloc(), for an array that a cell owns. */
void *ps_enlarge(struct ps_heap *heap, struct ps_cell *owner, void *array, size_t size,
                 size_t new_size);
struct ps_value ps_out_of_memory(struct ps_heap *heap);

/* Counts work, and raises a fault if one step does too much.  Returns false after any fault. */
bool ps_spend(struct ps_heap *heap, size_t work);

/* A collection is ps_mark() for each root, and then ps_sweep(). */
bool ps_should_collect(const struct ps_heap *heap);
void ps_mark(struct ps_heap *heap, struct ps_value value);
void ps_sweep(struct ps_heap *heap);

/* The result of a statement without output.  It is $null, but a pipeline does not pass it on. */
struct ps_value ps_nothing(void);
bool ps_is_nothing(struct ps_value value);

/* A string that counts as its character's number in arithmetic, like .NET's Char. */
struct ps_value ps_character(struct ps_heap *heap, uint32_t c);
bool ps_is_character(struct ps_value value);

struct ps_value ps_substring(struct ps_heap *heap, const char *start, const char *end);

/* Makes a string of the text, and frees the text. */
struct ps_value ps_take_text(struct ps_heap *heap, struct text *text);

/* The bytes of a string; 0 for other values. */
size_t ps_size(struct ps_value string);

/* These return NULL for a value of another type. */
struct ps_list *ps_list_of(struct ps_value value);
struct ps_map *ps_map_of(struct ps_value value);
struct ps_node *ps_node_of(struct ps_value value);
struct ps_value ps_block(struct ps_node *node);

/* Appends the items of an array, or a single value, which may be $null. */
void ps_append_all(struct ps_heap *heap, struct ps_value array, struct ps_value items);

/* What a statement with this output gives: nothing, the only item, or the array. */
struct ps_value ps_unwrap(struct ps_value array);

/* An object that the language makes.  Without a type name it is a [pscustomobject]. */
struct ps_value ps_own_object(struct ps_heap *heap, const char *type_name, const char *view);

/* Whether both are the same key of a hash table: of one type, and equal without case. */
bool ps_same_key(struct ps_value a, struct ps_value b);
struct ps_entry *ps_find(struct ps_value map, struct ps_value key);
void ps_store(struct ps_heap *heap, struct ps_value map, struct ps_value key,
              struct ps_value value);
void ps_remove(struct ps_heap *heap, struct ps_value map, struct ps_value key);

#endif
