// shutdown.exe and net.exe, which act on simulated hosts.  Their exit codes are those of Windows.
#nullable enable
using System;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    /// <summary>A program that has ended. It has the members of Process that scripts ask for then.</summary>
    public sealed class HostProgram
    {
        internal HostProgram(int exitCode, string message = "")
        {
            (ExitCode, Message) = (exitCode, message);
        }

        public int ExitCode { get; }

        /// <summary>What the program prints: on stdout if ExitCode is 0, otherwise on stderr.</summary>
        public string Message { get; }
        public bool HasExited { get; } = true;

        public void WaitForExit() => _ = ExitCode;

        public bool WaitForExit(int milliseconds) => HasExited;
    }

    public static class HostPrograms
    {
        private const int Failed = 1,
            ServiceError = 2,
            PathNotFound = 53,
            NotSupported = 50,
            InProgress = 1115,
            NotInProgress = 1116,
            AlreadyScheduled = 1190;

        private static string NameOf(string path) =>
            Regex.Match(path, @"(?:^|[\\/])(shutdown|net)(\.exe)?$", RegexOptions.IgnoreCase).Groups[1].Value;

        public static bool Has(string path) => NameOf(path) != "";

        public static HostProgram Run(string path, object?[]? arguments)
        {
            var words = new Queue<string>(
                Lines.Items(arguments).SelectMany(Lines.Items).Select(LanguagePrimitives.ConvertTo<string>)
            );
            try
            {
                return CimSchema.Same(NameOf(path), "net") ? Net(words) : Shutdown(words);
            }
            catch (ClusterCmdletException e)
            {
                return new HostProgram(ServiceError, e.Message);
            }
            finally
            {
                CimSubscription.Deliver();
            }
        }

        /// <summary>Runs a program of a line of `wsfcsim remote`, which escapes the arguments as in a URL.</summary>
        public static int RunForCmd(string name, string[] escaped)
        {
            string[] arguments = Array.ConvertAll(escaped, Uri.UnescapeDataString);
            if (name is "del" or "erase")
                return DelCommand.Run(arguments, Console.Error);
            HostProgram ended = Run(name, arguments.ToArray<object?>());
            if (ended.Message != "")
                (ended.ExitCode == 0 ? Console.Out : Console.Error).WriteLine(ended.Message);
            return ended.ExitCode;
        }

        /// <summary>Start-Process joins its arguments, and the program splits them again.</summary>
        public static HostProgram Start(string path, string[]? arguments) =>
            Run(
                path,
                Regex
                    .Matches(string.Join(" ", arguments ?? Array.Empty<string>()), @"(""[^""]*""|[^\s""])+")
                    .Cast<Match>()
                    .Select(word => (object)word.Value.Replace("\"", ""))
                    .ToArray()
            );

        private static HostProgram NotModelled(string what)
        {
            Gaps.Record(GapKind.Parameter, what);
            return new HostProgram(NotSupported, $"'{what}' is not modelled.");
        }

        private static string? OptionOf(string word) =>
            word.Length > 1 && word[0] is '/' or '-' ? word.Substring(1).ToLowerInvariant() : null;

        private static HostProgram Shutdown(Queue<string> words)
        {
            const uint TenYears = 315360000;
            var usage = new HostProgram(
                Failed,
                @"Usage: shutdown /s | /r | /p | /a [/m \\computer] [/t seconds] [/f] [/d reason] [/c comment]"
            );
            var actions = new List<string>();
            string computer = ".";
            uint seconds = 30;
            while (words.Count > 0)
                switch (OptionOf(words.Dequeue()))
                {
                    case "f":
                        break;
                    case "c" or "d" when words.Count > 0:
                        words.Dequeue();
                        break;
                    case "m" when words.Count > 0:
                        computer = words.Dequeue().TrimStart('\\');
                        break;
                    case "t" when words.Count > 0:
                        if (
                            !uint.TryParse(
                                words.Dequeue(),
                                NumberStyles.None,
                                CultureInfo.InvariantCulture,
                                out seconds
                            )
                            || seconds > TenYears
                        )
                            return usage;
                        break;
                    case var action and ("s" or "sg" or "r" or "g" or "p" or "a"):
                        actions.Add(action);
                        break;
                    case var option and ("i" or "l" or "h" or "e" or "o" or "fw" or "hybrid"):
                        return NotModelled("shutdown /" + option);
                    default:
                        return usage;
                }
            return actions.Count == 1 ? Shutdown(computer, actions[0], actions[0] == "p" ? 0 : seconds) : usage;
        }

        private static HostProgram Shutdown(string computer, string action, uint seconds)
        {
            if (HostFacts.Connect(computer) is not { Powered: true } host)
                return new HostProgram(PathNotFound, $"{computer}: The network path was not found.({PathNotFound})");
            if (host.Shutdown is not ("None" or "Scheduled"))
                return new HostProgram(InProgress, $"A system shutdown is in progress.({InProgress})");
            if (action == "a" && host.Shutdown == "None")
                return new HostProgram(NotInProgress, $"No shutdown was in progress.({NotInProgress})");
            if (action != "a" && host.Shutdown == "Scheduled")
                return new HostProgram(
                    AlreadyScheduled,
                    $"A system shutdown has already been scheduled.({AlreadyScheduled})"
                );
            string how = action == "a" ? "abort" : $"{(action is "r" or "g" ? "restart " : "")}in {seconds}s";
            Library.Run($"shutdown {Lines.Quote(host.Name)} {how}").OrThrow();
            return new HostProgram(0);
        }

        // The options of the Cluster service, and the parameters of Start-ClusterNode that mean the same.
        private static readonly Dictionary<string, string> StartOptions = new Dictionary<string, string>
        {
            ["forcequorum"] = "ForceQuorum",
            ["fixquorum"] = "ForceQuorum",
            ["fq"] = "ForceQuorum",
            ["preventquorum"] = "PreventQuorum",
            ["pq"] = "PreventQuorum",
            ["ignorepersistentstate"] = "IgnorePersistentState",
            ["ips"] = "IgnorePersistentState",
        };

        private static HostProgram Net(Queue<string> words)
        {
            string verb = words.Count > 0 ? words.Dequeue().ToLowerInvariant() : "";
            if (verb is not ("start" or "stop") || words.Count == 0)
                return NotModelled($"net {verb}".Trim());
            string host = Lines.Quote(Library.Computer);
            Record service = HostServices
                .Read(Library.Computer, WildcardPattern.Escape(words.Dequeue()))
                .OrThrow()
                .Values[0];
            string name = service.Text("Name"),
                title = service.Text("DisplayName");
            List<string> options = words.Select(word => OptionOf(word) ?? word).Where(one => one != "y").ToList();
            if (options.Find(one => verb == "stop" || !StartOptions.ContainsKey(one)) is string unknown)
                return NotModelled($"net {verb} /{unknown}");
            if ((service.Text("Status") == "Running") == (verb == "start"))
                return new HostProgram(
                    ServiceError,
                    verb == "start"
                        ? "The requested service has already been started."
                        : $"The {title} service is not started."
                );
            string flags = string.Concat(options.Select(one => " -" + StartOptions[one]).Distinct());
            Library
                .Run(
                    flags == ""
                        ? $"{verb}-Service {name} -ComputerName {host}"
                        : $"Start-ClusterNode {Lines.Exact(Library.Computer)}{flags} -Wait 60"
                )
                .OrThrow();
            return new HostProgram(
                0,
                $"The {title} service was {(verb == "start" ? "started" : "stopped")} successfully."
            );
        }
    }
}
