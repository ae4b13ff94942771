#ifndef SIM_TRAINING_CONSOLE_REMOTE_BLOCK_H
#define SIM_TRAINING_CONSOLE_REMOTE_BLOCK_H
/* Invoke-Command, and the computer that a command runs on. */
#include "sim/training/console/language/ps_session.h"

struct console;

/* Serves PS_RUN_COMMAND and PS_BLOCK_ENDED. */
void remote_block_serve(struct console *console, const struct ps_request *request);

/* The host on which the console itself runs; "" if there is none.  It is valid as long as a value.
 */
const char *remote_block_this_computer(struct console *console);

/* Records a gap if a command on the host `place` could not reach one of these computers.  NULL is
 * the console's own host. */
void remote_block_note_cut_links(struct console *console, struct ps_value computers,
                                 const char *place);

/* For ps_host.read_variable.  `context` is the console. */
bool remote_block_read_variable(void *context, const char *name, const char *place,
                                struct ps_value *value);

#endif
