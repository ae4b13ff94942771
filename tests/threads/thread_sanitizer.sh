#!/bin/sh
# The shapes of agent_test and the cases of turns.c under ThreadSanitizer.  Usage: thread_sanitizer.sh BUILD ROOT
# That build has no tests, so this script compiles them as threads.tests.cmake does.
set -eu
build=$1 root=$2 here=$2/tests/threads
mkdir -p "$build/tests" && cd "$build/tests"
set -- -O1 -g -fsanitize=thread -pthread -D_GNU_SOURCE -I"$build/include" -I"$root" -L"$build" -L. -Wl,-rpath,"$build:$PWD"
c++ "$@" -shared -fPIC -DSETTER=at_end_of_wrapper -DWRAPS_CLUSAPI "$here/global_object.cpp" -o libwrapper.so -lclusapi
c++ "$@" -shared -fPIC -DSETTER=at_end_of_later_library "$here/global_object.cpp" -o liblater.so
cc "$@" -DSETTER=at_end_of_program "$here/agent_test.c" "$here/global_object.cpp" -o agent_test -lwrapper -lclusapi -llater -lstdc++
cc "$@" "$here/turns.c" -o turns -lclusapi
# In a thread that was cancelled in poll(), ThreadSanitizer sees no locks any more.
echo 'race:abandon_exchange' >suppressions
# The shapes themselves leave threads running, and call exit() in a signal handler.
export TSAN_OPTIONS="halt_on_error=1 report_thread_leaks=0 report_signal_unsafe=0 atexit_sleep_ms=20 suppressions='$PWD/suppressions'"
sh "$here/shapes.sh" "$build" "$build/shapes" 3
sh "$here/turns.sh" "$build" "$build/turns"
