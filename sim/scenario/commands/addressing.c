#include "sim/scenario/commands/addressing.h"
#include "model/hardware/network_address.h"
#include "sim/scenario/commands/hardware_options.h"
#include <string.h>

enum { DOMAIN_LENGTH_MAX = 64 };

bool addressing_is_dns_name(const char *name) {
  static const char alphanumeric[] =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
  size_t length = strlen(name);
  for (size_t i = 0; i < length; i++) {
    bool inside_label = i > 0 && i + 1 < length && name[i - 1] != '.' && name[i + 1] != '.';
    if (strchr(alphanumeric, name[i]) == NULL && !(inside_label && strchr(".-", name[i]) != NULL))
      return false;
  }
  return length <= DOMAIN_LENGTH_MAX && strspn(name, ".0123456789") < length;
}

bool command_domain(struct scenario *scenario, const struct words *words) {
  const struct word *name = &words->word[words->count - 1];
  struct hardware_edit edit;
  if (words->count != 2 || !addressing_is_dns_name(name->text))
    return scenario_bad(scenario, name->column,
                        "expected one DNS name of at most %d characters, such as corp.example",
                        DOMAIN_LENGTH_MAX);
  hardware_edit_begin(&edit, CLUSTER_NONE);
  edit.defines = true;
  hardware_edit_set_text(&edit, HARDWARE_CLUSTER, HW_DOMAIN, name->text);
  return scenario_need_world(scenario) && hardware_options_apply(scenario, words, &edit);
}

/* The first and the last address of a subnet are not for hosts. */
static uint32_t capacity(struct subnet subnet) {
  return ~ipv4_mask(subnet.prefix_length) - 1;
}

static bool is_usable(struct subnet subnet) {
  uint32_t first_byte = subnet.address >> 24;
  return item_accepts(HW_NETWORK_PREFIX_LENGTH, subnet.prefix_length) &&
         (subnet.address & ~ipv4_mask(subnet.prefix_length)) == 0 && first_byte != 0 &&
         first_byte != 127 && first_byte < 224;
}

static bool check_subnet(struct scenario *scenario, const struct word *word, struct subnet subnet) {
  const struct cluster *cluster = world_cluster(scenario->world);
  for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++) {
    struct subnet other = network_subnet(cluster, i);
    if (subnet_contains(other, subnet.address) || subnet_contains(subnet, other.address))
      return scenario_bad(scenario, word->column,
                          "'%s': expected an address= that does not overlap the network '%s'",
                          word->text, cluster_name(cluster, OBJECT_NETWORK, i));
  }
  return capacity(subnet) >= cluster->count[OBJECT_NODE] ||
         scenario_bad(scenario, word->column, "'%s': expected a subnet for at least %u hosts",
                      word->text, cluster->count[OBJECT_NODE]);
}

bool addressing_read_subnet(struct scenario *scenario, const struct words *words,
                            struct hardware_edit *edit) {
  uint32_t network = world_cluster(scenario->world)->count[OBJECT_NETWORK];
  struct subnet subnet = network_default_subnet(network);
  const struct word *word = NULL;
  hardware_edit_begin(edit, CLUSTER_NONE);
  edit->defines = true;
  for (size_t i = 2; i < words->count; i++)
    if (scenario_value(&words->word[i], "address") != NULL)
      word = &words->word[i];
  if (word == NULL)
    return check_subnet(scenario, &words->word[1], subnet);
  if (!subnet_parse(scenario_value(word, "address"), &subnet) || !is_usable(subnet))
    return scenario_bad(scenario, word->column,
                        "'%s': expected a subnet such as 192.0.2.0/24, from /8 to /30", word->text);
  hardware_edit_set(edit, hardware_of_network(network), HW_NETWORK_ADDRESS, subnet.address);
  hardware_edit_set(edit, hardware_of_network(network), HW_NETWORK_PREFIX_LENGTH,
                    subnet.prefix_length);
  return check_subnet(scenario, word, subnet);
}

bool addressing_admits_host(struct scenario *scenario, const struct word *name) {
  const struct cluster *cluster = world_cluster(scenario->world);
  for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++)
    if (capacity(network_subnet(cluster, i)) <= cluster->count[OBJECT_NODE])
      return scenario_bad(scenario, name->column, "'%s': the network '%s' has no free address",
                          name->text, cluster_name(cluster, OBJECT_NETWORK, i));
  return true;
}
