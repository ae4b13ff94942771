using System.Collections;
using System.Collections.Specialized;
using System.Management.Automation;

namespace Wsfcsim
{
    /// <summary>Objects of the cluster stand for their names, alone and in lists, where names are expected.</summary>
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
