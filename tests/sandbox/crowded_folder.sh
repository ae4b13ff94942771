#!/bin/sh
# A folder with many entries and a mount below it: the sandbox shows only what is named, and says so.
# It mounts in a namespace of its own.  Usage: crowded_folder.sh BUILD ROOT
# shellcheck disable=SC2016,SC2317 # the scripts expand their variables; functions are called through expect
set -u
# shellcheck source=tests/sandbox/own_mounts.sh
. "$2/tests/sandbox/own_mounts.sh"
# shellcheck source=tests/sandbox/place.sh
. "$2/tests/sandbox/place.sh"
# crowd FOLDER COUNT: fills the folder up to this number of entries.
crowd() { seq -f "$1/entry-%04g" "$(($(find "$1" -mindepth 1 -maxdepth 1 | wc -l) + 1))" "$2" | xargs touch; }
other=$work/other
# The system's own temporary folder is above $work. Other tests change it meanwhile, and it may be crowded too.
count_mounts="grep -c ' $work/' /proc/self/mounts"
mkdir -p "$other/mounted" && mount -t tmpfs none "$other/mounted" || exit 2

# --- the limit, and the number of mounts ---
crowd "$other" 200
expect 0 '^200$' session 'ls ../other | wc -l'
said 1 "$other has over"
crowd "$other" 201
expect 0 "^wsfcsim: $other has over 200 entries and a mount below it" session 'ls ../other'
said 1 entry-
mounts=$(session "$count_mounts" 2>/dev/null)
crowd "$other" 400
expect 0 "^$mounts\$" session "$count_mounts"
expect 2 '' wsfcsim rehearse -- sh -c 'echo Get-ClusterNode | wsfcsim shell; exit 1'
cp out "$work/log" && expect 0 '^1$' grep -c "$other has over" "$work/log"

# --- what stays visible ---
mkdir "$other/project"
for name in argument in-text variable target project/file; do echo "$name" >"$other/$name"; done
ln -s "$other/target" link && ln -s project "$other/shortcut"
expect 0 '^argument target project/file $' wsfcsim serve -- wsfcsim powershell -- ../other/argument link ../other/shortcut/file \
  'cat ../other/arg* link ../other/short*/file | tr "\n" " "; echo'
expect 0 '^in-text$' session "cat $other/in-text"
expect 0 '^variable$' env SETTINGS="$other/variable" wsfcsim powershell -- 'cat "$SETTINGS"'
expect 0 '^project/file$' env -C "$other/project" wsfcsim powershell -- 'cat file'
expect 0 '^406$' env -C "$other" wsfcsim powershell -- 'ls | wc -l'
said 0 'so the sandbox starts slowly'
expect 0 '^NODE1$' env WSFCSIM_DB="$other/lab.db" wsfcsim powershell -- 'sqlite3 -readonly "$WSFCSIM_SERVER_DB" "SELECT owner FROM v_vm"'
said 1 'This happened'

# --- a file that the script has not seen is not replaced ---
expect 0 'created' session 'cd ../other; echo first >>run.log'
expect 2 "run.log, which the script could not see; the script's version is $other/run.log.new\$" \
  session 'cd ../other; echo second >>run.log'
holds "$other/run.log" first && holds "$other/run.log.new" second
expect 2 'Read-only file system' session "echo third >$other/run.log"

# --- a crowded home and temporary folder ---
mkdir -p "$HOME/.config/powershell" && echo profile >"$HOME/.config/powershell/profile.ps1"
for folder in "$HOME" "$TMPDIR"; do
  mkdir "$folder/mounted" && mount -t tmpfs none "$folder/mounted" && crowd "$folder" 300 || exit 2
done
expect 0 '^profile$' session 'cat ~/.c*/p*/profile.ps1; echo report >"$(mktemp)"'
said 0 "^  created       $TMPDIR/tmp"

# --- a socket or named pipe there leads nowhere, although the command names it ---
if command -v python3 >/dev/null; then
  expect 0 '' python3 "$root/tests/sandbox/listeners.py"
fi
umount "$other/mounted" "$HOME/mounted" "$TMPDIR/mounted"
repeat_as_plain_user
[ "$bad" = 0 ]
