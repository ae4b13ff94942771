// Scripts create ClusterParameter objects and pipe them to Set-ClusterParameter (example 3 of its page).
#nullable enable
using System;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell
{
    public sealed partial class ClusterParameter
    {
        public ClusterParameter() { }

        public ClusterParameter(ClusterObject clusterObject, string name, object? value)
        {
            ClusterObject = clusterObject ?? throw new ArgumentNullException(nameof(clusterObject));
            Name = name;
            Value = value is PSObject wrapped ? wrapped.BaseObject : value;
            ParameterType = Wsfcsim.PropertyList.TypeOf(Value);
            IsReadOnly = false;
        }
    }
}
