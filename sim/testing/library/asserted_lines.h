#ifndef SIM_TESTING_LIBRARY_ASSERTED_LINES_H
#define SIM_TESTING_LIBRARY_ASSERTED_LINES_H

/* Sets the text that WsfcsimReason() returns to this thread. */
void asserted_lines_set_reason(const char *why);

#endif
