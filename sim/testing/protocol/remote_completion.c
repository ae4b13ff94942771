#include "sim/testing/protocol/remote_completion.h"
#include "sim/testing/protocol/remote_lines.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { OWN_WORDS_MAX = 32, OWN_WORDS_SIZE = 512 };

void remote_completion_answer(const char *request, const struct cluster *cluster,
                              struct text *output) {
  const char *more[OWN_WORDS_MAX + 1] = {NULL};
  char words[OWN_WORDS_SIZE], *word = words;
  size_t length = strcspn(request, "\n");
  struct completion *completion = malloc(sizeof *completion);
  output->failed = output->failed || completion == NULL;
  if (completion == NULL)
    return;
  snprintf(words, sizeof words, "%.*s", (int)length, request);
  for (size_t i = 0; i < OWN_WORDS_MAX && strchr(word, ' ') != NULL; i++) {
    more[i] = word;
    word = strchr(word, ' ');
    *word++ = '\0';
  }
  completion_find(request + length + (request[length] != '\0'), cluster, more, completion);
  frame_put_u32(output, (uint32_t)completion->from);
  frame_put_u32(output, (uint32_t)completion->common);
  for (size_t i = 0; i < completion->count; i++)
    frame_put_string(output, completion->candidates[i]);
  free(completion);
}

void remote_completion_get(struct frame_reader *output, const char *line,
                           struct completion *completion) {
  completion->from = frame_get_u32(output);
  completion->common = frame_get_u32(output);
  completion->count = 0;
  bool fits = completion->from <= strlen(line);
  while (fits && output->left > 0 && !output->failed && completion->count < COMPLETIONS_MAX) {
    size_t size = 0;
    const char *bytes = frame_get_bytes(output, &size);
    char *candidate = completion->candidates[completion->count++];
    snprintf(candidate, sizeof completion->candidates[0], "%.*s", (int)size, bytes);
    fits = strlen(candidate) >= completion->common;
  }
  if (!fits || !frame_is_consumed(output) || completion->count == 0) {
    completion->from = strlen(line);
    completion->count = completion->common = 0;
  }
}

void remote_complete(const char *line, const char *const *more, struct completion *completion) {
  struct text request = {0};
  struct remote_answer answer;
  for (; *more != NULL; more++)
    text_format(&request, "%s ", *more);
  text_format(&request, "\n%s", line);
  remote_request(REQUEST_COMPLETE, 0, text_get(&request), &answer);
  struct frame_reader output =
      frame_reader_of(text_get(&answer.line.output), answer.line.output.used);
  remote_completion_get(&output, line, completion);
  remote_answer_free(&answer);
  text_free(&request);
}
