#nullable enable
using System.Management.Automation;
using System.Reflection;

namespace Wsfcsim
{
    internal static class CustomObject
    {
        /// <summary>Creates a custom object with the properties of an anonymous one.</summary>
        internal static PSObject From(string typeName, object values)
        {
            PSObject result = Extend(new PSObject(), values);
            result.TypeNames.Insert(0, typeName);
            return PropertyGaps.AddLacking(result);
        }

        internal static PSObject Extend(PSObject target, object values)
        {
            foreach (PropertyInfo property in values.GetType().GetProperties())
                target.Properties.Add(new PSNoteProperty(property.Name, property.GetValue(values)), true);
            return target;
        }
    }
}
