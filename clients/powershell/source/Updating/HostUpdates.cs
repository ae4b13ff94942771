// Windows Update of one host, as the module PSWindowsUpdate and the CIM classes MSFT_WU* show it.
#nullable enable
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Text.RegularExpressions;
using CimFlags = Microsoft.Management.Infrastructure.CimFlags;

namespace Wsfcsim
{
    public static class HostUpdates
    {
        internal const string SessionClass = "MSFT_WUOperationsSession";
        internal const string Severity = "Critical";
        internal const string Category = "Security Updates";
        internal const int AllUpdatesFailed = unchecked((int)0x80240022); // WU_E_ALL_UPDATES_FAILED

        private static Answer Run(string line, string host)
        {
            Answer answer = Library.Run($"{line} -ComputerName {Lines.Quote(host)}");
            if (line.StartsWith("Install-", System.StringComparison.Ordinal))
                foreach (Record update in answer.Values.Where(one => one.Text("Result") == "Installed"))
                    Installed(host).Write(update.Text("KB"), HostClock.Now());
            CimSubscription.Deliver();
            return answer;
        }

        /// <summary>When each update was installed, by its KB number. The model keeps only pending ones.</summary>
        internal static HostStore Installed(string host) => new(host, "updates");

        internal static IReadOnlyList<Record> Pending(string host) => Run("Get-WindowsUpdate", host).OrThrow().Values;

        /// <summary>Installs all pending updates, even if fewer are wanted. Returns false if they failed.</summary>
        internal static bool Install(string host, int wanted)
        {
            if (wanted < Pending(host).Count)
                Gaps.Record(GapKind.Feature, "installing only some of the updates of a host");
            return Run("Install-WindowsUpdate", host).OrThrow().Values.All(one => one.Text("Result") != "Failed");
        }

        internal static bool IsRestartPending(string host) =>
            Run("Get-WURebootStatus", host).Values.Any(status => status.Get<bool>("RebootRequired"));

        /// <summary>Whether search criteria find the pending updates. A term that is not known is a gap.</summary>
        public static bool FindsPending(string? criteria)
        {
            const string Known =
                @"(?i)Is(Installed|Hidden)=0|IsAssigned=1|Type='Software'|DeploymentAction='Installation'|and|or|[()]";
            string terms = Regex.Replace(criteria ?? "", @"\s", "");
            if (Regex.Replace(terms, Known, "") != "")
                Gaps.Record(GapKind.Feature, "search criteria of Windows Update");
            return Regex.IsMatch(terms, "(?i)IsInstalled=0") || !Regex.IsMatch(terms, "(?i)IsInstalled=1");
        }

        internal static string Article(Record update) => update.Text("KB").Substring("KB".Length);

        /// <summary>Windows denies downloads and installations to the user of a remote session.</summary>
        internal static void RecordIfRemote()
        {
            if (RemoteEndpoint.Current is string endpoint)
                Gaps.Record(
                    GapKind.Behaviour,
                    RemoteEndpoint.IsBuiltIn(endpoint)
                        ? "installing updates in a remote session"
                        : "installing updates through a custom endpoint"
                );
        }

        // --- PSWindowsUpdate ---

        /// <summary>The hosts that answer, of names, nodes and objects that have a ComputerName.</summary>
        public static IReadOnlyList<string> Targets(PSCmdlet caller, object? computers) =>
            HostCommands.Targets(
                caller,
                Lines
                    .Items(computers)
                    .Select(one => $"{PSObject.AsPSObject(one).Properties["ComputerName"]?.Value ?? one}")
                    .ToArray()
            );

        /// <summary>With a restart pending on its own computer, the real module asks whether to restart now.</summary>
        public static void NoteRestartQuestion(string host)
        {
            if (
                Library.IsRehearsal
                && HostTasks.Origin == null
                && CimSchema.Same(host, Library.Computer)
                && IsRestartPending(host)
            )
                Rehearsal.Tell("restart-question", ScriptPlace.Current());
        }

        /// <summary>Runs a cmdlet of windows_update_cmdlets.c, writes its errors and returns its objects.</summary>
        public static object[] Send(PSCmdlet caller, string line, string host)
        {
            // For another computer, PSWindowsUpdate leaves the work to a scheduled task.
            if (Regex.IsMatch(line, @"^Install-| -Download\b") && CimSchema.Same(host, Library.Computer))
                RecordIfRemote();
            Answer answer = Run(line, host);
            foreach (var error in answer.Errors)
                caller.WriteError(new ErrorRecord(error, error.Id ?? "Refused", error.Category, host));
            return answer.Values.Select(one => one["KB"] == null ? one.ToObject() : Nested(one)).ToArray();
        }

        /// <summary>RebootBehavior is 1 for always, and 0 for never.</summary>
        internal static PSObject InstallationBehavior(Record update) =>
            CustomObject.From(
                nameof(InstallationBehavior),
                new { CanRequestUserInput = false, RebootBehavior = update.Get<bool>("RebootRequired") ? 1 : 0 }
            );

        // RebootRequired is false until the update is installed (MS-UAMG 3.20.5.1).
        private static PSObject Nested(Record update) =>
            CustomObject.Extend(
                update.ToCustomObject(update.ClassName),
                new
                {
                    KBArticleIDs = new[] { Article(update) },
                    Identity = CustomObject.From("UpdateIdentity", new { UpdateID = update["UpdateID"] }),
                    Categories = new[] { CustomObject.From("UpdateCategory", new { Name = Category }) },
                    MsrcSeverity = Severity,
                    IsDownloaded = update.Get<int>("X") > 1,
                    IsInstalled = update.Text("Result") == "Installed",
                    IsHidden = false,
                    RebootRequired = update.Get<bool>("RebootRequired") && update.Text("Result") == "Installed",
                    InstallationBehavior = InstallationBehavior(update),
                }
            );

        // --- CIM ---

        /// <summary>Records a gap if the host's version of Windows lacks this class of Windows Update.</summary>
        internal static void CheckVersion(CimClass type, string host)
        {
            const int BuildOf2016 = 14393;
            int build = HostFacts.Of(host).Version.Build;
            if (type.Is(SessionClass) ? build > BuildOf2016 : build <= BuildOf2016)
                Gaps.Record(GapKind.Behaviour, "the update class of another version of Windows");
        }

        /// <summary>`work` is the word after "WindowsUpdate" in methods.csv.</summary>
        internal static Dictionary<string, object> Invoke(string work, string host, Dictionary<string, object> given)
        {
            if (work == "pending")
                return new() { ["PendingReboot"] = IsRestartPending(host), ["ReturnValue"] = 0u };
            var results = new Dictionary<string, object> { ["HResult"] = 0, ["ReturnValue"] = 0u };
            IReadOnlyList<Record> offered = Pending(host);
            given.TryGetValue("SearchCriteria", out object? criteria);
            given.TryGetValue("Updates", out object? updates);
            given.TryGetValue("DownloadOnly", out object? downloadsOnly);
            if (work == "scan")
                results["Updates"] = offered
                    .Take(FindsPending($"{criteria}") ? offered.Count : 0)
                    .Select(Instance)
                    .ToArray();
            else if (work != "download" && downloadsOnly is not true)
            {
                int wanted = work == "apply" ? offered.Count : Lines.Items(updates).Count();
                if (wanted > 0 && !Install(host, wanted))
                    (results["HResult"], results["ReturnValue"]) = (
                        AllUpdatesFailed,
                        unchecked((uint)AllUpdatesFailed)
                    );
                results["RebootRequired"] = IsRestartPending(host);
            }
            return results;
        }

        private static PSObject Instance(Record update) =>
            new CimInstance(
                new CimClass("root/Microsoft/Windows/WindowsUpdate", "MSFT_WUUpdate", null, ""),
                null,
                new[]
                {
                    Property("Description", update["Description"]),
                    Property("KBArticleID", Article(update)),
                    Property("MsrcSeverity", Severity),
                    Property("RevisionNumber", 1u),
                    Property("Title", update["Title"]),
                    Property("UpdateID", update["UpdateID"]),
                }
            ).Shown;

        private static CimProperty Property(string name, object? value) =>
            new(new CimDeclaration(name, CimValues.TypeOf(value), CimFlags.Property, ""), value);
    }
}
