# shellcheck shell=bash
# Islands on one switch, each in a /16 of its own.

# shellcheck source=tests/islands.sh
source "$(dirname "${BASH_SOURCE[0]}")/islands.sh"

add_switch() {
  island hub
  on hub ip link add name switch up type bridge
}

# plug NODE NETWORK: a new island, with the interface "line".
plug() {
  island "$1"
  on hub ip link add name "port$2" up master switch type veth peer name line netns "${namespaces[-1]}"
  on "$1" ip address add "11.$2.0.1/8" dev line
  on "$1" ip link set line up
}

post() { api "$1" "$2" -m 30 -H 'Content-Type: application/json' -d "${3:-{\}}"; }
field() { grep -oE "\"$1\" *: *\"[^\"]+" | head -n 1 | sed 's/.*"//'; }

has_verified() {
  on "$1" curl -sf --noproxy '*' http://127.0.0.1:8640/actuator/prometheus |
    awk '/^mesh_routing_verified_networks/ { print; most = $NF >= 24 } END { exit !most }'
}

# use_mirror OWNER MIRROR
use_mirror() { post "$1" mirrors "{\"ticket\": \"$(post "$2" 'mirror/tickets?quotaBytes=100000000' | field ticket)\"}"; }
