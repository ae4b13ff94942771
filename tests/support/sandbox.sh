# shellcheck shell=sh
# Whether a test can use the sandbox; sourced.  Most containers forbid namespaces, and the tests must pass there too.

# bubblewrap_works: whether bwrap can make namespaces here.  The sandbox of `wsfcsim remote` needs nothing more.
bubblewrap_works() { bwrap --unshare-all --unshare-user --ro-bind / / --proc /proc --dev /dev /bin/sh -c : </dev/null 2>/dev/null; }

# The subshell keeps the variables from the caller.  The mount ends with its namespace.
overlay_works() (
  layers=$(mktemp -d) && cd "$layers" && mkdir upper work shown || exit
  set -- mount -t overlay -o lowerdir=/usr/bin,upperdir=upper,workdir=work,userxattr,volatile overlay shown
  { unshare --mount "$@" || unshare --map-root-user --mount "$@"; } </dev/null 2>/dev/null
  status=$?
  chmod -R u+rwx "$layers" && rm -rf "$layers"
  exit "$status"
)

# AppArmor can allow namespaces for wsfcsim and deny them to unshare.  Only there is the product itself asked.
apparmor_allows() {
  grep -qsx 1 /proc/sys/kernel/apparmor_restrict_unprivileged_userns &&
    ! "$1" rehearse --sandbox -- true </dev/null 2>&1 | grep -q 'AppArmor restricts namespaces'
}

# sandbox_problem WSFCSIM: prints the reason and succeeds if no sandbox can be made here.  It tries the system's own
# programs, so a fault of wsfcsim fails a test and does not skip it.
sandbox_problem() {
  if [ "$(uname)" != Linux ]; then
    echo 'the sandbox needs Linux'
  elif ! command -v bwrap >/dev/null 2>&1; then
    echo 'the sandbox needs bubblewrap, which is not installed'
  elif ! bubblewrap_works; then
    echo 'the sandbox needs namespaces, and bubblewrap cannot make them here'
  elif ! overlay_works && ! apparmor_allows "${1:-wsfcsim}"; then
    echo 'the sandbox needs an overlay mount, and none can be made here'
  else
    return 1
  fi
}

# confine_if_possible [WSFCSIM]: later commands get the default, as a user's do, or the switch if no sandbox can be made.
# shellcheck disable=SC2120 # most tests have wsfcsim in PATH
confine_if_possible() {
  unset WSFCSIM_UNCONFINED
  if sandbox_problem "${1:-wsfcsim}" >/dev/null; then export WSFCSIM_UNCONFINED=1; fi
}
