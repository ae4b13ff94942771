#ifndef TOOLS_COMMAND_SERVE_SERVE_ADDRESS_H
#define TOOLS_COMMAND_SERVE_SERVE_ADDRESS_H
/* The values of --listen and --http. */
#include <stdbool.h>
#include <uv.h>

enum { SERVE_ADDRESS_SIZE = 80 };

/* Takes an IPv4 address, [an IPv6 address] or localhost, with a port.  No name is looked up. */
bool serve_address_parse(const char *text, struct sockaddr_storage *address);
bool serve_address_is_loopback(const struct sockaddr_storage *address);

/* Writes ADDRESS:PORT as a client on this computer can use it. */
void serve_address_name(const struct sockaddr_storage *address, char name[SERVE_ADDRESS_SIZE]);

#endif
