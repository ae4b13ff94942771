#include "model/hardware/network_address.h"
#include "model/hardware/hardware.h"

/* Reads a decimal number and the character that must follow it. */
static bool read_number(const char **text, uint32_t maximum, char end, uint32_t *number) {
  const char *at = *text;
  for (*number = 0; *at >= '0' && *at <= '9' && *number <= maximum; at++)
    *number = *number * 10 + (uint32_t)(*at - '0');
  if (at == *text || *number > maximum || *at != end)
    return false;
  *text = at + 1;
  return true;
}

static bool read_address(const char **text, char end, uint32_t *address) {
  const char ends[] = {'.', '.', '.', end};
  *address = 0;
  for (size_t i = 0; i < sizeof ends; i++) {
    uint32_t byte = 0;
    if (!read_number(text, 255, ends[i], &byte))
      return false;
    *address = *address << 8 | byte;
  }
  return true;
}

bool ipv4_parse(const char *text, uint32_t *address) {
  return read_address(&text, '\0', address);
}

bool subnet_parse(const char *text, struct subnet *subnet) {
  return read_address(&text, '/', &subnet->address) &&
         read_number(&text, 32, '\0', &subnet->prefix_length);
}

bool ipv4_is_listed(const char *list, uint32_t address) {
  uint32_t listed = 0;
  while (!ipv4_parse(list, &listed)) {
    if (!read_address(&list, ',', &listed))
      return false;
    if (listed == address)
      return true;
  }
  return listed == address;
}

static char *write_byte(char *at, uint32_t byte) {
  for (uint32_t unit = 100; unit > 0; unit /= 10)
    if (byte >= unit || unit == 1)
      *at++ = (char)('0' + byte / unit % 10);
  return at;
}

const char *ipv4_format(uint32_t address, char text[IPV4_TEXT_SIZE]) {
  char *at = text;
  for (unsigned shift = 24; shift > 0; shift -= 8) {
    at = write_byte(at, address >> shift & 255);
    *at++ = '.';
  }
  *write_byte(at, address & 255) = '\0';
  return text;
}

const char *subnet_format_length(struct subnet subnet, char text[IPV4_TEXT_SIZE]) {
  *write_byte(text, subnet.prefix_length) = '\0';
  return text;
}

uint32_t ipv4_mask(uint32_t prefix_length) {
  return prefix_length == 0 ? 0 : UINT32_MAX << (32 - prefix_length);
}

bool subnet_contains(struct subnet subnet, uint32_t address) {
  return ((subnet.address ^ address) & ipv4_mask(subnet.prefix_length)) == 0;
}

struct subnet network_default_subnet(uint32_t network) {
  return (struct subnet){UINT32_C(10) << 24 | network << 16, 24};
}

struct subnet network_subnet(const struct cluster *cluster, uint32_t network) {
  uint32_t owner = hardware_of_network(network);
  if (!hardware_is_set(cluster, owner, HW_NETWORK_ADDRESS))
    return network_default_subnet(network);
  return (struct subnet){(uint32_t)hardware_number(cluster, owner, HW_NETWORK_ADDRESS),
                         (uint32_t)hardware_number(cluster, owner, HW_NETWORK_PREFIX_LENGTH)};
}

uint32_t network_with_address(const struct cluster *cluster, uint32_t address) {
  for (uint32_t i = 0; i < cluster->count[OBJECT_NETWORK]; i++)
    if (subnet_contains(network_subnet(cluster, i), address))
      return i;
  return CLUSTER_NONE;
}

uint32_t network_declared_for(const struct cluster *cluster, const char *address) {
  uint32_t number = 0;
  uint32_t network =
      ipv4_parse(address, &number) ? network_with_address(cluster, number) : CLUSTER_NONE;
  return network != CLUSTER_NONE &&
                 hardware_is_set(cluster, hardware_of_network(network), HW_NETWORK_ADDRESS)
             ? network
             : CLUSTER_NONE;
}

/* Where there is space, the low addresses are left for the cluster and its roles. */
uint32_t host_address(const struct cluster *cluster, uint32_t node, uint32_t network) {
  struct subnet subnet = network_subnet(cluster, network);
  return subnet.address + (subnet.prefix_length <= 24 ? 101 : 1) + node;
}

uint32_t host_with_address(const struct cluster *cluster, uint32_t address) {
  uint32_t network = network_with_address(cluster, address);
  if (network == CLUSTER_NONE)
    return CLUSTER_NONE;
  uint32_t first = host_address(cluster, 0, network);
  return address >= first && address - first < cluster->count[OBJECT_NODE] ? address - first
                                                                           : CLUSTER_NONE;
}
