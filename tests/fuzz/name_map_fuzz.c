/* Any bytes as the value of --map and, after the first line end, as a command. A map is refused
 * with a message or accepted; an output always matches itself. */
#include "sim/scenario/real_cluster/name_map.h"
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
  char *text = calloc(size + 2, 1), error[256] = "";
  struct name_map map = {0};
  struct text mapped = {0};
  if (text == NULL)
    return 0;
  memcpy(text, data, size);
  size_t first = strcspn(text, "\n");
  text[first] = '\0';
  if (name_map_add(&map, text, error, sizeof error) != (error[0] == '\0'))
    abort();
  name_map_command(&map, text + first + 1, &mapped);
  if (!name_map_output_matches(text_get(&mapped), text_get(&mapped)))
    abort();
  text_free(&mapped);
  name_map_free(&map);
  free(text);
  return 0;
}
