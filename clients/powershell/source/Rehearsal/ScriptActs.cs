// Finds the commands in a script's text that act on nodes. The rehearsal compares them with what has happened
// (sim/testing/rehearsal/rehearsal_acts.h).
#nullable enable
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Language;
using System.Text.RegularExpressions;

namespace Wsfcsim
{
    internal static class ScriptActs
    {
        private const RegexOptions Options =
            RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;

        private const string Starter = "Start-Process|start|saps|cmd|psexec|New-ScheduledTaskAction|schtasks",
            Shutdown = $@"(({Starter})\b.*\b)?(ps)?shutdown(\.exe)?[\s'""]",
            Method = @"(\.|Invoke-\w+Method\b.*\b)";

        // Each pattern is the beginning of a command, or .NAME for a method. The first that matches decides.
        private static readonly (string Kind, Regex Pattern)[] Acts =
        {
            Act("shutdown", $"Stop-Computer|{Shutdown}.*[/-][sp]"),
            Act("restart", $@"{Shutdown}(.*[/-][rg]|\W*(-A\w+ )?[$@]\w+)"), // the options may be in a variable
            Act("restart", @"(Restart|Reboot)-\w*(Computer|Server|Host|Node|Device)|Invoke-CauRun"),
            Act("restart", $@"{Method}(Reboot|Win32Shutdown\w*)"),
            Act("stop", "Stop-Cluster(Node)?"),
            Act("drain", "Suspend-ClusterNode"),
            Act("resume", "Resume-ClusterNode"),
            Act("install", @"Install-(WindowsUpdate|WUUpdates)|Get-WUInstall|Get-WindowsUpdate\b.* -Install"),
            Act("install", $"{Method}(Install(Updates)?|ApplyApplicableUpdates)"),
        };

        // Only in a script with one of these can a string be code.
        private static readonly Regex RunsText = new(
            @"ScheduledTask|WUJob|WUInstall|schtasks|Invoke-Expression|\biex\b|::Create\(|Win32_Process|&\s*\$",
            Options
        );

        private static readonly HashSet<string> Texts = new(),
            Files = new();
        private static readonly Queue<string> Loaded = new();

        // A function counts once the script names it.
        private static readonly HashSet<string> Named = new(StringComparer.OrdinalIgnoreCase);
        private static readonly List<(string Name, Ast Body, Source Source)> Functions = new();
        private static readonly HashSet<Ast> Examined = new();

        /// <summary>One text of the script.</summary>
        private record struct Source(Func<Ast, string> PlaceOf, string? Folder, bool HasCodeInStrings);

        private static (string, Regex) Act(string kind, string pattern) => (kind, new($@"^({pattern})\b", Options));

        /// <summary>Hears of a file that the script loads or names.</summary>
        internal static void Expect(string? file)
        {
            lock (Texts)
                if (file != null && ScriptPlace.IsUsers(file) && Files.Add(file))
                    Loaded.Enqueue(file);
        }

        internal static void ReadLoadedFiles()
        {
            lock (Texts)
                while (Loaded.Count > 0)
                    if (Loaded.Dequeue() is string file && File.Exists(file))
                        HostDrives.Try(() => Read(File.ReadAllText(file), file));
        }

        internal static void Read(string text, string? file)
        {
            string PlaceOf(Ast node) =>
                file != null
                    ? $"{Path.GetFileName(file)}:{node.Extent.StartLineNumber}"
                    : HostTasks.Origin ?? $"line {node.Extent.StartLineNumber}";
            lock (Texts)
            {
                if (!Texts.Add(text))
                    return;
                ScriptBlockAst script = Parser.ParseInput(text, out _, out _);
                Examine(script, new Source(PlaceOf, Path.GetDirectoryName(file), RunsText.IsMatch(text)));
                ExamineNamedFunctions();
            }
        }

        private static void ExamineNamedFunctions()
        {
            int before;
            do
            {
                before = Examined.Count;
                foreach ((string name, Ast body, Source source) in Functions.ToArray())
                    if (Named.Contains(name) && Examined.Add(body))
                        Examine(body, source);
            } while (Examined.Count > before);
        }

        private static string BareName(string name) => name.Substring(name.LastIndexOfAny(['\\', ':']) + 1);

        private static bool IsFunction(Ast node) => node is FunctionDefinitionAst { Parent: not FunctionMemberAst };

        private static void Examine(Ast code, Source source)
        {
            foreach (
                Ast node in code.FindAll(
                    one => RemoteScript.Ancestors(one).FirstOrDefault(IsFunction) == code.Parent,
                    true
                )
            )
                switch (node)
                {
                    case FunctionDefinitionAst function when IsFunction(function):
                        Functions.Add((BareName(function.Name), function.Body, source));
                        break;
                    case CommandAst command:
                        ExamineCommand(command, source);
                        break;
                    case InvokeMemberExpressionAst { Static: false } call:
                        Classify($".{call.Member}", node, source);
                        break;
                    case CommandParameterAst parameter when IsAutoReboot(parameter.ParameterName, parameter.Argument):
                    case HashtableAst table when table.KeyValuePairs.Any(one => IsAutoReboot(one.Item1, one.Item2)):
                        Report("restart", node, source);
                        break;
                    case VariableExpressionAst { VariablePath.IsDriveQualified: true } item: // ${function:NAME}
                        Named.Add(BareName(item.VariablePath.UserPath));
                        break;
                    case StringConstantExpressionAst text:
                        ExamineString(text.Value, node, source);
                        break;
                    case ExpandableStringExpressionAst text:
                        ExamineString(text.Value, node, source);
                        break;
                }
        }

        private static bool IsAutoReboot(object name, Ast? value) =>
            CimSchema.Same($"{name}".Trim('"', '\''), "AutoReboot") && !CimSchema.Same($"{value}", "$false");

        private static void ExamineCommand(CommandAst command, Source source)
        {
            string name = BareName(command.GetCommandName() ?? $"{command.CommandElements[0]}".Trim('"'));
            if (!Functions.Exists(one => CimSchema.Same(one.Name, command.GetCommandName())))
                Classify($"{name} {string.Join(" ", command.CommandElements.Skip(1))}", command, source);
        }

        private static void Classify(string words, Ast node, Source source)
        {
            if (Array.Find(Acts, act => act.Pattern.IsMatch(words)).Kind is string kind)
                Report(kind, node, source);
        }

        // A string can name a function or a file, or be the code of a task.
        private static void ExamineString(string text, Ast node, Source source)
        {
            Named.Add(BareName(text));
            if (
                source.Folder != null
                && Regex.Match(text, @"(?<![$\w])\w[\w\\/.-]*\.psm?1\b", Options) is { Success: true } name
            )
                Expect($"{source.Folder}/{name.Value.Replace('\\', '/')}");
            if (!source.HasCodeInStrings || node.Extent.Text == text || IsMessage(node))
                return;
            string code = Regex.Replace(text, @"(?s)^(powershell|pwsh|-).*?\b(c|command)\s+[""']?", "", Options);
            Examine(Parser.ParseInput(code, out _, out _), new Source(_ => source.PlaceOf(node), source.Folder, false));
        }

        private static bool IsMessage(Ast text) =>
            RemoteScript
                .Ancestors(text)
                .TakeWhile(outer => outer is not ScriptBlockAst)
                .Any(outer =>
                    outer is ThrowStatementAst
                    || Regex.IsMatch((outer as CommandAst)?.GetCommandName() ?? "", "^(Write|Read)-|Log", Options)
                );

        private static void Report(string kind, Ast node, Source source) =>
            Rehearsal.Tell("act", $"{kind} {source.PlaceOf(node)}");
    }
}
