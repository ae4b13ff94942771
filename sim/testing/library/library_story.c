#include "sim/testing/library/library_story.h"
#include "sim/clusapi/simulated_clusapi.h"
#include "sim/testing/protocol/remote_clusapi.h"
#include "sim/text/environment.h"
#include <string.h>

static struct live_story *program_story;

static struct {
  struct remote_function function;
  union remote_value values[REMOTE_ARGUMENTS_MAX], result;
} last_call;

bool library_story_is_wanted(void) {
  const char *value = environment_value(LIVE_STORY_VARIABLE);
  return value != NULL && value[0] != '\0' && strcmp(value, "0") != 0;
}

void library_story_end_wait(void) {
  live_story_before_call(program_story, &last_call.function, last_call.values);
  live_story_after_call(program_story, &last_call.result);
}

static void call_and_tell(enum remote_function_id id) {
  last_call.function = remote_function(id);
  bool is_told =
      !remote_result_waits(last_call.function.result) && remote_clusapi_modules_flag() == 0;
  struct live_story *story = is_told ? program_story : NULL;
  live_story_before_call(story, &last_call.function, last_call.values);
  last_call.result = last_call.function.invoke(simulated_clusapi_table(), last_call.values);
  live_story_after_call(story, &last_call.result);
}

/* NOLINTBEGIN(bugprone-sizeof-expression): the size of a pointer is what is meant */
#define STORE_ARGUMENT(argument) memcpy(next++, &(argument), sizeof(argument));
#define FUNCTION(failure, type, name, parameters, arguments)                                       \
  static type WINAPI told_##name parameters {                                                      \
    union remote_value *next = last_call.values;                                                   \
    REMOTE_EACH(STORE_ARGUMENT, arguments)                                                         \
    call_and_tell(REMOTE_##name);                                                                  \
    type answer;                                                                                   \
    memcpy(&answer, &last_call.result, sizeof answer);                                             \
    return answer;                                                                                 \
  }
#include "sim/clusapi/clusapi_functions.def"
#undef FUNCTION
/* NOLINTEND(bugprone-sizeof-expression) */

const struct clusapi_table *library_story_table(struct live_story *story) {
  static struct clusapi_table telling = {
#define FUNCTION(failure, type, name, parameters, arguments) .name = told_##name,
#include "sim/clusapi/clusapi_functions.def"
#undef FUNCTION
  };
  telling.GetLastError = simulated_clusapi_table()->GetLastError;
  program_story = story;
  return &telling;
}
