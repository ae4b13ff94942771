#!/usr/bin/env python3
"""Tries the statements of MS-CMRP in a table, each on a new cluster.  README.md describes the rows."""
import argparse
import collections
import contextlib
import dataclasses
import json
import pathlib
import re
import sys
import tempfile
from typing import Any, Iterator

import data
import notifications
import objects
import registry
from library import api
from objects import line, variables
from processes import clear_environment, in_new_process, served

HERE = pathlib.Path(__file__).resolve().parent
DIFFERENCES = (HERE / "../../sim/requests/differences.def").read_text(encoding="utf-8")
LISTED = {f"listed: {subject}" for subject in re.findall(r'^LISTED\("([^"]+)"', DIFFERENCES, re.MULTILINE)}
DEFAULT_LEVEL = "2022"
STEP_SUCCEEDED = (0, 997, 5024)  # ERROR_SUCCESS, ERROR_IO_PENDING and ERROR_RESOURCE_PROPERTIES_STORED
AGREES, AGREES_WITH_GAP, GAP, DIFFERS = "agrees", "agrees, gap", "gap", "differs"


@dataclasses.dataclass
class Row:
    place: str
    subject: str
    section: str
    condition: str
    steps: list[str]
    expected: str
    verdict: str = AGREES
    remark: str = ""
    level: str = DEFAULT_LEVEL
    detail: str = ""  # the names of its gaps, or today's value of a known difference


def read_row(place: str, subject: str, text: str) -> Row:
    columns = [column.strip() for column in text.split(" | ", 5)]
    if len(columns) < 4:
        sys.exit(f"{place}: expected section | condition | steps | expected value")
    row = Row(place, subject, columns[0], columns[1], columns[2].split(" ; "), *columns[3:])
    if row.steps[0].startswith("@"):
        row.level = row.steps.pop(0)[1:]
    row.verdict, _, row.detail = row.verdict.partition(": ")
    if not re.fullmatch(r"(\d+(\.\d+)+ ?)?(note \d+)?", row.section) or not row.section:
        sys.exit(f"{place}: expected the number of a section or of a note, not '{row.section}'")
    if row.verdict not in (AGREES, AGREES_WITH_GAP, GAP, DIFFERS) or (row.verdict == AGREES) == bool(row.detail):
        sys.exit(f"{place}: expected the verdict '{AGREES}', '{AGREES_WITH_GAP}: NAME', '{GAP}: NAME' or '{DIFFERS}: VALUE'")
    if row.verdict == DIFFERS and row.remark.split("; ")[0] not in LISTED:
        sys.exit(f"{place}: expected the remark 'listed: SUBJECT', with the subject of a LISTED line of differences.def")
    return row


def read_table(path: pathlib.Path) -> Iterator[Row]:
    subject = ""
    for number, text in enumerate(path.read_text(encoding="utf-8").splitlines(), 1):
        if text.startswith("## "):
            subject = text[3:]
        elif text and not text.startswith("#"):
            yield read_row(f"{path}:{number}", subject, text)


class Names(dict):
    """What a row can name: its variables, the steps of the other modules, and the functions of ClusAPI."""

    def __missing__(self, name: str) -> Any:
        if name[0].isupper() and hasattr(api.dll, name):
            return getattr(api, name)
        raise KeyError(name)


def evaluate(expression: str) -> Any:
    names = Names({**vars(data), **vars(objects), **vars(registry), **vars(notifications), **variables})
    result = eval(f"({expression})", names)
    variables.update({name: names[name] for name in re.findall(r"(\w+) :=", expression)})
    return result


def run_steps(row: Row) -> tuple[Any, str]:
    """Returns the result of the last step.  If an earlier one fails, returns its result and its text."""
    for number, step in enumerate(row.steps, 1):
        result = line(step[1:-1]) if step.startswith("'") else evaluate(step)
        has_failed = result is False or isinstance(result, int) and result not in STEP_SUCCEEDED
        if has_failed and number < len(row.steps):
            return result, step
    return result, ""


def judge(row: Row) -> tuple[str, str]:
    """Runs the row in this process.  Returns its verdict, and what was seen."""
    objects.open_handles()
    line("clear gaps")
    result, failed_step = run_steps(row)
    gaps = "; ".join(gap["Name"] for gap in json.loads(api.dll.WsfcsimCommand(b"show gaps"))["values"])
    seen = f"{failed_step} returned {result!r}" if failed_step else repr(result)
    if not failed_step and evaluate(row.expected) == result:
        return f"{AGREES_WITH_GAP}: {gaps}" if gaps else AGREES, seen
    if gaps:
        return f"{GAP}: {gaps}", seen
    is_known = row.verdict == DIFFERS and not failed_step and evaluate(row.detail) == result
    return f"{DIFFERS}: {row.detail if is_known else seen}", seen


@contextlib.contextmanager
def new_cluster(level: str, wsfcsim: str | None) -> Iterator[dict[str, str]]:
    """Yields the variables that give a process the cluster, as its own or from a server."""
    with tempfile.NamedTemporaryFile("w", suffix=".scn") as scenario:
        scenario.write(f"level {level}\n" + (HERE / "cluster.scn").read_text())
        scenario.flush()
        if wsfcsim is None:
            yield {"WSFCSIM_SCENARIO": scenario.name}
            return
        with served(wsfcsim, scenario.name) as environment:
            yield environment


def judge_in_new_process(row: Row, environment: dict[str, str]) -> tuple[str, str]:
    def work() -> tuple[str, str]:
        try:
            return judge(row)
        except Exception as error:
            return "cannot be run", repr(error)

    outcome, status = in_new_process(work, environment)
    return outcome or ("ended its process", f"wait status {status}")


def counts_as_table(rows: list[Row]) -> str:
    """The table of docs/generated/evidence.md."""
    def counts(subject: str, these: list[Row]) -> str:
        verdicts = collections.Counter(row.verdict for row in these)
        agree = verdicts[AGREES] + verdicts[AGREES_WITH_GAP]
        return f"| {subject} | {len(these)} | {agree} | {verdicts[GAP]} | {verdicts[DIFFERS]} |\n"

    subjects = dict.fromkeys(row.subject for row in rows)
    lines = [counts(subject, [row for row in rows if row.subject == subject]) for subject in subjects]
    return "".join(lines) + counts("all", rows)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("library", type=pathlib.Path, help="libclusapi.so")
    parser.add_argument("--table", type=pathlib.Path, default=HERE / "statements.txt")
    parser.add_argument("--only", default="", metavar="REGEX", help="only rows whose subject, section or condition matches")
    parser.add_argument("--server", metavar="WSFCSIM", help="take each cluster from a server that this program starts")
    parser.add_argument("--counts", type=pathlib.Path, metavar="PAGE", help="check that this page has the table of counts")
    options = parser.parse_args()
    clear_environment()
    api.load(str(options.library.resolve()))

    rows = [row for row in read_table(options.table) if re.search(options.only, f"{row.subject} {row.section} {row.condition}")]
    if not rows:
        sys.exit("no row was chosen")
    wrong = 0
    for row in rows:
        with new_cluster(row.level, options.server) as environment:
            verdict, seen = judge_in_new_process(row, environment)
        written = f"{row.verdict}: {row.detail}" if row.detail else row.verdict
        if verdict != written:
            wrong += 1
            print(f"{row.place}: {row.section}, {row.condition}: the table says '{written}', but it is '{verdict}'")
            print(f"  expected {row.expected}\n  got      {seen}", flush=True)
    print(f"{len(rows) - wrong} of {len(rows)} statements have the verdict of the table")
    if options.counts and counts_as_table(rows) not in options.counts.read_text(encoding="utf-8"):
        print(f"{options.counts} needs these rows:\n{counts_as_table(rows)}")
        return 1
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
