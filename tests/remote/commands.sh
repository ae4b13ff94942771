#!/bin/sh
# `wsfcsim remote`, wsfcsim-ssh and wsfcsim-pwsh with a shell script in the place of PowerShell: guards, lines, power,
# files and limits.  sandbox.sh has what needs the real one.  Usage: commands.sh WSFCSIM ROOT WORK
# shellcheck disable=SC2016 # the lines are expanded on the host
set -u
wsfcsim=$1 root=$2 work=$3
if [ -z "${WSFCSIM_SERVER-}" ]; then
  [ "$(uname)" = Linux ] || { echo 'wsfcsim remote needs Linux' && exit 77; }
  rm -rf "$work"
  mkdir -p "$work/bin" "$work/tmp" "$work/outside" "$work/no-bwrap"
  cd "$work" || exit 1
  TMPDIR=$work/tmp "$wsfcsim" serve --clock virtual --listen 127.0.0.1:0 --allow-gap 'feature * of cmd.exe*' \
    --allow-gap notepad.exe --allow-gap /bin/sh --allow-gap missing -- sh "$0" "$@"
  status=$?
  [ -z "$(ls tmp)" ] || { echo "FAILED the server left $(ls tmp)" && exit 1; }
  [ -e outside/kept ] || [ "$status" = 77 ] || { echo 'FAILED the server followed a link' && exit 1; }
  exit "$status"
fi
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
# shellcheck source=tests/support/sandbox.sh
. "$root/tests/support/sandbox.sh"
cat >bin/pwsh <<'END'
#!/bin/sh
shift 2 # the session's configuration
[ "$1" != -Command ] || { shift && exec sh -c "$*"; }
printf '[%s]' "$WSFCSIM_NODE" "$@"
END
chmod +x bin/pwsh
cp bin/pwsh no-bwrap/
PATH=$work/bin:${wsfcsim%/*}:$PATH
export WSFCSIM_UNCONFINED=1 XDG_CACHE_HOME="$work/cache"
on() { wsfcsim remote "$1" --status-file status -- "$2" </dev/null; }
tell() { printf '%s\n' "$@" | wsfcsim shell; }
await_file() { for _ in $(seq 2400); do [ -s "$1" ] && break; sleep 0.05; done; }
on NODE1 hostname 2>&1 | grep 'root may not' && exit 77
echo kept >outside/kept

# --- guards ---
expect 2 'WSFCSIM_SERVER is not set' env -u WSFCSIM_SERVER wsfcsim remote NODE1 -- hostname
expect 2 'is a TCP address' env WSFCSIM_SERVER="$WSFCSIM_TCP" wsfcsim remote NODE1 -- hostname
expect 2 "there is no host 'NODE9'" on NODE9 hostname
expect 2 'expected a host, then --' wsfcsim remote NODE1 hostname
expect 2 'install the package bubblewrap' env WSFCSIM_UNCONFINED=0 PATH="$work/no-bwrap" "$wsfcsim" remote NODE1 -- hostname
expect 0 '^NODE1$' env -u WSFCSIM_UNCONFINED wsfcsim remote NODE1 --unconfined -- hostname
expect 2 'from 1 to 1024' env WSFCSIM_MAX_COMMANDS=0 wsfcsim remote NODE1 -- hostname
expect 2 'is not a folder' env WSFCSIM_MODULE_PATH=missing wsfcsim remote NODE1 -- hostname
expect 0 '^\[\]$' env SECRET=1 wsfcsim remote NODE1 -- 'powershell "echo [$SECRET]"'
if bubblewrap_works; then # a root that is in no container
  # LeakSanitizer needs /proc.
  expect 2 'root may not run scripts unconfined' env -u KUBERNETES_SERVICE_HOST \
    bwrap --unshare-user --uid 0 --ro-bind /proc /proc \
    --ro-bind /usr /usr --ro-bind-try /lib /lib --ro-bind-try /lib64 /lib64 --ro-bind "$wsfcsim" /wsfcsim \
    /wsfcsim remote NODE1 -- hostname
fi

# --- lines ---
expect 0 '^NODE2$' on node2.wsfcsim.test 'echo %computername%'
expect 7 '' on NODE1 'cmd /c "C:\Windows\System32\WindowsPowerShell\v1.0\POWERSHELL.exe exit 7"'
expect 1 "^'notepad.exe' is not recognized" on NODE1 'notepad.exe a'
expect 0 '^exit 1$' tail -n 1 status
expect 1 "^'/bin/sh' is not recognized" on NODE1 '/bin/sh -c true'
expect 1 '' on NODE1 'exit /b 256'
expect 0 '^b,d,f,$' sh -c "wsfcsim remote NODE1 -- 'cmd /c exit 1&&echo a||echo b&echo d||echo c&&echo e&echo f&exit 0&echo g' | tr '\n' ,"
expect 0 '^quiet$' sh -c "echo \$(wsfcsim remote NODE1 -- 'chcp 65001 >nul & missing 2>nul & echo quiet' 2>&1)"
expect 0 '^The pipe of cmd.exe is not modelled.$' sh -c "wsfcsim remote NODE1 -- 'echo first & a | b' 2>&1 | head -n 1"
expect 1 'The command line is too long' on NODE1 "echo $(printf %09000d 0)"
expect 1 'nesting of cmd.exe' on NODE1 "$(printf 'cmd /c %.0s' $(seq 100))hostname"
expect 0 'notepad.exe' tell 'show gaps'
expect 0 '^Windows_NT %PATH% % . %$' on NODE1 'echo %OS% %PATH% % { %'
expect 0 '^1$' sh -c "echo 'show gaps' | wsfcsim shell | grep -c 'variable %.*% of cmd.exe'"
expect 1 'delayed expansion' on NODE1 'cmd /v:on /c echo !OS!'
expect 0 '^\[NODE1\]\[-e\]\[a "b  c"\]$' on NODE1 'pwsh -e "a ""b  c"""'
expect 0 '^3000000$' sh -c "head -c 3000000 /dev/zero | wsfcsim remote NODE1 -- 'powershell cat' | wc -c"
echo 'for n in $(seq 1 2 999); do echo $n; echo $((n + 1)) >&2; done' >both_streams.sh
on NODE1 "powershell sh '$work/both_streams.sh'" >joined 2>&1
expect 0 '' sh -c 'seq 1000 | cmp - joined'
on NODE1 "powershell sh '$work/both_streams.sh'" >odd 2>even
expect 0 '' sh -c 'seq 1 2 999 | cmp - odd && seq 2 2 1000 | cmp - even'

# --- wsfcsim-ssh and wsfcsim-pwsh ---
cr=$(printf '\r')
expect 0 "^NODE2$cr\$" wsfcsim-ssh -C -tt -o 'User="a b"' -oBatchMode=yes -vp 22 admin@NODE2 -l x -- echo %COMPUTERNAME%
expect 0 "^NODE2$cr\$" wsfcsim-ssh ssh://admin@NODE2:22 hostname
expect 0 '^\[NODE1\]\[-EncodedCommand\]\[QQA=\]$' wsfcsim-ssh NODE1 'chcp.com 65001 > $null ; PowerShell -EncodedCommand QQA='
expect 0 '^B$' env WSFCSIM_SSH_SHELL=powershell wsfcsim-ssh NODE1 'echo b | tr b B'
expect 255 'there is no host' wsfcsim-ssh NODE9 hostname
expect 255 'no interactive shell' wsfcsim-ssh NODE1
expect 255 'only runs commands' wsfcsim-ssh -O check NODE1
expect 255 'needs a value' wsfcsim-ssh NODE1 -o
expect 0 '^\[NODE1\]\[-e\]\[a "b" & %TEMP%\]$' wsfcsim-pwsh -e 'a "b" & %TEMP%'
expect 0 '^\[NODE2\]' env WSFCSIM_NODE=node2 wsfcsim-pwsh -NoLogo

# --- files ---
expect 0 '' on NODE2 'powershell "mkdir ../../Lab; echo text >../../Lab/Note.ps1"'
expect 0 '^text$' on NODE2 'powershell "cat ../../Lab/Note.ps1"'
expect 1 'No such file' on NODE1 'powershell "cat ../../Lab/Note.ps1"'
expect 0 '/host-NODE2/C/Lab/Note.ps1\]\[-x\]$' on NODE2 'powershell -File c:\..\..\LAB/./note.PS1 -x'
expect 0 '/host-NODE2/C/Lab/Note.ps1\]$' on NODE1 'pwsh \\node2\c$\lab\note.ps1'
expect 0 '' on NODE2 'echo old>%TEMP%\a.txt & echo one>"c:\windows\temp\A.txt"& echo two>>..\..\..\..\Windows/Temp/a.txt'
expect 0 '^one.,two.,$' sh -c "wsfcsim remote NODE2 -- 'powershell cat ../../Windows/Temp/a.txt' | tr '\n' ,"
expect 0 'not recognized' on NODE2 'missing >\b.txt 2>&1 || powershell cat ../../b.txt'
expect 1 'cannot find the path' on NODE2 "echo x>$work/outside/new"
expect 1 'to a share or a device is not modelled' on NODE2 'echo x>\\files\share\a'
# Links, a name that leads upwards, a locked folder, and more levels than a path can have.
# Only GNU's mkdir takes such a path at once.
half=$(printf 'deep/%.0s' $(seq 600))
cat >plant.sh <<END
ln -s '$work/outside' folder && ln -s '$work/outside/kept' file && ln -s ../../../../../../../outside up &&
  mkdir '..\\..' locked && touch locked/a && chmod 0 locked && mkdir -p $half && (cd $half && mkdir -p $half) &&
  cd ../../.. && rm -rf ../host-NODE3 && ln -s '$work/outside' ../host-NODE3
END
# empties COMMAND...: the command removes all of that, and nothing else.
empties() {
  expect 0 '' on NODE2 "powershell sh '$work/plant.sh'"
  expect 0 '' "$@"
  expect 0 '^kept$' cat outside/kept
  expect 0 '^0$' sh -c 'find tmp -name "host-*" -o -name "trash-*" | wc -l'
}
empties tell reset

# --- the end of a command ---
# start NODE: a command that has started a process of its own, and would run for ever.
start() {
  rm -f started
  wsfcsim remote "$1" --status-file status -- "powershell \"sleep 600 & echo \$! >'$work/started'; wait\"" </dev/null 2>errors &
  command=$!
  await_file started
}
# ends CODE: the command exits with CODE, and its process is gone.
ends() {
  expect "$1" '' wait "$command"
  for _ in $(seq 1200); do grep -qs '^State:.[^Z]' "/proc/$(cat started)/status" || break; sleep 0.05; done
  expect 1 '' sh -c "grep -qs '^State:.[^Z]' /proc/$(cat started)/status || exit 1"
}
start NODE2 && kill "$command" && ends 143
start NODE2 && kill -9 "$command" && ends 137
start NODE2 && tell reset && ends 255
start NODE2 && tell 'shutdown NODE2 restart wait' >/dev/null && ends 255
start NODE2 && tell 'fault host NODE1 crash' 'advance 1min' >/dev/null
expect 0 '' kill -0 "$command"
tell 'fault host NODE2 crash' >/dev/null && ends 255
expect 0 '^lost$' tail -n 1 status
expect 255 'NODE2 does not answer' wsfcsim remote NODE2 -- hostname
on NODE2 hostname 2>>errors
expect 0 '^off$' tail -n 1 status
expect 1 '' test -s errors # the WinRM listener would pass a message on as the host's answer
tell reset
expect 0 '^y$' sh -c "wsfcsim remote NODE1 -- 'powershell yes' | head -n 1"

# --- many commands at once ---
for i in 1 2 3 4 5 6; do
  WSFCSIM_MAX_COMMANDS=1 wsfcsim remote NODE1 -- "powershell \"mkdir turn && sleep 0.05 && rmdir turn && echo $i\"" </dev/null &
done >turns 2>&1
wait
expect 0 '^123456$' sh -c 'sort turns | tr -d "\n"'

printf 'host NODE2 memory=64GiB\n' >another.scn
empties wsfcsim run --connect another.scn
expect 0 '' on NODE2 "powershell sh '$work/plant.sh'" # for the end of the server
[ "$bad" = 0 ]
