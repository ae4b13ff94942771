<?xml version="1.0" encoding="utf-8"?>
<!-- tools/powershell_tables writes this file from Wsfcsim/help.txt. -->
<helpItems schema="maml" xmlns="http://msh" xmlns:c="http://schemas.microsoft.com/maml/dev/command/2004/10"
  xmlns:dev="http://schemas.microsoft.com/maml/dev/2004/10">
  <c:command xmlns="http://schemas.microsoft.com/maml/2004/10">
    <c:details><c:name>Get-NetAdapter</c:name><description><para>Returns the physical network adapters of a host.</para></description></c:details>
    <description>
      <para>Returns the physical network adapters of a host.</para>
    </description>
    <c:syntax>
      <c:syntaxItem><name>Get-NetAdapter</name><c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession[]</c:parameterValue></c:parameter><c:parameter required="false" position="0"><name>Name</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>InterfaceDescription</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>Physical</name></c:parameter><c:parameter required="false" position="named"><name>IncludeHidden</name></c:parameter></c:syntaxItem>
    </c:syntax>
    <c:parameters>
      <c:parameter required="false" position="named"><name>CimSession</name><c:parameterValue required="true">CimSession[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="0"><name>Name</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>InterfaceDescription</name><c:parameterValue required="true">string[]</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>Physical</name></c:parameter>
      <c:parameter required="false" position="named"><name>IncludeHidden</name></c:parameter>
    </c:parameters>
    <c:examples>
      <c:example><title>Example 1</title><dev:code>Get-NetAdapter -CimSession NODE2</dev:code>
        <dev:remarks><para></para></dev:remarks></c:example>
    </c:examples>
  </c:command>
</helpItems>
