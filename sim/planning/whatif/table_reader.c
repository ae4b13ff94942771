#include "sim/planning/whatif/table_reader.h"
#include "sim/planning/whatif/outage_list.h"
#include "sim/text/quoted.h"
#include <stdlib.h>
#include <string.h>

char *table_next_line(char **text) {
  char *line = *text, *end = strchr(line, '\n');
  if (end == NULL)
    return NULL;
  *end = '\0';
  *text = end + 1;
  return line;
}

char *table_take_name(char **line) {
  char *from = *line + (**line == ','), *to = from, *name = from;
  if (*from++ != '"')
    return NULL;
  for (; *from != '\0' && (*from != '"' || from[1] == '"'); from++) {
    from += *from == '"';
    *to++ = *from;
  }
  if (*from != '"')
    return NULL;
  *to = '\0';
  *line = from + 1;
  return name + (name[0] == '\'' && quoted_csv_needs_apostrophe(name));
}

bool table_take_number(char **line, uint64_t *value) {
  char *end = NULL;
  if (**line != ',' || (*line)[1] < '0' || (*line)[1] > '9')
    return false;
  *value = strtoull(*line + 1, &end, 10);
  *line = end;
  return true;
}

bool table_take_cause(char **line, enum outage_cause *cause) {
  for (int i = 0; **line == ',' && i < OUTAGE_CAUSES; i++) {
    const char *word = outage_cause_word((enum outage_cause)i);
    size_t length = strlen(word);
    if (strncmp(*line + 1, word, length) == 0 && (*line)[length + 1] == ',') {
      *line += length + 1;
      *cause = (enum outage_cause)i;
      return true;
    }
  }
  return false;
}
