"""The figures of docs/limits.md are those of the source.

Usage: limits.py ROOT

A row's comment names a constant for each of its figures, as NAME, or as FILE:NAME if several files have that name.
"""

import re
import sys
from pathlib import Path

ROOT = Path(sys.argv[1])
UNITS = {"KiB": 1 << 10, "MiB": 1 << 20}
DEFINITIONS = [
    (path.name, name, expression)
    for folder in ("model", "sim", "tools/command")
    for path in (ROOT / folder).rglob("*.[ch]")
    for name, expression in re.findall(r"\b([A-Z][A-Z0-9_]+) = ([^,;}\n]+?) *(?:[,}\n]|/\*)", path.read_text(encoding="utf-8"))
]


def value_of(name, file=""):
    found = [definition for definition in DEFINITIONS if definition[1] == name]
    found = [definition for definition in found if definition[0] == file] or found
    if len(found) != 1:
        sys.exit(f"expected one definition of {name}, found {len(found)}")
    file, _, expression = found[0]
    arithmetic = re.sub(r"\b[A-Z][A-Z0-9_]+", lambda match: str(value_of(match[0], file)), expression)
    return eval(arithmetic.replace("/", "//"), {"__builtins__": {}})


def main():
    rows = re.findall(r"^\| ([^|]+) \| ([^|]+) <!-- (.+) --> \|$", (ROOT / "docs/limits.md").read_text(encoding="utf-8"), re.MULTILINE)
    failed = 0
    for what, limit, constants in rows:
        figures = re.findall(r"(?<![-\d])(\d(?:,?\d)*)(?: (KiB|MiB))?", limit)
        for (digits, unit), constant in zip(figures, constants.split(), strict=True):
            file, _, name = constant.rpartition(":")
            stated = int(digits.replace(",", "")) * (1 if "_MIB_" in name else UNITS.get(unit, 1))
            if stated != value_of(name, file):
                print(f"{what}: the manual says {stated}, but {constant} is {value_of(name, file)}")
                failed += 1
    print(f"{len(rows)} rows, {failed} wrong")
    return failed > 0 or not rows


sys.exit(main())
