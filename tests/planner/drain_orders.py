"""The verdict of --patch agrees with a drain that is simulated in every order of its VMs and nodes.

Usage: drain_orders.py WSFCSIM, in an empty folder

A drain takes the roles in the order of their creation, and prefers the lowest ID among equal nodes.  So the lines of a scenario
choose the order.  Only the drain of BIG can fail, because the other hosts have nothing but VMs of 1 GiB.
"""

import itertools
import subprocess
import sys
from collections import Counter
from pathlib import Path
from random import Random

WSFCSIM = sys.argv[1]
CLUSTERS = 30
HEADLINES = {
    frozenset({True}): (0, "Patching causes no downtime"),
    frozenset({True, False}): (1, "Patching can cause downtime: the drain of BIG can fail in some orders"),
    frozenset({False}): (1, "Patching causes downtime: BIG cannot be drained"),
}


def random_cluster(random):
    """Returns the other hosts as (name, free GiB, small VMs), and the VMs of BIG as (name, GiB, priority)."""
    vms = [(f"V{i}", random.choice([8, 16, 24, 32]), random.choice([2000, 2000, 2000, 3000])) for i in range(random.choice([3, 4]))]
    share = sum(size for _, size, _ in vms) // 16
    return [(f"H{i}", 8 * (share + random.randint(0, 1)), random.randint(0, 2)) for i in range(2)], vms


def write_scenario(hosts, vms, *ending):
    lines = ["level 2022", "network LAN bandwidth=10Gbit", "host BIG memory=512GiB"]
    for name, free, small in hosts:
        lines.append(f"host {name} memory={free + small}GiB")
        lines += [f"vm {name}V{i} on {name} memory=1GiB" for i in range(small)]
    lines += [f"vm {name} on BIG memory={size}GiB" for name, size, _ in vms]
    lines.append(f"New-Cluster -Name LAB -Node BIG,{','.join(name for name, _, _ in hosts)} | Out-Null")
    lines.append("(Get-Cluster).AutoBalancerMode = 0")
    names = [f"{name}V{i}" for name, _, small in hosts for i in range(small)] + [name for name, _, _ in vms]
    lines += [f"Add-ClusterVirtualMachineRole -VMName {name} | Out-Null" for name in names]
    lines += [f"(Get-ClusterGroup {name}).Priority = {priority}" for name, _, priority in vms]
    Path("cluster.scn").write_text("\n".join([*lines, "advance 10min", *ending, ""]))


def wsfcsim(*arguments):
    return subprocess.run([WSFCSIM, *arguments], capture_output=True, text=True, check=False)


def drain_succeeds(hosts, vms):
    write_scenario(hosts, vms, "Suspend-ClusterNode -Name BIG -Drain -Wait | Out-Null")
    done = wsfcsim("run", "cluster.scn")
    assert done.returncode == 0 or "Suspend-ClusterNode : " in done.stdout, done.stdout + done.stderr
    return done.returncode == 0


def main():
    faults, seen = [], Counter()
    for seed in range(CLUSTERS):
        hosts, vms = random_cluster(Random(seed))
        results = {order: drain_succeeds(*order) for order in itertools.product(itertools.permutations(hosts), itertools.permutations(vms))}
        code, headline = HEADLINES[frozenset(results.values())]
        seen[headline] += 1
        for order in {succeeds: order for order, succeeds in results.items()}.values():  # one order for each result
            write_scenario(*order)
            done = wsfcsim("whatif", "cluster.scn", "--patch", "--check", "--no-guesses")
            if done.returncode != code or not done.stdout.startswith(headline):
                faults.append(f"{order}: expected '{headline}', got {done.stdout.partition(chr(10))[0]}{done.stderr}")
    faults += [f"too few clusters give '{headline}'" for _, headline in HEADLINES.values() if seen[headline] < 3]
    print(*faults, dict(seen), sep="\n")
    return 1 if faults else 0


sys.exit(main())
