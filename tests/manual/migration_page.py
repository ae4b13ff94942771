"""Compares the tables of docs/model/live-migration.md with the running program.

Usage: migration_page.py WSFCSIM, in an empty folder.
"""

import contextlib
import itertools
import re
import sqlite3
import subprocess
import sys
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PAGE = (ROOT / "docs/model/live-migration.md").read_text()
CHECKS = 'the table "The checks" in docs/model/live-migration.md'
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
# For each condition: the lines that cause it, and what it decides of the call or the cluster.  Two conditions that
# decide the same thing differently cannot hold together.  Lines run in this order, so short-lived states come last.
CONDITIONS = {
    "the handle is read-only": ([], {"access": "access=read"}),
    "the resource's type lacks the code": ([], {"resource": '"Cluster Name"'}),
    "the name is empty or malformed": ([], {"text": ""}),
    "the destination is unknown": ([], {"text": "NODE9"}),
    "the destination is the owner": ([], {"text": "NODE1"}),
    "`hHostNode` is not the owner": ([], {"node": "node=NODE4"}),
    "`hHostNode` is down": (["Stop-ClusterNode NODE4"], {"node": "node=NODE4"}),
    "the destination is not a possible owner": (
        [f"Set-ClusterOwnerNode -Resource {RESOURCE} -Owners NODE1,NODE3"],
        {"text": "NODE2"},
    ),
    "an affinity rule forbids the move": (
        [
            "New-ClusterAffinityRule -Name Apart -RuleType DifferentNode",
            "Add-ClusterGroupToAffinityRule -Groups SQL01,RIVAL -Name Apart",
            "Set-ClusterAffinityRule -Name Apart -Enabled 1",
        ],
        {"text": "NODE2"},
    ),
    "the VM or its role is locked": ([f"fault resource {RESOURCE} lock"], {"movable": "no"}),
    "enforced anti-affinity forbids the move": (
        [
            '(Get-ClusterGroup SQL01).AntiAffinityClassNames = "Database"',
            '(Get-ClusterGroup RIVAL).AntiAffinityClassNames = "Database"',
            "(Get-Cluster).ClusterEnforcedAntiAffinity = 1",
        ],
        {"text": "NODE2"},
    ),
    "the VM is not running and Online": (["Suspend-VM SQL01"], {"vm": "paused"}),
    "the destination is down": (["Stop-ClusterNode NODE2"], {"text": "NODE2", "destination": "down"}),
    "the destination is paused": (["Suspend-ClusterNode NODE2"], {"text": "NODE2", "destination": "paused"}),
    "the source is isolated": (
        ["fault service NODE1 crash", "await node NODE1 State Down within 1min"],
        {"source": "isolated"},
    ),
    "the destination is joining": (
        ["Stop-ClusterNode NODE2", "Start-ClusterNode NODE2 -Wait 0"],
        {"text": "NODE2", "destination": "joining"},
    ),
    "the VM or its storage is migrating": (
        [f"control {RESOURCE} {CODE} text=NODE3"],
        {"vm": "migrating", "source": "member", "movable": "yes"},
    ),
    "the source's service has just crashed": (["fault service NODE1 crash"], {"source": "crashed"}),
}
# The functions that check the call.  A status that is new in one of them needs a row.
CHECKING_FUNCTIONS = {
    "model/control/control.c": ["control_dispatch"],
    "model/control/machine_control.c": ["control_vm_start_migration"],
    "model/machines/vm_migration_requests.c": ["vm_migration_start", "refusal"],
    "model/machines/live_move_rules.c": ["live_move_refusal"],
    "model/placement/anti_affinity.c": ["anti_affinity_refusal"],
    "model/nodes/node.c": ["node_usable"],
    "model/placement/affinity_rule.c": ["affinity_rule_refusal"],
}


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


def status_under(conditions):
    """Returns the status of the call as the page writes it, or None if the conditions exclude each other."""
    lines, decided = [], {}
    for name, (causes, decisions) in CONDITIONS.items():
        if name in conditions:
            if any(decided.setdefault(key, value) != value for key, value in decisions.items()):
                return None
            lines += causes
    call = {"resource": RESOURCE, "text": "NODE2", "node": "", "access": "", **decided}
    output = run([*lines, "control {resource} {code} text={text} {node} {access}".format(code=CODE, **call)])
    name, number = re.findall(r"^(ERROR_\w+) \((\d+)\)", output, re.M)[-1]
    return f"{number} `{name}`"


class Tables(unittest.TestCase):
    def test_bits(self):
        decoded = wsfcsim("code", re.search(r"`wsfcsim code (\w+)`", PAGE)[1])
        self.assertIn(CODE, decoded)
        fields = re.findall(r"^  (\w+) +(\d+) +bits? (\S+)", decoded, re.M)
        self.assertEqual([(field, value, bits) for bits, field, value, _ in table("The 32 bits")], fields)

    def test_status_of_each_check(self):
        self.assertEqual(status_under([]), "0 `ERROR_SUCCESS`")
        listed = {row[0] for row in table("The checks")}
        if unknown := sorted(listed - set(CONDITIONS)):
            self.fail(f"Add {unknown} to CONDITIONS in tests/manual/migration_page.py, with the lines that cause it.")
        if unlisted := sorted(set(CONDITIONS) - listed):
            self.fail(f"Add {unlisted} to {CHECKS}, or remove it from CONDITIONS.")
        self.assertEqual(len(table("The checks")), len(listed), f"Remove the repeated condition from {CHECKS}.")
        for condition, status, _ in table("The checks"):
            with self.subTest(condition):
                self.assertEqual(status_under([condition]), status, f"Correct the status in {CHECKS}.")

    def test_the_earlier_of_two_checks_decides(self):
        rows = [row for row in table("The checks") if row[0] in CONDITIONS]  # the test above reports the others
        for (first, status, _), (second, _, _) in itertools.combinations(rows, 2):
            with self.subTest(first=first, second=second):
                remedy = f"Put the rows of {CHECKS} in the order of the code."
                self.assertIn(status_under([first, second]), (status, None), remedy)

    def test_no_status_is_missing(self):
        used = set()
        for file, functions in CHECKING_FUNCTIONS.items():
            for function in functions:
                body = re.search(rf"^\w[\w ]* {function}\(.*?^}}", (ROOT / file).read_text(), re.M | re.S)[0]
                used.update(re.findall(r"WIN32_(\w+)", body))
        listed = {re.search(r"ERROR_(\w+)", row[1])[1] for row in table("The checks")}
        used -= {"SUCCESS", "CALL_NOT_IMPLEMENTED"}  # the latter is for other codes
        if unlisted := sorted(used - listed):
            self.fail(f"The code can return {unlisted}. Add a row for each to {CHECKS}.")
        if unused := sorted(listed - used):
            self.fail(f"Remove {unused} from {CHECKS}, or add the function that returns it to CHECKING_FUNCTIONS.")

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
        sys.exit(
            "The tables of docs/model/live-migration.md are written by hand, so tools/renew does not change them.\n"
            f"Correct the table, and add a new check to CONDITIONS in {Path(__file__).relative_to(ROOT)}."
        )
