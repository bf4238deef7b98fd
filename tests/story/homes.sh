# shellcheck shell=bash
# Alice and Bob, each with an empty home folder behind a NAT. The router forwards no multicast, and has no other route.
#
#   alice --+
#           +-- router -- the server's network namespace
#   bob ----+
#
# For a script that has a mount namespace of its own, with which all of this ends.
: "${STORY_WORK:?this runs only from tests/story/run}"
source tests/story.sh
server_ipv4=203.0.113.7 server_ipv6=2001:db8::7 server_name=mirror.example
laptop=$STORY_WORK/laptop

on() { ip netns exec "$@"; }

# add_addresses DEVICE IPV4 IPV6 RUNNER…
add_addresses() {
  "${@:4}" sysctl -q "net.ipv6.conf.$1.disable_ipv6=0" "net.ipv6.conf.$1.accept_dad=0"
  "${@:4}" ip address add "$2/24" dev "$1"
  "${@:4}" ip address add "$3/64" dev "$1" nodad
  "${@:4}" ip link set "$1" up
}

# add_home USER NUMBER
add_home() {
  ip netns add "$1"
  on "$1" ip link set lo up
  on router ip link add "to-$1" type veth peer name eth0 netns "$1"
  add_addresses "to-$1" "192.168.$2.1" "fd00:$2::1" on router
  add_addresses eth0 "192.168.$2.2" "fd00:$2::2" on "$1"
  on "$1" ip route add default via "192.168.$2.1"
  on "$1" ip route add default via "fd00:$2::1"
  add_addresses wan "203.0.113.$2" "2001:db8::$2" on router
  on router nft "add rule inet homes nat iifname to-$1 snat ip to 203.0.113.$2
    add rule inet homes nat iifname to-$1 snat ip6 to 2001:db8::$2"
  chroot "$laptop" install -d -m 700 -o "$1" -g "$1" "/home/$1"
}

# build_homes PID: that process's network namespace gets the server's addresses.
build_homes() {
  local folder
  for folder in /run/netns "$laptop"/{home,tmp}; do mount --mkdir -t tmpfs tmpfs "$folder"; done
  for folder in /dev /proc; do mount --rbind $folder "$laptop$folder"; done
  printf '127.0.0.1 localhost %s\n%s %s\n' "$(hostname)" $server_ipv4 $server_name >"$laptop/etc/hosts"
  : >"$laptop/etc/resolv.conf"
  ip netns add router
  on router sysctl -q net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1
  on router ip link add wan type veth peer name "story$$" netns "$1"
  add_addresses "story$$" $server_ipv4 $server_ipv6 nsenter --target "$1" --net
  on router nft 'add table inet homes
    add chain inet homes nat { type nat hook postrouting priority srcnat; }
    add chain inet homes forward { type filter hook forward priority 0; policy drop; }
    add rule inet homes forward oifname wan accept
    add rule inet homes forward ct state established,related accept'
  add_home alice 11
  add_home bob 12
}

# as USER COMMAND…: in the user's home folder. Fails if the command leaves a process behind.
as() {
  local status=0 left
  echo "$1\$ ${*:2}" >&2
  on "$1" timeout 600 chroot "$laptop" setpriv --reuid "$1" --regid "$1" --clear-groups --reset-env \
    env --chdir "/home/$1" "${@:2}" </dev/null || status=$?
  mapfile -t left < <(ip netns pids "$1")
  if [ ${#left[@]} -gt 0 ]; then
    echo "FAILED: left running: $(ps -o args= "${left[@]}")" >&2
    kill -KILL "${left[@]}"
    return 1
  fi
  return "$status"
}

# await COMMAND…
await() {
  local output deadline=$((SECONDS + 300))
  until output=$("$@" 2>&1); do
    ((SECONDS < deadline)) || { echo "FAILED: $*: $output" >&2 && return 1; }
    sleep 2
  done
}

# share_through RUNNER…, which is what the manual puts before "mesh" on this server.
share_through() {
  cp -r "$STORY_WORK/photos" "$laptop/home/alice"
  chroot "$laptop" chown -R alice: /home/alice
  TICKET=$(story_run 1 "$@")
  story_run 2 as alice
  LINK=$(story_run 3 as alice)
  on alice ip link set eth0 down
  story_run 4 as bob
  # With more than one new entry, diff fails as well.
  diff -r "$STORY_WORK/photos" "$laptop"/home/bob/*
  echo "Bob has all $(find "$STORY_WORK/photos" -type f | wc -l) files, byte for byte"
}
