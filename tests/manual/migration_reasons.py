"""Provokes each refusal of a migration, and reads its reason in the stories of WSFCSIM_EXPLAIN and --explain.

Usage: migration_reasons.py WSFCSIM MIGRATION_CALL, in an empty folder.
"""

import itertools
import os
import re
import struct
import subprocess
import sys
import unittest
from collections.abc import Sequence
from pathlib import Path

from migration_page import CLUSTER, RESOURCE, ROOT, START, run, wsfcsim

os.environ["WSFCSIM_ALLOW_GAP"] = "files of VMs on an SMB share"  # the rows with a storage migration

VM = RESOURCE.strip('"')


class Case:
    """The expected status, words of the reason, and the lines that cause it.

    The keywords are what the case decides of the call or the cluster. Two cases that decide the same thing differently
    cannot hold together. The lines of the case with the higher `late` run last, because its state is short-lived.
    """

    def __init__(self, status, words, *lines, late=0, codes=("START",), **decided):
        self.status, self.words, self.lines, self.late, self.codes, self.decided = status, words, lines, late, codes, decided


BOTH, CANCEL = ("START", "CANCEL"), ("CANCEL",)
CALL = {"resource": RESOURCE, "text": "NODE2", "node": "", "access": ""}
MIGRATE = START.replace("NODE2", "NODE3")
MIGRATING = {"late": 3, "vm": "migrating", "source": "member", "movable": "yes"}
MOVE_STORAGE = (
    r"New-VHD \\fs1\old\a.vhdx -SizeBytes 900GB -Fixed",
    r"Add-VMHardDiskDrive SQL01 -Path \\fs1\old\a.vhdx",
    r"Move-VMStorage SQL01 -DestinationStoragePath \\fs1\new -AsJob",
)
# The VM runs until the resource that depends on it has stopped.
STOP_SLOWLY = (
    'Add-ClusterResource App SQL01 "Generic Service"',
    f"Add-ClusterResourceDependency App {RESOURCE}",
    "provider App offline=2min",
    "Start-ClusterResource App",
    f"Stop-ClusterResource {RESOURCE} -Wait 0",
)
INVALID_STATE = "switch start-while-migrating=invalid-state"
ONE_SLOT = "Set-VMHost -ComputerName {} -MaximumVirtualMachineMigrations 1"
CRASH = "fault service NODE1 crash"
AFFINITY_RULE = (
    "New-ClusterAffinityRule -Name Apart -RuleType DifferentNode",
    "Add-ClusterGroupToAffinityRule -Groups SQL01,RIVAL -Name Apart",
    "Set-ClusterAffinityRule -Name Apart -Enabled 1",
)
ANTI_AFFINITY = (
    *(f'(Get-ClusterGroup {name}).AntiAffinityClassNames = "Database"' for name in ("SQL01", "RIVAL")),
    "(Get-Cluster).ClusterEnforcedAntiAffinity = 1",
)


def take_slot(node):
    return (
        "switch start-without-slot=busy",
        ONE_SLOT.format(node),
        f"vm ON-{node} on {node} memory=16GiB",
        f"Add-ClusterVirtualMachineRole ON-{node}",
        f"Move-ClusterVirtualMachineRole ON-{node} -Node NODE5 -Wait 0",
    )


# In the order in which they must decide.
CASES = {
    "HOST_NODE_DOWN": Case(5050, "hHostNode is down", "Stop-ClusterNode NODE4", codes=BOTH, node="node=NODE4"),
    "READ_ONLY": Case(5, "read-only", codes=BOTH, access="access=read"),
    "OTHER_TYPE": Case(1, "not a resource of the type Virtual Machine", codes=BOTH, resource='"Cluster Name"'),
    "CODES_ABSENT": Case(1, "lacks this code", "switch vm-migration-codes=invalid-function", late=5, codes=BOTH),
    "NO_NAME": Case(87, "not a name in UTF-16", text=""),
    "UNKNOWN_NAME": Case(5042, "no such node", text="NODE9"),
    "NOT_AT_OWNER": Case(5015, "hHostNode is not the owner", node="node=NODE4"),
    "CANCEL_ELSEWHERE": Case(5023, "Only the source can cancel", START, codes=CANCEL, node="node=NODE4"),
    "NO_VM": Case(5023, "has no VM", 'Add-ClusterResource Empty RIVAL "Virtual Machine"', codes=BOTH, resource="Empty"),
    "MIGRATING": Case(170, "still migrating", MIGRATE, switch="busy", **MIGRATING),
    "MIGRATING_BY_SWITCH": Case(5023, "still migrating", INVALID_STATE, MIGRATE, switch="state", **MIGRATING),
    "STORAGE_MOVING": Case(170, "storage", *MOVE_STORAGE, vm="moving", switch="busy"),
    "STORAGE_MOVING_BY_SWITCH": Case(5023, "storage", INVALID_STATE, *MOVE_STORAGE, vm="moving", switch="state"),
    "NOT_RUNNING": Case(5023, "not running", "Suspend-VM SQL01", vm="paused"),
    "NOT_ONLINE": Case(5023, "not Online", *STOP_SLOWLY, vm="pending"),
    "SOURCE_ISOLATED": Case(5981, "source is isolated", CRASH, "await node NODE1 State Down within 1min", late=1, source="lost"),
    "SOURCE_SILENT": Case(5005, "does not answer", CRASH, late=4, source="crashed"),
    "DESTINATION_DOWN": Case(5050, "destination is down", "Stop-ClusterNode NODE2", text="NODE2", destination="down"),
    "DESTINATION_PAUSED": Case(5070, "destination is paused", "Suspend-ClusterNode NODE2", text="NODE2", destination="paused"),
    "DESTINATION_JOINING": Case(
        5036, "joining", "Stop-ClusterNode NODE2", "Start-ClusterNode NODE2 -Wait 0", late=2, text="NODE2", destination="joining"
    ),
    "NO_POSSIBLE_OWNER": Case(5016, "not a possible owner", f"Set-ClusterOwnerNode -Res {RESOURCE} NODE1,NODE3", text="NODE2"),
    "TO_OWNER": Case(87, "already owns", text="NODE1", to_owner="refused"),
    "TO_OWNER_BY_SWITCH": Case(0, "No migration starts", "switch start-to-owner=success", text="NODE1", to_owner="accepted"),
    "AFFINITY_RULE": Case(5971, "affinity rule", *AFFINITY_RULE, late=-1, text="NODE2"),
    "SOURCE_WITHOUT_SLOT": Case(170, "source has no free", *take_slot("NODE1"), movable="no"),
    "DESTINATION_WITHOUT_SLOT": Case(170, "destination has no free", *take_slot("NODE2"), text="NODE2", destination="up"),
    "LOCKED": Case(5960, "locked", f"fault resource {RESOURCE} lock", movable="no"),
    "ANTI_AFFINITY": Case(5071, "Enforced anti-affinity", *ANTI_AFFINITY, late=-1, text="NODE2"),
    "CANCEL_IDLE": Case(5023, "not migrating", codes=CANCEL, vm="idle"),
    "CANCEL_TOO_LATE": Case(
        5023, "past Data Transfer", START, "await vm SQL01 MigrationState 3 within 1min", codes=CANCEL, **MIGRATING
    ),
    "CANCEL_UNANSWERED": Case(5023, "does not answer", START, "fault host NODE1 crash", late=4, codes=CANCEL, vm="migrating"),
}
# What a program's story must add to the reason, for the first code of a case.
STATES = {
    "HOST_NODE_DOWN": "destination NODE2 is Up",
    "NO_NAME": 'read as ""',
    "UNKNOWN_NAME": 'read as "NODE9"',
    "NOT_AT_OWNER": "NODE1 owns SQL01",
    "CANCEL_ELSEWHERE": "pass NULL. NODE1 owns SQL01, which is Online. VmState is Enabled, and MigrationState is Setup.",
    "MIGRATING": "MigrationState is Setup",
    "NOT_RUNNING": "not running. The destination NODE2 is Up. NODE1 owns SQL01, which is Online. VmState is Pausing",
    "DESTINATION_DOWN": "destination NODE2 is Down",
    "TO_OWNER": "destination NODE1 is Up. NODE1 owns SQL01",
    "CANCEL_IDLE": "MigrationState is None",
    "CANCEL_TOO_LATE": "MigrationState is Move",
}
# For a control code, UNKNOWN_NAME and NO_VM come before these rows.
UNREACHABLE = {"NO_SUCH_HOST", "NO_RESOURCE", "DESTINATION_NO_NODE"}


def utf16(text: str) -> bytes:
    return f"{text}\0".encode("utf-16-le")


# The property list "Virtual Machine" = 4, which asks for a live migration.
LIVE = struct.pack("<III32sIIII", 1, 0x40003, 32, utf16("Virtual Machine"), 0x10002, 4, 4, 0)


def call(
    kind: str, lines: Sequence[str], target: str, data: bytes, node: str = "", access: str = "", flags: int = 0
) -> tuple[int, str]:
    """Returns the call's status, and its reason in one line."""
    Path("lab.scn").write_text("\n".join([*CLUSTER, ""]))
    script = "\n".join(["advance 1s", *lines])
    settings = {"WSFCSIM_SCENARIO": "lab.scn", "WSFCSIM_EXPLAIN": "1", "WSFCSIM_CLOCK": "virtual", "WSFCSIM_CALL": "0"}
    done = subprocess.run(
        [sys.argv[2], script, kind, target, node, access, str(flags), data.hex()],
        env={**os.environ, **settings},
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    told = done.stderr.rpartition("MoveClusterGroupEx(" if kind == "move" else "ClusterResourceControl(")[2]
    return int(done.stdout), " ".join(told.partition("Why:")[2].split())


def answer_to(*lines):
    """Returns the status of the last `control` line, and the reason that --explain prints below it."""
    run(lines)
    told = " ".join(wsfcsim("run", "lab.scn", "--explain").rpartition("The request returned")[2].partition("\n\n")[0].split())
    return int(re.search(r"\((\d+)\)", told)[1]), told.partition("Why:")[2]


class Reasons(unittest.TestCase):
    def expect(self, result: tuple[int, str], status: int, *words: str) -> None:
        self.assertEqual(result[0], status, result[1])
        for part in words:
            self.assertIn(part, result[1])

    def expect_first(self, *names):
        cases, decided = [CASES[name] for name in names], {}
        if any(decided.setdefault(key, value) != value for case in cases for key, value in case.decided.items()):
            return
        lines = [line for case in sorted(cases, key=lambda case: case.late) for line in case.lines]
        for code in set(cases[0].codes) & set(cases[-1].codes):
            with self.subTest(names, code=code):
                line = "control {resource} CLUSCTL_RESOURCE_VM_{}_MIGRATION text={text} {node} {access}"
                self.expect(answer_to(*lines, line.format(code, **(CALL | decided))), cases[0].status, cases[0].words)

    def test_the_earlier_of_two_rows_decides(self):
        for names in itertools.combinations(CASES, 2):
            self.expect_first(*names)

    def test_each_row_has_a_case(self):
        rows = re.findall(r"^\w+\((\w+),", (ROOT / "model/machines/vm_migration_checks.def").read_text(), re.M)
        self.assertEqual([row for row in rows if row not in UNREACHABLE], list(CASES), f"Correct CASES in {__file__}.")

    def test_no_reason_of_another_call(self):
        unknown = START.replace("NODE2", "NODE9")
        self.assertEqual(answer_to(unknown, START), (0, ""))
        self.assertEqual(answer_to(unknown, f"{START} node=NODE9"), (5042, ""))  # hHostNode cannot be opened
        self.assertEqual(answer_to(START.replace("Machine", "Machine Configuration")), (0, ""))

    def test_each_row(self) -> None:
        for name, case in CASES.items():
            self.expect_first(name)
            given = CALL | case.decided
            target, node = given["resource"].strip('"'), given["node"].removeprefix("node=")
            for code in case.codes:
                with self.subTest(name, code=code):
                    result = call(code.lower(), case.lines, target, utf16(given["text"]), node, given["access"])
                    self.expect(result, case.status, case.words, STATES.get(name, "") if code == case.codes[0] else "")

    def test_wrong_inputs(self) -> None:
        for data, status, *words in [
            (b"NODE2\0", 87, "4E 4F 44 45 32 00", "8-bit"),
            (b"NODE2".ljust(32, b"\0"), 5042, "32 bytes", "8-bit"),
            (utf16("NODE2")[:6], 87, '"NOD" without a terminator', "counts bytes"),
            (utf16("NODE2")[:10], 87, '"NODE2" without a terminator'),
            (utf16("NODE2")[:11], 87, '"NODE2" without a terminator'),
            (utf16("NODE2") + b"\0", 87, '"NODE2"', "must be even"),
            ("NODE2\0".encode("utf-32-le"), 5042, 'read as "N"', "wchar_t"),
            (utf16("N" * 500), 87, "1002 bytes", "too long"),
            (b"\0\xd8\0\0", 87, "00 D8 00 00", "no valid UTF-16"),
            (utf16("NODE2\n\x1b"), 5042, r'"NODE2\n\u001b"'),
            (b"N", 87, "1 byte,"),
            (b"", 87, "NULL"),
        ]:
            with self.subTest(data[:16]):
                self.expect(call("start", [], VM, data), status, *words)

    def test_only_a_mistake_has_a_reason(self) -> None:
        configuration = "Virtual Machine Configuration SQL01"
        self.expect(call("start", [], configuration, utf16("NODE2")), 0, "VM_CONFIG_UPDATE")
        self.assertEqual(call("start", [], configuration, b""), (0, ""))
        self.assertEqual(call("start", [], VM, utf16("NODE2")), (0, ""))
        self.assertEqual(call("cancel", [START], VM, b""), (0, ""))
        self.assertEqual(call("move", [], "SQL01", LIVE, "NODE2"), (997, ""))

    def test_the_owner_changes_before_the_end(self) -> None:
        lines = [START, "await group SQL01 OwnerNode NODE2 within 1min"]
        self.expect(call("start", lines, VM, utf16("NODE1")), 170, "owner changes before", "MigrationState is Move")
        self.expect(call("move", lines, "SQL01", LIVE, "NODE1"), 5944, "owner changes before")

    def test_group_move(self) -> None:
        rival = "Move-ClusterVirtualMachineRole RIVAL -Node {} -Wait 0"
        for lines, status, words in [
            (CASES["DESTINATION_DOWN"].lines, 5005, "destination NODE2 is Down"),
            (CASES["DESTINATION_PAUSED"].lines, 70, "destination is paused"),
            (CASES["DESTINATION_JOINING"].lines, 5005, "destination NODE2 is Joining"),
            (CASES["NO_POSSIBLE_OWNER"].lines, 5016, "not a possible owner"),
            (CASES["NOT_RUNNING"].lines, 5023, "VmState is Pausing"),
            (CASES["SOURCE_ISOLATED"].lines, 5981, "isolated"),
            (CASES["LOCKED"].lines, 5960, "locked"),
            (CASES["AFFINITY_RULE"].lines, 5971, "affinity rule"),
            (CASES["ANTI_AFFINITY"].lines, 5071, "Enforced anti-affinity"),
            ([ONE_SLOT.format("NODE1"), rival.format("NODE1")], 5958, "source has no free migration slot"),
            ([ONE_SLOT.format("NODE2"), rival.format("NODE3")], 5957, "destination has no free migration slot"),
        ]:
            with self.subTest(words):
                self.expect(call("move", lines, "SQL01", LIVE, "NODE2"), status, words)
        self.expect(call("move", [], "SQL01", utf16("NODE2"), "NODE2"), 87, "property list")
        self.expect(call("move", [], "SQL01", LIVE, "NODE2", flags=0x100), 87, "flag is unknown")
        self.expect(call("move", [], "SQL01", LIVE, "NODE2", access="read"), 5, "read-only")

    def test_without_quorum(self) -> None:
        lines = [*(f"fault host NODE{number} crash" for number in (3, 4, 5)), "advance 1min"]
        self.expect(call("start", lines, VM, utf16("NODE2")), 1753, "no quorum")
        self.expect(call("move", lines, "SQL01", LIVE, "NODE2"), 1753, "no quorum")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
