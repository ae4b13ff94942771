#ifndef SIM_SCENARIO_LANGUAGE_SCENARIO_STATE_H
#define SIM_SCENARIO_LANGUAGE_SCENARIO_STATE_H
/* A scenario while it runs; for the files of sim/scenario only.
 *
 * A handler prints into `output` and returns true, or calls scenario_bad() and returns its false:
 * the command is no command of the language, or speaks of what is not there, and the file is
 * unusable. What the cluster refuses is output. */
#include "model/control/control_codes.h"
#include "sim/backends/backend.h"
#include "sim/requests/world.h"
#include "sim/scenario/language/gap_record.h"
#include "sim/scenario/language/member.h"
#include "sim/scenario/language/name_list.h"
#include "sim/scenario/language/quantity.h"
#include "sim/scenario/language/scenario_options.h"
#include "sim/scenario/language/typed_answer.h"
#include "sim/scenario/language/words.h"
#include "sim/text/string_list.h"
#include "sim/text/text.h"

enum { SCENARIO_NAME_UNITS = 160, SCENARIO_WAIT_MAX_HOURS = 24 };

/* The digest of the file that built a database's cluster.  Unlike the bookmark "scenario", it stays
 * when others change that cluster. */
#define ORIGIN_BOOKMARK "origin"

/* What Get-VM, Get-ClusterFaultDomain and Get-ClusterAvailableDisk hand on, beside the objects of
 * control codes. */
#define PIPELINE_MACHINES      ((enum control_object)0)
#define PIPELINE_STORAGE       ((enum control_object)0xFD) /* see storage_object.h */
#define PIPELINE_FAULT_DOMAINS ((enum control_object)0xFE)
#define PIPELINE_DISKS         ((enum control_object)0xFF)

/* Objects one cmdlet hands to the next. */
struct pipeline_objects {
  enum control_object object; /* what they are */
  struct name_list list;
};

struct object_list;

struct pipeline {
  bool open;      /* the command's output goes on instead of being printed */
  bool fed;       /* a command stands before this one, and may have handed on nothing */
  bool continues; /* a command stands after this one */
  /* For Where-Object and the like, while a line runs.  While `collects` is set, results are added
   * to it instead of being printed. */
  struct object_list *objects;
  bool collects;
  size_t now; /* which list is the command's own; the other one it was given */
  struct pipeline_objects lists[2];
  WCHAR cluster[SCENARIO_NAME_UNITS]; /* the last -Cluster of the line; empty: none */
};

/* The commands so far, and what they began with, for checks of the whole course. */
struct scenario_course {
  const char *(*line)(const void *from, size_t index);
  const void *from;
  size_t count;
  const struct world *beginning; /* NULL: nothing */
};

struct scenario_file;
struct table;

/* What the answer says about the objects that the running cmdlet returns next. */
struct result_type {
  const char *class_name; /* as the catalogue calls it; NULL: no class of Windows */
  bool has_failed;        /* a scenario prints them after the error, and PowerShell does not */
  size_t count;           /* of the objects that the line has returned */
  const char *described;  /* the class of the last of those */
};

struct scenario {
  const struct scenario_options *options;
  uint64_t file_digest; /* of the file that runs; 0 in a session */
  size_t current;       /* command */
  struct scenario_course course;
  bool wants_history;        /* a new world gets one */
  bool history_is_course;    /* it can stand for `course`, and is much quicker to repeat */
  size_t lines_without_task; /* so many lines of `course` need not be searched again */
  struct world *world; /* made by the first command that needs it; none where `backend` has none */
  struct world *blank; /* a session's world while all its commands are undone; else NULL */
  struct backend backend;
  enum functional_level level;
  uint64_t seed;
  size_t excused_lines; /* invalid lines that did not end the file; see saved_lines.h */
  struct text output;
  struct text unread; /* what a cluster did not tell (reading/unread.h), a line each */
  struct text note;   /* why the last line, an assertion, may not mean what it seems to */
  struct string_list early_cautions; /* lines such as `doubt` that came before the world */
  bool reads_listed;  /* only objects that the cluster listed are read: they must be there */
  bool reads_ahead;   /* a check may name an object that does not exist yet */
  struct table *rows; /* of a cmdlet that works on several objects, one by one; else NULL */
  struct typed_answer *answer; /* NULL unless a program runs the command */
  struct result_type result;
  struct gap_record gaps; /* see scenario_gaps.h */
  struct pipeline pipeline;
  char error[512];
  size_t error_column;
  uint32_t refusal; /* why there is no database or server for the world, as a Win32 status */
  bool stopped;     /* by Ctrl-C */
  bool refused;     /* the cluster did not do what the command asked for */
  bool silenced;    /* -ErrorAction has hidden an error; whoever reads this clears it */
  bool failed;      /* what a `check` or `await` asserts does not hold */
  bool is_unproved; /* it holds, but `note` says why that shows nothing; see assertion_proof.h */
  bool has_looked_ahead; /* it is a `check downtime` that has seen the end of a present outage */
  /* The first status of the line that is neither success nor ERROR_IO_PENDING, or 0.  A `control`
   * line can have one without being `refused`, because its purpose may be to print that status. */
  uint32_t error_status;
  struct text *errors; /* while a line's result is dropped, its errors and warnings; else NULL */
  /* See impossible_value.h. */
  const struct scenario_file *file; /* that the running line is a part of, or NULL */
  bool accepts_any_value, accepts_any_node;
  bool has_operator;   /* of a study; it starts roles, which a copy of the world cannot foresee */
  bool was_impossible; /* a `reboot` or `fault` had valid words, but the state forbids it */
  /* A command that waits can be interrupted and gone on with: `issued` says that its request was
   * made before, `started_at` when the command began.  Of a cmdlet that works on several objects
   * both are those of the object that has its turn. */
  bool issued;
  size_t turn, issued_turns; /* the object; how many requests were made before the interruption */
  uint64_t started_at;
  uint64_t waited; /* how long the wait for a real cluster has lasted, in microseconds */
  bool together;   /* the line happens as a whole or not at all */
  /* Of a line that starts with "interrupt after": when its wait is abandoned, and whether it was.
   */
  bool interrupts, interrupted;
  uint64_t interrupt_at;
};

typedef bool scenario_handler(struct scenario *scenario, const struct words *words);

#define COMMAND(word, handler, reach, usage, help) scenario_handler handler;
#include "sim/scenario/language/commands.def"
#undef COMMAND

/* One that has run nothing yet; NULL when memory is short.  With it goes its world. */
struct scenario *scenario_new(const struct scenario_options *options);
void scenario_free(struct scenario *scenario);
/* Frees what a scenario holds, for one that is a member of another structure. */
void scenario_release(struct scenario *scenario);

/* Sets the error, with its column, and gives false. */
bool scenario_bad(struct scenario *scenario, size_t column, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Prints why a `check` or `await` does not hold, and sets `failed`. */
void scenario_fail(struct scenario *scenario, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Returns `note`, ready for a further sentence. */
struct text *scenario_note(struct scenario *scenario);

/* Keeps the status of a request in `error_status`, if it is the first error of the line. */
void scenario_note_status(struct scenario *scenario, uint32_t status);

/* Marks the output from offset `begin` on as an error or a warning, which Out-Null does not drop.
 */
void scenario_keep_error(struct scenario *scenario, size_t begin);

/* scenario_bad() at a word, or behind the last one where there is none: "'WORD': expected WHAT". */
bool scenario_expected(struct scenario *scenario, const struct words *words, size_t at,
                       const char *what);

/* A world of this scenario's level, seed and limits; NULL when memory is short. */
struct world *scenario_new_world(const struct scenario *scenario);

/* Plays the world against the wall clock where that was asked for; false with an error. */
bool scenario_pace(struct scenario *scenario, struct world *world);

/* The world the commands work on from now on. */
void scenario_adopt(struct scenario *scenario, struct world *world);

/* Where a later run goes on; part of the next commit. */
void scenario_mark(struct scenario *scenario, size_t next, size_t differences);

/* Everything so far is kept in the database, if there is one; false with an error. */
bool scenario_commit(struct scenario *scenario);

/* Makes the world if there is none yet; false with an error when that fails. */
bool scenario_need_world(struct scenario *scenario);

/* False with an error: "no host is called X". */
bool scenario_find(struct scenario *scenario, const struct word *word, enum object_kind kind,
                   uint32_t *index);

/* A status as a sentence: that of the limit where one was reached. */
const char *scenario_reason(const struct scenario *scenario, uint32_t status);

/* A refusal of the world: the sentence of the status as an error. */
bool scenario_refused(struct scenario *scenario, const struct word *word, uint32_t status);

/* What a function of ClusAPI answered: "ERROR_BUSY (170): ..." */
void scenario_print_status(struct scenario *scenario, uint32_t status);

/* The request of a waiting command has been made; an interruption now goes on with waiting. */
void scenario_issued(struct scenario *scenario);

/* From here on the line is kept as a whole: a run that is interrupted begins it again, or goes on
 * from what was kept before. */
void scenario_keep_together(struct scenario *scenario, bool together);

/* The next object of a cmdlet that works on several has its turn. */
void scenario_take_turn(struct scenario *scenario, size_t turn);

/* The value of key=value when the word starts with it; NULL otherwise. */
const char *scenario_value(const struct word *word, const char *key);

/* Names the class of the following objects, if it is not the `output` in the cmdlet's row of
 * cmdlets.csv.  The name must be a constant. */
void scenario_name_class(struct scenario *scenario, const char *class_name);

/* Returns an object to the program that runs the command, without printing it. */
void scenario_return(struct scenario *scenario, const struct member *members);

/* Returns an object, and prints it like Format-List. */
void scenario_print_list(struct scenario *scenario, const struct member *members);

/* Returns an object, and prints its first member alone on a line. */
void scenario_print_line(struct scenario *scenario, const struct member *members);

/* Returns an object, and adds the members that have a column to the table as a row. */
void scenario_add_row(struct scenario *scenario, struct table *table, const struct member *members);

/* Prints "WARNING: message", and returns the message as a notice. */
void scenario_warn(struct scenario *scenario, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Prints a table; of a cmdlet that works on several objects one table in the end.  Rows from
 * table_add_row() are returned as objects whose members are strings. */
void scenario_print_table(struct scenario *scenario, struct table *table);

/* What the command before has handed on, and where this one puts what it hands on. */
struct pipeline_objects *scenario_given(struct scenario *scenario);
struct pipeline_objects *scenario_handed_on(struct scenario *scenario);

/* Get-ClusterNode NODE1 | Get-ClusterGroup lists what is on the node: whether an object's owner is
 * one of those that the command before has handed on.  Everything is, where it handed on others. */
bool scenario_is_on_given(struct scenario *scenario, enum control_object object, const char *owner);

/* Parses key=value; *taken says whether the word was this key.  False with an error when the value
 * is not such a quantity. */
bool scenario_quantity(struct scenario *scenario, const struct word *word, const char *key,
                       enum quantity quantity, uint64_t *value, bool *taken);

/* UTF-16 for ClusAPI; false when it does not fit. */
bool scenario_wide_text(const char *text, WCHAR *wide, size_t room);
bool scenario_wide(const char *text, WCHAR wide[SCENARIO_NAME_UNITS]);
void scenario_narrow_text(const WCHAR *wide, size_t units, char *text, size_t room);
void scenario_narrow(const WCHAR *wide, char text[NAME_BYTES_MAX]);

#endif
