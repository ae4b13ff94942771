#!/bin/sh
# powershell and rehearse tell .NET to optimise less, unless the user has made that setting.
# Usage: dotnet_settings.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
export WSFCSIM_UNCONFINED=1 # the commands write their settings to a real file
unset DOTNET_TieredPGO DOTNET_TC_CallCountThreshold DOTNET_gcConcurrent DOTNET_GCgen0size

cat >pwsh <<END
#!/bin/sh
echo "\$DOTNET_TieredPGO,\$DOTNET_TC_CallCountThreshold,\$DOTNET_gcConcurrent,\$DOTNET_GCgen0size" >'$work/settings'
END
chmod +x pwsh && cp pwsh program
settings() { rm -f settings && PATH=$work:$PATH env "$@" >/dev/null 2>&1 </dev/null; cat settings; }

for command in powershell 'rehearse --only healthy -- ./program'; do
  # shellcheck disable=SC2086 # a list of words
  set -- "$wsfcsim" $command
  expect 0 '^0,2000,0,4000000$' settings "$@"
  expect 0 '^1,2000,,4000000$' settings DOTNET_TieredPGO=1 COMPlus_gcConcurrent=1 "$@"
done

echo "$bad failed"
[ "$bad" = 0 ]
