/* Any bytes as the lines of a record of gaps: what is written from it reads back the same. */
#include "model/state/object_name.h"
#include "sim/scenario/language/gap_record.h"
#include <assert.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size) {
  struct text given = {.bytes = NULL}, first = {.bytes = NULL}, second = {.bytes = NULL};
  struct gap_record record = {.gaps = NULL};
  text_add_n(&given, (const char *)bytes, size);
  gap_record_read(&record, text_get(&given));
  record.unlisted = 0; /* it would be read back as an ordinary gap, and may join one */
  gap_record_write(&record, &first);
  gap_record_clear(&record);
  gap_record_read(&record, text_get(&first));
  gap_record_write(&record, &second);
  assert(object_text_is_utf8(text_get(&first)));
  assert(strcmp(text_get(&first), text_get(&second)) == 0);
  gap_record_clear(&record);
  text_free(&given);
  text_free(&first);
  text_free(&second);
  return 0;
}
