#ifndef SIM_TESTING_SERVER_DLL_STATE_H
#define SIM_TESTING_SERVER_DLL_STATE_H
/* What the server knows of its resource hosts, for the files of sim/testing/server only.
 *
 * The server does not follow the model's steps, because some of them give no order (Terminate, the
 * handover of a VM) and others are taken back.  It compares what each host has been told with the
 * state of the cluster, and the most urgent difference is the next task. */
#include "sim/requests/requests.h"
#include "sim/requests/world_providers.h"
#include "sim/testing/protocol/dll_message.h"
#include "sim/testing/server/server_dlls.h"
#include "sim/testing/server/server_state.h"
#include "sim/text/string_list.h"

/* Microseconds of wall time that a call may take while the server is ending. */
enum { DLL_ENDING_TIMEOUT = 60000000 };

enum instance_phase {
  INSTANCE_NEW,      /* Open has not been called */
  INSTANCE_UNUSABLE, /* Open failed */
  INSTANCE_DOWN,
  INSTANCE_PENDING, /* Online or Offline returned ERROR_IO_PENDING */
  INSTANCE_UP,
  INSTANCE_FAILED, /* Terminate is due */
};

/* A resource in the host of one node. */
struct dll_instance {
  struct dll_instance *next;
  uint32_t index, uses; /* in the cluster */
  uint32_t number, dll; /* in messages */
  char name[NAME_BYTES_MAX];
  enum instance_phase phase;
  bool starts;    /* the last of Online and Offline was Online */
  bool unordered; /* the model does not wait for that call, so no time passes for it */
  bool suspect;   /* LooksAlive has failed */
  bool told_of_deletion, told_of_loss, ends_host_in_open, warned_of_provider;
  uint64_t answered_timer;
  uint64_t resume_at; /* when its worker thread may go on; NEVER if that has been given up */
  uint64_t polled_at; /* NEVER while it is not polled */

  /* Copied from the cluster by dll_look() */
  bool deleted, owned, renamed, attended, migrates;
  enum resource_state state;
  uint32_t provider_count;
  uint64_t timer;
  struct provider_times times;
};

struct dll_host {
  enum { HOST_OFF, HOST_RUNS, HOST_LOST } state;
  uint64_t ticket, booted_at, generation;
  size_t startup_calls; /* for each DLL: Startup, then the two starting phases */
  bool is_restarted;
  struct dll_instance *instances;
  struct text received;
  /* While it is lost */
  uint64_t lost_until; /* the cluster notices it then */
  uint32_t culprit;    /* the number of the instance whose call did not return, or 0 */
  bool hung;
  /* Copied from the cluster by dll_look() */
  bool wanted, cut_off;
};

/* The most urgent comes first. */
enum dll_task_kind {
  TASK_KILL,    /* the node has lost power, or the cluster was replaced */
  TASK_LOSE,    /* fails a resource of a lost host */
  TASK_RECOVER, /* they have all failed */
  TASK_DELAY,   /* an order for a host that hangs */
  TASK_REPORT,
  TASK_TERMINATE,
  TASK_LEAVE, /* Offline without an order */
  TASK_DELETE,
  TASK_CLOSE,
  TASK_EXIT,
  TASK_START,
  TASK_STARTUP,
  TASK_PHASE1,
  TASK_OPEN,
  TASK_PHASE2,
  TASK_RENAME,
  TASK_CATCH_UP, /* Online without an order */
  TASK_ORDER,    /* Online or Offline */
  TASK_IS_ALIVE,
  TASK_LOOKS_ALIVE,
  TASK_CONTROL,
  TASK_NONE
};

struct dll_task {
  enum dll_task_kind kind;
  uint64_t rank; /* among tasks of one kind, the lowest comes first */
  uint32_t node;
  struct dll_instance *instance; /* or NULL */
};

/* A client's control code for a resource or a type that has a DLL. */
struct dll_control {
  struct dll_control *next;
  struct server *server;
  struct server_wait *wait;
  enum { CONTROL_NEW, CONTROL_QUEUED, CONTROL_ANSWERED } state;
  struct request_control request; /* its buffers are those of the client's call */
  uint32_t node, dll, status;
};

struct server_dlls {
  struct server_dll_options options;
  struct dll_host hosts[NODES_MAX];
  struct dll_task call; /* that a host is working on; TASK_NONE if there is none */
  const char *entry_point;
  uint64_t call_timeout, wall_deadline;
  struct dll_control *controls;     /* in their order of arrival */
  struct dll_control *control_sent; /* NULL if its client has gone */
  uint64_t next_stop;
  uint32_t instance_count, start_count, starts_at_once, held_count;
  bool is_ending, has_faults;
  struct string_list violations, opened_types;
};

/* --- dll_tasks.c --- */

/* The position of the type's DLL among the options, or CLUSTER_NONE. */
uint32_t dll_of_type(const struct server_dlls *dlls, const struct cluster *cluster, uint32_t type);

/* Brings the copied fields and `next_stop` up to date, and returns the most urgent task. */
struct dll_task dll_look(struct server *server);

/* --- dll_calls.c --- */

void dll_begin(struct server *server, const struct dll_task *task);

/* Returns false if the answer does not fit the call. */
bool dll_finish(struct server *server, const struct dll_message *answer);

/* Records an answer in the journal, and gives it to the cluster. */
void dll_answer(struct server *server, const struct dll_task *task, enum dll_answer answer,
                uint64_t delay);

/* --- server_dlls.c --- */

/* Prints a message that begins with the names of the node and the resource. */
void dll_say(struct server *server, const struct dll_task *task, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Carries out a task from TASK_KILL to TASK_DELAY, or TASK_START. */
void dll_manage_host(struct server *server, const struct dll_task *task);
void dll_remove_instance(struct dll_host *host, struct dll_instance *instance);

/* These do nothing in a server without DLLs. */
bool server_dlls_open(struct server *server);
void server_dlls_close(struct server *server);

/* Begins the tasks that are due.  Returns true if it has finished the last one. */
bool server_dlls_run(struct server *server);

/* The time of the next poll or checkpoint, or NEVER, as of the last server_dlls_are_busy(). */
uint64_t server_dlls_next_stop(const struct server *server);

/* The node of the host that this client is, or CLUSTER_NONE. */
uint32_t server_dll_node_of(const struct server *server, const uint8_t id[REMOTE_CLIENT_ID_SIZE]);

/* Returns true and sets the answer's error if the server has DLLs. */
bool server_dlls_refuse(const struct server *server, const char *what, const char *reason,
                        struct remote_answer *answer);

/* --- dll_answers.c --- */

/* Returns false if the entry names no resource that can have a DLL. */
bool server_apply_dll_answer(struct server *server, const struct journal_entry *entry);

/* --- dll_clients.c --- */

/* For clusapi_client.on_control; the context is a struct dll_control.  The first call may queue the
 * code.  When the DLL has answered, its wait is ended, and a second call gives the answer. */
bool dll_control_divert(void *context, struct request_control *request, uint32_t *status);
void dll_control_forget(struct dll_control *control);

/* Answers the code.  NULL as `answer` means that no DLL could do so, for the reason `status`. */
void dll_control_end(struct dll_control *control, const struct dll_message *answer,
                     uint32_t status);

/* Whether the simulator would answer this code of a scenario line in place of a DLL. */
bool dll_is_bypassed(const struct server *server, const struct request_control *request,
                     const char *line);

/* Call this when a request has arrived. */
void dll_note_request(struct server *server, struct server_client *client,
                      struct server_receiver *receiver);

/* Keeps an answer, or else the frame of a call, until the DLLs have done the work that the request
 * caused.  Returns true if it has taken the content over. */
bool dll_hold_answer(struct server *server, struct server_receiver *receiver,
                     const struct remote_answer *answer, const struct text *frame);

#endif
