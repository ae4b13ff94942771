"""Draws the numbers, texts and scenario lines of a sequence."""
import random
import re
from typing import Any

from data import dword
from library import api, wide
from player import command
from tables import ACTIONS, FUNCTIONS, RESOURCE_TYPES, TERMS

BOUNDARIES = [0, 1, 2, 255, 0xFFFF, 0x7FFFFFFF, 0x80000000, 0xFFFFFFFE, 0xFFFFFFFF]
LENGTHS = [15, 16, 63, 64, 100, 101, 130, 131, 260, 330, 386, 391, 511, 512, 3000]  # around the limits of names, paths and values
ODD_TEXTS = ["", " ", "a\tb", "a\nb", "\\", "a\\", "a\\\\b", "[a]", "a'b\"c", "*", "%s%n", "%PATH%", "a,b", "\ud800", "1"]
PATHS = ["C:\\ClusterStorage\\Volume1", "C:\\ClusterStorage\\Volume1\\a.vhdx", "S:\\", "Q:\\a"]

# For the selectors of tests/simulation/template.h: the number in enum object_kind, and a pattern for the name.
SELECTORS = {"node": (1, ""), "network": (2, ""), "group": (3, ""), "role": (3, "(?!Cluster |Available )"),
             "resource": (4, ""), "sibling": (4, ""), "vm_resource": (4, "Virtual Machine [A-D]$"), "disk": (4, "Cluster Disk"),
             "free_disk": (4, "Cluster Disk"), "volume": (4, "Cluster Disk 1"), "vm": (5, ""), "set": (7, ""), "rule": (8, ""),
             "domain": (9, "")}

# The usual values of a parameter.  The first pattern that is found in "FUNCTION PARAMETER" decides.  Texts are templates.
USUAL: list[tuple[str, list]] = [
    ("dwDesiredAccess", [0x10000000, 0x10000000, 0x02000000, 0x80000000]),
    ("samDesired", [0xF003F] * 7 + [0x20019]),
    ("dwIndex|nodeId", [0, 0, 0, 1, 1, 2, 3, 9]),
    ("dwMilliseconds", [0, 0, 100, 5000]),
    ("LogSize", [0, 0x400, 0x400, 0x400000]),
    ("RegSetValue dwType|BatchAddCommand dwOptions", [4, 4, 4, 1, 1, 2, 3, 7, 11]),
    ("dwType", [1, 1, 2, 2, 3, 4, 8, 0x3F, 0x40000000]),
    ("dwCommand", [1, 1, 1, 2, 2, 3, 4]),
    ("dwFilterType", [1, 0x10, 0xF0, 0x100, 0x1000, 0x80000800]),
    ("dwFilter|NotifyV2 Flags", [0xFFFFFFFF, 0xFFFF]),
    (" (b[A-Z]|perform|flags)", [1, 1, 1, 0]),
    ("ruleType|FailbackType", [0, 1, 2, 3, 4]),
    ("Interval", [0, 10, 5000, 60000]),
    ("OpenCluster(Ex)? ", [None, None, "LAB", "<node>"]),
    ("Expression", [None, "[<resource>]", "[r1] {and|or} [r2]", "([r1] or [r2]) and [Cluster Disk 3]"]),
    ("ResourceType(Name)?$|TypeName", ["Own", "Own", "{Virtual Machine{| Configuration}|Physical Disk}", "{%s}" % "|".join(RESOURCE_TYPES)]),
    ("^(Create|Set|ClusterCreate).* (?!.*Device).*Name", ["X<new>", "X<new>", "{<group>|<resource>}"]),
    ("Sub[kK]ey|wzName", ["K", "K", "K", "K\\L", "", "V", "Parameters", "Parameters\\K", "Nodes\\1", "Groups", "Description"]),
    ("ValueName", ["V", "V", "V", "W", "", None, "Name", "Description", "RestartPeriod", "Priority", "OfflineAction", "ServiceName"]),
    ("OpenClusterNetInterface", ["<node> - <network>"]),
    ("NodeName|OpenClusterNode", ["<node>"]),
    ("NetworkName|OpenClusterNetwork", ["<network>"]),
    ("OpenClusterGroupSet", ["<set>"]),
    ("OpenClusterGroup", ["<group>", "<role>"]),
    ("OpenClusterResource", ["<resource>", "<resource>", "<vm_resource>", "r{1|2|3}"]),
    ("[rR]uleName", ["<rule>"]),
    (" lpsz", ["", "text"]),
    ("", [0] * 8 + [1, 1, 2, 4, 8, 16, 32]),
]

# The usual resource or resource type of a function or control code, and the inputs of the codes, by a pattern for their names.
USUAL_OBJECTS = [("TYPE_(STORAGE|GET_ARB)", "Physical Disk"), ("VM_CONFIG", "Virtual Machine Configuration {A|B}"), ("_VM_", "<vm_resource>"),
                 ("RESOURCE_.*SHARED_VOLUME", "<volume>"), ("RESOURCE_(STORAGE|.*MAINTENANCE)|Quorum|SharedVolumes", "<disk>"),
                 ("CHECKPOINT", "r1"), ("Depend", "r{1|2|3}"), ("(NETWORK|DNS)_NAME", "Cluster Name"), ("", None)]
CODE_INPUTS: list[tuple[str, list]] = [
    ("START_MIGRATION", ["<node>"]),
    ("CHECKPOINT(?!S)", ["1\\Provider\\Key"]),
    ("VOTER", [None, "{1|2|3|4}"]),
    ("PATH|CSV_FILE|VOLUME_ID|RESOURCEID|DISKID|DIRECTIO", PATHS),
    ("CLUSTERABLE", [dword(1, 77)]),
    ("EX2", [bytes(20), dword(1) + bytes(16)]),
    ("MAINTENANCE|OFFLINE_ACTION|MOUNTPOINTS", [0, 1, 1, 2, 3, dword(1, 2, 0, 0xABBAF00F), dword(1, 3, 0, 0xABBAF00F)]),
    ("", [None]),
]


def first_match(table: list[tuple[str, Any]], subject: str) -> Any:
    return next(value for pattern, value in table if re.search(pattern, subject))


USUAL_VALUES = {(name, parameter): first_match(USUAL, f"{name} {parameter}")
                for name, function in FUNCTIONS.items() for _, _, parameter in function.parameters}
CHOICE_OR_TERM = re.compile(r"\{([^{}]*)\}|<(%s)>" % "|".join(TERMS))


class Values(random.Random):
    def __init__(self, seed: int):
        super().__init__(seed)
        self.has_odd_values = self.one_in(2)

    def one_in(self, number: int) -> bool:
        return self.randrange(number) == 0

    def is_odd(self, one_in: int = 8) -> bool:
        return self.has_odd_values and self.one_in(one_in)

    def odd_text(self) -> str:
        return self.choice(ODD_TEXTS) if self.one_in(3) else self.choice("xxxxé語\U0001F600") * self.choice(LENGTHS)

    def pick(self, usual: list) -> Any:
        """One of the usual values, or sometimes an odd one of the same type."""
        value = self.choice(usual)
        if not self.is_odd():
            return self.expand(value) if isinstance(value, str) else value
        if isinstance(value, bytes):
            return self.randbytes(self.choice([0, 1, 3, 4, 8, 1024, 1025]))
        return self.choice(BOUNDARIES) if isinstance(value, int) else self.odd_text()

    def name(self, selector: str) -> str:
        kind, pattern = SELECTORS[selector]
        names: list[str] = []
        while (name := api.dll.probe_name(kind, len(names))) is not None:
            names.append(name.decode())
        return self.choice([name for name in names if name and re.match(pattern, name)] or ["Absent"])

    def expand(self, template: str, quotes: bool = False) -> str:
        while (shorter := CHOICE_OR_TERM.sub(lambda found: TERMS.get(found[2]) or self.choice(found[1].split("|")), template)) != template:
            template = shorter
        chosen = {"new": str(self.randrange(5, 30)), "hosts": "N1,N2,N3"}

        def select(found: re.Match) -> str:
            if found[1] == "other_hosts":
                return ",".join(host for host in ("N1", "N2", "N3", "N4") if host != chosen.get("node"))
            if found[1] not in chosen:
                name = self.name(found[1].rstrip("0123456789"))
                chosen[found[1]] = "'" + name.replace("'", "''") + "'" if quotes and not name.isalnum() else name
            return chosen[found[1]]

        return re.sub(r"<(\w+)>", select, template)

    def lines(self) -> list[str]:
        """An action of the random sessions.  On an idle server, `await` would wait for another client."""
        _, template = self.choices(ACTIONS, [int(weight) for weight, _ in ACTIONS])[0]
        return [line for line in self.expand(template, quotes=True).split("\n") if line and not line.startswith("await")]

    def changed(self, name: str, syntax: int, value: Any) -> tuple:
        """An item of a property list with another value."""
        if self.is_odd(20):
            return name, self.choice([syntax, 0x10001, 0x10002, 0x10003, 0x10004, 0x10005, 0x10006]), self.pick([b"", value])
        if isinstance(value, int):
            return name, syntax, self.choice(BOUNDARIES if self.is_odd(2) else [0, 1, 1, 2, 3, 1000, 3000, 900000, value // 2])
        if name.lower() == "vmid":
            return name, syntax, command(self.expand("(Get-VM <vm>).Id")).get("output", "").strip()
        words = self.odd_text() if self.is_odd(3) else self.expand("{text|<node>|<network>|<domain>|10.0.0.<new>|S:}")
        return name, syntax, words if isinstance(value, str) else wide(words + "\0") if syntax == 0x10005 else self.randbytes(len(value))
