#include "tools/command/serve/serve_address.h"
#include "sim/testing/protocol/remote_socket.h"
#include <stdio.h>
#include <string.h>

bool serve_address_parse(const char *text, struct sockaddr_storage *address) {
  char host[REMOTE_HOST_SIZE];
  unsigned port = 0;
  if (!remote_address_split(text, host, &port))
    return false;
  if (text[0] == '[')
    return uv_ip6_addr(host, (int)port, (struct sockaddr_in6 *)address) == 0;
  return uv_ip4_addr(strcmp(host, "localhost") == 0 ? "127.0.0.1" : host, (int)port,
                     (struct sockaddr_in *)address) == 0;
}

static unsigned split(const struct sockaddr_storage *address, char host[INET6_ADDRSTRLEN]) {
  const struct sockaddr_in *ip4 = (const struct sockaddr_in *)address;
  const struct sockaddr_in6 *ip6 = (const struct sockaddr_in6 *)address;
  bool is_ip6 = address->ss_family == AF_INET6;
  (void)(is_ip6 ? uv_ip6_name(ip6, host, INET6_ADDRSTRLEN)
                : uv_ip4_name(ip4, host, INET6_ADDRSTRLEN));
  return ntohs(is_ip6 ? ip6->sin6_port : ip4->sin_port);
}

bool serve_address_is_loopback(const struct sockaddr_storage *address) {
  char host[INET6_ADDRSTRLEN] = "";
  (void)split(address, host);
  return strncmp(host, "127.", 4) == 0 || strcmp(host, "::1") == 0;
}

void serve_address_name(const struct sockaddr_storage *address, char name[SERVE_ADDRESS_SIZE]) {
  char host[INET6_ADDRSTRLEN] = "";
  unsigned port = split(address, host);
  if (address->ss_family == AF_INET6)
    snprintf(name, SERVE_ADDRESS_SIZE, "[%s]:%u", strcmp(host, "::") == 0 ? "::1" : host, port);
  else
    snprintf(name, SERVE_ADDRESS_SIZE, "%s:%u", strcmp(host, "0.0.0.0") == 0 ? "127.0.0.1" : host,
             port);
}
