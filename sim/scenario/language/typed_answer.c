#include "sim/scenario/language/typed_answer.h"

bool typed_answer_failed(const struct typed_answer *answer) {
  return answer->values.failed || answer->types.failed || answer->errors.failed ||
         answer->notices.failed || answer->objects.failed || answer->gaps.failed;
}

void typed_answer_free(struct typed_answer *answer) {
  text_free(&answer->values);
  text_free(&answer->types);
  text_free(&answer->errors);
  text_free(&answer->notices);
  text_free(&answer->objects);
  text_free(&answer->gaps);
  text_free(&answer->note);
}
