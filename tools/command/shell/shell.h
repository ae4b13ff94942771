#ifndef TOOLS_COMMAND_SHELL_SHELL_H
#define TOOLS_COMMAND_SHELL_SHELL_H
/* The shell while it runs; for the files of the shell only. */
#include "sim/scenario/completion.h"
#include "sim/scenario/language/scenario_file.h"
#include "sim/scenario/language/words.h"
#include "sim/scenario/session.h"
#include "sim/testing/protocol/remote_answer.h"
#include "sim/training/labs/lab_session.h"

struct narrator;
struct typed_text;

struct shell {
  struct typed_text *typed;    /* reads the input as PowerShell */
  struct session *session;     /* NULL if the shell is attached to a server */
  struct remote_answer remote; /* the server's last answer */
  struct narrator *narrator;   /* NULL without --explain */
  bool tells_story;            /* false during a set-up, an undo, and a lab that hides its notes */
  bool terminal, json;         /* how it answers */
  bool over;                   /* exit was typed */
  size_t line;                 /* of the input, from 1; for messages */
  size_t differences;          /* between what a scenario expects and what its commands printed */
  size_t failures;    /* lines of the input that are refused, or a false `check` or `await` */
  bool has_assertion; /* a line of the session was a `check`, or an `await` of a value */
  struct gap_record served_gaps; /* those of this shell's lines, if it is attached to a server */
  struct gap_record judged_gaps; /* the same or the session's, where a set-up's are excused */
  bool is_in_set_up;             /* the scenario FILE of the command line runs */
  const char *expected;          /* what a command that differs should have printed; NULL */
  struct lab_session *lab;       /* NULL unless a lab is active in the session */
  size_t lab_setup_count;        /* the lines of the transcript that came before the trainee's */
  struct lab *started_lab;       /* the last one that this shell started, here or on a server */
  struct submission earlier;     /* the unfinished work that was kept when `lab` started */
  struct help_list help;         /* in the labs that this shell has started */
  bool in_course;                /* `wsfcsim lab start` opened the shell */
  bool progress_lost;            /* the user has been told so */
  const char *trainee;           /* NULL: the user name */
  const char *journal;           /* the file the session is kept in while it lasts; NULL: none */
};

/* A line of the shell's own; its words are checked by the handler.  False when it failed, and then
 * it has said why. */
typedef bool shell_handler(struct shell *shell, const struct words *words);

#define SHELL_WORD(word, handler, usage, help) shell_handler handler;
#include "tools/command/shell/shell_words.def"
#undef SHELL_WORD

/* Runs one line of input, the shell's own or the scenario language's, and prints its answer. */
bool shell_line(struct shell *shell, const char *line);

/* Call this if a line of the input has `failed`.  Returns whether that changes the exit code. */
bool shell_count_failure(struct shell *shell, const char *line);

/* Call this if the cluster has refused a request of this line of the input, and nothing has handled
 * that. */
void shell_count_refusal(struct shell *shell, size_t line);

/* Brings `judged_gaps` up to date. */
void shell_follow_gaps(struct shell *shell, bool are_excused);

/* Whether the line is one of the shell's own.  Help about PowerShell is the console's. */
bool shell_is_own_line(const char *line);

/* Writes the session to its journal, if it has one. */
void shell_keep_journal(struct shell *shell);

/* Runs a line of the scenario language, in the session or on the server. */
struct session_answer shell_execute(struct shell *shell, const char *line, bool with_previous);

/* Runs a line in the session, and tells its story.  `file` is the scenario that it is from, and
 * `typed` receives the objects of its answer.  At least one of the two is NULL. */
struct session_answer shell_run_line(struct shell *shell, const char *line, bool with_previous,
                                     const struct scenario_file *file, struct world_line *typed);

/* Pauses the story, or continues it with the cluster as it is now. */
void shell_tell_story(struct shell *shell, bool tells);

/* The answer is valid until the next request. */
struct session_answer shell_ask_server(struct shell *shell, enum remote_request kind,
                                       uint32_t flags, const char *text);

/* NULL on a server, and before the first command of the world. */
const struct world *shell_world(const struct shell *shell);
uint64_t shell_time(const struct shell *shell);

/* Runs a scenario's commands in this session; all of them or none.  On a server those before an
 * error stay. */
bool shell_run_file(struct shell *shell, const char *path);

/* Starts a lab, in place of the active one. The caller still frees `lab`. */
bool shell_begin_lab(struct shell *shell, struct lab *lab);

/* Finds the names of the course for a line "lab PART". Returns false for any other line. */
bool shell_complete_lab(const char *line, struct completion *completion);

/* Keeps the progress in the active lab, if there is one, and ends it. */
void shell_leave_lab(struct shell *shell);

/* Runs a whole shell that begins in a lab. Returns an exit code. */
int shell_open_lab(struct lab *lab, const char *trainee);

/* The shell's own words, NULL at the end. */
const char *const *shell_words(void);

/* Prints what a command printed, or why it failed. */
void shell_print(struct shell *shell, const char *command, const struct session_answer *answer);

/* A sentence of the shell's own: an answer, or a failure when `ok` is false.  Returns `ok`. */
bool shell_say(struct shell *shell, bool ok, const char *command, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

#endif
