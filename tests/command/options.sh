#!/bin/sh
# Options, help and completion, for every subcommand.
# Usage: options.sh WSFCSIM ROOT WORK
set -u
wsfcsim=$1 root=$2 work=$3
rm -rf "$work" && mkdir -p "$work" && cd "$work" || exit 2
# shellcheck source=tests/support/expect.sh
. "$root/tests/support/expect.sh"
live=$root/scenarios/start-here/live-migration.scn

"$wsfcsim" >overview
expect 0 '' awk 'length > 80 || NR > 24 { exit 1 }' overview
uses=$(awk 'NR > 2 && !/^ / { printf "%s %s ", $1, $2 }' overview)
expect 0 '^Testing run Training lab Planning whatif Reference code $' echo "$uses"
"$wsfcsim" help man | sed 's/\\-/-/g' >manual
"$wsfcsim" help completion >completion.bash

# offers WORD...: prints what bash offers for the last word.
offers() {
  bash -c '. ./completion.bash; COMP_WORDS=(wsfcsim "$@"); COMP_CWORD=$#; _wsfcsim; echo "${COMPREPLY[*]}"' - "$@"
}

names=$(sed -n 's/^SUBCOMMAND(.*, \(.*\))$/\1/p' "$root/tools/command/subcommands.def")
expect 0 '^whatif$' echo "$names"
for name in $names; do
  expect 0 '' grep "^[A-Za-z]* *$name  " overview
  expect 0 "^Usage: wsfcsim $name " "$wsfcsim" help "$name"
  expect 0 "^Usage: wsfcsim $name " "$wsfcsim" "$name" -h
  expect 0 "^Usage: wsfcsim $name " "$wsfcsim" "$name" --help
  cp out help.txt
  expect 0 '^2$' grep -c "^  wsfcsim $name" help.txt
  expect 2 "unknown option '--nonsense'; 'wsfcsim $name --help'" "$wsfcsim" "$name" --nonsense
  offers "$name" -- >offered
  options=$(sed -n 's/^  \(--[a-z-]*\).*/\1/p' help.txt)
  for option in $options; do
    expect 0 '' grep -e "^\.B $option" manual
    expect 0 '' grep -w -e "$option" offered
  done
  # With --help at the end, the options of an example are parsed and nothing is run.
  sed -n "s/^  wsfcsim //p" help.txt | sed 's/ >.*//; s/ -- .*//; s/$/ --help/' >examples
  expect 0 '^Usage' xargs -L 1 "$wsfcsim" <examples
done

# Spellings
"$wsfcsim" run "$live" --seed 3 >apart
expect 0 "$(sed 's/.* digest/digest/' apart)" "$wsfcsim" run --seed=3 "$live"
"$wsfcsim" run "$live" >unseeded
expect 1 '' cmp -s apart unseeded
expect 0 'MigrationState' env POSIXLY_CORRECT=1 "$wsfcsim" run "$live" --show
cp "$live" ./--show
cp "$live" ./-x.scn
expect 0 '^--show: 14 commands' "$wsfcsim" run -- --show
expect 0 '^-x.scn: 14 commands' "$wsfcsim" run -x.scn
expect 0 '' "$wsfcsim" run "$live" --junit=a=b.xml
expect 0 '<testsuite' cat a=b.xml
cp "$live" ./--cluster.scn
expect 0 '' "$wsfcsim" whatif --year --trials=4 --jobs=2 --no-guesses -- --cluster.scn

# Mistakes
expect 2 "did you mean 'whatif'" "$wsfcsim" what-if
expect 2 "did you mean 'run'" "$wsfcsim" rnu
expect 2 "'wsfcsim help' lists" "$wsfcsim" migrate
expect 2 "did you mean '--seed'" "$wsfcsim" run --sead=3 "$live"
expect 2 "did you mean '--allow-gap'" "$wsfcsim" run --allow "$live"
expect 2 "did you mean 'Get-ClusterNode'" "$wsfcsim" help get-clusternodes
expect 2 '--show takes no value' "$wsfcsim" run --show=no "$live"
expect 2 "--seed: expected a whole number .*, not ''" "$wsfcsim" run --seed= "$live"
expect 2 "unknown argument 'all'" "$wsfcsim" conformance all
expect 0 'host NODE crash' "$wsfcsim" help fault
expect 0 '^  LastMigration ' "$wsfcsim" help check vm
expect 0 '^  Get-ClusterNode  ' "$wsfcsim" help commands
expect 2 "check has no topic 'disk'" "$wsfcsim" help check disk
expect 2 "expected one topic, not 'vm'" "$wsfcsim" help run vm

# Completion
expect 0 '^whatif$' offers wh
expect 0 '^whatif$' offers help wh
expect 0 '^--rewrite$' offers run a.scn --rew
expect 0 '^sim win32$' offers run --backend ''
expect 0 '^win32$' offers run --backend = w
expect 0 '^unseeded$' offers run --show uns
expect 0 '^unseeded$' offers run --db uns
expect 0 '^$' offers run --seed uns

[ "$bad" = 0 ]
