using System.Collections;
using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;
using System.Runtime.CompilerServices;

namespace Wsfcsim
{
    /// <summary>-CimSession has Windows' type, of which Linux cannot make an object.  Names and sessions of
    /// New-CimSession become an empty array of that type, by which their computers are found again.</summary>
    internal sealed class SessionsAttribute : ArgumentTransformationAttribute
    {
        private static readonly ConditionalWeakTable<object, List<string>> Given =
            new ConditionalWeakTable<object, List<string>>();

        private static object Plain(object value) => value is PSObject wrapped ? wrapped.BaseObject : value;

        public override object Transform(EngineIntrinsics engine, object input)
        {
            IEnumerable items = LanguagePrimitives.GetEnumerable(input) ?? new[] { input };
            var token = new Microsoft.Management.Infrastructure.CimSession[0];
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

        /// <summary>Null without -CimSession.</summary>
        internal static List<string> Computers(ClusterCmdlet cmdlet) =>
            cmdlet.Value<object>("CimSession") is object token && Given.TryGetValue(token, out List<string> names)
                ? names
                : null;
    }
}
