// Migrates WEB to HV2, for own_time.sh.  Usage: Mover sleep|delay|listener SECONDS checked|ignored
using System;
using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text;
using System.Threading;
using System.Threading.Tasks;

static class Mover
{
    const uint StartMigration = 0x01600004;
    const uint ChangeResourceState = 0x100;
    const int ResourceOnline = 2;

    [DllImport("clusapi.dll")]
    static extern nint OpenCluster(nint name);

    [DllImport("clusapi.dll", CharSet = CharSet.Unicode)]
    static extern nint OpenClusterResource(nint cluster, string name);

    [DllImport("clusapi.dll")]
    static extern nint CreateClusterNotifyPort(nint port, nint cluster, uint filter, nint key);

    [DllImport("clusapi.dll", CharSet = CharSet.Unicode)]
    static extern int ClusterResourceControl(nint vm, nint node, uint code, string input, int size, nint a, int b, nint c);

    [DllImport("clusapi.dll", CharSet = CharSet.Unicode)]
    static extern int GetClusterResourceState(nint vm, StringBuilder node, ref int units, nint group, nint groupUnits);

    [DllImport("clusapi.dll")]
    static extern int GetClusterNotify(nint port, out nint key, out uint change, byte[] name, ref int units, int limit);

    static bool HasArrived(nint vm)
    {
        int units = 64;
        var owner = new StringBuilder(units);
        return GetClusterResourceState(vm, owner, ref units, 0, 0) == ResourceOnline && owner.ToString() == "HV2";
    }

    static void Listen(nint vm, nint port)
    {
        for (int units = 256; !HasArrived(vm); units = 256)
            GetClusterNotify(port, out _, out _, new byte[2 * units], ref units, Timeout.Infinite);
    }

    static async Task<int> Main(string[] arguments)
    {
        TimeSpan limit = TimeSpan.FromSeconds(int.Parse(arguments[1]));
        nint cluster = OpenCluster(0);
        nint vm = OpenClusterResource(cluster, "Virtual Machine WEB");
        nint port = CreateClusterNotifyPort(-1, cluster, ChangeResourceState, 0);
        if (ClusterResourceControl(vm, 0, StartMigration, "HV2", 8, 0, 0, 0) != 0)
            return 1;
        if (arguments[0] == "listener")
            Task.Run(() => Listen(vm, port)).Wait(limit);
        for (var watch = Stopwatch.StartNew(); arguments[0] != "listener" && watch.Elapsed < limit && !HasArrived(vm); )
        {
            if (arguments[0] == "sleep")
                Thread.Sleep(1000);
            else
                await Task.Delay(1000);
        }
        return arguments[2] == "ignored" || HasArrived(vm) ? 0 : 1;
    }
}
