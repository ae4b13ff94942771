<?xml version="1.0" encoding="utf-8"?>
<!-- tools/powershell_tables writes this file from Wsfcsim/help.txt. -->
<helpItems schema="maml" xmlns="http://msh" xmlns:c="http://schemas.microsoft.com/maml/dev/command/2004/10"
  xmlns:dev="http://schemas.microsoft.com/maml/dev/2004/10">
  <c:command xmlns="http://schemas.microsoft.com/maml/2004/10">
    <c:details><c:name>Get-WindowsFeature</c:name><description><para>Returns the roles and features of a host.</para></description></c:details>
    <description>
      <para>Returns the roles and features of a host. Hyper-V, Failover Clustering and their tools are installed.</para>
    </description>
    <c:syntax>
      <c:syntaxItem><name>Get-WindowsFeature</name><c:parameter required="false" position="0"><name>Name</name><c:parameterValue required="true">object[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>Credential</name><c:parameterValue required="true">pscredential</c:parameterValue></c:parameter></c:syntaxItem>
    </c:syntax>
    <c:parameters>
      <c:parameter required="false" position="0"><name>Name</name><c:parameterValue required="true">object[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>Credential</name><c:parameterValue required="true">pscredential</c:parameterValue></c:parameter>
    </c:parameters>
    <c:examples>
      <c:example><title>Example 1</title><dev:code>Get-WindowsFeature Hyper-V -ComputerName NODE2</dev:code>
        <dev:remarks><para></para></dev:remarks></c:example>
    </c:examples>
  </c:command>
  <c:command xmlns="http://schemas.microsoft.com/maml/2004/10">
    <c:details><c:name>Install-WindowsFeature</c:name><description><para>Succeeds for the features that every host has.</para></description></c:details>
    <description>
      <para>Succeeds for the features that every host has. Installing others is not modelled.</para>
    </description>
    <c:syntax>
      <c:syntaxItem><name>Install-WindowsFeature</name><c:parameter required="false" position="0"><name>Name</name><c:parameterValue required="true">object[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>Credential</name><c:parameterValue required="true">pscredential</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>IncludeManagementTools</name></c:parameter><c:parameter required="false" position="named"><name>IncludeAllSubFeature</name></c:parameter><c:parameter required="false" position="named"><name>Restart</name></c:parameter><c:parameter required="false" position="named"><name>WhatIf</name></c:parameter><c:parameter required="false" position="named"><name>Confirm</name></c:parameter></c:syntaxItem>
    </c:syntax>
    <c:parameters>
      <c:parameter required="false" position="0"><name>Name</name><c:parameterValue required="true">object[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>Credential</name><c:parameterValue required="true">pscredential</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>IncludeManagementTools</name></c:parameter>
      <c:parameter required="false" position="named"><name>IncludeAllSubFeature</name></c:parameter>
      <c:parameter required="false" position="named"><name>Restart</name></c:parameter>
      <c:parameter required="false" position="named"><name>WhatIf</name></c:parameter>
      <c:parameter required="false" position="named"><name>Confirm</name></c:parameter>
    </c:parameters>
    <c:examples>
      <c:example><title>Example 1</title><dev:code>Install-WindowsFeature Failover-Clustering -IncludeManagementTools</dev:code>
        <dev:remarks><para></para></dev:remarks></c:example>
    </c:examples>
  </c:command>
</helpItems>
