#!/usr/bin/env python3
"""Draws docs/pictures/live-migration.svg from model/machines/vm_migration.def.

    tools/migration_picture.py           writes the DOT source, and has Graphviz draw it
    tools/migration_picture.py --check   fails if either file is out of date; needs no Graphviz

Rows with the same two phases become one arrow.  The positions are fixed, so that the arrows into
Failure and None are parallel: these two are bars, with the other phases in a column between them.
"""

import hashlib
import math
import re
import shutil
import subprocess
import sys
import textwrap
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
TABLE = ROOT / "model/machines/vm_migration.def"
DOT = ROOT / "docs/pictures/live-migration.dot"
SVG = DOT.with_suffix(".svg")

SUCCESS = ["NONE", "SETUP", "DATA_TRANSFER", "STOPPED", "SENT", "RESUMED", "OWNED"]
SUCCESS_ARROWS = {(SUCCESS[i - 1], phase) for i, phase in enumerate(SUCCESS)}
BLUE, RED, GREY = "#0b5cad", "#a3332b", "#555e69"
COLOURS = {"NONE": ("#dceafa", BLUE), "FAILURE": ("#fbe9e7", RED), "CANCELED": ("#e8ebef", GREY)}  # fill, text
# Lengths are pixels, from the top left.  The width is that of the site's text on a laptop.
WIDTH, HEIGHT, BAR, LEFT, RIGHT, LINE = 680, 610, 62, 300, 416, 14
MIDDLE = (LEFT + RIGHT) / 2
BOXES = {  # left, top, right, bottom
    "FAILURE": (0, 0, BAR, HEIGHT),
    "NONE": (WIDTH - BAR, 0, WIDTH, HEIGHT),
    "CANCELED": (LEFT, 60, RIGHT, 102),
    "SETUP": (LEFT, 144, RIGHT, 248),
    "DATA_TRANSFER": (LEFT, 286, RIGHT, 328),
    "STOPPED": (LEFT, 366, RIGHT, 398),
    "SENT": (LEFT, 436, RIGHT, 468),
    "RESUMED": (LEFT, 506, RIGHT, 538),
    "OWNED": (LEFT, 578, RIGHT, 610),
}
# Arrows that route() cannot place by rule: their corners, and the centre of their label.
ROUTES = {
    ("NONE", "FAILURE"): ([(WIDTH - BAR, 18), (BAR, 18)], (181, 9)),
    ("FAILURE", "NONE"): ([(BAR, 42), (WIDTH - BAR, 42)], (525, 33)),
    ("FAILURE", "FAILURE"): ([(BAR, 584), (BAR + 24, 584), (BAR + 24, 600), (BAR, 600)], (160, 592)),
    ("FAILURE", "SETUP"): ([(BAR, 186), (LEFT, 186)], (181, 177)),
    ("NONE", "SETUP"): ([(WIDTH - BAR, 176), (RIGHT, 176)], (525, 163)),
    ("SETUP", "SETUP"): ([(LEFT, 150), (LEFT - 24, 150), (LEFT - 24, 164), (LEFT, 164)], (190, 153)),
    ("SETUP", "CANCELED"): ([(LEFT + 16, 144), (LEFT + 16, 102)], (256, 123)),
    ("CANCELED", "SETUP"): ([(MIDDLE, 102), (MIDDLE, 144)], (378, 123)),
    ("CANCELED", "NONE"): ([(RIGHT, 76), (WIDTH - BAR, 76)], (525, 67)),
    ("DATA_TRANSFER", "CANCELED"): ([(RIGHT, 294), (RIGHT + 28, 294), (RIGHT + 28, 94), (RIGHT, 94)], (504, 123)),
}
# The words for a trigger, or for a trigger with a guard.  Other triggers keep their names.
WORDS = {
    ("START", "OTHERWISE"): "start without a free slot",
    ("SETUP_FINISHED", "PREFLIGHT_PASSED"): "checks pass",
    ("SETUP_FINISHED", "SOURCE_ANSWERS"): "a check fails",
    ("NETWORK_LOST", "OTHER_NETWORK"): "another network takes over",
    ("SOURCE_LOST", "OTHERWISE"): "source and guest lost",
    "CONVERGED": "memory copied",
    "MACHINE_LEFT": "VM stops",
    "MACHINE_PAUSED": "VM pauses",
    "PROVIDER_FAILED": "a dependency fails",
}


def read_arrows():
    """Returns the words of the table's rows for each pair of phases."""
    arrows = {}
    for row in re.findall(r"^MIGRATION\((.*?)\)", TABLE.read_text(), re.M | re.S):
        _, source, trigger, guard, target, _ = (cell.strip() for cell in row.split(","))
        words = WORDS.get((trigger, guard)) or WORDS.get(trigger) or trigger.lower().replace("_", " ")
        arrows.setdefault((source, target), []).append(words)
    return arrows


def label_lines(triggers, columns):
    """Shortens "a lost; b lost" to "a or b lost", and wraps the text."""
    parts = [words for words in triggers if not words.endswith(" lost")]
    lost = [words.removesuffix(" lost") for words in triggers if words not in parts]
    if lost:
        parts.append(" or ".join(filter(None, [", ".join(lost[:-1]), lost[-1]])) + " lost")
    return textwrap.wrap("; ".join(parts), columns)


def route(source, target, lines):
    """Returns the corners of an arrow, and the centre of its label."""
    if (source, target) in ROUTES:
        return ROUTES[source, target]
    if source in BOXES:
        bottom = BOXES[source][3]
        y = bottom - 10
        above = y - 4 - LINE * len(lines) / 2
        if target == "FAILURE":
            return [(LEFT, y), (BAR, y)], (181, above)
        if target == "NONE":
            return [(RIGHT, y), (WIDTH - BAR, y)], (514, above)
        if (source, target) in SUCCESS_ARROWS:
            x = LEFT + 16
            return [(x, bottom), (x, BOXES[target][1])], (x + 12 + 3.5 * len(lines[0]), bottom + 17)
    sys.exit(f"{sys.argv[0]}: the arrow from {source} to {target} needs a place in BOXES or ROUTES")


def point(x, y):
    return f"{x:g},{HEIGHT - y:g}"


def spline(corners, inset):
    """Returns straight lines as a Graphviz spline.  It ends `inset` early, for the outline of the arrowhead."""
    (x0, y0), (x, y) = corners[-2:]
    length = math.hypot(x - x0, y - y0)
    tip, end = ((x + (x0 - x) * back / length, y + (y0 - y) * back / length) for back in (inset, inset + 10))
    points = [corners[0]]
    for corner in [*corners[1:-1], end]:
        points += [points[-1], corner, corner]
    return "e," + " ".join(point(*each) for each in [tip, *points])


def node(phase):
    left, top, right, bottom = BOXES[phase]
    fill, text = COLOURS.get(phase, (BLUE, "white"))
    return (
        f'  {phase} [label="{phase.capitalize().replace("_", " ")}" fillcolor="{fill}" fontcolor="{text}"'
        f' pos="{point((left + right) / 2, (top + bottom) / 2)}"'
        f" width={(right - left) / 72:.3f} height={(bottom - top) / 72:.3f}]"
    )


def edge(source, target, triggers):
    succeeds = (source, target) in SUCCESS_ARROWS
    colour = BLUE if succeeds else RED if target == "FAILURE" else GREY
    lines = label_lines(triggers, 36 if target == "FAILURE" else 26)
    corners, centre = route(source, target, lines)
    label = "\\n".join(lines)
    bold = ' penwidth=4 fontname="Helvetica-Bold"' if succeeds else ""
    return (
        f'  {source} -> {target} [label="{label}" color="{colour}" fontcolor="{colour}"{bold}\n'
        f'    lp="{point(*centre)}" pos="{spline(corners, 6 if succeeds else 1)}"]'
    )


def dot_source():
    lines = [
        "// Written by tools/migration_picture.py from model/machines/vm_migration.def.  Draw it with neato -n2.",
        'digraph "Live migration" {',
        f'  graph [bgcolor=white size="{(WIDTH + 8) / 96:.3f}"]',
        '  node [shape=box style="filled,rounded" penwidth=0 fixedsize=true fontname="Helvetica-Bold" fontsize=15]',
        '  edge [fontname="Helvetica" fontsize=13]',
        *map(node, BOXES),
        *(edge(*phases, triggers) for phases, triggers in read_arrows().items()),
        "}\n",
    ]
    return "\n".join(lines)


def main(arguments):
    source = dot_source()
    # Versions of Graphviz write different bytes, so the picture names its source instead.
    stamp = f"<!-- SHA-256 of {DOT.name}: {hashlib.sha256(source.encode()).hexdigest()} -->\n"
    if arguments == ["--check"]:
        for file, current in (DOT, DOT.read_text() == source), (SVG, SVG.read_text().endswith(stamp)):
            if not current:
                sys.exit(f"{file.relative_to(ROOT)} is out of date; tools/renew writes it again")
    elif arguments:
        sys.exit("usage: tools/migration_picture.py [--check]")
    elif shutil.which("neato") is None:
        sys.exit("neato is missing; install the package graphviz")
    else:
        SVG.write_text(subprocess.check_output(["neato", "-n2", "-Tsvg"], input=source, text=True) + stamp)
        DOT.write_text(source)


if __name__ == "__main__":
    main(sys.argv[1:])
