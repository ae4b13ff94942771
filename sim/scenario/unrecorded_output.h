#ifndef SIM_SCENARIO_UNRECORDED_OUTPUT_H
#define SIM_SCENARIO_UNRECORDED_OUTPUT_H
/* The advice for a file that differs only where a command succeeded and printed something, although
 * the file expects no output. */

#define UNRECORDED_OUTPUT_ADVICE                                                                   \
  "these outputs are not recorded in the file. Record them with 'wsfcsim run FILE --rewrite', or " \
  "end the commands with '| Out-Null'."

/* The advice if a request was refused where the file expects no output. */
#define UNEXPECTED_REFUSAL_ADVICE                                                                  \
  "a request was refused or has failed. If you expect that, record the error with 'wsfcsim run "   \
  "FILE "                                                                                          \
  "--rewrite', or give the cmdlet -ErrorAction Ignore."

#endif
