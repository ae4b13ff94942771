// Base class of the FailoverClusters and Hyper-V cmdlets: parameter access, pipeline input and errors.
using System;
using System.Collections;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Management.Automation;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    /// <summary>compile.ps1 generates the subclasses from cmdlets.csv and parameters.csv in data/MODULE.</summary>
    public abstract class ClusterCmdlet : PSCmdlet
    {
        internal abstract string CmdletName { get; }
        internal abstract string OutputName { get; }

        /// <summary>Parameters that the real cmdlet has and this one refuses, as NAME or NAME:DEFAULT.</summary>
        internal virtual string[] Unmodelled => Array.Empty<string>();

        /// <summary>The parameters of the C function that take piped cluster objects.</summary>
        internal virtual (string Kind, string Parameter)[] Piped => Array.Empty<(string, string)>();

        /// <summary>Whether the C function has -AsInPowerShell.</summary>
        internal virtual bool DiffersFromScenario => false;
        internal bool ReturnsVMs => OutputName == nameof(Microsoft.HyperV.PowerShell.VirtualMachine);
        protected abstract void Run();

        internal bool HasBegun { get; private set; }

        // A value that asks for nothing, or for what is the case anyway, is as good as leaving the parameter out.
        private void RefuseUnmodelledParameters()
        {
            foreach (string[] parameter in Unmodelled.Select(one => one.Split(':')).Where(one => Has(one[0])))
            {
                string name = parameter[0];
                object value = Value<object>(name);
                if (
                    value is SwitchParameter on
                        ? !on
                        : Lines
                            .Items(value)
                            .All(item =>
                                item is "" || (parameter.Length > 1 && ClusterObject.Same($"{item}", parameter[1]))
                            )
                )
                {
                    MyInvocation.BoundParameters.Remove(name);
                    continue;
                }
                Gaps.Record(GapKind.Parameter, $"{CmdletName} -{name}");
                Refuse(ClusterCmdletException.NotModelled(CmdletName, name), null);
            }
        }

        protected override void BeginProcessing()
        {
            HasBegun = true;
            if (this is IUnmodelledCommand)
                Gaps.Record(GapKind.Command, CmdletName);
            RefuseUnmodelledParameters();
            Library.Tell(
                CmdletName
                    + string.Concat(
                        MyInvocation.BoundParameters.Select(pair =>
                            pair.Value is SwitchParameter
                                ? " -" + pair.Key
                                : $" -{pair.Key} {LanguagePrimitives.ConvertTo<string>(pair.Value)}"
                        )
                    )
            );
        }

        protected override void ProcessRecord()
        {
            RefuseUnmodelledParameters(); // the pipeline binds parameters, too
            if (IsOn("AsJob"))
                CommandJob.Begin(this, null, MyInvocation.MyCommand.Name);
            RunGuarded();
            CommandJob.End(this);
        }

        // These replace the methods of Cmdlet, so that the results of all handlers go to the job of -AsJob.
        internal new void WriteObject(object value) => CommandJob.Write(this, value);

        internal new void WriteWarning(string text) => CommandJob.WriteWarning(this, text);

        internal new void WriteObject(object values, bool enumerate)
        {
            foreach (object value in (enumerate ? LanguagePrimitives.GetEnumerable(values) : null) ?? new[] { values })
                WriteObject(value);
        }

        private void RunGuarded() =>
            Guarded(() =>
            {
                if (Library.IsRehearsal)
                    ManagementComputer.Check(this);
                if (OwnNode.Matters)
                    OwnNode.Check(this);
                if (GetType().Namespace == typeof(Cluster).Namespace) // Hyper-V cmdlets need no cluster connection
                    SessionsAttribute
                        .Computers(this)
                        ?.ForEach(name =>
                            ClusterHandle.Connect(name == "." || ClusterObject.Same(name, "localhost") ? null : name)
                        );
                if (Value<object>("Cluster") is string { Length: > 0 } cluster)
                    ClusterHandle.TryConnect(cluster);
                HostNames.Shorten(this);
                HostNames.NoteCutLinks(this);
                IgnoredInput.Record(this);
                Run();
            });

        private readonly List<object> _collected = new List<object>();
        private Action _finish;

        /// <summary>Keeps an input object.  When the pipeline ends, `finish` runs once with all of them.</summary>
        internal void Collect<T>(T item, Action<IEnumerable<T>> finish)
        {
            _collected.Add(item);
            _finish = () => finish(_collected.Cast<T>());
        }

        protected override void EndProcessing()
        {
            if (_finish != null)
                Guarded(_finish);
        }

        private void Guarded(Action work)
        {
            try
            {
                JobClock.CatchUp();
                HostDrives.Import();
                work();
                HostDrives.ExportAfter(CmdletName);
            }
            catch (ClusterCmdletException e)
            {
                Refuse(e, null);
            }
            catch (Exception e) when (e is PSInvalidCastException || e is WildcardPatternException)
            {
                Refuse(ClusterCmdletException.Said(e.Message, ClusApi.InvalidParameter), null);
            }
            CimSubscription.Deliver();
            if (Library.TakeWarning() is string warning)
                WriteWarning(warning);
        }

        /// <summary>Reports an error. Only one with EndsCommand can be terminating.</summary>
        internal void Refuse(ClusterCmdletException e, object target)
        {
            ErrorRecord record = ErrorRecords.Of(this, e, target);
            if (e.EndsCommand && !e.IsNoConnection)
                ThrowTerminatingError(record);
            CommandJob.WriteError(this, record);
        }

        /// <summary>The item that Each works on.</summary>
        internal object Target { get; private set; }

        /// <summary>Runs the action for each item. An error is reported, and the next item still runs.</summary>
        internal void Each<T>(IEnumerable<T> items, Action<T> action)
        {
            foreach (T item in items)
                try
                {
                    if (Stopping)
                        return;
                    Target = item;
                    action(item);
                }
                catch (ClusterCmdletException e)
                {
                    Refuse(e, item);
                }
        }

        // --- arguments ---

        internal bool Has(string parameter) => MyInvocation.BoundParameters.ContainsKey(parameter);

        internal bool IsOn(string parameter) =>
            MyInvocation.BoundParameters.TryGetValue(parameter, out object value) && value is SwitchParameter on && on;

        internal T Value<T>(string parameter, T absent = default)
        {
            if (!MyInvocation.BoundParameters.TryGetValue(parameter, out object value) || value == null)
                return absent;
            return value is T same
                ? same
                : (T)LanguagePrimitives.ConvertTo(value, typeof(T), CultureInfo.InvariantCulture);
        }

        /// <summary>Returns a parameter as a list of strings, or null if it was not given.</summary>
        internal List<string> Texts(string parameter)
        {
            object value = Value<object>(parameter);
            value = value is PSObject wrapped ? wrapped.BaseObject : value;
            return value == null ? null
                : value is string || !(value is IEnumerable items) ? new List<string> { value.ToString() }
                : items.Cast<object>().Where(item => item != null).Select(item => item.ToString()).ToList();
        }

        /// <summary>-Cluster, or the node of a remote script block; null for the session's cluster.</summary>
        internal string ClusterName => Value<string>("Cluster") ?? Library.Visited;

        /// <summary>Like ClusterName, but an input object brings the one that it was read with.</summary>
        internal string Side => (Input as ClusterObject)?.ClusterName ?? ClusterName;

        /// <summary>The pipeline input or -InputObject, or null.</summary>
        internal object Input => Value<PSObject>("InputObject")?.BaseObject;

        /// <summary>Whether the input is the object to act on. A piped cluster only selects the cluster.</summary>
        internal bool HasTarget => Has("InputObject") && !(Input is Cluster);

        /// <summary>Whether the real cmdlet has -WhatIf and -Confirm.</summary>
        internal virtual bool Asks => false;

        /// <summary>The question that the real cmdlet asks without -Force, or null.</summary>
        internal virtual Confirmation Confirmation => null;

        internal bool IsConfirmed(string target) => Confirmation?.IsGiven(this, target) != false;

        // This replaces the method of Cmdlet, so that no handler can leave out the question of -Force.
        internal new bool ShouldProcess(string target) =>
            Unattended.Ask(this, "-Confirm:$false", () => base.ShouldProcess(target)) && IsConfirmed(target);

        /// <summary>The piped or named resources, without those that -WhatIf or -Confirm excludes.</summary>
        internal IEnumerable<ClusterResource> Resources(string parameter)
        {
            if (HasTarget && Input is not (ClusterResource or ClusterSharedVolume or string))
                throw new ClusterCmdletException(
                    $"A ClusterResource is expected, not a {Input?.GetType().Name ?? "null"}.",
                    ClusApi.InvalidParameter
                );
            List<string> names = HasTarget ? new List<string> { Input.ToString() } : Texts(parameter);
            if (names == null || names.Count == 0)
                throw new ClusterCmdletException($"{CmdletName} needs a name: -{parameter}.", ClusApi.InvalidParameter);
            return names.Where(name => !Asks || ShouldProcess(name)).Select(name => new ClusterResource(name, Side));
        }

        // --- ClusAPI calls ---

        /// <summary>Throws if the object has been removed. Reading its name does not show that.</summary>
        internal static void CheckExists(ClusterObject target) =>
            Ask(target, $"The object '{target}' could not be read.", _ => 0);

        /// <summary>
        /// Opens the object and passes its handle to `call`. Throws with `sentence` as the message unless the status is
        /// success or ERROR_IO_PENDING.
        /// </summary>
        internal static int Ask(ClusterObject target, string sentence, Func<ClusterHandle, int> call)
        {
            try
            {
                using (ClusterHandle handle = target.Open())
                {
                    int status = call(handle);
                    if (status != ClusApi.Success && status != ClusApi.IoPending)
                        throw new ClusterCmdletException(null, status);
                    return status;
                }
            }
            catch (ClusterCmdletException e)
            {
                throw e.About(sentence);
            }
        }
    }
}
