#nullable enable
using System.Collections;
using System.Linq;
using System.Management.Automation;

namespace Wsfcsim
{
    /// <summary>
    /// Records a gap where Windows has ValidateNotNull or ValidateNotNullOrEmpty. It refuses nothing, because a right
    /// script's value can be empty only here, as $env:COMPUTERNAME is before the import.
    /// </summary>
    internal sealed class EmptyArgumentAttribute : ValidateArgumentsAttribute
    {
        private readonly string _parameter;
        private readonly bool _onlyNull;

        public EmptyArgumentAttribute(string parameter, string validation) =>
            (_parameter, _onlyNull) = (parameter, validation == "NotNull");

        private bool IsRefused(object? value) => value == null || (!_onlyNull && value is "" or IList { Count: 0 });

        protected override void Validate(object? arguments, EngineIntrinsics engineIntrinsics)
        {
            if (IsRefused(arguments) || (arguments is IList items && items.Cast<object?>().Any(IsRefused)))
                Gaps.Record(GapKind.Behaviour, "an empty argument that Windows refuses: " + _parameter);
        }
    }
}
