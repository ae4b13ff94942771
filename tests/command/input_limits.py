"""Input past a limit is refused with that limit, and input within the limits is read, in 1 GiB of address space.

Usage: input_limits.py WSFCSIM ROOT small|large [PATTERN], in an empty folder

PATTERN selects cases by their file's name.  The processor time of each is printed, but not checked.
"""

import json
import os
import re
import resource
import subprocess
import sys
import zipfile
from pathlib import Path

WSFCSIM, ROOT, SIZE = sys.argv[1], Path(sys.argv[2]), sys.argv[3]
WANTED = sys.argv[4] if len(sys.argv) > 4 else ""
MIB = 1 << 20

IMPORT = ["import", "--host-memory", "2TiB"]
WHATIF = ["whatif", "--host-memory", "2TiB", "--lose", "H0", "--no-guesses"]
CALIBRATE = ["calibrate"]
ESTATES = [IMPORT, WHATIF]
TABLES = [*ESTATES, CALIBRATE]
SCENARIOS = [["run"], ["whatif"]]
REPLAY = [["replay"]]
WORKS = None  # in the place of an error message
NO_LIMIT = "^(?!.*(at most|out of memory|the limit))"  # the file is wrong for another reason


def text(*parts, encoding="utf-8"):
    """Returns a writer.  A part is a string, or a string and how often it is repeated."""

    def write(path):
        with path.open("w", encoding=encoding, newline="") as file:
            for part in parts:
                file.write(part if isinstance(part, str) else part[0] * part[1])

    return write


def lines(header, count, line):
    return lambda path: path.write_text(header + "\n" + "".join(line(i) + "\n" for i in range(count)))


def copy(name):
    return lambda path: path.write_bytes((ROOT / name).read_bytes())


def zeros(size):
    def write(path):
        path.touch()
        os.truncate(path, size)

    return write


def endless(path):
    path.symlink_to("/dev/zero")


def includes(count, included, depth=1):
    """Returns a writer of a scenario that includes another `count` times, through `depth` files."""

    def write(path):
        included(Path("0.inc"))
        for level in range(1, depth):
            Path(f"{level}.inc").write_text(f"include {level - 1}.inc\n")
        path.write_text(f"include {depth - 1}.inc\n" * count)

    return write


def row(*cells):
    return "<row>" + "".join(f'<c t="str"><v>{cell}</v></c>' for cell in cells) + "</row>"


HEADER = row("VM", "Host", "MemoryGB")


def workbook(sheets, strings=("", 0), other_files=0):
    """Returns a writer.  A sheet is a header, a row and the number of such rows, or a function that returns its rows."""
    types = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"

    def relations(targets):
        listed = "".join(f'<Relationship Id="{name}" Type="{types}/{kind}" Target="{name}.xml"/>' for name, kind in targets)
        return f"<Relationships>{listed}</Relationships>"

    def write(path):
        listed = "".join(f'<sheet name="{name}" id="{name}"/>' for name in sheets)
        with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as archive:
            archive.writestr("_rels/.rels", relations([("book", "officeDocument")]))
            archive.writestr("book.xml", f"<workbook><sheets>{listed}</sheets></workbook>")
            archive.writestr("_rels/book.xml.rels", relations([("texts", "sharedStrings")] + [(name, "worksheet") for name in sheets]))
            archive.writestr("texts.xml", f"<sst>{strings[0] * strings[1]}</sst>")
            for name, sheet in sheets.items():
                rows = sheet() if callable(sheet) else sheet[0] + sheet[1] * sheet[2]
                archive.writestr(f"{name}.xml", f"<worksheet><sheetData>{rows}</sheetData></worksheet>")
            for i in range(other_files):
                archive.writestr(str(i), "", zipfile.ZIP_STORED)

    return write


def understated(path):
    """The directory of an archive states each size 22 bytes before the name."""
    workbook({"Data": (HEADER, " ", MIB)})(path)
    data = bytearray(path.read_bytes())
    at = data.rindex(b"Data.xml") - 22
    data[at : at + 4] = (1000).to_bytes(4, "little")
    path.write_bytes(data)


def rvtools(vms):
    def sheet(columns):
        header = row("VM", "Powerstate", "Memory", "Host", *(f"Detail {i}" for i in range(columns)))
        return lambda: header + "".join(row(f"v{v}", "poweredOn", 4096, f"H{v % 64}", *range(v, v + columns)) for v in range(vms))

    return workbook({"vInfo": sheet(90), "vDisk": sheet(40), "vNetwork": sheet(30), "dvPort": sheet(40)})


def collected(vms, encoding="utf-8"):
    """Returns a writer of the collector's file for 64 nodes, with a migration of each VM."""

    def write(path):
        old = json.loads((ROOT / "tests/vectors/inventory/version-1.json").read_text(encoding="utf-8-sig"))
        hosts = [f"H{h}" for h in range(64)]
        new = {**old, "volumes": [], "roles": [], "resources": [], "faultDomains": [], "groupSets": [], "rules": [], "vms": [], "events": []}
        new["cluster"] = {**old["cluster"], "preferredSite": ""}
        new["nodes"] = [{**old["nodes"][0], "name": host, "memory": 2 << 40, "freeMemory": 1 << 40} for host in hosts]
        for v in range(vms):
            name, host, identity = f"v{v}", hosts[v % 64], f"{v:08x}-0000-4000-8000-000000000000"
            sizes = dict.fromkeys(("memoryStartup", "memoryAssigned", "memoryDemand"), 4 << 30)
            new["vms"].append({**old["vms"][0], **sizes, "name": name, "id": identity, "host": host, "processors": 2, "volumes": []})
            new["roles"].append({**old["roles"][-1], "name": name, "type": "VirtualMachine", "owner": host})
            for kind in ("Virtual Machine", "Virtual Machine Configuration"):
                facts = {"name": f"{kind} {name}", "type": kind, "role": name, "vm": identity, "dependency": "", "possibleOwners": hosts}
                new["resources"].append({**old["resources"][-1], **facts})
            new["events"].append({**old["events"][0], "node": host, "fields": [name, identity, "0.400"]})
        path.write_text(json.dumps(new, indent=1), encoding=encoding)

    return write


def members(count, first=0):
    return "{" + ",".join(f'"m{i}":1' for i in range(first, first + count)) + "}"


def nested_lists(item, count):
    """Parts for text(): `count` thousand items, in lists that are short enough."""
    return "[", ("[" + ",".join([item] * 1000) + "],", count), "[]]"


INVENTORY = '{"format": "wsfcsim-inventory", "version": 1, "vms": '
VMS = "VM,Host,MemoryGB\n"
MEASURED = "machine,memory,seconds"
ALL_QUESTIONS = ["whatif", "--all", "--trials", "5"]

# file, its writer, the commands, and the error message
SMALL = [
    ("small.scn", copy("scenarios/start-here/live-migration.scn"), [ALL_QUESTIONS], WORKS),
    ("needs-remedy.json", copy("tests/vectors/inventory/version-1.json"), [ALL_QUESTIONS], WORKS),
    ("needs-hosts.csv", lines("VM,MemoryGB", 12, lambda i: f"v{i},20"), [[*ALL_QUESTIONS, "--host-memory", "64GiB"]], WORKS),
    ("list.csv", text(VMS, ("a,H0,4\n", 200_001)), [IMPORT], ":200002: .* 200,000 rows"),
    ("huge.csv", zeros(256 * MIB + 1), TABLES, "larger than 256 MiB"),
    ("huge.scn", zeros(16 * MIB + 1), SCENARIOS, "larger than 16 MiB"),
    ("largest.scn", text("advance 1s\n", ("#", 16 * MIB - 11)), [["run"]], WORKS),
    ("endless.scn", endless, SCENARIOS, "larger than 16 MiB"),
    ("lines.scn", text(("a\n", 2_000_001)), SCENARIOS, ":2000001: .* 2,000,000 lines"),
    ("arms.scn", lines("horizon 1h", 50_001, lambda i: f"arm a{i}"), [["whatif"]], ":50002: .* 50,000 arms"),
    ("included-lines.scn", includes(5, text("advance 1s\n", ("\n", 999_999))), SCENARIOS, "0.inc:999996: .* 2,000,000 lines"),
    ("objects.json", text("[", ("{},", 3_000_000), "{}]"), ESTATES, "1,048,576 items"),
    ("objects.json", text("[", ("{},", 3_000_000), "{}]"), [CALIBRATE], ":1: .* 16,384 columns"),
    ("containers.json", text(*nested_lists("{}", 2000)), [IMPORT], "2,000,000 JSON objects"),
    ("values.json", text(INVENTORY, "\n", *nested_lists("1", 5000), "}"), [["import"], CALIBRATE], ":2: .* 5,000,000 JSON values"),
    ("members.json", text(members(16385)), [IMPORT], "16,384 members"),
    ("columns.json", text(f"[{members(9000)},{members(9000, 9000)}]"), [IMPORT], "16,384 columns"),
    ("sparse.json", text("[", ("{},", 10_000), members(1000), "]"), [IMPORT], "10,000,000 cells"),
    ("deep.json", text(("[", 257)), [IMPORT], "256 deep"),
    ("deepest.json", text(("[", 256), ("]", 256)), [IMPORT], NO_LIMIT),
    ("strings.json", text('[{"VM":"a","Host":"H0","MemoryGB":4,"Notes":"\\"', ("[", 300), '\\\\"}]'), [IMPORT], WORKS),
    ("rows.csv", text(("a\r\n", MIB + 1), encoding="utf-16"), TABLES, ":1048577: .* 1,048,576 rows"),
    ("empty-rows.csv", text(VMS, "a,H0,4\n", (',"",\n', MIB)), [IMPORT], WORKS),
    ("columns.csv", text("sep=;\n", ("a;", 16384), "a\n"), [CALIBRATE], ":2: .* 16,384 columns"),
    ("widest.csv", text(MEASURED, (",x", 16381), "\na,4GiB,9\n"), [CALIBRATE], WORKS),
    ("sparse.csv", text(("a,", 999), "a\n", ("a\n", 10_000)), TABLES, ":10001: .* 10,000,000 cells"),
    ("cell.csv", text(VMS, ("a", MIB + 1)), TABLES, ":2: .* cell of at most 1 MiB"),
    ("quoted.csv", text(MEASURED, ',notes\na,4GiB,9,"""', (",", 20_000), '"\n'), [CALIBRATE], WORKS),
    ("stray-quote.csv", text(VMS, 'a 5" disk,H0,4\n', ("a,H0,4\n", 200_000)), [IMPORT], ":2: expected a separator"),
    ("migrations.csv", lines(MEASURED, 100_001, lambda i: f"v{i},4GiB,9"), [CALIBRATE], ":100002: .* 100,000 migrations"),
    ("rows.xlsx", workbook({"Data": (HEADER, "<row><c><v>1</v></c></row>", MIB)}), [IMPORT], "xlsx: expected .* 1,048,576 rows"),
    ("sparse.xlsx", workbook({"Data": (HEADER, '<row><c r="ALL1"><v>1</v></c></row>', 10_000)}), [IMPORT], "10,000,000 cells"),
    ("understated.xlsx", understated, [IMPORT], "damaged"),
    ("values.journal", text('{"journal":1,"a":[', ("{},", 1000), "{}]}\n"), REPLAY, ":1: .* 1,000 JSON values"),
    ("endless.journal", endless, REPLAY, ":1: .* 102 MiB"),
]

LARGE = [
    ("endless.csv", endless, TABLES, "larger than 256 MiB"),
    ("line.csv", text(("a", 255 * MIB)), TABLES, "1 MiB"),
    ("unclosed.csv", text('"', ("a\n", 127 * MIB)), TABLES, "1 MiB; a quotation mark"),
    ("commas.csv", text((",", 255 * MIB)), TABLES, "16,384 columns"),
    ("short-lines.csv", text(("a\n", 127 * MIB)), TABLES, "1,048,576 rows"),
    ("long-lines.csv", text(("a" * 250 + "\n", MIB + 1)), TABLES, "1,048,576 rows"),
    ("cells.csv", text(("1234567890123456789," * 99 + "1\n", 100_001)), TABLES, "10,000,000 cells"),
    ("utf-16.csv", text(("a,b\n", 31 * MIB), encoding="utf-16"), TABLES, "1,048,576 rows"),
    ("windows-1252.csv", text(("M\xfcller,b\n", 28 * MIB), encoding="cp1252"), TABLES, "1,048,576 rows"),
    ("most-rows.csv", lines(VMS, MIB - 1, lambda i: f"v{i},H{i % 64},4"), TABLES, "200,000 rows|100,000 migrations"),
    ("longest-list.csv", lines(VMS, 200_000, lambda i: f"v{i},H{i % 64},4"), ESTATES, "8000 VMs"),
    ("one-vm.csv", text(VMS, ("a,H0,4\n", 200_000)), [IMPORT], WORKS),
    ("most-cells.csv", lines("VM,Host,MemoryGB" + ",x" * 1246, 8000, lambda i: f"v{i},H{i % 64},4" + ",1" * 1246), [IMPORT], WORKS),
    ("widest.csv", text("VM,Host,MemoryGB", (",x", 16381), "\na,H0,4\n"), [IMPORT], WORKS),
    ("most-migrations.csv", lines(MEASURED, 100_000, lambda i: f"v{i % 8000},4GiB,{9 + i % 7}"), [CALIBRATE], WORKS),
    ("large-objects.json", text('{"value":[', ("{},", 85 * MIB)), ESTATES, "1,048,576 items"),
    ("large-values.json", text(INVENTORY, *nested_lists('"' + "a" * 45 + '"', 5000), "}"), TABLES, "5,000,000 JSON values"),
    ("utf-16.json", text('{"value":', *nested_lists('"' + "a" * 20 + '"', 5000), "}", encoding="utf-16"), ESTATES, "5,000,000 JSON values"),
    ("most-containers.json", text(*nested_lists("{}", 1990)), ESTATES, NO_LIMIT),
    ("most-values.json", text(*nested_lists('"a"', 4990)), ESTATES, NO_LIMIT),
    ("collected.json", collected(8000), [["import"], ["whatif", "--lose", "H0", "--no-guesses"], CALIBRATE], WORKS),
    ("collected-utf-16.json", collected(8000, "utf-16"), [["import"]], WORKS),
    ("rvtools.xlsx", rvtools(8000), ESTATES, WORKS),
    ("part.xlsx", workbook({"Data": (HEADER, " ", 257 * MIB)}), TABLES, "256 MiB"),
    ("parts.xlsx", workbook({name: (HEADER, row("a" * 900, "H0", 4), 100_000) for name in "ABC"}), ESTATES, "256 MiB"),
    ("cells.xlsx", workbook({"Data": (HEADER, "<row>" + "<c><v>1</v></c>" * 100 + "</row>", 100_001)}), TABLES, "10,000,000 cells"),
    ("strings.xlsx", workbook({"Data": (HEADER, "", 0)}, ("<si><t>a</t></si>", 10_000_001)), TABLES, "10,000,000 cells"),
    ("files.xlsx", workbook({"Data": (HEADER, "", 0)}, other_files=65535), TABLES, "65,535 files"),
    ("included-bytes.scn", includes(17, text("advance 1s\n", ("#", 16_000_000)), 8), SCENARIOS, "256 MiB"),
    ("included-commands.scn", includes(17, text(("timing " + "a" * 992 + "\n", 16_000))), SCENARIOS, "256 MiB"),
    ("short-commands.scn", includes(17, text(("a\n", 1_000_000)), 8), SCENARIOS, "2,000,000 lines"),
    ("most-lines.scn", includes(3, text(("advance 1us\n", 666_000)), 8), [["run"]], WORKS),
    ("objects.journal", text("[", ("{},", 33 * MIB), "{}]\n"), REPLAY, "1,000 JSON values"),
    ("longest.journal", text('"', ("a", 102 * MIB - 2), '"\n'), REPLAY, NO_LIMIT),
]


def limit_memory():
    resource.setrlimit(resource.RLIMIT_AS, (1024 * MIB, 1024 * MIB))


def can_limit_memory():
    """The sanitizers and macOS cannot run with that limit."""
    return sys.platform == "linux" and subprocess.run([WSFCSIM, "--version"], preexec_fn=limit_memory, capture_output=True, check=False).returncode == 0


def processor_time():
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def check(name, command, message, prepare):
    began = processor_time()
    result = subprocess.run([WSFCSIM, *command, name], preexec_fn=prepare, capture_output=True, text=True, errors="replace", check=False)
    output = result.stdout + result.stderr
    if "was built without" in output:
        print(f"SKIPPED: {name}: {output.strip()}")
        return True
    if message is WORKS:
        good = result.returncode == 0 or (result.returncode == 1 and command[0] == "whatif")
        good = good and "out of memory" not in output
    else:
        good = result.returncode == 2 and re.search(message, output, re.DOTALL) is not None
    print(f"{processor_time() - began:5.2f} s  {command[0]} {name}", flush=True)
    if not good:
        print(f"FAILED: expected {message or 'success'}, got exit code {result.returncode}: {output[-400:]}")
    return good


def main():
    prepare = limit_memory if can_limit_memory() else None
    failed = 0
    for name, write, commands, message in {"small": SMALL, "large": LARGE}[SIZE]:
        if re.search(WANTED, name):
            write(Path(name))
            failed += sum(not check(name, command, message, prepare) for command in commands)
            Path(name).unlink()
    print(f"{failed} failed")
    return failed > 0


sys.exit(main())
