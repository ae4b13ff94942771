/* Calls every function of ClusAPI with good and bad handles, pointers and buffers, each time in a
 * process of its own, and prints what came of it.  A story must not change any line of that. */
#include "sim/testing/protocol/remote_functions.h"
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

enum pointers { NULLS, WELL_FORMED, UNTERMINATED, WITH_BAD_HANDLE, INACCESSIBLE, POINTER_KINDS };
enum { INPUT_BYTES = 6, OUTPUT_UNITS = 64 };

static const struct clusapi_table exported = {
#define FUNCTION(failure, result, name, parameters, arguments) .name = name,
#include "sim/clusapi/clusapi_functions.def"
#undef FUNCTION
};

static char *inaccessible; /* the page before it is full of the UTF-16 letter x */

static void *pointer_for(char shape, size_t index, enum pointers pointers) {
  static uint64_t outputs[REMOTE_ARGUMENTS_MAX][OUTPUT_UNITS];
  if (pointers == NULLS || pointers == INACCESSIBLE)
    return pointers == NULLS ? NULL : inaccessible;
  if (shape == SHAPE_TEXT || shape == SHAPE_INPUT)
    return pointers == WELL_FORMED ? (void *)u"SQL01" : inaccessible - INPUT_BYTES;
  outputs[index][0] = shape == SHAPE_SIZE ? OUTPUT_UNITS : 0;
  return outputs[index];
}

static void call(const struct remote_function *function, void *first, enum pointers pointers,
                 uint32_t code) {
  union remote_value values[REMOTE_ARGUMENTS_MAX] = {0};
  for (size_t i = 0; function->shapes[i] != '\0'; i++) {
    char shape = function->shapes[i];
    if (shape == SHAPE_HANDLE)
      values[i].pointer = i == 0 ? first : pointers == WITH_BAD_HANDLE ? (void *)0x1234 : NULL;
    else if (shape == SHAPE_VALUE)
      values[i].number = strncmp(&function->shapes[i], "vivo", 4) == 0 ? code : INPUT_BYTES;
    else if (shape != SHAPE_WIDE_VALUE && shape != SHAPE_FILTER)
      values[i].pointer = pointer_for(shape, i, pointers);
  }
  SetLastError(4711);
  union remote_value result = function->invoke(&exported, values);
  int number = errno;
  printf("%u, last error %u, errno %d", result.number, (unsigned)GetLastError(), number);
}

static void end_by_crash(int number) {
  _exit(number);
}

static void call_in_child(const struct remote_function *function, void *first,
                          enum pointers pointers, uint32_t code) {
  int status = 0;
  printf("%s, handle %p, pointers %d, code %X: ", function->name, first, pointers, code);
  (void)fflush(stdout);
  if (fork() == 0) {
    (void)signal(SIGSEGV, end_by_crash);
    call(function, first, pointers, code);
    _exit(fflush(stdout));
  }
  puts(wait(&status) > 0 && status == 0 ? "" : "crash");
}

int main(void) {
  static const uint32_t codes[] = {CLUSCTL_RESOURCE_VM_START_MIGRATION,
                                   CLUSCTL_RESOURCE_SET_PRIVATE_PROPERTIES};
  size_t page = (size_t)sysconf(_SC_PAGESIZE);
  char *pages = mmap(NULL, 2 * page, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (pages == MAP_FAILED || mprotect(pages + page, page, PROT_NONE) != 0)
    return 1;
  inaccessible = pages + page;
  for (size_t i = 0; i < page; i += 2)
    pages[i] = 'x';
  HCLUSTER cluster = OpenCluster(NULL);
  HGROUP deleted = CreateClusterGroup(cluster, u"deleted");
  void *handles[] = {NULL,
                     (void *)0x1234,
                     cluster,
                     deleted,
                     OpenClusterNode(cluster, u"NODE2"),
                     OpenClusterGroup(cluster, u"SQL01"),
                     OpenClusterResource(cluster, u"Virtual Machine SQL01"),
                     OpenClusterEx(NULL, GENERIC_READ, NULL),
                     ClusterOpenEnum(cluster, CLUSTER_ENUM_GROUP),
                     CreateClusterNotifyPort(INVALID_HANDLE_VALUE, cluster, CLUSTER_CHANGE_ALL, 0),
                     GetClusterKey(cluster, KEY_ALL_ACCESS)};
  if (DeleteClusterGroup(deleted) != ERROR_SUCCESS)
    return 1;
  for (enum remote_function_id id = 0; id < REMOTE_FUNCTION_COUNT; id++) {
    struct remote_function function = remote_function(id);
    size_t handle_count = function.shapes[0] == SHAPE_HANDLE ? sizeof handles / sizeof *handles : 1;
    size_t code_count = strstr(function.shapes, "vivo") != NULL ? 2 : 1;
    for (size_t handle = 0; handle < handle_count; handle++)
      for (enum pointers pointers = NULLS; pointers < POINTER_KINDS; pointers++)
        for (size_t code = 0; code < code_count; code++)
          call_in_child(&function, handles[handle], pointers, codes[code]);
  }
  return 0;
}
