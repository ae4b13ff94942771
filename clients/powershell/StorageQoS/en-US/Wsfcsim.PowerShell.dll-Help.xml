<?xml version="1.0" encoding="utf-8"?>
<!-- tools/powershell_tables writes this file from Wsfcsim/help.txt. -->
<helpItems schema="maml" xmlns="http://msh" xmlns:c="http://schemas.microsoft.com/maml/dev/command/2004/10"
  xmlns:dev="http://schemas.microsoft.com/maml/dev/2004/10">
  <c:command xmlns="http://schemas.microsoft.com/maml/2004/10">
    <c:details><c:name>Get-StorageQoSFlow</c:name><description><para>Returns the load of the virtual disks that are on Cluster Shared Volumes.</para></description></c:details>
    <description>
      <para>Returns the load of the virtual disks that are on Cluster Shared Volumes. You set that load with iops= and latency= in the scenario command "guest".</para>
    </description>
    <c:syntax>
      <c:syntaxItem><name>Get-StorageQoSFlow</name><c:parameter required="false" position="named"><name>InitiatorName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>InitiatorId</name><c:parameterValue required="true">guid[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>InitiatorNodeName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>StorageNodeName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>FilePath</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>Status</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">object[]</c:parameterValue></c:parameter></c:syntaxItem>
    </c:syntax>
    <c:parameters>
      <c:parameter required="false" position="named"><name>InitiatorName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>InitiatorId</name><c:parameterValue required="true">guid[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>InitiatorNodeName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>StorageNodeName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>FilePath</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>Status</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">object[]</c:parameterValue></c:parameter>
    </c:parameters>
    <c:examples>
      <c:example><title>Example 1</title><dev:code>Enable-ClusterS2D -Confirm:$false
Get-StoragePool S2D* | New-Volume -FriendlyName Data -Size 100GB
New-VHD C:\ClusterStorage\Data\SQL01.vhdx -SizeBytes 10GB
Add-VMHardDiskDrive SQL01 -ControllerType SCSI -Path C:\ClusterStorage\Data\SQL01.vhdx
Invoke-Wsfcsim guest SQL01 iops=300 latency=5ms
Get-StorageQoSFlow -InitiatorName SQL01</dev:code>
        <dev:remarks><para></para></dev:remarks></c:example>
    </c:examples>
  </c:command>
  <c:command xmlns="http://schemas.microsoft.com/maml/2004/10">
    <c:details><c:name>Get-StorageQoSVolume</c:name><description><para>Returns the load of each Cluster Shared Volume.</para></description></c:details>
    <description>
      <para>Returns the load of each Cluster Shared Volume. You set the load of a VM with iops= and latency= in the scenario command "guest".</para>
    </description>
    <c:syntax>
      <c:syntaxItem><name>Get-StorageQoSVolume</name><c:parameter required="false" position="named"><name>Mountpoint</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>Status</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">object[]</c:parameterValue></c:parameter></c:syntaxItem>
    </c:syntax>
    <c:parameters>
      <c:parameter required="false" position="named"><name>Mountpoint</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>Status</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">object[]</c:parameterValue></c:parameter>
    </c:parameters>
    <c:examples>
      <c:example><title>Example 1</title><dev:code>Enable-ClusterS2D -Confirm:$false
Get-StoragePool S2D* | New-Volume -FriendlyName Data -Size 100GB
Get-StorageQoSVolume</dev:code>
        <dev:remarks><para></para></dev:remarks></c:example>
    </c:examples>
  </c:command>
</helpItems>
