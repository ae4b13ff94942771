# shellcheck shell=sh disable=SC2154 # the test sets root
# A bare Debian in a folder; sourced.
# shellcheck source=tools/build/cache.sh
. "$root/tools/build/cache.sh"

# make_bare_system CODENAME FOLDER: exits with 77 and the reason if it cannot.  Debian 12 is bookworm, and 13 trixie.
make_bare_system() {
  [ "$(id -u)" = 0 ] || { echo 'only root can make the folder of a bare system'; exit 77; }
  command -v debootstrap >/dev/null 2>&1 || { echo 'there is no debootstrap'; exit 77; }
  # shellcheck disable=SC2016 # apt expands the fields
  mirror=$(apt-get indextargets --format '$(REPO_URI) $(LABEL) $(COMPONENT)' 'Identifier: Packages' |
    sed -n 's/ Debian main$//p' | head -n 1)
  [ -n "$mirror" ] || { echo 'this system has no mirror of Debian to make it from'; exit 77; }
  key=$({ echo "minbase $1 $mirror" && debootstrap --version && cat /var/lib/apt/lists/*_"$1"_*Release; } 2>&1 | cache_key)
  if ! cache_restore "$key" "$2"; then
    rm -rf "$2"
    if ! debootstrap --variant=minbase "$1" "$2" "$mirror" >"$2.log" 2>&1; then
      tail -n 3 "$2.log"
      echo 'debootstrap could not make the system'
      exit 77
    fi
    cache_store "$key" "$2" .
  fi
  [ ! -d /etc/apt/apt.conf.d ] || cp -r /etc/apt/apt.conf.d "$2/etc/apt/"
}
