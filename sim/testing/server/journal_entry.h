#ifndef SIM_TESTING_SERVER_JOURNAL_ENTRY_H
#define SIM_TESTING_SERVER_JOURNAL_ENTRY_H
/* An entry of a server's journal, and its line of JSON (docs/testing/serve.md). */
#include "sim/testing/protocol/remote_functions.h"
#include "sim/text/text.h"

enum { JOURNAL_FORMAT = 1 };

#define JOURNAL_PREFIX "{\"journal\":"

enum entry_kind {
  ENTRY_BEGIN, /* text: the scenario; empty if the server began with a database */
  ENTRY_CALL,  /* text: a recorded call (recorded_call.h) */
  ENTRY_LINE,
  ENTRY_SLEEP, /* a line that only lets time pass */
  ENTRY_AWAIT,
  ENTRY_READ, /* in a lab: any other line, or a cmdlet that PowerShell reports as a comment */
  ENTRY_ABANDON,
  ENTRY_LOAD,
  ENTRY_SNAPSHOT,
  ENTRY_RESTORE,
  ENTRY_RESET,
  ENTRY_UNDO,
  ENTRY_DLL, /* text: the resource; value: microseconds until the answer takes effect */
  ENTRY_END,
  ENTRY_UNDONE, /* only in memory: a change was undone here, which ended all waits */
};

/* What a resource DLL has reported, or what has become of its host. */
enum dll_answer {
  DLL_IS_ONLINE,
  DLL_IS_OFFLINE,
  DLL_IS_FAILED,
  DLL_IS_PENDING, /* it fails unless another answer comes in time */
  DLL_HOST_ENDED,
  DLL_HUNG,
  DLL_ANSWER_COUNT
};

struct journal_entry {
  enum entry_kind kind;
  uint64_t number, client;
  uint64_t time, steps; /* one microsecond can hold several steps */
  const char *text;     /* may be NULL */
  size_t size;
  const char *lab; /* of a beginning or a load: the lab's name, or NULL */
  uint64_t ended;  /* only in memory: when a line ended; UINT64_MAX if it has not, or was cut off */
  enum remote_function_id function;
  uint64_t value;   /* the digest of a beginning or an end; the line that was abandoned; a status */
  const char *node; /* this and the next are those of ENTRY_DLL */
  enum dll_answer answer;
};

/* The value of "kind", and the name of the member that holds the text (or NULL). */
const char *journal_kind_name(enum entry_kind kind);
const char *journal_text_name(enum entry_kind kind);
const char *journal_answer_name(enum dll_answer answer);

/* Returns false if ClusAPI has no such function. */
bool journal_function_named(const char *name, enum remote_function_id *id);

void journal_entry_json(const struct journal_entry *entry, struct text *json);

#endif
