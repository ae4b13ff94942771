/* wsfcsim replay: runs the journal of a server again. */
#include "sim/requests/world.h"
#include "sim/scenario/language/other_release.h"
#include "sim/scenario/language/program_version.h"
#include "sim/testing/server/journal_replay.h"
#include "sim/training/labs/lab_attempt.h"
#include "tools/command/common/options.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/subcommands.h"
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* An entry holds at most one request, whose bytes are written twice, in hexadecimal. */
enum { ENTRY_SIZE_MAX = 6 * FRAME_REQUEST_MAX };

static const struct command_option replay_option_table[] = {
    {"--db", OPTION_NONEMPTY_TEXT("FILE", struct journal_replay, database), .expected = "a file",
     .help = "A copy of the database that the server continued, taken before it started. It is "
             "only read."},
    {0}};

/* Reads in blocks, because getc() would take a second to reach the limit of a line. */
struct journal_reader {
  FILE *file;
  char block[1 << 14];
  size_t at, size;
};

/* Returns false if the line has no end.  Stops soon after the line has become too long. */
static bool read_line(struct journal_reader *reader, struct text *line) {
  text_clear(line);
  while (line->used <= ENTRY_SIZE_MAX && !line->failed) {
    if (reader->at == reader->size) {
      reader->at = 0;
      reader->size = fread(reader->block, 1, sizeof reader->block, reader->file);
      if (reader->size == 0)
        break;
    }
    const char *start = reader->block + reader->at;
    const char *end = memchr(start, '\n', reader->size - reader->at);
    size_t length = end != NULL ? (size_t)(end - start) : reader->size - reader->at;
    text_add_n(line, start, length);
    reader->at += length + (end != NULL);
    if (end != NULL)
      return true;
  }
  return false;
}

/* The line of the journal that is being replayed. */
struct journal_place {
  const char *path;
  size_t number;
};

static void tell_invalid_line(void *context, const char *line, const char *error) {
  const struct journal_place *place = context;
  (void)complain("%s:%zu: %s: this line is invalid: %s", place->path, place->number, line, error);
}

static int replay_lines(struct journal_replay *replay, struct journal_place *place, FILE *file) {
  const char *path = place->path;
  struct journal_reader reader = {.file = file};
  struct text line = {0};
  int result = EXIT_AS_EXPECTED;
  bool is_whole = true;
  replay->on_invalid_line = tell_invalid_line;
  replay->context = place;
  for (place->number = 1; is_whole && result == EXIT_AS_EXPECTED; place->number++) {
    is_whole = read_line(&reader, &line);
    if (ferror(file) || line.failed)
      result = complain("%s: %s", path, line.failed ? "out of memory" : strerror(errno));
    else if (line.used > ENTRY_SIZE_MAX)
      result = complain("%s:%zu: expected an entry of at most %d MiB", path, place->number,
                        ENTRY_SIZE_MAX >> 20);
    else if (place->number > 1 && !is_whole && (line.used == 0 || line.bytes[line.used - 1] != '}'))
      break; /* a server that is killed may leave half a line */
    else if (!journal_replay_line(replay, text_get(&line), line.used))
      result = complain("%s:%zu: %s", path, place->number, replay->error);
  }
  text_free(&line);
  return result;
}

/* The digest stays the last line. */
static void print_grade(struct lab_attempt *attempt) {
  struct world_line answer;
  if (attempt == NULL || !lab_attempt_answer_program(attempt, "grade", &answer))
    return;
  print_text(stdout, text_get(&answer.output));
  world_line_free(&answer);
}

static void tell_replay_by_times(const struct journal_replay *replay, const char *path) {
  struct text note = {0};
  (void)complain(
      "%s: another version or build wrote the journal (wsfcsim %s); it was replayed by its times "
      "under the rules of %s, and the digests cannot be compared",
      path, replay->version, program_release());
  if (other_release_note(replay->rules, &note))
    (void)complain("%s: note: %s", path, text_get(&note));
  text_free(&note);
}

static int report_replay(const struct journal_replay *replay, const char *path) {
  uint64_t digest = world_digest(server_world(replay->server));
  if (!replay->ended)
    (void)complain(
        "%s: the server did not end the journal; this is the digest after its last entry", path);
  if (replay->by_times)
    tell_replay_by_times(replay, path);
  print_grade(server_lab(replay->server));
  printf("%016" PRIx64 "\n", digest);
  if (!replay->ended || replay->by_times || digest == replay->recorded_digest)
    return EXIT_AS_EXPECTED;
  (void)complain("%s: the server ended with the digest %016" PRIx64, path, replay->recorded_digest);
  return EXIT_DIFFERENCE;
}

static int replay_command(const struct command_line *line) {
  struct journal_replay replay = {0};
  int result = command_line_store(line, &replay);
  if (result != EXIT_AS_EXPECTED)
    return result;
  if (line->operand_count != 1)
    return complain("replay: expected one journal of 'wsfcsim serve --journal FILE'");
  FILE *file = fopen(line->operands[0], "rb");
  if (file == NULL)
    return complain("%s: %s", line->operands[0], strerror(errno));
  struct journal_place place = {.path = line->operands[0]};
  result = replay_lines(&replay, &place, file);
  if (result == EXIT_AS_EXPECTED)
    result = report_replay(&replay, place.path);
  journal_replay_free(&replay);
  (void)fclose(file);
  return result;
}

const struct subcommand replay_subcommand = {
    .name = "replay",
    .summary = "Run the journal of a server again",
    .usages = {"FILE [OPTIONS]"},
    .description = "Repeats every change in a journal of 'wsfcsim serve', at the same simulated "
                   "times, and prints the digest of the cluster at the end, after the grade if a "
                   "lab was running. The exit code is 1 if "
                   "the server ended with another digest. The digests are not compared if another "
                   "version wrote the journal.",
    .groups = {{"Options", replay_option_table, 0}},
    .examples = {{"replay test.journal", "Prints the digest that the server ended with."},
                 {"replay test.journal --db before.db",
                  "Replays a server that continued a database."}},
    .operands = OPERANDS_FILES,
    .run = replay_command};
