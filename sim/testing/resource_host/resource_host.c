/* wsfcsim-resource-host: calls the resource DLLs of one node for `wsfcsim serve --resource-dll`. */
#include "model/state/status.h"
#include "sim/testing/resource_host/call_checker.h"
#include "sim/testing/resource_host/dll_loading.h"
#include "sim/testing/resource_host/open_resources.h"
#include "sim/testing/resource_host/server_pipe.h"
#include "sim/testing/resutils/waitable_handles.h"
#include "sim/text/environment.h"
#include <stdio.h>
#include <stdlib.h>

enum { FAILURE = 5038 }; /* ERROR_RESOURCE_FAILED */

/* Importing a function loads our resutils.dll first, so that no DLL gets the one of Windows. */
BOOL(WINAPI *const volatile host_imports_resutils)(PCLUS_WORKER) = ClusWorkerCheckTerminate;

static DWORD start_up(const struct dll_message *request, struct text *error) {
  HCLUSTER cluster = OpenCluster(NULL);
  if (cluster == NULL) {
    text_add(error, "the resource host cannot reach the server; under Wine or in a container it "
                    "needs 'wsfcsim serve --listen'");
    return FAILURE;
  }
  (void)CloseCluster(cluster);
  return dll_load(text_get(&request->text), text_get(&request->data), error) ? WIN32_SUCCESS
                                                                             : FAILURE;
}

/* Returns NULL and sets the last error on failure. */
static HKEY open_key(LPCWSTR name) {
  HCLUSTER cluster = OpenCluster(NULL);
  HRESOURCE resource = cluster != NULL ? OpenClusterResource(cluster, name) : NULL;
  HKEY key = resource != NULL ? GetClusterResourceKey(resource, KEY_ALL_ACCESS) : NULL;
  DWORD status = GetLastError();
  if (resource != NULL)
    (void)CloseClusterResource(resource);
  if (cluster != NULL)
    (void)CloseCluster(cluster);
  SetLastError(status);
  return key;
}

static void forget(struct open_resource *resource) {
  if (resource->key != NULL)
    (void)ClusterRegCloseKey(resource->key);
  open_resource_remove(resource);
}

static DWORD call_open(const struct loaded_dll *dll, const struct dll_message *request) {
  WCHAR name[RESOURCE_NAME_UNITS_MAX + 1] = {0};
  struct open_resource *resource = open_resource_add(request->resource, text_get(&request->text));
  (void)object_name_to_utf16le(text_get(&request->text), (uint8_t *)name, sizeof name);
  resource->key = open_key(name);
  if (resource->key != NULL)
    resource->id =
        dll->functions.Open(name, resource->key, (RESOURCE_HANDLE)(uintptr_t)resource->number);
  if (resource->id != NULL)
    return WIN32_SUCCESS;
  DWORD status = GetLastError();
  forget(resource);
  return status != WIN32_SUCCESS ? status : FAILURE;
}

static DWORD call_transition(const CLRES_V1_FUNCTIONS *functions, struct open_resource *resource,
                             bool starts) {
  resource->event = NULL;
  open_resource_expect(resource, starts ? ClusterResourceOnline : ClusterResourceOffline);
  DWORD status =
      starts ? functions->Online(resource->id, &resource->event) : functions->Offline(resource->id);
  if (status != WIN32_IO_PENDING)
    open_resource_stop_expecting(resource);
  return status;
}

/* `resource` is NULL for the type. */
static DWORD call_control(const struct loaded_dll *dll, struct open_resource *resource,
                          const struct dll_message *request, struct dll_message *answer) {
  const CLRES_V1_FUNCTIONS *functions = &dll->functions;
  DWORD in_size = (DWORD)request->data.used, returned = 0, status = WIN32_INVALID_FUNCTION;
  void *in = in_size > 0 ? request->data.bytes : NULL;
  char *out = request->size > 0 ? calloc(1, request->size) : NULL, name[NAME_BYTES_MAX];
  if (out == NULL && request->size > 0)
    return WIN32_NOT_ENOUGH_MEMORY;
  if (resource != NULL && request->code == CLUSCTL_RESOURCE_SET_NAME &&
      object_name_from_utf16le(in, in_size, name, sizeof name))
    open_resource_rename(resource, name);
  if (resource != NULL && functions->ResourceControl != NULL)
    status = functions->ResourceControl(resource->id, request->code, in, in_size, out,
                                        request->size, &returned);
  else if (resource == NULL && functions->ResourceTypeControl != NULL)
    status = functions->ResourceTypeControl(dll->wide_type, request->code, in, in_size, out,
                                            request->size, &returned);
  answer->size = returned;
  if (out != NULL && returned <= request->size && status != WIN32_INVALID_FUNCTION)
    text_add_n(&answer->data, out, returned);
  free(out);
  return status;
}

/* A resource with an event handle gets no LooksAlive. */
static bool looks_alive(const CLRES_V1_FUNCTIONS *functions, const struct open_resource *resource) {
  return resource->event != NULL ? WaitForSingleObject(resource->event, 0) == WAIT_TIMEOUT
                                 : functions->LooksAlive(resource->id) != 0;
}

static DWORD call_on_resource(const struct loaded_dll *dll, struct open_resource *resource,
                              const struct dll_message *request, struct dll_message *answer) {
  const CLRES_V1_FUNCTIONS *functions = &dll->functions;
  switch (request->kind) {
  case DLL_ONLINE:
  case DLL_OFFLINE:
    return call_transition(functions, resource, request->kind == DLL_ONLINE);
  case DLL_LOOKS_ALIVE:
    return looks_alive(functions, resource) ? WIN32_SUCCESS : FAILURE;
  case DLL_IS_ALIVE:
    return functions->IsAlive(resource->id) ? WIN32_SUCCESS : FAILURE;
  case DLL_TERMINATE:
    open_resource_stop_expecting(resource);
    functions->Terminate(resource->id);
    return WIN32_SUCCESS;
  case DLL_CLOSE:
    functions->Close(resource->id);
    forget(resource);
    return WIN32_SUCCESS;
  default:
    return call_control(dll, resource, request, answer);
  }
}

static DWORD carry_out(const struct dll_message *request, struct dll_message *answer) {
  const struct loaded_dll *dll = dll_at(request->dll);
  struct open_resource *resource = open_resource_find(request->resource);
  enum dll_message_kind kind = request->kind;
  bool is_new = kind == DLL_STARTUP || kind == DLL_OPEN;
  if (kind >= DLL_EXIT || (dll == NULL && kind != DLL_STARTUP) ||
      (resource == NULL && !is_new && kind != DLL_TYPE_CONTROL))
    host_give_up("the server's request is not expected; both must be the same version of wsfcsim");
  if (kind == DLL_REPORT) {
    call_checker_enter(resource->goal == ClusterResourceOnline ? DLL_ONLINE : DLL_OFFLINE,
                       resource->name);
    return open_resource_await(resource, request->size);
  }
  call_checker_enter(kind, is_new             ? text_get(&request->text)
                           : resource != NULL ? resource->name
                                              : dll->type);
  return kind == DLL_STARTUP ? start_up(request, &answer->text)
         : kind == DLL_OPEN  ? call_open(dll, request)
         : resource != NULL  ? call_on_resource(dll, resource, request, answer)
                             : call_control(dll, NULL, request, answer);
}

int main(void) {
  struct dll_message request;
  if (environment_value(DLL_TICKET_VARIABLE) == NULL)
    host_give_up("this program is started by 'wsfcsim serve --resource-dll TYPE=LIBRARY'");
  server_pipe_open();
  open_resources_begin();
  call_checker_begin();
  for (server_pipe_receive(&request); request.kind != DLL_EXIT; server_pipe_receive(&request)) {
    struct dll_message answer = {.kind = DLL_ANSWER};
    answer.code = carry_out(&request, &answer);
    call_checker_leave();
    server_pipe_send(&answer);
    dll_message_free(&request);
  }
  dll_message_free(&request);
  dll_detach_all();
  return 0;
}
