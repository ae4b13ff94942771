"""Plays seeded sequences of ClusAPI calls, and prints a shrunk sequence for each kind of failure.  Start it with run.sh."""
import argparse
import collections
import dataclasses
import os
import pathlib
import re
import resource
import subprocess
import sys
import tempfile
import traceback

from call import Failure
from generator import EXCLUDED, LEVELS, Generator
from library import api
from player import Player, command
from processes import clear_environment, in_new_process, served
from tables import ALL_FUNCTIONS, CODES, read_codes

HOSTS = (pathlib.Path(__file__).parent / "hosts.scn").read_text()
PROCESSOR_SECONDS = 120 if "LD_PRELOAD" in os.environ else 10
DATABASE_EVERY, STORY_EVERY, SERVER_EVERY = 10, 7, 17


@dataclasses.dataclass
class Outcome:
    failure: str = ""
    steps: list[str] = dataclasses.field(default_factory=list)
    answers: list[str] = dataclasses.field(default_factory=list)
    times: list[int] = dataclasses.field(default_factory=list)
    succeeded: set[str] = dataclasses.field(default_factory=set)
    digest: str = ""


def play(source: int | list[str], server_times: list[int] | None = None, **environment: str) -> Outcome:
    """Plays a seed or a list of steps in a new process."""
    def work() -> Outcome:
        resource.setrlimit(resource.RLIMIT_CPU, (PROCESSOR_SECONDS, PROCESSOR_SECONDS + 1))
        player = Player(open("steps", "w"), server_times)
        try:
            if isinstance(source, int):
                Generator(source).run(player)
            else:
                for step in source:
                    player.play(step)
            return Outcome("", [], player.answers, player.times, player.succeeded, command("show digest").get("output", ""))
        except Exception as error:
            return Outcome(str(error) if isinstance(error, Failure) else f"{error!r}\n{traceback.format_exc()}")

    own = {"WSFCSIM_SCENARIO": "hosts.scn", "WSFCSIM_CLOCK": "virtual", "WSFCSIM_CALL": "0"}
    outcome, status = in_new_process(work, environment if "WSFCSIM_SERVER" in environment else own | environment, "errors")
    outcome = outcome or Outcome(crash_in("errors") or f"the process ended with the wait status {status}")
    outcome.steps = pathlib.Path("steps").read_text().splitlines()
    return outcome


def crash_in(path: str) -> str:
    found = re.search(r"\w+\.\w+:\d+:.*(Assertion|runtime error).*|SUMMARY: .*", pathlib.Path(path).read_text(errors="replace"))
    return found[0] if found else ""


def difference(first: Outcome, second: Outcome) -> str:
    if first.failure or second.failure:
        return first.failure or second.failure
    for step, one, other in zip(first.steps, first.answers, second.answers, strict=True):
        if one != other:
            return "another answer of " + re.search(r"(\w+ = )?\W*([\w-]+)", step)[2] + f"\n{step}\n{one[:300]}\n{other[:300]}"
    return "" if first.digest == second.digest else "another digest"


def printed_digest(outcome: Outcome, *arguments: str) -> str:
    """Returns a failure unless this command of wsfcsim prints the outcome's digest."""
    done = subprocess.run([options.build / "wsfcsim", *arguments], input="show digest", capture_output=True, text=True, errors="replace")
    return "" if done.stdout == outcome.digest and done.returncode == 0 else f"{arguments[0]} has another digest: {re.sub(r'[0-9]+', 'N', done.stderr)}"


def with_story(alone: Outcome) -> str:
    return difference(alone, play(alone.steps, WSFCSIM_EXPLAIN="1"))


def with_database(alone: Outcome) -> str:
    return difference(alone, play(alone.steps, WSFCSIM_DB="cluster.db")) or printed_digest(alone, "shell", "--db", "cluster.db")


def with_server(alone: Outcome) -> str:
    with served(options.build / "wsfcsim", "hosts.scn", "--journal", "journal", "--explain", errors="server-errors") as environment:
        remote = play(alone.steps, **environment)
    return crash_in("server-errors") or difference(remote, play(alone.steps, remote.times)) or printed_digest(remote, "replay", "journal")


def judge(level: str, source: int | list[str], variants: list) -> Outcome:
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        pathlib.Path("hosts.scn").write_text(f"level {level}\n{HOSTS}")
        outcome = play(source)
        for variant in variants:
            if not outcome.failure and (failure := variant(outcome)):
                outcome.failure = f"{variant.__name__.replace('_', ' a ')}: {failure}"
    return outcome


def kind_of(outcome: Outcome) -> str:
    return outcome.failure.partition("\n")[0]


def shrink(level: str, outcome: Outcome, variants: list) -> Outcome:
    """Removes ever smaller runs of steps for as long as the sequence fails in the same way."""
    variants = [variant for variant in variants if outcome.failure.startswith(variant.__name__.replace("_", " a "))]
    for size in (128, 32, 8, 2, 1, 1):
        for start in reversed(range(0, len(outcome.steps), size)):
            shorter = judge(level, outcome.steps[:start] + outcome.steps[start + size:], variants)
            if kind_of(shorter) == kind_of(outcome):
                outcome = shorter
    return outcome


def report(level: str, title: str, outcome: Outcome) -> None:
    print(f"== {level}: {title}", *outcome.steps, *(f"# {line}" for line in outcome.failure.splitlines()), "", sep="\n", flush=True)


def replay(path: pathlib.Path) -> int:
    sequences = re.findall(r"^== (.*?): (.*)\n((?:.+\n?)+)", path.read_text(), re.M)
    failed = 0
    for level, title, lines in sequences:
        outcome = judge(level, [line for line in lines.splitlines() if line[0] != "#"], [with_story, with_database, with_server])
        if outcome.failure:
            failed += 1
            report(level, title, outcome)
    print(f"{len(sequences)} sequences, {failed} failed")
    return 1 if failed or not sequences else 0


def search() -> int:
    kinds, runs, succeeded = collections.Counter(), collections.Counter(), set()
    for seed in range(options.seed, options.seed + options.sequences):
        level = LEVELS[seed % len(LEVELS)]
        variants = [variant for variant, every in ((with_story, STORY_EVERY), (with_database, DATABASE_EVERY), (with_server, SERVER_EVERY))
                    if seed % every == 0]
        outcome = judge(level, seed, variants)
        runs.update(variants)
        succeeded |= outcome.succeeded
        if outcome.failure:
            print(f"seed {seed}: {kind_of(outcome)}", flush=True)
            kinds[kind_of(outcome)] += 1
            if kinds[kind_of(outcome)] <= options.examples:
                report(level, f"seed {seed}", shrink(level, outcome, variants))
    print(f"{options.sequences} sequences, {kinds.total()} failed; {runs[with_story]} also ran with a story, "
          f"{runs[with_database]} with a database, and {runs[with_server]} on a server")
    modelled = {*ALL_FUNCTIONS, *(name for name, row in CODES.items() if row["fate"] == "modelled")}
    missing = sorted(modelled - succeeded - set(EXCLUDED)) if options.coverage else []
    print(f"{len(modelled & succeeded)} of {len(modelled)} modelled functions and control codes succeeded", *missing, sep="\n  never succeeded: ")
    return 1 if kinds or missing else 0


parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("build", type=lambda path: pathlib.Path(path).resolve(), help="a build folder with the tests")
parser.add_argument("--seed", type=int, default=1, help="the first seed")
parser.add_argument("--sequences", type=int, default=1)
parser.add_argument("--examples", type=int, default=1, help="how many failures of each kind to shrink and print")
parser.add_argument("--coverage", action="store_true", help="also fail if a modelled function or control code never succeeds")
parser.add_argument("--replay", type=pathlib.Path, metavar="FILE", help="play the sequences of this file instead, in every variant")
options = parser.parse_args()
clear_environment()
api.load(str(options.build / "tests/libprobed_clusapi.so"))
read_codes(options.build / "wsfcsim")
sys.exit(replay(options.replay) if options.replay else search())
