// Makes the names of some .NET types mean their replacements in scripts.
#nullable enable
using System;
using System.Collections;
using System.Linq;
using System.Management.Automation;
using System.Reflection;

namespace Wsfcsim.Windows
{
    public static class TypeNames
    {
        private static readonly (string Name, Type Replacement)[] All =
        {
            ("Environment", typeof(HostEnvironment)),
            ("Diagnostics.EventLog", typeof(HostEventLog)),
            ("Diagnostics.Stopwatch", typeof(HostStopwatch)),
            ("Management.ManagementDateTimeConverter", typeof(ManagementDateTimeConverter)),
            ("Management.ManagementObject", typeof(ManagementObject)),
            ("Net.Dns", typeof(HostDns)),
            ("Net.NetworkInformation.IPGlobalProperties", typeof(HostIPGlobalProperties)),
            ("Security.Principal.WindowsIdentity", typeof(WindowsIdentity)),
            ("Security.Principal.WindowsPrincipal", typeof(WindowsPrincipal)),
        };

        private static IDictionary? Table(string type, string field) =>
            typeof(PSObject)
                .Assembly.GetType("System.Management.Automation." + type)
                ?.GetField(field, BindingFlags.NonPublic | BindingFlags.Static)
                ?.GetValue(null) as IDictionary;

        // PowerShell has no public way to do this, and only its built-in accelerators take precedence over loaded
        // assemblies. If a later version lacks these tables, the names keep their usual meaning.
        public static void Replace()
        {
            lock (All)
            {
                IDictionary? accelerators = Table("TypeAccelerators", "builtinTypeAccelerators");
                if (accelerators == null || accelerators.Contains(All[0].Name))
                    return;
                foreach ((string name, Type replacement) in All.Concat(FileTypes.Make()))
                    accelerators[name] = accelerators["System." + name] = replacement;
                accelerators["Stopwatch"] = typeof(HostStopwatch); // after `using namespace`
                accelerators["ciminstance"] = typeof(CimInstance);
                accelerators["Microsoft.Management.Infrastructure.CimInstance"] = typeof(CimInstance);
                accelerators["CimSession"] = typeof(CimSession);
                accelerators["Microsoft.Management.Infrastructure.CimSession"] = typeof(CimSession);
                accelerators["Microsoft.PowerShell.Commands.RestartComputerTimeoutException"] =
                    typeof(RestartComputerTimeoutException);
                Table("Language.TypeCache", "s_cache")?.Clear();
            }
        }
    }
}
