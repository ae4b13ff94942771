"""Compares checks of the history with each other, with plain checks, and between a scenario and a program."""

import json
import os
import subprocess
from itertools import takewhile

import histories

VALUES = {
    "node": ["State Up", "State Down", "State Paused", "Powered False"],
    "role": ["State Online", "State Offline", "State Pending", "OwnerNode A"],
    "vm": ["VmState Running", "VmState Off", "VmState Saved", "MigrationState None", "MigrationState Move"],
}
DEEDS = {"node": ["stopped", "started", "drained", "changed"], "vm": ["stopped", "started", "moved", "changed"]}


def gaps(errors):
    """The gaps that a run lists at its end."""
    listed = errors.partition("these were used, but are not modelled:\n")[2].splitlines()
    return sorted(takewhile(lambda line: line.startswith("  "), listed))


class HistoryJudge:
    def __init__(self, judges, hosts):
        self.judges, self.random, self.require = judges, judges.random, judges.require
        roles = [line.split()[1] for line in judges.set_up if line.startswith("Add-ClusterVirtualMachineRole")]
        self.names = {"node": hosts, "role": roles, "vm": histories.VMS}
        self.deeds = {row[0]: row[1] for host in hosts for vm in histories.VMS for row in histories.commands(host, vm)}
        self.scenario_gaps = []
        self.has_unmet_fault = False

    def value(self):
        kind = self.random.choice(list(VALUES))
        return f"{kind} {self.random.choice(self.names[kind])} {self.random.choice(VALUES[kind])}"

    def event(self):
        kind = self.random.choice(list(DEEDS))
        deed = f"{self.random.choice(DEEDS[kind])} {kind} {self.random.choice(self.names[kind])}"
        # Later lines of the set-up may change a VM, and a program does not see them.
        is_in_set_up = deed.startswith("changed vm") and not self.judges.set_up[-1].startswith(("Add-ClusterVirtual", "Set-ClusterQuorum"))
        return self.value() if is_in_set_up else self.random.choice([deed, self.value()])

    def clauses(self):
        word = self.random.choice(["after", "before", "while", "unless"])
        return f"{word} {self.event() if word in ('after', 'before') else self.value()}"

    def answers(self, lines, printed):
        answers = [json.loads(line) for line in printed.splitlines()][-len(lines) :]
        self.require(len(answers) == len(lines), "an answer is missing")
        for line, answer in zip(lines, answers, strict=True):
            self.require(answer["ok"], f"'{line}' is invalid: {answer.get('error')}")
            is_unproved = answer["output"].startswith("not proved: ")
            self.require(not is_unproved or answer["failed"], f"'{line}' proves nothing, but passes")
            answer["holds"] = is_unproved or not answer.get("failed", False)
            if is_unproved:
                answer["note"] = answer["output"]
        return answers

    def in_scenario(self, lines):
        lines = [*lines, "check faults happened"]
        done = self.judges.ask([*self.judges.set_up, "advance 1s"], "shell", "--json", typed="\n".join([*lines, ""]))
        self.scenario_gaps = gaps(done.stderr)
        *answers, faults = self.answers(lines, done.stdout)
        self.has_unmet_fault = not faults["holds"]
        return answers

    def in_program(self, lines):
        """Its history begins after the set-up, which in_scenario() has written.  It fails for a gap or an unmet fault."""
        program = [self.judges.build / "tests/run_lines", "all", *lines]
        environment = {**os.environ, "WSFCSIM_SCENARIO": str(self.judges.folder / "history.scn"), "WSFCSIM_CALL": "0"}
        done = subprocess.run(program, env=environment, capture_output=True, text=True, check=False)
        self.require(gaps(done.stderr) == self.scenario_gaps, f"a program meets other gaps:\n{done.stderr}")
        fails = self.scenario_gaps or self.has_unmet_fault
        self.require(done.returncode == (1 if fails else 0), f"a program exits with {done.returncode}:\n{done.stderr}")
        return self.answers(lines, done.stdout)

    def judge(self, happenings):
        history = [*happenings, "advance 1min"]
        checks = [f"check {self.random.choice(['ever', 'never'])} {self.event()}" for _ in range(16)]
        checks += [f"{check} {self.clauses()}" for check in checks[:8]]
        lines = ["advance 1s", *history, *checks]
        # A call of a program first lets everything happen that is due. Without that, the scenario has another history.
        answers = self.in_scenario([part for line in lines for part in ("advance 0s", line)])[1::2]
        for line, one, other in zip(lines, answers, self.in_program(lines), strict=True):
            self.require(one["time_us"] == round(other["time"] * 1e6), f"a program ends '{line}' at another time")
            is_explained = one.get("note") or other.get("note")
            self.require(one["holds"] == other["holds"] or is_explained, f"a program judges '{line}' differently")
        self.conditions_of_deeds(happenings)
        self.never_and_held(history)
        self.wildcards(history)

    def conditions_of_deeds(self, happenings):
        for position, line in enumerate(happenings):
            deed = self.deeds.get(line, "added")
            if deed.startswith("added"):  # its object has no earlier values
                continue
            _, kind, name = deed.split()
            conditions = [f"{kind} {name} {value}" for value in VALUES.get(kind, [])] + [self.value() for _ in range(3)]
            before = [f"check {claim}" for claim in [f"never {deed}", *conditions]]
            after = [f"check ever {deed}", *(f"check ever {deed} while {condition}" for condition in conditions)]
            answers = self.in_scenario([*happenings[:position], *before, line, *after])
            then, now = answers[position : position + len(before)], answers[-len(after) :]
            if then[0]["holds"] and now[0]["holds"]:
                for check, one, other in zip(after, then, now, strict=True):
                    self.require(one["holds"] == other["holds"], f"'{check}' does not read its condition before '{line}'")

    def never_and_held(self, history):
        claims = [f"{self.value()} {self.clauses()}" for _ in range(12)]
        checks = [f"check {word} {claim}" for claim in claims for word in ("held 1s", "never")]
        answers = self.in_scenario([*history, *checks])[len(history) :]
        for claim, held, never in zip(claims, answers[::2], answers[1::2], strict=True):
            is_silent = never["holds"] and not never.get("note")
            self.require(not (held["holds"] and is_silent), f"both `held 1s` and `never` pass in silence for '{claim}'")

    def wildcards(self, history):
        claims = [f"{deed} node {{}}" for deed in DEEDS["node"]] + [f"node {{}} {value}" for value in VALUES["node"]]
        forms = [f"check {word} {claim}" for word in ("ever", "never") for claim in claims]
        names = ["*", *self.names["node"]]
        answers = iter(self.in_scenario([*history, *(form.format(name) for form in forms for name in names)])[len(history) :])
        for form in forms:
            whole, *members = (next(answers) for _ in names)
            together = all(member["holds"] for member in members)
            self.require(whole["holds"] == together or whole.get("note"), f"'{form.format('*')}' differs from its members")
