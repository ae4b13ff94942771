#!/bin/sh
# Follows docs/model/live-migration.md with the example in one language, and tries the other ends of a migration.
# Usage: migration_examples.sh c|csharp|python BUILD ROOT WORK
set -u
language=$1 build=$2 root=$3 work=$4
page=$root/docs/model/live-migration.md
rm -rf "$work" && cp -R "$root/docs/examples" "$work" && cd "$work" || exit 2
. "$root/tests/support/expect.sh"
export LD_LIBRARY_PATH="$build"

compile() { expect 0 '' cc -std=c11 "$1.c" -o "$1" -I"$build/include" -I"$root" -L"$build" -lclusapi -lresutils; }

# The few lines of C in the README and on the page, and the README's bits and command for a real cluster.
check_short_forms() {
  for file in "$root/README.md" "$page"; do
    awk '/^```c$/ { print "#include <clusapi.h>\nint main(void) {"; inside = 1; next }
      /^```/ && inside { print "return status != 0; }"; exit } inside' "$file" >call.c
    compile call
    expect 0 '' ./call
  done
  expect 0 '' "$build/wsfcsim" run move_vm.scn
  sed 's/NODE/HV/g; s/SQL01/TestVM/; s/LAN/Management/' shared-cluster/cluster.scn >real.scn
  echo 'switch vm-migration-codes=invalid-function' >>real.scn # as MS-CMRP describes a current server
  ln -s "$root/scenarios" .
  # shellcheck disable=SC2046 # words
  expect 0 '1 passed' env WSFCSIM_SCENARIO=real.scn "$build/wsfcsim" run $(sed -n 's/^wsfcsim run //p' "$root/README.md")
  # The README's 32 bits are those of the code.
  bits=$(sed -n 's|^// *0x01600004 ||p' "$root/README.md" | tr -d ' ')
  expect 0 '^0x01600004 ' "$build/wsfcsim" code "$(echo "$bits" | awk -F '' 'NF == 32 { for (i = 1; i <= NF; i++) n = 2 * n + $i; print n }')"
}

case $language in
c)
  compile move_vm
  check_short_forms
  ;;
csharp)
  (cd "$root" && dotnet --version) >/dev/null 2>&1 || { echo 'there is no .NET SDK 11'; exit 77; }
  expect 0 '' env DOTNET_CLI_TELEMETRY_OPTOUT=1 dotnet build MoveVm.csproj -o bin -warnaserror --disable-build-servers
  printf '#!/bin/sh\nexec dotnet "%s" "$@"\n' "$work/bin/MoveVm.dll" >move_vm
  ;;
python)
  command -v python3 >/dev/null || { echo 'there is no python3'; exit 77; }
  cp move_vm.py move_vm
  ;;
esac
chmod +x move_vm

sed 's|\./move_vm|../move_vm|; s| shared-cluster/| ../shared-cluster/|' "$page" >page.md
sh "$root/tests/manual/examples.sh" "$build" "$root" "$work/reader" "$work/page.md" || bad=$((bad + 1))

move_after() {
  printf '%s\n' "$@" | cat shared-cluster/cluster.scn - >case.scn
  WSFCSIM_SCENARIO=case.scn ./move_vm SQL01 NODE2
}
expect 2 '^usage' ./move_vm
expect 1 'error (5007|5013)$' ./move_vm SQL09 NODE2
expect 0 'is on node2' ./move_vm SQL01 node2
expect 0 'is on NODE2' move_after 'fault network LAN bandwidth=100Mbit'
expect 1 'was not migrated' move_after 'fault host NODE2 crash when SQL01 enters data transfer'
# A failover to the destination is no migration.
expect 1 'was not migrated' move_after '(Get-Cluster).ResiliencyDefaultPeriod = 0' \
  'Set-ClusterOwnerNode -Group SQL01 -Owners NODE1,NODE2' 'fault host NODE1 crash when SQL01 enters data transfer'
expect 1 'error 258' move_after 'fault vm SQL01 hangs when SQL01 enters data transfer'
[ "$bad" = 0 ]
