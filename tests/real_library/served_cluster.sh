# shellcheck shell=sh
# What the tests of wsfcsim-real have in common; sourced with the arguments BUILD ROOT WORK.
build=$1 root=$2 work=$3
here=$root/tests/real_library
. "$root/tests/support/expect.sh"
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 1
export PATH="$build:$PATH" PKG_CONFIG_PATH="$build" CMAKE_PREFIX_PATH="$build"

# compile SOURCE PROGRAM PACKAGE: like Ubuntu's compiler, it drops the libraries that the program does not call.
compile() {
  # shellcheck disable=SC2046 # words
  cc -pthread -Wall -Wextra -Werror -Wl,--as-needed "$here/$1" $(pkg-config --cflags --libs "$3") -o "$2" || exit 1
}

# served SCENARIO COMMAND...: the command gets a server's cluster, and fails with 3 if it leaves that changed.
served() {
  scenario=$1
  shift
  rm -f journal.jsonl
  # shellcheck disable=SC2016 # the inner shell expands them
  wsfcsim serve --journal journal.jsonl "$scenario" -- sh -c '
    wsfcsim capture >before || exit 2
    status=0
    "$@" || status=$?
    wsfcsim capture >after && diff before after && exit $status
    exit 3' sh "$@"
}
