"""Small random clusters, and lines that happen to them."""

VMS = ["erp", "web", "mail"]
ASSUMED_CURVE = "dirty-curve=100ms:11MiB,1s:48MiB,10s:213MiB,100s:951MiB"


def cluster(random):
    """Returns the hosts, and the lines that build the cluster."""
    hosts = list("ABCD"[: random.randint(2, 4)])
    memory = random.choice([6, 16, 16])
    lines = [f"host {host} memory={memory + 2 * (len(hosts) == 2)}GiB" for host in hosts]
    lines.append(f"network LAN bandwidth={random.choice(['300Mbit', '1Gbit', '10Gbit'])}")
    loads = ["", random.choice(["", "dirty-rate=300MiB/s", "dirty-rate=300MiB/s", ASSUMED_CURVE]), ""]
    lines += [f"vm {vm} on {hosts[i % len(hosts)]} memory=4GiB {loads[i]}".strip() for i, vm in enumerate(VMS)]
    lines.append(f"New-Cluster -Name LAB -Node {','.join(hosts)}")
    roles = VMS[: random.choice([2, 3, 3])]
    lines += [f"Add-ClusterVirtualMachineRole {vm}" for vm in roles]
    if random.random() < 0.6:
        lines.append(r"Set-ClusterQuorum -FileShareWitness \\files\witness")
    if random.random() < 0.4:
        lines += ["disk 1 size=1TiB", "Get-ClusterAvailableDisk | Add-ClusterDisk"]
        lines.append('Add-ClusterSharedVolume "Cluster Disk 1"')
        lines += [f'volume "Cluster Disk 1" holds {vm}' for vm in roles]
    if random.random() < 0.3:
        lines += [f"(Get-ClusterGroup {vm}).Priority = {random.choice([1000, 2000, 3000])}" for vm in roles]
    return hosts, lines


def fault(random, hosts, host, vm):
    others = ",".join(other for other in hosts if other != host)
    subject, harm, repair = random.choice(
        [
            (f"host {host}", "crash", "return"),
            (f"host {host}", "crash", "return"),
            ("host *", "crash", "return"),
            (f"service {host}", "crash", "return"),
            (f"storage {host}", "lost", "return"),
            ("network LAN", "down", "up"),
            (f"partition {host} {others}", "cut", "mended"),
            (f"vm {vm}", "crash", "crash"),
        ]
    )
    timing = random.choice(["", "", "", " for=90s", " for=2h", " in 10s", " in 270s"])
    return f"fault {subject} {harm}{timing}", f"fault {subject} {repair}"


def commands(host, vm):
    """Each row has a line, its deed, and a line that may follow later."""
    move = f"Move-ClusterVirtualMachineRole {vm}"
    return [
        (f"Stop-VM {vm} -Force", f"stopped vm {vm}", f"Start-VM {vm}"),
        (f"Stop-VM {vm} -TurnOff", f"turned-off vm {vm}", f"Start-VM {vm}"),
        (f"Save-VM {vm}", f"stopped vm {vm}", f"Start-VM {vm}"),
        (f"Suspend-VM {vm}", f"paused vm {vm}", f"Resume-VM {vm}"),
        (f"Stop-ClusterGroup {vm}", f"stopped vm {vm}", f"Start-ClusterGroup {vm}"),
        (f"Restart-VM {vm} -Force", f"stopped vm {vm}", "advance 1s"),
        (f"{move} -Node {host}", f"moved vm {vm}", "advance 1s"),
        (f"{move} -Wait 0", f"moved vm {vm}", f"await vm {vm} MigrationState Move within 1h"),
        (f"{move} -MigrationType Quick -Wait 0", f"moved vm {vm}", "advance 4s"),
        (f"Suspend-ClusterNode {host} -Drain -Wait", f"drained node {host}", f"Resume-ClusterNode {host} -Failback Immediate"),
        (f"Stop-ClusterNode {host}", f"stopped node {host}", f"Start-ClusterNode {host}"),
        (f"Stop-Computer {host} -Force", f"stopped node {host}", f"fault host {host} return"),
        ("Stop-Cluster -Force", "stopped cluster LAB", "Start-Cluster"),
        (f"vm new on {host} memory=1GiB", "added vm new", "Add-ClusterVirtualMachineRole new"),
        (f"vm new on {host} memory=1GiB off", "added vm new", "Start-VM new"),
    ]


def command(random, host, vm):
    line, _, sequel = random.choice(commands(host, vm))
    return line, sequel


def happenings(random, hosts):
    """One to six lines.  The cluster may refuse some of them."""
    lines, sequels = [], []
    for _ in range(random.randint(1, 6)):
        host, vm, choice = random.choice(hosts), random.choice(VMS), random.random()
        if sequels and choice < 0.3:
            lines.append(sequels.pop())
        elif lines and choice < 0.5:
            lines.append(f"advance {random.choice(['5s', '1min', '275s', '20min'])}")
        else:
            line, sequel = fault(random, hosts, host, vm) if random.random() < 0.5 else command(random, host, vm)
            lines.append(line)
            sequels.append(sequel)
    return lines
