using System.Collections;
using System.Collections.Specialized;
using System.Management.Automation;

namespace Wsfcsim
{
    /// <summary>Converts cluster objects to their names for parameters that expect a list of names.</summary>
    internal sealed class NamesAttribute : ArgumentTransformationAttribute
    {
        public override object Transform(EngineIntrinsics engine, object input)
        {
            object value = input is PSObject wrapped ? wrapped.BaseObject : input;
            if (value == null)
                return null;
            var names = new StringCollection();
            if (value is string || !(value is IEnumerable items))
                names.Add(value.ToString());
            else
                foreach (object item in items)
                    names.Add(item?.ToString());
            return names;
        }
    }
}
