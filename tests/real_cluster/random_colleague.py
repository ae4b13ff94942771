"""Random runs with --restore beside a colleague who changes other settings and moves other VMs.

Usage: random_colleague.py BUILD.  The witness is the cluster's database, not the run's list of changes.
"""

import json
import os
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from dataclasses import dataclass
from pathlib import Path
from random import Random

RUNS = 100
NODES = ["N1", "N2", "N3", "N4"]
VMS = [f"V{number}" for number in range(1, 9)]
TOGETHER = {"V1", "V5"}  # a move of one takes the other along
ON_VOLUME = "V8"  # it stops with the volume

CLUSTER = [
    "timing setup=1s boot=1s restore=1s save=1s shutdown=1s",
    *(f"host {node} memory=64GiB" for node in NODES),
    "network LAN bandwidth=100Gbit",
    "disk 1 size=100GiB",
    *(f"vm {vm} on {NODES[index % 4]} memory=1GiB" for index, vm in enumerate(VMS)),
    "New-Cluster -Name PROD -Node " + ",".join(NODES),
    "Get-ClusterAvailableDisk | Add-ClusterDisk",
    'Add-ClusterSharedVolume "Cluster Disk 1"',
    rf"Move-VMStorage {ON_VOLUME} -DestinationStoragePath C:\ClusterStorage\Volume1\{ON_VOLUME}",
    *(f"Add-ClusterVirtualMachineRole {vm}" for vm in VMS),
    "New-ClusterAffinityRule -Name Together -RuleType SameNode",
    "Add-ClusterGroupToAffinityRule -Name Together -Groups V1,V5",
    "New-ClusterAffinityRule -Name Apart -RuleType DifferentNode",
    "Add-ClusterGroupToAffinityRule -Name Apart -Groups V2,V3",
    "Set-ClusterAffinityRule -Name Together -Enabled 1",
    "Set-ClusterAffinityRule -Name Apart -Enabled 1",
    "New-ClusterGroupSet Tier",
    "Add-ClusterGroupToSet -Name Tier -Group V4",
    "advance 1min",
]


@dataclass(frozen=True)
class Item:
    """Something that can be read, and the lines that change it.  `subject` is its object in the run's lists."""

    subject: str
    reading: str
    changes: tuple


def setting(subject, expression, *values):
    return Item(subject, expression, tuple(f"{expression} = {value}" for value in values))


def owner(vm):
    return Item(f"group '{vm}'", f"(Get-ClusterGroup {vm}).OwnerNode", tuple(f"Move-ClusterVirtualMachineRole {vm} -Node {node}" for node in NODES))


def state(vm):
    return Item(f"resource 'Virtual Machine {vm}'", f"(Get-ClusterGroup {vm}).State", (f"Stop-ClusterGroup {vm}",))


def settings_of_vm(vm):
    group, resource = f"group '{vm}'", f'"Virtual Machine {vm}"'
    yield setting(group, f"(Get-ClusterGroup {vm}).Priority", 1000, 3000)
    yield setting(group, f"(Get-ClusterGroup {vm}).Description", '"one"', '"two"')
    yield Item(group, f"Get-ClusterOwnerNode -Group {vm}", tuple(f"Set-ClusterOwnerNode -Group {vm} -Owners {node}" for node in NODES))
    yield setting(f"resource 'Virtual Machine {vm}'", f"(Get-ClusterResource {resource}).RestartDelay", 600, 700)


SETTINGS = [
    *(item for vm in VMS for item in settings_of_vm(vm)),
    *(setting(f"node '{node}'", f"(Get-ClusterNode {node}).Description", '"one"', '"two"') for node in NODES),
    setting("the cluster", "(Get-Cluster).SameSubnetThreshold", 15, 25),
    setting("the cluster", "(Get-Cluster).ClusterLogLevel", 4, 5),
    setting("resource 'Cluster Disk 1'", '(Get-ClusterResource "Cluster Disk 1").Description', '"one"', '"two"'),
]
NODE_STATES = [
    Item(f"node '{node}'", f"(Get-ClusterNode {node}).State", (
        f"Suspend-ClusterNode {node}",
        f"Suspend-ClusterNode {node} -Drain -Wait",
        f"Suspend-ClusterNode {node} -Drain -Wait\nResume-ClusterNode {node} -Failback Immediate",
    ))
    for node in NODES
]  # fmt: skip
VOLUME = Item("resource 'Cluster Disk 1'", '(Get-ClusterResource "Cluster Disk 1").State', (
    'Suspend-ClusterResource "Cluster Disk 1" -Force\nResume-ClusterResource "Cluster Disk 1"',
))  # fmt: skip
ITEMS = [*SETTINGS, *NODE_STATES, VOLUME, *map(owner, VMS), *map(state, VMS)]


class Site:
    """A cluster in a database, which the simulator's library presents as a real one."""

    def __init__(self, build, folder):
        self.wsfcsim, self.library = build / "wsfcsim", build / "tests/libdeviant_clusapi.so"
        self.folder = folder
        self.type("start.db", CLUSTER)

    def type(self, database, lines):
        done = subprocess.run(
            [self.wsfcsim, "shell", "--json", "--db", database], input="\n".join(lines) + "\n", cwd=self.folder, capture_output=True, text=True, check=True
        )
        return [json.loads(line)["output"] for line in done.stdout.splitlines()]

    def reset(self):
        for old in self.folder.glob("cluster.db*"):
            old.unlink()
        shutil.rmtree(self.folder / "state", ignore_errors=True)
        shutil.copy(self.folder / "start.db", self.folder / "cluster.db")

    def read(self, *lines):
        outputs = self.type("cluster.db", [*lines, "advance 10min", *(item.reading for item in ITEMS)])
        return dict(zip(ITEMS, outputs[-len(ITEMS) :], strict=True))

    def run(self, first, acts, second):
        """The colleague acts between the two parts of the run, when that creates a role."""
        self.reset()
        lines = [*first, "Add-ClusterGroup Middle", *second]
        (self.folder / "mine.scn").write_text("".join(f"{line}\n" if line.startswith("(") else f"{line} | Out-Null\n" for line in lines))
        variables = {"WSFCSIM_DB": "cluster.db", "WSFCSIM_CLOCK": "virtual", "WSFCSIM_STATE": "state"}
        variables |= {"AT": "CreateClusterGroup:1", "THEN": "run:" + "\n".join(acts)}
        command = [self.wsfcsim, "run", "--backend", "win32", "--library", self.library, "--allow-changes", "--restore", "mine.scn"]
        return subprocess.run(command, cwd=self.folder, env=os.environ | variables, capture_output=True, text=True, check=False)


def draw_run(random):
    kinds = [SETTINGS, SETTINGS, NODE_STATES, NODE_STATES, [*map(owner, VMS)], [*map(state, VMS), VOLUME]]
    return [random.choice(random.choice(kinds)) for _ in range(random.randint(2, 5))]


def draw_colleague(random, mine, moved):
    """Settings of the run's objects are drawn more often: those are the ones at risk."""
    free = [item for item in SETTINGS if item not in mine]
    near = [item for item in free if item.subject in {own.subject for own in [*mine, *moved]}]
    taken = {vm for vm in VMS if owner(vm) in mine or state(vm) in mine or owner(vm) in moved}
    taken |= TOGETHER if taken & TOGETHER else set()
    taken |= {ON_VOLUME} if VOLUME in mine else set()
    moves = [owner(vm) for vm in VMS if vm not in taken]
    return [random.choice(free), random.choice(near or free), *random.sample(moves, min(2, len(moves)))]


def may_be_refused(line):
    return line if line.startswith("(") else f"{line} -ErrorAction Ignore"


def changed(old, new):
    return [item for item in ITEMS if old[item] != new[item]]


def named_as_left(output):
    return output.partition("NOT RESTORED after")[2].partition("Other changes")[0]


def try_seed(site, start, seed, seen):
    random = Random(seed)
    mine = draw_run(random)
    lines = [may_be_refused(line) for item in mine for line in random.choice(item.changes).splitlines()]
    cut = random.randint(0, len(lines))
    first, second = lines[:cut], lines[cut:]

    site.reset()
    before_colleague = site.read(*first)
    drained = [node for node in NODES if any(f"{node} -Drain" in line for line in first)]
    moved = changed(start, before_colleague) + [owner(vm) for vm in VMS if start[owner(vm)].strip() in drained]
    acts = [may_be_refused(random.choice(item.changes)) for item in draw_colleague(random, mine, moved)]
    after_colleague = site.read(*acts)

    theirs = changed(before_colleague, after_colleague)
    unrestored = site.read(*second)

    done = site.run(first, ["advance 10min", *acts, "advance 10min"], second)
    restored, left = site.read(), named_as_left(done.stdout)

    # A later drain of the run can move the colleague's VM again, and where it goes depends on the timing.
    drained_later = {node for node in NODES if any(f"{node} -Drain" in line for line in second)}
    undone = done.stdout.partition("NOT RESTORED after")[0].partition("Other changes")[0]
    faults = [
        f"the colleague's {item.reading} was undone"
        for item in theirs
        if (f"{item.subject}: owner" in undone if after_colleague[item].strip() in drained_later else restored[item] != after_colleague[item])
    ]
    own_left = [item for item in changed(start, restored) if item not in theirs]
    faults += [f"the run's {item.reading} is left in silence" for item in own_left if item.subject not in left]
    if (done.returncode == 3) != bool(left) or done.returncode == 2:
        faults.append(f"the exit code is {done.returncode}")
    seen["changes of the colleague"] += len(theirs)
    seen["changes of the run"] += sum(item not in theirs for item in changed(start, unrestored))
    seen["of those left and named"] += len(own_left)
    seen["runs with exit code 3"] += done.returncode == 3
    if faults:
        print(f"FAILED seed {seed}:", *faults, "--- the run", *first, "--- the colleague", *acts, "--- the run", *second, done.stdout, done.stderr, sep="\n")
    return not faults


def main():
    first_seed = RUNS * int(os.environ.get("WSFCSIM_SAMPLE", "0"))
    seen = Counter()
    with tempfile.TemporaryDirectory() as folder:
        site = Site(Path(sys.argv[1]).resolve(), Path(folder))
        site.reset()
        start = site.read()
        passed = sum(try_seed(site, start, seed, seen) for seed in range(first_seed, first_seed + RUNS))
    print(f"{passed} of {RUNS} runs passed;", ", ".join(f"{count} {what}" for what, count in seen.items()))
    # A restoration that names everything as left would obey both rules.
    restores_most = seen["of those left and named"] * 10 <= seen["changes of the run"]
    return 0 if passed == RUNS and restores_most and min(seen["changes of the colleague"], seen["changes of the run"]) >= 2 * RUNS else 1


if __name__ == "__main__":
    sys.exit(main())
