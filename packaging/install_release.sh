#!/bin/sh
# Installs the Debian packages of a release in a CI job, as root or with sudo.  action.yml calls it.
# Usage: install_release.sh URL VARIABLES
#   URL        the folder of the release, with SHA256SUMS
#   VARIABLES  a file to which the variables for the job are appended, as NAME=VALUE
set -eu
[ $# = 2 ] || { echo 'usage: install_release.sh URL VARIABLES' >&2 && exit 2; }
url=$1
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chmod a+rx "$work" # apt reads the packages as a user of its own

download() {
  curl --fail --silent --show-error --location --retry 3 --output "$work/$1" "$url/$1" ||
    {
      echo "$url/$1: expected a file of a release; select a release's tag, such as v0.13.0." >&2
      echo 'The repository must be public, because no token is sent.' >&2
      exit 1
    }
}

download SHA256SUMS
grep -E '  wsfcsim(-dev|-powershell)?_[A-Za-z0-9._+-]+\.deb$' "$work/SHA256SUMS" >"$work/wanted" ||
  { echo "$url/SHA256SUMS: expected the Debian packages of wsfcsim" >&2 && exit 1; }
while read -r _ name; do download "$name"; done <"$work/wanted"
(cd "$work" && sha256sum --check --quiet wanted)

as_root=
[ "$(id -u)" = 0 ] || as_root=sudo
$as_root apt-get update
$as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y "$work"/*.deb

# With the modules in its path, a plain pwsh works if the job sets WSFCSIM_UNCONFINED=1, and otherwise ends at the first
# cmdlet.  Without them, a script would get an error for each cmdlet, and continue with its clean-up.
echo "PSModulePath=/usr/share/wsfcsim/powershell${PSModulePath:+:$PSModulePath}" >>"$2"
