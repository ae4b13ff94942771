// Prepares PowerShell for `wsfcsim rehearse`, and tells that program what only PowerShell can know
// (sim/testing/rehearsal/script_facts.h).
#nullable enable
using System;
using System.Collections.Concurrent;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal static class Rehearsal
    {
        private const int FactLength = 400,
            ReadsPerLook = 100;
        private static int _reads;
        private static bool _reported;
        private static readonly ConcurrentDictionary<string, bool> Names = new(StringComparer.OrdinalIgnoreCase);
        private static readonly ConditionalWeakTable<string, object> Scripts = new();

        /// <summary>Such as " (patch.ps1:12)". Empty before the script has begun.</summary>
        internal static string Place =>
            Path.GetFileName(ScriptPlace.Current()) is { Length: > 0 } place ? $" ({place})" : "";

        private static bool WritesReport =>
            RunningScript.Command is CmdletInfo { Verb: "ConvertTo" or "Export" or "Format" or "Out" } cmdlet
            && cmdlet.ImplementingType.Assembly != typeof(Rehearsal).Assembly;

        internal static string Setting(string name) =>
            Environment.GetEnvironmentVariable("WSFCSIM_REHEARSAL_" + name) ?? "";

        internal static string OneLine(string text) =>
            Regex.Replace(Regex.Replace(text, @"\e\[[0-?]*[@-~]", ""), @"[\s\p{C}]+", " ").Trim();

        internal static void Tell(string word, string text)
        {
            if (!Library.IsRehearsal)
                return;
            text = OneLine(text);
            Library.Peek($"#{word} {(text.Length > FactLength ? text[..FactLength] + "..." : text)}");
        }

        /// <summary>Returns the rehearsal's answer to a fact. Empty outside a rehearsal, and after the run.</summary>
        internal static string Ask(string word, string text)
        {
            try
            {
                return Library.IsRehearsal ? Library.Ask($"#{word} {text}").Output : "";
            }
            catch (ClusterCmdletException)
            {
                return "";
            }
        }

        /// <summary>Called once, when the process has reached the cluster.</summary>
        internal static void Begin()
        {
            Messages.Watch();
            HostTasks.Introduce();
            if (HostTasks.Origin == null)
                Tell("runs-on", Library.SessionHost ?? "");
        }

        /// <summary>Called when a command is not found. Supplies those that exist only in a rehearsal.</summary>
        internal static void Supply(CommandLookupEventArgs lookup)
        {
            if (lookup.CommandName.ToUpperInvariant() is not ("OUT-GRIDVIEW" or "OGV"))
                return;
            lookup.Command = new CmdletInfo("Out-GridView", typeof(GridView));
            RunningScript.SetInternal(lookup.Command, "Context", RunningScript.Context);
        }

        /// <summary>
        /// Called whenever the cluster is read. A cmdlet that writes a report reads thousands of properties, which the
        /// rehearsal would take for a loop that waits. Looking at every read would be slow.
        /// </summary>
        internal static void CountRead()
        {
            if (++_reads % ReadsPerLook != 0)
                return;
            bool reports = WritesReport;
            if (reports || _reported)
                Tell("reports", reports ? "yes" : "no");
            _reported = reports;
        }

        /// <summary>Called whenever a runspace with the modules has found a command.</summary>
        internal static void Prepare(CommandLookupEventArgs lookup)
        {
            QuestioningHost.Install();
            OpenJobs.HearCommand(lookup.Command?.Name ?? "");
            if (lookup.Command is ExternalScriptInfo or FunctionInfo { ModuleName: not ("" or "Wsfcsim") })
                ScriptActs.Expect((lookup.Command as FunctionInfo)?.ScriptBlock.File ?? lookup.Command.Source);
            if (lookup.Command?.Name == "Start-ThreadJob")
                RunningJobs.HasThreadJobs = true;
            else if (lookup.Command?.Name == "Resume-ClusterNode" && MissingNames.WasToRun())
                Tell("resumes", ScriptPlace.Current()); // with wrong arguments, the cluster never sees it
            else if (
                lookup.Command is { Name: "Install-Module" or "Get-InstalledModule", ModuleName: "PowerShellGet" }
                && MissingNames.StatementHas("PSWindowsUpdate")
            )
                Gaps.Record(GapKind.Feature, lookup.Command.Name + " PSWindowsUpdate");
            else
                Messages.Redirect(lookup);
        }

        /// <summary>Called before each request of a command.</summary>
        internal static void Observe()
        {
            if (WritesReport)
                return;
            if (RunningScript.Cmdlet?.MyInvocation is InvocationInfo call)
                CheckNames(call);
            CallStackFrame[] frames = RunningScript.Frames.Reverse().ToArray();
            foreach (CallStackFrame frame in frames)
                if (frame.Position?.StartScriptPosition.GetFullScript() is string script)
                    Scripts.GetValue(script, _ => ReadScript(script, frame, frame == frames[0]));
            ScriptActs.ReadLoadedFiles();
            Library.Peek("#at " + ScriptPlace.Current().Replace('\n', ' '));
        }

        private static object ReadScript(string script, CallStackFrame frame, bool isOutermost)
        {
            bool isTyped = isOutermost && !HostCommands.IsRemote && !Library.IsJob;
            if (frame.ScriptName is string file ? ScriptPlace.IsUsers(file) : isTyped)
                ScriptActs.Read(script, frame.ScriptName);
            const string OwnName = @"(\$env:ComputerName|\[(System\.)?Environment\]::MachineName|\(hostname\))";
            if (Regex.IsMatch(script, $@"(?i)-(in|eq|contains)\s+{OwnName}|{OwnName}\s+-(in|eq)\b"))
                Tell("compares-own-name", "yes");
            Match use = Regex.Match(script, @"(?i)\[(?!Wsfcsim\.)[\w.]+\]::(Now|UtcNow)");
            if (use.Success)
                Tell("real-clock", use.Value);
            return use.Success;
        }

        private static void CheckNames(InvocationInfo call)
        {
            string command = call.MyCommand?.Name ?? "";
            foreach (var given in call.BoundParameters.ToArray())
            {
                bool isCluster =
                    given.Key is "Cluster" or "ClusterName" || (given.Key, command) is ("Name", "Get-Cluster");
                bool isHost =
                    given.Key is "ComputerName" or "CimSession" or "TargetName" or "Node" or "TargetNode"
                    || (given.Key == "Name" && command.EndsWith("-ClusterNode", StringComparison.Ordinal));
                if (isCluster || isHost)
                    foreach (string name in Lines.Items(given.Value).OfType<string>())
                        if (!WildcardPattern.ContainsWildcardCharacters(name) && Names.TryAdd($"{isHost} {name}", true))
                            CheckName(name, isHost);
            }
        }

        private static void CheckName(string name, bool isHost)
        {
            HostFacts? host = HostFacts.Resolve(name);
            if (host == null)
                Tell(isHost ? "no-host" : "no-cluster", name);
            if (isHost && (host == null || host.Name.Equals(name.Split('.')[0], StringComparison.OrdinalIgnoreCase)))
                Tell("host", name);
        }
    }
}
