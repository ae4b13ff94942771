"""Compares all judges of downtime with a witness, on random histories.  See docs/development/simulation-testing.md."""

import argparse
import sys
import tempfile
from pathlib import Path
from random import Random

import histories
from history_judge import HistoryJudge
from judges import Judges, Refuted
from truth import Truth

# These are rare among the random ones.  Their cluster has a CSV, and room for a drain.
FIXED_CLUSTER = 16
FIXED_HISTORIES = [
    ["Stop-ClusterGroup erp", "Start-ClusterGroup erp", "fault host A crash"],
    ["Suspend-ClusterNode A -Drain -Wait", "fault network LAN down for=10min"],
    ["Stop-VM erp -TurnOff", "Start-VM erp", "advance 5s", "fault host * crash"],
    ["Stop-ClusterGroup erp", "Move-ClusterVirtualMachineRole erp -Node B"],
]


def examine(build, folder, seed, fixed):
    random = Random(seed)
    hosts, set_up = histories.cluster(random)
    # A study and a scenario have different defaults, and the judges compare the two.
    set_up.append(f"migration performance={'compression' if seed % 2 else 'tcp'}")
    judges = Judges(build, folder, random, set_up)
    truth = Truth(build, set_up + (fixed or histories.happenings(random, hosts)))
    required = set_up + fixed
    judges.require(truth.lines[: len(required)] == required, f"one of these lines is refused: {required}")
    judges.check(truth)
    judges.check(Truth(build, [*truth.lines, "await settled within 1h"]))
    judges.view_and_chart(Truth(build, [*truth.lines, "advance 10min"]))
    for beginning in range(len(set_up), truth.end + 1):
        judges.study(truth, beginning, has_horizon=True)
        if beginning < truth.end:
            judges.study(truth, beginning, has_horizon=False)
    judges.misplaced_lines(truth)
    judges.arms([truth, Truth(build, set_up + histories.happenings(random, hosts))])
    judges.patch()
    judges.lose(random.choice(hosts))
    HistoryJudge(judges, hosts).judge(truth.lines[len(set_up) :])


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path)
    parser.add_argument("--seed", type=int, default=1, help="of the first history")
    parser.add_argument("--histories", type=int, default=1)
    parser.add_argument("--fixed", action="store_true", help="also the histories that are rare")
    options = parser.parse_args()
    cases = [(seed, []) for seed in range(options.seed, options.seed + options.histories)]
    cases += [(FIXED_CLUSTER, lines) for lines in FIXED_HISTORIES if options.fixed]
    failed = 0
    for seed, fixed in cases:
        with tempfile.TemporaryDirectory() as folder:
            try:
                examine(options.build.resolve(), Path(folder), seed, fixed)
            except Refuted as refuted:
                failed += 1
                print(f"FAILED with {'--fixed' if fixed else f'--seed {seed}'}: {refuted}", flush=True)
    print(f"{len(cases)} histories, {failed} failed")
    return failed > 0


if __name__ == "__main__":
    sys.exit(main())
