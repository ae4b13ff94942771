#!/bin/sh
# Compiles the model and the engine into one object, WORK/simulation.o.  A step crosses dozens of small
# files, so gcc optimises them together, with a profile from profile_training.c.
# Usage: profiled_simulation.sh ROOT WORK GCC [FLAG...]
set -eu
root=$1 work=$2
shift 2
# Their loops are short: vectors cost more than they save.
set -- "$@" -std=c11 -I"$root" -O3 -fno-tree-loop-vectorize -fno-tree-slp-vectorize -fPIC -fno-semantic-interposition
rm -rf "$work/parts"
mkdir -p "$work/parts"
cd "$work/parts"

compile() { find "$root/model" "$root/sim/engine" -name '*.c' -print0 | xargs -0 -n 8 -P "$(nproc)" "$@" -c; }

compile "$@" -fprofile-generate
"$@" -fprofile-generate -o training "$root/tools/build/profile_training.c" ./*.o
env -u GCOV_PREFIX -u GCOV_PREFIX_STRIP ./training
# What did not run there is optimised as usual.
set -- "$@" -flto -fprofile-use -fprofile-partial-training -Wno-missing-profile
compile "$@"
"$@" -r -flto-partition=one -flinker-output=nolto-rel -o ../simulation.o ./*.o
