#ifndef SIM_TESTING_LIBRARY_LIBRARY_EXIT_H
#define SIM_TESTING_LIBRARY_LIBRARY_EXIT_H
/* What the library does when the process exits, or unloads it.  On Windows, the program's exit
 * handlers and destructors can still call ClusAPI, and its other threads never see a call fail
 * (cpp-docs, exit; sdk-api, ExitProcess). */

/* Call this once, when the library has its lock. */
void library_exit_watch(void);

/* Call this without the lock, before a call fails because the cluster or its database is closed. */
void library_exit_delay_thread(void);

#endif
