#include "sim/testing/protocol/remote_socket.h"
#include "sim/testing/protocol/remote_frame.h"
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>
#ifndef _WIN32
#include <poll.h>
#include <sys/un.h>
#include <unistd.h>
#endif

#if defined __linux__ && __has_include(<valgrind/memcheck.h>)
#include <valgrind/memcheck.h>
#else
#define VALGRIND_MAKE_MEM_DEFINED(bytes, size) 0
#endif

#ifndef MSG_NOSIGNAL
#define MSG_NOSIGNAL 0
#endif

bool remote_address_split(const char *address, char host[REMOTE_HOST_SIZE], unsigned *port) {
  const char *colon = strrchr(address, ':');
  if (colon == NULL || strchr(address, '/') != NULL)
    return false;
  size_t length = (size_t)(colon - address), digits = strspn(colon + 1, "0123456789");
  if (digits == 0 || digits > 5 || colon[1 + digits] != '\0')
    return false;
  if (length >= 2 && address[0] == '[' && colon[-1] == ']') {
    address++;
    length -= 2;
  }
  *port = (unsigned)strtoul(colon + 1, NULL, 10);
  snprintf(host, REMOTE_HOST_SIZE, "%.*s", (int)length, address);
  return length > 0 && length < REMOTE_HOST_SIZE && *port <= UINT16_MAX;
}

#ifdef _WIN32
typedef int transfer_size;

static intptr_t create(int family) {
  return (intptr_t)WSASocketW(family, SOCK_STREAM, 0, NULL, 0, WSA_FLAG_NO_HANDLE_INHERIT);
}

int remote_socket_error(void) {
  return uv_translate_sys_error(WSAGetLastError());
}

void remote_socket_close(intptr_t socket) {
  (void)closesocket((uv_os_sock_t)socket);
}
#else
typedef size_t transfer_size;

static intptr_t create(int family) {
#ifdef SOCK_CLOEXEC
  return socket(family, SOCK_STREAM | SOCK_CLOEXEC, 0);
#else
  int on = 1, descriptor = socket(family, SOCK_STREAM, 0);
  (void)fcntl(descriptor, F_SETFD, FD_CLOEXEC);
  (void)setsockopt(descriptor, SOL_SOCKET, SO_NOSIGPIPE, &on, sizeof on);
  return descriptor;
#endif
}

int remote_socket_error(void) {
  return uv_translate_sys_error(errno);
}

void remote_socket_close(intptr_t socket) {
  (void)close((int)socket);
}
#endif

static intptr_t connect_to(const struct sockaddr *address, socklen_t size, const char **problem) {
  for (;;) {
    intptr_t socket = create(address->sa_family);
    if (socket != -1 && connect((uv_os_sock_t)socket, address, size) == 0)
      return socket;
    int error = remote_socket_error();
    if (socket != -1)
      remote_socket_close(socket);
    *problem = uv_strerror(error);
    if (error != UV_EINTR)
      return -1;
  }
}

static intptr_t open_local(const char *path, const char **problem) {
#ifdef _WIN32
  (void)path;
  *problem = "on Windows the server must be named as HOST:PORT";
  return -1;
#else
  struct sockaddr_un address = {.sun_family = AF_UNIX};
  *problem = "the path is too long for a socket";
  if (strlen(path) >= sizeof address.sun_path)
    return -1;
  memcpy(address.sun_path, path, strlen(path));
  return connect_to((const struct sockaddr *)&address, sizeof address, problem);
#endif
}

intptr_t remote_socket_open(const char *address, const char **problem) {
  const struct addrinfo hints = {.ai_socktype = SOCK_STREAM};
  struct addrinfo *found = NULL;
  char host[REMOTE_HOST_SIZE], service[16];
  unsigned port = 0;
  intptr_t socket = -1;
  int on = 1;
  if (!remote_address_split(address, host, &port))
    return open_local(address, problem);
#ifdef _WIN32
  WSADATA data;
  (void)WSAStartup(MAKEWORD(2, 2), &data);
#endif
  snprintf(service, sizeof service, "%u", port);
  *problem = "unknown host";
  if (getaddrinfo(host, service, &hints, &found) != 0)
    return -1;
  for (const struct addrinfo *one = found; one != NULL && socket == -1; one = one->ai_next)
    socket = connect_to(one->ai_addr, (socklen_t)one->ai_addrlen, problem);
  freeaddrinfo(found);
  if (socket != -1)
    (void)setsockopt((uv_os_sock_t)socket, IPPROTO_TCP, TCP_NODELAY, (const char *)&on, sizeof on);
  return socket;
}

/* A request has copies of the caller's whole buffers and sizes, also of bytes that the function
 * never reads and that the caller need not set.  Valgrind would report those. */
bool remote_socket_send(intptr_t socket, const struct text *frame) {
  (void)VALGRIND_MAKE_MEM_DEFINED(frame->bytes, frame->used);
  for (size_t sent = 0; sent < frame->used;) {
    ssize_t count = send((uv_os_sock_t)socket, frame->bytes + sent,
                         (transfer_size)(frame->used - sent), MSG_NOSIGNAL);
    if (count < 0 && remote_socket_error() != UV_EINTR)
      return false;
    sent += count < 0 ? 0 : (size_t)count;
  }
  return true;
}

/* Linux wakes a thread that sleeps in recv() on a local socket also when the peer takes the
 * request, only for it to sleep again.  poll() is woken by the answer alone. */
static void wait_for_bytes(intptr_t socket) {
#ifdef __linux__
  (void)poll(&(struct pollfd){.fd = (int)socket, .events = POLLIN}, 1, -1);
#else
  (void)socket;
#endif
}

bool remote_socket_receive(intptr_t socket, struct text *frame) {
  char part[16384];
  text_clear(frame);
  for (;;) {
    wait_for_bytes(socket);
    ssize_t count = recv((uv_os_sock_t)socket, part, sizeof part, 0);
    if (count < 0 && remote_socket_error() == UV_EINTR)
      continue;
    if (count <= 0)
      return false;
    text_add_n(frame, part, (size_t)count);
    struct frame_reader header = frame_reader_of(frame->bytes, frame->used);
    size_t size = frame_get_u32(&header);
    if (frame->failed || size > FRAME_ANSWER_MAX)
      return false;
    if (!header.failed && header.left >= size)
      return header.left == size;
  }
}
