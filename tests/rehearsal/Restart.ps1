Suspend-ClusterNode HV2 -Drain -Wait
Restart-Computer HV2 -Force -Wait
Resume-ClusterNode HV2
