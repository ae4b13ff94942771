"""Chooses the steps of a sequence while it runs, so that they can use its handles, names and property lists."""
import collections
import re
from typing import Any

from call import ACCEPTED, BUFFERS, Call, as_bytes, is_given
from data import SYNTAX_DWORD, decoded, items_of
from player import Player
from tables import CODES, FUNCTIONS, WITH_REASON, Function
from values import CODE_INPUTS, USUAL_OBJECTS, USUAL_VALUES, Values, first_match

STEPS = 400
LEVELS = ["2008 R2", "2012", "2012 R2", "2016", "2019", "2022", "2022", "2022", "2025", "2025", "2025"]
EXCLUDED = {"GetNotifyEventHandle": "its thread moves the clock by real time; tests/library/notify_event.c tests it"} | {
    f"CLUSCTL_{kind}_GET_{scope}_PROPERTY_FMTS": "its page says that it always fails"
    for scope, kinds in (("COMMON", ["RESOURCE_TYPE"]), ("PRIVATE", ["CLUSTER", "GROUP"])) for kind in [*kinds, "NODE", "NETWORK", "NETINTERFACE"]}
SET_UP = """New-Cluster -Name LAB -Node N1,N2{|,N3|,N3} -StaticAddress 10.0.0.9
Get-VM A,B -ComputerName N1,N2 | Add-ClusterVirtualMachineRole
Get-ClusterAvailableDisk | Add-ClusterDisk
disk 4 size=1GiB signature=77
Add-ClusterGenericServiceRole -Name G -ServiceName r1 -StaticAddress 10.0.0.10
Add-ClusterResource r2 -Group G -ResourceType 'Generic Application'
Add-ClusterResource r3 -Group G -ResourceType '{Generic Script|Virtual Machine|Virtual Machine Configuration}'
advance 1min
Add-ClusterSharedVolume 'Cluster Disk 1'
volume 'Cluster Disk 1' holds A
Set-ClusterQuorum {-DiskWitness 'Cluster Disk 2'|-FileShareWitness \\\\FILES\\Witness|-NoWitness}
Add-ClusterResourceType -Name Own -Dll own.dll
New-ClusterGroupSet -Name Front -Group A
New-ClusterGroupSet -Name Back -Group B
Add-ClusterGroupSetDependency -Name Front -Provider Back
New-ClusterAffinityRule -Name Apart -RuleType DifferentNode -Groups A,G"""
RECOVERY = """fault host <node> return
{Start-Cluster|Start-ClusterNode <node> -ForceQuorum} -Wait 0
advance 5min"""
SPLIT = """fault partition <node> <other_hosts> cut{| for=20min}
advance 5min
Start-ClusterNode <node> -ForceQuorum"""
# Calls that would seldom succeed, unless they follow another call with the same handles and names.
SEQUELS = [("Add(.*)To", r"Remove\1From"), ("Add", "Remove"), ("Remove", "Add"), ("Pause", "Resume"), ("RegCreate|RegSet", "RegDelete"),
           ("RegSet", "RegQuery"), ("MoveClusterGroup.*", "CancelClusterGroupOperation")]
INVALID_HANDLE_VALUE = -1
CONTROLS = {name[len("Cluster"):-len("Control")].upper() or "CLUSTER": function for name, function in FUNCTIONS.items() if name.endswith("Control")}
CHOICES = [function for name, function in FUNCTIONS.items() if name not in EXCLUDED and not name.endswith("Control")]
WEIGHTS = [first_match([("DestroyCluster$|Evict", 1), ("^(Move|Online|Offline|Fail|GetClusterNotify)|AddCommand|RegSetValue|RegCreateKey", 16),
                        ("", 6 if function.changes else 2)], function.name) for function in CHOICES]


class Name(str):
    """A variable or a constant, which a step has without quotes."""

    def __repr__(self) -> str:
        return self


class Generator(Values):
    def run(self, player: Player) -> None:
        self.player = player
        self.handles: dict[str, list[Name]] = collections.defaultdict(list)  # the open ones, by their type
        self.opened: list[Name | None] = [None]
        self.codes = [name for name, row in CODES.items() if row["fate"] == "modelled"
                      for _ in range(first_match([("MIGRATION", 12), ("_SET_|VOLUME|CSV|AFFINITY", 3), ("", 1)], name))]
        # Each sequence favours one subject, so that its rarer calls meet each other.
        subject = self.choice(["Reg|Key", "Notif", "GroupSet|Affinity", "Resource", "Group", "Node", "Enum|State", "Create|Delete|Destroy", "."])
        self.weights = [weight * (8 if re.search(subject, function.name) else 1) for function, weight in zip(CHOICES, WEIGHTS, strict=True)]
        self.build()
        if self.one_in(6):
            self.split()
        while len(player.answers) < STEPS:
            self.choices([self.any_function, self.any_code, self.write_properties, self.any_line, self.disturb], [56, 18, 12, 11, 3])[0]()

    # --- steps ---

    def play_lines(self, template: str) -> None:
        for line in self.expand(template).split("\n"):
            self.player.play(ascii(line))

    def build(self) -> None:
        if self.one_in(4):
            self.call(FUNCTIONS["CreateCluster"])
        self.play_lines(SET_UP)

    def split(self) -> None:
        self.play_lines(SPLIT)
        for node in ("N1", "N2", "N3"):
            self.call(FUNCTIONS["OpenCluster"], lpszClusterName=node)

    def any_line(self) -> None:
        for line in self.lines():
            self.player.play(ascii(line))

    def disturb(self) -> None:
        """Begins a migration or a split, unless the cluster first needs to be started or built again."""
        status = self.call(FUNCTIONS["OpenCluster"], lpszClusterName=None).status
        if status == 5932:  # ERROR_CLUSTER_NOT_INSTALLED
            self.build()
        elif self.one_in(15):
            self.split()
        else:
            self.play_lines(RECOVERY if status else "Move-ClusterVirtualMachineRole {A|B} -Wait 0\nadvance {1|4|9}s")

    def any_function(self) -> None:
        function = self.choices(CHOICES, self.weights)[0]
        usual = not self.one_in(3) and first_match(USUAL_OBJECTS, function.name)
        arguments = self.arguments(function, {name: self.resource(usual) for _, kind, name in function.parameters if usual and kind == "HRESOURCE"})
        sequels = [name for old, new in SEQUELS if (name := re.sub(old, new, function.name)) != function.name and name in FUNCTIONS]
        if self.play(function, arguments).status in ACCEPTED and sequels and self.one_in(2):
            sequel = FUNCTIONS[self.choice(sequels)]
            same = zip(sequel.parameters, function.parameters, arguments, strict=False)
            self.call(sequel, **{new[2]: value for new, old, value in same if new[:2] == old[:2] and new[0] in "ht"})

    def any_code(self) -> None:
        code = self.choice(list(CODES) if self.one_in(10) else self.codes)
        if re.search("(SET|VALIDATE)_(COMMON|PRIVATE)_PROPERTIES", code):
            self.write_properties(code)
        elif "SHUTDOWN" not in code or self.one_in(3):
            function, target = self.target(self.choice(self.codes) if self.is_odd(30) else code)
            for each in dict.fromkeys([re.sub("DELETE(?=.*CHECKPOINT)", "ADD", code).replace("VM_CANCEL", "VM_START"), code]):
                self.call(function, **target, dwControlCode=Name(each), lpInBuffer=self.pick(first_match(CODE_INPUTS, each)))

    def write_properties(self, code: str | None = None) -> None:
        """Reads a list, changes some values, and writes either those or the whole list."""
        code = code or self.expand("CLUSCTL_{RESOURCE|RESOURCE|RESOURCE|GROUP|{CLUSTER|NODE|NETWORK|RESOURCE_TYPE}}_SET_{COMMON|PRIVATE}_PROPERTIES")
        function, target = self.target(code)
        read = self.call(function, **target, dwControlCode=Name(re.sub("_(SET|VALIDATE)_", "_GET_", code)), lpInBuffer=None, lpOutBuffer=16384)
        items = [(name, syntax, decoded(syntax, value)) for name, syntax, value in items_of(read.outputs[0])] if read.status == 0 else []
        if not items or self.one_in(10):
            items.append((self.pick(["V", "W"]), SYNTAX_DWORD, 0))
        changes = []
        for place in self.choices([self.randrange(len(items))] if self.one_in(6) else range(len(items)), k=self.choice([1, 1, 2, 4])):
            items[place] = self.changed(*items[place])
            changes.append(items[place])
        written = items if self.one_in(2) else changes * (60 if self.is_odd(20) else 1)
        self.call(function, **target, dwControlCode=Name(code), lpInBuffer=as_bytes(written)[:self.randrange(60)] if self.is_odd(30) else written)

    def target(self, code: str) -> tuple[Function, dict]:
        """The function that takes a control code, and the arguments that name an object for it."""
        function, name = CONTROLS[CODES[code]["object"].replace("_", "")], first_match(USUAL_OBJECTS, code)
        target = {parameter[2]: self.argument(function, *parameter) for parameter in function.parameters[:2]}
        if name and not self.one_in(5):
            target["lpszResourceTypeName"] = name
            if "hResource" in target:
                target["hResource"] = self.resource(name)
        return function, target

    def call(self, function: Function, **fixed: Any) -> Call:
        return self.play(function, self.arguments(function, fixed))

    def play(self, function: Function, arguments: list) -> Call:
        name, variable = function.name, Name(f"h{len(self.player.answers)}")
        if name in WITH_REASON and self.one_in(2):
            name, arguments = WITH_REASON[name], [*arguments, "a reason"]
        step = f"{variable + ' = ' if function.opens else ''}{name}({', '.join(map(ascii, arguments))})"
        call = self.player.play(re.sub(r"(?<!b)'(x|\\xe9|\\u8a9e|\\U0001f600)\1{9,}'", lambda run: f"'{run[1]}' * {run[0].count(run[1])}", step))
        if "Close" in name and arguments[0] in self.handles[function.parameters[0][1]]:
            self.handles[function.parameters[0][1]].remove(arguments[0])
        if call.handle:
            self.handles[function.opens].append(variable)
            self.opened.append(variable)
        return call

    # --- arguments ---

    def resource(self, name: str) -> Name | None:
        return self.opened[-1] if self.call(FUNCTIONS["OpenClusterResource"], lpszResourceName=self.expand(name)).handle else None

    def handle(self, kind: str) -> Name | None:
        if self.one_in(50):
            return self.choice([None, self.choice(self.opened), self.choice(self.opened)])
        if not self.handles[kind] or self.one_in(5 if kind in ("HNODE", "HGROUP", "HRESOURCE", "HGROUPSET") else 15):
            openers = [function for function in CHOICES if function.opens == kind and not function.changes and "From" not in function.name]
            self.call(self.choice(openers))
        return self.choice(self.handles[kind][self.choice([0, -3]):] or [None])

    def arguments(self, function: Function, fixed: dict) -> list:
        return [fixed[parameter[2]] if parameter[2] in fixed else self.argument(function, *parameter)
                for place, parameter in enumerate(function.parameters) if is_given(function.letters, place)]

    def argument(self, function: Function, letter: str, kind: str, name: str) -> Any:
        if letter == "h":
            if kind == function.opens == "HCHANGE" and not self.one_in(4):
                return INVALID_HANDLE_VALUE
            if re.search("Host|Destination|Target", name) and not self.one_in(5 if "Host" in name else 2):
                return None
            return self.handle(self.expand("H{CLUSTER|NODE|GROUP|RESOURCE|NETWORK|KEY|KEY}") if kind == "HANDLE" else kind)
        if letter in BUFFERS:
            return self.choice([None, 0, 2, self.randrange(120)]) if self.one_in(3) else 4096
        if letter == "L":
            return [self.handle("HNODE") for _ in range(self.randrange(4))]
        if letter in "FA":
            filters = [(self.pick([*range(1, 11)]), self.pick([0xFFF, 0x7F, 8])) for _ in range(self.randrange(1, 8))]
            return filters if letter == "A" else filters[0]
        if letter == "g":
            return self.choice([None, (self.pick([1]), self.pick([1, 2, 3, 4, 5, 107, 111, 9999]))])
        if letter == "C":
            addresses = [(self.pick(["10.0.{0|1}.{0|9}", "fe80::1"]), self.pick([24, 0])) for _ in range(self.randrange(3))]
            return self.pick([0x600, 0xA00]), self.pick(["LAB"]), [self.pick([node]) for node in ("N1", "N2", "N3")], addresses, self.pick([0, 1, 1, 2])
        if letter == "i" and name == "lpData":
            return self.pick([1, 3000, 900000, "text", b"", None])
        if letter == "i":
            return self.pick([None, [(self.pick(["Virtual Machine"]), self.pick([0, 1, 2, 3, 4, 4, 4]))]])
        value = self.pick(USUAL_VALUES[function.name, name])
        if name == "dwMilliseconds":
            return min(value, 60000)  # INFINITE would wait for another thread
        return "K\\" + value if "SubKey" in name and self.is_odd() else value
