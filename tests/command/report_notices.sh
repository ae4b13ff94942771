#!/bin/sh
# A report with Vega has the notices of Vega and D3, even if the installed Vega has no licence file.
# Usage: report_notices.sh CMAKE ROOT WORK
set -eu
cmake=$1 root=$2 work=$3
mkdir -p "$work/vega"
echo '// placeholder' >"$work/vega/vega.min.js"
"$cmake" -DROOT="$root" -DVEGA="$work/vega" -DOUT="$work/page.c" -P "$root/tools/build/study_page.cmake"
for text in 'Interactive Data Lab' 'Mike Bostock' 'Redistribution and use' 'Permission to use'; do
  grep -q "$text" "$work/page.c"
done
