#!/bin/sh
# Copies the data folder of a node, which can keep running. Run it as the node's user.
set -eu
umask 077

fail() { echo "copy-folder: $*" >&2; exit 1; }

[ $# = 2 ] || fail "usage: sh copy-folder.sh data/n1 backup/n1"
from=$1 to=${2%/}
[ -f "$from/kv/manifest" ] || fail "$from is not the data folder of a node"
[ ! -e "$to" ] || fail "$to exists already; name a new folder"

# The copy gets its name, and its log the name kv, only when it is whole. So no node starts from what a kill leaves behind.
mkdir -p "$(dirname "$to")"
links=$(mktemp -d "$from/copying.XXXXXX")
work=
trap 'rm -rf "$links" "$work"' EXIT
trap 'exit 1' HUP INT TERM

# These files come before the log, so that the log has at least what they refer to.
work=$(mktemp -d "$to.unfinished.XXXXXX")
log=$work/unfinished
mkdir "$log"
cp "$from/clock" "$work"
# A node has these only after the members have agreed on their first ring.
for file in cluster-id ring earlier; do
  [ ! -e "$from/$file" ] || cp "$from/$file" "$work"
done
cp "$from/kv/complete" "$log"
# By this file, a node recognises the backup even among the files of a folder that was not emptied.
echo "A node deletes this file when it starts from this backup." >"$log/is-backup"

# Hard links keep the segments that compaction deletes during the copy. They are complete if the manifest has not changed meanwhile.
attempts=0
until cp "$from/kv/manifest" "$links" && ln "$from"/kv/*.seg "$links" && cmp -s "$from/kv/manifest" "$links/manifest"; do
  attempts=$((attempts + 1))
  [ "$attempts" -lt 10 ] || fail "cannot make hard links of the log; stop the node and copy its folder, or use the command export"
  rm -f "$links"/*
done
for segment in "$links"/*.seg; do
  cp "$segment" "$log"
done

# The node writes into the unused space of the last segment. If it has overtaken cp there, the copy has a gap, and must end before it.
last=$log/${segment##*/}
gap=$(cmp -l "$segment" "$last" 2>/dev/null | awk '{ print $1; exit }')
[ -z "$gap" ] || dd if=/dev/null of="$last" bs=1 seek=$((gap - 1)) 2>/dev/null || fail "cannot shorten $last"

cp "$links/manifest" "$log"
sync
mv "$log" "$work/kv"
mv "$work" "$to"
