"""Migrates WEB to HV2, for own_time.sh.  Usage: mover.py sleep|event|listener SECONDS checked|ignored

With "event" and "listener", the main thread waits in Event.wait() while another one polls or listens.
"""

import ctypes
import sys
import threading
import time
from ctypes import byref, c_uint32, c_void_p

START_MIGRATION, CHANGE_RESOURCE_STATE, RESOURCE_ONLINE = 0x01600004, 0x100, 2

clusapi = ctypes.CDLL("libclusapi.so.0")
for opens in (clusapi.OpenCluster, clusapi.OpenClusterResource, clusapi.CreateClusterNotifyPort):
    opens.restype = c_void_p


def wide(text: str) -> bytes:
    return (text + "\0").encode("utf-16-le")


def has_arrived(vm: c_void_p) -> bool:
    owner, units = ctypes.create_string_buffer(128), c_uint32(64)
    state: int = clusapi.GetClusterResourceState(vm, owner, byref(units), None, None)
    return state == RESOURCE_ONLINE and owner.raw.startswith(wide("HV2"))


def watch(vm: c_void_p, port: c_void_p, wait: str, arrived: threading.Event) -> None:
    name = ctypes.create_string_buffer(512)
    while not has_arrived(vm):
        if wait == "listener":
            clusapi.GetClusterNotify(port, byref(c_void_p()), byref(c_uint32()), name, byref(c_uint32(256)), 1000)
        else:
            time.sleep(1)
    arrived.set()


def main(wait: str, seconds: str, result: str) -> int:
    cluster = c_void_p(clusapi.OpenCluster(None))
    vm = c_void_p(clusapi.OpenClusterResource(cluster, wide("Virtual Machine WEB")))
    port = c_void_p(clusapi.CreateClusterNotifyPort(c_void_p(-1), cluster, CHANGE_RESOURCE_STATE, None))
    if clusapi.ClusterResourceControl(vm, None, START_MIGRATION, wide("HV2"), len(wide("HV2")), None, 0, None) != 0:
        return 1
    if wait == "sleep":
        deadline = time.monotonic() + int(seconds)
        while not has_arrived(vm) and time.monotonic() < deadline:
            time.sleep(1)
    else:
        arrived = threading.Event()
        threading.Thread(target=watch, args=(vm, port, wait, arrived), daemon=True).start()
        arrived.wait(int(seconds))
    return 0 if result == "ignored" or has_arrived(vm) else 1


sys.exit(main(*sys.argv[1:]))
