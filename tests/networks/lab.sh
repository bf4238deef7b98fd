# A small internet in network namespaces, none of which has a way out:
#
#   a -- router-a --+-- net (delay) --+-- router-b -- b        both homes are 192.168.1.0/24
#                          |
#                    public, second
#
# Wants $here, and goes with the script that reads it. The addresses are not those for documentation, since miniupnpd serves none of these.

mesh=${MESH:-$here/../../mesh}
if ! hash ip nft miniupnpd faketime sshd ssh nc curl python3 sysctl netstat || ! unshare -n true; then
  echo "needs root and: iproute2 nftables miniupnpd-nftables faketime openssh-server netcat-openbsd curl python3 procps net-tools" >&2
  exit 77
fi
# Builds on first use, which needs the real network.
"$mesh" prepare
declare -A id

hosts=(net public second router-a router-b router-inner a b)
declare -A network=([public]=11.1.0 [second]=11.4.0 [router-a]=11.2.0 [router-b]=11.3.0)
moves=1

on() { ip netns exec "$prefix-$1" "${@:2}"; }

# cable HOST DEVICE HOST DEVICE
cable() {
  on "$1" ip link add name "$2" type veth peer name "$4" netns "$prefix-$3"
  on "$1" ip link set dev "$2" up
  on "$3" ip link set dev "$4" up
}

# address HOST DEVICE NETWORK NUMBER: in the place of the one that it had, with .1 as its router
address() {
  on "$1" ip -4 address flush dev "$2"
  on "$1" ip address add "$3.$4/24" dev "$2"
  on "$1" ip route add default via "$3.1"
}

delay() { echo "$1" >"$folder/delay"; }

build_lab() {
  local host
  folder=$(mktemp -d -t mesh-lab-XXXXXX)
  prefix=${folder##*/}
  trap remove_lab EXIT
  for host in "${hosts[@]}"; do
    ip netns add "$prefix-$host"
    on "$host" ip link set lo up
    on "$host" sysctl -q net.ipv4.ip_forward=1 net.ipv4.conf.{all,default}.rp_filter=0
  done
  on net ip tuntap add slow mode tun
  on net ip link set slow up
  on net ip route add default dev slow table 7
  for host in "${!network[@]}"; do
    cable net "$host" "$host" wan
    on net ip address add "${network[$host]}.1/24" dev "$host"
    on net ip rule add iif "$host" table 7
    address "$host" wan "${network[$host]}" 2
  done
  delay 30
  # A wire does not wait for a processor.
  ip netns exec "$prefix-net" nice -n -10 python3 "$here/delay.py" slow "$folder/delay" &
  disown
}

plug_in() {
  cable "router-$1" lan "$1" home
  on "router-$1" ip address add 192.168.1.1/24 dev lan
}

# router HOME PORTS UNASKED: ports are kept, shifted (one for all destinations) or random; what comes unasked meets drop,
# reject or accept.
router() {
  local -A translation=([kept]=masquerade [shifted]='meta l4proto tcp masquerade to :50000' [random]='masquerade fully-random')
  on "router-$1" nft -f - <<RULES
flush ruleset
table inet filter {
  chain miniupnpd {}
  chain prerouting_miniupnpd {}
  chain postrouting_miniupnpd {}
  chain input { type filter hook input priority 0; iifname wan meta l4proto tcp ${3/reject/reject with tcp reset}; }
  chain forward { type filter hook forward priority 0; policy drop; iifname "lan*" accept; ct state established,related accept; jump miniupnpd; }
  chain prerouting { type nat hook prerouting priority -100; jump prerouting_miniupnpd; }
  chain postrouting { type nat hook postrouting priority 100; oifname wan ${translation[$2]}; }
}
RULES
}

# The machine is in another home: other addresses inside and outside.
move() {
  moves=$((moves + 1))
  # First, or a packet of the old home would leave a translation in the new router.
  on "$1" ip -4 address flush dev home
  address "router-$1" wan "${network[router-$1]}" "$moves"
  address "$1" home 192.168.1 "$moves"
}

# map_ports HOME PROTOCOL: the router starts anew, and speaks only PCP, NAT-PMP or UPnP.
map_ports() {
  stop "router-$1"
  router "$1" kept drop
  # The machine has a stateful firewall, which does not take a unicast for the answer to a multicast.
  on "$1" nft 'add table inet host; add chain inet host input { type filter hook input priority 0; };
    add rule inet host input udp sport 1900 ct state new drop'
  # The first byte of a request is its version.
  [ "$2" != NAT-PMP ] || on "router-$1" nft add rule inet filter input udp dport 5351 @th,64,8 2 drop
  printf '%s\n' ext_ifname=wan listening_ip=lan secure_mode=yes uuid=00000000-0000-4000-8000-000000000001 \
    "enable_natpmp=$([ "$2" = UPnP ] && echo no || echo yes)" "enable_upnp=$([ "$2" = UPnP ] && echo yes || echo no)" \
    >"$folder/upnp.conf"
  rm -f "$folder/upnp.pid"
  on "router-$1" miniupnpd -f "$folder/upnp.conf" -P "$folder/upnp.pid"
}

# [options=…] start HOST [WRAPPER…]
start() {
  [ "${SOCKETS:-}" != nio ] || local -x JDK_JAVA_OPTIONS=-Dio.netty.transport.noNative=true
  ip netns exec "$prefix-$1" "${@:2}" "$mesh" up --data "$folder/$1" --realm lab ${options:-} >>"$folder/$1.log" 2>&1 &
  disown
}

# All that runs in a namespace was started here. The JVM with which mesh up greets may have ended meanwhile.
stop() { ip netns pids "$prefix-$1" | xargs -r kill -9 || true; }

remove_lab() {
  local host
  for host in "${hosts[@]}"; do
    stop "$host" || true
    ip netns delete "$prefix-$host" || true
  done
  rm -rf "$folder"
}

ctl() { on "$1" "$mesh" "${@:2}" --data "$folder/$1"; }

# api HOST PATH [CURL ARGUMENT…]
api() {
  on "$1" curl -sSf --noproxy '*' -m 20 -H "Authorization: Bearer $(<"$folder/$1/gateway/admin-token")" \
    "http://127.0.0.1:8640/api/v1/$2" "${@:3}"
}

post() { api "$1" "$2" -H 'Content-Type: application/json' -d "$3"; }

field() { grep -oP "\"$1\":\"\K[^\"]*" | sed -n 1p; }

# says HOST PATH TEXT
says() { [[ $(api "$1" "$2") == *"$3"* ]]; }

fail() {
  echo "FAILED: $1"
  local host peer
  # The links come first, because CI may keep only the beginning of this report.
  for host in a b public; do
    for peer in "${!id[@]}"; do
      [ "$peer" = "$host" ] || echo "$host with $peer: $(api "$host" "peers/${id[$peer]}/link" 2>&1)"
    done
  done
  for host in router-a router-b; do on $host grep -s ' tcp ' /proc/net/nf_conntrack || true; done
  for host in public a b; do
    printf '\n-- %s\n' "$host"
    api "$host" doctor || true
    echo
    on "$host" ss -Htn '( sport = :40511 or dport = :40511 )' || true
    tail -n 15 "$folder/$host.log" || true
  done
  exit 1
}

# eventually WHAT COMMAND…
eventually() {
  local began=$SECONDS
  until "${@:2}" >/dev/null 2>&1; do
    ((SECONDS - began < 240)) || fail "$1"
    sleep 0.5
  done
  printf '%4d s  %s\n' $((SECONDS - began)) "$1"
}

ready() { on "$1" curl -sf --noproxy '*' http://127.0.0.1:8640/readyz; }
link() { says "$1" "peers/${id[$2]}/link" "$3"; }

# A second fetch of what is held is refused.
fetched() {
  post "$1" "capsules/$2/fetch" '{}' || true
  api "$1" "capsules/$2/content" | cmp - "$folder/content"
}

# crosses FROM TO
crosses() {
  head -c "${bytes:-100000}" /dev/urandom >"$folder/content"
  local capsule
  capsule=$(api "$1" "capsules?name=test&version=1" -H 'Content-Type: application/octet-stream' \
    --data-binary "@$folder/content" | field capsuleId)
  eventually "a capsule goes from $1 to $2" fetched "$2" "$capsule"
}

# on_proc_net HOST COMMAND…: for the host's JVMs alone, each in the mount namespace that ip netns exec has made for it.
on_proc_net() {
  local pid
  for pid in $(ip netns pids "$prefix-$1"); do
    [ "$(cat "/proc/$pid/comm")" = java ] || continue
    # The JVM with which mesh up greets ends as soon as the node is ready, which may be just now.
    nsenter --target "$pid" --mount "${@:2}" "/proc/$pid/net" || [ ! -e "/proc/$pid/ns/mnt" ]
  done
}

hide_routes() {
  on_proc_net "$1" mount -t tmpfs none
  on_proc_net "$1" sh -c "! test -e \$0/route"
}

show_routes() { on_proc_net "$1" umount; }

await_nodes() {
  local host
  for host; do
    eventually "$host is ready" ready "$host"
    id[$host]=$(api "$host" status | field onionAddress)
    [ "${SOCKETS:-}" != nio ] || hide_routes "$host"
  done
}
