#ifndef SIM_CLUSAPI_SDK_CLUSTER_OBJECTS_H
#define SIM_CLUSAPI_SDK_CLUSTER_OBJECTS_H
/* The objects of a cluster as ClusAPI sees them: handles, states, what enumerations list, and the
 * flags of the requests that act on them. */
#include "sim/clusapi/sdk/win32_types.h"

#ifdef __GNUC__
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wpedantic" /* enumerators that exceed int */
#endif

/* --- handles --- */

typedef struct _HCLUSTER *HCLUSTER;
typedef struct _HNODE *HNODE;
typedef struct _HGROUP *HGROUP;
typedef struct _HGROUPSET *HGROUPSET;
typedef struct _HRESOURCE *HRESOURCE;
typedef struct _HNETWORK *HNETWORK;
typedef struct _HNETINTERFACE *HNETINTERFACE;
typedef struct _HCHANGE *HCHANGE;
typedef struct _HCLUSENUM *HCLUSENUM;
typedef struct _HNODEENUM *HNODEENUM;
typedef struct _HGROUPENUM *HGROUPENUM;
typedef struct _HGROUPSETENUM *HGROUPSETENUM;
typedef struct _HRESENUM *HRESENUM;
typedef struct _HRESTYPEENUM *HRESTYPEENUM;
typedef struct _HNETWORKENUM *HNETWORKENUM;
typedef struct _HNETINTERFACEENUM *HNETINTERFACEENUM;
typedef struct _HCLUSENUMEX *HCLUSENUMEX;
typedef struct _HNODEENUMEX *HNODEENUMEX;
typedef struct _HGROUPENUMEX *HGROUPENUMEX;
typedef struct _HRESENUMEX *HRESENUMEX;
typedef void *HREGBATCH;
typedef void *HREGBATCHPORT;
typedef void *HREGBATCHNOTIFICATION;
typedef struct _HREGREADBATCH *HREGREADBATCH;
typedef struct _HREGREADBATCHREPLY *HREGREADBATCHREPLY;
typedef struct _HKEYVALUESTORE *HKEYVALUESTORE;
typedef struct _HKEYVALUEBATCH *HKEYVALUEBATCH;
typedef struct _HKEYVALUEBATCHNOTIFICATION *HKEYVALUEBATCHNOTIFICATION;
typedef struct _HKEYVALUEREADBATCH *HKEYVALUEREADBATCH;
typedef struct _HKEYVALUEREADBATCHREPLY *HKEYVALUEREADBATCHREPLY;

/* --- a cluster --- */

#define CLUSTER_INSTALLED  1
#define CLUSTER_CONFIGURED 2
#define CLUSTER_RUNNING    0x10

typedef enum NODE_CLUSTER_STATE {
  ClusterStateNotInstalled = 0,
  ClusterStateNotConfigured,
  ClusterStateNotRunning = 3,
  ClusterStateRunning = 19
} NODE_CLUSTER_STATE;

#define MAX_CLUSTERNAME_LENGTH 63

/* The caller sets dwVersionInfoSize to the structure's size (sdk-api clusterversioninfo). */
typedef struct CLUSTERVERSIONINFO_NT4 {
  DWORD dwVersionInfoSize;
  WORD MajorVersion;
  WORD MinorVersion;
  WORD BuildNumber;
  WCHAR szVendorId[64];
  WCHAR szCSDVersion[64];
} CLUSTERVERSIONINFO_NT4, *PCLUSTERVERSIONINFO_NT4;

typedef struct CLUSTERVERSIONINFO {
  DWORD dwVersionInfoSize;
  WORD MajorVersion;
  WORD MinorVersion;
  WORD BuildNumber;
  WCHAR szVendorId[64];
  WCHAR szCSDVersion[64];
  DWORD dwClusterHighestVersion;
  DWORD dwClusterLowestVersion;
  DWORD dwFlags;
  DWORD dwReserved;
} CLUSTERVERSIONINFO, *LPCLUSTERVERSIONINFO, *PCLUSTERVERSIONINFO;

#define CLUSTER_VERSION_FLAG_MIXED_MODE 1
#define CLUSTER_VERSION_UNKNOWN         0xFFFFFFFFu

typedef enum CLUSTER_ENUM {
  CLUSTER_ENUM_NODE = 0x1,
  CLUSTER_ENUM_RESTYPE = 0x2,
  CLUSTER_ENUM_RESOURCE = 0x4,
  CLUSTER_ENUM_GROUP = 0x8,
  CLUSTER_ENUM_NETWORK = 0x10,
  CLUSTER_ENUM_NETINTERFACE = 0x20,
  CLUSTER_ENUM_CAPACITY_NODE = 0x10000000,
  CLUSTER_ENUM_SHARED_VOLUME_GROUP = 0x20000000,
  CLUSTER_ENUM_SHARED_VOLUME_RESOURCE = 0x40000000,
  CLUSTER_ENUM_INTERNAL_NETWORK = 0x80000000,
  CLUSTER_ENUM_ALL = 0x3F
} CLUSTER_ENUM;

#define CLUSTER_ENUM_ITEM_VERSION_1 1
#define CLUSTER_ENUM_ITEM_VERSION   1

/* Sizes in Ex enumeration items are in bytes and include the NUL. The strings follow the item in
 * the same buffer. */
typedef struct _CLUSTER_ENUM_ITEM {
  DWORD dwVersion;
  DWORD dwType;
  DWORD cbId;
  LPWSTR lpszId;
  DWORD cbName;
  LPWSTR lpszName;
} CLUSTER_ENUM_ITEM, *PCLUSTER_ENUM_ITEM;

typedef enum PLACEMENT_OPTIONS {
  PLACEMENT_OPTIONS_MIN_VALUE = 0x0,
  PLACEMENT_OPTIONS_DEFAULT_PLACEMENT_OPTIONS = 0x0,
  PLACEMENT_OPTIONS_DISABLE_CSV_VM_DEPENDENCY = 0x1,
  PLACEMENT_OPTIONS_CONSIDER_OFFLINE_VMS = 0x2,
  PLACEMENT_OPTIONS_DONT_USE_MEMORY = 0x4,
  PLACEMENT_OPTIONS_DONT_USE_CPU = 0x8,
  PLACEMENT_OPTIONS_DONT_USE_LOCAL_TEMP_DISK = 0x10,
  PLACEMENT_OPTIONS_DONT_RESUME_VMS_WITH_EXISTING_TEMP_DISK = 0x20,
  PLACEMENT_OPTIONS_SAVE_VMS_WITH_LOCAL_DISK_ON_DRAIN_OVERWRITE = 0x40,
  PLACEMENT_OPTIONS_DONT_RESUME_AVAILABILTY_SET_VMS_WITH_EXISTING_TEMP_DISK = 0x80,
  PLACEMENT_OPTIONS_SAVE_AVAILABILTY_SET_VMS_WITH_LOCAL_DISK_ON_DRAIN_OVERWRITE = 0x100,
  PLACEMENT_OPTIONS_AVAILABILITY_SET_DOMAIN_AFFINITY = 0x200,
  PLACEMENT_OPTIONS_ALL = 0x3FF
} PLACEMENT_OPTIONS;

typedef enum CLUS_ADAPTER_EXCLUSION_TYPE {
  CLUS_ADAPTER_EXCLUSION_TYPE_IPPREFIX,
  CLUS_ADAPTER_EXCLUSION_TYPE_DESCRIPTION,
  CLUS_ADAPTER_EXCLUSION_TYPE_FRIENDLYNAME
} CLUS_ADAPTER_EXCLUSION_TYPE;

/* --- access --- */

#define CLUSAPI_READ_ACCESS                 1
#define CLUSAPI_CHANGE_ACCESS               2
#define CLUSAPI_NO_ACCESS                   4
#define CLUSAPI_ALL_ACCESS                  3
#define CLUSTER_SET_ACCESS_TYPE_ALLOWED     0
#define CLUSTER_SET_ACCESS_TYPE_DENIED      1
#define CLUSTER_DELETE_ACCESS_CONTROL_ENTRY 2

/* --- quorum --- */

typedef enum CLUSTER_QUORUM_TYPE { OperationalQuorum, ModifyQuorum } CLUSTER_QUORUM_TYPE;

typedef enum CLUSTER_QUORUM_VALUE {
  CLUSTER_QUORUM_MAINTAINED,
  CLUSTER_QUORUM_LOST
} CLUSTER_QUORUM_VALUE;

#define CLUS_HYBRID_QUORUM        0x400
#define CLUS_NODE_MAJORITY_QUORUM 0
#define CLUS_LEGACY_QUORUM        0x400000

typedef struct _CLUSTER_MEMBERSHIP_INFO {
  BOOL HasQuorum;
  DWORD UpnodesSize;
  BYTE Upnodes[1];
} CLUSTER_MEMBERSHIP_INFO, *PCLUSTER_MEMBERSHIP_INFO;

typedef struct CLUS_FORCE_QUORUM_INFO {
  DWORD dwSize;
  DWORD dwNodeBitMask;
  DWORD dwMaxNumberofNodes;
  WCHAR multiszNodeList[1];
} CLUS_FORCE_QUORUM_INFO, *PCLUS_FORCE_QUORUM_INFO;

/* --- nodes --- */

typedef enum CLUSTER_NODE_STATE {
  ClusterNodeStateUnknown = -1,
  ClusterNodeUp,
  ClusterNodeDown,
  ClusterNodePaused,
  ClusterNodeJoining
} CLUSTER_NODE_STATE;

typedef enum CLUSTER_NODE_STATUS {
  NodeStatusNormal = 0x0,
  NodeStatusIsolated = 0x1,
  NodeStatusQuarantined = 0x2,
  NodeStatusDrainInProgress = 0x4,
  NodeStatusDrainCompleted = 0x8,
  NodeStatusDrainFailed = 0x10,
  NodeStatusAvoidPlacement = 0x20,
  NodeStatusMax = 0x33
} CLUSTER_NODE_STATUS;

typedef enum CLUSTER_NODE_DRAIN_STATUS {
  NodeDrainStatusNotInitiated,
  NodeDrainStatusInProgress,
  NodeDrainStatusCompleted,
  NodeDrainStatusFailed,
  ClusterNodeDrainStatusCount
} CLUSTER_NODE_DRAIN_STATUS;

typedef enum CLUSTER_NODE_FAILBACK_STATUS {
  NodeFailbackStatusNotInitiated,
  NodeFailbackStatusInProgress,
  NodeFailbackStatusCompleted,
  NodeFailbackStatusFailed,
  ClusterNodeFailbackStatusCount
} CLUSTER_NODE_FAILBACK_STATUS;

typedef enum CLUSTER_NODE_ENUM {
  CLUSTER_NODE_ENUM_NETINTERFACES = 1,
  CLUSTER_NODE_ENUM_GROUPS,
  CLUSTER_NODE_ENUM_PREFERRED_GROUPS = 4,
  CLUSTER_NODE_ENUM_ALL = 3
} CLUSTER_NODE_ENUM;

typedef enum CLUSTER_STORAGENODE_STATE {
  ClusterStorageNodeStateUnknown,
  ClusterStorageNodeUp,
  ClusterStorageNodeDown,
  ClusterStorageNodePaused,
  ClusterStorageNodeStarting,
  ClusterStorageNodeStopping
} CLUSTER_STORAGENODE_STATE;

typedef enum CLUSTER_NODE_RESUME_FAILBACK_TYPE {
  DoNotFailbackGroups,
  FailbackGroupsImmediately,
  FailbackGroupsPerPolicy,
  ClusterNodeResumeFailbackTypeCount
} CLUSTER_NODE_RESUME_FAILBACK_TYPE;

/* dwPauseFlags of PauseClusterNodeEx, dwResumeFlagsReserved of ResumeClusterNodeEx. */
#define CLUSAPI_NODE_PAUSE_REMAIN_ON_PAUSED_NODE_ON_MOVE_ERROR 1
#define CLUSAPI_NODE_AVOID_PLACEMENT                           2
#define CLUSAPI_NODE_PAUSE_RETRY_DRAIN_ON_FAILURE              4
#define CLUSAPI_NODE_RESUME_FAILBACK_STORAGE                   1
#define CLUSAPI_NODE_RESUME_FAILBACK_VMS                       2
#define CLUSAPI_NODE_RESUME_FAILBACK_PINNED_VMS_ONLY           4
#define CLUSAPI_NODE_RESUME_FAILBACK_VMS_FORCEFULLY            8

typedef struct NodeSriovInfo {
  DWORD VFTotal;
  DWORD VFUsed;
  DWORD QPTotal;
  DWORD QPUsed;
} NodeSriovInfo;

/* --- groups --- */

typedef enum CLUSTER_GROUP_STATE {
  ClusterGroupStateUnknown = -1,
  ClusterGroupOnline,
  ClusterGroupOffline,
  ClusterGroupFailed,
  ClusterGroupPartialOnline,
  ClusterGroupPending
} CLUSTER_GROUP_STATE;

typedef enum CLUSTER_GROUP_ENUM {
  CLUSTER_GROUP_ENUM_CONTAINS = 1,
  CLUSTER_GROUP_ENUM_NODES,
  CLUSTER_GROUP_ENUM_ALL
} CLUSTER_GROUP_ENUM;

typedef enum CLUSTER_GROUP_PRIORITY {
  PriorityDisabled = 0,
  PriorityLow = 1000,
  PriorityMedium = 2000,
  PriorityHigh = 3000
} CLUSTER_GROUP_PRIORITY;

typedef enum CLUSTER_GROUP_AUTOFAILBACK_TYPE {
  ClusterGroupPreventFailback,
  ClusterGroupAllowFailback,
  ClusterGroupFailbackTypeCount
} CLUSTER_GROUP_AUTOFAILBACK_TYPE;

typedef CLUSTER_GROUP_AUTOFAILBACK_TYPE CGAFT;

typedef enum CLUSGROUP_TYPE {
  ClusGroupTypeCoreCluster = 1,
  ClusGroupTypeAvailableStorage,
  ClusGroupTypeTemporary,
  ClusGroupTypeSharedVolume,
  ClusGroupTypeStoragePool,
  ClusGroupTypeFileServer = 100,
  ClusGroupTypePrintServer,
  ClusGroupTypeDhcpServer,
  ClusGroupTypeDtc,
  ClusGroupTypeMsmq,
  ClusGroupTypeWins,
  ClusGroupTypeStandAloneDfs,
  ClusGroupTypeGenericApplication,
  ClusGroupTypeGenericService,
  ClusGroupTypeGenericScript,
  ClusGroupTypeIScsiNameService,
  ClusGroupTypeVirtualMachine,
  ClusGroupTypeTsSessionBroker,
  ClusGroupTypeIScsiTarget,
  ClusGroupTypeScaleoutFileServer,
  ClusGroupTypeVMReplicaBroker,
  ClusGroupTypeTaskScheduler,
  ClusGroupTypeClusterUpdateAgent,
  ClusGroupTypeScaleoutCluster,
  ClusGroupTypeStorageReplica,
  ClusGroupTypeVMReplicaCoordinator,
  ClusGroupTypeCrossClusterOrchestrator,
  ClusGroupTypeInfrastructureFileServer,
  ClusGroupTypeCoreSddc,
  ClusGroupTypeUserManager,
  ClusGroupTypeKeyValueStoreManager,
  ClusGroupTypeHcsVirtualMachine,
  ClusGroupTypeMetaVirtualMachine,
  ClusGroupTypeUnknown = 9999
} CLUSGROUP_TYPE,
    *PCLUSGROUP_TYPE;

#define CLUSTER_CREATE_GROUP_INFO_VERSION_1 1
#define CLUSTER_CREATE_GROUP_INFO_VERSION   1

typedef struct _CLUSTER_CREATE_GROUP_INFO {
  DWORD dwVersion;
  CLUSGROUP_TYPE groupType;
} CLUSTER_CREATE_GROUP_INFO, *PCLUSTER_CREATE_GROUP_INFO;

#define CLUSTER_GROUP_ENUM_ITEM_VERSION_1 1
#define CLUSTER_GROUP_ENUM_ITEM_VERSION   1

typedef struct _CLUSTER_GROUP_ENUM_ITEM {
  DWORD dwVersion;
  DWORD cbId;
  LPWSTR lpszId;
  DWORD cbName;
  LPWSTR lpszName;
  CLUSTER_GROUP_STATE state;
  DWORD cbOwnerNode;
  LPWSTR lpszOwnerNode;
  DWORD dwFlags;
  DWORD cbProperties;
  PVOID pProperties;
  DWORD cbRoProperties;
  PVOID pRoProperties;
} CLUSTER_GROUP_ENUM_ITEM, *PCLUSTER_GROUP_ENUM_ITEM;

/* The property StatusInformation. */
#define CLUSGRP_STATUS_LOCKED_MODE                          1
#define CLUSGRP_STATUS_PREEMPTED                            2
#define CLUSGRP_STATUS_WAITING_IN_QUEUE_FOR_MOVE            4
#define CLUSGRP_STATUS_PHYSICAL_RESOURCES_LACKING           8
#define CLUSGRP_STATUS_WAITING_TO_START                     0x10
#define CLUSGRP_STATUS_EMBEDDED_FAILURE                     0x20
#define CLUSGRP_STATUS_OFFLINE_DUE_TO_ANTIAFFINITY_CONFLICT 0x40
#define CLUSGRP_STATUS_NETWORK_FAILURE                      0x80
#define CLUSGRP_STATUS_UNMONITORED                          0x100
#define CLUSGRP_STATUS_OS_HEARTBEAT                         0x200
#define CLUSGRP_STATUS_APPLICATION_READY                    0x400
#define CLUSGRP_STATUS_OFFLINE_NOT_LOCAL_DISK_OWNER         0x800
#define CLUSGRP_STATUS_WAITING_FOR_DEPENDENCIES             0x1000

/* The property LockMove. */
#define CLUS_GRP_MOVE_ALLOWED 0
#define CLUS_GRP_MOVE_LOCKED  1

/* dwOnlineFlags, dwOfflineFlags and dwMoveFlags. */
#define CLUSAPI_GROUP_ONLINE_IGNORE_RESOURCE_STATUS       1
#define CLUSAPI_GROUP_ONLINE_SYNCHRONOUS                  2
#define CLUSAPI_GROUP_ONLINE_BEST_POSSIBLE_NODE           4
#define CLUSAPI_GROUP_ONLINE_IGNORE_AFFINITY_RULE         8
#define CLUSAPI_GROUP_OFFLINE_IGNORE_RESOURCE_STATUS      1
#define CLUSAPI_GROUP_MOVE_IGNORE_RESOURCE_STATUS         1
#define CLUSAPI_GROUP_MOVE_RETURN_TO_SOURCE_NODE_ON_ERROR 2
#define CLUSAPI_GROUP_MOVE_QUEUE_ENABLED                  4
#define CLUSAPI_GROUP_MOVE_HIGH_PRIORITY_START            8
#define CLUSAPI_GROUP_MOVE_FAILBACK                       0x10
#define CLUSAPI_GROUP_MOVE_IGNORE_AFFINITY_RULE           0x20

typedef enum GRP_PLACEMENT_OPTIONS {
  GRP_PLACEMENT_OPTIONS_MIN_VALUE = 0,
  GRP_PLACEMENT_OPTIONS_DEFAULT = 0,
  GRP_PLACEMENT_OPTIONS_DISABLE_AUTOBALANCING,
  GRP_PLACEMENT_OPTIONS_ALL = 1
} GRP_PLACEMENT_OPTIONS;

/* --- group sets and affinity rules --- */

typedef enum CLUS_GROUP_START_SETTING {
  CLUS_GROUP_START_ALWAYS,
  CLUS_GROUP_DO_NOT_START,
  CLUS_GROUP_START_ALLOWED
} CLUS_GROUP_START_SETTING;

typedef enum CLUS_AFFINITY_RULE_TYPE {
  CLUS_AFFINITY_RULE_NONE = 0,
  CLUS_AFFINITY_RULE_SAME_FAULT_DOMAIN,
  CLUS_AFFINITY_RULE_SAME_NODE,
  CLUS_AFFINITY_RULE_DIFFERENT_FAULT_DOMAIN,
  CLUS_AFFINITY_RULE_DIFFERENT_NODE,
  CLUS_AFFINITY_RULE_MIN = 0,
  CLUS_AFFINITY_RULE_MAX = 4
} CLUS_AFFINITY_RULE_TYPE;

#define GROUPSET_READY_SETTING_DELAY             1
#define GROUPSET_READY_SETTING_ONLINE            2
#define GROUPSET_READY_SETTING_OS_HEARTBEAT      3
#define GROUPSET_READY_SETTING_APPLICATION_READY 4
#define CLUSGROUPSET_STATUS_GROUPS_PENDING       1
#define CLUSGROUPSET_STATUS_GROUPS_ONLINE        2
#define CLUSGROUPSET_STATUS_OS_HEARTBEAT         4
#define CLUSGROUPSET_STATUS_APPLICATION_READY    8
#define CLUSTER_AVAILABILITY_SET_CONFIG_V1       1

typedef struct CLUSTER_AVAILABILITY_SET_CONFIG {
  DWORD dwVersion;
  DWORD dwUpdateDomains;
  DWORD dwFaultDomains;
  BOOL bReserveSpareNode;
} CLUSTER_AVAILABILITY_SET_CONFIG, *PCLUSTER_AVAILABILITY_SET_CONFIG;

/* --- resources --- */

typedef enum CLUSTER_RESOURCE_STATE {
  ClusterResourceStateUnknown = -1,
  ClusterResourceInherited,
  ClusterResourceInitializing,
  ClusterResourceOnline,
  ClusterResourceOffline,
  ClusterResourceFailed,
  ClusterResourcePending = 128,
  ClusterResourceOnlinePending,
  ClusterResourceOfflinePending
} CLUSTER_RESOURCE_STATE;

typedef enum CLUSTER_RESOURCE_ENUM {
  CLUSTER_RESOURCE_ENUM_DEPENDS = 1,
  CLUSTER_RESOURCE_ENUM_PROVIDES,
  CLUSTER_RESOURCE_ENUM_NODES = 4,
  CLUSTER_RESOURCE_ENUM_ALL = 7
} CLUSTER_RESOURCE_ENUM;

typedef enum CLUSTER_RESOURCE_TYPE_ENUM {
  CLUSTER_RESOURCE_TYPE_ENUM_NODES = 1,
  CLUSTER_RESOURCE_TYPE_ENUM_RESOURCES,
  CLUSTER_RESOURCE_TYPE_ENUM_ALL
} CLUSTER_RESOURCE_TYPE_ENUM;

typedef enum CLUSTER_RESOURCE_CREATE_FLAGS {
  CLUSTER_RESOURCE_DEFAULT_MONITOR = 0,
  CLUSTER_RESOURCE_SEPARATE_MONITOR,
  CLUSTER_RESOURCE_VALID_FLAGS = 1
} CLUSTER_RESOURCE_CREATE_FLAGS;

typedef enum CLUSTER_RESOURCE_RESTART_ACTION {
  ClusterResourceDontRestart,
  ClusterResourceRestartNoNotify,
  ClusterResourceRestartNotify,
  ClusterResourceRestartActionCount
} CLUSTER_RESOURCE_RESTART_ACTION;

typedef CLUSTER_RESOURCE_RESTART_ACTION CRRA;

typedef enum CLUSTER_RESOURCE_EMBEDDED_FAILURE_ACTION {
  ClusterResourceEmbeddedFailureActionNone,
  ClusterResourceEmbeddedFailureActionLogOnly,
  ClusterResourceEmbeddedFailureActionRecover
} CLUSTER_RESOURCE_EMBEDDED_FAILURE_ACTION;

#define CLUSTER_RESOURCE_ENUM_ITEM_VERSION_1 1
#define CLUSTER_RESOURCE_ENUM_ITEM_VERSION   1

typedef struct _CLUSTER_RESOURCE_ENUM_ITEM {
  DWORD dwVersion;
  DWORD cbId;
  LPWSTR lpszId;
  DWORD cbName;
  LPWSTR lpszName;
  DWORD cbOwnerGroupName;
  LPWSTR lpszOwnerGroupName;
  DWORD cbOwnerGroupId;
  LPWSTR lpszOwnerGroupId;
  DWORD cbProperties;
  PVOID pProperties;
  DWORD cbRoProperties;
  PVOID pRoProperties;
} CLUSTER_RESOURCE_ENUM_ITEM, *PCLUSTER_RESOURCE_ENUM_ITEM;

/* The property StatusInformation. */
#define CLUSRES_STATUS_LOCKED_MODE                                  1
#define CLUSRES_STATUS_EMBEDDED_FAILURE                             2
#define CLUSRES_STATUS_FAILED_DUE_TO_INSUFFICIENT_CPU               4
#define CLUSRES_STATUS_FAILED_DUE_TO_INSUFFICIENT_MEMORY            8
#define CLUSRES_STATUS_FAILED_DUE_TO_INSUFFICIENT_GENERIC_RESOURCES 0x10
#define CLUSRES_STATUS_NETWORK_FAILURE                              0x20
#define CLUSRES_STATUS_UNMONITORED                                  0x40
#define CLUSRES_STATUS_OS_HEARTBEAT                                 0x80
#define CLUSRES_STATUS_APPLICATION_READY                            0x100
#define CLUSRES_STATUS_OFFLINE_NOT_LOCAL_DISK_OWNER                 0x200

/* dwOnlineFlags, dwOfflineFlags, and the reason a resource DLL is given. */
#define CLUSAPI_RESOURCE_ONLINE_IGNORE_RESOURCE_STATUS          1
#define CLUSAPI_RESOURCE_ONLINE_DO_NOT_UPDATE_PERSISTENT_STATE  2
#define CLUSAPI_RESOURCE_ONLINE_NECESSARY_FOR_QUORUM            4
#define CLUSAPI_RESOURCE_ONLINE_BEST_POSSIBLE_NODE              8
#define CLUSAPI_RESOURCE_ONLINE_IGNORE_AFFINITY_RULE            0x20
#define CLUSAPI_RESOURCE_OFFLINE_IGNORE_RESOURCE_STATUS         1
#define CLUSAPI_RESOURCE_OFFLINE_FORCE_WITH_TERMINATION         2
#define CLUSAPI_RESOURCE_OFFLINE_DO_NOT_UPDATE_PERSISTENT_STATE 4
#define CLUSAPI_RESOURCE_OFFLINE_REASON_NONE                    0
#define CLUSAPI_RESOURCE_OFFLINE_REASON_UNKNOWN                 1
#define CLUSAPI_RESOURCE_OFFLINE_REASON_MOVING                  2
#define CLUSAPI_RESOURCE_OFFLINE_REASON_USER_REQUESTED          4
#define CLUSAPI_RESOURCE_OFFLINE_REASON_BEING_DELETED           8
#define CLUSAPI_RESOURCE_OFFLINE_REASON_BEING_RESTARTED         0x10
#define CLUSAPI_RESOURCE_OFFLINE_REASON_PREEMPTED               0x20
#define CLUSAPI_RESOURCE_OFFLINE_REASON_SHUTTING_DOWN           0x40

/* Flags of ChangeClusterResourceGroupEx. */
#define CLUSAPI_CHANGE_RESOURCE_GROUP_FORCE_MOVE_TO_CSV 1
#define CLUSAPI_VALID_CHANGE_RESOURCE_GROUP_FLAGS       1

/* --- networks --- */

typedef enum CLUSTER_NETWORK_STATE {
  ClusterNetworkStateUnknown = -1,
  ClusterNetworkUnavailable,
  ClusterNetworkDown,
  ClusterNetworkPartitioned,
  ClusterNetworkUp
} CLUSTER_NETWORK_STATE;

typedef enum CLUSTER_NETWORK_ROLE {
  ClusterNetworkRoleNone,
  ClusterNetworkRoleInternalUse,
  ClusterNetworkRoleClientAccess,
  ClusterNetworkRoleInternalAndClient
} CLUSTER_NETWORK_ROLE;

typedef enum CLUSTER_NETWORK_ENUM {
  CLUSTER_NETWORK_ENUM_NETINTERFACES = 1,
  CLUSTER_NETWORK_ENUM_ALL = 1
} CLUSTER_NETWORK_ENUM;

typedef enum CLUSTER_NETINTERFACE_STATE {
  ClusterNetInterfaceStateUnknown = -1,
  ClusterNetInterfaceUnavailable,
  ClusterNetInterfaceFailed,
  ClusterNetInterfaceUnreachable,
  ClusterNetInterfaceUp
} CLUSTER_NETINTERFACE_STATE;

/* --- batches of the cluster database --- */

typedef enum _CLUSTER_REG_COMMAND {
  CLUSREG_COMMAND_NONE,
  CLUSREG_SET_VALUE,
  CLUSREG_CREATE_KEY,
  CLUSREG_DELETE_KEY,
  CLUSREG_DELETE_VALUE,
  CLUSREG_SET_KEY_SECURITY,
  CLUSREG_VALUE_DELETED,
  CLUSREG_READ_KEY,
  CLUSREG_READ_VALUE,
  CLUSREG_READ_ERROR,
  CLUSREG_CONTROL_COMMAND,
  CLUSREG_CONDITION_EXISTS,
  CLUSREG_CONDITION_NOT_EXISTS,
  CLUSREG_CONDITION_IS_EQUAL,
  CLUSREG_CONDITION_IS_NOT_EQUAL,
  CLUSREG_CONDITION_IS_GREATER_THAN,
  CLUSREG_CONDITION_IS_LESS_THAN,
  CLUSREG_CONDITION_KEY_EXISTS,
  CLUSREG_CONDITION_KEY_NOT_EXISTS,
  CLUSREG_LAST_COMMAND
} CLUSTER_REG_COMMAND;

#define CLUSREG_DATABASE_SYNC_WRITE_TO_ALL_NODES 1
#define CLUSREG_DATABASE_ISOLATE_READ            2

typedef struct _CLUSTER_BATCH_COMMAND {
  CLUSTER_REG_COMMAND Command;
  DWORD dwOptions;
  LPCWSTR wzName;
  const BYTE *lpData;
  DWORD cbData;
} CLUSTER_BATCH_COMMAND;

typedef struct _CLUSTER_READ_BATCH_COMMAND {
  CLUSTER_REG_COMMAND Command;
  DWORD dwOptions;
  LPCWSTR wzSubkeyName;
  LPCWSTR wzValueName;
  const BYTE *lpData;
  DWORD cbData;
} CLUSTER_READ_BATCH_COMMAND;

#ifdef __GNUC__
#pragma GCC diagnostic pop
#endif

#endif
