/* Any bytes as a line of a rehearsed script, and as its output. */
#include "sim/testing/rehearsal/rehearsal_acts.h"
#include <assert.h>
#include <stdint.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size) {
  struct text given = {.bytes = NULL}, plain = {.bytes = NULL};
  struct script_facts facts = {.reads_pending_restart = false};
  text_add_n(&given, (const char *)bytes, size);
  script_facts_hear(&facts, text_get(&given));
  for (enum script_fact fact = 0; fact < FACT_COUNT; fact++) {
    const char *text = script_facts_first(&facts, fact);
    assert(text == NULL || strstr(text_get(&given), text) != NULL);
  }
  static const struct rehearsal_judge idle = {.world = NULL};
  struct string_list missed = {.items.bytes = NULL};
  rehearsal_acts_list_missed(idle.has_done, &facts, &missed);
  assert(missed.items.used == 0 || script_facts_first(&facts, FACT_ACT) != NULL);
  string_list_free(&missed);
  script_output_add_plain(&plain, text_get(&given));
  assert(plain.used <= size && strchr(text_get(&plain), '\033') == NULL);
  script_facts_free(&facts);
  text_free(&given);
  text_free(&plain);
  return 0;
}
