#ifndef SIM_TESTING_PROTOCOL_REMOTE_FRAME_H
#define SIM_TESTING_PROTOCOL_REMOTE_FRAME_H
/* The messages between `wsfcsim serve` and its clients.  A frame is a 32-bit length and that many
 * bytes; numbers are little-endian.  A connection carries one request, then its answer, and begins
 * with a greeting.  The format is private: both sides must have the same remote_version(). */
#include "sim/text/text.h"
#include <stdint.h>

enum {
  FRAME_HEADER_SIZE = 4,
  FRAME_GREETING_MAX = 512,
  FRAME_REQUEST_MAX = 17 << 20, /* a scenario of 16 MiB fits */
  FRAME_ANSWER_MAX = 256 << 20,
  REMOTE_CLIENT_ID_SIZE = 16
};

#define REMOTE_MAGIC UINT32_C(0x43465357) /* "WSFC" */

/* The first number of a request. */
enum remote_request {
  REQUEST_GREETING = 1,  /* magic, version, client id, token; answer: status, message */
  REQUEST_CALL,          /* flags, function, arguments, lease; answer: struct remote_outcome */
  REQUEST_LINE,          /* flags, text; this and the following are answered by remote_answer.h */
  REQUEST_LOAD,          /* flags, the text of a scenario */
  REQUEST_CLOCK,         /* flags, the clock's name */
  REQUEST_COMPUTER_NAME, /* flags, an empty text */
  REQUEST_LAB,           /* flags, the lab's name, a line end and its text; output: the tasks */
  REQUEST_STANDING,      /* flags, an empty text; output: a struct remote_standing, or nothing */
  REQUEST_SAVE,          /* flags, an empty text; output: a scenario */
  REQUEST_SUBMIT,        /* flags, the trainee's name; output: a submission */
  REQUEST_COMPLETE,      /* flags, a text of remote_completion.h, as is the output */
  REQUEST_STEP,          /* flags, an empty text */
  REQUEST_ADD_GAPS,      /* flags, lines of gap_record.h */
  REQUEST_HOST,          /* flags, a host's name; output: remote_host.h */
  REQUEST_HOST_STOP,  /* flags, "GENERATION BOOTED_AT NAME"; the answer comes when that has ended */
  REQUEST_HOST_NAMES, /* flags, an empty text; output: a string for each host */
  REQUEST_CLOCK_LEAD, /* flags, an empty text; see server_tell_lead() */
  REQUEST_KIND_END
};

/* A line with REQUEST_WATCHED may be answered by FRAME_PROGRESS and a string.  The client replies
 * with FRAME_PROGRESS and 1 to wait on, or 0 to abandon the wait, and then gets the next answer.
 * No other request or answer begins with this number. */
#define FRAME_PROGRESS UINT32_MAX

/* Flags of a request. */
enum {
  REQUEST_DRIVES = 1,       /* a waiting call waits for the client's own work */
  REQUEST_PEEKS = 2,        /* GetNotifyEventHandle waits until the port has a notification */
  REQUEST_SCRIPT = 4,       /* a line of a scenario, which behaves as it does in `wsfcsim run` */
  REQUEST_DIGEST = 8,       /* instead of running a line, answer with the digest */
  REQUEST_TAKES_FILES = 16, /* the client writes the files of Get-ClusterLog */
  /* The line is sent again, so that it prints why a file could not be written.  It is preceded by
   * a reason and a tab for each file (an empty reason if it was written), and a line end. */
  REQUEST_FILE_ERRORS = 32,
  REQUEST_JUMPS = 64,                /* `advance` and `await` make any clock jump; also see below */
  REQUEST_PROGRAM = 128,             /* a lab answers as it does in libclusapi without a server */
  REQUEST_WATCHED = 256,             /* see FRAME_PROGRESS */
  REQUEST_HOSTS_FOLLOW = 512,        /* see scenario_host.hosts_follow */
  REQUEST_BESIDE_THREADS = 1024,     /* more than one thread of the client has made calls */
  REQUEST_OF_MODULES = 2048,         /* see remote_clusapi_act_for_modules() */
  REQUEST_OTHER_THREAD = 4096,       /* see remote_clusapi_user_flags() */
  REQUEST_WATCHES_SLEEP = 8192,      /* REQUEST_WATCHED also applies to `advance` */
  REQUEST_OF_JOB = 16384,            /* see WATCH_JOB */
  REQUEST_ALL_THREADS_DRIVE = 32768, /* see remote_clusapi_drive() */
  REQUEST_NO_TEST = 65536, /* the line is from a prompt, a lab's file, or a file without a check */
  REQUEST_DESCRIBES = 131072, /* the line only builds the cluster, so its gaps fail nothing */
  REQUEST_THREAD_SHIFT = 18,  /* the remaining bits are the low ones of calling_thread_number() */
};

/* A call with both flags is followed by a time-out in milliseconds.  It peeks only for as long as
 * it makes the clock jump. */
enum { REQUEST_JUMPS_TO_EVENT = REQUEST_PEEKS | REQUEST_JUMPS };

/* Flags of an answer. */
enum {
  ANSWER_HANDLE_CLOSED = 1, /* the call's first argument is no longer an open handle */
  ANSWER_PORT_PENDING = 2,  /* it is a port in which a notification waits */
  ANSWER_MIXED_HANDLES = 4,
  ANSWER_NO_WITNESS = 8,
  ANSWER_GAPS = 32, /* lines of gap_record.h come before the outputs of the call */
};

/* Writing marks the text as failed if memory runs out. */
void frame_begin(struct text *frame);
void frame_end(struct text *frame);
void frame_put_u32(struct text *frame, uint32_t value);
void frame_put_u64(struct text *frame, uint64_t value);

/* A length and the bytes. */
void frame_put_bytes(struct text *frame, const void *bytes, size_t size);
void frame_put_string(struct text *frame, const char *string);

/* After reading beyond the end, `failed` is set and every value is zero. */
struct frame_reader {
  const uint8_t *at;
  size_t left;
  bool failed;
};

struct frame_reader frame_reader_of(const void *bytes, size_t size);
uint32_t frame_get_u32(struct frame_reader *reader);
uint64_t frame_get_u64(struct frame_reader *reader);

/* The result points into the frame, and is not aligned. */
const void *frame_get_bytes(struct frame_reader *reader, size_t *size);

/* Appends to `text`.  A string, unlike a text, must not contain NUL. */
void frame_get_text(struct frame_reader *reader, struct text *text);
void frame_get_string(struct frame_reader *reader, struct text *text);

/* True if everything was read, and nothing more. */
bool frame_is_consumed(const struct frame_reader *reader);

#endif
