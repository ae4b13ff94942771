#!/bin/sh
# The tutorial's suite with wsfcsim-real, on a served cluster that has other names.  Usage: tutorial.sh BUILD ROOT WORK
set -u
. "$2/tests/real_library/served_cluster.sh"
cp -r "$root/docs/examples/migration-test/." .
rebuild() { cmake --build build --target real_test >build.log 2>&1 || { cat build.log && exit 1; }; }
cmake -B build -DCMAKE_EXE_LINKER_FLAGS=-Wl,--as-needed >build.log 2>&1 || { cat build.log && exit 1; }
rebuild
for file in cluster.scn no-codes.scn; do
  sed 's/NODE/HV0/g; s/SQL01/TestVM/g; s/include /&real-/' $file >real-$file
done
suite() {
  served "$1" env TEST_VM=TestVM TEST_SOURCE="${2-HV01}" TEST_DESTINATION=HV03 build/real_test --jobs 8 --verbose
}

for cluster in real-cluster.scn real-no-codes.scn; do
  expect 0 'Passing: 3 \| Failing: 0 \| Crashing: 0' suite $cluster
  mv out passed
  expect 0 '^10$' grep -c 'SKIP.*requires a simulated cluster' passed
done

# The manual's commands for Linux.
sed -n '/^cmake .* real_test$/,/^```/p' "$root/docs/testing/real-cluster.md" | sed '$d' >manual.sh
expect 0 'Passing: 3 ' sh -e manual.sh

# Without the names, or if the VM is not where they say, nothing is sent.
expect 0 'Passing: 0 \| Failing: 0' served real-cluster.scn env TEST_VM=TestVM build/real_test
expect 1 '' grep '"call"' journal.jsonl
expect 1 'Passing: 0 \| Failing: 3' suite real-cluster.scn HV02
expect 1 '' grep '"call"' journal.jsonl

# A false check fails, and the VM returns.
sed -i 's/expect_vm_on(destination)/expect_vm_on(source)/' migrate_test.c
rebuild
expect 1 'check failed: OwnerNode of TestVM is HV03' suite real-cluster.scn

# It also returns if a test fails while it migrates.
sed -i 's/status = vm_await_migration(.*/status = WAIT_TIMEOUT + 0 * seconds;/' migrate.c
rebuild
for cluster in real-cluster.scn real-no-codes.scn; do
  expect 1 'Passing: 1 \| Failing: 2' suite $cluster
done

# A VM that cannot return fails the run.
cp "$root/docs/examples/migration-test/migrate.c" "$root/docs/examples/migration-test/migrate_test.c" .
sed -i 's/vm_start_migration(&handles, source)/ERROR_ACCESS_DENIED/' migrate_test.c
rebuild
expect 1 'TestVM cannot return to HV01' wsfcsim serve real-cluster.scn -- \
  env TEST_VM=TestVM TEST_SOURCE=HV01 TEST_DESTINATION=HV03 build/real_test --filter anywhere/moves_the_vm
[ "$bad" = 0 ]
