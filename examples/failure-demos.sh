#!/usr/bin/env bash
# Starts three nodes in a temporary folder, runs three failure demos with assertions, and stops the nodes again.
# It needs curl and jq. The nodes use the three ports after PORT, which is 9100 by default.
#
#   examples/failure-demos.sh [JAR]
set -euo pipefail
unset "${!DYNAMO_@}"

jar=${1:-$(dirname "$0")/../target/mini-dynamo.jar}
port=${PORT:-9100}
folder=$(mktemp -d)
pids=()

finish() {
  local status=$?
  [ ${#pids[@]} = 0 ] || kill "${pids[@]}" 2>/dev/null || true
  wait
  [ $status = 0 ] || tail -n 20 "$folder"/*.log >&2 2>/dev/null || true
  rm -r "$folder"
}
trap finish EXIT
fail() { echo "FAILED: $*" >&2; exit 1; }

address() { echo "127.0.0.1:$((port + $1))"; }

# start NODE...: anti-entropy is off, so that it repairs nothing before a demo has looked.
start() {
  for n in "$@"; do
    java -jar "$jar" --id="n$n" --config="$folder/nodes.json" --data-dir="$folder/n$n" --ae=false >>"$folder/n$n.log" 2>&1 &
    pids[n]=$!
  done
  java -jar "$jar" status --wait=120 --url="$(address 1)" >/dev/null
}

crash() {
  for n in "$@"; do
    read -r pid <"$folder/n$n/lock" || true # The file has no line break.
    { kill -9 "$pid" && wait "${pids[n]}"; } 2>/dev/null || true
    unset "pids[n]"
  done
}

# request NODE PATH [OPTION...] prints the body of the response, and status prints its status.
request() { curl --silent --show-error --noproxy '*' --max-time 60 "http://$(address "$1")$2" "${@:3}"; }
status() { request "$@" --output /dev/null --write-out '%{http_code}'; }
field() { request "$1" "$2" | jq "$3"; }

# Unlike a read of /kv, /internal/get asks one node only, and repairs nothing.
own_copy() {
  request "$1" /internal/get --data "{\"key\":\"$2\"}" |
    jq --raw-output 'if .found | not then "nothing" elif .record.tombstone then "tombstone" else .record.value | @base64d end'
}

# verify [OPTION...] succeeds if the copies of all keys are equal.
verify() { java -jar "$jar" verify --url="$(address 1)" "$@"; }

# expect RESULT COMMAND...
expect() {
  local result
  result=$("${@:2}")
  [ "$result" = "$1" ] || fail "${*:2} gave $result instead of $1"
}

# eventually RESULT COMMAND...
eventually() {
  local deadline=$((SECONDS + 60))
  while [ $SECONDS -lt $deadline ]; do
    [ "$("${@:2}")" != "$1" ] || return 0
    sleep 0.1
  done
  expect "$@"
}

[ -f "$jar" ] || fail "there is no $jar; build it with ./mvnw -DskipTests package"
command -v jq >/dev/null || fail "jq is not installed"
for n in 1 2 3; do
  ! request $n /health >/dev/null 2>&1 || fail "$(address $n) is in use; set PORT to another number"
done
cat >"$folder/nodes.json" <<END
{"nodes": [{"id": "n1", "addr": "$(address 1)"}, {"id": "n2", "addr": "$(address 2)"}, {"id": "n3", "addr": "$(address 3)"}],
 "vnodes": 64, "n": 3, "r": 2, "w": 2}
END
start 1 2 3

# The first requests of a new process can need more than the default timeout on a busy machine.
expect 204 status 1 '/kv/fruit?w=3&timeout=30000' -X PUT --data apple
crash 2
expect 204 status 1 '/kv/fruit?timeout=30000' -X PUT --data pear
eventually 1 field 1 /debug/hints .targets.n2
start 2
expect pear own_copy 2 fruit
expect 0 field 1 /debug/hints .count
verify --wait=60
echo "ok: a hint brings n2 the write that it has missed"

crash 2
expect 204 status 1 '/kv/fruit?timeout=30000' -X DELETE
eventually 1 field 1 /debug/hints .targets.n2
expect 200 status 1 '/admin/hints?target=n2' -X DELETE
start 2
expect pear own_copy 2 fruit
! verify || fail "verify has not noticed the missed delete"
for n in 1 2 3; do
  expect 200 status $n /admin/ae --header 'Content-Type: application/json' --data '{"enabled":true}'
done
eventually tombstone own_copy 2 fruit
expect 404 status 2 '/kv/fruit?r=3&timeout=30000'
verify --wait=60
echo "ok: a deleted key stays deleted, although n2 has missed the delete"

expect 204 status 1 '/kv/colour?w=3&timeout=30000' -X PUT --data blue
crash 1 2 3
start 1 2 3
for n in 1 2 3; do
  expect true field $n /debug/persist '.start.recovery.records > 0'
  expect blue own_copy $n colour
  expect tombstone own_copy $n fruit
done
verify --wait=60
echo "ok: after a kill of all nodes, each one replays its log"
