#!/bin/sh
# One file of stand-ins in every kind of runspace, long notes, the summary, and the file that the record writes.
# Usage: stand_ins.sh BUILD ROOT POWERSHELL WORK
# shellcheck disable=SC2016,SC2317 # the lines are for PowerShell, and expect calls the functions
set -u
allowed_gaps='a scheduled task that never runs;installing updates in a remote session;the service none;a job whose stand-ins failed'
# shellcheck source=tests/remote/real_hosts.sh
. "$2/tests/remote/real_hosts.sh"
cp "$2/tests/remote/stand_ins.ps1" mine.ps1
export WSFCSIM_STAND_INS=mine.ps1 WSFCSIM_SSH_SHELL=powershell
session() { wsfcsim powershell -- -NoProfile -Command "$1"; }
kept() { WSFCSIM_KEEP_POWERSHELL=1 wsfcsim-ssh NODE1 "$1"; }

# --- the same answers ---
ask='@(Get-Site; Get-Rack; Get-EventLog; (Get-VM SQL01).SizeOfSystemFiles; (gcim Win32_ComputerSystem).BootupState
  (gwmi Win32_PageFileUsage).Name; (gsv W32Time).Status; (gp HKLM:/SOFTWARE/Vendor).Build) -join 0'
answer='Oslo0A0wrapped vmms050Normal boot0C0D0Stopped07'
expect 0 '' sh -c 'wsfcsim powershell --strict -- -NoProfile -Command "$1" >answers 2>&1' sh "\$ask = { $ask }"'
  & $ask; Invoke-Command NODE1 $ask; Invoke-Command (New-PSSession NODE1) $ask; 1 | ForEach-Object -Parallel $ask
  (Start-Job $ask), (Start-Job $ask -InitializationScript { $a = 1 }), (Start-ThreadJob $ask),
    (Invoke-Expression "& { $ask } &") | Receive-Job -Wait'
expect 0 '^8$' grep -c "^$answer\$" answers
expect 0 "^$answer" wsfcsim-ssh NODE1 "$ask"
expect 0 "^$answer" kept "$ask"
expect 0 '^B Windows_NT AMD64' wsfcsim-ssh NODE2 '"$(Get-Rack) $env:OS $env:PROCESSOR_ARCHITECTURE"'
if command -v ansible >/dev/null; then
  export ANSIBLE_HOME="$work/home" ANSIBLE_LOCAL_TEMP="$work/home" LC_ALL=C.UTF-8
  printf '#!powershell\n#Requires -Module Ansible.ModuleUtils.Legacy\nExit-Json @{ answer = %s }\n' "$ask" >ask.ps1
  expect 0 "$answer" wsfcsim winrm --listen 127.0.0.1:0 -- sh -c 'ansible NODE1 -i "$WSFCSIM_WINRM_INVENTORY" -M . -m ask'
fi
! is_confined || expect 0 '^mine.ps1.$' kept '(Get-ChildItem (Split-Path $env:WSFCSIM_STAND_INS)).Name -join 0'

# --- what one command leaves on a host, the next one finds ---
tell 'timing install=1s'
expect 0 '' wsfcsim-ssh NODE1 'New-Item HKLM:/SOFTWARE/Mine; Register-ScheduledTask Resume; Install-WindowsUpdate -AcceptAll'
expect 0 '^True0Ready0True' kept '@(Test-Path HKLM:/SOFTWARE/Mine; (Get-ScheduledTask Resume).State; Get-WURebootStatus -Silent) -join 0'
expect 0 'installing updates in a remote session' kept '(Get-SimulatedGap).Name'

# --- bad files ---
bad() { printf '\n%s\n' "$1" >new.ps1 && mv new.ps1 mine.ps1; }
for line in 'if (' 'throw 1' 'Write-Host 1' '[Console]::Write(1)' '/bin/echo 1' '1 | Out-Host' \
  'Stop-Service none -ErrorAction Stop' 'Set-StandIn -Service a b' 'Invoke-Command NODE2 { }'; do
  bad "$line"
  expect 2 'mine.ps1:2: ' session 1
done
bad '"printed"'
expect 2 'mine.ps1:2: expected no output' kept 1
bad 'if ($env:COMPUTERNAME -eq "NODE2") { Write-Error wrong }'
expect 2 'mine.ps1:2: wrong' session 'try { Invoke-Command NODE2 { } } catch { }'
bad 'exit'
expect 2 'mine.ps1: exit, break or continue' session 1
bad 'if ($env:LATER) { [Console]::Error.WriteLine(1) }'
expect 2 'mine.ps1:2: expected no output' session '$env:LATER = 1; Start-ThreadJob { } | Wait-Job'
expect 1 'mine.ps1:2: expected no output' session '$env:LATER = 1; Start-Job { } | Receive-Job -Wait'
expect 1 'a job whose stand-ins failed' \
  wsfcsim powershell --strict -- -NoProfile -Command '$env:LATER = 1; Start-Job { } | Wait-Job'
bad 'while (1) { }'
expect 2 'mine.ps1: timed out after 1 s' env WSFCSIM_STAND_INS_TIMEOUT=1 wsfcsim-ssh NODE1 1
expect 2 'missing.ps1: expected an existing' wsfcsim serve --stand-ins missing.ps1 -- true

# --- long notes: through the server, in one process, and from its database ---
notes() { WSFCSIM_STAND_INS='' wsfcsim powershell -- -NoProfile -File "$root/tests/remote/long_notes.ps1" "$@"; }
stored_notes() (export WSFCSIM_DB=notes.db && notes "$@")
expect 0 '^0 of 12 differ' notes
unset WSFCSIM_SERVER
expect 0 '^0 of 12 differ' stored_notes
expect 0 '^0 of 2 differ' stored_notes -Reopened

# --- the summary, and the written file ---
bad 'function Get-A { }; function Get-B { }'
expect 0 'never used: command Get-B, at .*mine.ps1:2' wsfcsim powershell --strict -- -NoProfile -Command 'Start-Job { Get-A } | Receive-Job -Wait; Clear-SimulatedGap'
cat >script.ps1 <<'END'
& 'a''; exit 9 #$(exit 9)'
(Get-VM).SizeOfSystemFiles; Get-CimInstance Win32_Share; Get-Service W32Time; Test-Path 'HKLM:\A b'
C:\Tools\a.exe; Get-ItemProperty HKLM:\C\* -ErrorAction Ignore; 1
END
expect 1 'the run fails' wsfcsim powershell --write-stand-ins written.ps1 -- -NoProfile -File script.ps1
expect 2 'already exists' wsfcsim powershell --write-stand-ins written.ps1
sed 's/^# //; s/<PROPERTY>/Name/; s/<VALUE>/1/; s/<[^>]*null[^>]*>/$null/' written.ps1 >mine.ps1
expect 0 'stand-ins used: 7 of 7' wsfcsim powershell --strict -- -NoProfile -File script.ps1
[ "$bad" = 0 ]
