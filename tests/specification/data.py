"""Builds and decodes the buffers of ClusAPI, and describes expected values that are not a single one."""
import ctypes
import re
import struct
from typing import Any, Callable, Iterator

from library import Handle, wide

SYNTAX_NAME, SYNTAX_DWORD, SYNTAX_STRING = 0x40003, 0x10002, 0x10003
STRING_FORMATS, NUMBER_FORMATS = (3, 4), (2, 7)


def dword(*numbers: int) -> bytes:
    return struct.pack(f"<{len(numbers)}I", *numbers)


def text(buffer: Any) -> str:
    """The first string of a buffer."""
    return bytes(buffer).decode("utf-16le", "replace").partition("\0")[0]


def texts(buffer: Any) -> list[str]:
    """The strings of a MULTI_SZ."""
    return [part for part in bytes(buffer).decode("utf-16le", "replace").split("\0") if part]


def room(size: int = 65536) -> ctypes.Array:
    return ctypes.create_string_buffer(size)


def count(number: int = 0) -> Any:
    """A pointer to a DWORD whose new value does not matter."""
    return ctypes.byref(ctypes.c_uint32(number))


def nodes(*handles: Handle) -> tuple:
    """The two arguments for an array of nodes."""
    return len(handles), (Handle * len(handles))(*handles)


def property_list(items: list[tuple[str, int, bytes]]) -> bytes:
    """Each item is a name, a syntax and a value."""
    def sized(syntax: int, data: bytes) -> bytes:
        return dword(syntax, len(data)) + data + bytes(-len(data) % 4)

    return dword(len(items)) + b"".join(sized(SYNTAX_NAME, wide(name)) + sized(*value) + dword(0) for name, *value in items) + dword(0)


def plist(**values: str | int) -> bytes:
    """A property list.  An underscore in a name stands for a space."""
    return property_list([(name.replace("_", " "), *((SYNTAX_STRING, wide(value)) if isinstance(value, str) else (SYNTAX_DWORD, dword(value))))
                          for name, value in values.items()])


def vm(value: int) -> tuple[bytes, int]:
    """The two arguments for the list "Virtual Machine" = value of a move or stop."""
    data = plist(Virtual_Machine=value)
    return data, len(data)


def items_of(data: bytes) -> Iterator[tuple[str, int, bytes]]:
    """The name of each property of a list, and the syntax and the bytes of its first value."""
    at = 4
    for _ in range(struct.unpack_from("<I", data)[0]):
        entries = []
        while data[at:at + 4] != dword(0):
            syntax, size = struct.unpack_from("<II", data, at)
            entries.append((syntax, data[at + 8:at + 8 + size]))
            at += 8 + size + -size % 4
        yield text(entries[0][1]), *entries[1]
        at += 4


def decoded(syntax: int, value: bytes) -> str | int | bytes:
    if syntax & 0xFFFF in STRING_FORMATS:
        return text(value)
    return int.from_bytes(value, "little") if syntax & 0xFFFF in NUMBER_FORMATS else value


def parse(data: bytes) -> dict:
    return {name: decoded(syntax, value) for name, syntax, value in items_of(data)}


class Match:
    """Equals every value that passes the test."""

    def __init__(self, test: Callable[[Any], Any]):
        self.test = test

    def __eq__(self, value: object) -> bool:
        return bool(self.test(value))


def either(*values: Any) -> Match:
    return Match(lambda value: value in values)


def has(*items: Any) -> Match:
    return Match(lambda value: not isinstance(value, int) and all(item in value for item in items))


accepted = either(0, 997)
refused = Match(lambda status: status not in (0, 997, 120))  # 120 only says that we lack the function
ANY = Match(lambda _: True)
GUID = Match(lambda value: re.fullmatch(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", str(value), re.I))
