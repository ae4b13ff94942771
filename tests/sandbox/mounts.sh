#!/bin/sh
# The sandbox among other mounts: rebuilt folders, a full disk, and a temporary folder that takes no overlay.
# It mounts in a namespace of its own.  Usage: mounts.sh BUILD ROOT
# shellcheck disable=SC2016,SC2317 # the scripts expand their variables; functions are called through expect
set -u
# shellcheck source=tests/sandbox/own_mounts.sh
. "$2/tests/sandbox/own_mounts.sh"
# shellcheck source=tests/sandbox/place.sh
. "$2/tests/sandbox/place.sh"
mkdir drive small logs "$TMPDIR/.X11-unix" "$work/layers" "$work/overlay" "$work/stacked"
(cd "$work/layers" && mkdir lower upper work empty && touch lower/file && mount -t overlay -o lowerdir=lower,upperdir=upper,workdir=work,userxattr overlay ../overlay) &&
  mount -t tmpfs none drive && mount -t tmpfs -o size=64k none small && mount -t tmpfs none "$TMPDIR/.X11-unix" || exit 2

# --- the current folder has mounts below it ---
echo mine | tee top.log logs/a.log drive/b.log >/dev/null
ln -s logs link && mkfifo pipe
expect 0 '^mine$' session 'cat link/a.log; rm -f top.log logs/a.log drive/b.log; echo other >top.log; [ -p pipe ] || echo no pipe
  echo new | tee new.csv drive/new.csv "$TMPDIR/new"'
for line in '^no pipe$' 'not removed   logs/a.log' 'not removed   drive/b.log' 'created       new.csv'; do said 0 "$line"; done
said 1 '^  .*(top.log|link)'
for file in top.log logs/a.log drive/b.log; do holds $file mine; done
for file in new.csv drive/new.csv "$TMPDIR/new"; do holds "$file" new; done

# --- a full disk ---
expect 0 'created' session 'echo first >small/own'
echo mine >small/mine.log
expect 2 '^  not kept      small/own: No space left' session 'for name in own new; do head -c 100000 /dev/zero >small/$name; done
  head -c 100000 /dev/zero >>small/mine.log; echo fits >fits; exit 1'
said 0 'not kept      small/mine.log' && said 0 'not kept      small/new'
left=$(sed -n 's/^What the script wrote stays below \(.*\)\.$/\1/p' out)
holds small/own first && holds small/mine.log mine && holds fits fits
expect 0 '^mine.log own $' sh -c 'ls -A small | tr "\n" " "'
expect 0 '^100005$' stat -c %s "$left$PWD/small/mine.log"

# --- a full temporary folder, which cuts the script's files short without always telling it ---
mkdir "$work/full" && mount -t tmpfs -o size=1m none "$work/full" || exit 2
expect 0 'created +logs/result' env TMPDIR="$work/full" wsfcsim powershell -- 'echo whole >logs/result'
expect 2 "^  not kept      any file: the temporary folder $work/full is full" \
  env TMPDIR="$work/full" wsfcsim powershell -- 'head -c 2M /dev/zero >logs/result; echo passed >verdict; true'
holds logs/result whole
expect 1 '' test -e verdict
umount "$work/full"

# --- where the layers cannot be ---
expect 2 'takes no overlay.*TMPDIR' env TMPDIR="$work/overlay" wsfcsim powershell -- 'echo a >ran'

# --- a file system that takes no overlay: Linux stacks only two ---
mount -t overlay -o "lowerdir=$work/overlay:$work/layers/empty" overlay "$work/stacked" || exit 2
expect 0 '^0$' session 'ls ../stacked | wc -l'
expect 2 'stacked takes no overlay' env -C ../stacked wsfcsim powershell -- "echo a >$PWD/ran"

# --- Ubuntu's restriction, whose remedy the refusal names ---
ln -s /bin/false "$work/bin/bwrap"
mount -t tmpfs none /proc/sys/kernel && echo 1 >/proc/sys/kernel/apparmor_restrict_unprivileged_userns || exit 2
expect 2 "^  sudo sh '.*/allow_sandbox.sh' '.*/wsfcsim'$" session 'echo a >ran'
expect 1 '' test -e ran
umount /proc/sys/kernel "$work/stacked" "$work/overlay" drive small "$TMPDIR/.X11-unix"
repeat_as_plain_user
[ "$bad" = 0 ]
