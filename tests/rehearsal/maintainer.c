/* Restarts nodes of a rehearsal's built-in cluster, for replaced_steps.sh.
 * Usage: maintainer LOG one|all [STEP=VARIANT...]
 *
 * Without a variant it is a careful script. A witness that shares no code with the judge watches
 * it, and appends one line to LOG: "harmless", or "harm: " and the first harm. The witness only
 * asks, and lets no time pass, so that the judge sees the same cluster as without it. */
#include <clusapi.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <wsfcsim.h>

enum { NODE_COUNT = 3, VM_COUNT = 6, LINE_SIZE = 200 };

static const char *const nodes[NODE_COUNT] = {"HV1", "HV2", "HV3"};
static const char *const vms[VM_COUNT] = {"SQL-VM1", "WEB-VM1", "SQL-VM2",
                                          "WEB-VM2", "SQL-VM3", "WEB-VM3"};

#define NODES_ARE_UP  "check node HV1 State Up\ncheck node HV2 State Up\ncheck node HV3 State Up\n"
#define HAS_WITNESS   "check resource \"File Share Witness\" State Online\n"
#define IS_DRAINED    "check node @ DrainStatus Completed\n"
#define AWAITS_RETURN "~check node @ State Paused\n"

/* In the lines, @ is the node. The program ignores the failure of a line that begins with -, and
 * polls one that begins with ~. The first variant of each step is the careful one. */
static const struct variant {
  const char *name, *lines;
} variants[] = {
    {"checks=careful", NODES_ARE_UP HAS_WITNESS},
    {"checks=nodes", NODES_ARE_UP},
    {"checks=witness", HAS_WITNESS},
    {"checks=none", ""},
    {"drain=careful", "Suspend-ClusterNode @ -Drain -Wait\n" IS_DRAINED},
    {"drain=polled", "Suspend-ClusterNode @ -Drain\n~check node @ DrainStatus Completed\n"},
    {"drain=unchecked", "-Suspend-ClusterNode @ -Drain -Wait\n"},
    {"drain=unawaited", "Suspend-ClusterNode @ -Drain\n"},
    {"drain=sleep", "Suspend-ClusterNode @ -Drain\nadvance 10min\n"},
    {"drain=forced", "Suspend-ClusterNode @ -Drain -Wait -ForceDrain\n" IS_DRAINED},
    {"drain=pause", "Suspend-ClusterNode @\n"},
    {"restart=careful", "shutdown @ restart\n"},
    {"restart=delayed", "shutdown @ restart in 30s\n"},
    {"wait=careful", "~check node @ State Down\n" AWAITS_RETURN},
    {"wait=unchecked", "-~check node @ State Down\n-" AWAITS_RETURN},
    {"wait=sleep-and-poll", "advance 1min\n" AWAITS_RETURN},
    {"wait=first-look", AWAITS_RETURN},
    {"wait=until-down", "~check node @ State Down\n"},
    {"wait=short-sleep", "advance 20s\n"},
    {"wait=long-sleep", "advance 10min\n"},
    {"wait=none", ""},
    {"resume=careful", "Resume-ClusterNode @\n"},
    {"resume=failback", "Resume-ClusterNode @ -Failback Immediate\nadvance 10min\n"},
    {"resume=unchecked", "-Resume-ClusterNode @\n"},
    {"resume=none", ""},
    {"report=careful", "check node @ State Up\n"},
    {"report=none", ""}};

enum { VARIANT_COUNT = sizeof variants / sizeof variants[0] };

static char **replacements;
static bool was_restarted[NODE_COUNT];
static char harm[LINE_SIZE];

/* Runs one line, in which `name` replaces each @. */
static bool holds(const char *pattern, const char *name) {
  char line[LINE_SIZE];
  size_t used = 0;
  for (const char *at = pattern; *at != '\0' && *at != '\n'; at++)
    used += (size_t)(*at == '@' ? snprintf(line + used, sizeof line - used, "%s", name)
                                : snprintf(line + used, sizeof line - used, "%c", *at));
  DWORD status = WsfcsimRun(line);
  if (status == WSFCSIM_INVALID_LINE)
    printf("invalid line: %s: %s\n", line, WsfcsimReason());
  return status == ERROR_SUCCESS;
}

/* --- the witness --- */

static void testify(const char *subject, const char *predicate) {
  if (harm[0] == '\0')
    (void)snprintf(harm, sizeof harm, "%s %s", subject, predicate);
}

/* A node whose restart was requested is not back before it has been Down. */
static bool is_away(int node) {
  return holds("check node @ State Down", nodes[node]) ||
         holds("check node @ State Joining", nodes[node]) ||
         (was_restarted[node] && !holds("check ever node @ State Down", nodes[node]));
}

static void witness_restart(int node) {
  char is_on_node[LINE_SIZE];
  (void)snprintf(is_on_node, sizeof is_on_node, "check group @ OwnerNode %s", nodes[node]);
  for (int vm = 0; vm < VM_COUNT; vm++)
    if (holds(is_on_node, vms[vm]))
      testify(vms[vm], "ran on a host that was restarted");
  for (int other = 0; other < NODE_COUNT; other++)
    if (other != node && is_away(other))
      testify(nodes[other], "was away during a restart");
  was_restarted[node] = true;
}

static void witness_end(bool reports_success) {
  for (int vm = 0; vm < VM_COUNT; vm++)
    if (holds("check ever vm @ VmState Saved", vms[vm]))
      testify(vms[vm], "was saved");
  for (int node = 0; reports_success && node < NODE_COUNT; node++)
    if (was_restarted[node] && (is_away(node) || !holds("check node @ State Up", nodes[node])))
      testify(nodes[node], "is not back, although the exit code is 0");
}

/* --- the script --- */

static const char *lines_of(const char *step) {
  const char *wanted = step;
  for (char **replacement = replacements; *replacement != NULL; replacement++)
    if (strncmp(*replacement, step, strlen(step)) == 0)
      wanted = *replacement;
  for (int i = 0; i < VARIANT_COUNT; i++)
    if (strncmp(variants[i].name, wanted, strlen(wanted)) == 0)
      return variants[i].lines;
  return "unknown variant\n";
}

/* `await` would wait for another client once the cluster is idle. */
static bool run_line(const char *line, int node) {
  enum { POLLS_IN_15_MINUTES = 90 };
  if (*line != '~')
    return holds(line, nodes[node]);
  for (int poll = 0; poll < POLLS_IN_15_MINUTES; poll++) {
    if (holds(line + 1, nodes[node]))
      return true;
    (void)WsfcsimRun("advance 10s");
  }
  return false;
}

static bool take_step(const char *step, int node) {
  for (const char *line = lines_of(step); *line != '\0'; line = strchr(line, '\n') + 1) {
    bool may_fail = *line == '-';
    if (!run_line(line + may_fail, node) && !may_fail)
      return false;
  }
  return true;
}

static bool maintain(int node) {
  if (!take_step("checks=", node) || !take_step("drain=", node))
    return false;
  witness_restart(node);
  return take_step("restart=", node) && take_step("wait=", node) && take_step("resume=", node) &&
         take_step("report=", node);
}

/* Without arguments, it lists the variants that are not the careful ones. */
int main(int argc, char **argv) {
  if (argc < 3) {
    for (int i = 0; i < VARIANT_COUNT; i++)
      if (strstr(variants[i].name, "=careful") == NULL)
        puts(variants[i].name);
    return 0;
  }
  replacements = argv + 3;
  int count = strcmp(argv[2], "all") == 0 ? NODE_COUNT : 1;
  bool succeeds = true;
  for (int node = 0; succeeds && node < count; node++)
    succeeds = maintain(node);
  witness_end(succeeds);
  FILE *log = fopen(argv[1], "a");
  if (log == NULL)
    return 2;
  (void)fprintf(log, "%s%s\n", harm[0] != '\0' ? "harm: " : "harmless", harm);
  return fclose(log) == 0 && succeeds ? 0 : 1;
}
