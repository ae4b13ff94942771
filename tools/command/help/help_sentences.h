#ifndef TOOLS_COMMAND_HELP_HELP_SENTENCES_H
#define TOOLS_COMMAND_HELP_HELP_SENTENCES_H
/* What the help, the manual page and the reference all say. */

#define HELP_TEXT_LANGUAGE                                                                         \
  "Cmdlets take the parameters they have in Windows PowerShell, including -Cluster NAME. "         \
  "Commands in lower case control the simulation."
#define HELP_TEXT_OPTIONS                                                                          \
  "Options can stand before or after files, as --name VALUE or --name=VALUE. Every argument "      \
  "after -- is a file or, for serve, rehearse, powershell, remote and winrm, belongs to the "      \
  "program that they start. Each command takes --help."

#endif
