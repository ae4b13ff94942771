#nullable enable
using System.Management.Automation;

namespace Wsfcsim
{
    /// <summary>
    /// Refuses a parameter of a function, and MissingNames records the gap. A mock accepts the parameter, because
    /// Pester copies only PowerShell's own attributes.
    /// </summary>
    public sealed class NotModelledAttribute : ValidateArgumentsAttribute
    {
        protected override void Validate(object arguments, EngineIntrinsics engineIntrinsics) =>
            throw new PSNotImplementedException("The parameter is not modelled.");
    }
}
