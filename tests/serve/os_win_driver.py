"""Drives the unedited os-win against the server of os_win.sh.

Usage: os_win_driver.py FOLDER_OF_WINDOWS_CTYPES WSFCSIM
"""

import concurrent.futures
import ctypes
import importlib
import subprocess
import sys
import types
import unittest

TIMEOUT_SECONDS = 60
VMS = [f"VM{number}" for number in range(1, 6)]


def load_os_win():
    """Does what os-win does by itself on Windows: it binds the DLLs that its cluster code uses."""
    for name in ("eventlet", "oslo_log.log", "oslo_utils.excutils", "oslo_concurrency.lockutils"):
        importlib.import_module(name)  # these call libraries of Linux, so they need the true types
    sys.path.insert(0, sys.argv[1])
    importlib.import_module("windows_ctypes").become_windows()
    importlib.import_module("os_win.utils.winapi.libs.clusapi").register()
    kernel32 = ctypes.windll.kernel32
    importlib.import_module("os_win.utils.winapi.libs.kernel32").lib_handle = types.SimpleNamespace(
        GetLastError=kernel32.GetLastError,
        SetLastError=kernel32.SetLastError,
        FormatMessageA=lambda *_: 0,
        LocalFree=lambda _: None,
    )
    cluster_utils = importlib.import_module("os_win.utils.compute.clusterutils")
    return cluster_utils.ClusterUtils(), importlib.import_module("os_win.exceptions")


def tell(*lines):
    """Runs lines of the scenario language on the server.  A false check raises an exception."""
    subprocess.run([sys.argv[2], "shell"], input="\n".join(lines) + "\n", text=True, check=True)


class Migrations(unittest.TestCase):
    def setUp(self):
        tell("reset")

    def test_twenty_in_a_row(self):
        for run in range(20):
            node = ("HV2", "HV1")[run % 2]
            CLUSTER.live_migrate_vm("VM1", node, TIMEOUT_SECONDS)
            tell(f"check group VM1 OwnerNode {node}", "check group VM1 State Online")

    def test_behind_others_in_the_queue(self):
        tell(*(f"Move-ClusterVirtualMachineRole {vm} -Node HV2 -Wait 0 | Out-Null" for vm in VMS[:4]))
        CLUSTER.live_migrate_vm("VM5", "HV2", TIMEOUT_SECONDS)
        tell("check group VM5 OwnerNode HV2", "check group VM1 OwnerNode HV2")

    def test_five_at_once(self):
        with concurrent.futures.ThreadPoolExecutor(len(VMS)) as threads:
            list(threads.map(lambda vm: CLUSTER.live_migrate_vm(vm, "HV2", TIMEOUT_SECONDS), VMS))
        tell(*(f"check group {vm} OwnerNode HV2" for vm in VMS))

    def test_a_staged_failure(self):
        tell("fault migration VM1 fails=0x80070569")
        with self.assertRaises(ERRORS.ClusterGroupMigrationFailed):
            CLUSTER.live_migrate_vm("VM1", "HV2", TIMEOUT_SECONDS)
        # It must not have given up before the failure.
        tell("check vm VM1 MigrationState 5", "check group VM1 OwnerNode HV1")


if __name__ == "__main__":
    CLUSTER, ERRORS = load_os_win()
    unittest.main(argv=sys.argv[:1])
