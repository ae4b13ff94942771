#include "tools/command/rehearse/rehearsal_attempt.h"

#ifndef _WIN32
enum { ATTEMPT_TEXTS = JUDGE_TEXTS + FACT_COUNT + 2 };

static void list_attempt_texts(struct rehearsal_attempt *attempt,
                               struct text *texts[ATTEMPT_TEXTS]) {
  size_t count = JUDGE_TEXTS;
  rehearsal_judge_list_texts(&attempt->outcome.judge, texts);
  for (size_t i = 0; i < FACT_COUNT; i++)
    texts[count++] = &attempt->outcome.facts.lists[i].items;
  texts[count++] = &attempt->outcome.tail;
  texts[count] = &attempt->not_found.items;
}

static bool write_attempt_text(const struct text *text, FILE *file) {
  return !text->failed && fwrite(&text->used, sizeof text->used, 1, file) == 1 &&
         fwrite(text_get(text), 1, text->used, file) == text->used;
}

static bool read_attempt_text(struct text *text, FILE *file) {
  size_t length = 0;
  if (fread(&length, sizeof length, 1, file) != 1)
    return false;
  text_pad(text, '\0', length);
  return !text->failed && (length == 0 || fread(text->bytes, length, 1, file) == 1);
}

static bool write_attempt_gaps(const struct gap_record *gaps, FILE *file) {
  struct text lines = {0};
  gap_record_write(gaps, &lines);
  bool ok = write_attempt_text(&lines, file);
  text_free(&lines);
  return ok;
}

static bool read_attempt_gaps(struct gap_record *gaps, FILE *file) {
  struct text lines = {0};
  bool ok = read_attempt_text(&lines, file);
  gap_record_read(gaps, text_get(&lines));
  text_free(&lines);
  return ok;
}

bool rehearsal_attempt_write(struct rehearsal_attempt *attempt, FILE *file) {
  struct text *texts[ATTEMPT_TEXTS];
  list_attempt_texts(attempt, texts);
  bool ok = fwrite(attempt, sizeof *attempt, 1, file) == 1;
  for (size_t i = 0; ok && i < ATTEMPT_TEXTS; i++)
    ok = write_attempt_text(texts[i], file);
  return ok && write_attempt_gaps(&attempt->outcome.gaps, file) &&
         write_attempt_gaps(&attempt->gaps, file) && fflush(file) == 0;
}

bool rehearsal_attempt_read(struct rehearsal_attempt *attempt, FILE *file) {
  struct text *texts[ATTEMPT_TEXTS];
  struct rehearsal_outcome *outcome = &attempt->outcome;
  bool ok = fread(attempt, sizeof *attempt, 1, file) == 1;
  /* These point into the writer's heap. No verdict reads the records of VMs, or these changes. */
  outcome->judge.vms = NULL;
  outcome->judge.moves.vms = NULL;
  outcome->changes = (struct change_summary){0};
  outcome->gaps = attempt->gaps = (struct gap_record){0};
  list_attempt_texts(attempt, texts);
  for (size_t i = 0; i < ATTEMPT_TEXTS; i++) {
    *texts[i] = (struct text){0};
    ok = ok && read_attempt_text(texts[i], file);
  }
  return ok && read_attempt_gaps(&outcome->gaps, file) && read_attempt_gaps(&attempt->gaps, file);
}

void rehearsal_attempt_free(struct rehearsal_attempt *attempt) {
  rehearsal_outcome_free(&attempt->outcome);
  gap_record_clear(&attempt->gaps);
  string_list_free(&attempt->not_found);
}
#endif
