# Real nodes, each in a network namespace that has nothing but loopback. All ends with the script that reads this file.

mesh=${MESH:-$(dirname "${BASH_SOURCE[0]}")/../mesh}
declare -A pid
namespaces=()

# needs PACKAGES PROGRAM…: ends with status 77 where this machine lacks something.
needs() {
  if ! hash ip curl python3 "${@:2}" || ! unshare -n true; then
    echo "needs root and: iproute2 curl python3 $1" >&2
    exit 77
  fi
}

begin() {
  "$mesh" prepare
  folder=$(mktemp -d -t mesh-islands-XXXXXX)
  trap end EXIT
  trap 'exit 1' TERM INT
}

end() {
  local status=$? name logs
  for name in "${namespaces[@]}"; do
    ip netns pids "$name" | xargs -r kill -9 2>/dev/null || true
    ip netns delete "$name"
  done
  for name in "${!pid[@]}"; do
    kill "${pid[$name]}" 2>/dev/null || true
  done
  if [ "$status" != 0 ] && logs=$(mktemp -d -t mesh-logs-XXXXXX); then
    cp "$folder"/*.log "$logs" || true
    echo "the logs are kept in $logs"
  fi
  rm -rf "$folder"
} 2>/dev/null

fail() {
  echo "FAILED: $*" >&2
  tail -n 8 "$folder"/*.log "$folder/last" >&2 || true
  exit 1
}

island() {
  ip netns add "${folder##*/}-$1"
  namespaces+=("${folder##*/}-$1")
  on "$1" ip link set lo up
}

on() { ip netns exec "${folder##*/}-$1" "${@:2}"; }

# behind NAME ISLAND COMMAND…: its process is ${pid[NAME]}, its output NAME.log.
behind() {
  ip netns exec "${folder##*/}-$2" "${@:3}" >>"$folder/$1.log" 2>&1 &
  pid[$1]=$!
  disown
}

# up NODE [OPTION…]: on the island of the same name.
up() {
  behind "$1" "$1" env JAVA_TOOL_OPTIONS="-XX:TieredStopAtLevel=1" \
    "$mesh" up --data "$folder/$1" --heap 192m --realm islands "${@:2}"
}

answers_or_ended() { on "$1" curl -sf --noproxy '*' http://127.0.0.1:8640/readyz || ! kill -0 "${pid[$1]}"; }

ready() {
  eventually "$1 is ready" answers_or_ended "$1"
  kill -0 "${pid[$1]}" || fail "$1 has ended"
}

# down NODE [SIGNAL]: the node is the child of mesh up.
down() {
  local process
  for process in $(cat /proc/"${pid[$1]}"/task/*/children) "${pid[$1]}"; do
    kill "-${2:-TERM}" "$process" 2>/dev/null || true
    while [ -e "/proc/$process/fd/1" ]; do sleep 0.2; done
  done
}

ctl() { on "$1" env MESH_DATA_DIR="$folder/$1" "$mesh" "${@:2}"; }

api() {
  on "$1" curl -sS --fail-with-body --noproxy '*' -H "Authorization: Bearer $(cat "$folder/$1/gateway/admin-token")" \
    "http://127.0.0.1:8640/api/v1/$2" "${@:3}"
}

# json EXPRESSION: of the document j on standard input.
json() { python3 -c "import json, sys; j = json.load(sys.stdin); print($1)"; }

# holds NODE PATH EXPRESSION
holds() { [ "$(api "$1" "$2" | tee /dev/stderr | json "bool($3)")" = True ]; }

# eventually WHAT COMMAND…
eventually() {
  local began=$SECONDS
  until "${@:2}" >"$folder/last" 2>&1; do
    [ $((SECONDS - began)) -lt "${patience:-240}" ] || fail "$1"
    sleep 0.5
  done
  echo "ok  $1 ($((SECONDS - began)) s)"
}

# check WHAT COMMAND…
check() {
  "${@:2}" >"$folder/last" 2>&1 || fail "$1"
  echo "ok  $1"
}

# refused WHAT WORDS COMMAND…
refused() {
  if "${@:3}" >"$folder/last" 2>&1 || ! grep -q -- "$2" "$folder/last"; then
    fail "$1"
  fi
  echo "ok  $1"
}

# publish NODE BYTES: sets $capsule.
publish() {
  head -c "$2" /dev/urandom >"$folder/content"
  capsule=$(api "$1" 'capsules?name=test&version=1' -H 'Content-Type: application/octet-stream' \
    --data-binary "@$folder/content" | json 'j["capsule"]["capsuleId"]')
}

reads() { api "$1" "capsules/$capsule/content" | cmp - "$folder/content"; }

fetched() {
  api "$1" "capsules/$capsule/fetch" -X POST -H 'Content-Type: application/json' -d '{}' || true
  reads "$1"
}

linked() { holds "$1" 'peers?limit=200' "sum(p['linked'] for p in j['items']) >= $2"; }
