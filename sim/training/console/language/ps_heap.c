#include "sim/training/console/language/ps_heap.h"
#include "sim/text/characters.h"
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { WORK_MAX = 1 << 27, COLLECT_AT_LEAST = 1 << 18 };

struct ps_value ps_raise(struct ps_heap *heap, enum ps_reach reach, const char *format, ...) {
  if (heap->fault != 0)
    return ps_null();
  va_list arguments;
  va_start(arguments, format);
  int length = vsnprintf(heap->message, sizeof heap->message, format, arguments);
  va_end(arguments);
  if (length >= (int)sizeof heap->message) {
    size_t end = utf8_character_start(heap->message, sizeof heap->message - sizeof "...");
    memcpy(heap->message + end, "...", sizeof "...");
  }
  /* An operation that has failed has no value to continue with. */
  heap->fault = reach == PS_ENDS_NOTHING ? PS_ENDS_STATEMENT : reach;
  return ps_null();
}

struct ps_value ps_out_of_memory(struct ps_heap *heap) {
  heap->fault = 0; /* an earlier fault might let the text continue */
  return ps_raise(heap, PS_ENDS_TEXT, "The console is out of memory; its values may use %d MB.",
                  PS_MEMORY_MAX >> 20);
}

bool ps_spend(struct ps_heap *heap, size_t work) {
  if (work > WORK_MAX || (heap->work += work) > WORK_MAX)
    ps_raise(heap, PS_ENDS_TEXT, "This operation is too large for the console.");
  return heap->fault == 0;
}

/* Garbage may double the memory in use until the next collection. */
static bool has_space(struct ps_heap *heap, size_t size) {
  heap->work += size / 8;
  return heap->size + size <= 2 * (size_t)PS_MEMORY_MAX;
}

void *ps_allocate(struct ps_heap *heap, enum ps_cell_kind kind, size_t size) {
  if (heap->fault != 0)
    return NULL;
  struct ps_cell *cell = has_space(heap, size) ? calloc(1, size) : NULL;
  if (cell == NULL) {
    ps_out_of_memory(heap);
    return NULL;
  }
  *cell = (struct ps_cell){.next = heap->cells, .size = size, .kind = kind};
  heap->cells = cell;
  heap->size += size;
  return cell;
}

void *ps_enlarge(struct ps_heap *heap, struct ps_cell *owner, void *array, size_t size,
                 size_t new_size) {
  void *grown = has_space(heap, new_size - size) ? realloc(array, new_size) : NULL;
  if (grown == NULL) {
    ps_out_of_memory(heap);
    return NULL;
  }
  owner->size += new_size - size;
  heap->size += new_size - size;
  return grown;
}

bool ps_should_collect(const struct ps_heap *heap) {
  size_t allowed = heap->size_in_use < PS_MEMORY_MAX / 4 ? heap->size_in_use : PS_MEMORY_MAX / 4;
  return heap->size > heap->size_in_use + allowed + COLLECT_AT_LEAST;
}

static void mark_cell(struct ps_heap *heap, struct ps_cell *cell) {
  if (cell == NULL || cell->is_marked)
    return;
  cell->is_marked = true;
  cell->next_marked = heap->marked;
  heap->marked = cell;
}

void ps_mark(struct ps_heap *heap, struct ps_value value) {
  if (value.type != PS_ENUM)
    mark_cell(heap, value.cell);
}

static void mark_contents(struct ps_heap *heap, struct ps_cell *cell) {
  if (cell->kind == PS_CELL_LIST) {
    const struct ps_list *list = (struct ps_list *)cell;
    for (size_t i = 0; i < list->count; i++)
      ps_mark(heap, list->items[i]);
  } else if (cell->kind == PS_CELL_MAP) {
    const struct ps_map *map = (struct ps_map *)cell;
    for (size_t i = 0; i < map->count; i++) {
      ps_mark(heap, map->entries[i].key);
      ps_mark(heap, map->entries[i].value);
    }
    ps_mark(heap, map->type_name);
    ps_mark(heap, map->identity);
    ps_mark(heap, map->text);
    ps_mark(heap, map->view);
  } else if (cell->kind == PS_CELL_NODE) {
    const struct ps_node *node = (struct ps_node *)cell;
    ps_mark(heap, node->value);
    mark_cell(heap, (struct ps_cell *)node->first);
    mark_cell(heap, (struct ps_cell *)node->next);
  }
}

static void free_cell(struct ps_heap *heap, struct ps_cell *cell) {
  if (cell->kind == PS_CELL_LIST) {
    free(((struct ps_list *)cell)->items);
  } else if (cell->kind == PS_CELL_MAP) {
    free(((struct ps_map *)cell)->entries);
    free(((struct ps_map *)cell)->slots);
  }
  heap->size -= cell->size;
  free(cell);
}

void ps_sweep(struct ps_heap *heap) {
  while (heap->marked != NULL) {
    struct ps_cell *cell = heap->marked;
    heap->marked = cell->next_marked;
    mark_contents(heap, cell);
  }
  memset(heap->names, 0, sizeof heap->names);
  for (struct ps_cell **link = &heap->cells; *link != NULL;) {
    struct ps_cell *cell = *link;
    if (cell->is_marked) {
      cell->is_marked = false;
      link = &cell->next;
    } else {
      *link = cell->next;
      free_cell(heap, cell);
    }
  }
  heap->size_in_use = heap->size;
}
