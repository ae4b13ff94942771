#ifndef SIM_TESTING_RESUTILS_RESOURCE_DLL_H
#define SIM_TESTING_RESUTILS_RESOURCE_DLL_H
/* The interface between a resource DLL and the resource monitor. `wsfcsim serve --resource-dll`
 * runs DLLs with version 1 of the function table (docs/testing/resource-dlls.md). */
#include "sim/clusapi/sdk/clusapi.h"

typedef PVOID RESID;
typedef HANDLE RESOURCE_HANDLE;
/* Not pointers, despite the SDK's names. */
typedef INT64 PRES_CTL_CTX, PRESTYPE_CTL_CTX;

/* --- states --- */

#define ClusterResourceCannotComeOnlineOnThisNode ((CLUSTER_RESOURCE_STATE)127)
#define ClusterResourceCannotComeOnlineOnAnyNode  ((CLUSTER_RESOURCE_STATE)126)

typedef struct RESOURCE_STATUS {
  CLUSTER_RESOURCE_STATE ResourceState;
  DWORD CheckPoint;
  DWORD WaitHint;
  HANDLE EventHandle;
} RESOURCE_STATUS, *PRESOURCE_STATUS;

#define CLUSRESDLL_STATUS_OFFLINE_BUSY                  1
#define CLUSRESDLL_STATUS_OFFLINE_SOURCE_THROTTLED      2
#define CLUSRESDLL_STATUS_OFFLINE_DESTINATION_THROTTLED 4
#define CLUSRESDLL_STATUS_OFFLINE_DESTINATION_REJECTED  8
#define CLUSRESDLL_STATUS_INSUFFICIENT_MEMORY           0x10
#define CLUSRESDLL_STATUS_INSUFFICIENT_PROCESSOR        0x20
#define CLUSRESDLL_STATUS_INSUFFICIENT_OTHER_RESOURCES  0x40
#define CLUSRESDLL_STATUS_INVALID_PARAMETERS            0x80
#define CLUSRESDLL_STATUS_NETWORK_NOT_AVAILABLE         0x100
#define CLUSRESDLL_STATUS_DO_NOT_COLLECT_WER_REPORT     0x40000000
#define CLUSRESDLL_STATUS_DUMP_NOW                      0x80000000u

typedef struct RESOURCE_STATUS_EX {
  CLUSTER_RESOURCE_STATE ResourceState;
  DWORD CheckPoint;
  HANDLE EventHandle;
  DWORD ApplicationSpecificErrorCode;
  DWORD Flags;
  DWORD WaitHint;
} RESOURCE_STATUS_EX, *PRESOURCE_STATUS_EX;

#define ResUtilInitializeResourceStatus(_resource_status_)                                         \
  memset((_resource_status_), 0, sizeof(RESOURCE_STATUS))
#define ResUtilInitializeResourceStatusEx(_resource_status_)                                       \
  memset((_resource_status_), 0, sizeof(RESOURCE_STATUS_EX))

typedef enum _RESOURCE_EXIT_STATE {
  ResourceExitStateContinue,
  ResourceExitStateTerminate,
  ResourceExitStateMax
} RESOURCE_EXIT_STATE;

typedef enum _FAILURE_TYPE {
  FAILURE_TYPE_GENERAL,
  FAILURE_TYPE_EMBEDDED,
  FAILURE_TYPE_NETWORK_LOSS
} FAILURE_TYPE,
    *PFAILURE_TYPE;

typedef enum CLUSTER_RESOURCE_APPLICATION_STATE {
  ClusterResourceApplicationStateUnknown = 1,
  ClusterResourceApplicationOSHeartBeat,
  ClusterResourceApplicationReady
} CLUSTER_RESOURCE_APPLICATION_STATE;

/* model/reports/event_log.h and <syslog.h> have macros with some of these names. */
#pragma push_macro("LOG_INFORMATION")
#pragma push_macro("LOG_WARNING")
#pragma push_macro("LOG_ERROR")
#undef LOG_INFORMATION
#undef LOG_WARNING
#undef LOG_ERROR
typedef enum LOG_LEVEL {
  LOG_INFORMATION,
  LOG_WARNING,
  LOG_ERROR,
  LOG_SEVERE
} LOG_LEVEL,
    *PLOG_LEVEL;
#pragma pop_macro("LOG_INFORMATION")
#pragma pop_macro("LOG_WARNING")
#pragma pop_macro("LOG_ERROR")

/* --- why it is called --- */

typedef enum VM_RESDLL_CONTEXT {
  VmResdllContextTurnOff,
  VmResdllContextSave,
  VmResdllContextShutdown,
  VmResdllContextShutdownForce,
  VmResdllContextLiveMigration
} VM_RESDLL_CONTEXT,
    *PVM_RESDLL_CONTEXT;

typedef enum RESDLL_CONTEXT_OPERATION_TYPE {
  ResdllContextOperationTypeFailback,
  ResdllContextOperationTypeDrain,
  ResdllContextOperationTypeDrainFailure,
  ResdllContextOperationTypeEmbeddedFailure,
  ResdllContextOperationTypePreemption,
  ResdllContextOperationTypeNetworkDisconnect,
  ResdllContextOperationTypeNetworkDisconnectMoveRetry
} RESDLL_CONTEXT_OPERATION_TYPE,
    *PRESDLL_CONTEXT_OPERATION_TYPE;

#define CLUSCTL_GET_OPERATION_CONTEXT_PARAMS_VERSION_1 1

typedef struct GET_OPERATION_CONTEXT_PARAMS {
  DWORD Size;
  DWORD Version;
  RESDLL_CONTEXT_OPERATION_TYPE Type;
  DWORD Priority;
} GET_OPERATION_CONTEXT_PARAMS, *PGET_OPERATION_CONTEXT_PARAMS;

#define CLUS_RESDLL_OPEN_RECOVER_MONITOR_STATE                        1
#define CLUS_RESDLL_OPEN_DONT_DELETE_TEMP_DISK                        2
#define CLUS_RESDLL_ONLINE_RECOVER_MONITOR_STATE                      1
#define CLUS_RESDLL_ONLINE_IGNORE_RESOURCE_STATUS                     2
#define CLUS_RESDLL_ONLINE_RETURN_TO_SOURCE_NODE_ON_ERROR             4
#define CLUS_RESDLL_ONLINE_RESTORE_ONLINE_STATE                       8
#define CLUS_RESDLL_ONLINE_IGNORE_NETWORK_CONNECTIVITY                0x10
#define CLUS_RESDLL_OFFLINE_IGNORE_RESOURCE_STATUS                    1
#define CLUS_RESDLL_OFFLINE_RETURN_TO_SOURCE_NODE_ON_ERROR            2
#define CLUS_RESDLL_OFFLINE_QUEUE_ENABLED                             4
#define CLUS_RESDLL_OFFLINE_RETURNING_TO_SOURCE_NODE_BECAUSE_OF_ERROR 8
#define CLUS_RESDLL_OFFLINE_DUE_TO_EMBEDDED_FAILURE                   0x10
#define CLUS_RESDLL_OFFLINE_IGNORE_NETWORK_CONNECTIVITY               0x20
#define CLUS_RESDLL_OFFLINE_DO_NOT_UPDATE_PERSISTENT_STATE            0x40
#define RESTYPE_MONITOR_SHUTTING_DOWN_NODE_STOP                       1
#define RESTYPE_MONITOR_SHUTTING_DOWN_CLUSSVC_CRASH                   2
#define LOCKED_MODE_FLAGS_DONT_REMOVE_FROM_MOVE_QUEUE                 1
#define CLUSRES_DISABLE_WPR_WATCHDOG_FOR_ONLINE_CALLS                 1
#define CLUSRES_DISABLE_WPR_WATCHDOG_FOR_OFFLINE_CALLS                2
#define ARM_WPR_WATCHDOG_USING_CURRENT_START_AFTER                    ((ULONGLONG)-1)

typedef struct POST_UPGRADE_VERSION_INFO {
  DWORD newMajorVersion;
  DWORD newUpgradeVersion;
  DWORD oldMajorVersion;
  DWORD oldUpgradeVersion;
  DWORD reserved;
} POST_UPGRADE_VERSION_INFO, *PPOST_UPGRADE_VERSION_INFO;

/* --- the monitor's functions --- */

typedef DWORD(WINAPI *PSET_RESOURCE_STATUS_ROUTINE)(RESOURCE_HANDLE ResourceHandle,
                                                    PRESOURCE_STATUS ResourceStatus);
typedef DWORD(WINAPI *PSET_RESOURCE_STATUS_ROUTINE_EX)(RESOURCE_HANDLE ResourceHandle,
                                                       PRESOURCE_STATUS_EX ResourceStatus);
typedef void (*PLOG_EVENT_ROUTINE)(RESOURCE_HANDLE ResourceHandle, LOG_LEVEL LogLevel,
                                   LPCWSTR FormatString, ...);
typedef DWORD(WINAPI *PSET_RESOURCE_LOCKED_MODE_ROUTINE)(RESOURCE_HANDLE ResourceHandle,
                                                         BOOL LockedModeEnabled,
                                                         DWORD LockedModeReason);
typedef DWORD(WINAPI *PSET_RESOURCE_LOCKED_MODE_EX_ROUTINE)(RESOURCE_HANDLE ResourceHandle,
                                                            BOOL LockedModeEnabled,
                                                            DWORD LockedModeReason,
                                                            DWORD LockedModeFlags);
typedef DWORD(WINAPI *PSIGNAL_FAILURE_ROUTINE)(RESOURCE_HANDLE ResourceHandle,
                                               FAILURE_TYPE FailureType,
                                               DWORD ApplicationSpecificErrorCode);
typedef DWORD(WINAPI *PSET_RESOURCE_INMEMORY_NODELOCAL_PROPERTIES_ROUTINE)(
    RESOURCE_HANDLE ResourceHandle, unsigned char *propertyListBuffer,
    DWORD propertyListBufferSize);
typedef DWORD(WINAPI *PEND_CONTROL_CALL)(const PRES_CTL_CTX context, DWORD status);
typedef DWORD(WINAPI *PEND_TYPE_CONTROL_CALL)(const PRESTYPE_CTL_CTX context, DWORD status);
typedef DWORD(WINAPI *PEXTEND_RES_CONTROL_CALL)(const PRES_CTL_CTX context, DWORD newTimeoutInMs);
typedef DWORD(WINAPI *PEXTEND_RES_TYPE_CONTROL_CALL)(const PRESTYPE_CTL_CTX context,
                                                     DWORD newTimeoutInMs);
typedef DWORD(WINAPI *PRAISE_RES_TYPE_NOTIFICATION)(LPCWSTR ResourceType, const PBYTE pPayload,
                                                    DWORD payloadSize);
typedef DWORD(WINAPI *PCHANGE_RESOURCE_PROCESS_FOR_DUMPS)(RESOURCE_HANDLE resource,
                                                          LPCWSTR processName, DWORD processId,
                                                          BOOL isAdd);
typedef DWORD(WINAPI *PCHANGE_RES_TYPE_PROCESS_FOR_DUMPS)(LPCWSTR resourceTypeName,
                                                          LPCWSTR processName, DWORD processId,
                                                          BOOL isAdd);
typedef DWORD(WINAPI *PSET_INTERNAL_STATE)(RESOURCE_HANDLE,
                                           CLUSTER_RESOURCE_APPLICATION_STATE stateType,
                                           BOOL active);
typedef DWORD(WINAPI *PREQUEST_DUMP_ROUTINE)(RESOURCE_HANDLE ResourceHandle,
                                             BOOL DumpDueToCallInProgress, DWORD DumpDelayInMs);
typedef DWORD(WINAPI *PSET_RESOURCE_WPR_POLICY_ROUTINE)(RESOURCE_HANDLE ResourceHandle,
                                                        DWORD WprPolicyFlags);
typedef DWORD(WINAPI *PARM_WPR_WATCHDOG_FOR_CURRENT_RESOURCE_CALL_ROUTINE)(
    RESOURCE_HANDLE ResourceHandle, ULONGLONG TimeoutInMs);

typedef struct CLRES_CALLBACK_FUNCTION_TABLE {
  PLOG_EVENT_ROUTINE LogEvent;
  PSET_RESOURCE_STATUS_ROUTINE_EX SetResourceStatusEx;
  PSET_RESOURCE_LOCKED_MODE_ROUTINE SetResourceLockedMode;
  PSIGNAL_FAILURE_ROUTINE SignalFailure;
  PSET_RESOURCE_INMEMORY_NODELOCAL_PROPERTIES_ROUTINE SetResourceInMemoryNodeLocalProperties;
  PEND_CONTROL_CALL EndControlCall;
  PEND_TYPE_CONTROL_CALL EndTypeControlCall;
  PEXTEND_RES_CONTROL_CALL ExtendControlCall;
  PEXTEND_RES_TYPE_CONTROL_CALL ExtendTypeControlCall;
  PRAISE_RES_TYPE_NOTIFICATION RaiseResTypeNotification;
  PCHANGE_RESOURCE_PROCESS_FOR_DUMPS ChangeResourceProcessForDumps;
  PCHANGE_RES_TYPE_PROCESS_FOR_DUMPS ChangeResTypeProcessForDumps;
  PSET_INTERNAL_STATE SetInternalState;
  PSET_RESOURCE_LOCKED_MODE_EX_ROUTINE SetResourceLockedModeEx;
  PREQUEST_DUMP_ROUTINE RequestDump;
  PSET_RESOURCE_WPR_POLICY_ROUTINE SetResourceWprPolicy;
  PARM_WPR_WATCHDOG_FOR_CURRENT_RESOURCE_CALL_ROUTINE ArmWprWatchdogForCurrentResourceCall;
} CLRES_CALLBACK_FUNCTION_TABLE, *PCLRES_CALLBACK_FUNCTION_TABLE;

/* --- the DLL's functions --- */

typedef RESID(WINAPI *POPEN_ROUTINE)(LPCWSTR ResourceName, HKEY ResourceKey,
                                     RESOURCE_HANDLE ResourceHandle);
typedef RESID(WINAPI *POPEN_V2_ROUTINE)(LPCWSTR ResourceName, HKEY ResourceKey,
                                        RESOURCE_HANDLE ResourceHandle, DWORD OpenFlags);
typedef void(WINAPI *PCLOSE_ROUTINE)(RESID Resource);
typedef DWORD(WINAPI *PONLINE_ROUTINE)(RESID Resource, LPHANDLE EventHandle);
typedef DWORD(WINAPI *PONLINE_V2_ROUTINE)(RESID Resource, LPHANDLE EventHandle, DWORD OnlineFlags,
                                          PBYTE InBuffer, DWORD InBufferSize, DWORD Reserved);
typedef DWORD(WINAPI *POFFLINE_ROUTINE)(RESID Resource);
typedef DWORD(WINAPI *POFFLINE_V2_ROUTINE)(RESID Resource, LPCWSTR DestinationNodeName,
                                           DWORD OfflineFlags, PBYTE InBuffer, DWORD InBufferSize,
                                           DWORD Reserved);
typedef void(WINAPI *PTERMINATE_ROUTINE)(RESID Resource);
typedef DWORD(WINAPI *PCANCEL_ROUTINE)(RESID Resource, DWORD CancelFlags_RESERVED);
typedef BOOL(WINAPI *PLOOKS_ALIVE_ROUTINE)(RESID Resource);
typedef BOOL(WINAPI *PIS_ALIVE_ROUTINE)(RESID Resource);
typedef void(WINAPI *PQUORUM_RESOURCE_LOST)(RESOURCE_HANDLE Resource);
typedef DWORD(WINAPI *PARBITRATE_ROUTINE)(RESID Resource, PQUORUM_RESOURCE_LOST LostQuorumResource);
typedef DWORD(WINAPI *PRELEASE_ROUTINE)(RESID Resource);
typedef DWORD(WINAPI *PRESOURCE_CONTROL_ROUTINE)(RESID Resource, DWORD ControlCode, PVOID InBuffer,
                                                 DWORD InBufferSize, PVOID OutBuffer,
                                                 DWORD OutBufferSize, LPDWORD BytesReturned);
typedef DWORD(WINAPI *PRESOURCE_TYPE_CONTROL_ROUTINE)(LPCWSTR ResourceTypeName, DWORD ControlCode,
                                                      PVOID InBuffer, DWORD InBufferSize,
                                                      PVOID OutBuffer, DWORD OutBufferSize,
                                                      LPDWORD BytesReturned);
typedef DWORD(WINAPI *PBEGIN_RESCALL_ROUTINE)(RESID Resource, DWORD ControlCode, PVOID InBuffer,
                                              DWORD InBufferSize, PVOID OutBuffer,
                                              DWORD OutBufferSize, LPDWORD BytesReturned,
                                              PRES_CTL_CTX context, PBOOL ReturnedAsynchronously);
typedef DWORD(WINAPI *PBEGIN_RESTYPECALL_ROUTINE)(LPCWSTR ResourceTypeName, DWORD ControlCode,
                                                  PVOID InBuffer, DWORD InBufferSize,
                                                  PVOID OutBuffer, DWORD OutBufferSize,
                                                  LPDWORD BytesReturned, PRESTYPE_CTL_CTX context,
                                                  PBOOL ReturnedAsynchronously);
typedef DWORD(WINAPI *PBEGIN_RESCALL_AS_USER_ROUTINE)(RESID Resource, HANDLE TokenHandle,
                                                      DWORD ControlCode, PVOID InBuffer,
                                                      DWORD InBufferSize, PVOID OutBuffer,
                                                      DWORD OutBufferSize, LPDWORD BytesReturned,
                                                      PRES_CTL_CTX context,
                                                      PBOOL ReturnedAsynchronously);
typedef DWORD(WINAPI *PBEGIN_RESTYPECALL_AS_USER_ROUTINE)(
    LPCWSTR ResourceTypeName, HANDLE TokenHandle, DWORD ControlCode, PVOID InBuffer,
    DWORD InBufferSize, PVOID OutBuffer, DWORD OutBufferSize, LPDWORD BytesReturned,
    PRESTYPE_CTL_CTX context, PBOOL ReturnedAsynchronously);

typedef struct CLRES_V1_FUNCTIONS {
  POPEN_ROUTINE Open;
  PCLOSE_ROUTINE Close;
  PONLINE_ROUTINE Online;
  POFFLINE_ROUTINE Offline;
  PTERMINATE_ROUTINE Terminate;
  PLOOKS_ALIVE_ROUTINE LooksAlive;
  PIS_ALIVE_ROUTINE IsAlive;
  PARBITRATE_ROUTINE Arbitrate;
  PRELEASE_ROUTINE Release;
  PRESOURCE_CONTROL_ROUTINE ResourceControl;
  PRESOURCE_TYPE_CONTROL_ROUTINE ResourceTypeControl;
} CLRES_V1_FUNCTIONS, *PCLRES_V1_FUNCTIONS;

typedef struct CLRES_V2_FUNCTIONS {
  POPEN_V2_ROUTINE Open;
  PCLOSE_ROUTINE Close;
  PONLINE_V2_ROUTINE Online;
  POFFLINE_V2_ROUTINE Offline;
  PTERMINATE_ROUTINE Terminate;
  PLOOKS_ALIVE_ROUTINE LooksAlive;
  PIS_ALIVE_ROUTINE IsAlive;
  PARBITRATE_ROUTINE Arbitrate;
  PRELEASE_ROUTINE Release;
  PRESOURCE_CONTROL_ROUTINE ResourceControl;
  PRESOURCE_TYPE_CONTROL_ROUTINE ResourceTypeControl;
  PCANCEL_ROUTINE Cancel;
} CLRES_V2_FUNCTIONS, *PCLRES_V2_FUNCTIONS;

typedef struct CLRES_V3_FUNCTIONS {
  POPEN_V2_ROUTINE Open;
  PCLOSE_ROUTINE Close;
  PONLINE_V2_ROUTINE Online;
  POFFLINE_V2_ROUTINE Offline;
  PTERMINATE_ROUTINE Terminate;
  PLOOKS_ALIVE_ROUTINE LooksAlive;
  PIS_ALIVE_ROUTINE IsAlive;
  PARBITRATE_ROUTINE Arbitrate;
  PRELEASE_ROUTINE Release;
  PBEGIN_RESCALL_ROUTINE BeginResourceControl;
  PBEGIN_RESTYPECALL_ROUTINE BeginResourceTypeControl;
  PCANCEL_ROUTINE Cancel;
} CLRES_V3_FUNCTIONS, *PCLRES_V3_FUNCTIONS;

typedef struct CLRES_V4_FUNCTIONS {
  POPEN_V2_ROUTINE Open;
  PCLOSE_ROUTINE Close;
  PONLINE_V2_ROUTINE Online;
  POFFLINE_V2_ROUTINE Offline;
  PTERMINATE_ROUTINE Terminate;
  PLOOKS_ALIVE_ROUTINE LooksAlive;
  PIS_ALIVE_ROUTINE IsAlive;
  PARBITRATE_ROUTINE Arbitrate;
  PRELEASE_ROUTINE Release;
  PBEGIN_RESCALL_ROUTINE BeginResourceControl;
  PBEGIN_RESTYPECALL_ROUTINE BeginResourceTypeControl;
  PCANCEL_ROUTINE Cancel;
  PBEGIN_RESCALL_AS_USER_ROUTINE BeginResourceControlAsUser;
  PBEGIN_RESTYPECALL_AS_USER_ROUTINE BeginResourceTypeControlAsUser;
} CLRES_V4_FUNCTIONS, *PCLRES_V4_FUNCTIONS;

typedef struct CLRES_FUNCTION_TABLE {
  DWORD TableSize;
  DWORD Version;
  union {
    CLRES_V1_FUNCTIONS V1Functions;
    CLRES_V2_FUNCTIONS V2Functions;
    CLRES_V3_FUNCTIONS V3Functions;
    CLRES_V4_FUNCTIONS V4Functions;
  };
} CLRES_FUNCTION_TABLE, *PCLRES_FUNCTION_TABLE;

#define CLRES_VERSION_V1_00    0x100
#define CLRES_VERSION_V2_00    0x200
#define CLRES_VERSION_V3_00    0x300
#define CLRES_VERSION_V4_00    0x400
#define CLRES_V1_FUNCTION_SIZE sizeof(CLRES_V1_FUNCTIONS)
#define CLRES_V2_FUNCTION_SIZE sizeof(CLRES_V2_FUNCTIONS)
#define CLRES_V3_FUNCTION_SIZE sizeof(CLRES_V3_FUNCTIONS)
#define CLRES_V4_FUNCTION_SIZE sizeof(CLRES_V4_FUNCTIONS)

/* A table of version 1, whose other functions are _Prefix with Open, Close, Online ... */
#define CLRES_V1_FUNCTION_TABLE(_Name, _Version, _Prefix, _Arbitrate, _Release, _ResControl,       \
                                _ResTypeControl)                                                   \
  CLRES_FUNCTION_TABLE _Name = {                                                                   \
      CLRES_V1_FUNCTION_SIZE,                                                                      \
      _Version,                                                                                    \
      {{_Prefix##Open, _Prefix##Close, _Prefix##Online, _Prefix##Offline, _Prefix##Terminate,      \
        _Prefix##LooksAlive, _Prefix##IsAlive, _Arbitrate, _Release, _ResControl,                  \
        _ResTypeControl}}}

/* The macros for later versions fill an existing table. */
#define CLRES_FUNCTIONS_SET(_Name, _Version, _Prefix, _Arbitrate, _Release, _LooksAlive, _IsAlive, \
                            _Cancel, functions)                                                    \
  _Name.TableSize = sizeof(_Name.functions);                                                       \
  _Name.Version = _Version;                                                                        \
  _Name.functions.Open = _Prefix##OpenV2;                                                          \
  _Name.functions.Close = _Prefix##Close;                                                          \
  _Name.functions.Online = _Prefix##OnlineV2;                                                      \
  _Name.functions.Offline = _Prefix##OfflineV2;                                                    \
  _Name.functions.Terminate = _Prefix##Terminate;                                                  \
  _Name.functions.LooksAlive = _LooksAlive;                                                        \
  _Name.functions.IsAlive = _IsAlive;                                                              \
  _Name.functions.Arbitrate = _Arbitrate;                                                          \
  _Name.functions.Release = _Release;                                                              \
  _Name.functions.Cancel = _Cancel
#define CLRES_V2_FUNCTION_TABLE_SET(_Name, _Version, _Prefix, _Arbitrate, _Release, _ResControl,   \
                                    _ResTypeControl, _LooksAlive, _IsAlive, _Cancel)               \
  CLRES_FUNCTIONS_SET(_Name, _Version, _Prefix, _Arbitrate, _Release, _LooksAlive, _IsAlive,       \
                      _Cancel, V2Functions);                                                       \
  _Name.V2Functions.ResourceControl = _ResControl;                                                 \
  _Name.V2Functions.ResourceTypeControl = _ResTypeControl
#define CLRES_V3_FUNCTION_TABLE_SET(_Name, _Version, _Prefix, _Arbitrate, _Release,                \
                                    _BeginResourceControl, _BeginResourceTypeControl, _LooksAlive, \
                                    _IsAlive, _Cancel)                                             \
  CLRES_FUNCTIONS_SET(_Name, _Version, _Prefix, _Arbitrate, _Release, _LooksAlive, _IsAlive,       \
                      _Cancel, V3Functions);                                                       \
  _Name.V3Functions.BeginResourceControl = _BeginResourceControl;                                  \
  _Name.V3Functions.BeginResourceTypeControl = _BeginResourceTypeControl
#define CLRES_V4_FUNCTION_TABLE_SET(_Name, _Version, _Prefix, _Arbitrate, _Release, _BeginResCtrl, \
                                    _BeginResTypeCtrl, _LooksAlive, _IsAlive, _Cancel,             \
                                    _BeginResCtrlAsUser, _BeginResTypeCtrlAsUser)                  \
  CLRES_FUNCTIONS_SET(_Name, _Version, _Prefix, _Arbitrate, _Release, _LooksAlive, _IsAlive,       \
                      _Cancel, V4Functions);                                                       \
  _Name.V4Functions.BeginResourceControl = _BeginResCtrl;                                          \
  _Name.V4Functions.BeginResourceTypeControl = _BeginResTypeCtrl;                                  \
  _Name.V4Functions.BeginResourceControlAsUser = _BeginResCtrlAsUser;                              \
  _Name.V4Functions.BeginResourceTypeControlAsUser = _BeginResTypeCtrlAsUser

/* The DLL's entry points. */
#define STARTUP_ROUTINE    "Startup"
#define STARTUP_EX_ROUTINE "StartupEx"

typedef DWORD(WINAPI *PSTARTUP_ROUTINE)(LPCWSTR ResourceType, DWORD MinVersionSupported,
                                        DWORD MaxVersionSupported,
                                        PSET_RESOURCE_STATUS_ROUTINE SetResourceStatus,
                                        PLOG_EVENT_ROUTINE LogEvent,
                                        PCLRES_FUNCTION_TABLE *FunctionTable);
typedef DWORD(WINAPI *PSTARTUP_EX_ROUTINE)(LPCWSTR ResourceType, DWORD MinVersionSupported,
                                           DWORD MaxVersionSupported,
                                           PCLRES_CALLBACK_FUNCTION_TABLE MonitorCallbackFunctions,
                                           PCLRES_FUNCTION_TABLE *ResourceDllInterfaceFunctions);

/* --- the monitor's own state --- */

typedef enum RESOURCE_MONITOR_STATE {
  RmonInitializing,
  RmonIdle,
  RmonStartingResource,
  RmonInitializingResource,
  RmonOnlineResource,
  RmonOfflineResource,
  RmonShutdownResource,
  RmonDeletingResource,
  RmonIsAlivePoll,
  RmonLooksAlivePoll,
  RmonArbitrateResource,
  RmonReleaseResource,
  RmonResourceControl,
  RmonResourceTypeControl,
  RmonTerminateResource,
  RmonDeadlocked
} RESOURCE_MONITOR_STATE;

typedef struct MONITOR_STATE {
  LARGE_INTEGER LastUpdate;
  RESOURCE_MONITOR_STATE State;
  HANDLE ActiveResource;
  BOOL ResmonStop;
} MONITOR_STATE, *PMONITOR_STATE;

#endif
