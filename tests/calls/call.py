"""Makes one call by the letters of call_shapes.def, with valid pointers and true sizes."""
import ctypes
import struct
from typing import Any

from data import SYNTAX_DWORD, SYNTAX_STRING, dword, property_list, text
from library import api, wide
from tables import Function

MORE_DATA = 234
ACCEPTED = (0, 997, 5024)  # ERROR_SUCCESS, ERROR_IO_PENDING and ERROR_RESOURCE_PROPERTIES_STORED
GUARD = b"\xa5" * 16
BUFFERS = "owb123"  # a step gives their size, or None for NULL
# The layouts of outputs, as the module struct writes them.  Unpacking ignores their padding.
FIXED = {"d": "I", "Q": "Q", "f": "Iq", "H": "P", "V": "I3H128s128s4I", "B": "IIPPI", "R": "IIPPPI"}
ITEMS = {"1": "II" + "IP" * 2, "2": "I" + "IP" * 2 + "IIPI" + "IP" * 2, "3": "I" + "IP" * 6}


class Failure(Exception):
    """A check has failed.  The text names the kind of failure."""


class Filter(ctypes.Structure):
    _fields_ = [("type", ctypes.c_uint32), ("flags", ctypes.c_uint64)]


def is_given(letters: str, place: int) -> bool:
    """Whether a step names this argument.  Outputs of a fixed size and the lengths of inputs follow from the others."""
    before, letter, after = f" {letters} "[place:place + 3]
    return letter not in FIXED and letter not in "nrx" and not (letter == "v" and (before in "iAo" or after == "L"))


def as_bytes(value: Any) -> bytes:
    """A list is a property list.  Its items are (name, number or text) or (name, syntax, value)."""
    if isinstance(value, list):
        return property_list([(name, syntax[0] if syntax else SYNTAX_STRING if isinstance(data, str) else SYNTAX_DWORD, as_bytes(data))
                              for name, *syntax, data in value])
    return wide(value) if isinstance(value, str) else dword(value) if isinstance(value, int) else value


class Call:
    """After the call it has `status`, the `handle` that was opened, `outputs`, and the arguments with the sizes that it `asks` for."""

    def __init__(self, function: Function, given: tuple):
        self.blocks: list[ctypes.Array] = []  # keeps the memory alive
        self.written: list[tuple] = []  # for each output: its letter, its block, the block of its size, and its place in `given`
        self.handle, self.outputs, self.asks = None, [], list(given)
        entry = getattr(api.dll, function.name)
        entry.restype = ctypes.c_void_p if function.failure == "HANDLE" else ctypes.c_int32
        arguments = [value if isinstance(value, Filter) else ctypes.c_uint64(value or 0) for value in self.arguments(function, given)]
        api.dll.SetLastError(0)
        self.status = result = entry(*arguments)
        if function.failure in ("HANDLE", "BOOLEAN", "CLOSE", "COUNT", "STATE") or "GetEnumCount" in function.name:
            self.status = api.dll.GetLastError() if result in ((-1,) if function.failure == "STATE" else (0, None)) else 0
            self.handle, self.outputs = (result, []) if function.failure == "HANDLE" else (None, [result])
        for letter, block, size, place in self.written:
            if block is not None and block[-len(GUARD):] != GUARD:
                raise Failure(f"{function.name} writes past a buffer")
            if size is not None and self.status in (0, MORE_DATA):
                self.read_buffer(letter, block, struct.unpack("I", size)[0], place)
            elif self.status == 0:
                self.read_structure(letter, block)

    def keep(self, data: bytes) -> int:
        self.blocks.append(ctypes.create_string_buffer(data, len(data)))
        return ctypes.addressof(self.blocks[-1])

    def array(self, layout: str, items: list) -> int:
        return self.keep(b"".join(struct.pack(layout + "0P", *item) for item in items))

    def arguments(self, function: Function, given: tuple) -> list:
        arguments, values = [], enumerate(given)
        for position, letter in enumerate(function.letters):
            if is_given(function.letters, position):
                place, value = next(values)
                arguments += self.buffer(letter, value, place) if letter in BUFFERS else self.input(letter, value)
            elif letter in FIXED:
                size = struct.calcsize(FIXED[letter] + ("" if letter in "dV" else "0P"))
                arguments.append(self.keep(dword(size if letter == "V" else 0).ljust(size, b"\0") + GUARD))
                self.written.append((letter, self.blocks[-1], None, None))
            elif letter == "x":
                arguments.append(None)
        return arguments

    def input(self, letter: str, value: Any) -> list:
        if letter in "vqh" or value is None:
            return [value, 0] if letter == "i" else [value]
        if letter in "ti":
            data = as_bytes(value)
            return [self.keep(data), len(data)] if letter == "i" else [self.keep(data)]
        if letter == "L":
            return [len(value), self.array("P", [[handle or 0] for handle in value])]
        if letter == "A":
            return [self.array("IQ", value), len(value)]
        if letter == "C":
            version, name, nodes, addresses, access_point = value
            return [self.keep(struct.pack(
                "IPIPIP?I28x", version, self.keep(wide(name)), len(nodes), self.array("P", [[self.keep(wide(node))] for node in nodes]),
                len(addresses), self.array("PI", [(self.keep(wide(address)), bits) for address, bits in addresses]), False, access_point))]
        return [Filter(*value) if letter == "F" else self.keep(dword(*value))]

    def buffer(self, letter: str, room: int | None, place: int) -> list:
        start = None if room is None else self.keep(bytes(room * (2 if letter == "w" else 1)) + GUARD)
        size = self.keep(dword(0 if letter == "o" else room or 0))
        self.written.append((letter, start and self.blocks[-2], self.blocks[-1], place))
        return [start, room, size] if letter == "o" else [start, size]

    def read_buffer(self, letter: str, block: Any, size: int, place: int) -> None:
        self.asks[place] = size + 1 if letter == "w" else size  # the length of a text does not count its NUL
        if block is None or self.status == MORE_DATA:
            self.outputs.append(size)
        elif letter in ITEMS:  # each pointer follows its size
            fields = struct.unpack_from(ITEMS[letter], block)
            self.outputs += [field and ctypes.string_at(field, fields[i - 1]) if ITEMS[letter][i] == "P" else field for i, field in enumerate(fields)]
        else:
            self.outputs.append(text(block) if letter == "w" else block[:size])

    def read_structure(self, letter: str, block: Any) -> None:
        fields = struct.unpack_from(FIXED[letter], block)
        if letter == "H":
            self.handle = fields[0]
        else:
            self.outputs += [*fields[:2], ctypes.string_at(*fields[-2:])] if letter in "BR" else fields
