#ifndef SIM_CLUSAPI_SDK_CLUSTER_SETUP_H
#define SIM_CLUSAPI_SDK_CLUSTER_SETUP_H
/* Making, joining, upgrading and repairing a cluster, and the versions of clusters and of ClusAPI.
 */
#include "sim/clusapi/sdk/win32_types.h"

/* --- versions --- */

/* The functional level of a cluster: Windows Server 2008 is 5, 2012 7, 2012 R2 8, 2016 9, 2019 10,
 * 2022 11, 2025 12. */
#define NT4_MAJOR_VERSION                 1
#define NT4SP4_MAJOR_VERSION              2
#define NT5_MAJOR_VERSION                 3
#define NT51_MAJOR_VERSION                4
#define NT6_MAJOR_VERSION                 5
#define NT7_MAJOR_VERSION                 6
#define NT8_MAJOR_VERSION                 7
#define NT9_MAJOR_VERSION                 8
#define NT10_MAJOR_VERSION                9
#define NT11_MAJOR_VERSION                0xA
#define NT12_MAJOR_VERSION                0xB
#define NT13_MAJOR_VERSION                0xC
#define WS2016_TP4_UPGRADE_VERSION        6
#define WS2016_TP5_UPGRADE_VERSION        7
#define WS2016_RTM_UPGRADE_VERSION        8
#define RS3_UPGRADE_VERSION               1
#define RS4_UPGRADE_VERSION               2
#define RS5_UPGRADE_VERSION               3
#define NINETEEN_H1_UPGRADE_VERSION       1
#define NINETEEN_H2_UPGRADE_VERSION       2
#define MN_UPGRADE_VERSION                3
#define FE_UPGRADE_VERSION                4
#define FE_22H2_UPGRADE_VERSION           5
#define CA_UPGRADE_VERSION                1
#define NI_UPGRADE_VERSION                2
#define CU_UPGRADE_VERSION                3
#define ZN_UPGRADE_VERSION                4
#define GA_UPGRADE_VERSION                5
#define GE_UPGRADE_VERSION                6
#define CLUSREG_NAME_UPGRADE_VERSION      CLUSAPI_TEXT("ClusterUpgradeVersion")
#define HCI_UPGRADE_BIT                   0x8000
#define CLUSTER_MAKE_VERSION(_maj, _min)  (((_maj) << 16) | (_min))
#define CLUSTER_GET_MAJOR_VERSION(_ver)   ((_ver) >> 16)
#define CLUSTER_GET_MINOR_VERSION(_ver)   ((_ver)&0xFFFF)
#define CLUSTER_GET_UPGRADE_VERSION(_ver) CLUSTER_GET_MINOR_VERSION(_ver)

/* The version of ClusAPI a program is written for.  These headers declare everything, whichever it
 * is. */
#define CLUSAPI_VERSION_SERVER2008   0x600
#define CLUSAPI_VERSION_SERVER2008R2 0x700
#define CLUSAPI_VERSION_WINDOWS8     0x701
#define CLUSAPI_VERSION_WINDOWSBLUE  0x702
#define CLUSAPI_VERSION_WINTHRESHOLD 0x703
#define CLUSAPI_VERSION_RS3          0xA00
#define CLUSAPI_VERSION_NI           0xA0C
#define CLUSAPI_VERSION_CU           0xC03
#define CLUSAPI_VERSION_ZN           0xC04
#define CLUSAPI_VERSION_GA           0xC05
#ifndef CLUSAPI_VERSION
#define CLUSAPI_VERSION CLUSAPI_VERSION_GA
#endif

/* --- progress --- */

typedef enum _CLUSTER_SETUP_PHASE {
  ClusterSetupPhaseInitialize = 1,
  ClusterSetupPhaseValidateNodeState = 100,
  ClusterSetupPhaseValidateNetft = 102,
  ClusterSetupPhaseValidateClusDisk,
  ClusterSetupPhaseConfigureClusSvc,
  ClusterSetupPhaseStartingClusSvc,
  ClusterSetupPhaseQueryClusterNameAccount,
  ClusterSetupPhaseValidateClusterNameAccount,
  ClusterSetupPhaseCreateClusterAccount,
  ClusterSetupPhaseConfigureClusterAccount,
  ClusterSetupPhaseFormingCluster = 200,
  ClusterSetupPhaseAddClusterProperties,
  ClusterSetupPhaseCreateResourceTypes,
  ClusterSetupPhaseCreateGroups,
  ClusterSetupPhaseCreateIPAddressResources,
  ClusterSetupPhaseCreateNetworkName,
  ClusterSetupPhaseClusterGroupOnline,
  ClusterSetupPhaseGettingCurrentMembership = 300,
  ClusterSetupPhaseAddNodeToCluster,
  ClusterSetupPhaseNodeUp,
  ClusterSetupPhaseApplyNetworkATCIntents,
  ClusterSetupPhaseMoveGroup = 400,
  ClusterSetupPhaseDeleteGroup,
  ClusterSetupPhaseCleanupCOs,
  ClusterSetupPhaseOfflineGroup,
  ClusterSetupPhaseEvictNode,
  ClusterSetupPhaseCleanupNode,
  ClusterSetupPhaseCoreGroupCleanup,
  ClusterSetupPhaseRepairCNOAccount = 500,
  ClusterSetupPhaseRepairDNSPermissions,
  ClusterSetupPhaseFailureCleanup = 999
} CLUSTER_SETUP_PHASE;

typedef enum _CLUSTER_SETUP_PHASE_TYPE {
  ClusterSetupPhaseStart = 1,
  ClusterSetupPhaseContinue,
  ClusterSetupPhaseEnd,
  ClusterSetupPhaseReport
} CLUSTER_SETUP_PHASE_TYPE;

typedef enum _CLUSTER_SETUP_PHASE_SEVERITY {
  ClusterSetupPhaseInformational = 1,
  ClusterSetupPhaseWarning,
  ClusterSetupPhaseFatal
} CLUSTER_SETUP_PHASE_SEVERITY;

typedef BOOL(WINAPI *PCLUSTER_SETUP_PROGRESS_CALLBACK)(PVOID pvCallbackArg,
                                                       CLUSTER_SETUP_PHASE eSetupPhase,
                                                       CLUSTER_SETUP_PHASE_TYPE ePhaseType,
                                                       CLUSTER_SETUP_PHASE_SEVERITY ePhaseSeverity,
                                                       DWORD dwPercentComplete,
                                                       PCWSTR lpszObjectName, DWORD dwStatus);

typedef enum _CLUSTER_UPGRADE_PHASE {
  ClusterUpgradePhaseInitialize = 1,
  ClusterUpgradePhaseValidatingUpgrade,
  ClusterUpgradePhaseUpgradingComponents,
  ClusterUpgradePhaseInstallingNewComponents,
  ClusterUpgradePhaseUpgradeComplete
} CLUSTER_UPGRADE_PHASE;

typedef BOOL(WINAPI *PCLUSTER_UPGRADE_PROGRESS_CALLBACK)(PVOID pvCallbackArg,
                                                         CLUSTER_UPGRADE_PHASE eUpgradePhase);

/* --- a new cluster --- */

typedef enum CLUSTER_MGMT_POINT_TYPE {
  CLUSTER_MGMT_POINT_TYPE_NONE,
  CLUSTER_MGMT_POINT_TYPE_CNO,
  CLUSTER_MGMT_POINT_TYPE_DNS_ONLY,
  CLUSTER_MGMT_POINT_TYPE_CNO_ONLY
} CLUSTER_MGMT_POINT_TYPE;

typedef enum CLUSTER_MGMT_POINT_RESTYPE {
  CLUSTER_MGMT_POINT_RESTYPE_AUTO,
  CLUSTER_MGMT_POINT_RESTYPE_SNN,
  CLUSTER_MGMT_POINT_RESTYPE_DNN
} CLUSTER_MGMT_POINT_RESTYPE,
    *PCLUSTER_MGMT_POINT_RESTYPE;

typedef enum CLUSTER_CLOUD_TYPE {
  CLUSTER_CLOUD_TYPE_NONE = 0,
  CLUSTER_CLOUD_TYPE_AZURE,
  CLUSTER_CLOUD_TYPE_MIXED = 128,
  CLUSTER_CLOUD_TYPE_UNKNOWN = -1
} CLUSTER_CLOUD_TYPE,
    *PCLUSTER_CLOUD_TYPE;

typedef struct _CLUSTER_IP_ENTRY {
  PCWSTR lpszIpAddress;
  DWORD dwPrefixLength;
} CLUSTER_IP_ENTRY, *PCLUSTER_IP_ENTRY;

#define CREATE_CLUSTER_VERSION            0x600
#define CREATE_CLUSTER_MAJOR_VERSION_MASK 0xFFFFFF00u

/* The simulated cluster reads the name, the nodes, the addresses and managementPointType. */
typedef struct _CREATE_CLUSTER_CONFIG {
  DWORD dwVersion;
  PCWSTR lpszClusterName;
  DWORD cNodes;
  PCWSTR *ppszNodeNames;
  DWORD cIpEntries;
  PCLUSTER_IP_ENTRY pIpEntries;
  BOOLEAN fEmptyCluster;
  CLUSTER_MGMT_POINT_TYPE managementPointType;
  CLUSTER_MGMT_POINT_RESTYPE managementPointResType;
  PCWSTR pszUserName;
  PCWSTR pszPassword;
  PCWSTR pszDomain;
} CREATE_CLUSTER_CONFIG, *PCREATE_CLUSTER_CONFIG;

/* --- accounts --- */

typedef struct _CREATE_CLUSTER_NAME_ACCOUNT {
  DWORD dwVersion;
  PCWSTR lpszClusterName;
  DWORD dwFlags;
  PCWSTR pszUserName;
  PCWSTR pszPassword;
  PCWSTR pszDomain;
  CLUSTER_MGMT_POINT_TYPE managementPointType;
  CLUSTER_MGMT_POINT_RESTYPE managementPointResType;
  BOOLEAN bUpgradeVCOs;
} CREATE_CLUSTER_NAME_ACCOUNT, *PCREATE_CLUSTER_NAME_ACCOUNT;

typedef struct _REPAIR_CLUSTER_NAME_ACCOUNT_CONFIG {
  DWORD dwVersion;
  DWORD dwFlags;
  PCWSTR pszUserName;
  PCWSTR pszPassword;
  PCWSTR pszDomain;
} REPAIR_CLUSTER_NAME_ACCOUNT_CONFIG, *PREPAIR_CLUSTER_NAME_ACCOUNT_CONFIG;

typedef struct CLUSTER_SET_PASSWORD_STATUS {
  DWORD NodeId;
  BOOLEAN SetAttempted;
  DWORD ReturnStatus;
} CLUSTER_SET_PASSWORD_STATUS, *PCLUSTER_SET_PASSWORD_STATUS;

#endif
