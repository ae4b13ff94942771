"""Steps that open, read and change the objects of the cluster.  A step that fails returns its status."""
import ctypes
import struct
from ctypes import byref, c_uint32
from typing import Any, Callable

from data import accepted, count, dword, parse, plist, room, text
from library import Handle, api, wide

READ, ALL, KEY_ALL = 0x80000000, 0x10000000, 0xF003F
SERVICE = "Generic Service"
CONTROL_OBJECTS = ["Resource", "ResourceType", "Group", "Node", "Network", "NetInterface", "", "GroupSet"]  # from 1
GET_NAME, GET_ID, GET_COMMON, GET_PRIVATE, GET_VOLUME_INFO = 0x29, 0x39, 0x59, 0x81, 0x225
SET_COMMON, SET_PRIVATE = 0x40005E, 0x400086

# The variables of the running row: those of open_handles(), and those that it sets with :=.
variables: dict[str, Any] = {}


def kind(name: str, handle: Any) -> Any:
    """Marks a handle with the kind of its object, which the other steps need."""
    if isinstance(handle, Handle):
        handle.kind = name
    return handle


def obj(of_kind: str, name: str) -> Any:
    return kind(of_kind, api.of_kind("OpenCluster%s", of_kind)(variables["c"], name))


def open_handles() -> None:
    variables["c"] = api.OpenCluster(None)
    for of_kind, names in {
        "Node": dict(N1="N1", N2="N2", N3="N3"),
        "Group": dict(A="A", G="G", H="H", E="E", CORE="Cluster Group", SPARE="Available Storage"),
        "Network": dict(LAN="LAN", LM="LM"),
        "NetInterface": dict(NIC="N3 - LM"),
        "Resource": dict(r1="r1", r2="r2", r3="r3", h1="h1", VM="Virtual Machine A",
                         CONFIG="Virtual Machine Configuration A", NAME="Cluster Name", IP="Cluster IP Address",
                         D1="Cluster Disk 1", D2="Cluster Disk 2", D3="Cluster Disk 3"),
    }.items():
        variables.update({variable: obj(of_kind, name) for variable, name in names.items()})
    variables["ROOT"] = api.GetClusterKey(variables["c"], KEY_ALL)


def reader(of_kind: str, name: str) -> Any:
    """Opens the object with read access."""
    return kind(of_kind, api.of_kind("OpenCluster%sEx", of_kind)(variables["c"], name, READ, None))


def granted(access: int) -> int:
    """The access that OpenClusterEx grants."""
    result = c_uint32()
    handle = api.OpenClusterEx(None, access, byref(result))
    return result.value if isinstance(handle, Handle) else handle


def new(group: Handle, name: str, resource_type: str = SERVICE) -> Any:
    return kind("Resource", api.CreateClusterResource(group, name, resource_type, 0))


def new_set(name: str) -> Any:
    return kind("GroupSet", api.CreateClusterGroupSet(variables["c"], name))


# --- time and states ---

def line(command: str) -> int:
    """Runs a line of the scenario language."""
    return api.WsfcsimRun(command.encode())


def settle() -> int:
    return line("advance 2min")


def start(handle: Handle) -> int:
    return api.of_kind("OnlineCluster%s", handle.kind)(handle, None) == accepted and settle()


def stop(handle: Handle) -> int:
    return api.of_kind("OfflineCluster%s", handle.kind)(handle) == accepted and settle()


def state(handle: Handle) -> int:
    return api.of_kind("GetCluster%sState", handle.kind)(handle, None, None, None, None)


def owner(group: Handle) -> str:
    name = room()
    api.GetClusterGroupState(group, name, count(99))
    return text(name)


def group_of(resource: Handle) -> str:
    name = room()
    api.GetClusterResourceState(resource, None, None, name, count(99))
    return text(name)


def failed(resource: Handle) -> int:
    """Leaves the resource Failed."""
    return put(resource, RestartAction=0) or start(resource) or api.FailClusterResource(resource) or line("advance 5s")


def pending(resource: Handle) -> int:
    """Leaves the resource OnlinePending."""
    line(f"provider {read(resource, GET_NAME, text)} online=60s")
    return api.OnlineClusterResource(resource) == 997 and line("advance 1s")


def stopping(resource: Handle) -> int:
    """Leaves the resource OfflinePending."""
    line(f"provider {read(resource, GET_NAME, text)} offline=60s")
    return start(resource) or api.OfflineClusterResource(resource) == 997 and line("advance 1s")


def lock(resource: Handle) -> int:
    return line(f'fault resource "{read(resource, GET_NAME, text)}" lock')


# --- control codes and enumerations ---

def kind_and_arguments(target: Handle | str) -> tuple[str, tuple]:
    """A resource type has no handle, so a string stands for it."""
    return ("ResourceType", (variables["c"], target)) if isinstance(target, str) else (target.kind, (target,))


def control(target: Handle | str, code: int, data: bytes | str = b"", size: int = 65536, host: Any = None) -> tuple:
    """Returns the status and the output.  The object's bits are added to the code."""
    of_kind, arguments = kind_and_arguments(target)
    code |= (CONTROL_OBJECTS.index(of_kind) + 1) << 24
    data = wide(data) if isinstance(data, str) else data
    output, returned = room(), c_uint32()
    status = api.of_kind("Cluster%sControl", of_kind)(
        *arguments, host, code, data or None, len(data), output if size else None, size, byref(returned))
    return status, output.raw[:returned.value]


def send(*arguments: Any, **options: Any) -> int:
    """As control(), but returns only the status."""
    return control(*arguments, **options)[0]


def read(target: Handle | str, code: int, decode: Callable = bytes, data: bytes | str = b"") -> Any:
    status, output = control(target, code, data)
    return status or decode(output)


def ident(target: Handle) -> Any:
    return read(target, GET_ID, text)


def common(target: Handle | str) -> Any:
    return read(target, GET_COMMON, parse)


def private(target: Handle | str) -> Any:
    return read(target, GET_PRIVATE, parse)


def put(target: Handle | str, **values: str | int) -> int:
    return send(target, SET_COMMON, plist(**values))


def put_private(target: Handle | str, **values: str | int) -> int:
    return send(target, SET_PRIVATE, plist(**values))


def string(function: Callable, *arguments: Any) -> Any:
    """Calls a function whose last arguments are a buffer and its length, and returns the text."""
    buffer = room()
    return function(*arguments, buffer, count(999)) or text(buffer)


def names(target: Handle | str, kinds: int) -> Any:
    """The names that an enumeration of the object has."""
    of_kind, arguments = kind_and_arguments(target)
    members = api.of_kind("Cluster%sOpenEnum", of_kind)(*arguments, kinds)
    if not isinstance(members, Handle):
        return members
    total = api.of_kind("Cluster%sGetEnumCount", of_kind)(members)
    return [string(api.of_kind("Cluster%sEnum", of_kind), members, index, count()) for index in range(total)]


def first_id(kinds: int) -> Any:
    """The ID in the first CLUSTER_ENUM_ITEM of the cluster."""
    item = room()
    status = api.ClusterEnumEx(api.ClusterOpenEnumEx(variables["c"], kinds, None), 0, item, count(9999))
    size, address = struct.unpack_from("<I4xQ", item, 8)
    return status or text(ctypes.string_at(address, size) if address else b"")


def version() -> dict:
    """The parts of CLUSTERVERSIONINFO."""
    info = ctypes.create_string_buffer(dword(284), 284)
    api.GetClusterInformation(variables["c"], room(), count(99), info)
    return dict(os=struct.unpack_from("<HH", info, 4), vendor=text(info[10:138]),
                cluster=tuple(map(hex, struct.unpack_from("<II", info, 268))), flags=struct.unpack_from("<I", info, 276)[0])


# --- dependencies, volumes and the witness ---

def depend(resource: Handle, provider: Handle) -> int:
    return api.AddClusterResourceDependency(resource, provider)


def chain(length: int) -> int:
    """Creates resources that each depend on the one before, and returns the highest status."""
    resources = [new(variables["G"], f"x{number}") for number in range(length)]
    return max(depend(later, earlier) for earlier, later in zip(resources, resources[1:], strict=False))


def share(disk: Handle) -> int:
    return api.AddResourceToClusterSharedVolumes(disk) == accepted and settle()


def volume(disk: Handle) -> str:
    """The name in CLUS_CSV_VOLUME_INFO."""
    return text(read(disk, GET_VOLUME_INFO)[548:648])


def witness(disk: Handle, size: int = 1024) -> int:
    api.ChangeClusterResourceGroup(disk, variables["CORE"])
    return api.SetClusterQuorumResource(disk, None, size) or settle()


def quorum() -> Any:
    """The witness, whether it has a path, and the size of its log."""
    name, path, size = room(), room(), c_uint32(7)
    status = api.GetClusterQuorumResource(variables["c"], name, count(99), path, count(99), byref(size))
    return status or (text(name), bool(text(path)), size.value)
