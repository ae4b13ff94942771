#ifndef SIM_TESTING_LIBRARY_FAILED_EXIT_H
#define SIM_TESTING_LIBRARY_FAILED_EXIT_H
/* Turns the end of a process that would have passed into a failure. */

/* Call this in the last exit handler. It writes the program's buffered files, and ends the process
 * with the exit code. A test of Criterion ends with a signal instead. */
_Noreturn void failed_exit(int code);

#endif
