// Gives placeholders the size and path of their disks, because scripts add up Length and compare FullName with the
// paths that Hyper-V reports. Other files keep .NET's values.
#nullable enable
using System.IO;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;

namespace Wsfcsim
{
    public static class PlaceholderProperties
    {
        /// <summary>For Update-TypeData.</summary>
        public static TypeData[] Types() =>
            new[]
            {
                Of<FileInfo>(nameof(FullName), nameof(DirectoryName), nameof(Length), nameof(LengthString)),
                Of<DirectoryInfo>(nameof(FullName)),
            };

        private static TypeData Of<T>(params string[] properties)
        {
            var type = new TypeData(typeof(T)) { IsOverride = true };
            foreach (string name in properties)
                type.Members[name] = new CodePropertyData(name, typeof(PlaceholderProperties).GetMethod(name));
            return type;
        }

        public static string FullName(PSObject item)
        {
            var real = (FileSystemInfo)item.BaseObject;
            return HostDrives.SimulatedPath(real) ?? real.FullName;
        }

        public static string? DirectoryName(PSObject item)
        {
            var real = (FileInfo)item.BaseObject;
            return HostDrives.SimulatedPath(real) is string path
                ? path.Substring(0, System.Math.Max(path.LastIndexOf('\\'), @"C:\".Length))
                : real.DirectoryName;
        }

        public static object? Length(PSObject item)
        {
            var real = (FileInfo)item.BaseObject;
            string? source = HostDrives.SimulatedPath(real) == null ? null : HostDrives.CurrentSource(real.FullName);
            Record? disk =
                source == null ? null : Library.Peek("Get-ChildItem " + Lines.Quote(source)).FirstOrDefault();
            return disk?.Get<long>("Length") ?? (real.Exists ? real.Length : (long?)null);
        }

        /// <summary>The column Length of Get-ChildItem.</summary>
        public static string LengthString(PSObject item) => $"{Length(item)}";
    }
}
