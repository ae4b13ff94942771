#ifndef SIM_TESTING_RESUTILS_RESOURCE_UTILITIES_H
#define SIM_TESTING_RESUTILS_RESOURCE_UTILITIES_H
/* The resource utility functions (learn.microsoft.com, sdk-api, resapi.h). Property lists, property
 * tables, parameter blocks and values of the cluster database are modelled. Functions that are not
 * modelled return ERROR_CALL_NOT_IMPLEMENTED, or NULL or FALSE with that last error.
 *
 * Sizes are in bytes. Returned strings and binary data are copies, which the caller frees with
 * LocalFree(). Pass NULL to skip an optional output.
 *
 * ERROR_FILE_NOT_FOUND: the list has no such property (case is ignored).
 * ERROR_INVALID_DATA: the list is malformed, or the property has another format.
 * ERROR_NOT_ENOUGH_MEMORY: an allocation failed.
 * ERROR_INVALID_PARAMETER: a required pointer is NULL. */
#include "sim/clusapi/sdk/clusapi.h"
#include "sim/testing/resutils/resource_dll.h"

#ifdef __cplusplus
extern "C" {
#endif

#ifndef _WIN32
/* From winbase.h. Frees memory returned by these functions, and returns NULL. */
HANDLE WINAPI LocalFree(HANDLE hMem);
#endif

/* --- values in property lists --- */

DWORD WINAPI ResUtilFindBinaryProperty(const PVOID pPropertyList, DWORD cbPropertyListSize,
                                       LPCWSTR pszPropertyName, LPBYTE *pbPropertyValue,
                                       LPDWORD pcbPropertyValueSize);
DWORD WINAPI ResUtilFindDwordProperty(const PVOID pPropertyList, DWORD cbPropertyListSize,
                                      LPCWSTR pszPropertyName, LPDWORD pdwPropertyValue);

/* Expands environment variables. Unknown ones are left unchanged. */
DWORD WINAPI ResUtilFindExpandedSzProperty(const PVOID pPropertyList, DWORD cbPropertyListSize,
                                           LPCWSTR pszPropertyName, LPWSTR *pszPropertyValue);

/* Does not expand environment variables. */
DWORD WINAPI ResUtilFindExpandSzProperty(const PVOID pPropertyList, DWORD cbPropertyListSize,
                                         LPCWSTR pszPropertyName, LPWSTR *pszPropertyValue);

DWORD WINAPI ResUtilFindFileTimeProperty(const PVOID pPropertyList, DWORD cbPropertyListSize,
                                         LPCWSTR pszPropertyName, LPFILETIME pftPropertyValue);
DWORD WINAPI ResUtilFindLongProperty(const PVOID pPropertyList, DWORD cbPropertyListSize,
                                     LPCWSTR pszPropertyName, LPLONG plPropertyValue);
DWORD WINAPI ResUtilFindMultiSzProperty(const PVOID pPropertyList, DWORD cbPropertyListSize,
                                        LPCWSTR pszPropertyName, LPWSTR *pszPropertyValue,
                                        LPDWORD pcbPropertyValueSize);
DWORD WINAPI ResUtilFindSzProperty(const PVOID pPropertyList, DWORD cbPropertyListSize,
                                   LPCWSTR pszPropertyName, LPWSTR *pszPropertyValue);
DWORD WINAPI ResUtilFindULargeIntegerProperty(const PVOID pPropertyList, DWORD cbPropertyListSize,
                                              LPCWSTR pszPropertyName, ULONGLONG *plPropertyValue);

/* --- property tables and parameter blocks --- */

/* A row of a property table. A row with a NULL name ends the table. Minimum and Maximum apply to
 * 32-bit numbers; Offset locates the value in a parameter block. */
#define RESUTIL_PROPITEM_READ_ONLY 1
#define RESUTIL_PROPITEM_REQUIRED  2
#define RESUTIL_PROPITEM_SIGNED    4
#define RESUTIL_PROPITEM_IN_MEMORY 8

typedef struct RESUTIL_LARGEINT_DATA {
  LARGE_INTEGER Default;
  LARGE_INTEGER Minimum;
  LARGE_INTEGER Maximum;
} RESUTIL_LARGEINT_DATA, *PRESUTIL_LARGEINT_DATA;

typedef struct RESUTIL_ULARGEINT_DATA {
  ULARGE_INTEGER Default;
  ULARGE_INTEGER Minimum;
  ULARGE_INTEGER Maximum;
} RESUTIL_ULARGEINT_DATA, *PRESUTIL_ULARGEINT_DATA;

typedef struct RESUTIL_FILETIME_DATA {
  FILETIME Default;
  FILETIME Minimum;
  FILETIME Maximum;
} RESUTIL_FILETIME_DATA, *PRESUTIL_FILETIME_DATA;

typedef struct RESUTIL_PROPERTY_ITEM {
  LPWSTR Name;
  LPWSTR KeyName;
  DWORD Format;
  union {
    DWORD_PTR DefaultPtr;
    DWORD Default;
    LPVOID lpDefault;
    PRESUTIL_LARGEINT_DATA LargeIntData;
    PRESUTIL_ULARGEINT_DATA ULargeIntData;
    PRESUTIL_FILETIME_DATA FileTimeData;
  };
  DWORD Minimum;
  DWORD Maximum;
  DWORD Flags;
  DWORD Offset;
} RESUTIL_PROPERTY_ITEM, *PRESUTIL_PROPERTY_ITEM;

/* Rows that several resource DLLs have. */
#define CLUSRES_NAME_GET_OPERATION_CONTEXT_FLAGS CLUSAPI_TEXT("Flags")
#define CLUSRES_GET_OPERATION_CONTEXT_FLAGS                                                        \
  {                                                                                                \
    (LPWSTR) CLUSRES_NAME_GET_OPERATION_CONTEXT_FLAGS, NULL, CLUSPROP_FORMAT_DWORD, {0}, 0,        \
        0xFFFFFFFF, RESUTIL_PROPITEM_REQUIRED, 0                                                   \
  }
#define RESOURCE_SPECIFIC_STATUS_PROP_ITEM                                                         \
  {                                                                                                \
    (LPWSTR) CLUSREG_NAME_RES_STATUS, NULL, CLUSPROP_FORMAT_SZ, {0}, 0, 0,                         \
        RESUTIL_PROPITEM_IN_MEMORY, 0                                                              \
  }
#define RESOURCE_SPECIFIC_DATA1_PROP_ITEM                                                          \
  {                                                                                                \
    (LPWSTR) CLUSREG_NAME_RES_DATA1, NULL, CLUSPROP_FORMAT_ULARGE_INTEGER, {0}, 0, 0,              \
        RESUTIL_PROPITEM_READ_ONLY | RESUTIL_PROPITEM_IN_MEMORY, 0                                 \
  }
#define RESOURCE_SPECIFIC_DATA2_PROP_ITEM                                                          \
  {                                                                                                \
    (LPWSTR) CLUSREG_NAME_RES_DATA2, NULL, CLUSPROP_FORMAT_ULARGE_INTEGER, {0}, 0, 0,              \
        RESUTIL_PROPITEM_READ_ONLY | RESUTIL_PROPITEM_IN_MEMORY, 0                                 \
  }

DWORD WINAPI ResUtilDupParameterBlock(LPBYTE pOutParams, const LPBYTE pInParams,
                                      const PRESUTIL_PROPERTY_ITEM pPropertyTable);
DWORD WINAPI ResUtilEnumPrivateProperties(HKEY hkeyClusterKey, LPWSTR pszOutProperties,
                                          DWORD cbOutPropertiesSize, LPDWORD pcbBytesReturned,
                                          LPDWORD pcbRequired);

/* Returns the table's names as a MULTI_SZ. Fails with ERROR_MORE_DATA and the required size, or
 * with ERROR_BAD_ARGUMENTS for a NULL pointer (sdk-api resutilenumproperties). */
DWORD WINAPI ResUtilEnumProperties(const RESUTIL_PROPERTY_ITEM *pPropertyTable,
                                   LPWSTR pszOutProperties, DWORD cbOutPropertiesSize,
                                   LPDWORD pcbBytesReturned, LPDWORD pcbRequired);

void WINAPI ResUtilFreeParameterBlock(LPBYTE pOutParams, const LPBYTE pInParams,
                                      const PRESUTIL_PROPERTY_ITEM pPropertyTable);
DWORD WINAPI ResUtilGetAllProperties(HKEY hkeyClusterKey,
                                     const PRESUTIL_PROPERTY_ITEM pPropertyTable,
                                     PVOID pOutPropertyList, DWORD cbOutPropertyListSize,
                                     LPDWORD pcbBytesReturned, LPDWORD pcbRequired);
DWORD WINAPI ResUtilGetBinaryProperty(LPBYTE *ppbOutValue, LPDWORD pcbOutValueSize,
                                      const PCLUSPROP_BINARY pValueStruct, const LPBYTE pbOldValue,
                                      DWORD cbOldValueSize, LPBYTE *ppPropertyList,
                                      LPDWORD pcbPropertyListSize);
DWORD WINAPI ResUtilGetDwordProperty(LPDWORD pdwOutValue, const PCLUSPROP_DWORD pValueStruct,
                                     DWORD dwOldValue, DWORD dwMinimum, DWORD dwMaximum,
                                     LPBYTE *ppPropertyList, LPDWORD pcbPropertyListSize);
DWORD WINAPI ResUtilGetFileTimeProperty(LPFILETIME pftOutValue,
                                        const PCLUSPROP_FILETIME pValueStruct, FILETIME ftOldValue,
                                        FILETIME ftMinimum, FILETIME ftMaximum,
                                        LPBYTE *ppPropertyList, LPDWORD pcbPropertyListSize);
DWORD WINAPI ResUtilGetLongProperty(LPLONG plOutValue, const PCLUSPROP_LONG pValueStruct,
                                    LONG lOldValue, LONG lMinimum, LONG lMaximum,
                                    LPBYTE *ppPropertyList, LPDWORD pcbPropertyListSize);
DWORD WINAPI ResUtilGetMultiSzProperty(LPWSTR *ppszOutValue, LPDWORD pcbOutValueSize,
                                       const PCLUSPROP_SZ pValueStruct, LPCWSTR pszOldValue,
                                       DWORD cbOldValueSize, LPBYTE *ppPropertyList,
                                       LPDWORD pcbPropertyListSize);
DWORD WINAPI ResUtilGetPrivateProperties(HKEY hkeyClusterKey, PVOID pOutPropertyList,
                                         DWORD cbOutPropertyListSize, LPDWORD pcbBytesReturned,
                                         LPDWORD pcbRequired);
DWORD WINAPI ResUtilGetProperties(HKEY hkeyClusterKey, const PRESUTIL_PROPERTY_ITEM pPropertyTable,
                                  PVOID pOutPropertyList, DWORD cbOutPropertyListSize,
                                  LPDWORD pcbBytesReturned, LPDWORD pcbRequired);
DWORD WINAPI ResUtilGetPropertiesToParameterBlock(HKEY hkeyClusterKey,
                                                  const PRESUTIL_PROPERTY_ITEM pPropertyTable,
                                                  LPBYTE pOutParams,
                                                  BOOL bCheckForRequiredProperties,
                                                  LPWSTR *pszNameOfPropInError);
DWORD WINAPI ResUtilGetProperty(HKEY hkeyClusterKey,
                                const PRESUTIL_PROPERTY_ITEM pPropertyTableItem,
                                PVOID *pOutPropertyItem, LPDWORD pcbOutPropertyItemSize);
DWORD WINAPI ResUtilGetPropertyFormats(const PRESUTIL_PROPERTY_ITEM pPropertyTable,
                                       PVOID pOutPropertyFormatList, DWORD cbPropertyFormatListSize,
                                       LPDWORD pcbBytesReturned, LPDWORD pcbRequired);
DWORD WINAPI ResUtilGetPropertySize(HKEY hkeyClusterKey,
                                    const PRESUTIL_PROPERTY_ITEM pPropertyTableItem,
                                    LPDWORD pcbOutPropertyListSize, LPDWORD pnPropertyCount);
DWORD WINAPI ResUtilGetSzProperty(LPWSTR *ppszOutValue, const PCLUSPROP_SZ pValueStruct,
                                  LPCWSTR pszOldValue, LPBYTE *ppPropertyList,
                                  LPDWORD pcbPropertyListSize);
DWORD WINAPI ResUtilPropertyListFromParameterBlock(const PRESUTIL_PROPERTY_ITEM pPropertyTable,
                                                   PVOID pOutPropertyList,
                                                   LPDWORD pcbOutPropertyListSize,
                                                   const LPBYTE pInParams, LPDWORD pcbBytesReturned,
                                                   LPDWORD pcbRequired);
DWORD WINAPI ResUtilSetPrivatePropertyList(HKEY hkeyClusterKey, const PVOID pInPropertyList,
                                           DWORD cbInPropertyListSize);
DWORD WINAPI ResUtilSetPropertyParameterBlock(HKEY hkeyClusterKey,
                                              const PRESUTIL_PROPERTY_ITEM pPropertyTable,
                                              PVOID Reserved, const LPBYTE pInParams,
                                              const PVOID pInPropertyList,
                                              DWORD cbInPropertyListSize, LPBYTE pOutParams);
DWORD WINAPI ResUtilSetPropertyParameterBlockEx(HKEY hkeyClusterKey,
                                                const PRESUTIL_PROPERTY_ITEM pPropertyTable,
                                                PVOID Reserved, const LPBYTE pInParams,
                                                const PVOID pInPropertyList,
                                                DWORD cbInPropertyListSize, BOOL bForceWrite,
                                                LPBYTE pOutParams);
DWORD WINAPI ResUtilSetPropertyTable(HKEY hkeyClusterKey,
                                     const PRESUTIL_PROPERTY_ITEM pPropertyTable, PVOID Reserved,
                                     BOOL bAllowUnknownProperties, const PVOID pInPropertyList,
                                     DWORD cbInPropertyListSize, LPBYTE pOutParams);
DWORD WINAPI ResUtilSetPropertyTableEx(HKEY hkeyClusterKey,
                                       const PRESUTIL_PROPERTY_ITEM pPropertyTable, PVOID Reserved,
                                       BOOL bAllowUnknownProperties, const PVOID pInPropertyList,
                                       DWORD cbInPropertyListSize, BOOL bForceWrite,
                                       LPBYTE pOutParams);

/* Validates a list against a table. Returns ERROR_INVALID_PARAMETER if a property is unknown
 * (unless allowed), read-only, of another format or out of range, and ERROR_INVALID_DATA or
 * ERROR_INSUFFICIENT_BUFFER if the list is malformed. If pOutParams is given, the values are copied
 * to that parameter block; free its strings and binary data with LocalFree() (sdk-api
 * resutilverifypropertytable). */
DWORD WINAPI ResUtilVerifyPropertyTable(const RESUTIL_PROPERTY_ITEM *pPropertyTable, PVOID Reserved,
                                        BOOL bAllowUnknownProperties, const PVOID pInPropertyList,
                                        DWORD cbInPropertyListSize, LPBYTE pOutParams);

/* --- resources, groups and nodes --- */

typedef enum _CLUSTER_ROLE {
  ClusterRoleDHCP,
  ClusterRoleDTC,
  ClusterRoleFileServer,
  ClusterRoleGenericApplication,
  ClusterRoleGenericScript,
  ClusterRoleGenericService,
  ClusterRoleISCSINameServer,
  ClusterRoleMSMQ,
  ClusterRoleNFS,
  ClusterRolePrintServer,
  ClusterRoleStandAloneNamespaceServer,
  ClusterRoleVolumeShadowCopyServiceTask,
  ClusterRoleWINS,
  ClusterRoleTaskScheduler,
  ClusterRoleNetworkFileSystem,
  ClusterRoleDFSReplicatedFolder,
  ClusterRoleDistributedFileSystem,
  ClusterRoleDistributedNetworkName,
  ClusterRoleFileShare,
  ClusterRoleFileShareWitness,
  ClusterRoleHardDisk,
  ClusterRoleIPAddress,
  ClusterRoleIPV6Address,
  ClusterRoleIPV6TunnelAddress,
  ClusterRoleISCSITargetServer,
  ClusterRoleNetworkName,
  ClusterRolePhysicalDisk,
  ClusterRoleSODAFileServer,
  ClusterRoleStoragePool,
  ClusterRoleVirtualMachine,
  ClusterRoleVirtualMachineConfiguration,
  ClusterRoleVirtualMachineReplicaBroker,
  ClusterRoleKeyValueStore
} CLUSTER_ROLE;

typedef enum _CLUSTER_ROLE_STATE {
  ClusterRoleUnknown = -1,
  ClusterRoleClustered,
  ClusterRoleUnclustered
} CLUSTER_ROLE_STATE;

typedef DWORD (*LPGROUP_CALLBACK_EX)(HCLUSTER, HGROUP, HGROUP, PVOID);
typedef DWORD (*LPNODE_CALLBACK)(HCLUSTER, HNODE, CLUSTER_NODE_STATE, PVOID);
typedef DWORD (*LPRESOURCE_CALLBACK)(HRESOURCE, HRESOURCE, PVOID);
typedef DWORD (*LPRESOURCE_CALLBACK_EX)(HCLUSTER, HRESOURCE, HRESOURCE, PVOID);

DWORD WINAPI ResUtilAddUnknownProperties(HKEY hkeyClusterKey,
                                         const PRESUTIL_PROPERTY_ITEM pPropertyTable,
                                         PVOID pOutPropertyList, DWORD pcbOutPropertyListSize,
                                         LPDWORD pcbBytesReturned, LPDWORD pcbRequired);
DWORD WINAPI ResUtilDupGroup(HGROUP group, HGROUP *copy);
DWORD WINAPI ResUtilDupResource(HRESOURCE group, HRESOURCE *copy);
DWORD WINAPI ResUtilEnumGroups(HCLUSTER hCluster, HGROUP hSelf, LPGROUP_CALLBACK_EX pResCallBack,
                               PVOID pParameter);
DWORD WINAPI ResUtilEnumGroupsEx(HCLUSTER hCluster, HGROUP hSelf, CLUSGROUP_TYPE groupType,
                                 LPGROUP_CALLBACK_EX pResCallBack, PVOID pParameter);
DWORD WINAPI ResUtilEnumResources(HRESOURCE hSelf, LPCWSTR lpszResTypeName,
                                  LPRESOURCE_CALLBACK pResCallBack, PVOID pParameter);
DWORD WINAPI ResUtilEnumResourcesEx(HCLUSTER hCluster, HRESOURCE hSelf, LPCWSTR lpszResTypeName,
                                    LPRESOURCE_CALLBACK_EX pResCallBack, PVOID pParameter);
DWORD WINAPI ResUtilEnumResourcesEx2(HCLUSTER hCluster, HRESOURCE hSelf, LPCWSTR lpszResTypeName,
                                     LPRESOURCE_CALLBACK_EX pResCallBack, PVOID pParameter,
                                     DWORD dwDesiredAccess);
DWORD WINAPI ResUtilGetClusterGroupType(HGROUP hGroup, CLUSGROUP_TYPE *groupType);
DWORD WINAPI ResUtilGetClusterId(HCLUSTER hCluster, GUID *guid);
CLUSTER_ROLE_STATE WINAPI ResUtilGetClusterRoleState(HCLUSTER hCluster, CLUSTER_ROLE eClusterRole);
DWORD WINAPI ResUtilGetCoreClusterResources(HCLUSTER hCluster, HRESOURCE *phClusterNameResource,
                                            HRESOURCE *phClusterIPAddressResource,
                                            HRESOURCE *phClusterQuorumResource);
DWORD WINAPI ResUtilGetCoreClusterResourcesEx(HCLUSTER hClusterIn,
                                              HRESOURCE *phClusterNameResourceOut,
                                              HRESOURCE *phClusterQuorumResourceOut,
                                              DWORD dwDesiredAccess);
HGROUP WINAPI ResUtilGetCoreGroup(HCLUSTER hCluster);
HRESOURCE WINAPI ResUtilGetResourceDependency(HANDLE hSelf, LPCWSTR lpszResourceType);
HRESOURCE WINAPI ResUtilGetResourceDependencyByClass(HCLUSTER hCluster, HANDLE hSelf,
                                                     PCLUS_RESOURCE_CLASS_INFO prci, BOOL bRecurse);
HRESOURCE WINAPI ResUtilGetResourceDependencyByClassEx(HCLUSTER hCluster, HANDLE hSelf,
                                                       PCLUS_RESOURCE_CLASS_INFO prci,
                                                       BOOL bRecurse, DWORD dwDesiredAccess);
HRESOURCE WINAPI ResUtilGetResourceDependencyByName(HCLUSTER hCluster, HANDLE hSelf,
                                                    LPCWSTR lpszResourceType, BOOL bRecurse);
HRESOURCE WINAPI ResUtilGetResourceDependencyByNameEx(HCLUSTER hCluster, HANDLE hSelf,
                                                      LPCWSTR lpszResourceType, BOOL bRecurse,
                                                      DWORD dwDesiredAccess);
HRESOURCE WINAPI ResUtilGetResourceDependencyEx(HANDLE hSelf, LPCWSTR lpszResourceType,
                                                DWORD dwDesiredAccess);
DWORD WINAPI ResUtilGetResourceDependentIPAddressProps(HRESOURCE hResource, LPWSTR pszAddress,
                                                       DWORD *pcchAddress, LPWSTR pszSubnetMask,
                                                       DWORD *pcchSubnetMask, LPWSTR pszNetwork,
                                                       DWORD *pcchNetwork);
DWORD WINAPI ResUtilGetResourceName(HRESOURCE hResource, PWSTR pszResourceName,
                                    DWORD *pcchResourceNameInOut);
HRESOURCE WINAPI ResUtilGetResourceNameDependency(LPCWSTR lpszResourceName,
                                                  LPCWSTR lpszResourceType);
HRESOURCE WINAPI ResUtilGetResourceNameDependencyEx(LPCWSTR lpszResourceName,
                                                    LPCWSTR lpszResourceType,
                                                    DWORD dwDesiredAccess);
DWORD WINAPI ResUtilGroupsEqual(HGROUP hSelf, HGROUP hGroup, BOOL *pEqual);
BOOL WINAPI ResUtilIsResourceClassEqual(PCLUS_RESOURCE_CLASS_INFO prci, HRESOURCE hResource);
DWORD WINAPI ResUtilNodeEnum(HCLUSTER hCluster, LPNODE_CALLBACK pNodeCallBack, PVOID pParameter);
DWORD WINAPI ResUtilResourceDepEnum(HRESOURCE hSelf, DWORD enumType,
                                    LPRESOURCE_CALLBACK_EX pResCallBack, PVOID pParameter);
BOOL WINAPI ResUtilResourcesEqual(HRESOURCE hSelf, HRESOURCE hResource);
BOOL WINAPI ResUtilResourceTypesEqual(LPCWSTR lpszResourceTypeName, HRESOURCE hResource);
DWORD WINAPI ResUtilSetUnknownProperties(HKEY hkeyClusterKey,
                                         const PRESUTIL_PROPERTY_ITEM pPropertyTable,
                                         const PVOID pInPropertyList, DWORD cbInPropertyListSize);

/* Returns 0 for a well-formed property list, or ERROR_INVALID_DATA. */
DWORD WINAPI ResUtilVerifyPrivatePropertyList(const PVOID pInPropertyList,
                                              DWORD cbInPropertyListSize);

/* --- disks and shared volumes --- */

DWORD WINAPI ClusterClearBackupStateForSharedVolume(LPCWSTR lpszVolumePathName);
BOOL WINAPI ClusterGetVolumeNameForVolumeMountPoint(LPCWSTR lpszVolumeMountPoint,
                                                    LPWSTR lpszVolumeName, DWORD cchBufferLength);
BOOL WINAPI ClusterGetVolumePathName(LPCWSTR lpszFileName, LPWSTR lpszVolumePathName,
                                     DWORD cchBufferLength);
BOOL WINAPI ClusterIsPathOnSharedVolume(LPCWSTR lpszPathName);
DWORD WINAPI ClusterPrepareSharedVolumeForBackup(LPCWSTR lpszFileName, LPWSTR lpszVolumePathName,
                                                 LPDWORD lpcchVolumePathName, LPWSTR lpszVolumeName,
                                                 LPDWORD lpcchVolumeName);
DWORD WINAPI ResUtilFindDependentDiskResourceDriveLetter(HCLUSTER hCluster, HRESOURCE hResource,
                                                         LPWSTR pszDriveLetter,
                                                         DWORD *pcchDriveLetter);

/* --- values of the cluster database --- */

DWORD WINAPI ResUtilGetBinaryValue(HKEY hkeyClusterKey, LPCWSTR pszValueName, LPBYTE *ppbOutValue,
                                   LPDWORD pcbOutValueSize);
DWORD WINAPI ResUtilGetDwordValue(HKEY hkeyClusterKey, LPCWSTR pszValueName, LPDWORD pdwOutValue,
                                  DWORD dwDefaultValue);
LPWSTR WINAPI ResUtilGetExpandSzValue(HKEY hkeyClusterKey, LPCWSTR pszValueName, BOOL bExpand);
DWORD WINAPI ResUtilGetQwordValue(HKEY hkeyClusterKey, LPCWSTR pszValueName, PULONGLONG pqwOutValue,
                                  ULONGLONG qwDefaultValue);
LPWSTR WINAPI ResUtilGetSzValue(HKEY hkeyClusterKey, LPCWSTR pszValueName);
DWORD ResUtilsDeleteKeyTree(HKEY key, LPCWSTR keyName, BOOL treatNoKeyAsError);
DWORD WINAPI ResUtilSetBinaryValue(HKEY hkeyClusterKey, LPCWSTR pszValueName,
                                   const LPBYTE pbNewValue, DWORD cbNewValueSize,
                                   LPBYTE *ppbOutValue, LPDWORD pcbOutValueSize);
DWORD WINAPI ResUtilSetDwordValue(HKEY hkeyClusterKey, LPCWSTR pszValueName, DWORD dwNewValue,
                                  LPDWORD pdwOutValue);
DWORD WINAPI ResUtilSetExpandSzValue(HKEY hkeyClusterKey, LPCWSTR pszValueName, LPCWSTR pszNewValue,
                                     LPWSTR *ppszOutString);
DWORD WINAPI ResUtilSetMultiSzValue(HKEY hkeyClusterKey, LPCWSTR pszValueName, LPCWSTR pszNewValue,
                                    DWORD cbNewValueSize, LPWSTR *ppszOutValue,
                                    LPDWORD pcbOutValueSize);
DWORD WINAPI ResUtilSetQwordValue(HKEY hkeyClusterKey, LPCWSTR pszValueName, ULONGLONG qwNewValue,
                                  PULONGLONG pqwOutValue);
DWORD WINAPI ResUtilSetSzValue(HKEY hkeyClusterKey, LPCWSTR pszValueName, LPCWSTR pszNewValue,
                               LPWSTR *ppszOutString);
DWORD WINAPI ResUtilSetValueEx(HKEY hkeyClusterKey, LPCWSTR valueName, DWORD valueType,
                               const LPBYTE valueData, DWORD valueSize, DWORD flags);
static inline DWORD ResUtilGetMultiSzValue(HKEY hkeyClusterKey, LPCWSTR pszValueName,
                                           LPWSTR *ppszOutValue, LPDWORD pcbOutValueSize) {
  return ResUtilGetBinaryValue(hkeyClusterKey, pszValueName, (LPBYTE *)ppszOutValue,
                               pcbOutValueSize);
}

/* --- memory and texts --- */

DWORD WINAPI ResUtilCreateDirectoryTree(LPCWSTR pszPath);
PWSTR WINAPI ResUtilDupString(LPCWSTR pszInString);
LPWSTR WINAPI ResUtilExpandEnvironmentStrings(LPCWSTR pszSrc);
BOOL WINAPI ResUtilIsPathValid(LPCWSTR pszPath);

/* --- services --- */

DWORD WINAPI ResUtilFreeEnvironment(LPVOID lpEnvironment);
LPVOID WINAPI ResUtilGetEnvironmentWithNetName(HRESOURCE hResource);
DWORD WINAPI ResUtilRemoveResourceServiceEnvironment(LPCWSTR pszServiceName,
                                                     PLOG_EVENT_ROUTINE pfnLogEvent,
                                                     RESOURCE_HANDLE hResourceHandle);
DWORD WINAPI ResUtilSetResourceServiceEnvironment(LPCWSTR pszServiceName, HRESOURCE hResource,
                                                  PLOG_EVENT_ROUTINE pfnLogEvent,
                                                  RESOURCE_HANDLE hResourceHandle);
DWORD WINAPI ResUtilSetResourceServiceStartParameters(LPCWSTR pszServiceName,
                                                      SC_HANDLE schSCMHandle, LPSC_HANDLE phService,
                                                      PLOG_EVENT_ROUTINE pfnLogEvent,
                                                      RESOURCE_HANDLE hResourceHandle);
DWORD WINAPI ResUtilSetResourceServiceStartParametersEx(
    LPCWSTR pszServiceName, SC_HANDLE schSCMHandle, LPSC_HANDLE phService, DWORD dwDesiredAccess,
    PLOG_EVENT_ROUTINE pfnLogEvent, RESOURCE_HANDLE hResourceHandle);
DWORD WINAPI ResUtilStartResourceService(LPCWSTR pszServiceName, LPSC_HANDLE phServiceHandle);
DWORD WINAPI ResUtilStopResourceService(LPCWSTR pszServiceName);
DWORD WINAPI ResUtilStopService(SC_HANDLE hServiceHandle);
DWORD WINAPI ResUtilTerminateServiceProcessFromResDll(DWORD dwServicePid, BOOL bOffline,
                                                      PDWORD pdwResourceState,
                                                      PLOG_EVENT_ROUTINE pfnLogEvent,
                                                      RESOURCE_HANDLE hResourceHandle);
DWORD WINAPI ResUtilVerifyResourceService(LPCWSTR pszServiceName);
DWORD WINAPI ResUtilVerifyService(SC_HANDLE hServiceHandle);
DWORD WINAPI ResUtilVerifyShutdownSafe(DWORD flags, DWORD reason, PDWORD pResult);

/* --- threads of resource DLLs --- */

typedef struct CLUS_WORKER {
  HANDLE hThread;
  BOOL Terminate;
} CLUS_WORKER, *PCLUS_WORKER;

typedef DWORD(WINAPI *PWORKER_START_ROUTINE)(PCLUS_WORKER pWorker, LPVOID lpThreadParameter);

BOOL WINAPI ClusWorkerCheckTerminate(PCLUS_WORKER lpWorker);
DWORD WINAPI ClusWorkerCreate(PCLUS_WORKER lpWorker, PWORKER_START_ROUTINE lpStartAddress,
                              PVOID lpParameter);
DWORD ClusWorkersTerminate(PCLUS_WORKER *ClusWorkers, const size_t ClusWorkersCount,
                           DWORD TimeoutInMilliseconds, BOOL WaitOnly);
void WINAPI ClusWorkerTerminate(PCLUS_WORKER lpWorker);
DWORD WINAPI ClusWorkerTerminateEx(PCLUS_WORKER ClusWorker, DWORD TimeoutInMilliseconds,
                                   BOOL WaitOnly);

/* --- health --- */

#define CLUSTER_HEALTH_FAULT_PROPERTY_NAME     CLUSAPI_TEXT("ClusterHealth")
#define CLUSTER_HEALTH_FAULT_ARGS              7
#define CLUSTER_HEALTH_FAULT_ID                0
#define CLUSTER_HEALTH_FAULT_ERRORTYPE         1
#define CLUSTER_HEALTH_FAULT_ERRORCODE         2
#define CLUSTER_HEALTH_FAULT_DESCRIPTION       3
#define CLUSTER_HEALTH_FAULT_PROVIDER          4
#define CLUSTER_HEALTH_FAULT_FLAGS             5
#define CLUSTER_HEALTH_FAULT_RESERVED          6
#define CLUSTER_HEALTH_FAULT_ID_LABEL          CLUSAPI_TEXT("Id")
#define CLUSTER_HEALTH_FAULT_ERRORTYPE_LABEL   CLUSAPI_TEXT("ErrorType")
#define CLUSTER_HEALTH_FAULT_ERRORCODE_LABEL   CLUSAPI_TEXT("ErrorCode")
#define CLUSTER_HEALTH_FAULT_DESCRIPTION_LABEL CLUSAPI_TEXT("Description")
#define CLUSTER_HEALTH_FAULT_PROVIDER_LABEL    CLUSAPI_TEXT("Provider")
#define CLUSTER_HEALTH_FAULT_FLAGS_LABEL       CLUSAPI_TEXT("Flags")
#define CLUSTER_HEALTH_FAULT_RESERVED_LABEL    CLUSAPI_TEXT("Reserved")

typedef struct _CLUSTER_HEALTH_FAULT {
  LPWSTR Id;
  DWORD ErrorType;
  DWORD ErrorCode;
  LPWSTR Description;
  LPWSTR Provider;
  DWORD Flags;
  DWORD Reserved;
} CLUSTER_HEALTH_FAULT, *PCLUSTER_HEALTH_FAULT;

typedef struct _CLUSTER_HEALTH_FAULT_ARRAY {
  DWORD numFaults;
  CLUSTER_HEALTH_FAULT *faults;
} CLUSTER_HEALTH_FAULT_ARRAY, *PCLUSTER_HEALTH_FAULT_ARRAY;

DWORD WINAPI ClusAddClusterHealthFault(HCLUSTER hCluster, CLUSTER_HEALTH_FAULT *failure, DWORD);
DWORD WINAPI ClusGetClusterHealthFaults(HCLUSTER hCluster, CLUSTER_HEALTH_FAULT_ARRAY *objects,
                                        DWORD flags);
DWORD WINAPI ClusRemoveClusterHealthFault(HCLUSTER hCluster, LPCWSTR id, DWORD flags);
DWORD FreeClusterHealthFault(CLUSTER_HEALTH_FAULT *clusterHealthFault);
DWORD FreeClusterHealthFaultArray(CLUSTER_HEALTH_FAULT_ARRAY *clusterHealthFaultArray);
DWORD InitializeClusterHealthFault(CLUSTER_HEALTH_FAULT *clusterHealthFault);
DWORD InitializeClusterHealthFaultArray(CLUSTER_HEALTH_FAULT_ARRAY *clusterHealthFaultArray);

/* --- encryption --- */

#define CLUS_CREATE_CRYPT_CONTAINER_NOT_FOUND 1

typedef struct _HCLUSCRYPTPROVIDER *HCLUSCRYPTPROVIDER;

DWORD WINAPI CloseClusterCryptProvider(HCLUSCRYPTPROVIDER hClusCryptProvider);
DWORD WINAPI ClusterDecrypt(HCLUSCRYPTPROVIDER hClusCryptProvider, PBYTE pCryptInput,
                            DWORD cbCryptInput, PBYTE *ppCryptOutput, PDWORD pcbCryptOutput);
DWORD WINAPI ClusterEncrypt(HCLUSCRYPTPROVIDER hClusCryptProvider, PBYTE pData, DWORD cbData,
                            PBYTE *ppData, PDWORD pcbData);
DWORD WINAPI FreeClusterCrypt(PVOID pCryptInfo);
HCLUSCRYPTPROVIDER WINAPI OpenClusterCryptProvider(LPCWSTR lpszResource, LPCTSTR lpszProvider,
                                                   DWORD dwType, DWORD dwFlags);
HCLUSCRYPTPROVIDER WINAPI OpenClusterCryptProviderEx(LPCWSTR lpszResource, LPCWSTR lpszKeyname,
                                                     LPCTSTR lpszProvider, DWORD dwType,
                                                     DWORD dwFlags);

/* --- the witness --- */

typedef struct _PaxosTagCStruct {
  unsigned long long __padding__PaxosTagVtable;
  unsigned long long __padding__NextEpochVtable;
  unsigned long long __padding__NextEpoch_DateTimeVtable;
  unsigned long long NextEpoch_DateTime_ticks;
  int NextEpoch_Value;
  DWORD __padding__BoundryNextEpoch;
  unsigned long long __padding__EpochVtable;
  unsigned long long __padding__Epoch_DateTimeVtable;
  unsigned long long Epoch_DateTime_ticks;
  int Epoch_Value;
  DWORD __padding__BoundryEpoch;
  int Sequence;
  DWORD __padding__BoundrySequence;
} PaxosTagCStruct, *PPaxosTagCStruct;

typedef struct _WitnessTagUpdateHelper {
  int Version;
  PaxosTagCStruct paxosToSet;
  PaxosTagCStruct paxosToValidate;
} WitnessTagUpdateHelper;

typedef struct _WitnessTagHelper {
  int Version;
  PaxosTagCStruct paxosToValidate;
} WitnessTagHelper;

BOOL ResUtilLeftPaxosIsLessThanRight(const PaxosTagCStruct *const left,
                                     const PaxosTagCStruct *const right);
BOOL ResUtilPaxosComparer(const PaxosTagCStruct *const left, const PaxosTagCStruct *const right);

typedef struct NodeUtilizationInfoElement {
  ULONGLONG Id;
  ULONGLONG AvailableMemory;
  ULONGLONG AvailableMemoryAfterReclamation;
} NodeUtilizationInfoElement;

typedef struct ResourceUtilizationInfoElement {
  ULONGLONG PhysicalNumaId;
  ULONGLONG CurrentMemory;
} ResourceUtilizationInfoElement;

#ifdef __cplusplus
}
#endif

#endif
