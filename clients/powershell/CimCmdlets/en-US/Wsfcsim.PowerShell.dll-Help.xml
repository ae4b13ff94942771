<?xml version="1.0" encoding="utf-8"?>
<!-- tools/powershell_tables writes this file from Wsfcsim/help.txt. -->
<helpItems schema="maml" xmlns="http://msh" xmlns:c="http://schemas.microsoft.com/maml/dev/command/2004/10"
  xmlns:dev="http://schemas.microsoft.com/maml/dev/2004/10">
  <c:command xmlns="http://schemas.microsoft.com/maml/2004/10">
    <c:details><c:name>Get-CimInstance</c:name><description><para>Returns CIM instances of the simulated cluster, its hosts and its VMs.</para></description></c:details>
    <description>
      <para>Returns CIM instances of the simulated cluster, its hosts and its VMs. Properties that are not modelled are $null.</para>
    </description>
    <c:syntax>
      <c:syntaxItem><name>Get-CimInstance</name><c:parameter required="true" position="0"><name>ClassName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>Filter</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>Property</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>KeyOnly</name></c:parameter><c:parameter required="false" position="named"><name>Shallow</name></c:parameter><c:parameter required="false" position="named"><name>Namespace</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>QueryDialect</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>OperationTimeoutSec</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter></c:syntaxItem>
      <c:syntaxItem><name>Get-CimInstance</name><c:parameter required="true" position="named"><name>Query</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>Shallow</name></c:parameter><c:parameter required="false" position="named"><name>Namespace</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>QueryDialect</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>OperationTimeoutSec</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter></c:syntaxItem>
      <c:syntaxItem><name>Get-CimInstance</name><c:parameter required="true" position="0"><name>InputObject</name><c:parameterValue required="true">ciminstance</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>OperationTimeoutSec</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter></c:syntaxItem>
    </c:syntax>
    <c:parameters>
      <c:parameter required="true" position="0"><name>ClassName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>Filter</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>Property</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>KeyOnly</name></c:parameter>
      <c:parameter required="false" position="named"><name>Shallow</name></c:parameter>
      <c:parameter required="false" position="named"><name>Namespace</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>QueryDialect</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>OperationTimeoutSec</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter>
      <c:parameter required="true" position="named"><name>Query</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="true" position="0"><name>InputObject</name><c:parameterValue required="true">ciminstance</c:parameterValue></c:parameter>
    </c:parameters>
    <c:examples>
      <c:example><title>Example 1</title><dev:code>Get-CimInstance MSCluster_Node -Namespace root/MSCluster | Format-Table Name, State</dev:code>
        <dev:remarks><para></para></dev:remarks></c:example>
    </c:examples>
  </c:command>
  <c:command xmlns="http://schemas.microsoft.com/maml/2004/10">
    <c:details><c:name>Get-CimAssociatedInstance</c:name><description><para>Returns the simulated CIM instances that are associated with an instance.</para></description></c:details>
    <description>
      <para>Returns the simulated CIM instances that are associated with an instance.</para>
    </description>
    <c:syntax>
      <c:syntaxItem><name>Get-CimAssociatedInstance</name><c:parameter required="true" position="0"><name>InputObject</name><c:parameterValue required="true">ciminstance</c:parameterValue></c:parameter><c:parameter required="false" position="1"><name>Association</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>ResultClassName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>KeyOnly</name></c:parameter><c:parameter required="false" position="named"><name>Namespace</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>OperationTimeoutSec</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter></c:syntaxItem>
    </c:syntax>
    <c:parameters>
      <c:parameter required="true" position="0"><name>InputObject</name><c:parameterValue required="true">ciminstance</c:parameterValue></c:parameter>
      <c:parameter required="false" position="1"><name>Association</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>ResultClassName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>KeyOnly</name></c:parameter>
      <c:parameter required="false" position="named"><name>Namespace</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>OperationTimeoutSec</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter>
    </c:parameters>
    <c:examples>
      <c:example><title>Example 1</title><dev:code>$node = Get-CimInstance MSCluster_Node -Namespace root/MSCluster -Filter "Name = 'NODE1'"
(Get-CimAssociatedInstance $node -ResultClassName MSCluster_ResourceGroup).Name</dev:code>
        <dev:remarks><para></para></dev:remarks></c:example>
    </c:examples>
  </c:command>
  <c:command xmlns="http://schemas.microsoft.com/maml/2004/10">
    <c:details><c:name>Get-CimClass</c:name><description><para>Returns the CIM classes that the simulated hosts have, with their properties and methods.</para></description></c:details>
    <description>
      <para>Returns the CIM classes that the simulated hosts have, with their properties and methods.</para>
    </description>
    <c:syntax>
      <c:syntaxItem><name>Get-CimClass</name><c:parameter required="false" position="0"><name>ClassName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="1"><name>Namespace</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>MethodName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>PropertyName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>OperationTimeoutSec</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter></c:syntaxItem>
    </c:syntax>
    <c:parameters>
      <c:parameter required="false" position="0"><name>ClassName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="1"><name>Namespace</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>MethodName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>PropertyName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>OperationTimeoutSec</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter>
    </c:parameters>
    <c:examples>
      <c:example><title>Example 1</title><dev:code>Get-CimClass MSCluster_Node -Namespace root/MSCluster</dev:code>
        <dev:remarks><para></para></dev:remarks></c:example>
    </c:examples>
  </c:command>
  <c:command xmlns="http://schemas.microsoft.com/maml/2004/10">
    <c:details><c:name>Invoke-CimMethod</c:name><description><para>Calls a method of a simulated CIM class or instance.</para></description></c:details>
    <description>
      <para>Calls a method of a simulated CIM class or instance.</para>
    </description>
    <c:syntax>
      <c:syntaxItem><name>Invoke-CimMethod</name><c:parameter required="true" position="0"><name>ClassName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="1"><name>Arguments</name><c:parameterValue required="true">IDictionary</c:parameterValue></c:parameter><c:parameter required="true" position="2"><name>MethodName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>Namespace</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>OperationTimeoutSec</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>WhatIf</name></c:parameter><c:parameter required="false" position="named"><name>Confirm</name></c:parameter></c:syntaxItem>
      <c:syntaxItem><name>Invoke-CimMethod</name><c:parameter required="false" position="0"><name>Arguments</name><c:parameterValue required="true">IDictionary</c:parameterValue></c:parameter><c:parameter required="true" position="1"><name>MethodName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="true" position="named"><name>Query</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>Namespace</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>OperationTimeoutSec</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>WhatIf</name></c:parameter><c:parameter required="false" position="named"><name>Confirm</name></c:parameter></c:syntaxItem>
      <c:syntaxItem><name>Invoke-CimMethod</name><c:parameter required="true" position="0"><name>InputObject</name><c:parameterValue required="true">ciminstance</c:parameterValue></c:parameter><c:parameter required="false" position="1"><name>Arguments</name><c:parameterValue required="true">IDictionary</c:parameterValue></c:parameter><c:parameter required="true" position="2"><name>MethodName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>OperationTimeoutSec</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>WhatIf</name></c:parameter><c:parameter required="false" position="named"><name>Confirm</name></c:parameter></c:syntaxItem>
    </c:syntax>
    <c:parameters>
      <c:parameter required="true" position="0"><name>ClassName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="1"><name>Arguments</name><c:parameterValue required="true">IDictionary</c:parameterValue></c:parameter>
      <c:parameter required="true" position="2"><name>MethodName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>Namespace</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>OperationTimeoutSec</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>WhatIf</name></c:parameter>
      <c:parameter required="false" position="named"><name>Confirm</name></c:parameter>
      <c:parameter required="true" position="named"><name>Query</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="true" position="0"><name>InputObject</name><c:parameterValue required="true">ciminstance</c:parameterValue></c:parameter>
    </c:parameters>
    <c:examples>
      <c:example><title>Example 1</title><dev:code>$node = Get-CimInstance MSCluster_Node -Namespace root/MSCluster -Filter "Name = 'NODE2'"
Invoke-CimMethod $node -MethodName Pause</dev:code>
        <dev:remarks><para></para></dev:remarks></c:example>
    </c:examples>
  </c:command>
  <c:command xmlns="http://schemas.microsoft.com/maml/2004/10">
    <c:details><c:name>New-CimInstance</c:name><description><para>Creates a CIM instance that exists only in the script, if you give -ClientOnly.</para></description></c:details>
    <description>
      <para>Creates a CIM instance that exists only in the script, if you give -ClientOnly. Without that switch, it can create only a session of Windows Update.</para>
    </description>
    <c:syntax>
      <c:syntaxItem><name>New-CimInstance</name><c:parameter required="true" position="0"><name>ClassName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="1"><name>Property</name><c:parameterValue required="true">IDictionary</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>Key</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>Namespace</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>ClientOnly</name></c:parameter><c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>WhatIf</name></c:parameter><c:parameter required="false" position="named"><name>Confirm</name></c:parameter></c:syntaxItem>
    </c:syntax>
    <c:parameters>
      <c:parameter required="true" position="0"><name>ClassName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="1"><name>Property</name><c:parameterValue required="true">IDictionary</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>Key</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>Namespace</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>ClientOnly</name></c:parameter>
      <c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>WhatIf</name></c:parameter>
      <c:parameter required="false" position="named"><name>Confirm</name></c:parameter>
    </c:parameters>
    <c:examples>
      <c:example><title>Example 1</title><dev:code>New-CimInstance Contoso_Server @{ Name = 'A' } -Key Name -ClientOnly</dev:code>
        <dev:remarks><para></para></dev:remarks></c:example>
    </c:examples>
  </c:command>
  <c:command xmlns="http://schemas.microsoft.com/maml/2004/10">
    <c:details><c:name>Set-CimInstance</c:name><description><para>Writes properties of a CIM instance of the simulated cluster.</para></description></c:details>
    <description>
      <para>Writes properties of a CIM instance of the simulated cluster. It cannot write the settings of Hyper-V's Msvm classes.</para>
    </description>
    <c:syntax>
      <c:syntaxItem><name>Set-CimInstance</name><c:parameter required="true" position="0"><name>InputObject</name><c:parameterValue required="true">ciminstance</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>Property</name><c:parameterValue required="true">IDictionary</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>OperationTimeoutSec</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>PassThru</name></c:parameter><c:parameter required="false" position="named"><name>WhatIf</name></c:parameter><c:parameter required="false" position="named"><name>Confirm</name></c:parameter></c:syntaxItem>
      <c:syntaxItem><name>Set-CimInstance</name><c:parameter required="true" position="0"><name>Query</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="true" position="named"><name>Property</name><c:parameterValue required="true">IDictionary</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>Namespace</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>OperationTimeoutSec</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>PassThru</name></c:parameter><c:parameter required="false" position="named"><name>WhatIf</name></c:parameter><c:parameter required="false" position="named"><name>Confirm</name></c:parameter></c:syntaxItem>
    </c:syntax>
    <c:parameters>
      <c:parameter required="true" position="0"><name>InputObject</name><c:parameterValue required="true">ciminstance</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>Property</name><c:parameterValue required="true">IDictionary</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>OperationTimeoutSec</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>PassThru</name></c:parameter>
      <c:parameter required="false" position="named"><name>WhatIf</name></c:parameter>
      <c:parameter required="false" position="named"><name>Confirm</name></c:parameter>
      <c:parameter required="true" position="0"><name>Query</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>Namespace</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
    </c:parameters>
    <c:examples>
      <c:example><title>Example 1</title><dev:code>$group = Get-CimInstance MSCluster_ResourceGroup -Namespace root/MSCluster -Filter "Name = 'SQL01'"
Set-CimInstance $group -Property @{ Priority = 3000 }</dev:code>
        <dev:remarks><para></para></dev:remarks></c:example>
    </c:examples>
  </c:command>
  <c:command xmlns="http://schemas.microsoft.com/maml/2004/10">
    <c:details><c:name>Remove-CimInstance</c:name><description><para>Deletes a group, a resource or a resource type of the simulated cluster.</para></description></c:details>
    <description>
      <para>Deletes a group, a resource or a resource type of the simulated cluster.</para>
    </description>
    <c:syntax>
      <c:syntaxItem><name>Remove-CimInstance</name><c:parameter required="true" position="0"><name>InputObject</name><c:parameterValue required="true">ciminstance</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>OperationTimeoutSec</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>WhatIf</name></c:parameter><c:parameter required="false" position="named"><name>Confirm</name></c:parameter></c:syntaxItem>
      <c:syntaxItem><name>Remove-CimInstance</name><c:parameter required="true" position="0"><name>Query</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="1"><name>Namespace</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>OperationTimeoutSec</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>WhatIf</name></c:parameter><c:parameter required="false" position="named"><name>Confirm</name></c:parameter></c:syntaxItem>
    </c:syntax>
    <c:parameters>
      <c:parameter required="true" position="0"><name>InputObject</name><c:parameterValue required="true">ciminstance</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>OperationTimeoutSec</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>WhatIf</name></c:parameter>
      <c:parameter required="false" position="named"><name>Confirm</name></c:parameter>
      <c:parameter required="true" position="0"><name>Query</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="1"><name>Namespace</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
    </c:parameters>
    <c:examples>
      <c:example><title>Example 1</title><dev:code>Add-ClusterGroup Old
Get-CimInstance MSCluster_ResourceGroup -Namespace root/MSCluster -Filter "Name = 'Old'" | Remove-CimInstance</dev:code>
        <dev:remarks><para></para></dev:remarks></c:example>
    </c:examples>
  </c:command>
  <c:command xmlns="http://schemas.microsoft.com/maml/2004/10">
    <c:details><c:name>Register-CimIndicationEvent</c:name><description><para>Subscribes to CIM events of the simulated cluster.</para></description></c:details>
    <description>
      <para>Subscribes to CIM events of the simulated cluster. It takes the MSCluster_Event classes, and queries for __Instance events, whose WITHIN counts simulated seconds.</para>
    </description>
    <c:syntax>
      <c:syntaxItem><name>Register-CimIndicationEvent</name><c:parameter required="true" position="0"><name>ClassName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="1"><name>SourceIdentifier</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="2"><name>Action</name><c:parameterValue required="true">scriptblock</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>Namespace</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>OperationTimeoutSec</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>MessageData</name><c:parameterValue required="true">psobject</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>SupportEvent</name></c:parameter><c:parameter required="false" position="named"><name>Forward</name></c:parameter><c:parameter required="false" position="named"><name>MaxTriggerCount</name><c:parameterValue required="true">int</c:parameterValue></c:parameter></c:syntaxItem>
      <c:syntaxItem><name>Register-CimIndicationEvent</name><c:parameter required="true" position="0"><name>Query</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="1"><name>SourceIdentifier</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="2"><name>Action</name><c:parameterValue required="true">scriptblock</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>QueryDialect</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>Namespace</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>OperationTimeoutSec</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>MessageData</name><c:parameterValue required="true">psobject</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>SupportEvent</name></c:parameter><c:parameter required="false" position="named"><name>Forward</name></c:parameter><c:parameter required="false" position="named"><name>MaxTriggerCount</name><c:parameterValue required="true">int</c:parameterValue></c:parameter></c:syntaxItem>
    </c:syntax>
    <c:parameters>
      <c:parameter required="true" position="0"><name>ClassName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="1"><name>SourceIdentifier</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="2"><name>Action</name><c:parameterValue required="true">scriptblock</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>Namespace</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>ComputerName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>OperationTimeoutSec</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>MessageData</name><c:parameterValue required="true">psobject</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>SupportEvent</name></c:parameter>
      <c:parameter required="false" position="named"><name>Forward</name></c:parameter>
      <c:parameter required="false" position="named"><name>MaxTriggerCount</name><c:parameterValue required="true">int</c:parameterValue></c:parameter>
      <c:parameter required="true" position="0"><name>Query</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>QueryDialect</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
    </c:parameters>
    <c:examples>
      <c:example><title>Example 1</title><dev:code>Register-CimIndicationEvent MSCluster_EventObjectAdd -Namespace root/MSCluster -SourceIdentifier added
Add-ClusterGroup Files
Wait-Event added -Timeout 5 | Remove-Event
Unregister-Event added</dev:code>
        <dev:remarks><para></para></dev:remarks></c:example>
    </c:examples>
  </c:command>
  <c:command xmlns="http://schemas.microsoft.com/maml/2004/10">
    <c:details><c:name>New-CimSession</c:name><description><para>Opens a CIM session to a simulated host, for the parameter -CimSession of other cmdlets.</para></description></c:details>
    <description>
      <para>Opens a CIM session to a simulated host, for the parameter -CimSession of other cmdlets.</para>
    </description>
    <c:syntax>
      <c:syntaxItem><name>New-CimSession</name><c:parameter required="false" position="0"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="1"><name>Credential</name><c:parameterValue required="true">pscredential</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>Name</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>Authentication</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>CertificateThumbprint</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>Port</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>SkipTestConnection</name></c:parameter><c:parameter required="false" position="named"><name>SessionOption</name><c:parameterValue required="true">CimSessionOptions</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>OperationTimeoutSec</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter></c:syntaxItem>
    </c:syntax>
    <c:parameters>
      <c:parameter required="false" position="0"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="1"><name>Credential</name><c:parameterValue required="true">pscredential</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>Name</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>Authentication</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>CertificateThumbprint</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>Port</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>SkipTestConnection</name></c:parameter>
      <c:parameter required="false" position="named"><name>SessionOption</name><c:parameterValue required="true">CimSessionOptions</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>OperationTimeoutSec</name><c:parameterValue required="true">uint</c:parameterValue></c:parameter>
    </c:parameters>
    <c:examples>
      <c:example><title>Example 1</title><dev:code>$session = New-CimSession NODE2
Get-CimInstance Win32_OperatingSystem -CimSession $session
Remove-CimSession $session</dev:code>
        <dev:remarks><para></para></dev:remarks></c:example>
    </c:examples>
  </c:command>
  <c:command xmlns="http://schemas.microsoft.com/maml/2004/10">
    <c:details><c:name>New-CimSessionOption</c:name><description><para>Returns options for a CIM session to a simulated host.</para></description></c:details>
    <description>
      <para>Returns options for a CIM session to a simulated host. The only option is the protocol.</para>
    </description>
    <c:syntax>
      <c:syntaxItem><name>New-CimSessionOption</name><c:parameter required="true" position="0"><name>Protocol</name><c:parameterValue required="true">string</c:parameterValue></c:parameter></c:syntaxItem>
    </c:syntax>
    <c:parameters>
      <c:parameter required="true" position="0"><name>Protocol</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
    </c:parameters>
    <c:examples>
      <c:example><title>Example 1</title><dev:code>$session = New-CimSession NODE2 -SessionOption (New-CimSessionOption -Protocol Dcom)
Remove-CimSession $session</dev:code>
        <dev:remarks><para></para></dev:remarks></c:example>
    </c:examples>
  </c:command>
  <c:command xmlns="http://schemas.microsoft.com/maml/2004/10">
    <c:details><c:name>Get-CimSession</c:name><description><para>Returns the open CIM sessions to simulated hosts.</para></description></c:details>
    <description>
      <para>Returns the open CIM sessions to simulated hosts.</para>
    </description>
    <c:syntax>
      <c:syntaxItem><name>Get-CimSession</name><c:parameter required="false" position="0"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter></c:syntaxItem>
      <c:syntaxItem><name>Get-CimSession</name><c:parameter required="true" position="0"><name>Id</name><c:parameterValue required="true">uint[]</c:parameterValue></c:parameter></c:syntaxItem>
      <c:syntaxItem><name>Get-CimSession</name><c:parameter required="true" position="named"><name>InstanceId</name><c:parameterValue required="true">guid[]</c:parameterValue></c:parameter></c:syntaxItem>
      <c:syntaxItem><name>Get-CimSession</name><c:parameter required="true" position="named"><name>Name</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter></c:syntaxItem>
    </c:syntax>
    <c:parameters>
      <c:parameter required="false" position="0"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
      <c:parameter required="true" position="0"><name>Id</name><c:parameterValue required="true">uint[]</c:parameterValue></c:parameter>
      <c:parameter required="true" position="named"><name>InstanceId</name><c:parameterValue required="true">guid[]</c:parameterValue></c:parameter>
      <c:parameter required="true" position="named"><name>Name</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
    </c:parameters>
    <c:examples>
      <c:example><title>Example 1</title><dev:code>$session = New-CimSession NODE2
Get-CimSession -ComputerName NODE2
Remove-CimSession $session</dev:code>
        <dev:remarks><para></para></dev:remarks></c:example>
    </c:examples>
  </c:command>
  <c:command xmlns="http://schemas.microsoft.com/maml/2004/10">
    <c:details><c:name>Remove-CimSession</c:name><description><para>Closes CIM sessions to simulated hosts.</para></description></c:details>
    <description>
      <para>Closes CIM sessions to simulated hosts.</para>
    </description>
    <c:syntax>
      <c:syntaxItem><name>Remove-CimSession</name><c:parameter required="true" position="0"><name>CimSession</name><c:parameterValue required="true">CimSession[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>WhatIf</name></c:parameter><c:parameter required="false" position="named"><name>Confirm</name></c:parameter></c:syntaxItem>
      <c:syntaxItem><name>Remove-CimSession</name><c:parameter required="true" position="0"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>WhatIf</name></c:parameter><c:parameter required="false" position="named"><name>Confirm</name></c:parameter></c:syntaxItem>
      <c:syntaxItem><name>Remove-CimSession</name><c:parameter required="true" position="0"><name>Id</name><c:parameterValue required="true">uint[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>WhatIf</name></c:parameter><c:parameter required="false" position="named"><name>Confirm</name></c:parameter></c:syntaxItem>
      <c:syntaxItem><name>Remove-CimSession</name><c:parameter required="true" position="named"><name>InstanceId</name><c:parameterValue required="true">guid[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>WhatIf</name></c:parameter><c:parameter required="false" position="named"><name>Confirm</name></c:parameter></c:syntaxItem>
      <c:syntaxItem><name>Remove-CimSession</name><c:parameter required="true" position="named"><name>Name</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>WhatIf</name></c:parameter><c:parameter required="false" position="named"><name>Confirm</name></c:parameter></c:syntaxItem>
    </c:syntax>
    <c:parameters>
      <c:parameter required="true" position="0"><name>CimSession</name><c:parameterValue required="true">CimSession[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>WhatIf</name></c:parameter>
      <c:parameter required="false" position="named"><name>Confirm</name></c:parameter>
      <c:parameter required="true" position="0"><name>ComputerName</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
      <c:parameter required="true" position="0"><name>Id</name><c:parameterValue required="true">uint[]</c:parameterValue></c:parameter>
      <c:parameter required="true" position="named"><name>InstanceId</name><c:parameterValue required="true">guid[]</c:parameterValue></c:parameter>
      <c:parameter required="true" position="named"><name>Name</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
    </c:parameters>
    <c:examples>
      <c:example><title>Example 1</title><dev:code>$session = New-CimSession NODE2
Remove-CimSession $session</dev:code>
        <dev:remarks><para></para></dev:remarks></c:example>
    </c:examples>
  </c:command>
</helpItems>
