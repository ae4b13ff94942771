// The updates, collections and results that the COM objects of UpdateAgent.cs return.
#nullable enable
using System;
using System.Collections;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

namespace Wsfcsim.UpdateAgent
{
    public sealed class AgentCollection<T> : AgentObject, IEnumerable<T>
    {
        private readonly List<T> _items = new();

        public int Count => _items.Count;
        public bool? ReadOnly =>
            StandInProperties.TryGet(new(this), "UpdateCollection", nameof(ReadOnly), out object? supplied)
                ? LanguagePrimitives.IsTrue(supplied)
                : PropertyGaps.Unknown<bool?>("UpdateCollection", nameof(ReadOnly));
        public T this[int index] => _items[index];

        /// <summary>Returns the index of the new item.</summary>
        public int Add(T item) => ((IList)_items).Add(item ?? throw new ArgumentNullException(nameof(item)));

        public void RemoveAt(int index) => _items.RemoveAt(index);

        public void Clear() => _items.Clear();

        public IEnumerator<T> GetEnumerator() => _items.GetEnumerator();

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }

    public sealed class Update : AgentObject
    {
        private readonly Record _row;

        internal Update(Record row) => _row = row;

        private string Id => _row.Text("UpdateID");
        private bool NeedsRestart => _row.Get<bool>("RebootRequired");
        private HostStore Downloads => new(Host, "downloads");

        public string Title => _row.Text("Title");
        public string Description => _row.Text("Description");
        public string MsrcSeverity { get; } = HostUpdates.Severity;
        public AgentCollection<string> KBArticleIDs => new() { HostUpdates.Article(_row) };
        public AgentCollection<PSObject> Categories { get; } =
            new() { CustomObject.From("UpdateCategory", new { Name = HostUpdates.Category }) };
        public PSObject Identity => CustomObject.From("UpdateIdentity", new { UpdateID = Id, RevisionNumber = 1 });
        public PSObject InstallationBehavior => HostUpdates.InstallationBehavior(_row);
        public bool EulaAccepted { get; private set; } = true;
        public bool IsInstalled => HostUpdates.Pending(Host).All(one => one.Text("UpdateID") != Id);
        public bool RebootRequired => NeedsRestart && IsInstalled && HostUpdates.IsRestartPending(Host);
        public bool IsDownloaded
        {
            get => Downloads.Read().ContainsKey(Id);
            internal set => Downloads.Write(Id, value);
        }
        public bool IsHidden
        {
            get => false;
            set => Gaps.Record(GapKind.Property, "Update.IsHidden");
        }

        public void AcceptEula() => EulaAccepted = true;
    }

    public sealed class SearchResult : AgentObject
    {
        public int ResultCode { get; } = OperationResult.Succeeded;
        public AgentCollection<Update> Updates { get; } = new();
    }

    /// <summary>The result of a download or an installation. All of its updates have the same result.</summary>
    public sealed class OperationResult
    {
        internal const int Succeeded = 2; // orcSucceeded
        private const int Failed = 4; // orcFailed
        private readonly int _count;

        internal OperationResult(int count, bool succeeded, bool needsRestart) =>
            (_count, ResultCode, RebootRequired) = (count, succeeded ? Succeeded : Failed, needsRestart);

        public int HResult => ResultCode == Succeeded ? 0 : HostUpdates.AllUpdatesFailed;
        public bool RebootRequired { get; }
        public int ResultCode { get; }

        public OperationResult GetUpdateResult(int index) =>
            index >= 0 && index < _count ? this : throw new ArgumentOutOfRangeException(nameof(index));
    }
}
