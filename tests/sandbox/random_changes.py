"""Random scripts change a random tree, twice. A witness knows only the promise: nothing that was there is lost, and
all that the script wrote is there. random_changes.sh starts this. Usage: random_changes.py FIRST_SEED COUNT"""

import os
import random
import re
import subprocess
import sys
from pathlib import Path

NAMES = ["a", "b", "a.new", "d", "d/a", "d/e", "d/e/a", "f", "f/b"]
ACTS = [
    "echo {text} >{0}",
    "echo {text} >>{0}",
    "true >{0}",
    "rm -rf {0}",
    "mkdir -p {0}",
    "mv {0} {1}",
    "cp -a {0} {1}",
    "ln -sfn {name} {0}",
    "ln {0} {1}",
]
LISTING = "find . -type f | while read -r name; do echo $name $(cat $name); done"


def random_script(draw, length):
    lines = [
        draw.choice(ACTS).format(*draw.sample(NAMES, 2), text=draw.getrandbits(32), name=draw.choice("abdf"))
        for _ in range(length)
    ]
    return "{ " + "\n".join(lines) + "\n} 2>/dev/null"


def files_of(listing):
    return {line.split()[0]: line.split()[1:] for line in listing.splitlines()}


def real_files():
    return files_of(subprocess.run(LISTING, shell=True, capture_output=True, text=True, check=True).stdout)


def without_additions(name):
    return re.sub(r"(\.new|\.~\d+~)+(?=/|$)", "", name)


def check_session(script, mine):
    before = real_files()
    result = subprocess.run(
        ["wsfcsim", "powershell", "--", f"{script}\n{LISTING}"], capture_output=True, text=True, check=False
    )
    after = real_files()
    assert result.returncode == (2 if "not replaced" in result.stderr else 0), result
    for name, old in before.items():
        versions = [
            new for other, new in after.items() if other == name or (name not in mine and other.startswith(name + ".~"))
        ]
        assert any(new[: len(old)] == old for new in versions), (name, script, result)
    for name, written in files_of(result.stdout).items():
        versions = [new for other, new in after.items() if without_additions(other) == without_additions(name)]
        # Another name of the same file may have received more.
        assert any(new[: len(written)] == written for new in versions), (name, script, result)
        assert after.get(name) == written or result.returncode == 2 or os.stat(name).st_nlink > 1, (name, script)


first, count = map(int, sys.argv[1:])
for seed in range(first, first + count):
    draw = random.Random(seed)
    Path(f"../{seed}").mkdir()
    os.chdir(f"../{seed}")
    subprocess.run(random_script(draw, 20), shell=True, check=False)
    mine = set(real_files())
    for _ in range(2):
        check_session(random_script(draw, 12), mine)
