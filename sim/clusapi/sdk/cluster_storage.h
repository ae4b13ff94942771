#ifndef SIM_CLUSAPI_SDK_CLUSTER_STORAGE_H
#define SIM_CLUSAPI_SDK_CLUSTER_STORAGE_H
/* Disks, partitions, Cluster Shared Volumes and Storage Replica: the buffers of their control
 * codes. */
#include "sim/clusapi/sdk/win32_types.h"

#ifdef __GNUC__
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wpedantic" /* flexible arrays, anonymous structures */
#endif

/* --- disks --- */

typedef enum CLUSPROP_PIFLAGS {
  CLUSPROP_PIFLAG_STICKY = 0x1,
  CLUSPROP_PIFLAG_REMOVABLE = 0x2,
  CLUSPROP_PIFLAG_USABLE = 0x4,
  CLUSPROP_PIFLAG_DEFAULT_QUORUM = 0x8,
  CLUSPROP_PIFLAG_USABLE_FOR_CSV = 0x10,
  CLUSPROP_PIFLAG_ENCRYPTION_ENABLED = 0x20,
  CLUSPROP_PIFLAG_RAW = 0x40,
  CLUSPROP_PIFLAG_UNKNOWN = 0x80000000
} CLUSPROP_PIFLAGS;

typedef struct CLUS_PARTITION_INFO {
  DWORD dwFlags;
  WCHAR szDeviceName[MAX_PATH];
  WCHAR szVolumeLabel[MAX_PATH];
  DWORD dwSerialNumber;
  DWORD rgdwMaximumComponentLength;
  DWORD dwFileSystemFlags;
  WCHAR szFileSystem[32];
} CLUS_PARTITION_INFO, *PCLUS_PARTITION_INFO;

typedef struct CLUS_PARTITION_INFO_EX {
  DWORD dwFlags;
  WCHAR szDeviceName[MAX_PATH];
  WCHAR szVolumeLabel[MAX_PATH];
  DWORD dwSerialNumber;
  DWORD rgdwMaximumComponentLength;
  DWORD dwFileSystemFlags;
  WCHAR szFileSystem[32];
  ULARGE_INTEGER TotalSizeInBytes;
  ULARGE_INTEGER FreeSizeInBytes;
  DWORD DeviceNumber;
  DWORD PartitionNumber;
  GUID VolumeGuid;
} CLUS_PARTITION_INFO_EX, *PCLUS_PARTITION_INFO_EX;

typedef struct CLUS_PARTITION_INFO_EX2 {
  GUID GptPartitionId;
  WCHAR szPartitionName[MAX_PATH];
  DWORD EncryptionFlags;
} CLUS_PARTITION_INFO_EX2, *PCLUS_PARTITION_INFO_EX2;

typedef struct _CLUS_DISK_NUMBER_INFO {
  DWORD DiskNumber;
  DWORD BytesPerSector;
} CLUS_DISK_NUMBER_INFO, *PCLUS_DISK_NUMBER_INFO;

typedef struct CLUS_SCSI_ADDRESS {
  union {
    struct {
      UCHAR PortNumber;
      UCHAR PathId;
      UCHAR TargetId;
      UCHAR Lun;
    };
    DWORD dw;
  };
} CLUS_SCSI_ADDRESS, *PCLUS_SCSI_ADDRESS;

typedef struct CLUS_FTSET_INFO {
  DWORD dwRootSignature;
  DWORD dwFtType;
} CLUS_FTSET_INFO, *PCLUS_FTSET_INFO;

typedef struct _CLUS_CHKDSK_INFO {
  DWORD PartitionNumber;
  DWORD ChkdskState;
  DWORD FileIdCount;
  ULONGLONG FileIdList[1];
} CLUS_CHKDSK_INFO, *PCLUS_CHKDSK_INFO;

typedef struct _CLUS_STORAGE_SET_DRIVELETTER {
  DWORD PartitionNumber;
  DWORD DriveLetterMask;
} CLUS_STORAGE_SET_DRIVELETTER, *PCLUS_STORAGE_SET_DRIVELETTER;

typedef struct _CLUS_STORAGE_GET_AVAILABLE_DRIVELETTERS {
  DWORD AvailDrivelettersMask;
} CLUS_STORAGE_GET_AVAILABLE_DRIVELETTERS, *PCLUS_STORAGE_GET_AVAILABLE_DRIVELETTERS;

typedef struct _CLUS_STORAGE_REMAP_DRIVELETTER {
  DWORD CurrentDriveLetterMask;
  DWORD TargetDriveLetterMask;
} CLUS_STORAGE_REMAP_DRIVELETTER, *PCLUS_STORAGE_REMAP_DRIVELETTER;

#define CLUSCTL_RESOURCE_TYPE_STORAGE_GET_AVAILABLE_DISKS_EX2_FLAG_ADD_VOLUME_INFO          1
#define CLUSCTL_RESOURCE_TYPE_STORAGE_GET_AVAILABLE_DISKS_EX2_FLAG_FILTER_BY_POOL           2
#define CLUSCTL_RESOURCE_TYPE_STORAGE_GET_AVAILABLE_DISKS_EX2_FLAG_INCLUDE_NON_SHARED_DISKS 4

typedef struct _CLUSCTL_RESOURCE_TYPE_STORAGE_GET_AVAILABLE_DISKS_EX2_INPUT {
  DWORD dwFlags;
  GUID guidPoolFilter;
} CLUSCTL_RESOURCE_TYPE_STORAGE_GET_AVAILABLE_DISKS_EX2_INPUT,
    *PCLUSCTL_RESOURCE_TYPE_STORAGE_GET_AVAILABLE_DISKS_EX2_INPUT;

#define BitLockerEnabled    1
#define BitLockerDecrypted  4
#define BitlockerEncrypted  8
#define BitLockerDecrypting 0x10
#define BitlockerEncrypting 0x20
#define BitLockerPaused     0x40
#define BitLockerStopped    0x80
#define BitLockerFlagsAll   0xFD

/* --- Cluster Shared Volumes --- */

typedef enum _CLUSTER_CSV_VOLUME_FAULT_STATE {
  VolumeStateNoFaults = 0x0,
  VolumeStateNoDirectIO = 0x1,
  VolumeStateNoAccess = 0x2,
  VolumeStateInMaintenance = 0x4,
  VolumeStateDismounted = 0x8
} CLUSTER_CSV_VOLUME_FAULT_STATE,
    *PCLUSTER_CSV_VOLUME_FAULT_STATE;

typedef enum _CLUSTER_SHARED_VOLUME_BACKUP_STATE {
  VolumeBackupNone,
  VolumeBackupInProgress
} CLUSTER_SHARED_VOLUME_BACKUP_STATE,
    *PCLUSTER_SHARED_VOLUME_BACKUP_STATE;

typedef enum _CLUSTER_SHARED_VOLUME_STATE {
  SharedVolumeStateUnavailable,
  SharedVolumeStatePaused,
  SharedVolumeStateActive,
  SharedVolumeStateActiveRedirected,
  SharedVolumeStateActiveVolumeRedirected
} CLUSTER_SHARED_VOLUME_STATE,
    *PCLUSTER_SHARED_VOLUME_STATE;

typedef enum CLUSTER_SHARED_VOLUME_SNAPSHOT_STATE {
  ClusterSharedVolumeSnapshotStateUnknown,
  ClusterSharedVolumePrepareForHWSnapshot,
  ClusterSharedVolumeHWSnapshotCompleted,
  ClusterSharedVolumePrepareForFreeze
} CLUSTER_SHARED_VOLUME_SNAPSHOT_STATE;

typedef struct _CLUS_CSV_VOLUME_INFO {
  ULARGE_INTEGER VolumeOffset;
  DWORD PartitionNumber;
  CLUSTER_CSV_VOLUME_FAULT_STATE FaultState;
  CLUSTER_SHARED_VOLUME_BACKUP_STATE BackupState;
  WCHAR szVolumeFriendlyName[MAX_PATH];
  WCHAR szVolumeName[50];
} CLUS_CSV_VOLUME_INFO, *PCLUS_CSV_VOLUME_INFO;

typedef struct _CLUS_CSV_VOLUME_NAME {
  LARGE_INTEGER VolumeOffset;
  WCHAR szVolumeName[MAX_PATH];
  WCHAR szRootPath[263];
} CLUS_CSV_VOLUME_NAME, *PCLUS_CSV_VOLUME_NAME;

typedef struct _CLUS_SHARED_VOLUME_BACKUP_MODE {
  CLUSTER_SHARED_VOLUME_BACKUP_STATE BackupState;
  DWORD DelayTimerInSecs;
  WCHAR VolumeName[MAX_PATH];
} CLUS_SHARED_VOLUME_BACKUP_MODE, *PCLUS_SHARED_VOLUME_BACKUP_MODE;

typedef struct _CLUSTER_SHARED_VOLUME_STATE_INFO {
  WCHAR szVolumeName[MAX_PATH];
  WCHAR szNodeName[MAX_PATH];
  CLUSTER_SHARED_VOLUME_STATE VolumeState;
} CLUSTER_SHARED_VOLUME_STATE_INFO, *PCLUSTER_SHARED_VOLUME_STATE_INFO;

typedef struct _CLUSTER_SHARED_VOLUME_STATE_INFO_EX {
  WCHAR szVolumeName[MAX_PATH];
  WCHAR szNodeName[MAX_PATH];
  CLUSTER_SHARED_VOLUME_STATE VolumeState;
  WCHAR szVolumeFriendlyName[MAX_PATH];
  ULONGLONG RedirectedIOReason;
  ULONGLONG VolumeRedirectedIOReason;
} CLUSTER_SHARED_VOLUME_STATE_INFO_EX, *PCLUSTER_SHARED_VOLUME_STATE_INFO_EX;

#define RedirectedIOReasonUserRequest                    1
#define RedirectedIOReasonUnsafeFileSystemFilter         2
#define RedirectedIOReasonUnsafeVolumeFilter             4
#define RedirectedIOReasonFileSystemTiering              8
#define RedirectedIOReasonBitLockerInitializing          0x10
#define RedirectedIOReasonReFs                           0x20
#define RedirectedIOReasonMax                            0x8000000000000000ull
#define VolumeRedirectedIOReasonNoDiskConnectivity       1
#define VolumeRedirectedIOReasonStorageSpaceNotAttached  2
#define VolumeRedirectedIOReasonVolumeReplicationEnabled 4
#define VolumeRedirectedIOReasonMax                      0x8000000000000000ull

typedef enum _CLUSTER_SHARED_VOLUME_RENAME_INPUT_TYPE {
  ClusterSharedVolumeRenameInputTypeNone,
  ClusterSharedVolumeRenameInputTypeVolumeOffset,
  ClusterSharedVolumeRenameInputTypeVolumeId,
  ClusterSharedVolumeRenameInputTypeVolumeName,
  ClusterSharedVolumeRenameInputTypeVolumeGuid
} CLUSTER_SHARED_VOLUME_RENAME_INPUT_TYPE,
    *PCLUSTER_SHARED_VOLUME_RENAME_INPUT_TYPE;

typedef struct _CLUSTER_SHARED_VOLUME_RENAME_INPUT_VOLUME {
  CLUSTER_SHARED_VOLUME_RENAME_INPUT_TYPE InputType;
  union {
    ULONGLONG VolumeOffset;
    WCHAR VolumeId[MAX_PATH];
    WCHAR VolumeName[MAX_PATH];
    WCHAR VolumeGuid[50];
  };
} CLUSTER_SHARED_VOLUME_RENAME_INPUT_VOLUME, *PCLUSTER_SHARED_VOLUME_RENAME_INPUT_VOLUME;

typedef struct _CLUSTER_SHARED_VOLUME_RENAME_INPUT_NAME {
  WCHAR NewVolumeName[MAX_PATH];
} CLUSTER_SHARED_VOLUME_RENAME_INPUT_NAME, *PCLUSTER_SHARED_VOLUME_RENAME_INPUT_NAME;

typedef struct _CLUSTER_SHARED_VOLUME_RENAME_INPUT_GUID_NAME {
  WCHAR NewVolumeName[MAX_PATH];
  WCHAR NewVolumeGuid[50];
} CLUSTER_SHARED_VOLUME_RENAME_INPUT_GUID_NAME, *PCLUSTER_SHARED_VOLUME_RENAME_INPUT_GUID_NAME;

typedef struct _CLUSTER_SHARED_VOLUME_RENAME_INPUT {
  CLUSTER_SHARED_VOLUME_RENAME_INPUT_TYPE InputType;
  union {
    ULONGLONG VolumeOffset;
    WCHAR VolumeId[MAX_PATH];
    WCHAR VolumeName[MAX_PATH];
    WCHAR VolumeGuid[50];
  };
  WCHAR NewVolumeName[MAX_PATH];
} CLUSTER_SHARED_VOLUME_RENAME_INPUT, *PCLUSTER_SHARED_VOLUME_RENAME_INPUT;

typedef struct _CLUSTER_SHARED_VOLUME_RENAME_GUID_INPUT {
  CLUSTER_SHARED_VOLUME_RENAME_INPUT_TYPE InputType;
  union {
    ULONGLONG VolumeOffset;
    WCHAR VolumeId[MAX_PATH];
    WCHAR VolumeName[MAX_PATH];
    WCHAR VolumeGuid[50];
  };
  WCHAR NewVolumeName[MAX_PATH];
  WCHAR NewVolumeGuid[50];
} CLUSTER_SHARED_VOLUME_RENAME_GUID_INPUT, *PCLUSTER_SHARED_VOLUME_RENAME_GUID_INPUT;

/* --- Storage Replica --- */

typedef enum _SR_REPLICATED_DISK_TYPE {
  SrReplicatedDiskTypeNone,
  SrReplicatedDiskTypeSource,
  SrReplicatedDiskTypeLogSource,
  SrReplicatedDiskTypeDestination,
  SrReplicatedDiskTypeLogDestination,
  SrReplicatedDiskTypeNotInParthership,
  SrReplicatedDiskTypeLogNotInParthership,
  SrReplicatedDiskTypeOther
} SR_REPLICATED_DISK_TYPE,
    *PSR_REPLICATED_DISK_TYPE;

typedef enum _SR_DISK_REPLICATION_ELIGIBLE {
  SrDiskReplicationEligibleNone = 0,
  SrDiskReplicationEligibleYes,
  SrDiskReplicationEligibleOffline,
  SrDiskReplicationEligibleNotGpt,
  SrDiskReplicationEligiblePartitionLayoutMismatch,
  SrDiskReplicationEligibleInsufficientFreeSpace,
  SrDiskReplicationEligibleNotInSameSite,
  SrDiskReplicationEligibleInSameSite,
  SrDiskReplicationEligibleFileSystemNotSupported,
  SrDiskReplicationEligibleAlreadyInReplication,
  SrDiskReplicationEligibleSameAsSpecifiedDisk,
  SrDiskReplicationEligibleOther = 9999
} SR_DISK_REPLICATION_ELIGIBLE,
    *PSR_DISK_REPLICATION_ELIGIBLE;

#define SR_REPLICATED_PARTITION_DISALLOW_MULTINODE_IO 1

typedef struct _SR_RESOURCE_TYPE_REPLICATED_PARTITION_INFO {
  ULONGLONG PartitionOffset;
  ULONG Capabilities;
} SR_RESOURCE_TYPE_REPLICATED_PARTITION_INFO, *PSR_RESOURCE_TYPE_REPLICATED_PARTITION_INFO;

typedef struct _SR_RESOURCE_TYPE_REPLICATED_PARTITION_ARRAY {
  DWORD Count;
  SR_RESOURCE_TYPE_REPLICATED_PARTITION_INFO PartitionArray[1];
} SR_RESOURCE_TYPE_REPLICATED_PARTITION_ARRAY, *PSR_RESOURCE_TYPE_REPLICATED_PARTITION_ARRAY;

typedef struct _SR_RESOURCE_TYPE_QUERY_ELIGIBLE_LOGDISKS {
  GUID DataDiskGuid;
  BOOLEAN IncludeOfflineDisks;
} SR_RESOURCE_TYPE_QUERY_ELIGIBLE_LOGDISKS, *PSR_RESOURCE_TYPE_QUERY_ELIGIBLE_LOGDISKS;

typedef struct _SR_RESOURCE_TYPE_ELIGIBLE_TARGET_DATADISKS {
  GUID SourceDataDiskGuid;
  GUID TargetReplicationGroupGuid;
  BOOLEAN SkipConnectivityCheck;
  BOOLEAN IncludeOfflineDisks;
} SR_RESOURCE_TYPE_QUERY_ELIGIBLE_TARGET_DATADISKS,
    *PSR_RESOURCE_TYPE_QUERY_ELIGIBLE_TARGET_DATADISKS;

typedef struct _SR_RESOURCE_TYPE_ELIGIBLE_SOURCE_DATADISKS {
  GUID DataDiskGuid;
  BOOLEAN IncludeAvailableStoargeDisks;
} SR_RESOURCE_TYPE_QUERY_ELIGIBLE_SOURCE_DATADISKS,
    *PSR_RESOURCE_TYPE_QUERY_ELIGIBLE_SOURCE_DATADISKS;

typedef struct _SR_RESOURCE_TYPE_DISK_INFO {
  SR_DISK_REPLICATION_ELIGIBLE Reason;
  GUID DiskGuid;
} SR_RESOURCE_TYPE_DISK_INFO, *PSR_RESOURCE_TYPE_DISK_INFO;

typedef struct _SR_RESOURCE_TYPE_ELIGIBLE_DISKS_RESULT {
  USHORT Count;
  SR_RESOURCE_TYPE_DISK_INFO DiskInfo[1];
} SR_RESOURCE_TYPE_ELIGIBLE_DISKS_RESULT, *PSR_RESOURCE_TYPE_ELIGIBLE_DISKS_RESULT;

typedef struct _SR_RESOURCE_TYPE_REPLICATED_DISK {
  SR_REPLICATED_DISK_TYPE Type;
  GUID ClusterDiskResourceGuid;
  GUID ReplicationGroupId;
  WCHAR ReplicationGroupName[MAX_PATH];
} SR_RESOURCE_TYPE_REPLICATED_DISK, *PSR_RESOURCE_TYPE_REPLICATED_DISK;

typedef struct _SR_RESOURCE_TYPE_REPLICATED_DISKS_RESULT {
  USHORT Count;
  SR_RESOURCE_TYPE_REPLICATED_DISK ReplicatedDisks[1];
} SR_RESOURCE_TYPE_REPLICATED_DISKS_RESULT, *PSR_RESOURCE_TYPE_REPLICATED_DISKS_RESULT;

typedef struct _SR_RESOURCE_TYPE_ADD_REPLICATION_GROUP {
  WCHAR ReplicationGroupName[MAX_PATH];
  WCHAR Description[MAX_PATH];
  WCHAR LogPath[MAX_PATH];
  ULONGLONG MaxLogSizeInBytes;
  USHORT LogType;
  DWORD ReplicationMode;
  DWORD MinimumPartnersInSync;
  BOOLEAN EnableWriteConsistency;
  BOOLEAN EnableEncryption;
  BOOLEAN EnableCompression;
  WCHAR CertificateThumbprint[MAX_PATH];
  ULONG VolumeNameCount;
  WCHAR VolumeNames[1][MAX_PATH];
} SR_RESOURCE_TYPE_ADD_REPLICATION_GROUP, *PSR_RESOURCE_TYPE_ADD_REPLICATION_GROUP;

typedef struct _SR_RESOURCE_TYPE_ADD_REPLICATION_GROUP_RESULT {
  DWORD Result;
  WCHAR ErrorString[MAX_PATH];
} SR_RESOURCE_TYPE_ADD_REPLICATION_GROUP_RESULT, *PSR_RESOURCE_TYPE_ADD_REPLICATION_GROUP_RESULT;

#ifdef __GNUC__
#pragma GCC diagnostic pop
#endif

#endif
