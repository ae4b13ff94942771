using System.Collections;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Runtime.CompilerServices;

namespace Wsfcsim
{
    /// <summary>
    /// -CimSession is declared with the Windows type, which cannot be instantiated on Linux. This attribute replaces
    /// the argument with a new empty array of that type, and stores the computer names under it.
    /// </summary>
    internal sealed class SessionsAttribute : ArgumentTransformationAttribute
    {
        private static readonly ConditionalWeakTable<object, List<string>> Given =
            new ConditionalWeakTable<object, List<string>>();

        private static object Plain(object value) => value is PSObject wrapped ? wrapped.BaseObject : value;

        public override object Transform(EngineIntrinsics engine, object input)
        {
            IEnumerable items = LanguagePrimitives.GetEnumerable(input) ?? new[] { input };
#pragma warning disable CA1825 // The array is a key, so the shared Array.Empty would not work.
            var token = new Microsoft.Management.Infrastructure.CimSession[0];
#pragma warning restore CA1825
            Given.Add(
                token,
                items
                    .Cast<object>()
                    .Select(Plain)
                    .Select(item => (item as CimSession)?.ComputerName ?? item?.ToString() ?? ".")
                    .ToList()
            );
            return token;
        }

        /// <summary>The computer names of -CimSession, or null if it was not given.</summary>
        internal static List<string> Computers(ClusterCmdlet cmdlet) =>
            cmdlet.Value<object>("CimSession") is object token && Given.TryGetValue(token, out List<string> names)
                ? names
                : null;
    }
}
