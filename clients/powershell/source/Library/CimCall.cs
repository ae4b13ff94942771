// One call of a cmdlet that Windows implements with CIM.  It has CIM's errors, none of which ends the command.
#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Reflection;
using System.Text.RegularExpressions;
using Microsoft.FailoverClusters.PowerShell;
using CimException = Microsoft.Management.Infrastructure.CimException;

namespace Wsfcsim
{
    internal sealed class CimCall
    {
        private readonly ClusterCmdlet _cmdlet;
        private readonly bool _needsHost;

        /// <summary>The parameters that take piped objects.  C receives those objects as -StorageObject.</summary>
        private readonly FieldInfo[] _piped;

        internal CimCall(ClusterCmdlet cmdlet, bool needsHost)
        {
            _cmdlet = cmdlet;
            _needsHost = needsHost;
            _piped = Array.FindAll(cmdlet.GetType().GetFields(), field =>
                field.GetCustomAttributes<ParameterAttribute>().Any(one => one.ValueFromPipeline)
            );
        }

        internal static string SessionAt(string? computer) =>
            (computer ?? Library.Visited ?? ManagementComputer.Here) is string name
                ? " -CimSession " + Lines.Quote(name)
                : "";

        // This cmdlet gives a scenario less.
        private static string Begin(string cmdlet) => cmdlet == "Get-Volume" ? "Get-Volume -ForCim" : cmdlet;

        private static IEnumerable<Record> ByDisk(Answer answer) =>
            answer.Values.OrderBy(row => row.Get<uint?>("DiskNumber"));

        /// <summary>All results of a cmdlet on a host, for the CIM class that has them as its instances.</summary>
        internal static IEnumerable<Record> Read(string cmdlet, CimPlace place) =>
            ByDisk(Library.Run(Begin(cmdlet) + SessionAt(place.Host)).OrThrow());

        /// <summary>The ObjectIds of a pool's objects have a colon, and those of a host have none.</summary>
        internal static bool IsOfHost(Record row) => !row.Text("ObjectId").Contains(':');

        /// <summary>Only the Storage cmdlets take piped objects.  The lists of New-Volume are settings.</summary>
        private bool SelectsStorageObjects =>
            _piped.Length > 0 && !_cmdlet.CmdletName.StartsWith("New-", StringComparison.Ordinal);

        /// <summary>
        /// $null, and the character 0 that it becomes in a list of drive letters, select no storage object.
        /// C would take $null for an empty text, which a volume without a letter has.
        /// </summary>
        private bool KeepValuesThatCanMatch()
        {
            Dictionary<string, object> bound = _cmdlet.MyInvocation.BoundParameters;
            foreach (string name in bound.Keys.Except(_piped.Select(field => field.Name)).ToList())
            {
                if (name == "CimSession" || _cmdlet.GetType().GetField(name)?.FieldType.IsArray != true)
                    continue;
                object[] values = Lines.Items(bound[name]).Where(value => !$"{value}".Contains('\0')).ToArray();
                if (values.Length == 0)
                {
                    Report(ClusterCmdletException.NoValue(name));
                    return false;
                }
                bound[name] = values;
            }
            return true;
        }

        internal void Run()
        {
            if (SelectsStorageObjects && !KeepValuesThatCanMatch())
                return;
            if (Array.Find(_piped, field => _cmdlet.Has(field.Name)) is not FieldInfo given)
                RunFor(null);
            else
                foreach (object input in Lines.Items(_cmdlet.Value<object>(given.Name)))
                    RunFor(PSObject.AsPSObject(input));
        }

        // As on Windows, an input object brings the computer that it was read from.
        private void RunFor(PSObject? input)
        {
            IEnumerable<string?>? sessions = SessionsAttribute.Computers(_cmdlet);
            foreach (string? computer in sessions ?? new[] { input?.Properties["PSComputerName"]?.Value as string })
                try
                {
                    RunAt(computer, input == null ? null : IdOf(input));
                }
                catch (CimError e)
                {
                    CommandJob.WriteError(_cmdlet, CimCommand.RecordOf(e));
                }
                catch (ClusterCmdletException e)
                {
                    Report(e);
                }
        }

        private void RunAt(string? computer, string? id)
        {
            if (_cmdlet.Asks && !_cmdlet.ShouldProcess(id ?? "the selected storage objects"))
                return;
            Answer answer = Library.Run(
                Begin(_cmdlet.CmdletName)
                    + Lines.Arguments(_cmdlet, Array.ConvertAll(_piped, field => field.Name))
                    + (id == null ? "" : " -StorageObject " + Lines.Quote(id))
                    + SessionAt(_needsHost ? CimPlace.Of(computer).Host : computer)
            );
            foreach (string warning in answer.Warnings.Concat(answer.Notices))
                _cmdlet.WriteWarning(warning);
            foreach (Record row in ByDisk(answer))
            {
                PSObject shown = InstanceOf(row, computer) ?? CustomObjectOf(row, computer);
                if (computer != null)
                    shown.Properties.Add(new PSNoteProperty("PSShowComputerName", true)); // adds that column
                _cmdlet.WriteObject(shown);
            }
            foreach (ClusterCmdletException error in answer.Errors)
                Report(error);
        }

        private string IdOf(PSObject input)
        {
            object? id =
                input.BaseObject is not CimInstance instance ? input.Properties["ObjectId"]?.Value
                : _piped.Any(field => field.FieldType == typeof(CimInstance)) ? instance.Row?.Related("ObjectId")
                : null;
            if (id is string text)
                return text;
            Gaps.RecordInput(input, _cmdlet.CmdletName);
            throw CimError.Wrong($"An object of a storage subsystem is expected, not '{input}'.");
        }

        // A type name such as ...CimInstance#root/StandardCimv2/MSFT_NetIPAddress names a class of data/Cim.
        private PSObject? InstanceOf(Record row, string? computer)
        {
            Match name = Regex.Match(row.ClassName ?? "", @"#(.+)/(\w+)$");
            if (!name.Success || !(_needsHost || (name.Groups[2].Value == "MSFT_PhysicalDisk" && IsOfHost(row))))
                return null;
            CimClass type = CimSchema.Find(name.Groups[1].Value, name.Groups[2].Value);
            return new FactRow(CimPlace.Of(computer), type, row).Instance().Shown;
        }

        private static PSObject CustomObjectOf(Record row, string? computer)
        {
            PSObject shown = row.ToCustomObject(row.ClassName);
            foreach (string name in row.Names)
                if (row[name] is decimal) // only a duration has a fraction
                    shown.Properties[name].Value = row.Get<TimeSpan>(name);
                else if (name.EndsWith("Latency", StringComparison.Ordinal))
                    shown.Properties[name].Value = row.Get<double>(name);
            if (row["IsPrimordial"] is true && row.Get<ulong>("Size") == 0) // it counts only the drives for a pool
                foreach (string name in new[] { "Size", "AllocatedSize" })
                    shown.Properties.Add(
                        new GapMember(new PropertyGap("MSFT_StoragePool", name, GapKind.Value), row[name])
                        {
                            Of = shown,
                        }
                    );
            // In a list of several kinds of fault domains, only the drives have the properties of a drive.
            if (row["Type"] is "StorageScaleUnit")
                foreach (
                    string name in WindowsCatalog
                        .Properties("MSFT_StorageFaultDomain")
                        .Except(WindowsCatalog.Properties("MSFT_StorageScaleUnit"))
                )
                    shown.Properties.Remove(name);
            shown.Properties.Add(new PSNoteProperty("PSComputerName", computer));
            return shown;
        }

        private void Report(ClusterCmdletException e) =>
            CommandJob.WriteError(
                _cmdlet,
                e.Id == null
                    ? CimCommand.RecordOf(e)
                    : new ErrorRecord(new CimException(e.Message, e), e.Id, e.Category, null)
            );
    }
}
