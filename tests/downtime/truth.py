"""What downtime_witness.c saw of each VM, and the downtime that follows from the rules in docs/checks.md."""

import subprocess
from collections import namedtuple
from itertools import takewhile

SECOND = 1000000
FOR_EVER = 86400 * SECOND  # the witness looks no further
LOST, RUNNING, OFF, PAUSED, SAVED, STARTING, SAVING, STOPPING, PAUSING, RESUMING = (
    0, 2, 3, 32768, 32769, 32770, 32773, 32774, 32776, 32777
)  # fmt: skip
STOPS = ("Stop-VM", "Save-VM", "Suspend-VM", "Stop-ClusterGroup")
STARTS = ("Start-VM", "Resume-VM", "Start-ClusterGroup", "Restart-VM")
ONLY_WARNS = (("Stop-VM", OFF), ("Start-VM", RUNNING))

# `lines` is the number of lines that had begun.
Sight = namedtuple("Sight", "lines time state booting executing powered is_tried")
Outage = namedtuple("Outage", "length is_blackout lasts")


def is_up(sight):
    return sight.state == RUNNING and sight.executing and not sight.booting


def is_starting(sight):
    return sight.state in (STARTING, RESUMING) or (sight.state == RUNNING and sight.booting)


class Truth:
    """A position is a number of lines that have run.  Refused lines are dropped, and a further day follows."""

    def __init__(self, build, lines):
        self.lines = list(lines)
        while not self.watch(build):
            del self.lines[len(self.times) - 1]
        self.end = len(self.lines)

    def watch(self, build):
        text = "\n".join([*self.lines, "advance 1d", ""])
        seen = subprocess.run([build / "tests/downtime_witness"], input=text, capture_output=True, text=True, check=True)
        self.times, self.sights = [0], {}
        for kind, time, *rest in map(str.split, seen.stdout.splitlines()):
            if kind == "refused":
                return False
            if kind == "line":
                self.times.append(int(time))
            else:
                self.sights.setdefault(rest[0], []).append(Sight(len(self.times), int(time), *map(int, rest[1:])))
        return True

    def at(self, vm, position):
        earlier = [sight for sight in self.sights[vm] if sight.lines <= position]
        return earlier[-1]._replace(lines=position, time=self.times[position]) if earlier else None

    def is_wanted(self, vm, sight):
        """Whether a stop was requested comes from the lines."""
        lines = self.lines[: sight.lines]
        wanted = self.sights[vm][0].state == RUNNING
        for position, line in enumerate(lines, 1):
            cmdlet, name = [*line.split(), ""][:2]
            if name == vm and cmdlet in STOPS + STARTS and (cmdlet, self.at(vm, position - 1).state) not in ONLY_WARNS:
                later = [one for one in self.sights[vm] if position <= one.lines <= sight.lines and one.time <= sight.time]
                has_lost_pause = any(one.state not in (PAUSING, PAUSED) for one in later)
                wanted = cmdlet in STARTS or (cmdlet == "Suspend-VM" and has_lost_pause)
        if f"Add-ClusterVirtualMachineRole {vm}" in lines:
            return wanted
        if sight.state in (OFF, SAVED) and sight.powered:  # the accepted limit
            return False
        if sight.state == OFF and self.went_off_by_itself(vm, sight):  # a later crash of its host changes nothing
            return False
        return wanted or sight.state == LOST or is_starting(sight)

    def went_off_by_itself(self, vm, sight):
        """Whether its host still ran when the VM went off."""
        earlier = [one for one in self.sights[vm] if (one.lines, one.time) <= (sight.lines, sight.time)]
        return list(takewhile(lambda one: one.state == OFF, reversed(earlier)))[-1].powered

    def outages(self, vm, beginning, end):
        """Returns None if the VM does not count."""
        first = self.at(vm, beginning)
        sights = [first] * (first is not None) + [one for one in self.sights[vm] if beginning < one.lines <= end]
        counts = first is not None and self.is_wanted(vm, first)
        in_first_start = first is not None and first.booting
        found, since, is_blackout = [], None, False
        for sight in sights:
            was_cut_short = (in_first_start or sight.is_tried) and not is_starting(sight) and self.is_wanted(vm, sight)
            in_first_start = is_starting(sight) and (in_first_start or not counts)
            counts = counts or is_up(sight) or was_cut_short
            if counts and not (is_up(sight) or (in_first_start and sight.executing)):
                is_blackout = sight.state == RUNNING and (since is None or is_blackout)
                since = sight.time if since is None else since
            elif since is not None:
                found.append(Outage(sight.time - since, is_blackout, False))
                since = None
        if since is not None:
            found.append(Outage(self.times[end] - since, is_blackout, True))
        return found if counts else None

    def all_outages(self, beginning, end):
        found = {vm: self.outages(vm, beginning, end) for vm in self.sights}
        return {vm: outages for vm, outages in found.items() if outages is not None}

    def limits(self, vm, beginning):
        """The highest limit that must fail at the end, and the one above which all must pass."""
        outages = self.outages(vm, beginning, self.end)
        so_far = sum(outage.length for outage in outages)
        if not (outages and outages[-1].lasts):
            return so_far, so_far
        if not self.is_wanted(vm, self.at(vm, self.end)):
            return so_far, so_far + 30 * SECOND  # the boot that it needs at least
        returns = [sight.time for sight in self.sights[vm] if sight.lines > self.end and is_up(sight)]
        whole = so_far + (returns[0] - self.times[self.end] if returns else FOR_EVER)
        return whole, whole

    def time_in(self, vm, condition):
        """From its first run to the end."""
        sights = [sight for sight in self.sights[vm] if sight.lines <= self.end]
        ends = [sight.time for sight in sights[1:]] + [self.times[self.end]]
        first = next((i for i, sight in enumerate(sights) if is_up(sight)), len(sights))
        return sum(ends[i] - sights[i].time for i in range(first, len(sights)) if condition(sights[i]))
