"""A line with two objects gets the verdicts of one line for each.

Usage: several_objects.py BUILD ROOT, in an empty folder

The test needs no expected verdicts.  It takes each cmdlet of the catalogue that changes several nodes, roles, resources or VMs.
It runs the cmdlet with a list, with a pipeline, and with a line for each object.  If the runs end at the same simulated time, each
`never DEED while CONDITION` on the second object must have the same verdict, in a scenario and in a program.
"""

import csv
import json
import os
import re
import subprocess
import sys
from pathlib import Path

BUILD, ROOT = map(Path, sys.argv[1:])

GAPS = {"WSFCSIM_ALLOW_GAP": "equal names of VMs;moving a stopped VM without -MigrationType;Clear-ClusterNode on a node *"}
CLUSTER = [
    *(f"host {name} memory=64GiB" for name in "ABCD"),
    "network LAN bandwidth=10Gbit",
    "vm dc on A memory=1GiB",
    "vm web on B memory=1GiB",
    "New-Cluster -Name LAB -Node A,B,C,D",
    r"Set-ClusterQuorum -FileShareWitness \\fs1\witness",
    "Get-VM | Add-ClusterVirtualMachineRole",
    "advance 1min",
]

# kind: its two objects, the cmdlet that finds them, and the lines that make each further start
KINDS = {
    "node": (["A", "B"], "Get-ClusterNode", ["Suspend-ClusterNode {} -Drain -Wait", "Stop-ClusterNode {}"]),
    "group": (["dc", "web"], "Get-ClusterGroup", ["Stop-ClusterGroup {}"]),
    "resource": (['"Virtual Machine dc"', '"Virtual Machine web"'], "Get-ClusterResource", ["Stop-ClusterResource {}"]),
    "vm": (["dc", "web"], "Get-VM", ["Stop-VM {}", "Suspend-VM {}", "Save-VM {}"]),
}

DEEDS = {
    "node": "stopped started paused resumed drained targeted forced removed changed",
    "group": "moved canceled stopped started removed changed",
    "resource": "moved stopped started removed changed",
    "vm": "moved moved-storage stopped turned-off started paused resumed removed changed",
}

CONDITIONS = [
    *(f"node {name} State {value}" for name in "AB" for value in ("Up", "Paused", "Down")),
    *(f"role {name} State {value}" for name in ("dc", "web") for value in ("Online", "Offline", "Pending")),
    *(f"vm {name} VmState {value}" for name in ("dc", "web") for value in ("Running", "Off")),
    "role dc OwnerNode A",
    "role web OwnerNode B",
    "vm dc MigrationState None",
]

# The arguments with which a cmdlet is tried.  Any other cmdlet is tried without arguments.
ARGUMENTS = {
    "Move-ClusterGroup": ["-Node C"],
    "Move-ClusterVirtualMachineRole": ["-Node C", "-Node C -Wait 0", "-Node C -MigrationType Quick"],
    "Move-VM": ["-DestinationHost C"],
    "Remove-ClusterGroup": ["-RemoveResources -Force"],
    "Remove-ClusterNode": ["-Force"],
    "Remove-ClusterResource": ["-Force"],
    "Restart-Computer": ["-Force", "-Force -Wait", "-Force -AsInPowerShell"],
    "Restart-VM": ["-Force"],
    "Resume-ClusterNode": ["", "-Failback Immediate"],
    "Set-VM": ["-Notes text"],
    "Set-VMHost": ["-MaximumVirtualMachineMigrations 5"],
    "Set-VMMemory": ["-StartupBytes 2GB"],
    "Start-ClusterNode": ["", "-ForceQuorum"],
    "Stop-Computer": ["-Force"],
    "Stop-VM": ["", "-TurnOff", "-Save", "-AsInPowerShell"],
    "Suspend-ClusterNode": ["", "-Drain", "-Drain -Wait", "-Drain -Wait -TargetNode C"],
}


def catalogue(name):
    for path in sorted(ROOT.glob(f"clients/powershell/data/*/{name}.csv")):
        with path.open(encoding="utf-8") as file:
            yield from csv.DictReader(line for line in file if not line.startswith("#"))


def parameters_for_several():
    """Yields a cmdlet, its parameter, the kind of objects, and whether the parameter takes a list."""
    changing = {row["cmdlet"] for row in catalogue("cmdlets") if row["reach"] not in ("", "READS", "SHOWN")}
    for row in catalogue("parameters"):
        words = (row["scenario"] or "").split()
        for kind in KINDS:
            if row["cmdlet"] in changing and not row["cmdlet"].startswith("Get-") and f"names:{kind}" in words and f"piped:{kind}" in words:
                yield row["cmdlet"], row["parameter"], kind, words[0] == "each"


def in_program(lines, checks):
    """Returns the time at which the lines end, and whether each check fails; or None if a line is invalid."""
    output = subprocess.run(
        [BUILD / "tests/run_lines", "all", *lines, *checks],
        env={**os.environ, "WSFCSIM_SCENARIO": "first.scn", "WSFCSIM_CLOCK": "virtual", "WSFCSIM_CALL": "0", **GAPS},
        capture_output=True, text=True, check=True,
    ).stdout
    answers = [json.loads(line) for line in output.splitlines()]
    if not all(answer["ok"] for answer in answers[: len(lines)]):
        return None
    return answers[len(lines) - 1]["time"], [answer["failed"] for answer in answers[len(lines) :]]


def in_scenario(lines, checks):
    """Returns whether each check fails.  A scenario judges by another route than a program: it repeats its lines."""
    lines = [CLUSTER[0], *lines]
    Path("case.scn").write_text("\n".join([*lines, *checks, ""]))
    result = subprocess.run([BUILD / "wsfcsim", "run", "case.scn"], capture_output=True, text=True)
    assert result.returncode in (0, 1), result.stdout + result.stderr
    failed = {int(number) for number in re.findall(r"^case\.scn:(\d+): at .*: check ", result.stdout + result.stderr, re.M)}
    return [len(lines) + place + 1 in failed for place in range(len(checks))]


def cases():
    """Yields the kind, the set-up, a line for each object, and the lines that have both objects."""
    for cmdlet, parameter, kind, takes_list in parameters_for_several():
        objects, getter, starts = KINDS[kind]
        for arguments in ARGUMENTS.get(cmdlet, [""]):
            singles = [f"{cmdlet} -{parameter} {name} {arguments}" for name in objects]
            joined = [f"{getter} {','.join(objects)} | {cmdlet} {arguments}"]
            if takes_list:
                joined.append(f"{cmdlet} -{parameter} {','.join(objects)} {arguments}")
            for start in [None, *starts]:
                yield kind, CLUSTER[1:] + [start.format(name) for name in objects if start], singles, joined


def main():
    Path("first.scn").write_text(CLUSTER[0] + "\n")
    compared, wrong, cmdlets = 0, 0, set()
    for kind, set_up, singles, joined in cases():
        second = KINDS[kind][0][1]
        deeds = [f"check never {deed} {kind} {second}" for deed in DEEDS[kind].split()]
        before, after = in_program(set_up, deeds), in_program(set_up + singles, deeds)
        if after is None:
            continue
        done = [deed for deed, earlier, now in zip(deeds, before[1], after[1], strict=True) if now and not earlier]
        checks = [f"{deed} while {condition}" for deed in done for condition in CONDITIONS]
        if not checks:
            continue
        # Between two lines of a program, the events of that instant run first.  That would be another history.
        expected = in_scenario(set_up + singles, checks)
        for line in joined:
            result = in_program([*set_up, line], checks)
            if result is None or result[0] != after[0]:
                continue
            cmdlets.add(singles[0].split()[0])
            compared += len(checks)
            for route, verdicts in ("program", result[1]), ("scenario", in_scenario([*set_up, line], checks)):
                for check, one_each, together in zip(checks, expected, verdicts, strict=True):
                    if one_each != together:
                        wrong += 1
                        print(f"FAILED in a {route}, after '{set_up[-1]}' and '{line}': {check} {'fails' if together else 'holds'}")
    print(f"{compared} checks of {len(cmdlets)} cmdlets: {wrong} verdicts differ")
    # Lines that are skipped must not leave the test without evidence.
    assert cmdlets >= set(ARGUMENTS), f"never compared: {sorted(set(ARGUMENTS) - cmdlets)}"
    return wrong > 0


sys.exit(main())
