// The COM objects that search for, download and install the updates of a host (docs/testing/windows-update.md).
#nullable enable
using System;
using System.Linq;
using System.Runtime.InteropServices;

namespace Wsfcsim.UpdateAgent
{
    /// <summary>data/Windows/members.csv lists the properties that each class has only on Windows.</summary>
    public abstract class AgentObject
    {
        private protected AgentObject() => PropertyGaps.AddLacking(new(this));

        private protected string Host { get; } = Library.Computer;
    }

    public abstract class AgentClient : AgentObject
    {
        public string ClientApplicationID { get; set; } = "";
    }

    public sealed class SystemInformation : AgentObject
    {
        public bool RebootRequired => HostUpdates.IsRestartPending(Host);
    }

    public sealed class UpdateSession : AgentClient
    {
        public UpdateSearcher CreateUpdateSearcher() => new() { ClientApplicationID = ClientApplicationID };

        public UpdateDownloader CreateUpdateDownloader() => new() { ClientApplicationID = ClientApplicationID };

        public UpdateInstaller CreateUpdateInstaller() => new() { ClientApplicationID = ClientApplicationID };
    }

    public sealed class UpdateSearcher : AgentClient
    {
        public SearchResult Search(string criteria)
        {
            var result = new SearchResult();
            if (HostUpdates.FindsPending(criteria))
                foreach (Record row in HostUpdates.Pending(Host))
                    result.Updates.Add(new Update(row));
            return result;
        }
    }

    public abstract class UpdateOperation : AgentClient
    {
        private const int NoUpdate = unchecked((int)0x80240024); // WU_E_NO_UPDATE

        public AgentCollection<Update>? Updates { get; set; }

        private protected Update[] Begin()
        {
            HostUpdates.RecordIfRemote();
            return Updates?.Count > 0 ? Updates.ToArray() : throw Marshal.GetExceptionForHR(NoUpdate)!;
        }
    }

    public sealed class UpdateDownloader : UpdateOperation
    {
        public OperationResult Download()
        {
            Update[] updates = Begin();
            Array.ForEach(updates, update => update.IsDownloaded = true);
            return new OperationResult(updates.Length, succeeded: true, needsRestart: false);
        }
    }

    public sealed class UpdateInstaller : UpdateOperation
    {
        public bool ForceQuiet { get; set; }
        public bool IsBusy => HostTasks.IsInstalling(Host);
        public bool RebootRequiredBeforeInstallation => HostUpdates.IsRestartPending(Host);

        public OperationResult Install()
        {
            Update[] updates = Begin();
            bool succeeded = HostUpdates.Install(Host, updates.Length);
            return new OperationResult(updates.Length, succeeded, updates[0].RebootRequired);
        }
    }
}
