# shellcheck shell=bash
# A Compose node inside tests/compose/engine, and a friend's node that reaches it over IPv6. The helpers of pods.sh call the former "server".
root=$PWD
source tests/documented.sh
source tests/kubernetes/pods.sh
eventually_seconds=150
unset "${!MESH_@}"

compose=(docker compose)
"${compose[@]}" version >/dev/null 2>&1 || compose=(docker-compose)

# This lets the manual's commands run under either Compose, and without a terminal.
docker() {
  case "$1 ${2:-} ${3:-}" in
    'compose exec '[!-]* | 'compose exec -'[!T]*) command "${compose[@]}" exec -T "${@:3}" ;;
    compose*) command "${compose[@]}" "${@:2}" ;;
    *) command docker "$@" ;;
  esac
}

status_of() { "$@" >&2 && echo 0 || echo $?; }
container() { docker ps -aq --filter "label=com.docker.compose.service=$1"; }
server() { docker exec "$(container gateway)" mesh "$@"; }
friend() { MESH_DATA_DIR=/run/node/friend ip netns exec friend "${MESH:-$root/mesh}" "$@"; }
get() { curl -sS --fail-with-body --max-time 30 "http://127.0.0.1:8640/$1"; }

# check_out TREE TAG: copies what Compose needs, and enters that folder. The files belong to a user whose umask is 027.
check_out() {
  mkdir -p /run/node
  cd /run/node || return
  cp -r "$1"/{docker-compose.yml,observability} .
  cp -r "$1/settings" .
  mkdir -p secrets docker/files
  chown -R 1234:1234 settings secrets observability
  chmod -R o= settings secrets observability
  umask 027
  export MESH_VERSION=$2
}

await_server() {
  eventually get readyz
  echo 127.0.0.1 >server.address
  echo "Authorization: Bearer $(as_documented compose.md 'Start a node' 2)" >server.token
  eventually is true ask server status 'all(.layers[]; .state == "up")'
}

start_friend() {
  ip netns add friend
  ip link add to-friend up type veth peer name uplink netns friend
  ip address add 2001:db8::1/64 dev to-friend nodad
  ip -n friend address add 2001:db8::2/64 dev uplink nodad
  ip -n friend link set uplink up
  ip -n friend link set lo up
  friend up --set mesh.gateway.port-mapping=false >friend.log 2>&1 &
}

# The server gets a capsule, and mirrors a file of the friend's.
fill_server() {
  as_documented compose.md 'Run a mirror' 1 's/mirror.example.org/"[2001:db8::1]"/' >ticket
  await_server
  eventually ip netns exec friend curl -f http://127.0.0.1:8640/readyz
  friend mirror use "$(tail -n 1 ticket)"
  friend join "$(api server invitations -X POST | jq -er .uri)"
  head -c 1MB /dev/urandom >shared
  link=$(friend share shared --direct)
  eventually is complete ask server mirror/zones '.items[].state'
  capsule=$(publish server capsule 1 | jq -er .capsule.capsuleId)
  first_identity=$(identity server)
}

stop_friend() { ip netns pids friend | xargs -r kill -KILL; }

# Stop the friend first, or its node could supply what the server has lost.
server_has_everything() {
  await_server
  is "$first_identity" identity server
  api server "capsules/$capsule/content" | cmp - capsule
  is complete ask server mirror/zones '.items[].state'
  server get "$link" -o - | cmp - shared
}
