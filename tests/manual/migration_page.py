"""Compares the tables of docs/model/live-migration.md with the running program.

Usage: migration_page.py WSFCSIM, in an empty folder.
"""

import contextlib
import re
import sqlite3
import subprocess
import sys
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PAGE = (ROOT / "docs/model/live-migration.md").read_text()
CODE = "CLUSCTL_RESOURCE_VM_START_MIGRATION"
RESOURCE = '"Virtual Machine SQL01"'
START = f"control {RESOURCE} {CODE} text=NODE2"
CLUSTER = [
    *(f"host NODE{number} memory=64GiB" for number in range(1, 6)),
    "network LAN bandwidth=10Gbit",
    "vm SQL01 on NODE1 memory=8GiB dirty-rate=400MiB/s",
    "vm RIVAL on NODE2 memory=1GiB",
    "New-Cluster -Name LAB -Node NODE1,NODE2,NODE3,NODE4,NODE5",
    "Add-ClusterVirtualMachineRole SQL01",
    "Add-ClusterVirtualMachineRole RIVAL",
]


def table(heading):
    """Returns the cells of the table in this section, without its header."""
    section = PAGE.split(f"\n## {heading}\n")[1].split("\n## ")[0]
    return [line[2:-2].split(" | ") for line in section.splitlines() if line.startswith("| ")][1:]


def wsfcsim(*arguments):
    return subprocess.check_output([sys.argv[1], *arguments], text=True)


def run(lines, *options):
    """Returns the scenario with its output."""
    Path("lab.db").unlink(missing_ok=True)
    scenario = Path("lab.scn")
    scenario.write_text("\n".join([*CLUSTER, *lines, ""]))
    wsfcsim("run", scenario, "--rewrite", *options)
    return scenario.read_text()


def query(statement):
    with contextlib.closing(sqlite3.connect("lab.db")) as database:
        return database.execute(statement).fetchall()


class Tables(unittest.TestCase):
    def test_bits(self):
        decoded = wsfcsim("code", re.search(r"`wsfcsim code (\w+)`", PAGE)[1])
        self.assertIn(CODE, decoded)
        fields = re.findall(r"^  (\w+) +(\d+) +bits? (\S+)", decoded, re.M)
        self.assertEqual([(field, value, bits) for bits, field, value, _ in table("The 32 bits")], fields)

    def test_phases(self):
        run([START, "advance 1min"], "--db", "lab.db")
        changes = query("select after_name, at_s from v_change where property = 'MigrationPhase' order by id")
        reach = {
            name.removeprefix("move: ").capitalize(): [f"advance {round(1000 * (at - changes[0][1])) + 2}ms"]
            for name, at in changes
        }
        reach["Canceled"] = [f"control {RESOURCE} CLUSCTL_RESOURCE_VM_CANCEL_MIGRATION"]
        reach["Failure"] = ["fault migration SQL01 fails=0x80070569", "await vm SQL01 MigrationState 5 within 5min"]
        rows = table("What a client sees")
        self.assertEqual([row[0] for row in rows], list(reach))
        phases = re.findall(r"^MIGRATION\(\w+, (\w+)", (ROOT / "model/machines/vm_migration.def").read_text(), re.M)
        self.assertEqual({name.upper().replace(" ", "_") for name in reach}, set(phases))
        reads = [f"Get-ClusterResource {RESOURCE} | {then}" for then in ("Get-ClusterParameter", "Format-List *")]
        for phase, *cells in rows:
            with self.subTest(phase):
                output = run([START, *reach[phase], *reads], "--db", "lab.db").split(reads[0])[1]
                names = "VmState", "MigrationState", "State", "OwnerNode"
                self.assertEqual([re.search(rf"\b{name}[ :]+(\w+)", output)[1] for name in names], cells[:4])
                (stored,) = query(
                    "select VmState, v.MigrationState, r.StateName, owner, host, outcome from v_vm v, v_resource r,"
                    " v_migration m where m.vm = v.name and r.name = 'Virtual Machine ' || v.name"
                )
                self.assertEqual(list(map(str, stored)), cells)

    def test_files_exist(self):
        for file in re.findall(r"`((?:model|sim|tests|tools)/\S+)`", PAGE):
            self.assertTrue((ROOT / file).is_file(), file)


if __name__ == "__main__":
    if not unittest.main(argv=sys.argv[:1], exit=False).result.wasSuccessful():
        sys.exit("Correct docs/model/live-migration.md. These tables are written by hand, not by tools/renew.")
