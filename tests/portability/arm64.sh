#!/bin/sh
# Built for Linux on arm64 and run by qemu, every scenario has the output and the digest it has here.
# Usage: arm64.sh ROOT.  77: what it needs cannot be had, the last line says why.
set -eu
root=$1
libraries=$root/build/arm64-libraries
for command in aarch64-linux-gnu-gcc qemu-aarch64-static; do
  command -v "$command" >/dev/null 2>&1 || { echo "$command is not installed"; exit 77; }
done
if ! sh "$root/packaging/arm64_libraries.sh" "$libraries"; then
  echo 'the packages of Debian on arm64 cannot be fetched here'
  exit 77
fi
cd "$root"
cmake --preset arm64 -DCMAKE_COMPILE_WARNING_AS_ERROR="${WSFCSIM_WERROR-}" -DWSFCSIM_UNITS=ON -DWSFCSIM_QUICK_BUILD=ON >/dev/null
cmake --build --preset arm64 --target wsfcsim
sh tests/checks/all_scenarios.sh "$root" qemu-aarch64-static -L "$libraries" build/arm64/wsfcsim
