#!/usr/bin/env python3
"""move_vm.py VM NODE: live-migrates a VM, and follows the migration to its end.

On Linux it runs on a simulated cluster, on Windows on the one this node belongs to.
The VM's resource must have its default name; move_vm.c finds it by its type.
According to MS-CMRP, servers after Windows Server 2008 R2 answer the control code with
ERROR_INVALID_FUNCTION. migration-test/vm.c then falls back on MoveClusterGroupEx.
"""
import contextlib
import ctypes
import json
import os
import sys
from ctypes import byref, c_uint32, c_void_p

CLUSCTL_RESOURCE_VM_START_MIGRATION = 0x01600004
CLUSCTL_RESOURCE_GET_RO_PRIVATE_PROPERTIES = 0x0100007D
CLUSCTL_RESOURCE_GET_PRIVATE_PROPERTIES = 0x01000081
CLUSTER_CHANGE_RESOURCE_PROPERTY = 0x800
CLUSTER_RESOURCE_ONLINE = 2
INVALID_HANDLE_VALUE = c_void_p(-1)
WAIT_TIMEOUT, ERROR_IO_PENDING, E_FAIL = 258, 997, 0x80004005
STATES = ["None", "Setup", "Data Transfer", "Move", "Canceled", "Failure"]
NAME_UNITS, LIST_BYTES, SILENT_SECONDS_MAX = 260, 16384, 3600

if os.name == "nt":
    clusapi, resutils = ctypes.WinDLL("clusapi.dll", use_last_error=True), ctypes.WinDLL("resutils.dll")
    last_error = ctypes.get_last_error
else:
    clusapi, resutils = ctypes.CDLL("libclusapi.so.0", use_errno=True), ctypes.CDLL("libresutils.so.0")
    last_error = ctypes.get_errno


def wide(text):
    """UTF-16 with a terminator.  c_wchar has 32 bits on Linux."""
    return (text + "\0").encode("utf-16-le")


def check(what, status, also_accepted=0):
    if status not in (0, also_accepted):
        sys.exit(f"{what}: error {status}")


@contextlib.contextmanager
def opened(open_handle, close_handle, *arguments):
    open_handle.restype = c_void_p
    handle = c_void_p(open_handle(*arguments))
    if not handle:
        sys.exit(f"{open_handle.__name__}: error {last_error()}")
    try:
        yield handle
    finally:
        close_handle(handle)


def state_and_owner(vm):
    owner, units = ctypes.create_string_buffer(2 * NAME_UNITS), c_uint32(NAME_UNITS)
    state = clusapi.GetClusterResourceState(vm, owner, byref(units), None, None)
    return state, owner.raw[: 2 * units.value].decode("utf-16-le").upper()


def read_property(vm, code, name):
    """Reads a DWORD from the property list that the control code returns."""
    properties, size, value = ctypes.create_string_buffer(LIST_BYTES), c_uint32(), c_uint32()
    check(name, clusapi.ClusterResourceControl(vm, None, code, None, 0, properties, LIST_BYTES, byref(size)))
    check(name, resutils.ResUtilFindDwordProperty(properties, size, wide(name), byref(value)))
    return value.value


def follow(vm, port):
    """Prints each MigrationState until the attempt has ended, and returns the name of the last one."""
    printed = silent_seconds = 0
    while silent_seconds < SILENT_SECONDS_MAX:
        state = read_property(vm, CLUSCTL_RESOURCE_GET_PRIVATE_PROPERTIES, "MigrationState")
        if state != printed:
            print(f"  MigrationState {state} ({STATES[state]})", flush=True)
        printed = state
        if STATES[state] in ("None", "Canceled", "Failure"):
            return STATES[state]
        name, units = ctypes.create_string_buffer(2 * NAME_UNITS), c_uint32(NAME_UNITS)
        status = clusapi.GetClusterNotify(port, byref(c_void_p()), byref(c_uint32()), name, byref(units), 1000)
        check("GetClusterNotify", status, WAIT_TIMEOUT)
        silent_seconds = silent_seconds + 1 if status == WAIT_TIMEOUT else 0
    sys.exit(f"MigrationState: error {WAIT_TIMEOUT}")


def print_cause(source):
    """The cause of a failure and its code are in the event log, which is no part of ClusAPI."""
    if os.name == "nt":
        print(f"See event 21502 in the System log of {source}.", file=sys.stderr)
        return
    line = "Get-WinEvent -FilterHashtable @{LogName='System';Id=21502} -MaxEvents 1 -ComputerName " + source
    with opened(clusapi.WsfcsimCommand, clusapi.WsfcsimFree, line.encode()) as answer:
        for event in json.loads(ctypes.string_at(answer)).get("values", []):
            print(event["Message"], file=sys.stderr)


def migrate(vm, port, name, node):
    """Returns the program's exit code."""
    _, source = state_and_owner(vm)
    destination = wide(node)
    status = clusapi.ClusterResourceControl(
        vm, None, CLUSCTL_RESOURCE_VM_START_MIGRATION, destination, len(destination), None, 0, None
    )
    check("CLUSCTL_RESOURCE_VM_START_MIGRATION", status, ERROR_IO_PENDING)
    print(f"{name}: the migration to {node} has begun")
    # MigrationState is also 0 after the loss of the source.
    if follow(vm, port) == "None" and state_and_owner(vm) == (CLUSTER_RESOURCE_ONLINE, node.upper()):
        print(f"{name} is on {node}")
        return 0
    reason = read_property(vm, CLUSCTL_RESOURCE_GET_RO_PRIVATE_PROPERTIES, "MigrationFailureReason")
    print(f"{name} was not migrated: MigrationFailureReason 0x{reason:08X}", file=sys.stderr)
    if reason == E_FAIL:
        print_cause(source)
    return 1


def main(name, node):
    with opened(clusapi.OpenCluster, clusapi.CloseCluster, None) as cluster:
        resource = wide("Virtual Machine " + name)
        with opened(clusapi.OpenClusterResource, clusapi.CloseClusterResource, cluster, resource) as vm:
            arguments = INVALID_HANDLE_VALUE, cluster, CLUSTER_CHANGE_RESOURCE_PROPERTY, None
            with opened(clusapi.CreateClusterNotifyPort, clusapi.CloseClusterNotifyPort, *arguments) as port:
                return migrate(vm, port, name, node)


if __name__ == "__main__":
    if len(sys.argv) != 3:
        print("usage: move_vm.py VM NODE", file=sys.stderr)
        sys.exit(2)
    sys.exit(main(*sys.argv[1:]))
