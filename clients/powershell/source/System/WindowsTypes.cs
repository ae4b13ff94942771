// Replacements for .NET types that work only on Windows. TypeNames registers them.
#nullable enable
using System;
using System.Globalization;
using System.Linq;

namespace Wsfcsim.Windows
{
    /// <summary>A session runs as the domain's administrator, with elevation.</summary>
    public sealed class WindowsIdentity
    {
        internal const string AdministratorsSid = "S-1-5-32-544",
            UsersSid = "S-1-5-32-545";

        private WindowsIdentity() => PropertyGaps.AddLacking(new(this));

        public static WindowsIdentity GetCurrent() => new WindowsIdentity();

        public string Name { get; } = HostFacts.Here.NetBiosDomain + @"\Administrator";
        public string AuthenticationType { get; } = "Kerberos";
        public bool IsAuthenticated { get; } = true;
        public bool IsSystem { get; }
        public string[] Groups { get; } = { AdministratorsSid, UsersSid };
    }

    public sealed class WindowsPrincipal
    {
        private static readonly string[] Roles =
        {
            "Administrator",
            "Administrators",
            @"BUILTIN\Administrators",
            "544",
            WindowsIdentity.AdministratorsSid,
            "User",
            "Users",
            @"BUILTIN\Users",
            "545",
            WindowsIdentity.UsersSid,
        };

        public WindowsPrincipal(WindowsIdentity identity)
        {
            Identity = identity;
            PropertyGaps.AddLacking(new(this));
        }

        public WindowsIdentity Identity { get; }

        /// <summary>Takes a WindowsBuiltInRole, a group's name, a RID or a SID.</summary>
        public bool IsInRole(object role) => Roles.Contains(role.ToString(), StringComparer.OrdinalIgnoreCase);
    }

    /// <summary>Converts CIM_DATETIME, which ends with the offset from UTC in minutes.</summary>
    public static class ManagementDateTimeConverter
    {
        private const string Format = "yyyyMMddHHmmss.ffffff";

        public static DateTime ToDateTime(string dmtfDate) =>
            new DateTimeOffset(
                DateTime.ParseExact(dmtfDate.Substring(0, Format.Length), Format, CultureInfo.InvariantCulture),
                TimeSpan.FromMinutes(Convert.ToInt32(dmtfDate.Substring(Format.Length), CultureInfo.InvariantCulture))
            ).LocalDateTime;

        public static string ToDmtfDateTime(DateTime date) =>
            date.ToString(Format, CultureInfo.InvariantCulture)
            + new DateTimeOffset(date).Offset.TotalMinutes.ToString("+000;-000", CultureInfo.InvariantCulture);
    }
}
