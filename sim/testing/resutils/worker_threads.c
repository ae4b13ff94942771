/* The worker threads of resource DLLs (sdk-api clusworkercreate and its siblings). */
#include "model/state/status.h"
#include "sim/testing/resutils/local_memory.h"
#include "sim/testing/resutils/waitable_handles.h"
#include <stdlib.h>

struct worker_start {
  PCLUS_WORKER worker;
  PWORKER_START_ROUTINE routine;
  PVOID parameter;
};

static DWORD WINAPI run(LPVOID context) {
  struct worker_start start = *(struct worker_start *)context;
  free(context);
  return start.routine(start.worker, start.parameter);
}

DWORD WINAPI ClusWorkerCreate(PCLUS_WORKER worker, PWORKER_START_ROUTINE routine, PVOID parameter) {
  if (worker == NULL || routine == NULL)
    return WIN32_INVALID_PARAMETER;
  struct worker_start *start = malloc(sizeof *start);
  if (start == NULL)
    return WIN32_NOT_ENOUGH_MEMORY;
  *start = (struct worker_start){worker, routine, parameter};
  worker->Terminate = 0;
  worker->hThread = CreateThread(NULL, 0, run, start, 0, NULL);
  if (worker->hThread != NULL)
    return WIN32_SUCCESS;
  free(start);
  return WIN32_NOT_ENOUGH_MEMORY;
}

BOOL WINAPI ClusWorkerCheckTerminate(PCLUS_WORKER worker) {
  if (worker != NULL)
    return __atomic_load_n(&worker->Terminate, __ATOMIC_SEQ_CST);
  SetLastError(WIN32_INVALID_PARAMETER);
  return 0;
}

/* Each worker may take the whole time. */
DWORD ClusWorkersTerminate(PCLUS_WORKER *workers, const size_t count, DWORD milliseconds,
                           BOOL only_waits) {
  DWORD status = WIN32_SUCCESS;
  for (size_t i = 0; i < count; i++)
    if (workers == NULL || workers[i] == NULL)
      return WIN32_INVALID_PARAMETER;
  for (size_t i = 0; !only_waits && i < count; i++)
    __atomic_store_n(&workers[i]->Terminate, 1, __ATOMIC_SEQ_CST);
  for (size_t i = 0; i < count; i++) {
    if (workers[i]->hThread == NULL)
      continue;
    if (WaitForSingleObject(workers[i]->hThread, milliseconds) != 0) {
      status = WAIT_TIMEOUT;
      continue;
    }
    (void)CloseHandle(workers[i]->hThread);
    workers[i]->hThread = NULL;
  }
  return status;
}

DWORD WINAPI ClusWorkerTerminateEx(PCLUS_WORKER worker, DWORD milliseconds, BOOL only_waits) {
  return ClusWorkersTerminate(&worker, 1, milliseconds, only_waits);
}

/* Several threads may call this for one worker.  Only the first waits (sdk-api clus_worker). */
void WINAPI ClusWorkerTerminate(PCLUS_WORKER worker) {
  if (worker != NULL && !__atomic_exchange_n(&worker->Terminate, 1, __ATOMIC_SEQ_CST))
    (void)ClusWorkersTerminate(&worker, 1, INFINITE, 0);
}
