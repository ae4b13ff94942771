#!/bin/sh
# What the sandbox keeps of a script's changes, row by row of docs/testing/sandbox.md.  Usage: keeping.sh BUILD ROOT
# shellcheck disable=SC2016,SC2317 # the scripts expand their variables; functions are called through expect
set -u
# shellcheck source=tests/sandbox/place.sh
. "$2/tests/sandbox/place.sh"

# --- creating, appending and removing, in any folder ---
mkdir logs "$HOME/Documents" "$work/scripts"
for file in mine.log logs/old.log "$HOME/Documents/notes" "$TMPDIR/draft"; do echo mine >"$file"; done
expect 7 '^  created       new.csv$' session 'echo new >new.csv; touch -d 2001-02-03 new.csv; chmod 750 new.csv; ln -s new.csv latest
  mkdir -p empty deep/er; echo a >deep/er/file; echo b >~/Documents/report; echo c >../scripts/log; echo more >>mine.log
  rm -r logs ~/Documents/notes "$TMPDIR/draft"; mkfifo pipe; echo brief >lock; rm lock; exit 7'
for line in 'created +latest' 'created +empty/' 'created +deep/er/file' "created +$HOME/Documents/report" 'appended to +mine.log' \
  'not removed +logs/ and all files in it' "not removed +$HOME/Documents/notes" "not removed +$TMPDIR/draft"; do
  said 0 "^  $line\$"
done
said 1 'lock|pipe'
holds latest new && holds deep/er/file a && holds "$HOME/Documents/report" b && holds ../scripts/log c && holds mine.log 'mine more'
for file in logs/old.log "$HOME/Documents/notes" "$TMPDIR/draft"; do holds "$file" mine; done
expect 0 '^750 2001-02-03' stat -c '%a %y' new.csv
expect 0 '' test -L latest -a -d empty -a ! -e pipe

# --- overwriting ---
expect 0 '^  replaced      new.csv; the earlier version is new.csv.~1~$' session 'echo second >new.csv'
expect 0 'new.csv.~2~$' session 'echo third >other && mv other new.csv'
expect 0 'appended to' session 'echo fourth >>new.csv'
expect 0 'new.csv.~3~$' session 'rm new.csv; echo fifth >new.csv'
holds new.csv fifth && holds new.csv.~1~ new && holds new.csv.~2~ second && holds new.csv.~3~ 'third fourth'
expect 0 '^  unchanged     new.csv' session 'echo fifth >new.csv'
rm new.csv.~1~ && echo mine >new.csv.~4~
expect 0 'new.csv.~5~$' session 'echo other >new.csv'
holds new.csv.~4~ mine
expect 0 'latest.~1~$' session 'ln -sf mine.log latest'
echo FIFTH >new.csv # the same size
expect 2 "^  not replaced  new.csv; the script's version is new.csv.new$" session 'echo sixth >new.csv'
holds new.csv FIFTH && holds new.csv.new sixth
expect 5 'mine.log.new$' session ': >mine.log; exit 5' # an append has not made it the script's
expect 2 'mine.log.new$' session 'echo again >mine.log'
holds mine.log 'mine more' && holds mine.log.new again
echo edited >mine.log.new
expect 2 'mine.log.new.new$' session 'echo last >mine.log'
holds mine.log.new edited && holds mine.log.new.new last
echo mine >twice
expect 2 'twice.new.new$' session 'echo one >twice; echo two >twice.new'
holds twice mine && holds twice.new two && holds twice.new.new one
mkdir elsewhere
expect 2 'not replaced' env WSFCSIM_STATE="$PWD/elsewhere" wsfcsim powershell -- 'echo other >deep/er/file'

# --- a file that changes during the session ---
mkfifo "$work/go"
# around SCRIPT OTHER: a whole session with OTHER runs between SCRIPT and the end of its session.
around() {
  : >"$work/log"
  session "$1; echo begun; read -r _" <>"$work/go" >"$work/log" &
  eventually grep -q begun "$work/log" && session "$2" 2>/dev/null
  echo >"$work/go"
  wait $!
}
expect 0 created session 'echo first >own.log'
echo first >yours.log
for log in own.log yours.log; do
  expect 2 "^  not replaced  $log, which changed during the session; the script's version is $log.new$" \
    around "echo B >>$log" "echo A >>$log"
  said 1 'rename it'
  holds $log 'first A' && holds $log.new 'first B'
done
expect 2 'both.log, which changed' around 'echo B >both.log' 'echo A >both.log'
holds both.log A && holds both.log.new B
expect 0 '^  replaced      own.log' session 'echo later >own.log'

# --- a folder that is made anew, a rename, and a change of type ---
echo mine >logs/both.log
expect 2 '^  not removed   logs/old.log$' session 'rm -r logs; mkdir logs; echo new >logs/new.log; echo other >logs/both.log'
holds logs/old.log mine && holds logs/new.log new && holds logs/both.log mine
expect 0 '^  not removed   .*/notes$' session 'rm -r ~/Documents; mkdir ~/Documents'
expect 0 '^  created       moved$' session 'mv twice moved'
holds twice mine && holds moved mine
ln -s "$HOME/Documents" link
expect 2 "link; the script's folder is link.new$" session 'rm link; mkdir link; echo other >link/notes; echo x >link/x'
holds "$HOME/Documents/notes" mine && holds link.new/notes other
expect 1 '' test -e "$HOME/Documents/x"
expect 2 'logs.new$' session 'rm -r logs; echo file >logs'
expect 2 'not replaced  twice' session 'rm twice; ln -s logs/old.log twice'
expect 0 "appended to +$HOME/Documents/notes" session 'echo through >>link/notes'
expect 0 '^  unchanged     twice' session 'chmod 0 twice'
holds twice mine

# --- repositories, caches and PowerShell's own files ---
mkdir -p .git "$HOME/.cache" && echo mine >.git/index
expect 0 '^  not written   .git/' session 'echo lock >.git/index.lock; echo other >.git/index; mkdir -p clone/.git; echo a >clone/.git/HEAD'
expect 0 '' test ! -e .git/index.lock -a ! -e .git/index.new -a -e clone/.git/HEAD
history=$HOME/.local/share/powershell/PSReadLine/history.txt
for script in "mkdir -p ${history%/*} ~/.config/powershell __pycache__; echo a >$history; echo a >~/.cache/a; echo a >__pycache__/a" \
  "echo b >>$history" "echo c >$history" ': <>twice' "mkdir -p /tmp/.dotnet/shm/${work##*/}"; do
  expect 0 '' session "$script"
  said 1 .
done
holds "$history" 'a b'
expect 0 '' test ! -e "$HOME/.cache/a" -a ! -e __pycache__
mkdir "$HOME/.cache/checkout"
expect 0 'created       report' env -C "$HOME/.cache/checkout" wsfcsim powershell -- 'echo a >report'
mkdir ../both && : >../both/report
expect 0 'appended to' env XDG_CACHE_HOME="$work/both" TMPDIR="$work/both" wsfcsim powershell -- 'echo a >"$TMPDIR/report"'
holds ../both/report a

# --- the hosts' drives of a PowerShell that was killed, and a script's folder with a similar name ---
expect 0 '^  created       wsfcsim-drives-killed/local/C/Temp/report$' session 'mkdir -p wsfcsim-report/empty
  mkdir -p wsfcsim-drives-killed/local/C/Temp wsfcsim-drives-killed/local/D wsfcsim-drives-unused/local/C
  echo "wsfcsim placeholder D:" >wsfcsim-drives-killed/local/D/disk.vhdx
  echo a | tee wsfcsim-drives-killed/local/C/Temp/report wsfcsim-report/a'
said 1 'local/D|unused'
expect 0 '' test ! -e wsfcsim-drives-killed/local/D -a ! -e wsfcsim-drives-unused -a -d wsfcsim-report/empty
holds wsfcsim-report/a a

# --- names, and the length of the summary ---
expect 0 '^  created       a\?\[2Jb$' session 'echo a >"$(printf "a\033[2Jb")"'
mkdir 'odd ,:\name' && cd 'odd ,:\name' || exit 2
expect 0 '^  created       many/ with 30 entries$' env TMPDIR="$PWD" wsfcsim powershell -- 'mkdir many; for i in $(seq 30); do : >many/$i; done'
expect 0 '^  not removed   and 10 more$' session 'rm many/*'
expect 0 'created' session 'mkdir -p locked/in; echo a >locked/in/file; chmod 0 locked/in/file locked/in locked'
expect 0 '^0$' stat -c %a locked
cd .. || exit 2

# --- nothing is kept with --sandbox or in a rehearsal ---
script='echo a >brief; echo b >>twice; echo c >moved; rm mine.log'
expect 0 '^  not written   brief$' env WSFCSIM_UNCONFINED=1 wsfcsim powershell --sandbox -- "$script"
said 0 'not removed   mine.log'
expect 2 '^  not written   brief$' wsfcsim rehearse -- sh -c "$script"
holds twice mine && holds moved mine
expect 0 '' test ! -e brief -a -e mine.log

# --- a process that the script leaves behind writes nothing afterwards ---
expect 0 'created' session 'echo first >late; (trap "" TERM HUP; sleep 600; echo second >>late) & exit'
holds late first
expect 0 '^draft $' sh -c 'ls "$TMPDIR" | tr "\n" " "'
repeat_as_plain_user
[ "$bad" = 0 ]
