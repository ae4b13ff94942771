// What the guest of a VM reports: the answer of `show guest`.
#nullable enable
using System;
using System.Collections.Generic;
using System.Linq;
using System.Security;
using Microsoft.FailoverClusters.PowerShell;

namespace Wsfcsim
{
    internal sealed class GuestFacts
    {
        private readonly Record _record;

        private GuestFacts(Record record)
        {
            _record = record;
        }

        /// <summary>Finds a guest by its name or address, or by the name of its VM. Null if there is none.</summary>
        internal static GuestFacts? Find(string name)
        {
            try
            {
                return new GuestFacts(Library.Run("show guest " + Lines.Quote(name)).Values[0]);
            }
            catch (ClusterCmdletException)
            {
                return null;
            }
        }

        internal bool IsReporting => _record.Get<bool>("Reporting");
        internal string FullName => _record.Text("FullyQualifiedDomainName");
        internal string OSName => _record.Text("OSName");
        internal string[] Addresses => _record.Get<string[]>("IPAddresses");

        private IEnumerable<(string Name, string Data)> Pairs()
        {
            yield return ("FullyQualifiedDomainName", FullName);
            yield return ("OSName", OSName);
            yield return ("NetworkAddressIPv4", string.Join(";", Addresses));
            yield return ("NetworkAddressIPv6", "");
            yield return ("ProcessorArchitecture", "9"); // x64
            if (_record.Get<Version?>("OSVersion") is not Version version)
                yield break;
            yield return ("OSVersion", $"{version}");
            yield return ("OSMajorVersion", $"{version.Major}");
            yield return ("OSMinorVersion", $"{version.Minor}");
            yield return ("OSBuildNumber", $"{version.Build}");
        }

        private static string Property(string name, string? value, string type = "string") =>
            $"<PROPERTY NAME=\"{name}\" TYPE=\"{type}\">"
            + (value == null ? "" : $"<VALUE>{SecurityElement.Escape(value)}</VALUE>")
            + "</PROPERTY>";

        /// <summary>GuestIntrinsicExchangeItems: instances of Msvm_KvpExchangeDataItem, in CIM-XML.</summary>
        internal string[] ExchangeItems() =>
            Pairs()
                .Where(pair => IsReporting)
                .Select(pair =>
                    "<INSTANCE CLASSNAME=\"Msvm_KvpExchangeDataItem\">"
                    + Property("Caption", null)
                    + Property("Data", pair.Data)
                    + Property("Description", null)
                    + Property("ElementName", null)
                    + Property("InstanceID", null)
                    + Property("Name", pair.Name)
                    + Property("Source", "2", "uint16")
                    + "</INSTANCE>"
                )
                .ToArray();
    }
}
