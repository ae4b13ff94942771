/* wsfcsim capture: a running cluster as a scenario that builds it. */
#include "sim/scenario/language/quantity.h"
#include "sim/scenario/real_cluster/capture.h"
#include "tools/command/common/backend_option.h"
#include "tools/command/common/options.h"
#include "tools/command/common/terminal_text.h"
#include "tools/command/subcommands.h"
#include <stdio.h>

struct capture_settings {
  struct backend_option backend;
  struct capture_assumptions assumed;
};

static const struct command_option option_table[] = {
    {"--host-memory", OPTION_QUANTITY_TEXT("SIZE", struct capture_settings, assumed.host_memory),
     .quantity = QUANTITY_BYTES, .least = 1, .help = "Memory of each host (default 1TiB)."},
    {"--vm-memory", OPTION_QUANTITY_TEXT("SIZE", struct capture_settings, assumed.machine_memory),
     .quantity = QUANTITY_BYTES, .least = 1, .help = "Memory of each VM (default 4GiB)."},
    {"--bandwidth", OPTION_QUANTITY_TEXT("SPEED", struct capture_settings, assumed.bandwidth),
     .quantity = QUANTITY_BIT_RATE, .least = 1, .help = "Speed of each network (default 10Gbit)."},
    {0}};

static const struct command_option privacy_option_table[] = {
    {"--anonymize", OPTION_FLAG(struct capture_settings, assumed.anonymize),
     .help =
         "Replaces names, and leaves out all properties with texts, such as addresses and paths."},
    {"--with-secrets", OPTION_FLAG(struct capture_settings, assumed.with_secrets),
     .help =
         "Keeps keys, command lines, descriptions and unknown texts, which can include passwords."},
    {0}};

static int capture(const struct backend_option *source, const struct capture_assumptions *assumed,
                   struct text *text) {
  char error[600] = "";
  enum capture_outcome outcome =
      capture_cluster(&source->backend, assumed, text, error, sizeof error);
  if (outcome == CAPTURE_FAILED)
    return complain("capture: %s", error);
  if (text->failed)
    return complain("capture: out of memory");
  if (source->attached)
    puts("# Server: wsfcsim " WSFCSIM_VERSION);
  else /* The library's path can contain a user's name. */
    print_format(stdout, "# Library: %s\n",
                 assumed->anonymize ? win32_backend_version() : win32_backend_library());
  print_text(stdout, text_get(text));
  (void)fflush(stdout); /* or the message could land inside a line, where both streams are joined */
  if (outcome == CAPTURE_WHOLE)
    return EXIT_AS_EXPECTED;
  (void)complain("capture: only part of the cluster could be read; the output begins with a list "
                 "of what is missing");
  return EXIT_PARTIAL;
}

static int capture_command(const struct command_line *line) {
  struct capture_settings settings = {.backend.kind = "win32",
                                      .assumed = {"1TiB", "4GiB", "10Gbit", false, false}};
  struct text text = {0};
  int result = command_line_store(line, &settings);
  if (result == EXIT_AS_EXPECTED && !backend_option_is_win32(&settings.backend))
    result = complain("capture: --backend: a simulated cluster cannot be captured");
  if (result == EXIT_AS_EXPECTED)
    result = backend_option_open_or_attach(&settings.backend, "capture");
  if (result == EXIT_AS_EXPECTED)
    result = capture(&settings.backend, &settings.assumed, &text);
  text_free(&text);
  return result;
}

const struct subcommand capture_subcommand = {
    .name = "capture",
    .summary = "Write a real cluster as a scenario",
    .usages = {"[OPTIONS]"},
    .description =
        "Reads a running cluster through ClusAPI and prints a scenario that builds a simulated "
        "copy. It changes nothing, and leaves out keys, command lines and descriptions. The exit "
        "code is 3 if only a part could be read.",
    .groups = {{"Real cluster", backend_option_table, offsetof(struct capture_settings, backend)},
               {"Values that ClusAPI does not report", option_table, 0},
               {"Output", privacy_option_table, 0}},
    .examples = {{"capture >cluster.scn", "Captures this computer's cluster."},
                 {"capture --cluster HVC01 --host-memory 512GiB >hvc01.scn",
                  "Captures another cluster, whose hosts have 512 GiB each."}},
    .operands = OPERANDS_NONE,
    .run = capture_command};
