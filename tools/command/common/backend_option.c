#include "tools/command/common/backend_option.h"
#include "sim/scenario/gap_policy.h"
#include "sim/testing/protocol/remote_clusapi.h"
#include "sim/testing/protocol/remote_connection.h"
#include "sim/text/environment.h"
#include "tools/command/subcommands.h"
#include <string.h>
#include <uv.h>

static bool read_kind(const struct command_option *option, const char *text, void *field) {
  return (strcmp(text, "sim") == 0 || strcmp(text, "win32") == 0) &&
         option_text(option, text, field);
}

const struct command_option backend_option_table[] = {
    {"--backend", "sim|win32", read_kind, OPTION_FIELD(struct backend_option, kind, const char *),
     .expected = "sim or win32",
     .help = "win32 uses a real cluster, through a ClusAPI library; sim uses the simulator."},
    {"--cluster", OPTION_TEXT("NAME", struct backend_option, cluster),
     .expected = "a cluster, or one of its nodes",
     .help = "The cluster or node to connect to (default: this computer's cluster)."},
    {"--library", OPTION_TEXT("FILE", struct backend_option, library), .expected = "a file",
     .help = "The ClusAPI library to load instead of the system's."},
    {0}};

bool backend_option_is_win32(const struct backend_option *option) {
  return option->kind != NULL && strcmp(option->kind, "win32") == 0;
}

bool backend_option_is_simulator(void) {
  return strcmp(win32_backend_version(), "ClusAPI") != 0;
}

static int name_cluster(struct backend_option *option, const char *who) {
  uint8_t bytes[sizeof option->cluster_name];
  if (option->cluster == NULL)
    return EXIT_AS_EXPECTED;
  if (object_name_check(option->cluster, GROUP_NAME_UNITS_MAX) != NULL)
    return complain("%s: --cluster: expected a cluster's name, or a node's", who);
  size_t size = object_name_to_utf16le(option->cluster, bytes, sizeof bytes);
  for (size_t i = 0; i < size / 2; i++)
    option->cluster_name[i] = (WCHAR)(bytes[2 * i] | (bytes[2 * i + 1] << 8));
  option->backend.name = option->cluster_name;
  return EXIT_AS_EXPECTED;
}

int backend_option_open(struct backend_option *option, const char *who) {
  char error[512];
  /* The library may be the simulator's, which would judge this tool as a test when it ends. */
  if (environment_value(GAP_STRICT_VARIABLE) == NULL)
    (void)uv_os_setenv(GAP_STRICT_VARIABLE, "0");
  if (!win32_backend_open(option->library, &option->backend, error, sizeof error))
    return complain("%s: %s", who, error);
  return name_cluster(option, who);
}

/* A lost server fails every further call for the same reason. */
static void say_once(const char *message) {
  static bool said;
  if (!said)
    (void)complain("%s", message);
  said = true;
}

int backend_option_open_or_attach(struct backend_option *option, const char *who) {
  static const struct remote_listener listener = {.say = say_once};
  if (option->library != NULL || !remote_is_named())
    return backend_option_open(option, who);
  option->attached = true;
  option->backend = (struct backend){.api = remote_clusapi_table(&listener)};
  return name_cluster(option, who);
}
