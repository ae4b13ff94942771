<?xml version="1.0" encoding="utf-8"?>
<!-- tools/powershell_tables writes this file from Wsfcsim/help.txt. -->
<helpItems schema="maml" xmlns="http://msh" xmlns:c="http://schemas.microsoft.com/maml/dev/command/2004/10"
  xmlns:dev="http://schemas.microsoft.com/maml/dev/2004/10">
  <c:command xmlns="http://schemas.microsoft.com/maml/2004/10">
    <c:details><c:name>Resolve-DnsName</c:name><description><para>Resolves the name or address of a simulated host, a guest or the cluster.</para></description></c:details>
    <description>
      <para>Resolves the name or address of a simulated host, a guest or the cluster. It asks no real DNS server.</para>
    </description>
    <c:syntax>
      <c:syntaxItem><name>Resolve-DnsName</name><c:parameter required="true" position="0"><name>Name</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="1"><name>Type</name><c:parameterValue required="true">string</c:parameterValue></c:parameter><c:parameter required="false" position="named"><name>DnsOnly</name></c:parameter></c:syntaxItem>
    </c:syntax>
    <c:parameters>
      <c:parameter required="true" position="0"><name>Name</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="1"><name>Type</name><c:parameterValue required="true">string</c:parameterValue></c:parameter>
      <c:parameter required="false" position="named"><name>DnsOnly</name></c:parameter>
    </c:parameters>
    <c:examples>
      <c:example><title>Example 1</title><dev:code>Resolve-DnsName NODE2</dev:code>
        <dev:remarks><para></para></dev:remarks></c:example>
    </c:examples>
  </c:command>
</helpItems>
