#include "sim/text/string_list.h"
#include <stdlib.h>
#include <string.h>

void string_list_add(struct string_list *list, const char *item) {
  text_add_n(&list->items, item, strlen(item) + 1);
}

void string_list_format(struct string_list *list, const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  text_format_arguments(&list->items, format, arguments);
  va_end(arguments);
  string_list_add(list, "");
}

const char *string_list_next(const struct string_list *list, const char *item) {
  size_t offset = item == NULL ? 0 : (size_t)(item - list->items.bytes) + strlen(item) + 1;
  return offset < list->items.used ? list->items.bytes + offset : NULL;
}

void string_list_join(const struct string_list *list, struct text *out) {
  for (const char *item = NULL; (item = string_list_next(list, item)) != NULL;) {
    text_add(out, item == list->items.bytes ? "" : ", ");
    text_add(out, item);
  }
  out->failed = out->failed || list->items.failed;
}

size_t string_list_enumerate(const struct string_list *list, size_t most, struct text *out) {
  size_t count = 0;
  for (const char *item = NULL; (item = string_list_next(list, item)) != NULL; count++) {
    const char *joint = string_list_next(list, item) == NULL ? " and " : ", ";
    if (count < most)
      text_format(out, "%s%s", count == 0 ? "" : joint, item);
  }
  if (count > most)
    text_format(out, " and %zu more", count - most);
  out->failed = out->failed || list->items.failed;
  return count;
}

char **string_list_vector(const struct string_list *list) {
  size_t count = 0;
  for (const char *item = NULL; (item = string_list_next(list, item)) != NULL;)
    count++;
  char **vector = list->items.failed ? NULL : calloc(count + 1, sizeof *vector);
  const char *item = NULL;
  for (size_t i = 0; vector != NULL && i < count; i++)
    vector[i] = (char *)(item = string_list_next(list, item));
  return vector;
}

static int compare_listed_strings(const void *left, const void *right) {
  return strcmp(*(char *const *)left, *(char *const *)right);
}

bool string_list_sort(struct string_list *list) {
  struct string_list sorted = {0};
  char **vector = string_list_vector(list);
  size_t count = 0;
  if (vector == NULL)
    return false;
  while (vector[count] != NULL)
    count++;
  qsort((void *)vector, count, sizeof *vector, compare_listed_strings);
  for (size_t i = 0; i < count; i++)
    string_list_add(&sorted, vector[i]);
  free((void *)vector);
  string_list_free(list);
  *list = sorted;
  return !sorted.items.failed;
}

char *string_list_cut(char **rest) {
  char *piece = *rest + strspn(*rest, ","), *end = piece + strcspn(piece, ",");
  *rest = end + (*end != '\0');
  *end = '\0';
  return *piece != '\0' ? piece : NULL;
}

void string_list_free(struct string_list *list) {
  text_free(&list->items);
}
