/* Single values of the cluster database (sdk-api resutilgetszvalue, resutilsetszvalue and their
 * like). */
#include "sim/testing/resutils/stored_values.h"
#include "model/state/status.h"
#include <string.h>

void stored_value_forget(struct parameter *value) {
  (void)LocalFree((HANDLE)(uintptr_t)value->data);
  *value = (struct parameter){NULL, 0};
}

/* Appends two NULs, in case the stored string is not terminated. */
DWORD stored_value_read(HKEY key, LPCWSTR name, DWORD *type, struct parameter *value) {
  static const WCHAR end[2] = {0, 0};
  DWORD size = 0;
  DWORD status = (DWORD)ClusterRegQueryValue(key, name, type, NULL, &size);
  if (status != WIN32_SUCCESS)
    return status;
  BYTE *bytes = local_allocate(size + sizeof end);
  if (bytes == NULL)
    return WIN32_NOT_ENOUGH_MEMORY;
  status = (DWORD)ClusterRegQueryValue(key, name, type, bytes, &size);
  *value = (struct parameter){bytes, size};
  if (status == WIN32_SUCCESS)
    memcpy(bytes + size, end, sizeof end);
  else
    stored_value_forget(value);
  return status;
}

/* --- reading --- */

/* Reads a number of `size` bytes. Leaves *number unchanged if the value is missing. */
static DWORD get_number(HKEY key, LPCWSTR name, DWORD wanted, void *number, DWORD size) {
  struct parameter value = {NULL, 0};
  DWORD type = 0, status = stored_value_read(key, name, &type, &value);
  if (status == WIN32_FILE_NOT_FOUND)
    return WIN32_SUCCESS;
  if (status != WIN32_SUCCESS)
    return status;
  bool right = type == wanted && value.size == size;
  if (right)
    memcpy(number, value.data, size);
  stored_value_forget(&value);
  return right ? (DWORD)WIN32_SUCCESS : (DWORD)WIN32_INVALID_PARAMETER;
}

DWORD WINAPI ResUtilGetDwordValue(HKEY key, LPCWSTR name, LPDWORD number, DWORD otherwise) {
  if (number == NULL)
    return WIN32_INVALID_PARAMETER;
  *number = otherwise;
  return get_number(key, name, REG_DWORD, number, sizeof *number);
}

DWORD WINAPI ResUtilGetQwordValue(HKEY key, LPCWSTR name, PULONGLONG number, ULONGLONG otherwise) {
  if (number == NULL)
    return WIN32_INVALID_PARAMETER;
  *number = otherwise;
  return get_number(key, name, REG_QWORD, number, sizeof *number);
}

/* Of any type: programs read a MULTI_SZ with it too. */
DWORD WINAPI ResUtilGetBinaryValue(HKEY key, LPCWSTR name, LPBYTE *bytes, LPDWORD size) {
  struct parameter value = {NULL, 0};
  if (size == NULL)
    return WIN32_INVALID_PARAMETER;
  DWORD status = stored_value_read(key, name, NULL, &value);
  *size = value.size;
  if (bytes == NULL)
    stored_value_forget(&value);
  else
    *bytes = (LPBYTE)(uintptr_t)value.data;
  return status;
}

LPWSTR WINAPI ResUtilGetSzValue(HKEY key, LPCWSTR name) {
  struct parameter value = {NULL, 0};
  DWORD type = 0, status = stored_value_read(key, name, &type, &value);
  if (status == WIN32_SUCCESS && type != REG_SZ && type != REG_EXPAND_SZ && type != REG_MULTI_SZ) {
    stored_value_forget(&value);
    status = WIN32_INVALID_PARAMETER;
  }
  if (status != WIN32_SUCCESS)
    SetLastError(status);
  return (LPWSTR)(uintptr_t)value.data;
}

LPWSTR WINAPI ResUtilGetExpandSzValue(HKEY key, LPCWSTR name, BOOL expand) {
  LPWSTR text = ResUtilGetSzValue(key, name);
  if (text == NULL || !expand)
    return text;
  LPWSTR expanded = ResUtilExpandEnvironmentStrings(text);
  (void)LocalFree(text);
  return expanded;
}

/* --- writing --- */

/* Sets a value and replaces *out with a copy. Allocates first, so that a failure changes
 * nothing. */
static DWORD set(HKEY key, LPCWSTR name, DWORD type, struct parameter value, void **out) {
  void *copy = out == NULL ? NULL : local_allocate(value.size > 0 ? value.size : 1);
  if (out != NULL && copy == NULL)
    return WIN32_NOT_ENOUGH_MEMORY;
  DWORD status = (DWORD)ClusterRegSetValue(key, name, type, value.data, value.size);
  if (out == NULL || status != WIN32_SUCCESS) {
    (void)LocalFree(copy);
    return status;
  }
  if (value.size > 0)
    memcpy(copy, value.data, value.size);
  (void)LocalFree(*out);
  *out = copy;
  return status;
}

DWORD WINAPI ResUtilSetDwordValue(HKEY key, LPCWSTR name, DWORD number, LPDWORD out) {
  DWORD status = set(key, name, REG_DWORD, (struct parameter){&number, sizeof number}, NULL);
  if (status == WIN32_SUCCESS && out != NULL)
    *out = number;
  return status;
}

DWORD WINAPI ResUtilSetQwordValue(HKEY key, LPCWSTR name, ULONGLONG number, PULONGLONG out) {
  DWORD status = set(key, name, REG_QWORD, (struct parameter){&number, sizeof number}, NULL);
  if (status == WIN32_SUCCESS && out != NULL)
    *out = number;
  return status;
}

static DWORD set_text(HKEY key, LPCWSTR name, DWORD type, LPCWSTR text, LPWSTR *out) {
  return text == NULL
             ? (DWORD)WIN32_INVALID_PARAMETER
             : set(key, name, type, (struct parameter){text, local_text_size(text)}, (void **)out);
}

DWORD WINAPI ResUtilSetSzValue(HKEY key, LPCWSTR name, LPCWSTR text, LPWSTR *out) {
  return set_text(key, name, REG_SZ, text, out);
}

DWORD WINAPI ResUtilSetExpandSzValue(HKEY key, LPCWSTR name, LPCWSTR text, LPWSTR *out) {
  return set_text(key, name, REG_EXPAND_SZ, text, out);
}

static DWORD set_sized(HKEY key, LPCWSTR name, DWORD type, struct parameter value, void **out,
                       LPDWORD size) {
  if ((value.data == NULL && value.size > 0) || (out != NULL && size == NULL))
    return WIN32_INVALID_PARAMETER;
  DWORD status = set(key, name, type, value, out);
  if (status == WIN32_SUCCESS && size != NULL)
    *size = value.size;
  return status;
}

DWORD WINAPI ResUtilSetMultiSzValue(HKEY key, LPCWSTR name, LPCWSTR texts, DWORD size, LPWSTR *out,
                                    LPDWORD out_size) {
  return set_sized(key, name, REG_MULTI_SZ, (struct parameter){texts, size}, (void **)out,
                   out_size);
}

DWORD WINAPI ResUtilSetBinaryValue(HKEY key, LPCWSTR name, const LPBYTE bytes, DWORD size,
                                   LPBYTE *out, LPDWORD out_size) {
  return set_sized(key, name, REG_BINARY, (struct parameter){bytes, size}, (void **)out, out_size);
}
