#!/bin/sh
# Workbooks are read as Excel and libraries write them, and bad ones are refused with the cause.
# Usage: workbooks.sh WSFCSIM ROOT WORK CMAKE
set -u
. "$2/tests/estate/inventory_checks.sh"
cmake=$4
needs rvtools.xlsx

# book NAME...: begins a workbook with these sheets in the folder `book`.
book() {
  rm -rf book
  mkdir -p book/_rels book/xl/_rels
  types=http://schemas.openxmlformats.org/officeDocument/2006/relationships
  echo "<Relationships><Relationship Id='a' Type='$types/officeDocument' Target='xl/workbook.xml'/></Relationships>" >book/_rels/.rels
  sheets='' relations='' number=0
  for name; do
    number=$((number + 1))
    sheets="$sheets<x:sheet name='$name' r:id='r$number'/>"
    relations="$relations<Relationship Id='r$number' Type='$types/worksheet' Target='/xl/$number.xml'/>"
  done
  echo "<x:workbook xmlns:x='x' xmlns:r='r'><x:sheets>$sheets</x:sheets></x:workbook>" >book/xl/workbook.xml
  echo "<Relationships>$relations<Relationship Id='s' Type='$types/sharedStrings' Target='strings.xml'/>
    <Relationship Id='t' Type='$types/styles' Target='styles.xml'/></Relationships>" >book/xl/_rels/workbook.xml.rels
}

# sheet NUMBER ROW...: a row is XML, or texts between commas.
sheet() {
  number=$1
  shift
  { echo '<worksheet><sheetData>' && printf '%s\n' "$@" |
    sed -E '/^ *</!{s#[^,]+#<c t="inlineStr"><is><t>&</t></is></c>#g; s#,##g; s#.*#<row>&</row>#;}' &&
    echo '</sheetData></worksheet>'; } >"book/xl/$number.xml"
}

pack() {
  (cd book && "$cmake" -E tar cf "../$1" --format=zip -- *)
}

imports 'H1 64GiB processors=16; H2 64GiB processors=16; A on H1 4GiB processors=2; B on H2 8GiB processors=2 off' rvtools.xlsx
shows '^rvtools.xlsx\[vHost\]: 2 hosts'

# Shared and formatted strings, gaps, booleans, errors, formulas, percentages, and a title.
book Notes Servers 'Our hosts' Again
echo '<sst><si><t>Memory (GB)</t></si><si><r><t>R&amp;</t></r><r><t>D</t></r><rPh><t>x</t></rPh></si></sst>' >book/xl/strings.xml
echo '<styleSheet><numFmts><numFmt numFmtId="164" formatCode="0.0 &quot;days&quot;"/></numFmts>
  <cellStyleXfs><xf numFmtId="14"/></cellStyleXfs>
  <cellXfs><xf numFmtId="164"/><xf numFmtId="9"/><xf numFmtId="22"/><xf numFmtId="21"/></cellXfs></styleSheet>' >book/xl/styles.xml
cp book/xl/styles.xml styles.xml
sheet 1 'Ask Kim'
sheet 2 'Inventory of May' \
  '<row r="4"><c t="str"><v>VM</v></c><c r="C4" t="s"><v>0</v></c><c t="str"><v>Template</v></c>
   <c t="str"><v>CPUs</v></c><c r="AB4" t="str"><v>Memory utilization percentage</v></c></row>' \
  '<row><c t="s"><v>1</v></c><c r="B5" s="1"/><c s="0"><f>2*4</f><v>7.9999999999999991</v></c><c t="b"><v>0</v></c>
   <c t="e"><v>#N/A</v></c><c r="AB5" s="1"><v>0.75</v></c></row>' \
  '<row><c t="str"><v>gold</v></c><c r="C6"><v>4</v></c><c t="b"><v>1</v></c></row>'
sheet 3 Name,MemoryGB H1,64
sheet 4 VM,MemoryGB 'R&amp;D,8'
pack own.xlsx
imports 'H1 64GiB; "R&D" on H1 8GiB used=6GiB' own.xlsx
shows '^own.xlsx: ignored sheets: Notes$'

# A cell's type says whether <v> or <is> counts, and _xHHHH_ is a UTF-16 unit.
book V_x004D_s
echo '<sst><si><t>web_x005F_x0031_a</t></si></sst>' >book/xl/strings.xml
sheet 1 VM,Host,MemoryGB \
  '<row><c t="s"><v>0</v></c><c t="inlineStr"><v>H1</v></c><c t="inlineStr"><v>2</v><is><t>8</t></is></c></row>' \
  '<row><c t="inlineStr"><is><t>B_x00fc__xD83D__xDE00__xD800__x0000_</t></is></c><c t="str"><v>H_x0032_</v></c>
   <c><v>4</v><is><t>2</t></is></c></row>'
pack escapes.xlsx
imports "$two; web_x0031_a on H1 8GiB; Bü😀_xD800__x0000_ on H2 4GiB" escapes.xlsx hosts.csv
shows '^escapes.xlsx\[VMs\]: 2 VMs'

# Some programs separate the folders of the archive with backslashes.
LC_ALL=C sed 's|_rels/|_rels\\|g; s|xl/|xl\\|g' escapes.xlsx >backslashes.xlsx
imports "$two; web_x0031_a on H1 8GiB; Bü😀_xD800__x0000_ on H2 4GiB" backslashes.xlsx hosts.csv

# RVTools' other sheets have columns with the same names.
book vMemory vInfo
sheet 1 VM,Host,MemoryGB X,H1,1
sheet 2 VM,Host,MemoryGB '<row r="7"/>' A,H1,much
pack cell.xlsx
refuses "cell.xlsx\[vInfo\]:8: MemoryGB 'much': expected a size" cell.xlsx hosts.csv
sheet 2 VM,Host,MemoryGB A,H1,4
pack tabs.xlsx
imports "$two; A on H1 4GiB" tabs.xlsx hosts.csv

# Dates and times are numbers with a style.  These migrations overlap, and so shared the network.
book Migrations
cp styles.xml book/xl
row() { echo "<row><c t='str'><v>$1</v></c><c><v>8</v></c><c s='2'><v>45688.5</v></c><c s='3'><v>0.000891203703703704</v></c></row>"; }
sheet 1 'machine,memory GB,started,duration' "$(row A)" "$(row B)"
pack times.xlsx
table times.csv 'machine,memory GB,started,duration' 'A,8,2025-01-31 12:00,77' 'B,8,2025-01-31 12:00,77'
expect 0 "^$("$wsfcsim" calibrate times.csv 2>notes | grep '^network')\$" "$wsfcsim" calibrate times.xlsx

# --- bad workbooks ---
head -c 3000 rvtools.xlsx >cut.xlsx
refuses 'cut.xlsx: the workbook is damaged or incomplete' cut.xlsx
printf '\320\317\021\340\241\261\032\341' >old.xls
refuses 'old.xls: an Excel 97-2003 workbook .* save it as .xlsx' old.xls
{ cat old.xls && printf 'EncryptedPackage\0' | iconv -t UTF-16LE; } >secret.xlsx
refuses 'secret.xlsx: the workbook is encrypted' secret.xlsx
"$cmake" -E tar cf lists.zip --format=zip hosts.csv
refuses 'lists.zip: this ZIP archive is not a workbook' lists.zip

# damaged PATTERN ROW...
damaged() {
  why=$1
  shift
  sheet 1 "$@"
  pack bad.xlsx
  refuses "bad.xlsx: $why" bad.xlsx
}
book Data
sheet 1 a,b 1,2
pack bad.xlsx
refuses 'bad.xlsx\[Data\]: expected a name column' bad.xlsx
damaged 'the workbook is damaged \(xl/1.xml:3: mismatched tag' '<row>'
damaged 'the workbook is damaged \(Data, row 1: a cell refers to a text that is missing' '<row><c t="s"><v>0</v></c></row>'
damaged 'the workbook is damaged .* out of place' '<row><c r="ZZZZZZZZZZZZZZZZ1"/></row>'
damaged 'the workbook is damaged .* nested too deeply' "$(awk 'BEGIN { while (i++ < 99) printf "<a>" }')"
echo '<!DOCTYPE a [<!ENTITY b "c">]><sst/>' >book/xl/strings.xml
damaged 'the workbook is damaged .* a document type is not allowed' a
# A small file can repeat one long text.
awk 'BEGIN { printf "<sst><si><t>"; while (i++ < 30000) printf "text"; print "</t></si></sst>" }' >book/xl/strings.xml
damaged 'the workbook unpacks to more than 128 MiB of cells' \
  "$(awk 'BEGIN { printf "<row>"; while (i++ < 1200) printf "<c t=\"s\"><v>0</v></c>"; print "</row>" }')"
# The archive's directory states each size, 22 bytes before the name.
at=$(grep -a -b -o 'xl/worksheets/sheet1.xml' rvtools.xlsx | tail -n 1 | cut -d: -f1)
cp rvtools.xlsx huge.xlsx
printf '\0\0\0\40' | dd of=huge.xlsx bs=1 seek=$((at - 22)) conv=notrunc 2>notes
refuses 'huge.xlsx: the workbook unpacks to more than 256 MiB' huge.xlsx
[ "$bad" = 0 ]
