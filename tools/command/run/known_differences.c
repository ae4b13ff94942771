#include "tools/command/run/known_differences.h"
#include "sim/text/file_text.h"
#include "sim/text/growing_array.h"
#include "sim/text/text.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { KNOWN_BYTES_MAX = 16 << 20, FIELDS = 5 };

static char *trimmed(char *text) {
  char *end = text + strlen(text);
  text += strspn(text, " \t");
  while (end > text && strchr(" \t\r\n", end[-1]) != NULL)
    *--end = '\0';
  return text;
}

static bool is_date(const char *text) {
  if (strlen(text) != 10)
    return false;
  for (size_t i = 0; i < 10; i++)
    if (i == 4 || i == 7 ? text[i] != '-' : text[i] < '0' || text[i] > '9')
      return false;
  return true;
}

/* The fields, cut out of the line; what is wrong, or NULL. */
static const char *cut(char *line, char *fields[FIELDS]) {
  for (int i = 0; i < FIELDS; i++) {
    char *bar = strchr(line, '|');
    if ((bar == NULL) != (i == FIELDS - 1))
      return "expected scenario | backend | reason | link | date";
    if (bar != NULL)
      *bar = '\0';
    fields[i] = trimmed(line);
    line = bar != NULL ? bar + 1 : line;
    if (fields[i][0] == '\0')
      return "expected a value in each of the five fields";
  }
  if (strcmp(fields[1], "sim") != 0 && strcmp(fields[1], "win32") != 0)
    return "expected sim or win32 in the second field";
  return is_date(fields[FIELDS - 1]) ? NULL
                                     : "expected a date such as 2026-11-27 in the last field";
}

static const char *add(struct known_differences *known, char *line, size_t number) {
  char *fields[FIELDS];
  const char *problem = cut(line, fields);
  if (problem != NULL)
    return problem;
  struct known_difference *grown = array_with_one_more(known->rows, known->count, sizeof *grown);
  if (grown == NULL)
    return "out of memory";
  known->rows = grown;
  struct known_difference *row = &grown[known->count++];
  *row = (struct known_difference){text_duplicate(fields[0]), text_duplicate(fields[1]),
                                   text_duplicate(fields[2]), number};
  return row->scenario == NULL || row->backend == NULL || row->reason == NULL ? "out of memory"
                                                                              : NULL;
}

bool known_differences_read(const char *path, struct known_differences *known, char *error,
                            size_t room) {
  size_t size = 0, number = 0;
  const char *problem = NULL;
  char *text = file_text_read(path, KNOWN_BYTES_MAX, &size, error, room);
  if (text == NULL)
    return false;
  text_mend_line_ends(text);
  for (char *line = text, *end = NULL; problem == NULL && line < text + size; line = end + 1) {
    end = line + strcspn(line, "\n");
    *end = '\0';
    line = trimmed(line);
    number++;
    if (line[0] != '\0' && line[0] != '#')
      problem = add(known, line, number);
  }
  free(text);
  if (problem != NULL)
    snprintf(error, room, "%s:%zu: %s", path, number, problem);
  return problem == NULL;
}

void known_differences_free(struct known_differences *known) {
  for (size_t i = 0; i < known->count; i++) {
    free(known->rows[i].scenario);
    free(known->rows[i].backend);
    free(known->rows[i].reason);
  }
  free(known->rows);
  *known = (struct known_differences){0};
}

static bool ends_in(const char *path, const char *name) {
  size_t length = strlen(path), end = strlen(name);
  return end <= length && strcmp(path + length - end, name) == 0 &&
         (end == length || path[length - end - 1] == '/');
}

const struct known_difference *known_differences_find(const struct known_differences *known,
                                                      const char *path, const char *backend) {
  for (size_t i = 0; i < known->count; i++)
    if (strcmp(known->rows[i].backend, backend) == 0 && ends_in(path, known->rows[i].scenario))
      return &known->rows[i];
  return NULL;
}
