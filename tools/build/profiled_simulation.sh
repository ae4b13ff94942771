#!/bin/sh
# Compiles the model and the engine with a profile from profile_training.c.  WORK/parts gets an object for each
# source.  WORK/simulation.o has them all optimised together, because a step crosses dozens of small files.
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
compile "$@" -ffat-lto-objects
"$@" -r -flto-partition=one -flinker-output=nolto-rel -o ../simulation.o ./*.o
# The parts go into static libraries, and other versions of gcc refuse this version's intermediate code.
for part in ./*.o; do objcopy -R '.gnu.lto_*' -R '.gnu.debuglto_*' "$part"; done
