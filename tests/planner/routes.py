"""Every route to a what-if question gives the same verdict, and trouble never improves an answer.

Usage: routes.py BUILD ROOT [collector], in an empty folder

The test needs no expected verdicts.  One table of hosts and VMs gives two lists and a scenario.  `import`, `run --db` and the
collector give the other routes.  The collector needs PowerShell, so it is a run of its own.
"""

import functools
import itertools
import os
import re
import subprocess
import sys
from dataclasses import dataclass, replace
from pathlib import Path

BUILD, ROOT = map(Path, sys.argv[1:3])
WITH_COLLECTOR = sys.argv[3:] == ["collector"]


@dataclass(frozen=True)
class Cluster:
    name: str
    hosts: tuple
    vms: tuple  # of (name, host, GiB)
    pool: bool = False
    memory: int = 128
    trouble: str = ""  # Paused, Down, witness, Off or VmPaused
    subject: str = ""  # the host or VM that has the trouble
    appended: tuple = ()  # further lines of the scenario
    listed: tuple = ()  # of (host or VM, state): what these lines make of them, in the words of a list

    def __str__(self):
        return f"{self.name} with {len(self.vms)} VMs, {self.trouble or 'healthy'} {self.subject}".strip()


FOUR = ("HV1", "HV2", "HV3", "HV4")
EVEN = tuple((f"{letter}{host[-1]}", host, size) for host in FOUR for letter, size in zip("ABC", (24, 24, 20), strict=True))

# The faults show only near a limit.  Each cluster comes with the host and the VM that get into trouble.
CLUSTERS = [
    (Cluster("pair", FOUR[:2], (("A1", "HV1", 32), ("A2", "HV2", 32))), "HV2", "A2"),
    (Cluster("even", FOUR, EVEN), "HV3", "A3"),
    (Cluster("pool", FOUR, EVEN, pool=True), "HV3", "A3"),
    (Cluster("lone", FOUR, (("A1", "HV1", 32), ("A2", "HV2", 32), ("SQL", "HV3", 100), ("A4", "HV4", 32))), "HV3", "SQL"),
]

LOSE, PATCH, CAU, SIZE = ("--lose", "each"), ("--patch",), ("--patch", "--cau"), ("--size",)
YEAR, HEADROOM, MOBILITY = ("--year",), ("--headroom", "16GiB"), ("--mobility",)
QUESTIONS = [LOSE, PATCH, CAU, YEAR, SIZE, HEADROOM, MOBILITY]

faults = []


def expect(holds, cluster, question, message):
    if not holds:
        faults.append(f"{cluster}: {' '.join(question)}: {message}")


def wsfcsim(*arguments):
    return subprocess.run([BUILD / "wsfcsim", *arguments], capture_output=True, text=True, check=False)


def states(cluster, host, vm):
    """The empty host is the first one, because a patch night begins there."""
    emptied = replace(cluster, vms=tuple(row for row in cluster.vms if row[1] != "HV1"))
    yield cluster
    for trouble in ("Paused", "Down"):
        yield replace(cluster, trouble=trouble, subject=host)
        yield replace(emptied, trouble=trouble, subject="HV1")
    yield replace(cluster, trouble="witness")
    yield replace(cluster, trouble="Off", subject=vm)
    yield replace(cluster, trouble="VmPaused", subject=vm)


# --- the routes.  Each returns the arguments that name the cluster. ---


@functools.cache
def folder(cluster):
    path = Path(f"cluster-{folder.cache_info().currsize}")
    path.mkdir()
    return path


def write(cluster, name, lines):
    path = folder(cluster) / name
    path.write_text("".join(f"{line}\n" for line in lines))
    return str(path)


@functools.cache
def lists(cluster):
    words = {"Paused": "Maintenance", "Down": "Down", "Off": "Off", "VmPaused": "Paused"}

    def state(name, usual):
        return words[cluster.trouble] if name == cluster.subject else dict(cluster.listed).get(name, usual)

    hosts = ["Name,MemoryCapacity,State", *(f"{host},{cluster.memory} GB,{state(host, 'Up')}" for host in cluster.hosts)]
    vms = ["Name,ComputerName,State,MemoryStartup,DynamicMemoryEnabled"]
    vms += [f"{vm},{host},{state(vm, 'Running')},{size} GB,False" for vm, host, size in cluster.vms]
    return (write(cluster, "vms.csv", vms), write(cluster, "hosts.csv", hosts), *(("--storage", "s2d") if cluster.pool else ()))


@functools.cache
def lists_with_roles(cluster):
    """Hyper-V shows a VM whose role has failed as Off."""
    machines, hosts = lists(cluster)
    states = {"Running": "Online", "Paused": "Online", "Off": "Offline", "Saved": "Offline", "Failed": "Failed"}
    roles = [f"{vm},{host},{states[dict(cluster.listed).get(vm, 'Running')]}" for vm, host, _ in cluster.vms]
    shown = Path(machines).read_text().replace("Failed", "Off").splitlines()
    return (write(cluster, "shown.csv", shown), hosts, write(cluster, "roles.csv", ["Name,OwnerNode,State", *roles]))


def scenario_lines(cluster):
    yield "level 2022"
    yield from (f"host {host} memory={cluster.memory}GiB reserve=4GiB" for host in cluster.hosts)
    yield "network LAN bandwidth=10Gbit"
    yield from (f"vm {vm} on {host} memory={size}GiB" for vm, host, size in cluster.vms)
    yield f"New-Cluster -Name LAB -Node {','.join(cluster.hosts)} | Out-Null"
    yield r"Set-ClusterQuorum -FileShareWitness \\files\quorum | Out-Null"
    yield "Get-VM | Add-ClusterVirtualMachineRole | Out-Null"
    if cluster.pool:
        yield "Enable-ClusterS2D | Out-Null"
        yield "New-Volume -FriendlyName Data -Size 1TB | Out-Null"
        yield from (f'volume "Cluster Virtual Disk (Data)" holds {vm}' for vm, _, _ in cluster.vms)
    if cluster.pool and cluster.trouble == "Paused":  # as in a list, where maintenance includes the drives
        yield f"Get-StorageFaultDomain -Type StorageScaleUnit | Where-Object FriendlyName -eq {cluster.subject} | Enable-StorageMaintenanceMode"
    yield {
        "": "",
        "Paused": f"Suspend-ClusterNode {cluster.subject} | Out-Null",
        "Down": f"fault host {cluster.subject} crash",
        "witness": "fault witness * lost",
        "Off": f"Stop-VM {cluster.subject} -TurnOff",
        "VmPaused": f"Suspend-VM {cluster.subject}",
    }[cluster.trouble]
    yield from cluster.appended


@functools.cache
def scenario(cluster):
    """It ends with the fault, before the cluster has noticed it."""
    return (write(cluster, "scenario.scn", scenario_lines(cluster)),)


@functools.cache
def settled(cluster):
    return (write(cluster, "settled.scn", [*scenario_lines(cluster), "advance 30min"]),)


def derive(*arguments):
    done = wsfcsim(*arguments)
    assert done.returncode == 0, f"{arguments}: {done.stdout}{done.stderr}"
    return done.stdout


@functools.cache
def imported(cluster):
    path = write(cluster, "imported.scn", [derive("import", *lists(cluster))])
    derive("run", path)
    return (path,)


@functools.cache
def database(cluster):
    path = str(folder(cluster) / "cluster.db")
    derive("run", *settled(cluster), "--db", path)
    return (path,)


@functools.cache
def collected(cluster):
    path = str(folder(cluster) / "collected.json")
    collector = ROOT / "clients/collector/Export-WsfcsimInventory.ps1"
    gaps = "a renewed dynamic MAC address;a VM whose configuration resource is offline"
    derive("powershell", *settled(cluster), "--allow-gap", gaps, "--", "-File", collector, path)
    return (path,)


@functools.cache
def collected_and_imported(cluster):
    path = write(cluster, "collected.scn", [derive("import", *collected(cluster))])
    derive("run", path)
    return (path,)


# --- answers ---


@dataclass(frozen=True)
class Answer:
    code: int
    text: str

    @property
    def cautions(self):
        return set(self.text.partition("\n")[0].partition(" Caution: ")[2].removesuffix(".").split("; ")) - {""}


@functools.cache
def ask(route, cluster, question, *options):
    if question == YEAR:  # the retries of a VM that fits nowhere take long
        options += ("--trials", "1" if cluster.name == "lone" and cluster.subject == "HV3" and cluster.trouble == "Down" else "12")
    done = wsfcsim("whatif", *route(cluster), *question, *options, "--check", "--no-guesses")
    is_unchecked = question == MOBILITY and done.returncode == 3 and done.stdout.startswith("Not checked")  # a list cannot show more
    expect(done.returncode in (0, 1) or is_unchecked, cluster, question, f"{route.__name__} gives no verdict: {done.stderr}")
    return Answer(0 if is_unchecked else done.returncode, done.stdout)


def routes_agree(cluster, question):
    others = [settled, database] if question in (LOSE, PATCH) else []
    derived = []
    if cluster.trouble != "witness":  # a list cannot say that
        others += [lists, imported]
        derived += [(lists, imported)]
    if WITH_COLLECTOR:
        others, derived = [collected, collected_and_imported], [(collected, collected_and_imported)]
    code = ask(scenario, cluster, question).code
    for route in others:
        other = ask(route, cluster, question).code
        expect(other == code, cluster, question, f"the scenario gives {code}, and {route.__name__} {other}")
    for source, copy in derived:
        lost = ask(source, cluster, question).cautions - ask(copy, cluster, question).cautions
        expect(not lost, cluster, question, f"{copy.__name__} loses the cautions {lost}")


def trouble_never_helps(cluster, question):
    answer, healthy = ask(scenario, cluster, question), ask(scenario, replace(cluster, trouble="", subject=""), question)
    if cluster.trouble in ("Paused", "Down", "witness"):
        expect(answer.code >= healthy.code, cluster, question, "the trouble makes the answer positive")
    if cluster.trouble == "VmPaused":
        expect(any(cluster.subject in caution for caution in answer.cautions), cluster, question, "no caution names the VM")
    if answer.code == 0:
        expect(ask(scenario, replace(cluster, memory=160), question).code == 0, cluster, question, "more memory makes it negative")
        expect(ask(scenario, cluster, question, "--hosts", "+1").code == 0, cluster, question, "one more host makes it negative")


def empty_host_is_like_none(cluster, question):
    """With two hosts, quorum decides."""
    if cluster.subject == "HV1" and not cluster.pool and len(cluster.hosts) > 2:
        without = replace(cluster, hosts=cluster.hosts[1:], trouble="", subject="")
        expect(ask(scenario, cluster, question).code == ask(scenario, without, question).code, cluster, question, "differs without the host")


def closed_host_takes_no_vm(cluster, question):
    if cluster.trouble not in ("Paused", "Down") or question not in (LOSE, PATCH, CAU, YEAR):
        return
    own = {vm for vm, host, _ in cluster.vms if host == cluster.subject and cluster.trouble == "Paused"}
    for route in (scenario, lists):
        expect(f"{cluster.subject} is " in ask(route, cluster, question).text.partition("\n")[0], cluster, question, "the host is not named")
        for trial in ("0", "1") if question == YEAR else ("0",):
            story = derive("whatif", *route(cluster), *question, "--replay", trial)
            arrived = set(re.findall(rf"(\w+) on {cluster.subject}: (?:Starting|Finishing|Running)", story))
            expect(arrived <= own, cluster, question, f"{route.__name__}: {arrived - own} ran on a host that takes no VMs")


def remedies_work(cluster, question):
    text = ask(scenario, cluster, question).text
    tried = []
    if memory := re.search(r"confirmed by simulation: (\d+) GiB more memory", text):
        tried.append(ask(scenario, replace(cluster, memory=cluster.memory + int(memory[1])), question))
    if hosts := re.search(r"confirmed by simulation: (?:every drain succeeds with )?(\d+) more host", text):
        tried.append(ask(scenario, cluster, question, "--hosts", f"+{hosts[1]}"))
    if moves := re.findall(r"^  (Move-Cluster.*)", text, re.MULTILINE):
        tried.append(ask(scenario, replace(cluster, appended=("await settled within 12h", *moves)), question))
    expect(all(answer.code == 0 for answer in tried), cluster, question, "a confirmed remedy does not help")
    return len(tried)


def advice_begins_with_repair(cluster, question):
    answer = ask(scenario, cluster, question)
    if answer.code == 1 and cluster.trouble in ("Paused", "Down", "witness"):
        first = re.search(r"^(Before you buy|First (?=.*ask again)|Remedy|No remedy|Live migrations cannot).*", answer.text, re.MULTILINE)
        named = first is not None and "and ask again" in first[0] and (cluster.subject or "witness") in first[0]
        expect(named, cluster, question, "the advice does not begin with the repair")


# --- each state of a role, on a host of each state ---


def fail_resource(resource):
    return (f'(Get-ClusterResource "{resource}").RestartAction = 0', f'fault resource "{resource}" fail')


# The word of a list, and the lines of a scenario.  No list can say that a role has failed after its VM was turned off.
ROLE_STATES = [
    ("Running", ()),
    ("Paused", ("Suspend-VM SQL",)),
    ("Off", ("Stop-VM SQL -TurnOff",)),
    ("Saved", ("Save-VM SQL",)),
    ("Failed", fail_resource("Virtual Machine SQL")),
    (None, ("Stop-VM SQL -TurnOff", *fail_resource("Virtual Machine Configuration SQL"))),
]
HOST_STATES = {"Up": "", "Maintenance": "Suspend-ClusterNode {} | Out-Null", "Down": "fault host {} crash"}


def role_states_agree():
    """The cluster has room for any loss, so only a VM that is meant to run can make a verdict negative."""
    roomy = Cluster("roomy", (*FOUR, "HV5"), (("A1", "HV1", 8), ("A2", "HV2", 8), ("SQL", "HV3", 16)))
    for (word, lines), owner, other in itertools.product(ROLE_STATES, HOST_STATES, ("Up", "Down")):
        troubles = (HOST_STATES[other].format("HV4"), "advance 30min", HOST_STATES[owner].format("HV3"), "advance 30min")
        # A failed role would start on the host that takes it over, so it fails afterwards.
        hosts = (*troubles, *lines, "advance 5min") if word in ("Failed", None) else (*lines, *troubles)
        if WITH_COLLECTOR and "Down" not in (owner, other):  # each file takes seconds
            continue
        listed = (("SQL", word), ("HV3", owner), ("HV4", other))
        cluster = replace(roomy, name=f"SQL {word} on a host that is {owner}, beside one that is {other}", appended=hosts, listed=listed)
        routes = [collected] if WITH_COLLECTOR else [database, *((lists, lists_with_roles, imported) if word else ())]
        for question in (LOSE,) if WITH_COLLECTOR else (LOSE, PATCH, SIZE):
            code = ask(scenario, cluster, question).code
            for route in routes:
                expect(ask(route, cluster, question).code == code, cluster, question, f"the scenario gives {code}, and {route.__name__} does not")
        if word is None or "Down" in (owner, other):
            expect(ask(scenario, cluster, LOSE).code == (word == "Failed"), cluster, LOSE, "is wrong about whether SQL is meant to run")


def chosen_clusters():
    """Each file of the collector takes seconds, so its route takes a sample, as tests/support/sample.h describes."""
    if WITH_COLLECTOR and os.environ.get("WSFCSIM_TEST_LEVEL", "release") != "release":
        return [CLUSTERS[(int(os.environ.get("WSFCSIM_SAMPLE", "0")) + 2) % len(CLUSTERS)]]  # by default the pool
    return CLUSTERS


def main():
    remedies = 0
    role_states_agree()
    for cluster in (state for row in chosen_clusters() for state in states(*row)):
        for question in (LOSE, PATCH) if WITH_COLLECTOR else QUESTIONS:
            routes_agree(cluster, question)
            if not WITH_COLLECTOR:
                trouble_never_helps(cluster, question)
                empty_host_is_like_none(cluster, question)
                closed_host_takes_no_vm(cluster, question)
                advice_begins_with_repair(cluster, question)
                remedies += remedies_work(cluster, question)
    if not WITH_COLLECTOR and remedies < 20:
        faults.append(f"only {remedies} remedies were found in the answers; has their wording changed?")
    print(*faults, f"{ask.cache_info().currsize} answers, {remedies} remedies, {len(faults)} faults", sep="\n")
    return 1 if faults else 0


sys.exit(main())
