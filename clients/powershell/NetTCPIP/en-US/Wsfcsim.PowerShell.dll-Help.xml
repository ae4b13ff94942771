<?xml version="1.0" encoding="utf-8"?>
<!-- tools/powershell_tables writes this file from Wsfcsim/help.txt. -->
<helpItems schema="maml" xmlns="http://msh" xmlns:c="http://schemas.microsoft.com/maml/dev/command/2004/10"
  xmlns:dev="http://schemas.microsoft.com/maml/dev/2004/10">
  <c:command xmlns="http://schemas.microsoft.com/maml/2004/10">
    <c:details><c:name>Get-NetIPAddress</c:name><description><para>Returns the IPv4 address that a host has in each network.</para></description></c:details>
    <description>
      <para>Returns the IPv4 address that a host has in each network.</para>
    </description>
    <c:syntax>
      <c:syntaxItem><name>Get-NetIPAddress</name><c:parameter required="false" position="0"><name>IPAddress</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>InterfaceAlias</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>InterfaceIndex</name><c:parameterValue required="true">uint32[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>AddressFamily</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">object[]</c:parameterValue></c:parameter></c:syntaxItem>
    </c:syntax>
    <c:parameters>
      <c:parameter required="false" position="0"><name>IPAddress</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>InterfaceAlias</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>InterfaceIndex</name><c:parameterValue required="true">uint32[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>AddressFamily</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">object[]</c:parameterValue></c:parameter>
    </c:parameters>
    <c:examples>
      <c:example><title>Example 1</title><dev:code>Get-NetIPAddress -CimSession NODE2</dev:code>
        <dev:remarks><para></para></dev:remarks></c:example>
    </c:examples>
  </c:command>
  <c:command xmlns="http://schemas.microsoft.com/maml/2004/10">
    <c:details><c:name>Test-NetConnection</c:name><description><para>Pings a simulated host or guest, or tries one of a host's TCP ports.</para></description></c:details>
    <description>
      <para>Pings a simulated host or guest, or tries one of a host's TCP ports. A failure takes five seconds.</para>
    </description>
    <c:syntax>
      <c:syntaxItem><name>Test-NetConnection</name><c:parameter required="true" position="0"><name>ComputerName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>InformationLevel</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>TraceRoute</name></c:parameter><c:parameter required="false" position="named"><name>DiagnoseRouting</name></c:parameter></c:syntaxItem>
      <c:syntaxItem><name>Test-NetConnection</name><c:parameter required="true" position="0"><name>ComputerName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="true" position="1"><name>CommonTCPPort</name><c:parameterValue required="true">CommonPort</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>InformationLevel</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>TraceRoute</name></c:parameter><c:parameter required="false" position="named"><name>DiagnoseRouting</name></c:parameter></c:syntaxItem>
      <c:syntaxItem><name>Test-NetConnection</name><c:parameter required="true" position="0"><name>ComputerName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="true" position="named"><name>Port</name><c:parameterValue required="true">int</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>InformationLevel</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>TraceRoute</name></c:parameter><c:parameter required="false" position="named"><name>DiagnoseRouting</name></c:parameter></c:syntaxItem>
    </c:syntax>
    <c:parameters>
      <c:parameter required="true" position="0"><name>ComputerName</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>InformationLevel</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>TraceRoute</name></c:parameter>
      <c:parameter required="false" position="named"><name>DiagnoseRouting</name></c:parameter>
      <c:parameter required="true" position="1"><name>CommonTCPPort</name><c:parameterValue required="true">CommonPort</c:parameterValue></c:parameter>
      <c:parameter required="true" position="named"><name>Port</name><c:parameterValue required="true">int</c:parameterValue></c:parameter>
    </c:parameters>
    <c:examples>
      <c:example><title>Example 1</title><dev:code>Test-NetConnection NODE2 -CommonTCPPort SMB</dev:code>
        <dev:remarks><para></para></dev:remarks></c:example>
    </c:examples>
  </c:command>
</helpItems>
