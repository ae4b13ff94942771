// Test-Cluster: the scenario language runs the tests, and the report is written here.
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Net;
using System.Text;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal static class Validation
    {
        internal static void Test(ClusterCmdlet cmdlet)
        {
            if (cmdlet.IsOn("List"))
            {
                foreach (Record test in Lines.Send(cmdlet, "Test-Cluster -List").Values)
                    cmdlet.WriteObject(test.ToInstance<ClusterTestInfo>());
                return;
            }
            if (!cmdlet.ShouldProcess(cmdlet.ClusterName ?? "the cluster"))
                return;
            string lists = Lines.ArgumentsWithValues(cmdlet, "ReportName");
            Answer answer = Lines.Send(cmdlet, "Test-Cluster" + lists + (cmdlet.Has("Node") ? "" : Lines.Side(cmdlet)));
            List<string> findings = answer.Notices.ToList();
            string result = answer.Values[0].Text("Result");
            FileInfo report = WriteReport(cmdlet, findings, result);
            findings.ForEach(cmdlet.WriteWarning);
            if (findings.Count > 0)
                cmdlet.WriteWarning($"\nTest Result:\n{result}\nTest report file path: {report.FullName}");
            cmdlet.WriteObject(report);
        }

        private static FileInfo WriteReport(ClusterCmdlet cmdlet, List<string> findings, string result)
        {
            string path = cmdlet.Has("ReportName")
                ? WindowsPaths.Resolve(cmdlet, cmdlet.Value<string>("ReportName"))
                : Path.Combine(
                    WindowsFolders.TemporaryOf(Library.Visited) ?? Path.GetTempPath(),
                    "Validation Report " + Guid.NewGuid()
                );
            path += path.EndsWith(".htm", StringComparison.OrdinalIgnoreCase) ? "" : ".htm";
            string items = string.Concat(findings.Select(finding => $"<li>{WebUtility.HtmlEncode(finding)}</li>\n"));
            string body = $"<h1>Validation Report</h1>\n<p>Test Result: {result}</p>\n<ul>\n{items}</ul>\n";
            var reason = new byte[512];
            if (
                !ClusApi.WsfcsimWriteValidationReport(
                    Encoding.UTF8.GetBytes(path + "\0"),
                    Encoding.UTF8.GetBytes(body + "\0"),
                    reason,
                    reason.Length
                )
            )
            {
                throw new ClusterCmdletException(
                    $"The file '{path}' could not be written: {Encoding.UTF8.GetString(reason).TrimEnd('\0')}."
                );
            }
            return new FileInfo(path);
        }
    }
}
