# shellcheck shell=sh
# Starts the test again in a mount namespace of its own; sourced with BUILD and ROOT as arguments.
if [ $# = 2 ]; then
  for options in --mount '--map-root-user --mount'; do
    # shellcheck disable=SC2086 # a list of words
    ! unshare $options true 2>/dev/null || exec unshare $options sh "$0" "$@" inside
  done
  echo 'this test needs a mount namespace' && exit 77
fi
