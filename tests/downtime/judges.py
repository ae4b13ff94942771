"""Asks each judge of downtime about a history, and compares its answer with the truth."""

import contextlib
import csv
import json
import re
import sqlite3
import subprocess

from histories import ASSUMED_CURVE
from truth import FOR_EVER, PAUSED, SECOND, Truth, is_up

HARMLESS_BLACKOUT = 2 * SECOND
HORIZON = 3 * 3600 * SECOND


class Refuted(Exception):
    pass


def is_downtime(outage):
    return outage.length > (HARMLESS_BLACKOUT if outage.is_blackout else 0)


def stranded(outages):
    return {vm for vm, own in outages.items() if own and own[-1].lasts}


def checks(truth, beginning):
    """For each VM and for `*`: the checks just below and above the truth, and whether they must hold."""
    limits = {vm: truth.limits(vm, beginning) for vm in truth.all_outages(beginning, truth.end)}
    if limits:
        limits["*"] = tuple(map(max, zip(*limits.values(), strict=True)))
    found = []
    for name, (least, most) in limits.items():
        pair = {f"check still downtime {name} below {least}us": False} if least > 0 else {}
        if most < FOR_EVER:
            pair[f"check still downtime {name} below {most + 1}us"] = True
        found.append(pair)
    return found


class Judges:
    def __init__(self, build, folder, random, set_up):
        self.build, self.folder, self.random, self.set_up = build, folder, random, set_up
        self.asked = ""

    def ask(self, lines, subcommand, *options, typed=""):
        text = "\n".join([*lines, ""])
        (self.folder / "history.scn").write_text(text)
        arguments = [subcommand, "history.scn", *options]
        done = subprocess.run(
            [self.build / "wsfcsim", *arguments], input=typed, cwd=self.folder, capture_output=True, text=True, check=False
        )
        self.asked = f"{text}$ wsfcsim {' '.join(arguments)}\n{done.stdout[-3000:]}{done.stderr}"
        self.require(done.returncode in (0, 1), f"the exit code is {done.returncode}")
        return done

    def require(self, holds, complaint):
        if not holds:
            raise Refuted(f"{complaint}\n{self.asked}")

    def whatif(self, lines, *options):
        code = self.ask(lines, "whatif", "--out", "results", "--no-guesses", "--jobs", "1", *options).returncode
        trials = csv.DictReader((self.folder / "results/trials.csv").read_text().splitlines())
        return code, json.loads((self.folder / "results/summary.json").read_text()), list(trials)

    def until_horizon(self, truth, beginning):
        rest = truth.times[beginning] + HORIZON - truth.times[truth.end]
        return Truth(self.build, [*truth.lines, f"advance {rest}us"]) if rest > 0 else truth

    def check(self, truth):
        expected = {line: holds for pair in checks(truth, 0) for line, holds in pair.items()}
        printed = self.ask(truth.lines, "shell", "--json", typed="\n".join([*expected, ""])).stdout
        answers = {answer["command"]: answer for answer in map(json.loads, printed.splitlines())}
        for line, holds in expected.items():
            self.require(answers[line]["ok"], f"'{line}' is invalid")
            self.require(holds != answers[line].get("failed", False), f"'{line}' must {'pass' if holds else 'fail'}")

    def view_and_chart(self, truth):
        """These two leave out a pause on request."""
        story = self.ask(truth.lines, "run", "--explain", "--db", "history.db", "--replace").stdout
        with contextlib.closing(sqlite3.connect(self.folder / "history.db")) as database:
            view = dict(database.execute("SELECT vm, sum(length_s) FROM v_outage GROUP BY vm"))
        units = {"ms": 0.001, "s": 1, "min": 60, "h": 3600, "d": 86400}
        for vm in truth.sights:
            most = truth.time_in(vm, lambda sight: not is_up(sight)) / SECOND
            paused = truth.time_in(vm, lambda sight: sight.state == PAUSED) / SECOND
            least = most - (paused if f"Suspend-VM {vm}" in truth.lines else 0)
            self.require(least - 1e-5 <= view.get(vm, 0) <= most + 1e-5, f"v_outage has {view}, not {most} s for {vm}")
            row = re.search(rf"^{vm} +\S.*?  ((?:[\d.]+ (?:ms|s|min|h|d) )+) ", story, re.MULTILINE)
            shown = sum(float(n) * units[unit] for n, unit in re.findall(r"(\S+) (\S+)", row[1])) if row else 0
            self.require(0.95 * least - 0.001 <= shown <= 1.05 * most + 0.001, f"the chart lacks {most} s for {vm}")

    def study(self, truth, beginning, has_horizon):
        whole = self.until_horizon(truth, beginning) if has_horizon else truth
        checks_first = self.random.random() < 0.5
        is_checked_early = checks_first and truth.times[truth.end] > truth.times[beginning]
        pair = self.random.choice(checks(truth if is_checked_early else whole, beginning) or [{}])
        horizon = [f"horizon {HORIZON}us"] * has_horizon
        ending = [*pair, *horizon] if checks_first else [*horizon, *pair]
        code, summary, [trial] = self.whatif([*truth.lines[:beginning], "trial", *truth.lines[beginning:], *ending])
        warnings = "\n".join(summary["warnings"])
        outages = whole.all_outages(beginning, whole.end)
        down = sum(outage.length for own in outages.values() for outage in own)
        self.require(int(trial["down"]) == down, f"the downtime is {down} us, not {trial['down']}")
        self.require(int(trial["unplaced"]) == len(stranded(outages)), f"still down: {stranded(outages)}")
        for line, holds in pair.items():
            self.require(holds != (line in warnings), f"'{line}' must {'pass' if holds else 'fail'}")
        self.require(code == (False in pair.values()), f"the exit code is {code}")
        self.require("'trial'" not in warnings, "the line 'trial' is in its place")
        later = [whole.outages(vm, whole.end, whole.end + 1) for vm in outages]
        if not stranded(outages) and any(not outage.is_blackout for own in later for outage in own or []):
            self.require("horizon" in warnings, "a VM is about to go down, and no warning asks for a horizon")
        elif has_horizon:
            self.require("yet to act" not in warnings, "the cluster has acted on all faults")

    def misplaced_lines(self, truth):
        _, summary, _ = self.whatif([*truth.lines, "horizon 1h"])
        self.require("no line 'trial'" in " ".join(summary["warnings"]), "no warning misses the line 'trial'")
        arm = self.random.choice([[], ['arm "random"']])
        _, summary, _ = self.whatif([*self.set_up, *arm, "fault host * crash mean=9d for=1h", "trial", "advance 1d"])
        self.require("after the line 'trial'" in " ".join(summary["warnings"]), "no warning moves the random fault")

    def arms(self, truths):
        lines, harms = list(self.set_up), []
        for name, truth in enumerate(truths):
            beginning = self.random.randint(len(self.set_up), truth.end)
            layout, trial = truth.lines[len(self.set_up) : beginning], truth.lines[beginning:]
            lines += [f'arm "{name}"', *layout, "trial", *trial, "show time"]
            whole = self.until_horizon(truth, beginning)
            outages = whole.all_outages(beginning, whole.end)
            down = sum(outage.length for own in outages.values() for outage in own if is_downtime(outage))
            harms.append((stranded(outages), down))
        conclusion = self.whatif([*lines, f"horizon {HORIZON}us"])[1]["conclusion"]
        for name, ((left, down), (other_left, other_down)) in enumerate([harms, harms[::-1]]):
            if f'"{name}" is better' in conclusion:
                self.require(left < other_left or (left == other_left and down < other_down), f"the harms are {harms}")
            elif left < other_left or (left == other_left and 1.05 * down < other_down):
                self.require("did not succeed" in conclusion, f"the harms are {harms}")

    def question(self, *options):
        """Returns the verdict, and the outages in the lines of --study; None if one of them is refused."""
        study = self.ask(self.set_up, "whatif", *options, "--study").stdout.replace("\nhorizon ", "\nadvance ")
        settings = ("#", "include", "assume", "question", "arm")
        lines = self.set_up + [line for line in study.splitlines() if not line.startswith(settings)]
        beginning = lines.index("trial")
        lines.remove("trial")
        truth = Truth(self.build, lines)
        code, summary, _ = self.whatif(self.set_up, *options, "--check")
        self.require(code == summary["verdict"]["negative"], f"the exit code is {code}")
        return summary["verdict"], truth.all_outages(beginning, truth.end) if truth.lines == lines else None

    def patch(self):
        verdict, outages = self.question("--patch")
        if outages is None:
            self.require(verdict["negative"], "a line of the night is refused")
            return
        long = [outage for own in outages.values() for outage in own if is_downtime(outage) or outage.lasts]
        if long and all(outage.is_blackout for outage in long) and ASSUMED_CURVE in " ".join(self.set_up):
            self.require("blackout" in verdict["doubts"][0], "the first caution must name the blackout")
            long = []
        self.require(("causes downtime" in verdict["headline"]) == bool(long), f"the outages are {long}")
        self.require(verdict["negative"] == bool(long) or "fails" in verdict["headline"], f"the outages are {long}")

    def lose(self, host):
        verdict, outages = self.question("--lose", host)
        roles = {vm for vm in stranded(outages) if f"Add-ClusterVirtualMachineRole {vm}" in self.set_up}
        self.require(verdict["negative"] == bool(roles), f"still down: {roles}")
        for vm in stranded(outages) - roles:
            self.require(vm in " ".join(verdict["warnings"]), f"no warning says that {vm} cannot fail over")
