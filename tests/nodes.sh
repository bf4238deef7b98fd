# Many nodes as processes of this machine, one mesh on loopback. They end with the script that reads this file. Wants $nodes.

mesh=${MESH:-$(dirname "$0")/../mesh}
folder=$(mktemp -d)
processes=()

stop() {
  for process in "${processes[@]}"; do
    kill "$process" 2>/dev/null || true
  done
  wait
  rm -rf "$folder"
}
trap stop EXIT

# mesh_of NODE VERB…
mesh_of() {
  local node=$1
  shift
  MESH_DATA_DIR="$folder/$node" "$mesh" "$@"
}

# up NODE [OPTION…]: runs in a process of its own, which becomes the node's.
up() {
  local node=$1
  shift
  MESH_DATA_DIR="$folder/$node" JAVA_TOOL_OPTIONS=${node_options:--Xmx160m -XX:TieredStopAtLevel=1} exec "$mesh" up \
    --realm many-nodes --set mesh.gateway.loopback=true --set mesh.gateway.beacon-port=$((24000 + node)) \
    --set mesh.gateway.link-port=$((25000 + node)) --set mesh.gateway.admin-port=$((26000 + node)) \
    --set mesh.gateway.socks-port=0 "$@" >"$folder/$node.log" 2>&1
}

# until_true SECONDS WHAT COMMAND…
until_true() {
  local end=$((SECONDS + $1)) what=$2
  shift 2
  until "$@" >/dev/null 2>&1; do
    if [ "$SECONDS" -ge "$end" ]; then
      echo "not within the time: $what" >&2
      ls -t "$folder"/*.log | head -n 1 | xargs tail -n 5 >&2
      exit 1
    fi
    sleep 1
  done
}

# api NODE PATH [CURL ARGUMENT…]: far cheaper than a mesh command.
api() {
  curl -sf --noproxy '*' -H "Authorization: Bearer $(cat "$folder/$1/gateway/admin-token")" "http://127.0.0.1:$((26000 + $1))/api/v1/$2" "${@:3}"
}

linked() {
  api "$1" 'peers?limit=200' | grep '"linked" *: *true'
}

# start_all [OPTION OF THE LAST…]
start_all() {
  "$mesh" prepare
  invitation=""
  for node in $(seq "$nodes"); do
    if [ -z "$invitation" ]; then
      up "$node" &
    elif [ "$node" -lt "$nodes" ]; then
      up "$node" --join "$invitation" &
    else
      up "$node" "$@" --join "$invitation" &
    fi
    processes+=($!)
    until_true 120 "node $node answers" api "$node" state
    if [ "$node" -gt 1 ]; then
      until_true 120 "node $node is linked" linked "$node"
    fi
    # Each joins over the one before it, as people bring people.
    invitation=$(api "$node" invitations -X POST | grep -oE 'mesh:[^"]+|nonos[^"]+' | head -n 1)
    printf '\r%d of %d nodes are linked' "$node" "$nodes" >&2
  done
  echo >&2
}
