// A remote block runs on another computer, so it must not stop a process of this one.
#nullable enable
using System.Diagnostics;
using System.Linq;
using System.Management.Automation;
using System.Management.Automation.Runspaces;

namespace Wsfcsim
{
    public static class RealProcesses
    {
        /// <summary>Replaces the method Kill in the runspace that gets this type.</summary>
        internal static TypeData WithoutKill() =>
            new(typeof(Process))
            {
                Members = { ["Kill"] = new CodeMethodData("Kill", typeof(RealProcesses).GetMethod(nameof(Kill))) },
            };

        public static void Kill(PSObject process, bool withChildren = false) => throw Refusal();

        private static ArgumentTransformationMetadataException Refusal()
        {
            Gaps.Record(GapKind.Feature, "stopping a process of a host");
            return new(
                $"The block runs on {Library.Visited}, whose processes are not modelled. "
                    + "To stop a process of your real computer, do that outside the block."
            );
        }

        /// <summary>For the parameters of Stop-Process. No process has a name such as "vmms on NODE2".</summary>
        internal sealed class ArgumentAttribute(bool isName) : ArgumentTransformationAttribute
        {
            public override object? Transform(EngineIntrinsics engineIntrinsics, object? inputData) =>
                Library.Visited is not string host ? inputData
                : isName ? Lines.Items(inputData).Select(name => $"{name} on {host}").ToArray()
                : throw Refusal();
        }
    }
}
