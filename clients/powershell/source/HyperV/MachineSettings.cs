// Rename-VM.
#nullable enable

namespace Wsfcsim
{
    internal static class MachineSettings
    {
        internal static void Rename(ClusterCmdlet cmdlet) =>
            VirtualMachines.Each(cmdlet, machine =>
                Lines.Send(
                    cmdlet,
                    "Set-VM",
                    "-Name",
                    Lines.Escape(machine.MachineName),
                    "-NewVMName",
                    cmdlet.Value("NewName", "")
                )
            );
    }
}
