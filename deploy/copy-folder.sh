#!/bin/sh
# Copies the data folder of a node, which can keep running. Run it as the node's user.
set -eu
umask 077

fail() { echo "copy-folder: $*" >&2; exit 1; }

[ $# = 2 ] || fail "usage: sh copy-folder.sh data/n1 backup/n1"
from=$1 to=$2
[ -f "$from/kv/manifest" ] || fail "$from is not the data folder of a node"
[ ! -e "$to" ] || fail "$to exists already; name a new folder"

links=$(mktemp -d "$from/copying.XXXXXX")
trap 'rm -rf "$links"' EXIT
trap 'exit 1' HUP INT TERM

# These files come before the log, so that the log has at least what they refer to.
mkdir -p "$to/kv"
cp "$from/clock" "$from/ring" "$from/earlier" "$to"
cp "$from/kv/complete" "$to/kv"

# Hard links keep the segments that compaction deletes during the copy. They are complete if the manifest has not changed meanwhile.
attempts=0
until cp "$from/kv/manifest" "$links" && ln "$from"/kv/*.seg "$links" && cmp -s "$from/kv/manifest" "$links/manifest"; do
  attempts=$((attempts + 1))
  [ "$attempts" -lt 10 ] || fail "cannot make hard links of the log; stop the node and copy its folder, or use the command export"
  rm -f "$links"/*
done
for segment in "$links"/*.seg; do
  cp "$segment" "$to/kv"
done

# The node writes into the unused space of the last segment. If it has overtaken cp there, the copy has a gap, and must end before it.
last=$to/kv/${segment##*/}
gap=$(cmp -l "$segment" "$last" 2>/dev/null | awk '{ print $1; exit }')
[ -z "$gap" ] || dd if=/dev/null of="$last" bs=1 seek=$((gap - 1)) 2>/dev/null || fail "cannot shorten $last"

# A copy that was interrupted has no manifest, so it is not taken for a whole one.
cp "$links/manifest" "$to/kv"
