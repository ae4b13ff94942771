#include "sim/training/labs/lab_description.h"
#include "model/state/digest.h"
#include "sim/scenario/commands/check_sentence.h"
#include "sim/scenario/commands/lab_commands.h"
#include "sim/scenario/commands/scenario_command.h"
#include "sim/text/growing_array.h"
#include "sim/training/labs/lab_rules.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- lists --- */

static bool add_text(struct lab_texts *texts, const char *text) {
  const char **grown =
      text == NULL ? NULL : array_with_one_more((void *)texts->items, texts->count, sizeof *grown);
  if (grown == NULL)
    return false;
  texts->items = grown;
  grown[texts->count++] = text;
  return true;
}

/* Returns a copy that the lab frees, or NULL if out of memory. */
static char *own(struct lab *lab, const char *text) {
  size_t size = strlen(text) + 1;
  char *copy = malloc(size);
  if (copy != NULL && add_text(&lab->owned, memcpy(copy, text, size)))
    return copy;
  free(copy);
  return NULL;
}

static bool make_room(struct lab_commands *commands, size_t count) {
  commands->items = calloc(count + 1, sizeof(const struct scenario_command *));
  return commands->items != NULL;
}

static bool add_permit(struct lab *lab, const char *word) {
  for (size_t i = 0; i < lab->permits.count; i++)
    if (strcmp(lab->permits.items[i], word) == 0)
      return true;
  return add_text(&lab->permits, own(lab, word));
}

/* --- dividing the file --- */

/* Returns false if out of memory. */
static bool take_text(struct lab *lab, const struct words *words) {
  const char *text = own(lab, words->word[1].text);
  if (text == NULL)
    return false;
  if (words_is(words, 0, "task"))
    return add_text(&lab->tasks, text);
  if (words_is(words, 0, "hint"))
    return add_text(&lab->hints, text);
  if (words_is(words, 0, "explanation"))
    return add_text(&lab->explanation, text);
  if (words_is(words, 0, "permit"))
    return add_permit(lab, text);
  if (words_is(words, 0, "link"))
    return add_text(&lab->link_titles, text) &&
           add_text(&lab->link_urls, own(lab, words->word[2].text));
  if (words_is(words, 0, "title"))
    lab->title = text;
  else if (words_is(words, 0, "module"))
    lab->module = text;
  else if (words_is(words, 0, "difficulty"))
    lab->difficulty = text;
  else if (words_is(words, 0, "hide"))
    lab->hides_notes = true;
  else if (words_is(words, 0, "needs"))
    lab->needs_console = true;
  else if (words_is(words, 0, "minutes"))
    (void)quantity_parse(text, QUANTITY_COUNT, &lab->minutes);
  return true;
}

/* The texts after the task never run, so their handlers are asked here. */
static bool read_description_text(struct lab *lab, struct scenario *reader,
                                  const struct scenario_command *command) {
  struct words words;
  size_t column = 0;
  (void)words_split(command->text, &words, &column);
  if (!scenario_execute(reader, command->text))
    return false;
  if (!words_is(&words, 0, "permit") || words.count == 2)
    return take_text(lab, &words) || scenario_bad(reader, 0, "out of memory");
  struct lab_commands *offers = words_is(&words, 1, "faults")   ? &lab->faults
                                : words_is(&words, 1, "shares") ? &lab->shares
                                                                : &lab->accounts;
  offers->items[offers->count++] = command;
  return true;
}

static bool take_exam(struct lab *lab, struct scenario *reader, const struct words *words) {
  const char *digits = words->count == 2 ? words->word[1].text : "";
  lab->is_exam = strlen(digits) == 16 && strspn(digits, "0123456789abcdef") == 16;
  lab->digest = strtoull(digits, NULL, 16);
  return lab->is_exam || scenario_bad(reader, 1, "exam: expected 16 hexadecimal digits");
}

static bool take_command(struct lab *lab, struct scenario *reader,
                         const struct scenario_command *command) {
  struct words words;
  size_t column = 0;
  const char *problem = words_split(command->text, &words, &column);
  if (problem != NULL)
    return scenario_bad(reader, column, "%s", problem);
  if (words_is(&words, 0, "include"))
    return scenario_bad(reader, 1, "include cannot be used here; the lab must be one text");
  bool in_setup = lab->tasks.count == 0;
  if (in_setup)
    lab->setup.items[lab->setup.count++] = command;
  if (lab_line_is_text(command->text))
    return read_description_text(lab, reader, command);
  if (in_setup)
    return true;
  if (words_is(&words, 0, "exam"))
    return take_exam(lab, reader, &words);
  if (words_is(&words, 0, "check")) {
    lab->checks.items[lab->checks.count++] = command;
    return true;
  }
  const char *restricted = lab_restricted_word(command->text);
  lab->solution.items[lab->solution.count++] = command;
  return restricted == NULL || add_permit(lab, restricted) ||
         scenario_bad(reader, 0, "out of memory");
}

static bool divide(struct lab *lab, char error[LAB_ERROR_SIZE]) {
  static const struct scenario_options options = {.database = NULL};
  const struct scenario_file *file = &lab->file;
  struct scenario *reader = scenario_new(&options);
  bool ok = reader != NULL && make_room(&lab->setup, file->count) &&
            make_room(&lab->solution, file->count) && make_room(&lab->checks, file->count) &&
            make_room(&lab->faults, file->count) && make_room(&lab->shares, file->count) &&
            make_room(&lab->accounts, file->count);
  for (size_t i = 0; ok && i < file->count; i++) {
    const struct scenario_command *command = &file->commands[i];
    ok = take_command(lab, reader, command);
    if (!ok)
      lab_error_at(lab, command, reader->error, error);
  }
  scenario_free(reader);
  return ok;
}

static bool permits_its_solution(const struct lab *lab, char error[LAB_ERROR_SIZE]) {
  char problem[LAB_ERROR_SIZE];
  for (size_t i = 0; i < lab->solution.count; i++)
    if (!lab_permits(lab, lab->solution.items[i]->text, problem)) {
      lab_error_at(lab, lab->solution.items[i], problem, error);
      return false;
    }
  return true;
}

void lab_error_at(const struct lab *lab, const struct scenario_command *command,
                  const char *problem, char error[LAB_ERROR_SIZE]) {
  snprintf(error, LAB_ERROR_SIZE, "%s:%zu: %.*s", command->path != NULL ? command->path : lab->path,
           command->line, LAB_ERROR_SIZE - 32, problem);
}

/* --- name and digest --- */

static bool take_name(struct lab *lab, const char *path) {
  static const char suffix[] = ".scn";
  const char *base = path;
  for (const char *at = path; *at != '\0'; at++)
    if (*at == '/' || *at == '\\')
      base = at + 1;
  char *name = own(lab, base);
  lab->path = own(lab, path);
  if (name == NULL || lab->path == NULL)
    return false;
  size_t length = strlen(name);
  if (length > strlen(suffix) && object_name_is(name + length - strlen(suffix), suffix))
    name[length - strlen(suffix)] = '\0';
  char *title = own(lab, name);
  if (title == NULL)
    return false;
  for (char *at = title; (at = strpbrk(at, "-_")) != NULL;)
    *at = ' ';
  if (title[0] >= 'a' && title[0] <= 'z')
    title[0] = (char)(title[0] - 'a' + 'A');
  lab->name = name;
  lab->title = title;
  return true;
}

/* Spacing and wording do not count, so a trainer can correct a lab that is already handed out. */
static uint64_t digest_commands(uint64_t digest, const struct lab_commands *commands) {
  for (size_t i = 0; i < commands->count; i++) {
    struct words words;
    size_t column = 0;
    const char *line = commands->items[i]->text;
    if (lab_line_is_text(line) || words_split(line, &words, &column) != NULL)
      continue;
    size_t count = words_is(&words, 0, "check") ? check_word_count(&words) : words.count;
    digest = digest_number(digest, count);
    for (size_t k = 0; k < count; k++)
      digest = digest_text(digest, words.word[k].text);
  }
  return digest_number(digest, 0);
}

/* The sum does not depend on their order, and is 0 for a lab without such lines. */
static uint64_t digest_offers(const struct lab_commands *offers) {
  uint64_t sum = 0;
  for (size_t i = 0; i < offers->count; i++) {
    struct words words;
    uint64_t digest = DIGEST_START;
    (void)words_begin(offers->items[i]->text, "permit", &words);
    for (size_t k = 1; k < words.count; k++)
      digest = digest_text(digest, words.word[k].text);
    sum += digest;
  }
  return sum;
}

static uint64_t digest_of(const struct lab *lab) {
  uint64_t permits =
      digest_offers(&lab->faults) + digest_offers(&lab->shares) + digest_offers(&lab->accounts);
  for (size_t i = 0; i < lab->permits.count; i++)
    permits ^= digest_text(DIGEST_START, lab->permits.items[i]);
  return digest_number(digest_commands(digest_commands(DIGEST_START, &lab->setup), &lab->checks),
                       permits);
}

/* --- opening --- */

bool lab_has_task(const struct scenario_file *file) {
  struct words words;
  for (size_t i = 0; i < file->count; i++)
    if (words_begin(file->commands[i].text, "task", &words))
      return true;
  return false;
}

struct lab *lab_from_file(const char *path, struct scenario_file *file,
                          char error[LAB_ERROR_SIZE]) {
  struct lab *lab = calloc(1, sizeof *lab);
  snprintf(error, LAB_ERROR_SIZE, "out of memory");
  if (lab == NULL) {
    scenario_file_free(file);
    return NULL;
  }
  lab->owners = 1;
  lab->file = *file;
  *file = (struct scenario_file){0};
  bool ok = take_name(lab, path) && divide(lab, error) && permits_its_solution(lab, error);
  if (ok && lab->tasks.count > 0 && lab->needs_console)
    ok = add_text(&lab->tasks, "This lab needs the console.");
  if (ok && lab->tasks.count > 0) {
    lab->digest = lab->is_exam ? lab->digest : digest_of(lab);
    return lab;
  }
  if (ok)
    snprintf(error, LAB_ERROR_SIZE, "%s is not a lab: it has no task", path);
  lab_free(lab);
  return NULL;
}

struct lab *lab_read(const char *path, char error[LAB_ERROR_SIZE]) {
  struct scenario_file file = {0};
  if (scenario_file_read(path, &file, error, LAB_ERROR_SIZE))
    return lab_from_file(path, &file, error);
  scenario_file_free(&file);
  return NULL;
}

struct lab *lab_parse(const char *path, const char *bytes, size_t size,
                      char error[LAB_ERROR_SIZE]) {
  struct scenario_file file = {0};
  if (scenario_file_parse(path, bytes, size, &file, error, LAB_ERROR_SIZE))
    return lab_from_file(path, &file, error);
  scenario_file_free(&file);
  return NULL;
}

struct lab *lab_share(struct lab *lab) {
  lab->owners++;
  return lab;
}

void lab_free(struct lab *lab) {
  if (lab == NULL || --lab->owners > 0)
    return;
  for (size_t i = 0; i < lab->owned.count; i++)
    free((void *)lab->owned.items[i]);
  const struct lab_texts *lists[] = {&lab->tasks,       &lab->hints,     &lab->explanation,
                                     &lab->link_titles, &lab->link_urls, &lab->permits,
                                     &lab->owned};
  for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++)
    free((void *)lists[i]->items);
  free((void *)lab->setup.items);
  free((void *)lab->solution.items);
  free((void *)lab->checks.items);
  free((void *)lab->faults.items);
  free((void *)lab->shares.items);
  free((void *)lab->accounts.items);
  scenario_file_free(&lab->file);
  free(lab);
}

/* --- writing --- */

static bool gives_solution_away(const struct lab *lab, const struct scenario_command *command) {
  struct words words;
  bool after_task = command > lab->setup.items[lab->setup.count - 1];
  return words_begin(command->text, "explanation", &words) ||
         (after_task && !lab_line_is_text(command->text) &&
          !words_begin(command->text, "check", &words));
}

bool lab_line_helps(const char *line) {
  struct words words;
  return words_begin(line, "check", &words) || words_begin(line, "hint", &words) ||
         words_begin(line, "explanation", &words) || words_begin(line, "link", &words);
}

static void write_lines(const struct lab *lab, bool with_solution, bool with_help,
                        struct text *text) {
  for (size_t i = 0; i < lab->file.count; i++) {
    const struct scenario_command *command = &lab->file.commands[i];
    if ((with_solution || !gives_solution_away(lab, command)) &&
        (with_help || !lab_line_helps(command->text)))
      text_format(text, "%s\n", command->text);
  }
  for (size_t i = 0; !with_solution && i < lab->permits.count; i++) /* the solution implied some */
    text_format(text, "permit %s\n", lab->permits.items[i]);
}

void lab_write(const struct lab *lab, bool with_solution, struct text *text) {
  write_lines(lab, with_solution, true, text);
}

void lab_write_exam(const struct lab *lab, struct text *text) {
  write_lines(lab, false, false, text);
  text_format(text, "exam %016llx\n", (unsigned long long)lab->digest);
}
