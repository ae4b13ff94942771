"""Steps for the cluster database.  A step that fails returns its status."""
from ctypes import Structure, byref, c_uint32, c_void_p
from typing import Any, Callable

from data import dword, room
from library import Handle, api
from objects import KEY_ALL

REG_DWORD, CLUSREG_SET_VALUE, ERROR_MORE_DATA = 4, 1, 234


class BatchCommand(Structure):
    _fields_ = [("kind", c_uint32), ("options", c_uint32), ("rest", c_void_p * 4)]


def made(function: Callable, *arguments: Any) -> Any:
    """Calls a function that returns a handle through its last argument."""
    handle = Handle()
    return function(*arguments, byref(handle)) or handle


def key(parent: Handle, name: str) -> Any:
    return made(api.ClusterRegOpenKey, parent, name, KEY_ALL)


def new_key(parent: Handle, name: str) -> Any:
    handle = Handle()
    return api.ClusterRegCreateKey(parent, name, 0, KEY_ALL, None, byref(handle), None) or handle


def disposition(parent: Handle, name: str) -> tuple[int, int]:
    """The status of ClusterRegCreateKey, and whether it created (1) or opened (2) the key."""
    result = c_uint32()
    return api.ClusterRegCreateKey(parent, name, 0, KEY_ALL, None, byref(Handle()), byref(result)), result.value


def store(parent: Handle, name: str, value_type: int = REG_DWORD, data: bytes = b"\1\0\0\0") -> int:
    return api.ClusterRegSetValue(parent, name, value_type, data, len(data))


def value(parent: Handle, name: str, size: int = 99) -> Any:
    """The value's bytes.  If the buffer is too small, the status and the size that is needed."""
    buffer, used = room(), c_uint32(size)
    status = api.ClusterRegQueryValue(parent, name, None, buffer, byref(used))
    return (status, used.value) if status == ERROR_MORE_DATA else status or buffer.raw[:used.value]


def key_info(parent: Handle) -> Any:
    """The number of subkeys, their longest name, the number of values, their longest name, and the largest value."""
    numbers = [c_uint32() for _ in range(5)]
    return api.ClusterRegQueryInfoKey(parent, *map(byref, numbers), None, None) or [number.value for number in numbers]


def batch(parent: Handle, *steps: tuple[int, str]) -> Any:
    """Commits the commands.  If that fails, returns the status and the number of the failed command."""
    handle, failed = made(api.ClusterRegCreateBatch, parent), c_uint32()
    for command, name in steps:
        data = (REG_DWORD, dword(1), 4) if command == CLUSREG_SET_VALUE else (0, None, 0)
        api.ClusterRegBatchAddCommand(handle, command, name, *data)
    status = api.ClusterRegCloseBatch(handle, 1, byref(failed))
    return status and (status, failed.value)


def commands(read_next: Callable, handle: Handle) -> list[tuple[int, int]]:
    """The kind and the options of each command in a reply or a batch notification."""
    found, command = [], BatchCommand()
    while read_next(handle, byref(command)) == 0:
        found.append((command.kind, command.options))
    return found


def read_batch(parent: Handle, name: str, *flags: int) -> Any:
    """The reply to a batch that reads one value.  With flags, the batch is closed with the Ex function."""
    handle = made(api.ClusterRegCreateReadBatch, parent)
    if not isinstance(handle, Handle):
        return handle
    api.ClusterRegReadBatchAddCommand(handle, "", name)
    reply = made(api.ClusterRegCloseReadBatchEx if flags else api.ClusterRegCloseReadBatch, handle, *flags)
    return commands(api.ClusterRegReadBatchReplyNextCommand, reply) if isinstance(reply, Handle) else reply
