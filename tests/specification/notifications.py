"""Steps that create the notification port `port`, and read it."""
from ctypes import Structure, byref, c_int64, c_uint32
from typing import Any, Callable

from data import count, room, text
from library import Handle, api
from objects import settle, variables

NEW_PORT, NOTIFY_KEY = Handle(-1), 7


class Filter(Structure):
    _fields_ = [("type", c_uint32), ("flags", c_int64)]


def watch(changes: int, handle: Handle | None = None) -> Any:
    """Creates a port of version 1, for all objects or for one."""
    port = variables["port"] = api.CreateClusterNotifyPort(NEW_PORT, variables["c"], 0 if handle else changes, NOTIFY_KEY)
    return api.RegisterClusterNotify(port, changes, handle, NOTIFY_KEY) if handle else port


def events(wait: bool = True) -> list[tuple[int, str]]:
    """The change and the name of each notification of version 1.  With `wait`, two minutes pass first."""
    found, change, name = [], c_uint32(), room(512)
    if wait:
        settle()
    while api.GetClusterNotify(variables["port"], room(8), byref(change), name, count(200), 0) == 0:
        found.append((change.value, text(name)))
    return found


def watch2(object_type: int, flags: int, handle: Handle | None = None) -> Any:
    """Creates a port of version 2, for all objects of a type or for one."""
    wanted, lost_notifications = Filter(object_type, flags), Filter(1, 0x200)
    first = lost_notifications if handle else wanted
    port = variables["port"] = api.CreateClusterNotifyPortV2(NEW_PORT, variables["c"], byref(first), 1, NOTIFY_KEY)
    return api.RegisterClusterNotifyV2(port, wanted, handle, NOTIFY_KEY) if handle else port


def events2(decode: Callable = bytes, wait: bool = True) -> list[tuple]:
    """The flag, buffer, object ID, parent ID, name and type of each notification of version 2."""
    found: list[tuple] = []
    if wait:
        settle()
    while True:
        told, buffer, size, strings = Filter(), room(), c_uint32(65536), [room(512) for _ in range(4)]
        arguments = [argument for string in strings for argument in (string, count(200))]
        if api.GetClusterNotifyV2(variables["port"], room(8), byref(told), buffer, byref(size), *arguments, 0) != 0:
            return found
        found.append((told.flags, decode(buffer.raw[:size.value]) if size.value else b"", *map(text, strings)))


def event2(decode: Callable = bytes) -> tuple | None:
    """The last notification of events2() without its flag, or None."""
    found = events2(decode)
    return found[-1][1:] if found else None
