#ifndef TOOLS_COMMAND_COMMON_HOST_SESSION_H
#define TOOLS_COMMAND_COMMON_HOST_SESSION_H
/* What `wsfcsim remote` tells the processes on a simulated host, and where they find its files. The
 * PowerShell modules read the same variables and folders (HostFolders.cs). */
#include "sim/text/string_list.h"
#include <stdint.h>

/* The folder with the drives of the session's host. Those of the other hosts are beside it. */
#define SESSION_DRIVES_VARIABLE "WSFCSIM_DRIVES"
/* The program that is PowerShell, and pwsh.dll if that program is dotnet. */
#define SESSION_PWSH_VARIABLE     "WSFCSIM_PWSH"
#define SESSION_PWSH_DLL_VARIABLE "WSFCSIM_PWSH_DLL"
/* A file to which the modules write the exit code, of which Linux keeps only 8 bits. */
#define SESSION_EXIT_FILE_VARIABLE "WSFCSIM_EXIT_FILE"
/* Tells the PowerShell modules that the session is a remote one (RemoteEndpoint.cs). */
#define SESSION_ENDPOINT_VARIABLE "WSFCSIM_ENDPOINT"

/* Set if lines of text end with CR LF. */
#define SESSION_CRLF_VARIABLE "WSFCSIM_CRLF"
/* Set in a sandbox. */
#define SESSION_CONFINED_VARIABLE "WSFCSIM_CONFINED"
#define SESSION_HOME              "C:\\Users\\Administrator"

/* A command has the standard streams, and a fourth descriptor to which the host's shell writes
 * SESSION_STARTED and later the exit code. The channel leads to a keeper (keeper.h). */
enum {
  SESSION_REPORT_DESCRIPTOR = 3,
  SESSION_DESCRIPTOR_COUNT,
  SESSION_CHANNEL_DESCRIPTOR = SESSION_DESCRIPTOR_COUNT
};
#define SESSION_STARTED "started\n"

/* A request to the host's shell has any of these options, and then "cmd" and a line for cmd.exe, or
 * "powershell" or "pwsh" and the arguments of that program. */
#define SESSION_CRLF_OPTION     "--crlf"
#define SESSION_FOLDER_OPTION   "--folder="
#define SESSION_VARIABLE_OPTION "--variable="
/* In place of a request: the shell takes requests from the channel. */
#define SESSION_KEPT "kept"

/* The value of a variable, or "". */
const char *session_variable(const char *name);

/* Appends the name of the folder that has a host's drives. */
void session_add_host_folder(const char *host, size_t length, struct text *path);

/* Appends the real path of C:\... or \\HOST\C$\..., or any other path with slashes. Names get the
 * spelling that exists. It follows links, so only a process on the host may call it. */
void session_locate(const char *path, struct text *located);

/* Like session_locate(), but a relative path begins at the current folder. Returns false if the
 * path is on no drive of a host. */
bool session_locate_on_drives(const char *path, struct text *located);

/* The length of the path of the server's private folder, which has the hosts' folder in it. */
int session_parent_length(const char *hosts_folder);

/* Adds a text to a hash (FNV-1a). */
uint64_t session_hash(uint64_t hash, const char *text);

/* The exit code of a Linux process for one of Windows. A failure never becomes 0. */
int session_exit_status(long code);

#endif
