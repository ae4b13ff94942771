#include "sim/testing/http/http_library.h"
#include "sim/text/shared_library.h"
#include <uv.h>

#if defined _WIN32
#define FILES  "libmicrohttpd-12.dll"
#define REMEDY "put libmicrohttpd-12.dll from the zip file beside wsfcsim.exe"
#elif defined __APPLE__
#define FILES  "libmicrohttpd.12.dylib", WSFCSIM_MICROHTTPD_FOLDER "/libmicrohttpd.12.dylib"
#define REMEDY "install libmicrohttpd"
#else
#define FILES  "libmicrohttpd.so.12", WSFCSIM_MICROHTTPD_FOLDER "/libmicrohttpd.so.12"
#define REMEDY "install libmicrohttpd12"
#endif

const char *http_library_load(struct http_library *library) {
  static const char *const files[] = {FILES, NULL};
#define FIND(name) {"MHD_" #name, &library->name},
  const struct shared_function functions[] = {HTTP_LIBRARY_FUNCTIONS(FIND)};
#undef FIND
  return shared_library_load(files, functions, sizeof functions / sizeof functions[0])
             ? NULL
             : "this computer has no HTTP library; " REMEDY;
}

/* libmicrohttpd 1.0 overwrites errno after a failed bind, so the address is tried again. */
const char *http_library_start_problem(const struct sockaddr_storage *address) {
  uv_loop_t loop;
  uv_tcp_t probe;
  int result = uv_loop_init(&loop);
  if (result != 0)
    return uv_strerror(result);
  (void)uv_tcp_init(&loop, &probe);
  result = uv_tcp_bind(&probe, (const struct sockaddr *)address, 0);
  if (result == 0) /* libuv reports an address in use only here */
    result = uv_listen((uv_stream_t *)&probe, 1, NULL);
  uv_close((uv_handle_t *)&probe, NULL);
  (void)uv_run(&loop, UV_RUN_DEFAULT);
  (void)uv_loop_close(&loop);
  return result != 0 ? uv_strerror(result) : "libmicrohttpd does not start";
}
