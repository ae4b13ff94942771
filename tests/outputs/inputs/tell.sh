#!/bin/sh
# tell LINE...: sends the lines to the cluster.  Fails if a check among them fails, or at an invalid line.
# With --json, the shell also passes comments on.
tell() { printf '%s\n' "$@" | wsfcsim shell --json >answers.json && ! grep -q '"failed":true' answers.json; }
