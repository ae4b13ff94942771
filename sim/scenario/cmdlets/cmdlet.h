#ifndef SIM_SCENARIO_CMDLETS_CMDLET_H
#define SIM_SCENARIO_CMDLETS_CMDLET_H
/* A running cmdlet: its parameters, checked against the catalogue, and the cluster that -Cluster
 * names. A handler prints the cmdlet's output, reports the cluster's errors with cmdlet_error(),
 * and reports usage errors with scenario_bad(). */
#include "sim/scenario/language/scenario_state.h"

/* CMDLET_VALUES_MAX is for one parameter, and CMDLET_ALL_VALUES_MAX for all together.  They do not
 * count the values in struct cmdlet_objects. */
enum { CMDLET_VALUES_MAX = 1024, CMDLET_ALL_VALUES_MAX = 2100, CMDLET_PARAMETERS_MAX = 24 };

/* Where relative paths are, unless the cmdlet has a folder for them. */
#define WORKING_FOLDER "C:\\Users\\Administrator"

enum { CMDLET_NOTES_MAX = 256 * 1024 }; /* bytes; 65,536 characters of any script fit */

/* The values of the one parameter that a pipeline or a wildcard has filled with names. */
struct cmdlet_objects {
  struct name_list list;
  bool *matched; /* in place of struct matched_values */
};

struct cmdlet_parameter {
  const char *name; /* as the catalogue writes it */
  size_t column;
  size_t value_count; /* 0 for a flag */
  const char **values;
  bool *literal;   /* for each value, whether it is a name even if it has * or ?; NULL: all are */
  uint64_t number; /* for a NUMBER */
  const struct cmdlet_objects *objects; /* if all of them are its values */
};

struct catalog_cmdlet;

struct cmdlet {
  struct scenario *scenario;
  const struct clusapi_table *api;
  HCLUSTER cluster; /* NULL for a cmdlet that bypasses the cluster, unless -Cluster is given */
  const char *name; /* Get-ClusterNode, as it was typed */
  const struct catalog_cmdlet *listed;
  size_t column;
  size_t count;
  struct cmdlet_parameter parameters[CMDLET_PARAMETERS_MAX];
  struct cmdlet_parameter *each;           /* the parameter that is iterated over, or NULL */
  const struct cmdlet_parameter *vm_hosts; /* on which the named VM must be, or NULL */
  size_t turn, turns;
  struct cmdlet_objects objects;
  char text[WORDS_TEXT_MAX];  /* storage for the items of lists */
  char names[WORDS_TEXT_MAX]; /* of objects that were given by an address, an ID or the like */
  size_t names_used;
  char *long_lists; /* storage for the items of long lists, or NULL */
  char *long_lists_end;
  uint8_t *large_edit; /* storage for a change of hardware with long notes, or NULL */
  size_t values_used;
  /* The values of all parameters.  These come last, because cmdlet_begin() does not clear them. */
  const char *values[CMDLET_ALL_VALUES_MAX];
  bool literal[CMDLET_ALL_VALUES_MAX];
};

/* The values of a parameter that have matched a name. */
struct matched_values {
  bool has[CMDLET_VALUES_MAX];
};

typedef void cmdlet_handler(struct cmdlet *cmdlet);

#define CMDLET(word, handler, reach, usage, help) cmdlet_handler handler;
#include "sim/scenario/cmdlets/cmdlets.def"
#undef CMDLET

/* Parses the parameters and opens the cluster. With `beside`, the cluster need not be running.
 * Returns false after reporting an error. */
bool cmdlet_begin(struct cmdlet *cmdlet, struct scenario *scenario, const struct words *words,
                  bool beside);

/* The next value of a parameter that the cmdlet takes one by one; false after the last. */
bool cmdlet_next(struct cmdlet *cmdlet);

/* Closes the cluster. Returns false after a usage error or an interrupted wait. */
bool cmdlet_end(struct cmdlet *cmdlet);

/* Only parses the parameters. Reports an error and returns false for an unknown, missing or
 * repeated parameter, or a missing value. */
bool cmdlet_take_parameters(struct cmdlet *cmdlet, const struct words *words);

/* Whether the cmdlet takes objects of this kind from a pipeline. */
bool cmdlet_takes_objects(const char *cmdlet, enum control_object object);

/* NULL if the parameter was not given. */
const struct cmdlet_parameter *cmdlet_argument(const struct cmdlet *cmdlet, const char *name);

/* Whether the line has -AsInPowerShell.  The console and the modules add it where they need more
 * than a scenario gets ("Differences from scenarios" in docs/fidelity/scenarios.md). */
static inline bool cmdlet_is_as_in_powershell(const struct cmdlet *cmdlet) {
  return cmdlet_argument(cmdlet, "AsInPowerShell") != NULL;
}

/* Its first value, NULL if it was not given. */
const char *cmdlet_value(const struct cmdlet *cmdlet, const char *name);

/* Like cmdlet_value(), but reports an error if the parameter is missing. */
const char *cmdlet_required(struct cmdlet *cmdlet, const char *name);

/* The argument that names the cluster: -Cluster, or -Name of Get-Cluster. Sets *has if the cmdlet
 * accepts one. */
const struct cmdlet_parameter *cmdlet_cluster_argument(const struct cmdlet *cmdlet, bool *has);

/* -ComputerName; NULL if it is missing or names the local computer, which stands for every host. */
const struct cmdlet_parameter *cmdlet_named_computers(const struct cmdlet *cmdlet);

/* Whether this value of the parameter is a pattern with wildcards, and not a name. */
bool cmdlet_is_pattern(const struct cmdlet_parameter *names, size_t value);

/* Whether a parameter takes wildcards in PowerShell, so that a name in it needs QUOTE_PATTERN. */
bool cmdlet_takes_patterns(const char *cmdlet, const char *parameter);

/* Whether `name` matches any of `names`, which may have wildcards. NULL matches everything. */
bool cmdlet_names(const struct cmdlet_parameter *names, const char *name);

/* Like cmdlet_names(); also sets a bit in `matched` for each of the names that matches. */
bool cmdlet_match(const struct cmdlet_parameter *names, const char *name,
                  struct matched_values *matched);

/* Returns the next name without wildcards that has matched nothing, or NULL. */
const char *cmdlet_unmatched(const struct cmdlet_parameter *names, struct matched_values *matched);

/* Writes the full form of a path that may be relative to WORKING_FOLDER.  Returns `full`, or NULL
 * if the path is not valid on Windows. */
const char *cmdlet_full_path(const char *path, char *full, size_t size);

/* Gives an object to the next cmdlet of the pipeline instead of printing it; false with an error
 * where there are too many. */
bool cmdlet_hand_on(struct scenario *scenario, enum control_object object, const char *name);

/* Prints "CMDLET : sentence" and the status below it, as an error record begins; nothing with
 * -ErrorAction SilentlyContinue or Ignore. */
void cmdlet_error(struct cmdlet *cmdlet, uint32_t status, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* The same for an error without a Win32 status that scripts recognise by its error ID.  `category`
 * is a name of PowerShell's ErrorCategory, such as "ObjectNotFound". */
void cmdlet_error_as(struct cmdlet *cmdlet, const char *id, const char *category,
                     const char *format, ...) __attribute__((format(printf, 4, 5)));

#endif
