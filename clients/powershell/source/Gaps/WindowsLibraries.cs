// Resolves the DLLs that a script declares, as with Add-Type: ClusAPI is the simulator's, and the others are gaps.
#nullable enable
using System;
using System.Linq;
using System.Reflection;
using System.Runtime.Loader;
using System.Text.RegularExpressions;
using Resolver = System.Func<System.Reflection.Assembly, string, System.IntPtr>;

namespace Wsfcsim
{
    internal static class WindowsLibraries
    {
        /// <summary>
        /// .NET asks its resolvers for a library that it cannot find. That of PowerShell throws for an assembly that
        /// has no file, without naming the library, so it is not asked for those.
        /// </summary>
        internal static void Watch()
        {
            AssemblyLoadContext context = AssemblyLoadContext.Default;
            FieldInfo? field = typeof(AssemblyLoadContext).GetField("_resolvingUnmanagedDll", RunningScript.AnyMember);
            if (field == null)
            {
                Gaps.Record(GapKind.Feature, "finding calls of DLLs in this version of .NET");
                return;
            }
            Delegate[] others = (field.GetValue(context) as Resolver)?.GetInvocationList() ?? Array.Empty<Delegate>();
            field.SetValue(context, new Resolver((assembly, name) => Resolve(others, assembly, name)));
        }

        private static IntPtr Resolve(Delegate[] others, Assembly assembly, string name)
        {
            string stem = Regex.Replace(name.ToLowerInvariant(), @"\.dll$", "");
            IntPtr library = Library.LoadForScript(stem.Substring(stem.LastIndexOf('\\') + 1));
            if (library != IntPtr.Zero)
                return library;
            library = others
                .Cast<Resolver>()
                .Where(_ => assembly.Location != "")
                .Select(resolve => resolve(assembly, name))
                .FirstOrDefault(one => one != IntPtr.Zero);
            // Parts of .NET and of PowerShell also probe for libraries of Linux.
            if (library == IntPtr.Zero && !Regex.IsMatch(name, @"^(lib|/|System\.)|\.so\b"))
                Gaps.Record(
                    GapKind.Feature,
                    $"the DLL {stem}.dll" + (AnsibleModules.Current is string module ? $" in Ansible's {module}" : "")
                );
            return library;
        }
    }
}
