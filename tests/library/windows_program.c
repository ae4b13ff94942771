/* A source as it is written for Windows: it includes what it includes there, and begins with
 * wmain(). */
#include <ClusApi.h>
#include <ResApi.h>
#include <StrSafe.h>
#include <Windows.h>
#include <inttypes.h>
#include <tchar.h>

static int bad;

static void expect(LPCWSTR is, LPCWSTR wanted) {
  if (wcscmp(is, wanted) == 0)
    return;
  bad++;
  wprintf(L"'%s', not '%s'\n", is, wanted);
}

/* printf() as it is on Windows. */
static void check_formats(void) {
  static const struct {
    LPCWSTR format, wanted;
  } rows[] = {
      {L"%s|%ls|%ws|%S|%hs", L"äö|äö|äö|narrow|narrow"},
      {L"%-4s|%4.1s|%.2ls|%%", L"äö  |   ä|äö|%"},
  };
  WCHAR text[100], small[8];
  for (size_t i = 0; i < ARRAYSIZE(rows); i++) {
    StringCchPrintf(text, ARRAYSIZE(text), rows[i].format, L"äö", L"äö", L"äö", "narrow", "narrow");
    expect(text, rows[i].wanted);
  }
  DWORD largest = 0xFFFFFFFF;
  StringCchPrintf(text, ARRAYSIZE(text), L"%lu %ld %08lX %#x %I64u %llu %5d|%-5d|%05.1f %c",
                  largest, largest, 5013u, 255, 1ull << 40, 1ull << 41, -7, 7, 2.25, L'€');
  expect(text, L"4294967295 -1 00001395 0xff 1099511627776 2199023255552    -7|7    |002.2 €");
  if (StringCchPrintf(small, ARRAYSIZE(small), L"%s", L"12345678") != STRSAFE_E_INSUFFICIENT_BUFFER)
    bad++;
  expect(small, L"1234567");
  if (StringCchCopy(small, ARRAYSIZE(small), L"CLUSTER") != S_OK ||
      StringCchCat(small, ARRAYSIZE(small), L"S") != STRSAFE_E_INSUFFICIENT_BUFFER)
    bad++;
  expect(small, L"CLUSTER");
}

/* C11 7.8.1: these macros fit their types on every system. */
static void check_format_macros(void) {
  char text[100];
  uint64_t read = 0;
  snprintf(text, sizeof text, "%" PRIu64 " %" PRId64 " %" PRIxPTR " %" PRIuMAX " %" PRIuFAST32,
           UINT64_C(8) << 30, -(INT64_C(1) << 40), (uintptr_t)1 << 31, UINTMAX_C(1) << 33,
           (uint_fast32_t)7);
  if (strcmp(text, "8589934592 -1099511627776 80000000 8589934592 7") != 0 ||
      sscanf(text, "%" SCNu64, &read) != 1 || read != UINT64_C(8) << 30) {
    fprintf(stderr, "the macros of <inttypes.h> gave %s\n", text);
    bad++;
  }
}

static void check_texts(void) {
  WCHAR list[] = L"NODE1;;NODE2", *next = NULL, wide[8];
  char narrow[8];
  expect(wcstok(list, L";", &next), L"NODE1");
  expect(wcstok(NULL, L";", &next), L"NODE2");
  expect(wcsstr(L"Cluster Group", L"Gr"), L"Group");
  expect(wcsrchr(L"a\\b\\c", L'\\'), L"\\c");
  if (wcstok(NULL, L";", &next) != NULL || _wcsicmp(L"node1", L"NODE1") != 0 ||
      wcstoul(L" 0x10z", &next, 0) != 16 || *next != L'z' || _wtoi(L"-42") != -42)
    bad++;
  if (MultiByteToWideChar(CP_ACP, 0, "ä€😀", -1, wide, ARRAYSIZE(wide)) != 5 ||
      WideCharToMultiByte(CP_UTF8, 0, L"ä€", -1, narrow, sizeof narrow, NULL, NULL) != 6 ||
      WideCharToMultiByte(CP_UTF8, 0, L"ä€😀", -1, narrow, sizeof narrow, NULL, NULL) != 0)
    bad++;
  expect(wide, L"ä€😀");
}

static void check_events(void) {
  HANDLE events[] = {CreateEvent(NULL, FALSE, FALSE, NULL), CreateEvent(NULL, TRUE, TRUE, NULL)};
  DWORD found[] = {
      WaitForMultipleObjects(2, events, FALSE, 0), /* the second */
      WaitForMultipleObjects(2, events, TRUE, 0),  /* not both */
      SetEvent(events[0]) ? WaitForMultipleObjects(2, events, TRUE, INFINITE) : WAIT_FAILED,
      WaitForSingleObject(events[0], 0), /* it resets by itself */
      ResetEvent(events[1]) ? WaitForSingleObject(events[1], 0) : 0,
  };
  static const DWORD wanted[] = {WAIT_OBJECT_0 + 1, WAIT_TIMEOUT, WAIT_OBJECT_0, WAIT_TIMEOUT,
                                 WAIT_TIMEOUT};
  bad += memcmp(found, wanted, sizeof wanted) != 0;
  for (size_t i = 0; i < ARRAYSIZE(events); i++)
    bad += !CloseHandle(events[i]);
}

/* A program that does not know whether this machine has ClusAPI. */
static void check_loading(void) {
  DWORD(WINAPI * state_of)(LPCWSTR, DWORD *) = NULL;
  HMODULE module = LoadLibrary(L"C:\\Windows\\System32\\ClusAPI.dll");
  FARPROC found = GetProcAddress(module, "GetNodeClusterState");
  DWORD state = 0;
  memcpy(&state_of, &found, sizeof found);
  if (found == NULL || state_of(NULL, &state) != ERROR_SUCCESS || state != ClusterStateRunning)
    bad++;
  if (GetProcAddress(module, "NoSuchFunction") != NULL || GetLastError() != ERROR_PROC_NOT_FOUND ||
      LoadLibrary(L"clusapi2.dll") != NULL || GetLastError() != ERROR_MOD_NOT_FOUND)
    bad++;
  FreeLibrary(module);
}

static void check_information(void) {
  static const SYSTEMTIME leap_day = {.wYear = 2024,
                                      .wMonth = 2,
                                      .wDay = 29,
                                      .wHour = 23,
                                      .wMinute = 59,
                                      .wSecond = 58,
                                      .wMilliseconds = 987};
  FILETIME time;
  SYSTEMTIME date;
  WCHAR name[MAX_COMPUTERNAME_LENGTH + 1];
  DWORD units = 3;
  if (GetComputerName(name, &units) || GetLastError() != ERROR_BUFFER_OVERFLOW || units != 6 ||
      !GetComputerName(name, &units) || units != 5)
    bad++;
  expect(name, L"NODE1");
  if (!SystemTimeToFileTime(&leap_day, &time) || time.dwHighDateTime != 31091563 ||
      !FileTimeToSystemTime(&time, &date) || date.wDay != 29 || date.wDayOfWeek != 4 ||
      date.wMilliseconds != 987)
    bad++;
}

/* The property Priority of a group, found as Microsoft's examples walk a list. */
static DWORD find_priority(HGROUP group) {
  DWORD size = 0;
  ClusterGroupControl(group, NULL, CLUSCTL_GROUP_GET_COMMON_PROPERTIES, NULL, 0, NULL, 0, &size);
  LPVOID list = LocalAlloc(LPTR, size);
  DWORD status = ClusterGroupControl(group, NULL, CLUSCTL_GROUP_GET_COMMON_PROPERTIES, NULL, 0,
                                     list, size, &size);
  CLUSPROP_BUFFER_HELPER at;
  at.pb = (PBYTE)list;
  DWORD left = status == ERROR_SUCCESS ? at.pList->nPropertyCount : 0, priority = 0;
  for (at.pdw++; left > 0; left--) {
    BOOL found = wcscmp(at.pName->sz, CLUSREG_NAME_GRP_PRIORITY) == 0;
    at.pb += sizeof(CLUSPROP_VALUE) + ALIGN_CLUSPROP(at.pName->cbLength);
    if (found && at.pSyntax->dw == CLUSPROP_SYNTAX_LIST_VALUE_DWORD)
      priority = at.pDwordValue->dw;
    while (at.pSyntax->dw != CLUSPROP_SYNTAX_ENDMARK)
      at.pb += sizeof(CLUSPROP_VALUE) + ALIGN_CLUSPROP(at.pValue->cbLength);
    at.pdw++;
  }
  LocalFree(list);
  return priority;
}

int _tmain(int argc, TCHAR *argv[]) {
  HCLUSTER cluster = OpenCluster(NULL);
  HGROUP group = OpenClusterGroup(cluster, argc > 1 ? argv[1] : L"SQL01");
  check_formats();
  check_format_macros();
  check_texts();
  check_events();
  check_loading();
  check_information();
  if (find_priority(group) != PriorityMedium)
    bad++;
  HRESOURCE machine = OpenClusterResource(cluster, L"Virtual Machine SQL01");
  HRESOURCE same = OpenClusterResource(cluster, L"virtual machine sql01");
  HRESOURCE other = OpenClusterResource(cluster, L"Virtual Machine Configuration SQL01");
  if (!ResUtilResourcesEqual(machine, same) || ResUtilResourcesEqual(machine, other) ||
      !ResUtilResourceTypesEqual(CLUS_RESTYPE_NAME_VM, machine) ||
      ResUtilResourceTypesEqual(CLUS_RESTYPE_NAME_VM, other))
    bad++;
  CloseClusterResource(machine);
  CloseClusterResource(same);
  CloseClusterResource(other);
  WCHAR name[16] = L"";
  if (ClusterGroupControlEx(group, NULL, CLUSCTL_GROUP_GET_NAME, NULL, 0, name, sizeof name, NULL,
                            L"maintenance") != ERROR_SUCCESS)
    bad++;
  expect(name, L"SQL01");
  CloseClusterGroup(group);
  CloseCluster(cluster);
  _putws(bad == 0 ? L"as documented" : L"not as documented");
  return bad != 0;
}
