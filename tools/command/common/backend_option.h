#ifndef TOOLS_COMMAND_COMMON_BACKEND_OPTION_H
#define TOOLS_COMMAND_COMMON_BACKEND_OPTION_H
/* --backend win32, and what goes with it: which library, which cluster. */
#include "model/state/object_name.h"
#include "sim/backends/backend.h"
#include "tools/command/common/options.h"

struct backend_option {
  const char *kind, *cluster, *library; /* NULL where the option was not given */
  bool attached;                        /* to a server, without a library */
  struct backend backend;               /* once it is open */
  WCHAR cluster_name[GROUP_NAME_UNITS_MAX + 1];
};

/* --backend, --cluster and --library. They fill a struct backend_option. */
extern const struct command_option backend_option_table[];

/* Whether the kind is win32; "sim", too, where nothing was said. */
bool backend_option_is_win32(const struct backend_option *option);

/* Whether the library that backend_option_open() has loaded is wsfcsim's own. */
bool backend_option_is_simulator(void);

/* Loads ClusAPI. */
int backend_option_open(struct backend_option *option, const char *who);

/* The same, but without --library it prefers the server that WSFCSIM_SERVER names. */
int backend_option_open_or_attach(struct backend_option *option, const char *who);

#endif
