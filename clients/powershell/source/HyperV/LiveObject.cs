// Objects that follow later changes, as Hyper-V's do. Scripts wait for a change by reading a property in a loop.
#nullable enable
using System;
using System.Collections.Generic;
using System.Diagnostics;
using System.Management.Automation;
using Wsfcsim;

namespace Microsoft.HyperV.PowerShell
{
    public abstract class LiveObject
    {
        private long _calls = Library.Calls;
        private readonly Stopwatch _age = Stopwatch.StartNew(); // a real sleep makes no call, but lets time pass
        private bool _deleted;

        internal Record Row { get; set; } = null!;

        /// <summary>The line that reads the object again.</summary>
        private protected abstract string Query { get; }

        /// <summary>A property that is not a member of the library's answer; otherwise null.</summary>
        private protected virtual object? Compute(string property) => null;

        private protected T Get<T>(string property)
        {
            if (_calls != Library.Calls || _age.ElapsedMilliseconds >= MachineReading.Lasts)
            {
                IReadOnlyList<Record> rows = Library.Run(Query).Values;
                _deleted = rows.Count == 0;
                Row = _deleted ? Row : rows[0];
                _calls = Library.Calls;
                _age.Restart();
            }
            return (property == "IsDeleted" ? _deleted : Compute(property)) is object value
                ? LanguagePrimitives.ConvertTo<T>(value)
                : Row.Get<T>(property);
        }

        public override bool Equals(object? obj) => obj is LiveObject other && other.Query == Query;

        public override int GetHashCode() => StringComparer.Ordinal.GetHashCode(Row.Text("Id"));
    }

    public sealed partial class VMIntegrationComponent : LiveObject
    {
        private protected override string Query =>
            $"Get-VMIntegrationService -VMName {Lines.Exact(Row.Text("VMName"))} -Name {Lines.Quote(Row.Text("Name"))}";

        private protected override object? Compute(string property) =>
            property switch
            {
                "OperationalStatus" => Row.Both<VMIntegrationComponentOperationalStatus>(property),
                "StatusDescription" => Row.Both<string>(property),
                _ => null,
            };
    }
}
