// MoveVm VM NODE: live-migrates a VM, and follows the migration to its end.
//
// On Linux it runs on a simulated cluster, on Windows on the one this node belongs to.
// The VM's resource must have its default name; move_vm.c finds it by its type.
// According to MS-CMRP, servers after Windows Server 2008 R2 answer the control code with
// ERROR_INVALID_FUNCTION. migration-test/vm.c then falls back on MoveClusterGroupEx.
using System;
using System.ComponentModel;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json.Nodes;

static class MoveVm {
  const uint StartMigration = 0x01600004; // CLUSCTL_RESOURCE_VM_START_MIGRATION
  const uint GetReadOnlyPrivateProperties = 0x0100007D, GetPrivateProperties = 0x01000081;
  const uint ChangeResourceProperty = 0x800, EFail = 0x80004005;
  const int ResourceOnline = 2, WaitTimeout = 258, ErrorIoPending = 997;
  const int NameUnits = 260, ListBytes = 16384, SilentSecondsMax = 3600;
  static readonly IntPtr InvalidHandle = new IntPtr(-1);
  static readonly string[] States = { "None", "Setup", "Data Transfer", "Move", "Canceled", "Failure" };

  [DllImport("clusapi.dll", CharSet = CharSet.Unicode, SetLastError = true)]
  static extern IntPtr OpenCluster(string name);
  [DllImport("clusapi.dll", CharSet = CharSet.Unicode, SetLastError = true)]
  static extern IntPtr OpenClusterResource(IntPtr cluster, string name);
  [DllImport("clusapi.dll", SetLastError = true)]
  static extern IntPtr CreateClusterNotifyPort(IntPtr port, IntPtr cluster, uint filter, IntPtr key);
  [DllImport("clusapi.dll")]
  static extern int ClusterResourceControl(
    IntPtr resource, IntPtr node, uint code, byte[] input, int inSize, [Out] byte[] output, int outSize, out int size);
  [DllImport("clusapi.dll", CharSet = CharSet.Unicode)]
  static extern int GetClusterResourceState(
    IntPtr resource, StringBuilder node, ref int units, IntPtr group, IntPtr groupUnits);
  [DllImport("clusapi.dll", CharSet = CharSet.Unicode)]
  static extern int GetClusterNotify(
    IntPtr port, out IntPtr key, out uint change, StringBuilder name, ref int units, uint milliseconds);
  [DllImport("clusapi.dll")]
  static extern bool CloseClusterNotifyPort(IntPtr port);
  [DllImport("clusapi.dll")]
  static extern bool CloseClusterResource(IntPtr resource);
  [DllImport("clusapi.dll")]
  static extern bool CloseCluster(IntPtr cluster);
  [DllImport("resutils.dll", CharSet = CharSet.Unicode)]
  static extern int ResUtilFindDwordProperty(byte[] list, int size, string name, out uint value);
  // Only the simulator has these two.
  [DllImport("clusapi.dll")]
  static extern IntPtr WsfcsimCommand([MarshalAs(UnmanagedType.LPUTF8Str)] string line);
  [DllImport("clusapi.dll")]
  static extern void WsfcsimFree(IntPtr answer);

  static void Check(string what, int status, int alsoAccepted = 0) {
    if (status != 0 && status != alsoAccepted)
      throw new Win32Exception(status, what);
  }

  static IntPtr Opened(string what, IntPtr handle) =>
    handle != IntPtr.Zero ? handle : throw new Win32Exception(Marshal.GetLastWin32Error(), what);

  static (int State, string Owner) StateAndOwner(IntPtr vm) {
    int units = NameUnits;
    var owner = new StringBuilder(units);
    int state = GetClusterResourceState(vm, owner, ref units, IntPtr.Zero, IntPtr.Zero);
    return (state, owner.ToString().ToUpperInvariant());
  }

  // Reads a DWORD from the property list that the control code returns.
  static uint ReadProperty(IntPtr vm, uint code, string name) {
    var list = new byte[ListBytes];
    Check(name, ClusterResourceControl(vm, IntPtr.Zero, code, null, 0, list, list.Length, out int size));
    Check(name, ResUtilFindDwordProperty(list, size, name, out uint value));
    return value;
  }

  // Prints each MigrationState until the attempt has ended, and returns the name of the last one.
  static string Follow(IntPtr vm, IntPtr port) {
    for (uint printed = 0, silentSeconds = 0; silentSeconds < SilentSecondsMax;) {
      uint state = ReadProperty(vm, GetPrivateProperties, "MigrationState");
      if (state != printed)
        Console.WriteLine($"  MigrationState {state} ({States[state]})");
      printed = state;
      if (States[state] is "None" or "Canceled" or "Failure")
        return States[state];
      int units = NameUnits;
      int status = GetClusterNotify(port, out _, out _, new StringBuilder(units), ref units, 1000);
      Check("GetClusterNotify", status, WaitTimeout);
      silentSeconds = status == WaitTimeout ? silentSeconds + 1 : 0;
    }
    throw new Win32Exception(WaitTimeout, "MigrationState");
  }

  // The cause of a failure and its code are in the event log, which is no part of ClusAPI.
  static void PrintCause(string source) {
    if (OperatingSystem.IsWindows()) {
      Console.Error.WriteLine($"See event 21502 in the System log of {source}.");
      return;
    }
    IntPtr answer = WsfcsimCommand(
      "Get-WinEvent -FilterHashtable @{LogName='System';Id=21502} -MaxEvents 1 -ComputerName " + source);
    if (JsonNode.Parse(Marshal.PtrToStringUTF8(answer))["values"] is JsonArray { Count: > 0 } events)
      Console.Error.WriteLine((string)events[0]["Message"]);
    WsfcsimFree(answer);
  }

  // Returns the program's exit code.
  static int Migrate(IntPtr vm, IntPtr port, string name, string node) {
    string source = StateAndOwner(vm).Owner;
    byte[] input = Encoding.Unicode.GetBytes(node + "\0");
    int status = ClusterResourceControl(vm, IntPtr.Zero, StartMigration, input, input.Length, null, 0, out _);
    Check("CLUSCTL_RESOURCE_VM_START_MIGRATION", status, ErrorIoPending);
    Console.WriteLine($"{name}: the migration to {node} has begun");
    // MigrationState is also 0 after the loss of the source.
    if (Follow(vm, port) == "None" && StateAndOwner(vm) == (ResourceOnline, node.ToUpperInvariant())) {
      Console.WriteLine($"{name} is on {node}");
      return 0;
    }
    uint reason = ReadProperty(vm, GetReadOnlyPrivateProperties, "MigrationFailureReason");
    Console.Error.WriteLine($"{name} was not migrated: MigrationFailureReason 0x{reason:X8}");
    if (reason == EFail)
      PrintCause(source);
    return 1;
  }

  static int Main(string[] arguments) {
    if (arguments.Length != 2) {
      Console.Error.WriteLine("usage: MoveVm VM NODE");
      return 2;
    }
    try {
      IntPtr cluster = Opened("OpenCluster", OpenCluster(null));
      IntPtr vm = Opened("OpenClusterResource", OpenClusterResource(cluster, "Virtual Machine " + arguments[0]));
      IntPtr port = Opened(
        "CreateClusterNotifyPort",
        CreateClusterNotifyPort(InvalidHandle, cluster, ChangeResourceProperty, IntPtr.Zero));
      int result = Migrate(vm, port, arguments[0], arguments[1]);
      CloseClusterNotifyPort(port);
      CloseClusterResource(vm);
      CloseCluster(cluster);
      return result;
    } catch (Win32Exception error) {
      Console.Error.WriteLine($"{error.Message}: error {error.NativeErrorCode}");
      return 1;
    }
  }
}
