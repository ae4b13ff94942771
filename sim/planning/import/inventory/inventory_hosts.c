/* Copies the hosts of an inventory, with their networks and virtual switches. */
#include "sim/planning/import/inventory/inventory_copy.h"
#include "sim/planning/import/inventory/inventory_pool.h"
#include "sim/planning/import/sizes.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MIB (UINT64_C(1) << 20)

/* --- hosts --- */

/* Compares the numbers in two texts such as "Intel64 Family 6 Model 85 Stepping 7". */
static int compare_models(const char *a, const char *b) {
  for (;;) {
    char *after_a = NULL, *after_b = NULL;
    a += strcspn(a, "0123456789");
    b += strcspn(b, "0123456789");
    unsigned long long left = strtoull(a, &after_a, 10), right = strtoull(b, &after_b, 10);
    if (left != right || *a == '\0' || *b == '\0')
      return (left > right) - (left < right);
    a = after_a;
    b = after_b;
  }
}

/* The steppings of a model are one product.  The exception is Intel's model 85: Skylake, from
 * stepping 5 on Cascade Lake, and from 10 on Cooper Lake. */
static void product_of(const struct inventory *node, char product[NAME_BYTES_MAX]) {
  const char *model = inventory_text(node, "processorModel");
  const char *stepping = strstr(model, " Stepping ");
  unsigned long number = 0;
  if (stepping != NULL && strstr(model, "Family 6 Model 85 ") != NULL)
    number = strtoul(stepping + strlen(" Stepping "), NULL, 10);
  (void)snprintf(product, NAME_BYTES_MAX, "%.*s %d",
                 (int)(stepping == NULL ? strlen(model) : (size_t)(stepping - model)), model,
                 (number >= 5) + (number >= 10));
}

static bool has_older_processor(const struct inventory *node, const struct inventory *than) {
  char own[NAME_BYTES_MAX], other[NAME_BYTES_MAX];
  product_of(node, own);
  product_of(than, other);
  return copy_is(node, "processorVendor", inventory_text(than, "processorVendor")) &&
         compare_models(own, other) < 0;
}

/* Windows does not report a processor's features, so the models of a vendor are ranked. */
static unsigned feature_level(const struct inventory_copy *copy, const struct inventory *node) {
  unsigned level = 1;
  for (const struct inventory *next = node; next != NULL;) {
    const struct inventory *above = next;
    next = NULL;
    FOR_EACH (other, copy, "nodes")
      if (has_older_processor(other, above) && (next == NULL || has_older_processor(next, other)))
        next = other;
    level += next != NULL;
  }
  return level;
}

/* Hosts that have the same cluster networks are in the same subnet. */
static size_t subnet_of(const struct inventory_copy *copy, const struct inventory *node) {
  FOR_EACH (other, copy, "nodes") {
    const char *mine = NULL, *theirs = NULL;
    for (size_t i = 0; (mine = inventory_text_at(node, "networks", i)) != NULL; i++)
      for (size_t k = 0; (theirs = inventory_text_at(other, "networks", k)) != NULL; k++)
        if (object_name_equal(mine, theirs))
          return other_index;
  }
  return 0;
}

/* The memory that is neither free nor assigned to a VM is the host's own. */
static uint64_t reserve_of(const struct inventory_copy *copy, size_t index, uint64_t memory) {
  const struct inventory *node = inventory_item(copy->file, "nodes", index);
  uint64_t others = inventory_number(node, "freeMemory");
  bool known = inventory_has(node, "freeMemory");
  for (size_t i = 0; i < copy->vm_count; i++)
    if (copy->vms[i].node == index && others < memory) {
      known = known && copy->vms[i].vm != NULL;
      others += inventory_number(copy->vms[i].vm, "memoryAssigned");
    }
  if (!known || copy->estate->options->reserve != NULL)
    return estate_reserve(copy->estate->options, memory);
  return others < memory ? (memory - others) / MIB * MIB : 0;
}

/* The hosts of a cluster are usually alike, so the largest one stands in for one that is unknown.
 */
static const struct inventory *hardware_of(struct inventory_copy *copy,
                                           const struct inventory *node) {
  const struct inventory *largest = node;
  if (inventory_number(node, "memory") > 0)
    return node;
  FOR_EACH (other, copy, "nodes")
    if (inventory_number(other, "memory") > inventory_number(largest, "memory"))
      largest = other;
  return largest;
}

static uint64_t memory_of(struct inventory_copy *copy, const struct inventory *node) {
  const struct inventory *hardware = hardware_of(copy, node);
  const char *name = inventory_text(node, "name");
  uint64_t memory = inventory_number(node, "memory"), given = copy->estate->options->host_memory;
  if (memory > 0)
    return (memory + MIB - 1) / MIB * MIB;
  copy->estate->host_memory_used = true;
  if (given > 0)
    return given;
  if (hardware == node)
    copy_fail(copy, "the memory of %s is unknown; add --host-memory SIZE", name);
  else
    copy_assume(copy, "the model for the hardware of", name, inventory_text(hardware, "name"),
                "not in the inventory; see --host-memory");
  return (inventory_number(hardware, "memory") + MIB - 1) / MIB * MIB;
}

static void add_number(struct text *line, const char *key, uint64_t number, uint64_t usual) {
  if (number > 0 && number != usual)
    text_format(line, " %s=%llu", key, (unsigned long long)number);
}

static void copy_host(struct inventory_copy *copy, const struct inventory *node, size_t index) {
  const struct inventory *hardware = hardware_of(copy, node);
  uint64_t memory = memory_of(copy, node), reserve = reserve_of(copy, index, memory);
  uint64_t build = inventory_number(node, "build");
  uint64_t processors = inventory_number(hardware, "processors");
  struct text line = {0};
  if (!inventory_has(node, "processors") && copy->estate->options->host_processors > 0) {
    processors = copy->estate->options->host_processors;
    copy->estate->host_processors_used = true;
  }
  copy->estate->processors_known = copy->estate->processors_known || processors > 0;
  size_write(memory, &line);
  text_add(&line, " reserve=");
  size_write(reserve, &line);
  add_number(&line, "processors", processors, 0);
  add_number(&line, "slots", inventory_number(hardware, "maximumMigrations"), 0);
  add_number(&line, "features", feature_level(copy, hardware), 1);
  add_number(&line, "subnet", subnet_of(copy, node), 0);
  copy_pool_drives(copy, node, &line);
  if (copy_is(hardware, "processorVendor", "AuthenticAMD"))
    text_add(&line, " vendor=AMD");
  if (copy_is(hardware, "processorVendor", "GenuineIntel"))
    text_add(&line, " vendor=Intel");
  if (copy_level(build, true) > copy->twin->level)
    text_format(&line, " os=%s", AS_NAME(functional_level(copy_level(build, true))->name));
  if (copy_level(build, true) > copy->twin->level + 1) /* the file says that it is a node */
    copy_needed_line(copy, "switch node-releases=any");
  copy_needed_line(copy, "host %s memory=%s", NAME_OF(node), text_get(&line));
  text_free(&line);
}

/* Lists how each model of a processor is ranked, if there are several. */
static void assume_ranking(struct inventory_copy *copy) {
  struct name_index listed = {0};
  bool mixed = false, ranked = false;
  const char *first = "";
  FOR_EACH (node, copy, "nodes") {
    const char *model = inventory_text(node, "processorModel");
    first = first[0] == '\0' ? model : first;
    mixed = mixed || (model[0] != '\0' && strcmp(model, first) != 0);
  }
  FOR_EACH (node, copy, "nodes") {
    const char *model = inventory_text(node, "processorModel");
    char rank[32];
    if (!mixed || model[0] == '\0' || name_index_find(&listed, model) != NAME_INDEX_NONE ||
        !name_index_add(&listed, model, node_index))
      continue;
    ranked = ranked || feature_level(copy, node) > 1;
    (void)snprintf(rank, sizeof rank, "features=%u", feature_level(copy, node));
    copy_assume(copy, "the features of", model, rank,
                "ranked by the model number; correct features= in the imported scenario");
  }
  if (ranked)
    copy->estate->guesses[GUESSED_FEATURES]++;
  name_index_free(&listed);
}

void copy_hosts(struct inventory_copy *copy) {
  FOR_EACH (node, copy, "nodes")
    copy_host(copy, node, node_index);
  assume_ranking(copy);
}

/* --- networks --- */

static void copy_network(struct inventory_copy *copy, const struct inventory *network) {
  uint64_t megabits = inventory_number(network, "speed") / 1000000;
  struct text line = {0};
  if (megabits == 0) {
    copy_assume(copy, "the speed of the network", inventory_text(network, "name"),
                copy->estate->options->bandwidth, "not in the inventory; see --bandwidth");
    text_add(&line, copy->estate->options->bandwidth);
  } else if (megabits % 1000 == 0) {
    text_format(&line, "%lluGbit", (unsigned long long)megabits / 1000);
  } else {
    text_format(&line, "%lluMbit", (unsigned long long)megabits);
  }
  add_number(&line, "metric", inventory_number(network, "metric"), 0);
  if (inventory_flag(network, "migrationExcluded"))
    text_add(&line, " excluded");
  (void)copy_line(copy, "network %s bandwidth=%s", NAME_OF(network), text_get(&line));
  text_free(&line);
}

/* A switch's physical adapter is usually on none of the cluster's networks, so each external
 * switch gets a network of its own. */
static const char *uplink_of(const char *name, enum quoting how, char word[QUOTED_SIZE]) {
  char network[NAME_BYTES_MAX + sizeof " uplink"];
  (void)snprintf(network, sizeof network, "%s uplink", name);
  return quoting_write(network, how, word);
}

/* Writes a line for the uplink of each external switch, with its name between two texts. */
static void each_uplink(struct inventory_copy *copy, const char *before, enum quoting how,
                        const char *after) {
  struct name_index seen = {0};
  char uplink[QUOTED_SIZE];
  FOR_EACH (node, copy, "nodes") {
    const char *name = NULL;
    for (size_t i = 0; (name = inventory_text_at(node, "externalSwitches", i)) != NULL; i++)
      if (name_index_find(&seen, name) == NAME_INDEX_NONE && name_index_add(&seen, name, i))
        (void)copy_line(copy, "%s%s%s", before, uplink_of(name, how, uplink), after);
  }
  name_index_free(&seen);
}

void copy_networks(struct inventory_copy *copy) {
  FOR_EACH (network, copy, "networks")
    copy_network(copy, network);
  each_uplink(copy, "network ", QUOTE_NAME, " bandwidth=10Gbit excluded");
}

static void add_network_id(struct inventory_copy *copy, const char *name, struct text *ids) {
  const struct object_name network = {CONTROL_OBJECT_NETWORK, name};
  struct object_answer answer = {0};
  char id[NAME_BYTES_MAX];
  if (object_read(copy->twin, copy->twin_cluster, &network, CLUSCTL_NETWORK_GET_ID, &answer) ==
          WIN32_SUCCESS &&
      object_name_from_utf16le(answer.bytes, answer.size, id, sizeof id))
    text_format(ids, "%s%s", ids->used > 0 ? ";" : "", id);
  free(answer.bytes);
}

void copy_network_settings(struct inventory_copy *copy) {
  enum { ORDER_MAX = 64 };
  struct text order = {0};
  FOR_EACH (network, copy, "networks")
    copy_member(copy, network, "role", CONTROL_OBJECT_NETWORK, "Role");
  stated_properties_write(&copy->stated);
  each_uplink(copy, "(Get-ClusterNetwork ", QUOTE_PATTERN, ").Role = 0");
  for (uint64_t place = 1; place <= ORDER_MAX; place++)
    FOR_EACH (network, copy, "networks")
      if (inventory_number(network, "migrationOrder") == place)
        add_network_id(copy, inventory_text(network, "name"), &order);
  if (order.used > 0)
    (void)copy_line(copy,
                    "Get-ClusterResourceType \"Virtual Machine\" | Set-ClusterParameter "
                    "-Name MigrationNetworkOrder -Value \"%s\"",
                    text_get(&order));
  text_free(&order);
}

/* --- settings of hosts --- */

static void copy_switches(struct inventory_copy *copy, const struct inventory *node) {
  const struct inventory *like = node;
  const char *name = NULL;
  char uplink[QUOTED_SIZE];
  FOR_EACH (other, copy, "nodes") /* without switches no VM could move to an unread node */
    if (!inventory_has(like, "externalSwitches"))
      like = other;
  for (size_t i = 0; (name = inventory_text_at(like, "externalSwitches", i)) != NULL; i++)
    (void)copy_line(copy, "New-VMSwitch -Name %s -NetAdapterName %s -ComputerName %s",
                    AS_NAME(name), uplink_of(name, QUOTE_PATTERN, uplink), NAME_OF(node));
  for (size_t i = 0; (name = inventory_text_at(like, "otherSwitches", i)) != NULL; i++)
    (void)copy_line(copy, "New-VMSwitch -Name %s -SwitchType Internal -ComputerName %s",
                    AS_NAME(name), NAME_OF(node));
}

void copy_host_settings(struct inventory_copy *copy) {
  struct text enabled = {0};
  copy_properties(copy, copy->cluster, CONTROL_OBJECT_CLUSTER, NULL);
  stated_properties_write(&copy->stated);
  FOR_EACH (node, copy, "nodes") {
    const char *performance = inventory_text(hardware_of(copy, node), "migrationPerformance");
    if (performance[0] != '\0')
      (void)copy_line(copy,
                      "Set-VMHost -ComputerName %s -VirtualMachineMigrationPerformanceOption %s",
                      NAME_OF(node), AS_NAME(performance));
    if (inventory_flag(node, "migrationEnabled"))
      text_format(&enabled, "%s%s", enabled.used > 0 ? "," : "", NAME_OF(node));
    else if (inventory_has(node, "migrationEnabled"))
      (void)copy_line(copy, "Disable-VMMigration -ComputerName %s", NAME_OF(node));
    copy_switches(copy, node);
  }
  if (enabled.used > 0)
    (void)copy_line(copy, "Enable-VMMigration -ComputerName %s", text_get(&enabled));
  text_free(&enabled);
}
