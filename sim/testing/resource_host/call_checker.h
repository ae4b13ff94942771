#ifndef SIM_TESTING_RESOURCE_HOST_CALL_CHECKER_H
#define SIM_TESTING_RESOURCE_HOST_CALL_CHECKER_H
/* Tells the server of each call of a DLL that breaks a rule of forbidden_calls.def. */
#include "sim/testing/protocol/dll_message.h"

void call_checker_begin(void);

/* This thread carries out a request for the resource or type of this name, until it leaves.  Every
 * other thread is a worker thread. */
void call_checker_enter(enum dll_message_kind request, const char *name);
void call_checker_leave(void);

#endif
