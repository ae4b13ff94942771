#!/bin/sh
# wsfcsim capture on a cluster with a manager's names, volumes and a password, and with a read-only account.
# Usage: capture.sh BUILD ROOT WORK
set -u
build=$1 root=$2 work=$3
rm -rf "$work"
mkdir -p "$work"
cd "$work" || exit 1
. "$root/tests/support/expect.sh"
{
  cat "$root/tests/inventory/stretched.scn"
  cat <<'END'
Add-ClusterResourceType -Name "Corp Tape" -Dll C:\Corp\tape.dll -DisplayName "Corp's Tapes"
Add-ClusterResource -Name "Corp [Drive]" -Group CorpJob -ResourceType "Corp Tape"
Get-ClusterResource CorpProgram | Set-ClusterParameter -Name CorpNumber -Value 7 -Create
Suspend-ClusterNode CORPE2
END
} >real.scn
export WSFCSIM_SCENARIO=real.scn
capture() {
  library=$1
  shift
  "$build/wsfcsim" capture --library "$build/$library" "$@"
}

capture libclusapi.so >copy.scn 2>warning || bad=$((bad + 1))
expect 1 '' grep -i password copy.scn warning
expect 0 '^# Library: .*/libclusapi.so' cat copy.scn
expect 0 '^# Not captured: sites, racks and chassis, and the volume that holds each VM' cat copy.scn
expect 0 '^Add-ClusterSharedVolume -Name "Corp Silver"$' cat copy.scn

# A VM's resources keep their names, and are not there twice.
cp copy.scn asked.scn
printf 'Get-ClusterGroup "SCVMM corp-files Resources" | Get-ClusterResource\n' >>asked.scn
expect 0 '' "$build/wsfcsim" run asked.scn --rewrite
tail -n 4 asked.scn >resources
expect 0 '^Name ' head -n 1 resources
expect 0 '^SCVMM corp-files  *Online ' cat resources
expect 0 '^Virtual Machine Configuration corp-files  *Online ' cat resources

# The same with read access only, and without volumes among the resources.
capture tests/libstrict_clusapi.so >strict.scn 2>out || bad=$((bad + 1))
grep -v '^# Library' copy.scn >one
grep -v '^# Library' strict.scn >two
expect 0 '' diff one two

capture libclusapi.so --anonymize >anonymous.scn 2>warning || bad=$((bad + 1))
expect 1 '' grep -i 'corp\|password' anonymous.scn warning
expect 0 ', 0 differences, ' "$build/wsfcsim" run anonymous.scn
for line in '^Set-ClusterOwnerNode -Resource "Virtual Machine Role[0-9]*" -Owners Node2,Node4$' \
  '^Set-ClusterResourceDependency -Resource Resource[0-9]* -Dependency "\[Resource[0-9]*\]"$' \
  '\.AntiAffinityClassNames = "Class1","Class2"$' '\.Priority = 3000$' '^Set-ClusterQuorum -FileShareWitness ' \
  '^Add-ClusterResource .* -ResourceType Type1$' '^Add-ClusterGroupSetDependency -Name Set2 -Provider Set1$' \
  '^Set-ClusterAffinityRule -Name Rule1 -Enabled 1$' '^Add-ClusterSharedVolume ' '^Suspend-ClusterNode -Name Node4$'; do
  expect 0 "$line" cat anonymous.scn
done
expect 1 '' grep '^# refused' anonymous.scn
expect 3 '^#   1 in all; a capture without' env FAULTS=GetClusterNodeState:1:5 \
  "$build/wsfcsim" capture --library "$build/tests/libfaulty_clusapi.so" --anonymize
mv out partial.scn
expect 1 '' grep -i corp partial.scn

# No secret reaches either stream, not even in a comment, and the copy still runs.
{
  cat <<'END'
host A memory=8GiB
host B memory=8GiB
network LAN bandwidth=1Gbit
New-Cluster -Name C -Node A,B
Set-ClusterQuorum -CloudWitness -AccountName example -AccessKey HIDDEN
Get-ClusterResource "Cloud Witness" | Set-ClusterParameter -Name PrimaryToken -Value HIDDEN
Add-ClusterResourceType -Name Tape -Dll tape.dll
Add-ClusterGroup -Name Jobs
Add-ClusterResource -Name Program -Group Jobs -ResourceType "Generic Application"
Add-ClusterResource -Name Service -Group Jobs -ResourceType "Generic Service"
Add-ClusterResource -Name Drive -Group Jobs -ResourceType Tape
Get-ClusterResource Program | Set-ClusterParameter -Name CommandLine -Value "job.exe /password:HIDDEN"
Get-ClusterResource Program | Set-ClusterParameter -Name CurrentDirectory -Value C:\Jobs
Get-ClusterResource Service | Set-ClusterParameter -Name StartupParameters -Value "-p HIDDEN"
Get-ClusterResource Drive | Set-ClusterParameter -Name Path -Value HIDDEN -Create
Get-ClusterResource Drive | Set-ClusterParameter -Name Logins -Value "one","HIDDEN" -Create
Get-ClusterResourceType Tape | Set-ClusterParameter -Name License -Value HIDDEN -Create
Get-Cluster | Set-ClusterParameter -Name Token -Value HIDDEN -Create
Start-ClusterGroup -Name Jobs
END
  printf '(Get-Cluster%s).Description = "HIDDEN"\n' '' 'Node A' 'Network LAN' 'Group Jobs' 'Resource Drive' 'ResourceType Tape'
} >secrets.scn
export WSFCSIM_SCENARIO=secrets.scn
for option in --anonymize --bandwidth=1Gbit; do
  expect 0 '^Start-ClusterGroup ' capture libclusapi.so $option
  mv out public.scn
  expect 1 '' grep 'HIDDEN\|^# refused' public.scn
  expect 0 ', 0 differences, ' "$build/wsfcsim" run public.scn
done
expect 0 '^14$' grep -c '^# left out: .*, which can hold a secret$' public.scn
expect 0 '-Name CurrentDirectory -Value .C:.Jobs.$' cat public.scn
expect 0 '/password:HIDDEN' capture libclusapi.so --with-secrets
capture libclusapi.so --with-secrets --anonymize >public.scn
expect 1 '' grep HIDDEN public.scn
[ "$bad" = 0 ]
