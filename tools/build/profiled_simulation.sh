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

# The objects keep the folders of their sources, so two sources may have the same name.
sources=$(cd "$root" && find model sim/engine -name '*.c' | LC_ALL=C sort)
objects=$(echo "$sources" | sed 's/$/.o/')
echo "$sources" | xargs dirname | xargs mkdir -p
compile() { echo "$sources" | xargs -I {} -P "$(nproc)" "$@" -c "$root/{}" -o {}.o; }

compile "$@" -fprofile-generate
echo "$objects" | xargs "$@" -fprofile-generate -o training "$root/tools/build/profile_training.c"
env -u GCOV_PREFIX -u GCOV_PREFIX_STRIP ./training
# What did not run there is optimised as usual.
set -- "$@" -flto -fprofile-use -fprofile-partial-training -Wno-missing-profile
compile "$@" -ffat-lto-objects
echo "$objects" | xargs "$@" -r -flto-partition=one -flinker-output=nolto-rel -o ../simulation.o
# The parts go into static libraries, and other versions of gcc refuse this version's intermediate code.
echo "$objects" | xargs -n 1 objcopy -R '.gnu.lto_*' -R '.gnu.debuglto_*'
