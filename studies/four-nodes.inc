# The cluster of the recipes (docs/planning/recipes.md): four nodes with one VM each, on a Cluster Shared Volume.
level 2022
host HV1 memory=64GiB
host HV2 memory=64GiB
host HV3 memory=64GiB
host HV4 memory=64GiB
network LAN bandwidth=10Gbit
disk 1 size=1TiB
vm SQL on HV1 memory=24GiB
vm MAIL on HV2 memory=24GiB
vm WEB on HV3 memory=24GiB
vm APP on HV4 memory=24GiB
New-Cluster -Name LAB -Node HV1,HV2,HV3,HV4 -NoStorage
Get-ClusterAvailableDisk | Add-ClusterDisk
Add-ClusterSharedVolume "Cluster Disk 1"
Add-ClusterVirtualMachineRole SQL
Add-ClusterVirtualMachineRole MAIL
Add-ClusterVirtualMachineRole WEB
Add-ClusterVirtualMachineRole APP
volume "Cluster Disk 1" holds SQL
volume "Cluster Disk 1" holds MAIL
volume "Cluster Disk 1" holds WEB
volume "Cluster Disk 1" holds APP
