# shellcheck shell=sh
# Keeps files that take long to make, in the cache that tools/test has chosen; sourced.  The key must be a hash
# of everything that the files depend on.  Without a usable cache, nothing is found and nothing is stored.

has_cache() { [ -n "${WSFCSIM_TEST_CACHE-}" ]; }

# Prints the key for its standard input.
cache_key() { sha256sum | cut -c 1-64; }

# cache_restore KEY FOLDER: copies the stored files into FOLDER.  Fails if there are none, or they are damaged.
cache_restore() (
  has_cache || exit 1
  entry=$WSFCSIM_TEST_CACHE/results/$1
  [ -e "$entry.tar" ] && [ "$(cksum <"$entry.tar")" = "$(cat "$entry.sum")" ] || exit 1
  touch "$entry.tar" "$entry.sum"
  mkdir -p "$2" && tar -C "$2" -xf "$entry.tar"
) 2>/dev/null

# cache_store KEY FOLDER NAME...: stores these files and folders of FOLDER.  It never fails.
cache_store() (
  has_cache || exit 0
  entry=$WSFCSIM_TEST_CACHE/results/$1 folder=$2
  shift 2
  # Another run may read the entry at any time, so it is replaced in one step.
  mkdir -p "${entry%/*}" && tar -C "$folder" -cf "$entry.$$" "$@" && cksum <"$entry.$$" >"$entry.sum" &&
    mv "$entry.$$" "$entry.tar" || rm -f "$entry.$$" || true
) 2>/dev/null
