#!/bin/sh
# The record of gaps and its judging, for a ClusAPI program with and without a server.
# Usage: gaps.sh WSFCSIM GAP_PROGRAM
set -u
wsfcsim=$1 program=$2 bad=0

# expect EXIT_CODE TEXT COMMAND...: a text that begins with ! must not be printed.
expect() {
  code=$1 text=$2
  shift 2
  output=$("$@" 2>&1)
  status=$?
  case $output in
  *"${text#!}"*) found=${text#!} ;;
  *) found=!${text#!} ;;
  esac
  [ "$status" = "$code" ] && [ "$found" = "$text" ] && return
  printf '%s: expected exit code %s and "%s", but got %s:\n%s\n' "$*" "$code" "$text" "$status" "$output"
  bad=1
}

record='"values":[{"Kind":"function","Name":"BackupClusterDatabase","Count":2,"Place":null},'
record=$record'{"Kind":"control code","Name":"CLUSCTL_CLUSTER_GET_CLUSDB_TIMESTAMP","Count":1,"Place":null},'
record=$record'{"Kind":"command","Name":"Get-VMVideo","Count":1,"Place":null},'
record=$record'{"Kind":"value","Name":"a?b","Count":1,"Place":"my.c:7"}]'
most='backup*;control code *;Get-VM?ideo'

expect 1 "$record" "$program" 0
expect 0 'not modelled' env WSFCSIM_STRICT=0 "$program" 0
expect 1 'function BackupClusterDatabase, 2 times' "$program" 0
expect 1 'the exit handler ran' "$program" 0
expect 1 'Get-VMVideo (allowed)' env WSFCSIM_STRICT=1 WSFCSIM_ALLOW_GAP="$most;v*" "$program" 0
expect 0 '!fails the run' env WSFCSIM_STRICT=1 WSFCSIM_ALLOW_GAP="$most;a*" "$program" 0

expect 1 "$record" "$wsfcsim" serve -- "$program" 0
expect 1 'value a?b, at my.c:7' "$wsfcsim" serve -- "$program" 0
expect 1 'fails the run' "$wsfcsim" serve --strict -- "$program" 0
options=$("$wsfcsim" serve --strict -- "$program" 0 2>&1 | grep '^  --allow-gap' | tr -d '\n')
expect 0 '!fails the run' sh -c "'$wsfcsim' serve --strict $options -- '$program' 0"
expect 7 'fails the run' "$wsfcsim" serve --strict -- "$program" 7
expect 0 '!fails the run' env WSFCSIM_STRICT=1 "$wsfcsim" serve --allow-gap "$most" --allow-gap 'a*' -- "$program" 0
expect 0 '!not modelled' "$wsfcsim" serve --strict -- true
expect 1 'fails this program, which used the function Backup' "$wsfcsim" serve -- env WSFCSIM_STRICT=1 "$program" 0
expect 0 'summaries: 1.' sh -c "echo summaries: \$(WSFCSIM_STRICT=1 '$wsfcsim' serve -- '$program' 0 2>&1 | grep -c 'these were used')."

# A file of gaps that cannot grow does not pass for an empty record.  The program stands for pwsh.
folder=$(mktemp -d)
printf '#!/bin/sh\ntrap "" XFSZ\nulimit -f 0\n"%s" 0\nexit 0\n' "$program" >"$folder/pwsh"
chmod +x "$folder/pwsh"
export WSFCSIM_UNCONFINED=1 # a sandbox would also start that program to compile the modules
if [ -d "${wsfcsim%/*}/../../clients/powershell" ]; then
  expect 2 'the record of gaps' env PATH="$folder:$PATH" "$wsfcsim" powershell --strict
  expect 2 'the record of gaps' env PATH="$folder:$PATH" WSFCSIM_STRICT=1 "$wsfcsim" powershell
  expect 2 'the record of gaps' env PATH="$folder:$PATH" "$wsfcsim" powershell </dev/null
  expect 0 'BackupClusterDatabase, 2 times' env PATH="$folder:$PATH" WSFCSIM_STRICT=0 "$wsfcsim" powershell
else
  echo 'not tested: a lost record of gaps, because this build folder is not below the PowerShell modules'
fi
rm -rf "$folder"

# The undo replays the line with the gap.
name=CLUSCTL_CLUSTER_GET_CLUSDB_TIMESTAMP
lines="control LAB $name object=cluster\\nadvance 1s\\nSuspend-ClusterNode NODE1\\nundo\\n"
own="host NODE1 memory=8GiB\\nNew-Cluster -Name LAB -Node NODE1\\n$lines"
shell="'$wsfcsim' shell"
expect 1 "$name     1" sh -c "printf '${own}show gaps\\n' | $shell"
expect 0 'No gaps' sh -c "printf '${own}clear gaps\\nshow gaps\\n' | $shell"
expect 0 "$name     1" "$wsfcsim" serve --allow-gap "$name" -- sh -c "printf '${lines}show gaps\\n' | $shell"
exit "$bad"
