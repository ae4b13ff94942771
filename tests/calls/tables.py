"""Reads the project's tables, so that a new function, control code or action joins the sequences by itself."""
import csv
import dataclasses
import json
import pathlib
import re
import subprocess

ROOT = pathlib.Path(__file__).resolve().parents[2]


@dataclasses.dataclass
class Function:
    name: str
    failure: str  # the first column of clusapi_functions.def
    changes: bool
    parameters: list[tuple[str, str, str]]  # the letter of call_shapes.def, the type and the name
    opens: str | None  # the type of the handle that it returns

    def __post_init__(self) -> None:
        self.letters = "".join(letter for letter, _, _ in self.parameters)


def rows(path: str, pattern: str) -> list:
    return re.findall("^" + pattern, (ROOT / path).read_text(), re.M)


def read_functions() -> dict[str, Function]:
    shapes = {row[0]: row[1:] for row in rows("sim/testing/protocol/call_shapes.def", r'SHAPE\((\w+), (\w+), "(\w+)"')}
    functions = {}
    for failure, result, name, declared in rows("sim/clusapi/clusapi_functions.def", r"FUNCTION\((\w+), (\w+), (\w+), \((.*?)\)"):
        effect, letters = shapes[name]
        parameters = [(letter, *re.findall(r"\w+", text)[-2:]) for letter, text in zip(letters, declared.split(","), strict=True)]
        opens = result if failure == "HANDLE" else next((kind for letter, kind, _ in parameters if letter == "H"), None)
        functions[name] = Function(name, failure, effect == "CHANGES", parameters, opens)
    return functions


def read_templates(path: str, beginning: str) -> list[tuple[str, str]]:
    """The group of `beginning`, and the string that follows it, for each row of a table of tests/simulation."""
    literal = r'"(?:[^"\\]|\\.)*"'
    return [(key, "".join(map(json.loads, re.findall(literal, parts))))
            for key, parts in rows(f"tests/simulation/{path}", rf"{beginning},((?:\s*{literal})+)\)")]


def read_codes(wsfcsim: str) -> None:
    listing = subprocess.check_output([wsfcsim, "conformance", "--csv"], text=True)
    CODES.update({row["name"]: row for row in csv.DictReader(listing.splitlines()) if row["number"].startswith("0x")})


CODES: dict[str, dict[str, str]] = {}
FUNCTIONS = read_functions()
WITH_REASON = {plain: name for name, plain in rows("sim/testing/library/functions_with_reasons.def", r"WITH_REASON\(\w+, (\w+), \(.*?\), (\w+)")}
ALL_FUNCTIONS = FUNCTIONS | {
    name: dataclasses.replace(FUNCTIONS[plain], name=name, parameters=[*FUNCTIONS[plain].parameters, ("t", "LPCWSTR", "lpszReason")])
    for plain, name in WITH_REASON.items()}
RESOURCE_TYPES = rows("model/state/resource_type.def", r'RESOURCE_TYPE\(\d+, \w+, "(.*?)"')
ACTIONS = read_templates("actions.def", r"ACTION\(\w+, (\d+)")
TERMS = dict(read_templates("terms.def", r'TERM\("(\w+)"'))
