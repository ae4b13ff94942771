#ifndef SIM_SCENARIO_DEFAULT_CLUSTER_H
#define SIM_SCENARIO_DEFAULT_CLUSTER_H
/* The scenario of the cluster that the library and the server use if none is named. */

#define DEFAULT_CLUSTER_SCENARIO                                                                   \
  "host NODE1 memory=64GiB\n"                                                                      \
  "host NODE2 memory=64GiB\n"                                                                      \
  "network LAN bandwidth=10Gbit\n"                                                                 \
  "vm SQL01 on NODE1 memory=4GiB dirty-rate=40MiB/s\n"                                             \
  "New-Cluster -Name LAB -Node NODE1,NODE2\n"                                                      \
  "Add-ClusterVirtualMachineRole -VMName SQL01\n"

#endif
