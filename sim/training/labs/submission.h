#ifndef SIM_TRAINING_LABS_SUBMISSION_H
#define SIM_TRAINING_LABS_SUBMISSION_H
/* The file that a trainee hands in: commands with their simulated times (docs/formats.md).
 * A trainee can edit it, so only its replay decides the grade (lab_replay.h). */
#include "sim/training/labs/lab_attempt.h"

enum {
  SUBMISSION_BYTES_MAX = 2 << 20,
  SUBMISSION_FILE_MAX = 5 << 20, /* leaves room for saving it as UTF-16 with CRLF */
  SUBMISSION_COMMANDS_MAX = 20000,
  SUBMISSION_STEPS_MAX = 1000000, /* of the simulation, since the task */
  SUBMISSION_FIELD_SIZE = 256,
};

/* How every submission begins. The format's version follows. */
#define SUBMISSION_PREFIX "wsfcsim submission "

/* The result of a solved lab, and the key of the line that states a result. */
#define SUBMISSION_SOLVED     "solved"
#define SUBMISSION_RESULT_KEY "result:"

/* The page of an examination ends each submission with this key, its name and its title. */
#define SUBMISSION_EXAM_KEY "examination:"

struct submitted_command {
  uint64_t time; /* when it began */
  const char *text;
  size_t line; /* in the file that was parsed */
};

struct submission {
  char lab[SUBMISSION_FIELD_SIZE];
  char program[SUBMISSION_FIELD_SIZE]; /* the version that wrote it */
  char trainee[SUBMISSION_FIELD_SIZE];
  char result[SUBMISSION_FIELD_SIZE]; /* what the trainee saw; empty if it is not stated */
  char exam[SUBMISSION_FIELD_SIZE];   /* "NAME TITLE"; empty for work in a course */
  uint64_t digest;                    /* of the lab */
  struct lab_help help;
  struct submitted_command *commands;
  size_t count;
  uint64_t end; /* the time at which it is graded */
  size_t end_line;
  char *bytes; /* holds the texts of the commands */
};

/* Appends the text of a submission. Commands that are not work (lab_rules.h) are left out. Returns
 * false and sets `error` if the name is empty or too long, or a limit is exceeded. */
bool submission_write(struct lab_attempt *attempt, const char *trainee,
                      const struct submitted_command *commands, size_t count, uint64_t end,
                      struct text *text, char error[LAB_ERROR_SIZE]);

/* Work that is written as it was stored, without a replay. */
struct submitted_work {
  const char *lab;
  uint64_t digest;     /* of the lab */
  const char *program; /* the version in which the work was done */
  const char *result;  /* or NULL */
  bool has_format_1;   /* so that a program before 0.12.0 can still give its own grade */
  struct lab_help help;
  const struct submitted_command *commands;
  size_t count;
  uint64_t end, steps;
};

bool submission_write_work(const struct submitted_work *work, const char *trainee,
                           struct text *text, char error[LAB_ERROR_SIZE]);

/* Returns `result`, set to "solved" or a text such as "not solved, 2 of 3 goals reached". */
const char *submission_describe_result(bool solved, const struct lab_score *score,
                                       char result[SUBMISSION_FIELD_SIZE]);

/* Appends a valid submission with this help in place of the one that it states. */
void submission_restate_help(const char *bytes, size_t size, struct lab_help help,
                             struct text *text);

bool submission_is_of_other_release(const struct submission *submission);

/* Returns false and sets `error` ("line 3: expected ...") if the file is damaged; the fields before
 * the damage are still set. Call submission_free() in either case. */
bool submission_parse(const char *bytes, size_t size, struct submission *submission,
                      char error[LAB_ERROR_SIZE]);
void submission_free(struct submission *submission);

/* --- for files that contain several submissions --- */

/* The same as submission_parse(), with line numbers that count from the start of that file. */
bool submission_parse_part(const char *bytes, size_t size, size_t lines_before,
                           struct submission *submission, char error[LAB_ERROR_SIZE]);

/* Like file_text_decode(), and undoes what mail programs do to blanks. `text` must be empty.
 * `damaged_line` may be NULL; see struct file_text. */
const char *submission_decode(const char *bytes, size_t size, struct text *text,
                              size_t *damaged_line);

/* Returns false and sets `error` if the name is empty or too long. */
bool submission_takes_trainee(const char *trainee, char error[LAB_ERROR_SIZE]);

/* Appends the line "trainee: NAME". */
void submission_write_trainee(const char *trainee, struct text *text);

#endif
