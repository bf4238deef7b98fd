# A private network of three authorities and eight relays on the loopback interface of the island net. Wants $here, this folder.

relays=(1 2 3 4 5 6 7 8 9 10 11)

# run_daemon NAME ISLAND [LINE…]
run_daemon() {
  behind "onion-$1" "$2" "$here/private-tor" "$folder/onions" run "n$1" \
    'PathsNeededToBuildCircuits 0.67' 'Log [rend]info notice stdout' "${@:3}"
}

# All relays get one weight. Left to themselves, they report what they have carried in their first seconds, which is nothing for most, and
# nearly every circuit takes the same relay. When that is killed, a service gives up one introduction point after the other, each for
# five minutes, until it has too few to be published.
start_onions() {
  local number role print
  date +%s >"$folder/weights"
  for number in "${relays[@]}"; do
    on net ip address add "10.9.0.$number/32" dev lo
    role=relay
    [ "$number" -gt 3 ] || role=authority
    print=$(on net "$here/private-tor" "$folder/onions" $role "n$number" "10.9.0.$number")
    echo "node_id=\$$print bw=1000" >>"$folder/weights"
  done
  for number in "${relays[@]}"; do
    run_daemon "$number" net "V3BandwidthsFile $folder/weights"
  done
}

# Authorities give themselves no weight.
network_is_whole() {
  local consensus=$folder/onions/n8/cached-microdesc-consensus
  [ "$(grep -c '^r ' "$consensus")" = ${#relays[@]} ] && [ "$(grep -c '^w Bandwidth=1000$' "$consensus")" = $((${#relays[@]} - 3)) ]
}

# The daemon beside a node, as its operator would run it.
client() {
  run_daemon "$1" "$1" 'ClientOnly 1' 'SocksPort 9050' 'ControlPort 9051' 'CookieAuthentication 1' 'VanguardsLiteEnabled 0'
}
