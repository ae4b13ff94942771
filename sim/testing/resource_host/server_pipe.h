#ifndef SIM_TESTING_RESOURCE_HOST_SERVER_PIPE_H
#define SIM_TESTING_RESOURCE_HOST_SERVER_PIPE_H
/* The connection to the server that started this process. */
#include "sim/testing/protocol/dll_message.h"

/* Takes over standard input and output; what a DLL prints goes to standard error.  From then on the
 * process ends as soon as the server does, even if a DLL hangs. */
void server_pipe_open(void);

/* Waits for the next request.  Free it with dll_message_free(). */
void server_pipe_receive(struct dll_message *request);

/* Frees the message.  Any thread may call it. */
void server_pipe_send(struct dll_message *message);

/* Ends the process for a reason of its own, such as lack of memory. */
_Noreturn void host_give_up(const char *reason);

/* The name of the node that this process stands for. */
const char *host_node_name(void);

#endif
