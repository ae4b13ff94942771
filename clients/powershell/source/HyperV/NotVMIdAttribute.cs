// Get-VM -ClusterObject accepts pipeline input of any type, so a GUID would bind to both it and -Id and leave the
// parameter set ambiguous. This attribute makes -ClusterObject decline input that is meant for -Id.
#nullable enable
using System;
using System.Management.Automation;

namespace Wsfcsim
{
    internal sealed class NotVMIdAttribute : ArgumentTransformationAttribute
    {
        public override object? Transform(EngineIntrinsics engineIntrinsics, object? inputData)
        {
            if (inputData == null)
                return null;
            PSObject input = PSObject.AsPSObject(inputData);
            object? id = input.BaseObject is PSCustomObject ? input.Properties["Id"]?.Value : input;
            if (id == null || PSObject.AsPSObject(id).BaseObject is not Guid)
                return inputData;
            // PowerShell tries the other parameters only if the inner exception is a failed cast.
            const string message = "A cluster group or resource is expected. Use -Id for the ID of a virtual machine.";
            throw new ArgumentTransformationMetadataException(message, new PSInvalidCastException(message));
        }
    }
}
