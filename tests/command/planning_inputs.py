"""Generated inputs for `calibrate` and for random faults.  Usage: planning_inputs.py WSFCSIM calibration|faults|fault_studies"""

import csv
import os
import re
import sqlite3
import statistics
import subprocess
import sys
import tempfile
from contextlib import closing
from pathlib import Path
from random import Random

GIB = 1 << 30
AROUND_THE_COPY = 3.9  # seconds

# At 10 Gbit/s: a VM that has grown, a slow row with a long blackout, and two rows that contradict each other.
TEN_GBIT = r"bandwidth=(9\.[7-9]|10\.[0-3])"
SINGLE_LISTS = [
    ("", ["A,4GiB,7.5", "A,4GiB,7.6", "A,64GiB,62.4"], TEN_GBIT),
    (",blackout", ["A,4GiB,7.5,0.4", "A,4GiB,22,8", "B,16GiB,18.5,0.4", "C,64GiB,62.4,0.4"], r"vm A .*used=(3\.[5-9]|4)\S*GiB\n"),
    (",started", ["A,64GiB,62.4,2026-05-01T10:00:00Z", "A,64GiB,100,2026-05-01T10:00:01Z"], TEN_GBIT),
]


def run(wsfcsim, *arguments):
    return subprocess.run([wsfcsim, *arguments], capture_output=True, text=True, check=True).stdout


def settings(wsfcsim, rows, columns=""):
    Path("list.csv").write_text("\n".join([f"machine,memory,seconds{columns}", *rows, ""]))
    return [line for line in run(wsfcsim, "calibrate", "list.csv").splitlines() if not line.startswith("#")]


def predicted_seconds(lines, gib):
    """Of an idle VM that uses all its memory.  A network carries 94 % of its nominal speed."""
    text = "\n".join(lines)
    speed, unit = re.search(r"bandwidth=([0-9.]+)([GM])bit", text).groups()
    fixed = sum(map(int, re.findall(r"(?:setup|group-move|device-state|storage-handover)=([0-9]+)ms", text))) / 1000
    return fixed + gib * GIB * 8 / (0.94 * float(speed) * {"G": 1e9, "M": 1e6}[unit])


def fit(wsfcsim, lines):
    """Returns the VM whose migration `calibrate` refuses or None, and the bandwidth that all rows give, in bit/s."""
    Path("list.csv").write_text("\n".join([*lines, ""]))
    result = subprocess.run([wsfcsim, "calibrate", "list.csv"], capture_output=True, text=True, check=False)
    if result.returncode == 2:
        vm, speed = re.search(r"(\w+): this migration alone .* to (\S+) Gbit", result.stderr).groups()
        return vm, float(speed) * 1e9
    speed, unit = re.search(r"bandwidth=([0-9.]+)([GM])bit", result.stdout).groups()
    return None, float(speed) * {"G": 1e9, "M": 1e6}[unit]


def worker_events(blackouts):
    """One migration for each pair of dirty pages and seconds."""
    yield "at_s,id,message"
    for i, (pages, seconds) in enumerate(blackouts):
        yield f"{i}000,22508,\"Brownout of 'VM{i}': 30.000 seconds; memory passes: 5.\""
        yield f"{i}000,22509,\"Blackout of 'VM{i}': {seconds:.3f} seconds; dirty pages: {pages}.\""


def single_migrations(wsfcsim):
    """Each VM is measured once.  Noise is accepted unless it halves the bandwidth, as that of a tiny VM can at 25 Gbit/s."""
    for seed in range(100):
        random = Random(seed)
        speed = random.choice([1e9, 10e9, 25e9])
        rate = 0.94 * speed / 8
        sizes = random.choices([2, 4, 8, 16, 32, 64], k=random.randint(2, 8))
        times = [AROUND_THE_COPY + random.uniform(-1, 1) + gib * GIB / rate * random.uniform(0.75, 1.25) for gib in sizes]
        rows = ["machine,memory,seconds", *(f"VM{i},{gib}GiB,{times[i]:.1f}" for i, gib in enumerate(sizes))]
        pages = random.choices(range(1000, 200000), k=len(sizes))
        events = list(worker_events((count, 0.4 + random.uniform(-0.04, 0.04) + count * 4096 / rate) for count in pages))
        refused, fitted = fit(wsfcsim, rows)
        is_halved = speed == 25e9 and fitted < speed / 2
        if (refused and not is_halved) or fit(wsfcsim, events)[0]:
            yield f"seed {seed}: noise is refused"
        if max(sizes) >= 16 and not is_halved and fit(wsfcsim, [*rows, f"SLOW,64GiB,{4 * 64 * GIB / rate:.1f}"])[0] != "SLOW":
            yield f"seed {seed}: a slow migration is not refused"
    if fit(wsfcsim, worker_events([(10000, 0.435), (150000, 0.923), (300000, 5)]))[0] != "VM2":
        yield "a slow blackout is not refused"


def calibration(wsfcsim):
    yield from single_migrations(wsfcsim)
    errors = []
    for seed in range(20):
        random = Random(seed)
        rate = 0.94 * random.choice([1e9, 10e9, 25e9]) / 8
        sizes = random.sample([2, 4, 8, 12, 16, 24, 32, 64], random.randint(3, 6))
        times = [[gib, (AROUND_THE_COPY + gib * GIB / rate) * random.uniform(0.95, 1.05)] for gib in sizes * random.choice([2, 3, 3])]
        random.choice(times)[1] *= 3
        rows = [f"VM{gib},{gib}GiB,{seconds:.1f}" for gib, seconds in times]
        fitted = settings(wsfcsim, rows)
        if fitted != settings(wsfcsim, random.sample(rows, len(rows))):
            yield f"seed {seed}: another order of the rows gives other settings"
        errors.append(abs(predicted_seconds(fitted, 128) / (AROUND_THE_COPY + 128 * GIB / rate) - 1))
    if statistics.median(errors) >= 0.1 or max(errors) >= 0.5:
        yield f"the errors for a VM that was not measured are {[round(error, 2) for error in errors]}"
    for header, rows, expected in SINGLE_LISTS:
        fitted = settings(wsfcsim, rows, header)
        if fitted != settings(wsfcsim, rows[::-1], header) or not re.search(expected, "\n".join(fitted)):
            yield f"{rows} give {fitted}, or other settings in reverse"


ONE_HOST = """host A memory=64GiB
vm web on A memory=8GiB
New-Cluster -Name LAB -Node A | Out-Null
Add-ClusterVirtualMachineRole web | Out-Null
"""
TWO_HOSTS = "host B memory=64GiB\nnetwork LAN bandwidth=10Gbit\n" + ONE_HOST.replace("-Node A", "-Node A,B")

# The times of the first line, and of the second one.
SCHEDULES = [
    ("mean=100d for=7d", "mean=10d for=5min"),
    ("mean=100d for=7d spread=0.5", "in 1h for=5min every=10d"),
    ("in 20d for=30d", "mean=5d for=5min"),
    ("for=30d", "mean=5d for=5min"),
    ("", "mean=10d for=1h"),
    ("in 20d", "mean=1d for=12h"),
    ("mean=30d", "in 1h for=5min every=10d"),
]


def downtimes(wsfcsim, fault, first, second):
    """For each trial: the hours with the first line alone, and with both."""
    trial = f"trial\nfault {fault} {first}\n"
    Path("study.scn").write_text(f'{ONE_HOST}arm "one"\n{trial}arm "two"\n{trial}fault {fault} {second}\nhorizon 200d\n')
    run(wsfcsim, "whatif", "study.scn", "--trials", "8", "--no-guesses", "--jobs", "1", "--out", "results")
    hours = [int(row["down"]) / 3600e6 for row in csv.DictReader(Path("results/trials.csv").read_text().splitlines())]
    return list(zip(hours[:8], hours[8:], strict=True))


def is_shortened(pairs):
    """A restart after a fault takes up to an hour, at a time that the other line can shift."""
    return any(both < 0.98 * alone - 2 for alone, both in pairs)


def shell(wsfcsim, lines, *options):
    Path("host.scn").write_text(TWO_HOSTS)
    typed = "\n".join([*lines, ""])
    return subprocess.run([wsfcsim, "shell", *options, "host.scn"], input=typed, capture_output=True, text=True, check=False)


def holds_after(wsfcsim, *lines):
    """Only the checks count: a move may be refused, and a fault may be impossible during another one."""
    answers = shell(wsfcsim, lines, "--json")
    return answers.returncode == 0 and '"failed":true' not in answers.stdout


def blocks_migration(wsfcsim, lines):
    return holds_after(wsfcsim, *lines, "Move-ClusterVirtualMachineRole web -Node B", "check role web OwnerNode A")


def single_faults(wsfcsim):
    struck = ["fault host B crash mean=100d for=10h", "await node B Powered False within 3000d"]
    if not holds_after(wsfcsim, *struck, "fault none", "fault host B crash in 1min for=1min", "advance 1h", "check node B Powered False"):
        yield "after `fault none`, a short fault ends a random one"
    repaired = [*struck, "advance 1h", "fault host B return", "advance 10min"]
    if not holds_after(wsfcsim, *repaired, "fault host B crash for=1min", "advance 10min", "check node B Powered True"):
        yield "an obsolete repair prolongs a later fault"
    repaired[0] = "fault host B crash mean=100d"
    if not holds_after(wsfcsim, *repaired, "fault host B crash for=1min", "advance 10min", "check node B Powered True"):
        yield "a random crash without for= prolongs a later fault, although it was repaired by hand"
    move = ["advance 1d", "Move-ClusterVirtualMachineRole web -Node B"]
    for long, short, owner in (("1GiB", "60GiB", "B"), ("60GiB", "1GiB", "A")):
        taken = [f"fault memory B taken={long} for=100h", f"fault memory B taken={short} mean=1h for=1s"]
        if not holds_after(wsfcsim, *taken, *move, f"check role web OwnerNode {owner}"):
            yield f"the amount of the longer fault does not return: {taken}"


# The words of each fault that has an amount.  The first words repair it, and the key is the stored amount.
AMOUNTS = {
    "memory B": {0: "taken=0B", GIB: "taken=1GiB", 8 * GIB: "taken=8GiB", 20 * GIB: "taken=20GiB"},
    "storage B": {0: "slow=1", 2: "slow=2", 5: "slow=5", 50: "slow=50"},
    "witness B": {0: "return", 1: "lost", 2: "denied"},
    "migration web": {0: "works", 5: "fails=5", 6: "fails=6", 7: "fails=7"},
    "migration-to B": {0: "works", 5: "fails=5", 6: "fails=6", 7: "fails=7"},
}


def final_amount(wsfcsim, fault, lines):
    if fault.startswith("migration"):
        ran = shell(wsfcsim, [*lines, "Move-ClusterVirtualMachineRole web -Node B"])
        code = re.search(r"simulated fault .*\(0x(\w+)\)", ran.stdout + ran.stderr)
        return int(code[1], 16) if code else 0
    with tempfile.TemporaryDirectory() as folder:
        shell(wsfcsim, lines, "--db", f"{folder}/cluster.db").check_returncode()
        with closing(sqlite3.connect(f"{folder}/cluster.db")) as database:
            query = "SELECT after FROM v_change WHERE property IN ('MemoryTaken', 'StorageSlow', 'WitnessAccess') ORDER BY id DESC"
            return database.execute(query).fetchone()[0]


def amounts(wsfcsim):
    """A fault without an end outlives any short ones with other amounts, unless it is repaired by hand."""
    for seed, (fault, words) in enumerate(6 * list(AMOUNTS.items())):
        random = Random(seed)
        amount = random.choice(list(words)[1:])
        shorts = [f"fault {fault} {random.choice(list(words.values())[1:])}" for _ in range(3)]
        if seed % 3 == 0:
            lines = [f"fault {fault} {words[amount]} mean=1h", "advance 1d", "fault none", f"{shorts[0]} mean=2h for=1h"]
            lines = random.choice([lines, [*lines[:2], f"{shorts[0]} for=1s", "advance 2s"]])
        else:
            lines = [f"{short} mean=2h for={random.randint(1, 5)}h" for short in shorts]
            lines += ["advance 10h", f"fault {fault} {words[amount]}{random.choice(['', ' in 1h'])}"]
        lines.append(f"advance {random.randint(5, 30)}h")
        if seed % 3 == 1:
            amount = 0
            lines.append(f"fault {fault} {words[0]}{random.choice(['', ' in 1min'])}")
        lines += ["advance 2min", "fault none", "advance 1d"]
        if (found := final_amount(wsfcsim, fault, lines)) != amount:
            yield f"{lines} leave {found} in place, and not {amount}"


def faults(wsfcsim):
    yield from single_faults(wsfcsim)
    yield from amounts(wsfcsim)


def fault_studies(wsfcsim):
    for fault in ("host A crash", "storage A lost"):
        for first, second in SCHEDULES:
            pairs = downtimes(wsfcsim, fault, first, second)
            if is_shortened(pairs) or max(pairs)[0] < 100:
                yield f"'{fault} {second}' shortens '{first}', or that has no effect: {pairs}"
    # A repair by hand ends a fault, and its own repair no longer delays that of a later one.
    for first in ("for=150d\nfault host A return in 1d", "\nfault host A return in 1d"):
        if max(both for _, both in downtimes(wsfcsim, "host A crash", first, "mean=10d for=5min")) > 40:
            yield f"'return' does not repair a crash with {first!r}"
    for fault in ("port B blocked", "migration web fails=5", "migration-to B fails=5"):
        often = f"fault {fault} mean=1min for=1d"
        if not blocks_migration(wsfcsim, [often, "advance 1h", f"fault {fault}", "advance 1h", f"fault {fault} mean=1h for=1s", "advance 3d"]):
            yield f"'{fault}' without for= was repaired"
        if blocks_migration(wsfcsim, [f"fault {fault} mean=1h for=1s", "advance 3d"]):
            yield f"'{fault}' with for= was not repaired"


def main():
    wsfcsim = Path(sys.argv[1]).resolve()
    test = {"calibration": calibration, "faults": faults, "fault_studies": fault_studies}[sys.argv[2]]
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        complaints = list(test(wsfcsim))
    print("".join(f"FAILED {complaint}\n" for complaint in complaints), end="")
    return bool(complaints)


if __name__ == "__main__":
    sys.exit(main())
