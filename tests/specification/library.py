"""Calls the functions of libclusapi in a form that fits into one line of statements.txt."""
import ctypes
import re
from typing import Any, Callable

RETURNS_HANDLE = re.compile(r"Open|Create(?!ClusterResourceType)|.*OpenEnum|GetCluster.*Key$|AddClusterNode")
RETURNS_BOOL = re.compile(r"Close|CanResource|GetClusterResourceNetworkName")
STATE_UNKNOWN = -1


class Handle(ctypes.c_void_p):
    """An open handle.  It equals 0, so that a row can expect the status of success."""

    kind = ""  # "Group", "Node" and so on, as in the names of functions; "" for a cluster

    def __eq__(self, other: object) -> bool:
        return other == 0

    def __repr__(self) -> str:
        return "0"


def wide(text: str) -> bytes:
    return (text + "\0").encode("utf-16le", "surrogatepass")


def c_argument(value: Any) -> Any:
    if isinstance(value, str):
        return wide(value)
    return ctypes.c_uint64(value) if isinstance(value, int) else value


class Library:
    """library.Name(...) returns the function's status, state or Handle.  After a failure it returns the last error."""

    def load(self, path: str) -> None:
        self.dll = ctypes.CDLL(path)
        self.dll.WsfcsimCommand.restype = ctypes.c_char_p

    def __getattr__(self, name: str) -> Callable[..., Any]:
        function = getattr(self.dll, name)
        function.restype = Handle if RETURNS_HANDLE.match(name) else ctypes.c_int32

        def call(*arguments: Any) -> Any:
            result = function(*map(c_argument, arguments))
            if isinstance(result, Handle):
                return result if result.value else self.dll.GetLastError()
            if RETURNS_BOOL.match(name):
                return 0 if result else self.dll.GetLastError() or "FALSE"
            return self.dll.GetLastError() if result == STATE_UNKNOWN else result

        return call

    def of_kind(self, pattern: str, kind: str) -> Callable[..., Any]:
        """Returns OpenClusterGroup for "OpenCluster%s" and "Group"."""
        return getattr(self, pattern % kind)


api = Library()
