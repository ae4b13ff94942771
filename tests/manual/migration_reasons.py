"""Provokes each refusal of a migration, and reads its reason in the story of WSFCSIM_EXPLAIN.

Usage: migration_reasons.py MIGRATION_CALL, in an empty folder.
"""

import os
import struct
import subprocess
import sys
import unittest
from collections.abc import Sequence
from pathlib import Path

from migration_page import CLUSTER, CONDITIONS, RESOURCE, START, table

VM = RESOURCE.strip('"')
# For each row of "The checks": words that its reason must have.
REASONS = {
    "`hHostNode` is down": ["hHostNode is down", "destination NODE2 is Up"],
    "the handle is read-only": ["read-only"],
    "the resource's type lacks the code": ["not of the type Virtual Machine"],
    "the name is empty or malformed": ["not a name in UTF-16", 'read as ""'],
    "the destination is unknown": ["no such node", 'read as "NODE9"'],
    "`hHostNode` is not the owner": ["hHostNode is not the owner", "NODE1 owns SQL01"],
    "the VM or its storage is migrating": ["still migrating", "MigrationState is Setup"],
    "the VM is not running and Online": ["not running", "VmState is Pausing"],
    "the source is isolated": ["source is isolated"],
    "the source's service has just crashed": ["has just crashed"],
    "the destination is down": ["destination or hHostNode is down", "destination NODE2 is Down"],
    "the destination is paused": ["destination is paused"],
    "the destination is joining": ["joining"],
    "the destination is not a possible owner": ["not a possible owner"],
    "the destination is the owner": ["already owns", "destination NODE1", "NODE1 owns SQL01"],
    "an affinity rule forbids the move": ["affinity rule"],
    "the VM or its role is locked": ["locked"],
    "enforced anti-affinity forbids the move": ["Enforced anti-affinity"],
}
ONE_SLOT = "Set-VMHost -ComputerName {} -MaximumVirtualMachineMigrations 1"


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
        [sys.argv[1], script, kind, target, node, access, str(flags), data.hex()],
        env={**os.environ, **settings},
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    told = done.stderr.rpartition("MoveClusterGroupEx(" if kind == "move" else "ClusterResourceControl(")[2]
    return int(done.stdout), " ".join(told.partition("Why:")[2].split())


class Reasons(unittest.TestCase):
    def expect(self, result: tuple[int, str], status: int, *words: str) -> None:
        self.assertEqual(result[0], status, result[1])
        for part in words:
            self.assertIn(part, result[1], "See the table in sim/story/migration_refusal.c.")

    def test_each_row_of_the_page(self) -> None:
        for condition, status, _ in table("The checks"):
            with self.subTest(condition):
                self.assertIn(condition, REASONS, "Give the row a reason in sim/story/migration_refusal.c, and here.")
                lines, decided = CONDITIONS[condition]
                result = call(
                    "start",
                    lines,
                    decided.get("resource", VM).strip('"'),
                    utf16(decided.get("text", "NODE2")),
                    decided.get("node", "").removeprefix("node="),
                    decided.get("access", ""),
                )
                self.expect(result, int(status.split()[0]), *REASONS[condition])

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

    def test_cancel(self) -> None:
        late = [START, "await vm SQL01 MigrationState 3 within 1min"]
        self.expect(call("cancel", [], VM, b""), 5023, "No migration", "MigrationState is None")
        self.expect(call("cancel", late, VM, b""), 5023, "Setup or Data Transfer", "MigrationState is Move")
        self.expect(call("cancel", [START], VM, b"", "NODE2"), 5023, "hHostNode is not its source")
        self.expect(call("cancel", [START, "Stop-ClusterNode NODE4"], VM, b"", "NODE4"), 5050, "hHostNode is down")
        self.expect(call("cancel", [START], VM, b"", access="read"), 5, "read-only")
        self.expect(call("cancel", [], "Cluster Name", b""), 1, "not of the type")

    def test_group_move(self) -> None:
        rival = "Move-ClusterVirtualMachineRole RIVAL -Node {} -Wait 0"
        for lines, status, words in [
            (CONDITIONS["the destination is down"][0], 5005, "destination NODE2 is Down"),
            (CONDITIONS["the destination is paused"][0], 70, "destination is paused"),
            (CONDITIONS["the destination is joining"][0], 5005, "destination NODE2 is Joining"),
            (CONDITIONS["the destination is not a possible owner"][0], 5016, "not a possible owner"),
            (CONDITIONS["the VM is not running and Online"][0], 5023, "VmState is Pausing"),
            (CONDITIONS["the source is isolated"][0], 5981, "isolated"),
            (CONDITIONS["the VM or its role is locked"][0], 5960, "locked"),
            (CONDITIONS["an affinity rule forbids the move"][0], 5971, "affinity rule"),
            (CONDITIONS["enforced anti-affinity forbids the move"][0], 5071, "Enforced anti-affinity"),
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
