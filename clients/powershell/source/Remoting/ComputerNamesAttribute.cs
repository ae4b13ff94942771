#nullable enable
using System;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;

namespace Wsfcsim
{
    /// <summary>
    /// Converts nodes and lists to names before PowerShell chooses a parameter for a positional argument. Unlike a
    /// cmdlet, a function gives up when the argument cannot be converted to the type of its default parameter set.
    /// </summary>
    [AttributeUsage(AttributeTargets.Property | AttributeTargets.Field)]
    public sealed class ComputerNamesAttribute : ArgumentTransformationAttribute
    {
        public override object? Transform(EngineIntrinsics engineIntrinsics, object? inputData)
        {
            object?[] items = LanguagePrimitives.GetEnumerable(inputData)?.Cast<object?>().ToArray()
                ?? new[] { inputData };
            bool forAnotherParameter = items.Any(item =>
                item == null || PSObject.AsPSObject(item).BaseObject is ScriptBlock or PSSession or Uri or Guid
            );
            return forAnotherParameter ? inputData : LanguagePrimitives.ConvertTo<string[]>(items);
        }
    }
}
